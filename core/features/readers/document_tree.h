// A YAML or JSON text as one tree of texts, lists and maps, for formats that are written in either.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/import/importer.h"

namespace loom {

class DocumentTree;

// A reference to a node of a tree, which must outlive it. Asking for something absent gives an empty result.
class TreeValue {
public:
    TreeValue() = default;
    TreeValue(const DocumentTree& tree, std::uint32_t at) : tree_(&tree), at_(at) {}

    // False if the value is absent or null.
    explicit operator bool() const;
    [[nodiscard]] bool isList() const;
    [[nodiscard]] bool isMap() const;
    // A member of a map, with what YAML's "<<" merges into it. Linear in the map's size.
    [[nodiscard]] TreeValue operator[](std::string_view key) const;
    // The elements of a list, or the members of a map.
    [[nodiscard]] std::vector<TreeValue> items() const;
    [[nodiscard]] std::string_view key() const;
    [[nodiscard]] std::string_view text() const;
    // Also reads a quoted number.
    [[nodiscard]] std::optional<double> number() const;
    // An error about this value, with its line if the text is YAML.
    [[nodiscard]] Error wrong(Message cause) const;

private:
    const DocumentTree* tree_ = nullptr;
    std::uint32_t at_ = 0;
};

class DocumentTree {
public:
    // Refuses nesting beyond the limits, and aliases that stand for far more than the text holds.
    static Result<DocumentTree> read(std::string_view text, const ImportLimits& limits);
    // YAML has several documents between "---".
    [[nodiscard]] std::vector<TreeValue> documents() const { return TreeValue(*this, 0).items(); }
    [[nodiscard]] TreeValue firstDocument() const { return nodes_.size() > 1 ? TreeValue(*this, 1) : TreeValue(); }

private:
    friend class TreeValue;
    friend class TreeBuilder;
    enum class Kind : std::uint8_t { null, text, list, map };
    // 0, the list of documents, stands for none in `first` and `next`. An alias is a copy that shares its children.
    struct Node {
        std::uint32_t key = 0, keySize = 0;  // a range of `texts_`
        std::uint32_t first = 0, size = 0;   // a text in `texts_`, or the first child
        std::uint32_t next = 0, line = 0;
        Kind kind = Kind::null;
    };

    std::vector<Node> nodes_;
    std::string texts_;
};

// Whether a line of the text begins with the key and a colon, or the JSON object has the key. Parses nothing.
bool hasKeyAtTop(std::string_view text, std::string_view key);

}  // namespace loom
