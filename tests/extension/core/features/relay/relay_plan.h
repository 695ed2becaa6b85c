// A toy system: one task runs at a time, and the nodes take turns.
#pragma once

#include "core/systems/system.h"

namespace loom {

enum class RelayRule : std::uint8_t { nextNode };

class RelayPlan final : public SystemPlan {
public:
    [[nodiscard]] std::vector<Figure> figures(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ReportTable> tables(const SystemTotals& totals) const override;
    [[nodiscard]] std::vector<ExpectedFigure> laws() const override { return {}; }
    [[nodiscard]] std::unique_ptr<RuleFold> rules() const override;

    Time lap;  // what every task takes
};

System relaySystem();

}  // namespace loom
