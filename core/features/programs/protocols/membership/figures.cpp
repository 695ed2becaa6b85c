// The metrics of failure detection, and their predictions by formula.
#include <cmath>

#include "core/features/programs/protocols/membership/opinions.h"
#include "core/features/programs/protocols/membership/swim.h"
#include "core/model/laws/protocols.h"

namespace loom::membership {

namespace {

struct Mean {
    double sum = 0;
    std::uint64_t count = 0;
    void add(double value) {
        sum += value;
        ++count;
    }
    // Adds no metric if nothing was counted.
    void tell(const char* name, std::vector<Figure>& figures) const {
        if (count > 0) figures.push_back({name, sum / static_cast<double>(count)});
    }
};

class Detection final : public FigureFold {
public:
    // `probe` is the probe interval. It is zero for heartbeats, which have no probes and declare nobody dead.
    Detection(const ProgramInstance& instance, Time probe) : opinions_(instance), probe_(probe), members_(instance.count) {}

    void read(std::size_t, const Record& record) override {
        if (record.kind == RecordKind::messageSent) return count(record);
        if (record.kind == RecordKind::valueSet && record.extra == unanswered && opinions_.has(record.subject)) {
            const auto member = static_cast<std::uint32_t>(valueOf(record));
            if (member < members_.size() && opinions_.isUp(member)) ++failedProbes_;
            return;
        }
        const std::optional<Opinions::Change> change = opinions_.read(record);
        if (change) {
            judge(*change, record.time);
        } else if (record.kind == RecordKind::processUp && opinions_.has(record.subject)) {
            Member& member = members_[opinions_.memberOf(record.subject)];
            if (!member.crashed.isNever()) down_ -= 1;
            member = Member{};
            member.up = record.time;
        } else if (record.kind == RecordKind::processDown && opinions_.has(record.subject)) {
            crash(opinions_.memberOf(record.subject), record.time);
        }
    }

    [[nodiscard]] std::vector<Figure> figures(Time end) const override {
        double lived = lived_;
        for (const Member& member : members_)
            if (member.crashed.isNever() && !member.up.isNever()) lived += (end - member.up).seconds();
        std::vector<Figure> figures{{"false suspicions", static_cast<double>(falseSuspicions_)}};
        const bool probes = probe_ > Time::zero();
        if (probes) figures.push_back({"false deaths", static_cast<double>(falseDeaths_)});
        suspicion_.tell("time to first suspicion", figures);
        death_.tell("time to first declared dead", figures);
        known_.tell("time until all know", figures);
        if (lived > 0) figures.push_back({"messages a member a second", static_cast<double>(messages_) / lived});
        firstProbe_.tell("probe periods to the first ping", figures);
        if (probes) figures.push_back({"probes", static_cast<double>(probes_)});
        if (probes_ > 0) figures.push_back({"failed probes", static_cast<double>(failedProbes_) / static_cast<double>(probes_)});
        return figures;
    }

private:
    struct Member {
        Time up = Time::never();                                              // when the member last came up
        Time crashed = Time::never();                                         // never() while the member is up
        bool suspected = false, dead = false, known = false, probed = false;  // what has happened since the member crashed
    };

    void count(const Record& record) {
        if (!opinions_.has(record.a)) return;
        ++messages_;
        if (probe_ == Time::zero() || (record.extra != ping && record.extra != pingFor) || !opinions_.has(record.b)) return;
        Member& target = members_[opinions_.memberOf(record.b)];
        if (target.crashed.isNever()) {
            probes_ += record.extra == ping ? 1 : 0;
        } else if (!target.probed) {
            target.probed = true;
            const std::int64_t waited = (record.time - target.crashed).nanoseconds();
            const std::int64_t wholePeriods = waited / probe_.nanoseconds();
            firstProbe_.add(static_cast<double>(wholePeriods + 1));
        }
    }
    void crash(std::uint32_t index, Time now) {
        Member& member = members_[index];
        if (member.crashed.isNever() && !member.up.isNever()) lived_ += (now - member.up).seconds();
        member.crashed = now;
        ++down_;
        notice(index, now);
        // The last member that did not know of a crash may itself have crashed now.
        for (std::uint32_t other = 0; down_ > 1 && other < members_.size(); ++other)
            if (other != index && !members_[other].crashed.isNever()) notice(other, now);
    }
    void judge(const Opinions::Change& change, Time now) {
        if (change.after.verdict == Verdict::alive) return;
        if (!members_[change.subject].crashed.isNever()) return notice(change.subject, now);
        const bool first = opinions_.doubters(change.subject) == 1 && change.before.verdict == Verdict::alive;
        if (first) ++falseSuspicions_;
        if (change.after.verdict == Verdict::dead && change.before.verdict != Verdict::dead &&
            opinions_.deaths(change.subject) == 1)
            ++falseDeaths_;
    }
    // Records what the others have found out about a member that is down.
    void notice(std::uint32_t index, Time now) {
        Member& member = members_[index];
        const double waited = (now - member.crashed).seconds();
        const std::uint32_t doubters = opinions_.doubters(index), deaths = opinions_.deaths(index);
        if (!std::exchange(member.suspected, member.suspected || doubters > 0) && member.suspected) suspicion_.add(waited);
        if (!std::exchange(member.dead, member.dead || deaths > 0) && member.dead) death_.add(waited);
        const std::uint32_t sure = probe_ > Time::zero() ? deaths : doubters;
        const bool all = sure > 0 && sure == opinions_.upCount();
        if (!std::exchange(member.known, member.known || all) && member.known) known_.add(waited);
    }

