#include "core/results/prediction/law_table.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/model/laws/catalog.h"

namespace loom {

void LawTable::add(std::string_view id, double value, std::vector<LawInput> inputs, const Sentences& violated, Message note) {
    const LawInfo* info = findLaw(id);
    LawValue row{std::string(id), {}, {}, {}, {}, {}, std::move(note), {}, {}, {}};
    if (info != nullptr) {
        row.title = Message::ofRegistry(info->title);
        row.formula = Message::ofRegistry(info->formula);
        row.unit = info->unit;
        row.assumptions = Message::ofRegistry(info->assumptions);
        row.source = Message::ofRegistry(info->source);
    }
    const auto endless = ranges::find_if(inputs, [](const LawInput& input) { return !std::isfinite(input.value); });
    if (std::isfinite(value))
        row.value = value;
    else if (row.note.empty() || endless != inputs.end())
        row.note = endless == inputs.end()
                       ? Message("no finite value: it is beyond what can be counted (292 years)")
                       : Message("no finite value; beyond what can be counted (292 years): %1", {endless->name});
    for (LawInput& input : inputs)
        if (std::isfinite(input.value)) row.inputs.push_back(std::move(input));
    for (const Message* words : violated)
        if (!words->empty()) row.violated.push_back(*words);
    rows_.push_back(std::move(row));
}

std::vector<LawValue> LawTable::take() {
    std::stable_partition(rows_.begin(), rows_.end(), [](const LawValue& row) { return row.value && row.violated.empty(); });
    return std::move(rows_);
}

}  // namespace loom
