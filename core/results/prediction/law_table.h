// Collects the laws of a scenario. Their words come from the catalogue.
#pragma once

#include <string_view>
#include <vector>

#include "core/results/prediction/scenario_laws.h"

namespace loom {

class LawTable {
public:
    using Sentences = std::vector<const Message*>;

    void add(std::string_view id, double value, std::vector<LawInput> inputs, const Sentences& violated, Message note = {});
    // What holds here comes first, in the order added; then what would hold if the scenario were simpler.
    std::vector<LawValue> take();

private:
    std::vector<LawValue> rows_;
};

}  // namespace loom
