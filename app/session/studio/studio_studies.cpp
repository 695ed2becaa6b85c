// How a run of a study comes into the window.
#include <algorithm>

#include "app/session/studio/studio.h"

namespace loom {

FilePtr Studio::original() const {
    const FilePtr now = document_.effective();
    const bool isVariant = std::ranges::any_of(variants_, [&](const auto& variant) { return variant.lock() == now; });
    return now && isVariant ? original_ : now;
}

void Studio::showVariant(const FilePtr& file, const FilePtr& of, const QString& title) {
    if (of && of == original()) {
        if (of != original_) variants_.clear();
        original_ = of;
        variants_.push_back(file);
        edit({file, {}}, title, newDrag());
    } else {
        if (!document_.empty() && mayReplace_ && !mayReplace_()) return;
        adopt(file, {});
    }
    emit viewWanted(QStringLiteral("timeline"));
}

}  // namespace loom
