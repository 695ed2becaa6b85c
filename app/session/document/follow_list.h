// Finds an entry of a list again after an edit, for movedPath().
#pragma once

#include <cstdlib>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

template <class Entry>
bool isSameEntry(const Entry& a, const Entry& b) {
    return a == b;
}
inline bool isSameEntry(const InlineTask& a, const InlineTask& b) { return a.id == b.id; }
inline bool isSameEntry(const InlineFile& a, const InlineFile& b) { return a.id == b.id; }
inline bool isSameEntry(const InlineNode& a, const InlineNode& b) { return a.id == b.id; }
inline bool isSameEntry(const WorkloadSpec& a, const WorkloadSpec& b) { return a.name == b.name; }
inline bool isSameEntry(const ProgramSpec& a, const ProgramSpec& b) { return a.name == b.name; }

// An entry that is not found in a list of unchanged length was edited in place.
template <class Entry>
std::optional<std::size_t> movedIndex(std::size_t index, const std::vector<Entry>& before, const std::vector<Entry>& after) {
    const auto stayed = [&](std::size_t i) { return i < before.size() && i < after.size() && isSameEntry(before[i], after[i]); };
    if (stayed(index)) return index;
    for (std::size_t i = 0; i < after.size(); ++i)
        if (isSameEntry(before[index], after[i]) && !stayed(i)) return i;
    return before.size() == after.size() ? std::optional(index) : std::nullopt;
}

// Rewrites the index behind `list`, or clears the path. Returns the old and the new index where both exist.
template <class Entry>
std::optional<std::pair<std::size_t, std::size_t>> followList(std::string& path, const std::string& list,
                                                              const std::vector<Entry>& before, const std::vector<Entry>& after) {
    if (!path.starts_with(list)) return std::nullopt;
    char* rest = nullptr;
    const std::size_t from = std::strtoul(path.c_str() + list.size(), &rest, 10);
    if (from >= before.size()) return std::nullopt;
    const std::optional<std::size_t> to = movedIndex(from, before, after);
    path = to ? list + std::to_string(*to) + rest : std::string();
    return to ? std::optional(std::pair(from, *to)) : std::nullopt;
}

}  // namespace loom
