// The invariants of Pregel, beside those of flows:
// - "barrier": one superstep runs at a time, and its tasks commit in one instant, when all that was sent has arrived;
// - "superstep": they follow each other, and go back only by a recovery, to the input or the last complete checkpoint;
// - "messages": where nothing has gone wrong, the bytes between nodes are those of the program's messages;
// - "termination": a finished run has completed the last superstep.
#include <cmath>
#include <map>
#include <optional>
#include <string>

#include "core/features/dataflow/model/shuffle_rules.h"
#include "core/features/pregel/system/pregel_messages.h"
#include "core/features/pregel/system/pregel_plan.h"

namespace loom {

namespace {

class PregelRules final : public ShuffleRules {
public:
    explicit PregelRules(const PregelPlan& plan) : ShuffleRules(plan, {}), pregel_(plan), nodeOf_(plan.workers()) {}

    void read(std::size_t index, const Record& record) override {
        ShuffleRules::read(index, record);
        switch (record.kind) {
            case RecordKind::stageChanged:
                return changeSuperstep(record);
            case RecordKind::computeBegin:
                return beginTask(record);
            case RecordKind::computeEnd:
                return commitTask(record);
            case RecordKind::flowSize:
                nextBytes_ = amountOf(record);
                return;
            case RecordKind::flowBegin:
                if (flowPurposeOf(record) == FlowPurpose::messages)
                    sending_[record.subject] = record.a != record.b ? nextBytes_ : 0;
                return;
            case RecordKind::flowEnd:
                return endMessages(record);
            case RecordKind::ruleApplied:
                return hearRule(static_cast<PregelRule>(record.extra));
            case RecordKind::runEnd:
                if (record.subject == static_cast<std::uint32_t>(Outcome::finished) &&
                    (current_ || next_ != pregel_.supersteps()))
                    blame("termination", "the run ends as finished before superstep " + std::to_string(next_) + " is completed");
                return;
            default:
                return;
        }
    }

private:
    void changeSuperstep(const Record& record) {
        const std::string name = "superstep " + std::to_string(record.subject);
        if (record.extra == static_cast<std::uint16_t>(StageChange::submitted)) {
            if (current_) blame("barrier", name + " begins while superstep " + std::to_string(*current_) + " runs");
            if (record.subject != next_) blame("superstep", name + " begins, but superstep " + std::to_string(next_) + " is due");
            current_ = record.subject;
            running_ = begun_ = 0;
            arrived_ = 0;
            committedAt_ = Time::never();
            saving_ = false;
            return;
        }
        if (current_ != record.subject) return blame("superstep", name + " ends without having begun");
        current_.reset();
        if (record.extra != static_cast<std::uint16_t>(StageChange::completed)) return;
        if (running_ > 0)
            blame("barrier", name + " is completed, but " + std::to_string(running_) + " of its tasks have not committed");
        next_ = record.subject + 1;
        if (saving_) saved_ = next_;
        undisturbed_ = undisturbed_ && begun_ == pregel_.workers() && record.subject < pregel_.supersteps();
        if (undisturbed_) checkMessages(pregel_.profile.supersteps[record.subject], name);
    }

    void beginTask(const Record& record) {
        if (current_ != pregel_.superstepOf(record.task()))
            return blame("barrier", "task " + std::string(pregel_.graph->name(record.task())) + " begins outside its superstep");
        nodeOf_[pregel_.workerOf(record.task())] = record.node();
        ++running_;
        ++begun_;
    }

    void commitTask(const Record& record) {
        const auto name = [&] { return "task " + std::string(pregel_.graph->name(record.task())); };
        if (current_ != pregel_.superstepOf(record.task())) return blame("barrier", name() + " commits outside its superstep");
        if (!sending_.empty()) blame("barrier", name() + " commits while messages are under way");
        if (!committedAt_.isNever() && record.time != committedAt_)
            blame("barrier", name() + " commits later than others of its superstep");
        committedAt_ = record.time;
        running_ -= running_ > 0 ? 1 : 0;
    }

    void endMessages(const Record& record) {
        const auto found = sending_.find(record.subject);
        if (found == sending_.end()) return;
        arrived_ += found->second;
        undisturbed_ = undisturbed_ && record.extra == static_cast<std::uint16_t>(Reason::none);
        sending_.erase(found);
    }

    void hearRule(PregelRule rule) {
        if (rule == PregelRule::saved) saving_ = true;
        const bool toSave = rule == PregelRule::basicRecovery || rule == PregelRule::confinedRecovery;
        if (!toSave && rule != PregelRule::restarted && rule != PregelRule::confinedRestart) return;
        if (toSave && saved_ == 0) blame("superstep", "the job goes back to a checkpoint, but none is whole");
        next_ = toSave ? saved_ : 0;
        undisturbed_ = false;
    }

    void checkMessages(const SuperstepProfile& step, const std::string& name) {
        if (!step.traffic) return;
        double due = 0;
        for (const WorkerMessages& cell : *step.traffic)
            if (nodeOf_[cell.from] != nodeOf_[cell.to]) due += cell.messages * pregel_.job->messageBytes;
        if (!(std::abs(arrived_ - due) <= 1e-6 * due + 1e-3))
            blame("messages", name + " has moved " + formatNumber(arrived_, 12) + " B of messages, not " + formatNumber(due, 12));
    }

    const PregelPlan& pregel_;
    std::optional<std::uint32_t> current_;
    std::uint32_t next_ = 0, saved_ = 0;
    bool undisturbed_ = true;
    // The state of the current superstep.
    std::vector<NodeId> nodeOf_;
    std::uint32_t running_ = 0, begun_ = 0;
    Time committedAt_ = Time::never();
    bool saving_ = false;
    std::map<std::uint32_t, double> sending_;  // B by flow
    double nextBytes_ = 0, arrived_ = 0;
};

}  // namespace

std::unique_ptr<RuleFold> makePregelRules(const PregelPlan& plan) { return std::make_unique<PregelRules>(plan); }

}  // namespace loom
