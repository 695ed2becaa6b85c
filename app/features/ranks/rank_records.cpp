#include "app/features/ranks/rank_records.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "core/features/ranks/gang/rank_rules.h"
#include "core/systems/system.h"
#include "core/systems/system_flows.h"

namespace loom {

namespace {

// Whether the rule concerns all ranks: a gang's interruptions and checkpoints, or a system's rule that names no rank.
bool isRankEvent(const Record& rule) {
    const auto gang = static_cast<GangRule>(rule.extra);
    return rule.extra < kGangRules ? gang >= GangRule::saved && gang < GangRule::done : rule.subject == Record::kNone;
}

class RankReader {
public:
    RankReader(const Run& run, std::size_t records)
        : trace_(*run.trace),
          rules_(run.scenario->system->system->words.rules),
          open_(run.scenario->graph->taskCount()),
          isDown_(run.scenario->platform->nodeCount()),
          wentDown_(isDown_.size(), Time::never()) {
        read_.ranks.resize(open_.size());
        if (records == 0) return;
        const Record& last = trace_[records - 1];
        const auto outcome = static_cast<Outcome>(last.subject);
        read_.end = last.time;
        endsBadly_ = last.kind == RecordKind::runEnd && (outcome == Outcome::stuck || outcome == Outcome::failed);
    }

    void read(std::uint32_t index) {
        const Record& record = trace_[index];
        if (const std::optional<SystemFlow> flow = flows_.read(record)) return readFlow(*flow, record.time);
        if (record.kind == RecordKind::ruleApplied) return readRule(record, index);
        if (record.kind == RecordKind::nodeDown || record.kind == RecordKind::nodeUp) return readNode(record, index);
        if (record.subject < open_.size() && record.a < isDown_.size()) readAttempt(record);
    }

    RankRecords finish() {
        for (std::size_t rank = 0; rank < open_.size(); ++rank) {
            const bool forGood = waitsForGood(open_[rank]);
            read_.isStuck = read_.isStuck || forGood;
            closeSpan(rank, forGood ? Time::never() : read_.end);
            followTalk(rank, read_.end);
        }
        for (const auto& [flow, message] : underWay_) endMessage(message, read_.end, false);
        return std::move(read_);
    }

private:
    struct OpenRank {
        std::optional<RankSpan> span{};
        RankSpan next{};  // label and blame that were recorded just before their span
        std::optional<TalkSpan> talk{};
        std::uint32_t flows = 0;
    };

    [[nodiscard]] bool waitsForGood(const OpenRank& rank) const {
        return endsBadly_ && rank.span && rank.span->state == RankSpan::State::running &&
               (waitsForAnother(rank.span->phase) || isTalking(rank.span->phase));
    }

    void readNode(const Record& record, std::uint32_t index) {
        if (record.subject >= isDown_.size()) return;
        isDown_[record.subject] = record.kind == RecordKind::nodeDown;
        if (record.kind == RecordKind::nodeDown) wentDown_[record.subject] = record.time;
        if (isNodeFailure(record)) read_.failures.push_back(index);
    }

    void readAttempt(const Record& record) {
        RankSpan span{.begin = record.time, .node = record.node()};
        const OpenRank& rank = open_[record.subject];
        if (record.kind == RecordKind::computeFailed || record.kind == RecordKind::computeStopped) {
            if (record.time == read_.end && !isDown_[record.a] && waitsForGood(rank)) return;
            span.state = isDown_[record.a] ? RankSpan::State::down : RankSpan::State::stopped;
        } else if (record.kind == RecordKind::phaseEntered && record.b < kAttemptPhases) {
            span.phase = static_cast<AttemptPhase>(record.b);
        } else if (record.kind == RecordKind::computeEnd) {
            closeSpan(record.subject, record.time);
            return followTalk(record.subject, record.time);
        } else if (record.kind != RecordKind::computeBegin) {
            return;
        }
        beginSpan(record.subject, span);
    }

    // A span that takes no time leaves its label and blame to the next.
    void beginSpan(std::size_t rank, RankSpan span) {
        OpenRank& open = open_[rank];
        const RankSpan noted = open.span && open.span->begin == span.begin ? *open.span : open.next;
        if (noted.begin == span.begin) {
            span.label = noted.label;
            span.blame = noted.blame;
        }
        closeSpan(rank, span.begin);
        open.span = span;
        followTalk(rank, span.begin);
    }

    void closeSpan(std::size_t rank, Time end) {
        std::optional<RankSpan> span = std::exchange(open_[rank].span, std::nullopt);
        if (!span || end <= span->begin) return;
        span->end = end;
        // An attempt's failure may be recorded before its node's crash.
        if (span->state == RankSpan::State::stopped && wentDown_[span->node.index()] == span->begin)
            span->state = RankSpan::State::down;
        if (!waitsForAnother(span->phase)) span->blame = Record::kNone;
        read_.ranks[rank].spans.push_back(*span);
    }

    // The span that begins at `now`, whether it has been entered or not.
    RankSpan& spanFrom(std::size_t rank, Time now) {
        OpenRank& open = open_[rank];
        if (open.span && open.span->begin == now) return *open.span;
        if (open.next.begin != now) open.next = {.begin = now};
        return open.next;
    }

