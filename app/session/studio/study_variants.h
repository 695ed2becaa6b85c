// Remembers the original of each scenario that a study derived, so that the study keeps its question while one is displayed.
#pragma once

#include <cassert>
#include <memory>
#include <vector>

#include "app/session/document/document.h"
#include "app/text/headline.h"
#include "core/base/ranges.h"

namespace loom {

// Only the variants of one original are known, and none is kept alive.
class StudyVariants {
public:
    void add(const FilePtr& variant, const FilePtr& original, const Headline& note = {}) {
        assert(variant && original);
        if (original != original_) variants_.clear();
        original_ = original;
        variants_.emplace_back(variant, note);
    }
    // The scenario that the file was derived from, or the file itself if it is not a variant.
    [[nodiscard]] FilePtr originalOf(const FilePtr& file) const {
        const bool isVariant = ranges::any_of(variants_, [&](const auto& variant) { return variant.first.lock() == file; });
        return file && isVariant ? original_ : file;
    }
    // What the study says of that variant; may be empty.
    [[nodiscard]] Headline noteOn(const FilePtr& file) const {
        for (const auto& [variant, note] : variants_)
            if (file && variant.lock() == file) return note;
        return {};
    }

private:
    FilePtr original_;
    std::vector<std::pair<std::weak_ptr<const ScenarioFile>, Headline>> variants_;
};

}  // namespace loom
