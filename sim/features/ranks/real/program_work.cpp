// A program of MPI for real, and its record in the words of the system `mpi`.
#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/ranks/mpi/mpi_messages.h"
#include "sim/features/ranks/real/matched_logs.h"
#include "sim/features/ranks/real/program_part.h"

namespace loom {

namespace {

Message callText(const ProgramSurvey::Call& call) {
    const Collective& chosen = call.choice.collective;
    return Message("%1%select{ of %3|}2 by %4",
                   {collectiveNamesOf(chosen.kind).name, chosen.kind == CollectiveKind::barrier,
                    formatQuantity(chosen.bytes, Dimension::bytes), collectiveNamesOf(chosen.algorithm).name});
}

class ProgramWork final : public RankWork {
public:
    ProgramWork(const MpiPlan& plan, ProgramSurvey survey, double memory)
        : plan_(plan), survey_(std::move(survey)), memory_(memory) {}

    [[nodiscard]] double usualBytes() const override { return survey_.usualBytes; }
    [[nodiscard]] double events() const override { return survey_.events; }
    [[nodiscard]] bool hasLibraryForm() const override { return survey_.onlyAllReduces; }
    [[nodiscard]] std::unique_ptr<RankPart> part(LoggedRank& rank) const override {
        return programPart(plan_, survey_, rank, memory_);
    }

    [[nodiscard]] TraceScript script(const std::vector<RankLog>& logs) const override {
        const MatchedLogs matched(logs);
        TraceScript script;
        tellSteps(script, matched.stepEnds());
        tellMeetings(script, matched.meetings());
        for (std::uint32_t rank = 0; rank < logs.size(); ++rank)
            for (const RankEvent& event : logs[rank]) tellCall(script, rank, event);
        for (const MatchedLogs::Delay& delay : matched.delays()) {
            const MpiRule rule = delay.phase == AttemptPhase::lateSender     ? MpiRule::lateSender
                                 : delay.phase == AttemptPhase::lateReceiver ? MpiRule::lateReceiver
                                                                             : MpiRule::lateForAll;
            const double what = rule == MpiRule::lateForAll ? static_cast<int>(MpiMeeting::collective)
                                                            : static_cast<double>(delay.awaited->bytes);
            script.because(delay.end, rule, delay.rank, delay.culprit, loggedSeconds(delay.begin, delay.end), what);
        }
        matched.tell(script);
        tellEnd(script, logs);
        return script;
    }

    void judge(const std::vector<std::string>& outcomes, const Run&, const Run&, RankFindings& findings) const override {
        for (std::size_t call = 0; call < survey_.collectives.size(); ++call) {
            const std::string text = callText(survey_.collectives[call]).english();
            if (const auto rank = ranges::find(outcomes, std::to_string(call)); rank != outcomes.end()) {
                findings.wrong = Message("the %1 has left wrong numbers on rank %2",
                                         {callText(survey_.collectives[call]), rank - outcomes.begin()});
                return;
            }
            if (ranges::find(findings.verified, text) == findings.verified.end()) findings.verified.push_back(text);
        }
    }

private:
    void tellSteps(TraceScript& script, const std::vector<std::int64_t>& ends) const {
        if (!ends.empty()) script.add(0, [](SystemRuntime&, Gang& gang) { gang.beginSample(0); });
        for (std::uint64_t step = 0; step < ends.size(); ++step) script.endStep(ends[step], step, ends.size());
    }

    void tellMeetings(TraceScript& script, const std::vector<MatchedLogs::Meeting>& meetings) const {
        constexpr std::uint32_t kNobody = Record::kNone;
        std::vector<bool> explained(survey_.collectives.size());
        for (const MatchedLogs::Meeting& meeting : meetings) {
            const ProgramSurvey::Call& call = survey_.collectives[meeting.entry->subject];
            const Collective& chosen = call.choice.collective;
            const auto tell = [&](std::int64_t at, MpiRule rule, auto... more) {
                script.because(at, rule, kNobody, kNobody, static_cast<int>(chosen.kind), static_cast<int>(chosen.algorithm),
                               chosen.bytes, meeting.ranks, more...);
            };
            if (!explained[meeting.entry->subject] && !call.choice.asked)
                tell(meeting.begin, MpiRule::chosenByLibrary, static_cast<int>(plan_.settings.library), call.choice.fromBytes,
                     call.choice.belowBytes);
            else if (!explained[meeting.entry->subject])
                tell(meeting.begin, call.asked.algorithm != CollectiveAlgorithm::automatic ? MpiRule::chosenByProgram
                                                                                           : MpiRule::chosenByParameter);
            explained[meeting.entry->subject] = true;
            tell(meeting.end, MpiRule::collected, loggedSeconds(meeting.entry->begin, meeting.end), call.formulaSeconds);
        }
    }

    void tellCall(TraceScript& script, std::uint32_t rank, const RankEvent& event) const {
        if (event.kind == RankEvent::Kind::collective) {
            const Collective& chosen = survey_.collectives[event.subject].choice.collective;
            script.because(event.begin, MpiRule::enters, rank, Record::kNone, static_cast<int>(chosen.kind), chosen.bytes);
        }
        if (event.kind != RankEvent::Kind::send || event.purpose != FlowPurpose::messages) return;
        const RankOperation& send = plan_.programs->ranks[rank][event.subject];
        const MpiRule rule = send.mode == SendMode::buffered      ? MpiRule::buffered
                             : send.mode == SendMode::synchronous ? MpiRule::synchronous
                             : event.synchronous                  ? MpiRule::rendezvous
                                                                  : MpiRule::eager;
        script.because(event.begin, rule, rank, event.peer, send.amount, plan_.settings.eagerLimitOf(event.peer == rank));
    }

    void tellEnd(TraceScript& script, const std::vector<RankLog>& logs) const {
        const auto last = std::ranges::max_element(logs, {}, [](const RankLog& log) { return log.back().begin; });
        const std::int64_t end = last->back().begin;
        for (std::uint32_t rank = 0; rank < logs.size(); ++rank)
            if (const std::int64_t done = logs[rank].back().begin; done < end && !plan_.programs->ranks[rank].empty())
                script.because(end, MpiRule::lateForAll, rank, static_cast<std::uint32_t>(last - logs.begin()),
                               loggedSeconds(done, end), static_cast<int>(MpiMeeting::end));
    }

    const MpiPlan& plan_;
    ProgramSurvey survey_;
    double memory_;
};

}  // namespace

Result<std::unique_ptr<RankWork>> programWork(const MpiPlan& plan, double memory) {
    Result<ProgramSurvey> survey = surveyPrograms(plan, memory);
    if (!survey) return survey.error();
    return std::unique_ptr<RankWork>(std::make_unique<ProgramWork>(plan, std::move(*survey), memory));
}

}  // namespace loom