    // The wait that has lasted until `now`; null where there is none.
    RankSpan* waitUntil(std::size_t rank, Time now) {
        std::optional<RankSpan>& open = open_[rank].span;
        std::vector<RankSpan>& spans = read_.ranks[rank].spans;
        RankSpan* before = !spans.empty() && spans.back().end == now ? &spans.back() : nullptr;
        if (open && open->begin < now) before = &*open;
        return before != nullptr && waitsForAnother(before->phase) ? before : nullptr;
    }

    // A rule that names another rank and says how long explains a wait that ends. Without a time it explains one that has no
    // culprit yet, or else the next.
    void readRule(const Record& record, std::uint32_t index) {
        if (record.extra >= rules_.size()) return;
        if (isRankEvent(record)) read_.events.push_back(index);
        if (record.subject >= open_.size()) return;
        const RuleText& rule = rules_[record.extra];
        if (rule.other == Noun::task && record.b < open_.size()) {
            const bool saysHowLong = rule.amounts.size() > 0 && rule.amounts[0] == Dimension::time;
            if (RankSpan* wait = waitUntil(record.subject, record.time); wait && (saysHowLong || wait->blame == Record::kNone))
                wait->blame = index;
            else if (!saysHowLong)
                spanFrom(record.subject, record.time).blame = index;
            if (saysHowLong) return;
        }
        if (*rule.label.english != 0) spanFrom(record.subject, record.time).label = index;
    }

    void readFlow(const SystemFlow& flow, Time now) {
        const bool begins = flow.end.isNever();
        if (flow.task.index() >= open_.size() || flow.receiver.index() >= open_.size() || flow.task == flow.receiver) return;
        const auto message = static_cast<std::uint32_t>(read_.messages.size());
        if (begins) {
            if (!underWay_.try_emplace(flow.number, message).second) return;
            read_.messages.push_back({now, now, flow.task, flow.receiver, flow.bytes, flow.purpose});
            read_.exchanges.push_back({flow.task.value, message});
        } else {
            const auto found = underWay_.extract(flow.number);
            if (found.empty()) return;
            endMessage(found.mapped(), now, !flow.arrived);
            if (flow.arrived) read_.exchanges.push_back({flow.receiver.value, found.mapped(), true});
        }
        for (const TaskId rank : {flow.task, flow.receiver}) {
            std::uint32_t& flows = open_[rank.index()].flows;
            flows = begins ? flows + 1 : flows - 1;
            if (begins) read_.ranks[rank.index()].messages.push_back(message);
            followTalk(rank.index(), now);
        }
    }

    void endMessage(std::uint32_t index, Time end, bool lost) {
        SentMessage& message = read_.messages[index];
        message.end = end;
        message.lost = lost;
        for (const TaskId rank : {message.from, message.to}) {
            Time& longest = read_.ranks[rank.index()].longestMessage;
            longest = std::max(longest, end - message.begin);
        }
    }

    void followTalk(std::size_t rank, Time now) {
        OpenRank& open = open_[rank];
        const bool runs = open.span && open.span->state == RankSpan::State::running;
        const bool talks = runs && (open.flows > 0 || isTalking(open.span->phase));
        const bool isExposed = talks && !isWork(open.span->phase);
        if (open.talk && talks && open.talk->isExposed == isExposed) return;
        std::vector<TalkSpan>& talk = read_.ranks[rank].talk;
        if (open.talk && now > open.talk->begin) {
            if (talk.empty() || talk.back().end < open.talk->begin || talk.back().isExposed != open.talk->isExposed)
                talk.push_back(*open.talk);
            talk.back().end = now;
        }
        open.talk = talks ? std::optional(TalkSpan{now, now, isExposed}) : std::nullopt;
    }

    const Trace& trace_;
    const std::vector<RuleText>& rules_;
    std::vector<OpenRank> open_;
    std::vector<bool> isDown_;    // by node
    std::vector<Time> wentDown_;  // time of each node's last crash
    FlowReader flows_;
    std::map<std::uint32_t, std::uint32_t> underWay_;  // messages by the number of their flow
    bool endsBadly_ = false;
    RankRecords read_;
};

}  // namespace

bool isGangStop(const Record& rule) {
    const auto gang = static_cast<GangRule>(rule.extra);
    return gang >= GangRule::nodeStops && gang <= GangRule::survives;
}

TaskId simulatedFor(const Scenario& scenario, TaskId rank) {
    return scenario.system == nullptr ? rank : TaskId(scenario.system->simulatedFor(rank.value));
}

RankRecords readRankRecords(const Run& run, const Progress* progress) {
    constexpr std::uint32_t kBetweenLooks = 1U << 16U;
    const std::size_t records = run.trace->size();
    RankReader reader(run, records);
    for (std::uint32_t i = 0; i < records; ++i) {
        if (i % kBetweenLooks == 0 && progress != nullptr && progress->cancelled()) break;
        reader.read(i);
    }
    return reader.finish();
}

}  // namespace loom
