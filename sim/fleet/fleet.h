// The logic of a cluster that does not keep its size: its provider, and its autoscaler if it has one.
#pragma once

#include <optional>

#include "sim/fleet/provider.h"
#include "sim/fleet/scaler.h"
#include "sim/seam/logic.h"

namespace loom {

// Must be the last of the logics, and the reader of the loop's records. Scenario and bookings must outlive it.
class Fleet final : public Logic, public RecordReader {
public:
    [[nodiscard]] static bool isNeeded(const ScenarioFile& file) { return file.autoscaling.rule || !file.failures.spot.empty(); }

    // Of a resolved scenario.
    Fleet(const Scenario& scenario, const Bookings& bookings);
    Fleet(const Fleet&) = delete;
    Fleet& operator=(const Fleet&) = delete;

    void start(Context& context) override;
    void handle(const Event& event, Context& context) override;
    void settle(Context& context) override;
    void read(const Record& record) override;
    [[nodiscard]] bool finished() const override { return true; }
    [[nodiscard]] Outcome outcome() const override { return Outcome::finished; }

private:
    void arm(Context& context);

    Provider provider_;
    std::optional<Scaler> scaler_;
    Time lastTaskNews_;
    bool calm_ = false;  // a look is due, and nothing was recorded since the last round of this instant
    Time armedFor_ = Time::never();
    bool armedInForeground_ = false;
};

}  // namespace loom
