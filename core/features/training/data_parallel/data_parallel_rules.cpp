// The invariants of data-parallel training, beside those of a gang:
// - "gradient": none is applied twice or without a pull, and only a worker that dies or is a backup loses one;
// - "clock": a worker takes its steps in order, and in a synchronous run all pull the weights of the same step;
// - "staleness": it is the number of updates since the pull, and no worker begins more than `slack` ahead of the slowest.
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/features/ranks/gang/gang_rules.h"
#include "core/features/training/data_parallel/data_parallel_messages.h"
#include "core/features/training/data_parallel/data_parallel_plan.h"

namespace loom {

namespace {

class DataParallelRules final : public GangRules {
public:
    explicit DataParallelRules(const DataParallelPlan& plan) : GangRules(plan), training_(plan), workers_(plan.workers()) {}

    void read(std::size_t index, const Record& record) override {
        GangRules::read(index, record);
        if (record.kind == RecordKind::amountNoted && record.subject < noted_.size())
            noted_[record.subject] = std::isfinite(amountOf(record)) ? amountOf(record) : -1;
        if (record.kind == RecordKind::flowSize) nextBytes_ = amountOf(record);
        if (record.kind == RecordKind::flowBegin)
            pushes_[record.subject] = flowPurposeOf(record) == FlowPurpose::gradients ? nextBytes_ : 0;
        if (record.kind == RecordKind::flowEnd && record.extra == static_cast<std::uint16_t>(Reason::none))
            pushed_ += pushes_[record.subject];
        if (record.kind == RecordKind::ruleApplied) record.extra < kGangRules ? hearGang(record) : hearOwn(record);
        if (record.kind == RecordKind::runEnd && record.subject == static_cast<std::uint32_t>(Outcome::finished) &&
            !training_.settings.isSynchronous() && updates_ != static_cast<double>(training_.updates()))
            blame("gradient", "the run ends as finished after " + formatNumber(updates_, 15) + " updates");
    }

private:
    struct Worker {
        std::optional<double> clock = {};   // none if it has not pulled since it started
        std::optional<double> pulled = {};  // the updates in the weights that it computes on
    };

    [[nodiscard]] static std::string nameOf(const Record& record) { return "worker " + std::to_string(record.subject); }

    void setClock(Worker& worker, std::optional<double> clock) {
        if (worker.clock) clocks_.erase(clocks_.find(*worker.clock));
        worker = {clock};
        if (clock) clocks_.insert(*clock);
    }

    void hearGang(const Record& record) {
        const auto rule = static_cast<GangRule>(record.extra);
        if (rule == GangRule::runs) {
            workers_.assign(workers_.size(), {});
            clocks_.clear();
            updates_ = noted_[0] * training_.workers();
            alone_ = noted_[1] <= 1;
        }
        if (rule == GangRule::survives && record.subject < workers_.size()) setClock(workers_[record.subject], {});
        if (rule == GangRule::sampleBegins) {
            step_ = noted_[0];
            exchanges_ = exchanged_ = pushed_ = stepUpdates_ = 0;
        }
        if (rule == GangRule::sampleEnds) endStep();
    }

    void endStep() {
        const std::string step = "step " + formatNumber(step_, 15);
        const double gradient = training_.costs.bytes / training_.settings.compression * (1 - 1e-6);
        if (!training_.settings.servers) {
            if (!alone_ && exchanged_ < gradient) blame("gradient", step + " ends before all its gradients are reduced");
            return;
        }
        if (stepUpdates_ != 1) blame("gradient", step + " has " + formatNumber(stepUpdates_) + " updates");
        if (pushed_ < gradient * static_cast<double>(training_.layout.teams.size() - training_.settings.backups()))
            blame("gradient", step + " ends before all its gradients have arrived");
    }

    void hearOwn(const Record& record) {
        const auto rule = static_cast<DataParallelRule>(record.extra);
        if (rule == DataParallelRule::updated) ++stepUpdates_;
        if (rule == DataParallelRule::exchanged) {
            if (noted_[0] != exchanges_++) blame("gradient", "collective " + formatNumber(noted_[0]) + " ends out of turn");
            exchanged_ += noted_[1];
        }
        if (record.subject >= workers_.size()) return;
        if (rule == DataParallelRule::pulled) pull(record, workers_[record.subject]);
        if (rule == DataParallelRule::applied) apply(record, workers_[record.subject]);
    }

    void pull(const Record& record, Worker& worker) {
        const double clock = noted_[0], version = noted_[1];
        if (training_.settings.isSynchronous()) {
            if (clock != step_ || version != step_) blame("clock", nameOf(record) + " pulls the weights of another step");
            return;
        }
        if (worker.pulled) blame("gradient", nameOf(record) + " pulls again before its gradient is applied");
        if (worker.clock.value_or(clock) != clock) blame("clock", nameOf(record) + " begins a step out of turn");
        setClock(worker, clock);
        worker.pulled = updates_;
        const ServerSettings& servers = *training_.settings.servers;
        if (servers.consistency == Consistency::staleSync && clock - *clocks_.begin() > servers.slack)
            blame("staleness",
                  nameOf(record) + " begins " + formatNumber(clock - *clocks_.begin()) + " steps ahead of the slowest");
    }

    void apply(const Record& record, Worker& worker) {
        if (!worker.pulled) return blame("gradient", "one of " + nameOf(record) + " is applied twice, or without a pull");
        if (noted_[1] != updates_ - *worker.pulled)
            blame("staleness", "that of " + nameOf(record) + " is " + formatNumber(updates_ - *worker.pulled) + ", not " +
                                   formatNumber(noted_[1]));
        ++updates_;
        setClock(worker, *worker.clock + 1);
    }

    const DataParallelPlan& training_;
    std::array<double, 3> noted_{};
    std::vector<Worker> workers_;
    std::multiset<double> clocks_;
    double updates_ = 0;
    bool alone_ = false;
    std::map<std::uint32_t, double> pushes_;  // B of gradients, by flow
    double nextBytes_ = 0;
    // The state of the synchronous step under way.
    double step_ = 0, stepUpdates_ = 0, exchanges_ = 0;
    double exchanged_ = 0, pushed_ = 0;  // B
};

}  // namespace

std::unique_ptr<RuleFold> makeDataParallelRules(const DataParallelPlan& plan) {
    return std::make_unique<DataParallelRules>(plan);
}

}  // namespace loom
