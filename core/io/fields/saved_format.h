// Finds the format of saved runs that a file needs. It watches the reader, and so meets just what an earlier reader would.
#pragma once

#include <cstdint>

#include "core/io/fields/fields.h"

namespace loom {

// Reads the object. Returns the greatest format of the keys, rows, parameters and choices that it states, or 0.
Result<std::uint32_t> savedFormatOf(const Json& object, DescribeFields describe);

// What the declarations report to during savedFormatOf().
class SavedFormatFinder {
public:
    void watch(Fields& reader, DescribeFields describe);
    void add(std::uint32_t format);
    void addSpec(std::string_view text, const std::vector<RegistryEntry>& registry);
    // Adds a parameter of the last text, whose value is a registry text itself.
    void addNestedSpec(const char* parameter, const std::vector<RegistryEntry>& registry);
    [[nodiscard]] std::uint32_t format() const { return format_; }

private:
    std::uint32_t format_ = 0;
    Spec last_;
};

}  // namespace loom
