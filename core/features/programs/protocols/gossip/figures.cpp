// The metrics of a gossip run, and their predictions by formula.
#include <algorithm>
#include <cmath>

#include "core/features/programs/protocols/gossip/gossip.h"
#include "core/model/laws/protocols.h"

namespace loom::gossip {

namespace {

class Fold final : public FigureFold {
public:
    explicit Fold(const ProgramInstance& instance)
        : averages_(instance.params.text("mode") == "average"),
          first_(instance.first),
          knows_(instance.count, false),
          values_(instance.count, 0) {}

    void read(std::size_t, const Record& record) override {
        switch (record.kind) {
            case RecordKind::stateEntered: {
                const std::size_t member = record.subject - first_.value;
                if (record.a == ignorant || knows_[member]) return;
                knows_[member] = true;
                ++informed_;
                lastRound_ = std::max(lastRound_, record.b);
                lastTime_ = record.time;
                return;
            }
            case RecordKind::valueSet:
                if (record.extra == estimate) values_[record.subject - first_.value] = static_cast<double>(valueOf(record)) / 1e6;
                return;
            case RecordKind::messageSent:
                ++messages_;
                if (record.extra == news) ++news_;
                return;
            default:
                return;
        }
    }
    [[nodiscard]] std::vector<Figure> figures(Time) const override {
        const auto members = static_cast<double>(knows_.size());
        if (averages_) {
            double mean = 0, square = 0;
            for (const double value : values_) mean += value / members;
            for (const double value : values_) square += (value - mean) * (value - mean) / members;
            return {{"mean", mean},
                    {"deviation", std::sqrt(square)},
                    {"messages a member", static_cast<double>(messages_) / members}};
        }
        return {{"rounds", static_cast<double>(lastRound_)},
                {"time to the last", lastTime_.seconds()},
                {"never told", 1 - static_cast<double>(informed_) / members},
                {"news a member", static_cast<double>(news_) / members},
                {"messages a member", static_cast<double>(messages_) / members}};
    }

private:
    bool averages_;
    ProcessId first_;
    std::vector<bool> knows_;
    std::vector<double> values_;
    std::size_t informed_ = 0;
    std::uint64_t messages_ = 0, news_ = 0;
    std::uint32_t lastRound_ = 0;
    Time lastTime_ = Time::zero();
};

}  // namespace

std::unique_ptr<FigureFold> makeFigures(const Population&, const ProgramInstance& instance) {
    return std::make_unique<Fold>(instance);
}

std::vector<ExpectedFigure> laws(const Population&, const ProgramInstance& instance, const Platform&) {
    const std::string& mode = instance.params.text("mode");
    const std::string& stop = instance.params.text("stop");
    const auto members = static_cast<double>(instance.count);
    const Message fanout =
        instance.params.integer("fanout") == 1 ? Message() : Message("the formula assumes one contact per round");
    if (stop == "coin" && mode == "push")
        return {{{"never told", laws::rumourResidue(static_cast<double>(instance.params.integer("k")))},
                 Message("s = e^-(k+1)(1-s)"),
                 "Demers et al. 1987",
                 fanout}};
    if (stop != "never" || mode == "average" || mode == "pull") return {};
    if (mode == "push")
        return {{{"rounds", laws::pushGossipRounds(members) + 1.1},
                 Message("lg n + ln n + 1.1"),
                 "Pittel 1987; the constant is simulated",
                 fanout}};
    return {{{"rounds", laws::pushPullGossipRounds(members) + 1},
             Message("log3 n + ln ln n + 1"),
             "Karp et al. 2000; the constant is simulated",
             fanout}};
}

}  // namespace loom::gossip
