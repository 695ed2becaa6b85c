// An XML document as flat columns: elements with attributes, text and place; nothing else. No DTD, no entities of a file's
// own, no network.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

struct XmlLimits {
    std::uint32_t depth = 64;
    std::uint64_t parts = 2'000'000;  // elements and attributes together, of a tree
};

class XmlTree;

// Refers to its tree, which must outlive it.
class XmlElement {
public:
    XmlElement(const XmlTree& tree, std::uint32_t index) : tree_(&tree), index_(index) {}
    [[nodiscard]] std::string_view name() const;  // without a namespace's prefix
    // The attribute's value, or nullptr.
    [[nodiscard]] const std::string* find(std::string_view attribute) const;
    [[nodiscard]] std::string text(std::string_view attribute, std::string_view whenAbsent = {}) const;
    [[nodiscard]] const std::string& content() const;  // character data directly inside
    [[nodiscard]] std::vector<XmlElement> children() const;
    [[nodiscard]] std::string place() const;  // "line:column"
    [[nodiscard]] std::size_t offset() const;  // in the document, for XmlSource::place

private:
    const XmlTree* tree_;
    std::uint32_t index_;
};

// The text of a document, decoded from the encoding it declares. Refers to the content it was made of.
class XmlSource {
public:
    static Result<XmlSource> of(std::string_view content);
    [[nodiscard]] std::string_view text() const { return decoded_ != nullptr ? std::string_view(*decoded_) : content_; }
    [[nodiscard]] std::string place(std::size_t offset) const;  // "line:column"

private:
    std::string_view content_;
    std::shared_ptr<const std::string> decoded_;  // null: it is UTF-8 as it stands
};

class XmlTree {
public:
    // Refuses what is not well formed, has entity declarations, or passes the limits; errors carry line:column.
    // `content` must outlive the tree. Blank lines before the XML declaration are tolerated.
    static Result<XmlTree> parse(std::string_view content, const XmlLimits& limits = {});
    [[nodiscard]] XmlElement root() const { return {*this, 0}; }

private:
    friend class XmlWalk;
    // Of the part of the source that begins at `offset`; `text` is that part, or what stands for it.
    static Result<XmlTree> parsePart(const XmlSource& source, std::string_view text, std::size_t offset, const XmlLimits& limits);
    [[nodiscard]] Status checkAttributes() const;

    friend class XmlElement;
    struct Attribute {
        std::string name, value;
    };
    struct Element {
        std::string name;
        std::uint32_t attributes = 0, attributeCount = 0;
        std::uint32_t firstChild = 0, next = 0;  // 0 = none: the root is nobody's child
        std::size_t offset = 0;
        std::string content;
    };
    XmlSource source_;
    std::vector<Element> elements_;
    std::vector<Attribute> attributes_;
};

// A document that is one long list: calls `take` with the root, without what it holds, then with each element directly in it,
// in the memory of one. An element called `list` is given without what it holds as well, then what it holds. An error of `take`
// ends the walk. Refuses what parse() refuses; the limits are those of one element.
class XmlWalk {
public:
    using Take = Function<Status(const XmlElement&)>;
    XmlWalk(const XmlSource& source, const XmlLimits& limits, std::string_view list = {})
        : source_(source), text_(source.text()), limits_(limits), list_(list) {}
    Status each(const Take& root, const Take& child);

private:
    struct Mark {
        enum class Kind { end, opening, closing, empty, other } kind;  // `end`: of the text
        std::size_t begin, behind;
    };
    Mark next(std::size_t from) const;
    [[nodiscard]] Error unended(const Mark& mark) const;
    Status takePart(std::string_view text, std::size_t offset, const Take& take) const;
    Status takeStart(const Mark& mark, const Take& take) const;
    [[nodiscard]] bool opensList(const Mark& mark) const;

    const XmlSource& source_;
    std::string_view text_;
    XmlLimits limits_;
    std::string_view list_;
};

}  // namespace loom
