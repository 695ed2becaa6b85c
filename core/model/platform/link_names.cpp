#include "core/model/platform/link_names.h"

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

LinkNames::LinkNames(const Platform& platform) : platform_(&platform) {
    byName_.reserve(platform.linkCount());
    for (std::size_t l = 0; l < platform.linkCount(); ++l) byName_.emplace_back(l);
    stableSort(byName_,
               [&](LinkId a, LinkId b) { return platform.link(a).name < platform.link(b).name; });
}

LinkId LinkNames::find(std::string_view name) const {
    const auto it = ranges::lower_bound(byName_, name,
                                        [&](LinkId id, std::string_view wanted) { return platform_->link(id).name < wanted; });
    return it != byName_.end() && platform_->link(*it).name == name ? *it : LinkId::none();
}

}  // namespace loom
