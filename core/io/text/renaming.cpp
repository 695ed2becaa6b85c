#include "core/io/text/renaming.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <sstream>

namespace loom {

namespace {

// Updates a range such as "n4..n9". A deleted end is replaced by the next name in number order, or else by the other end.
bool followRange(std::string& range, std::size_t dots, const Renaming& names) {
    const auto isDeleted = [&](const std::string& name) { return names.contains(name) && names.at(name).empty(); };
    const auto stemOf = [](const std::string& name) { return name.substr(0, name.find_last_not_of("0123456789") + 1); };
    NameList ends{range.substr(0, dots), range.substr(dots + 2)};
    const std::string stem = stemOf(ends[0]);
    const auto nameOf = [&stem, width = ends[0].size() - stem.size()](std::uint64_t number) {
        const std::string digits = std::to_string(number);
        return stem + std::string(width - std::min(width, digits.size()), '0') + digits;
    };
    std::uint64_t low = std::strtoull(ends[0].c_str() + stem.size(), nullptr, 10);
    std::uint64_t high = std::strtoull(ends[1].c_str() + stemOf(ends[1]).size(), nullptr, 10);
    const bool numbered = ends[0] == nameOf(low) && ends[1] == nameOf(high);
    while (numbered && low < high && isDeleted(ends[0])) ends[0] = nameOf(++low);
    while (numbered && low < high && isDeleted(ends[1])) ends[1] = nameOf(--high);
    followRenaming(ends, names);
    if (!ends.empty()) range = ends.front() == ends.back() ? ends.front() : ends.front() + ".." + ends.back();
    return !ends.empty();
}

}  // namespace

Renaming deletionOf(const NameList& names) {
    Renaming renaming;
    for (const std::string& name : names) renaming[name] = {};
    return renaming;
}

bool followRenaming(std::string& name, const Renaming& renaming) {
    const auto found = renaming.find(name);
    if (found == renaming.end()) return true;
    name = found->second;
    return !name.empty();
}

void followRenaming(NameList& names, const Renaming& renaming) {
    keepIf(names, [&](std::string& name) { return followRenaming(name, renaming); });
}

bool followSelection(std::string& words, const Renaming& renaming) {
    if (renaming.contains(words)) return followRenaming(words, renaming);  // a name may hold blanks
    if (const std::size_t slash = words.rfind('/'); slash != words.npos && renaming.contains(words.substr(0, slash))) {
        const std::string& node = renaming.at(words.substr(0, slash));
        words = node.empty() ? node : node + words.substr(slash);
        return !words.empty();
    }
    std::istringstream in(words);
    std::string kept;
    for (std::string word; in >> word;) {
        const std::size_t dots = word.find("..");
        if (dots == std::string::npos ? followRenaming(word, renaming) : followRange(word, dots, renaming))
            kept += (kept.empty() ? "" : " ") + word;
    }
    words = kept;
    return !words.empty();
}

}  // namespace loom
