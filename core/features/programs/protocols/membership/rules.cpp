// The invariants of failure detection, which hold under any loss, delay or crash. They use only records and payloads, not the
// processes' code.
#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>

#include "core/features/programs/protocols/membership/accrual.h"
#include "core/features/programs/protocols/membership/opinions.h"
#include "core/features/programs/protocols/membership/swim.h"

namespace loom::membership {

namespace {

class SwimRules final : public RuleFold {
public:
    SwimRules(const Population& population, const ProgramInstance& instance, const MessageLog& log)
        : population_(population),
          first_(instance.first.value),
          log_(log),
          opinions_(instance),
          members_(instance.count),
          suspicion_(SwimSettings(instance.params).suspicion),
          probe_(SwimSettings(instance.params).probe) {}

    void read(std::size_t index, const Record& record) override {
        if (!heard_.empty() && !isReaction(record)) checkHeard();
        if (record.kind == RecordKind::messageSent || record.kind == RecordKind::messageArrived)
            return readMessage(index, record);
        if (const std::optional<Opinions::Change> change = opinions_.read(record)) return judge(index, *change);
        if (!opinions_.has(record.subject)) return;
        if (record.kind == RecordKind::processUp) members_[opinions_.memberOf(record.subject)].own = 0;
        if (record.kind == RecordKind::stateEntered) renew(index, record);
    }
    void finish() override { checkHeard(); }

private:
    struct Member {
        std::uint32_t own = 0;       // the current incarnation
        std::uint32_t highest = 0;   // the highest incarnation across all restarts
        std::uint32_t missed = 0;    // the most members that it ever considered dead at once
        std::int64_t declared = -1;  // its highest incarnation for which another member's suspicion timed out
    };
    struct Heard {
        std::uint32_t member = 0, incarnation = 0;
    };

    [[nodiscard]] const std::string& name(std::uint32_t member) const { return population_.processes[first_ + member].name; }
    void breach(std::size_t record, const char* rule, std::string text) { breaches.push_back({record, rule, std::move(text)}); }

    void renew(std::size_t index, const Record& record) {
        const std::uint32_t self = opinions_.memberOf(record.subject);
        Member& member = members_[self];
        if (record.b < member.own)
            breach(index, "incarnations grow",
                   name(self) + " went back from incarnation " + std::to_string(member.own) + " to " + std::to_string(record.b));
        member.own = record.b;
        member.highest = std::max(member.highest, record.b);
    }

    void judge(std::size_t index, const Opinions::Change& change) {
        const Opinion &before = change.before, &after = change.after;
        Member& subject = members_[change.subject];
        Member& observer = members_[change.observer];
        const std::string who = name(change.observer), whom = name(change.subject);
        if (after.incarnation > subject.highest)
            breach(
                index, "own incarnation",
                who + " speaks of incarnation " + std::to_string(after.incarnation) + " of " + whom + ", which has never had it");
        if (after.incarnation < before.incarnation ||
            (after.verdict == Verdict::alive && before.verdict != Verdict::alive && after.incarnation == before.incarnation))
            breach(index, "old news",
                   who + " believed news of incarnation " + std::to_string(after.incarnation) + " of " + whom +
                       ", though it knew " + (before.verdict == Verdict::alive ? "" : "a suspicion ") + "of incarnation " +
                       std::to_string(before.incarnation));
        observer.missed = std::max(observer.missed, opinions_.missedBy(change.observer));
        if (after.verdict != Verdict::dead) return;
        if (before.verdict == Verdict::suspect && after.since - before.since >= leastSuspicion(observer)) {
            subject.declared = std::max<std::int64_t>(subject.declared, after.incarnation);
        } else if (subject.declared < static_cast<std::int64_t>(after.incarnation)) {
            breach(index, "suspected first", who + " declared " + whom + " dead, though nobody had suspected it for long enough");
        }
    }
    // Das et al. 2002, section 4.2, with memberlist's numbers: multiplier max(1, log10 n) probes, cut to milliseconds there. Of
    // the members, those held for dead may not have been counted.
    [[nodiscard]] Time leastSuspicion(const Member& observer) const {
        const double members = static_cast<double>(members_.size()) - observer.missed;
        const double seconds = suspicion_ * std::max(1.0, std::log10(std::max(1.0, members))) * probe_.seconds();
        return Time::fromSeconds(seconds - 0.001);
    }

    void readMessage(std::size_t index, const Record& record) {
        if (!opinions_.has(record.a) || !opinions_.has(record.b)) return;
        const Words words = log_[record.subject];
        const bool arrives = record.kind == RecordKind::messageArrived;
        for (std::size_t i = kHead; i + 1 < words.size(); i += 2) {
            const auto member = static_cast<std::uint32_t>(words[i]), incarnation = static_cast<std::uint32_t>(words[i + 1]);
            if (member >= members_.size()) continue;
            if (!arrives && incarnation > members_[member].highest)
                breach(index, "own incarnation",
                       name(opinions_.memberOf(record.a)) + " tells of incarnation " + std::to_string(incarnation) + " of " +
                           name(member) + ", which has never had it");
            if (arrives && words[i] >> 32 == 0 && incarnation > 0) heard_.push_back({member, incarnation});
        }
        if (!arrives) return;
        receiver_ = record.b;
        arrival_ = index;
        arrivedAt_ = record.time;
    }
    // What the receiver does about a message follows its arrival at once.
    [[nodiscard]] bool isReaction(const Record& record) const {
        if (record.time != arrivedAt_) return false;
        if (record.kind == RecordKind::messageSent || record.kind == RecordKind::messageLost) return record.a == receiver_;
        return record.kind >= RecordKind::stateEntered && record.kind <= RecordKind::itemSet && record.subject == receiver_;
    }
    void checkHeard() {
        const std::uint32_t receiver = opinions_.memberOf(receiver_);
        for (const Heard& heard : heard_) {
            const Opinion opinion = opinions_.of(receiver, heard.member);
            if (heard.member == receiver || opinion.verdict == Verdict::alive || opinion.incarnation >= heard.incarnation)
                continue;
            breach(arrival_, "objection heard",
                   name(receiver) + " still holds " + name(heard.member) +
                       (opinion.verdict == Verdict::dead ? " for dead" : " for suspect") +
                       ", though it heard that its incarnation " + std::to_string(heard.incarnation) + " is alive");
        }
        heard_.clear();
    }

