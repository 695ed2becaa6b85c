// A label set while it is read: names get numbers, and spellings of one class are joined at the end.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/features/crowd/model/label_set.h"
#include "core/features/readers/table/text_table.h"

namespace loom {

class LabelDraft {
public:
    std::uint32_t item(std::string_view name) { return items_.number(plainName(name)); }
    // Returns TextTable::kNone for an unknown item.
    std::uint32_t findItem(std::string_view name) { return items_.find(plainName(name)); }
    [[nodiscard]] std::size_t itemCount() const { return items_.size(); }

    // Both functions ignore a missing label.
    void addVote(std::uint32_t item, std::string_view worker, std::string_view label, double seconds = 0, bool isModel = false);
    void addTruth(std::uint32_t item, std::string_view label);
    [[nodiscard]] bool hasTooManyLabels() const { return spellings_.size() >= kNoLabel; }
    void warn(Message text) { set_.warnings.push_back(std::move(text)); }

    // May be called only once.
    Result<LabelSet> build();

private:
    // Normalises "7.0" and full-width digits to "7". The result is valid until the next call.
    std::string_view plainName(std::string_view name);
    // Returns kNoLabel for a missing label.
    Label spellingOf(std::string_view label);
    // Returns the class of each spelling.
    std::vector<Label> joinSpellings();
    void settleTruths(const std::vector<Label>& classOf);

    TextTable items_, workers_, spellings_;
    std::string name_;
    LabelSet set_;                                              // its labels are indices of spellings until build()
    std::vector<std::pair<std::uint32_t, Label>> otherTruths_;  // further truths of items that already have one
};

}  // namespace loom
