#include "sim/features/ranks/real/program_survey.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "core/base/units.h"
#include "core/features/ranks/collectives/collective_schedule.h"
#include "sim/features/ranks/real/logged_rank.h"

namespace loom {

namespace {

constexpr double kLargestRealBuffer = 2e9;  // B; MPI counts in an int
constexpr std::size_t kMaxRealCommunicators = 4096;

class ProgramSurveyor {
public:
    explicit ProgramSurveyor(const MpiPlan& plan) : plan_(plan), unreceived_(plan.ranks()) {}

    void walk(std::uint32_t rank) {
        std::vector<std::uint32_t>& numbers = survey_.numbers.emplace_back();
        forEachCounted(plan_.programs->ranks[rank], [&](const RankOperation& operation, double times) {
            using Kind = RankOperation::Kind;
            numbers.push_back(0);
            if (operation.kind == Kind::send || operation.kind == Kind::receive)
                numbers.back() = noteMessage(rank, operation, times);
            if (operation.kind == Kind::collective) numbers.back() = noteCollective(operation, times);
        });
        survey_.events += 2 * plan_.loops.sums[rank].operations;
    }

    Result<ProgramSurvey> finish(double memory) {
        if (const Status possible = checkCalls(); !possible) return possible.error();
        double largest = survey_.largestMessage;
        for (const ProgramSurvey::Call& call : survey_.collectives) largest = std::max(largest, call.asked.bytes);
        if (const double most = std::min(kLargestRealBuffer, memory / 2); largest > most)
            return failure("a buffer of %1 is too large for a real run: each of %2 ranks can have %3 here",
                           {formatQuantity(largest, Dimension::bytes), plan_.ranks(), formatQuantity(most, Dimension::bytes)});
        for (std::size_t call = 0; call < calls_.size() && survey_.events <= kMaxRankEvents; ++call) weigh(call);
        const auto heaviest = std::ranges::max_element(volumes_, {}, [](const auto& volume) { return volume.second; });
        survey_.usualBytes = heaviest != volumes_.end() ? heaviest->first : 0;
        survey_.onlyAllReduces = !survey_.collectives.empty() && !hasOtherCollectives_;
        return std::move(survey_);
    }

private:
    // Communicators become tags.
    std::uint32_t noteMessage(std::uint32_t rank, const RankOperation& operation, double times) {
        talkingGroups_.insert(operation.group);
        if (operation.kind == RankOperation::Kind::send) {
            unreceived_[operation.peer] += times;
            volumes_[operation.amount] += times * operation.amount;
            survey_.largestMessage = std::max(survey_.largestMessage, operation.amount);
        } else {
            unreceived_[rank] -= times;
            hasAnyTag_ = hasAnyTag_ || operation.tag == RankOperation::kAny;
            if (operation.tag == RankOperation::kAny) return ProcessGroup::kAny;
        }
        return tags_.try_emplace({operation.group, operation.tag}, static_cast<std::uint32_t>(tags_.size())).first->second;
    }

    std::uint32_t noteCollective(const RankOperation& operation, double times) {
        const Collective& asked = operation.collective;
        const auto size = static_cast<std::uint32_t>(plan_.programs->groups[operation.group].size());
        hasOtherCollectives_ = hasOtherCollectives_ || asked.kind != CollectiveKind::allReduce || size != plan_.ranks() ||
                               operation.request != RankOperation::kBlocking;
        const auto [known, isNew] =
            known_.try_emplace({operation.group, asked.kind, asked.algorithm, asked.root, asked.segments, asked.bytes},
                               static_cast<std::uint32_t>(calls_.size()));
        if (isNew) {
            const CollectiveGroup group(*plan_.platform, std::span(plan_.rankNodes).first(size), plan_.network);  // all are alike
            const CollectiveChoice choice = plan_.settings.choose(asked, group);
            survey_.collectives.push_back(
                {operation.group, asked, choice, plan_.settings.formulaOf(choice.collective, group).seconds});
            calls_.push_back(0);
        }
        calls_[known->second] += times / size;
        return known->second;
    }

    // The messages of its first rank stand for those of all.
    void weigh(std::size_t index) {
        const ProgramSurvey::Call& call = survey_.collectives[index];
        const CollectiveGroup group(static_cast<std::uint32_t>(plan_.programs->groups[call.group].size()));
        const CollectiveSchedule schedule(call.choice.collective, group);
        survey_.events += 2 * schedule.messages() * std::max(1.0, calls_[index]);
        if (survey_.events > kMaxRankEvents) return;
        CollectiveStep step;
        for (auto k = schedule.next(0, 0, step); k < schedule.steps(); k = schedule.next(0, k + 1, step))
            for (const CollectiveMessage& message : step.sends.empty() ? step.receives : step.sends)
                volumes_[message.bytes] += calls_[index] * group.size() * message.bytes;
    }

    [[nodiscard]] Status checkCalls() const {
        const auto cannot = [](const Message& what) {
            return failure("a real run cannot have %1; this scenario can only be simulated", {what});
        };
        if (plan_.saves > 0) return cannot(Message("checkpoints"));
        for (const ProgramSurvey::Call& call : survey_.collectives)
            if (needsSwitches(call.choice.collective.algorithm)) return cannot(Message("switches that reduce"));
        if (hasAnyTag_ && talkingGroups_.size() > 1)
            return cannot(Message("a receive of any tag beside messages in several communicators"));
        if (tags_.size() > ProcessGroup::kFirstClosedTag) return cannot(Message("more than 32768 different tags"));
        if (plan_.programs->groups.size() > kMaxRealCommunicators) return cannot(Message("more than 4096 communicators"));
        for (std::size_t rank = 0; rank < unreceived_.size(); ++rank)
            if (unreceived_[rank] > 0) return cannot(Message("messages that rank %1 never receives", {rank}));
        return Done{};
    }

    using CallKey = std::tuple<std::uint32_t, CollectiveKind, CollectiveAlgorithm, std::uint32_t, std::uint32_t, double>;

    const MpiPlan& plan_;
    ProgramSurvey survey_;
    std::map<CallKey, std::uint32_t> known_;
    std::vector<double> calls_;  // how often each of the survey's collectives is made
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> tags_;
    std::set<std::uint32_t> talkingGroups_;
    std::map<double, double> volumes_;  // B, by the size of the messages
    std::vector<double> unreceived_;    // by rank
    bool hasAnyTag_ = false, hasOtherCollectives_ = false;
};

}  // namespace

Result<ProgramSurvey> surveyPrograms(const MpiPlan& plan, double memory) {
    ProgramSurveyor surveyor(plan);
    for (std::uint32_t rank = 0; rank < plan.ranks(); ++rank) surveyor.walk(rank);
    return surveyor.finish(memory);
}

}  // namespace loom
