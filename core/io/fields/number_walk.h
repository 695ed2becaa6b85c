// Finds the numbers that declarations offer to sliders, by their paths, and sets one of them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "core/io/fields/fields.h"

namespace loom {

// Only the first elements of each list get sliders.
inline constexpr std::size_t kMaxListedElements = 100;

struct FoundNumber {
    std::string path = {};  // as `sweep --vary` takes it: "platform.nodes", "failures.random.0.mttf"
    Messages owners = {};   // the titles of the objects that hold it, the outermost first
    Message title = {};
    std::string help = {};  // the help text, for a registry parameter
    NumberRange range = {};
    std::optional<double> value = {};  // empty if unset, like the repair time of a node that stays down
};

struct NumberSearch {
    std::string wanted = {};  // the path to find; empty finds all numbers
    // Whether the wanted number gets `newValue`, rounded and clamped to its range. Otherwise no member is assigned to.
    bool sets = false;
    std::optional<double> newValue = {};  // none unsets it
    std::vector<FoundNumber> found = {};
};

// One place of a file, during a search.
class NumberWalk {
public:
    explicit NumberWalk(NumberSearch& search) : search_(&search) {}

    // An empty key or title leaves the path or the owners as they are.
    [[nodiscard]] NumberWalk in(std::string_view key, const Message& title = {}) const;

    // Visits the numbers of the object at this place.
    void fields(DescribeFields describe) const;
    // Visits the first elements of the list at this place, or the wanted one.
    void each(std::size_t count, FunctionRef<void(const NumberWalk& element, std::size_t index)> visit) const;
    // Visits the number at this place; a value below the range counts as unset. Returns whether it was assigned.
    bool number(const Message& title, const NumberRange& range, std::optional<double>& value) const;
    bool number(const Message& title, const NumberRange& range, double& value) const;
    // Visits the numeric parameters of the registry text at this place.
    bool parameters(Spec& spec, const std::vector<RegistryEntry>& registry) const;

    [[nodiscard]] bool listsAll() const { return search_->wanted.empty(); }

private:
    NumberSearch* search_;
    std::string path_;
    Messages owners_;
};

// The words of a key, which the catalogue translates under the literal `context`: "gpuMemory" becomes "GPU memory".
Message titleOfKey(const std::string& key, const char* context);
Message parameterTitle(const std::string& name);

// The declared slider range of a number, or else the reader's limits, cut to what a slider can span.
NumberRange sliderRangeOf(const FieldOptions& field, Dimension dimension, bool isWhole);

}  // namespace loom