    Opinions opinions_;
    Time probe_;
    std::vector<Member> members_;
    std::uint32_t down_ = 0;
    double lived_ = 0;  // total s of all completed uptimes
    std::uint64_t messages_ = 0, probes_ = 0, failedProbes_ = 0, falseSuspicions_ = 0, falseDeaths_ = 0;
    Mean suspicion_, death_, known_, firstProbe_;
};

}  // namespace

std::unique_ptr<FigureFold> makeHeartbeatFigures(const Population&, const ProgramInstance& instance) {
    return std::make_unique<Detection>(instance, Time::zero());
}
std::unique_ptr<FigureFold> makeSwimFigures(const Population&, const ProgramInstance& instance) {
    return std::make_unique<Detection>(instance, SwimSettings(instance.params).probe);
}

Verdict verdictToActOn(const ProgramInstance& instance, bool hasty) {
    return instance.program->entry.name == "swim" && !hasty ? Verdict::dead : Verdict::suspect;
}

double typicalDetection(const ProgramInstance& instance, bool hasty) {
    if (instance.program->entry.name != "swim") return steadyTimeout(instance) - instance.params.number("interval") / 2;
    const SwimSettings settings(instance.params);
    const double probe = settings.probe.seconds(), suspected = (laws::swimDetectionPeriods(instance.count) + 0.5) * probe;
    return suspected + (hasty ? 0 : laws::suspicionTimer(static_cast<int>(instance.count), settings.suspicion, probe).least);
}

std::vector<ExpectedFigure> heartbeatLaws(const Population&, const ProgramInstance& instance, const Platform&) {
    const double interval = instance.params.number("interval"), timeout = steadyTimeout(instance);
    const double members = instance.count;
    const bool one = firstWatcher(instance).has_value();
    const double messages = one ? (members - 1) / members / interval : (members - 1) / interval;
    const std::string source = "a crash falls anywhere between two heartbeats";
    const bool phi = instance.program->entry.name == "phi";
    return {{{"time to first suspicion", timeout - interval / 2},
             phi ? Message("interval / 2 + pause + y deviation, phi(y) = threshold") : Message("timeout - interval / 2"),
             source,
             phi ? Message("assumes that messages take no time and that past heartbeats were regular")
                 : Message("messages take no time")},
            {{"messages a member a second", messages},
             one ? Message("(n - 1) / (n interval)") : Message("(n - 1) / interval"),
             "counted",
             Message()}};
}

std::vector<ExpectedFigure> swimLaws(const Population& population, const ProgramInstance& instance, const Platform&) {
    const SwimSettings settings(instance.params);
    std::vector<ExpectedFigure> laws{{{"probe periods to the first ping", laws::swimDetectionPeriods(instance.count)},
                                      Message("1 / (1 - (1 - 1/(n-1))^(n-1))"),
                                      "Das, Gupta, Motivala 2002, section 3",
                                      Message()},
                                     {{"messages a member a second", 2 / settings.probe.seconds()},
                                      Message("2 / probe"),
                                      "a ping and its answer",
                                      Message("gossip, indirect pings and table exchanges are not counted")}};
    if (population.messageLoss)
        laws.push_back({{"failed probes", laws::swimFailedProbes(*population.messageLoss, settings.helpers)},
                        Message("(1 - q^2) (1 - q^4)^k, q = 1 - loss"),
                        "Das, Gupta, Motivala 2002, section 3.1",
                        instance.count < settings.helpers + 2 ? Message("there are fewer helpers than wanted") : Message()});
    return laws;
}

}  // namespace loom::membership
