// Applies renamings and deletions to names and to selections of nodes.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace loom {

using NameList = std::vector<std::string>;
// From old names to new ones; an empty new name means that the thing is deleted.
using Renaming = std::map<std::string, std::string>;

Renaming deletionOf(const NameList& names);
// Applies the renaming. False if the thing is deleted; the name is then empty.
bool followRenaming(std::string& name, const Renaming& renaming);
void followRenaming(NameList& names, const Renaming& renaming);
// Applies the renaming to a selectNodes() expression or to disks ("n2/ssd"). Returns false if no name is left.
bool followSelection(std::string& words, const Renaming& renaming);

// std::erase_if for a predicate that changes the elements it keeps.
template <class Element, class Keep>
void keepIf(std::vector<Element>& elements, Keep keep) {
    std::vector<Element> kept;
    for (Element& element : elements)
        if (keep(element)) kept.push_back(std::move(element));
    elements = std::move(kept);
}

}  // namespace loom
