// The logic of a cluster that does not keep its size: its provider, and its autoscaler if it has one.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/features/scaling/provider.h"
#include "sim/features/scaling/scaler.h"
#include "sim/loop/logic.h"

namespace loom {

// Must be the last of the logics but for a monitor, and a reader of the loop's records. Scenario and bookings must outlive it.
class Fleet final : public Logic, public RecordReader {
public:
    // The scenario must be resolved.
    Fleet(const Scenario& scenario, Bookings& bookings);
    Fleet(const Fleet&) = delete;
    Fleet& operator=(const Fleet&) = delete;

    void start(Context& context) override;
    void handle(const Event& event, Context& context) override;
    void settle(Context& context) override;
    void read(const Record& record) override;
    [[nodiscard]] bool finished() const override { return true; }
    [[nodiscard]] Outcome outcome() const override { return Outcome::finished; }

    // For the actions of alerts. The fleet must settle afterwards, in the same instant.
    Provider& provider() { return provider_; }
    // As Scaler::resize().
    std::optional<std::uint32_t> resize(std::int32_t by, std::optional<std::uint32_t> to, Context& context) {
        return scaler_ ? scaler_->resize(by, to, context) : std::nullopt;
    }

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
