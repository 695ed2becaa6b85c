// The invariants of MPI, beside those of the gang:
// - "protocol": a standard send is eager exactly if it is within the limit, and no message moves that was not sent;
// - "late": a rank is blamed only for a wait that the other has really had;
// - "program": a run that finishes without a stop or a mean step has sent all messages of the programs.
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "core/features/ranks/gang/gang_rules.h"
#include "core/features/ranks/mpi/mpi_messages.h"
#include "core/features/ranks/mpi/mpi_plan.h"

namespace loom {

namespace {

double sendsOfProgram(const std::vector<RankOperation>& program) {
    double sends = 0;
    forEachCounted(program, [&](const RankOperation& operation, double times) {
        if (operation.kind == RankOperation::Kind::send) sends += times;
    });
    return sends;
}

class MpiRules final : public GangRules {
public:
    explicit MpiRules(const MpiPlan& plan) : GangRules(plan), mpi_(plan), ranks_(plan.ranks()) {}

    void read(std::size_t index, const Record& record) override {
        GangRules::read(index, record);
        if (record.kind == RecordKind::amountNoted && record.subject < noted_.size()) noted_[record.subject] = amountOf(record);
        if (record.kind == RecordKind::phaseEntered && record.subject < ranks_.size()) {
            ranks_[record.subject].phase = record.b;
            ranks_[record.subject].since = record.time;
        }
        if (record.kind == RecordKind::flowSize) sender_ = record.subject;
        if (record.kind == RecordKind::flowBegin && flowPurposeOf(record) == FlowPurpose::messages) moveMessage();
        if (record.kind == RecordKind::ruleApplied) hearMpiRule(record);
        if (record.kind == RecordKind::runEnd && record.subject == static_cast<std::uint32_t>(Outcome::finished)) checkPrograms();
    }

private:
    struct Rank {
        std::uint32_t phase = Record::kNone;
        Time since = {};
        double sent = 0, moved = 0;      // messages seen in the records
        double sampled = 0, reused = 0;  // sent in the last sample, and in its repetitions
    };

    void blame(const char* rule, std::uint32_t rank, const std::string& text) {
        breaches.push_back({index_, rule, "rank " + std::to_string(rank) + " " + text});
    }

    void moveMessage() {
        if (sender_ >= ranks_.size() || (++ranks_[sender_].moved > ranks_[sender_].sent && runs_ <= 1))
            blame("protocol", sender_, "has a message under way that it has not sent");
    }

    void hearMpiRule(const Record& record) {
        const auto is = [&](auto rule) { return record.extra == static_cast<std::uint16_t>(rule); };
        if (is(GangRule::runs)) ++runs_;
        if (is(MpiRule::averaged)) averaged_ = true;
        if (is(GangRule::sampleBegins) || is(GangRule::sampleEnds)) sampling_ = is(GangRule::sampleBegins);
        if (is(GangRule::sampleBegins))
            for (Rank& rank : ranks_) rank.sampled = 0;
        if (is(GangRule::repeated))
            for (Rank& rank : ranks_) rank.reused += rank.sampled * noted_[2];
        if (record.subject >= ranks_.size()) return;
        if (is(MpiRule::eager) || is(MpiRule::rendezvous) || is(MpiRule::synchronous) || is(MpiRule::buffered)) {
            ++ranks_[record.subject].sent;
            if (sampling_) ++ranks_[record.subject].sampled;
        }
        if ((is(MpiRule::eager) || is(MpiRule::rendezvous)) && is(MpiRule::eager) != (noted_[0] <= noted_[1]))
            blame("protocol", record.subject, "sends " + formatNumber(noted_[0]) + " B by the wrong protocol");
        if (is(MpiRule::lateSender)) checkWait(record, AttemptPhase::lateSender);
        if (is(MpiRule::lateReceiver)) checkWait(record, AttemptPhase::lateReceiver);
        if (is(MpiRule::lateForAll)) checkWait(record, AttemptPhase::waiting);
    }

    void checkWait(const Record& record, AttemptPhase phase) {
        const Rank& rank = ranks_[record.subject];
        if (rank.phase != static_cast<std::uint32_t>(phase) || !(noted_[0] <= (record.time - rank.since).seconds()))
            blame("late", record.subject, "has not waited for as long as is said");
    }

    void checkPrograms() {
        for (std::uint32_t r = 0; r < ranks_.size() && runs_ == 1 && !averaged_; ++r) {
            const Rank& rank = ranks_[r];
            const double due = sendsOfProgram(mpi_.programs->ranks[r]);
            if (rank.moved != rank.sent || !(std::abs(rank.sent + rank.reused - due) <= 1e-12 * due))
                blame("program", r,
                      "ends after " + formatNumber(rank.moved + rank.reused, 15) + " messages, not " + formatNumber(due, 15));
        }
    }

    const MpiPlan& mpi_;
    std::vector<Rank> ranks_;
    std::array<double, 3> noted_{};
    std::uint32_t sender_ = Record::kNone, runs_ = 0;
    bool sampling_ = false, averaged_ = false;
};

}  // namespace

std::unique_ptr<RuleFold> makeMpiRules(const MpiPlan& plan) { return std::make_unique<MpiRules>(plan); }

}  // namespace loom