    const Population& population_;
    std::uint32_t first_;
    const MessageLog& log_;
    Opinions opinions_;
    std::vector<Member> members_;
    double suspicion_;
    Time probe_;
    // Which members the last message reported as alive, and where it arrived.
    std::vector<Heard> heard_;
    std::uint32_t receiver_ = 0;
    std::size_t arrival_ = 0;
    Time arrivedAt_;
};

// Checks that only silent members are suspected, and that a watcher notices every silence unless it was paused itself.
class HeartbeatRules final : public RuleFold {
public:
    HeartbeatRules(const Population& population, const ProgramInstance& instance, const MessageLog& log)
        : population_(population),
          instance_(instance),
          log_(log),
          opinions_(instance),
          watchers_(instance.count),
          interval_(Time::fromSeconds(instance.params.number("interval"))),
          timeout_(Time::fromSeconds(steadyTimeout(instance))) {
        if (instance.program->entry.name == "phi") accrual_.emplace(instance.params);
    }

    void read(std::size_t index, const Record& record) override {
        if (record.kind == RecordKind::messageArrived && opinions_.has(record.b)) return arrive(index, record);
        if (record.kind == RecordKind::nodeResumed) resumed_[NodeId(record.subject)] = record.time;
        if (record.kind == RecordKind::processUp && opinions_.has(record.subject)) {
            const std::uint32_t member = opinions_.memberOf(record.subject);
            watch(member, firstWatcher(instance_).value_or(member) == member, record.time + interval_);
        }
        const std::optional<Opinions::Change> change = opinions_.read(record);
        if (change && change->after.verdict == Verdict::suspect && compare(change->observer, change->subject, record.time) < 0)
            breach(index, "silence first", change->observer, change->subject, " suspected ", ", which was not silent");
    }

private:
    struct Signs {
        Time last;
        bool any = false;
        std::optional<ArrivalWindow> window = {};
    };

    void watch(std::uint32_t member, bool watches, Time from) {
        watchers_[member].assign(watches ? watchers_.size() : 0,
                                 {from, false, accrual_ ? std::optional(ArrivalWindow(*accrual_)) : std::nullopt});
    }
    // The silence is too short for a suspicion (-1), just enough (0), or longer (1).
    [[nodiscard]] int compare(std::uint32_t watcher, std::uint32_t member, Time now) const {
        if (watchers_[watcher].empty()) return -1;
        const Signs& signs = watchers_[watcher][member];
        const Time silence = now - signs.last;
        if (!signs.window) return silence < timeout_ ? -1 : silence > timeout_ ? 1 : 0;
        constexpr double kRounding = 2e-9;  // s
        if (signs.window->phi(silence.seconds() + kRounding) < accrual_->threshold) return -1;
        return signs.window->phi(silence.seconds() - kRounding) > accrual_->threshold ? 1 : 0;
    }
    void arrive(std::size_t index, const Record& record) {
        const std::uint32_t to = opinions_.memberOf(record.b);
        if (const Words words = log_[record.subject]; record.extra == kInput && instance_.watcher && !words.empty())
            return watch(to, words[0] == to, record.time);
        if (!opinions_.has(record.a) || watchers_[to].empty()) return;
        const std::uint32_t from = opinions_.memberOf(record.a);
        Signs& signs = watchers_[to][from];
        const bool trusted = opinions_.of(to, from).verdict == Verdict::alive;
        const auto resumed = resumed_.find(population_.processes[record.b].node);
        if (trusted && compare(to, from, record.time) > 0 && (resumed == resumed_.end() || resumed->second < record.time))
            breach(index, "silence noticed", to, from, " did not suspect ", " after a long silence");
        if (trusted && signs.any && signs.window) signs.window->add((record.time - signs.last).seconds());
        signs.last = record.time;
        signs.any = true;
    }
    void breach(std::size_t index, const char* rule, std::uint32_t who, std::uint32_t whom, const char* did, const char* why) {
        const auto name = [this](std::uint32_t member) { return population_.processes[instance_.process(member).index()].name; };
        breaches.push_back({index, rule, name(who) + did + name(whom) + why});
    }

    const Population& population_;
    const ProgramInstance& instance_;
    const MessageLog& log_;
    Opinions opinions_;
    std::optional<AccrualSettings> accrual_;
    std::vector<std::vector<Signs>> watchers_;  // by receiver and sender; empty where the receiver watches nobody
    std::map<NodeId, Time> resumed_;            // when each node last resumed after a pause
    Time interval_, timeout_;
};

}  // namespace

std::unique_ptr<RuleFold> makeSwimRules(const Population& population, const ProgramInstance& instance, const MessageLog& log) {
    return std::make_unique<SwimRules>(population, instance, log);
}
std::unique_ptr<RuleFold> makeHeartbeatRules(const Population& population, const ProgramInstance& instance,
                                             const MessageLog& log) {
    return std::make_unique<HeartbeatRules>(population, instance, log);
}

}  // namespace loom::membership
