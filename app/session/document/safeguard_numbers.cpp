#include <algorithm>
#include <type_traits>

#include <QCoreApplication>

#include "app/session/document/failure_numbers.h"
#include "core/durability/block_placement.h"
#include "core/promql/expression.h"
#include "core/scenario/alert_plan.h"
#include "core/scenario/recovery_file.h"
#include "core/storage/storage_registry.h"

namespace loom {

namespace {

// Where numbers depend on each other, setting one takes the others along, so that the file can be read again.
class SafeguardNumbers {
    Q_DECLARE_TR_FUNCTIONS(SafeguardNumbers)

    static constexpr double kLongestWatch = 10 * 365 * kSecondsInDay;
    static constexpr NumberRange kCopies{Dimension::number, 1, 100, true}, kTasks{Dimension::number, 0, 1e6, true},
        kWatch{Dimension::time, 0, kLongestWatch}, kPositiveWatch{Dimension::time, 1e-3, kLongestWatch},
        kAnyValue{Dimension::number, -1e30, 1e30};

public:
    static void file(const NumberWalk& at, auto& file) {
        retry(at.in("retry", tr("Retries")), file.retry);
        copies(at.in("copies"), file.copies);
        if (file.checksums) {
            const NumberWalk sums = at.in("checksums", tr("Checksums"));
            sums.number("cost", tr("time for one"), kAnyTime, file.checksums->cost);
            sums.number("share", tr("share of the computing"), {Dimension::number, 0, 1000, false, true}, file.checksums->share);
            sums.number("rate", tr("bandwidth"), {Dimension::bandwidth, 1e-9}, file.checksums->rate);
            sums.number("catches", tr("share caught"), kChanceRange, file.checksums->catches);
        }
        at.number("shedding.queue", tr("Longest queue before tasks are shed"), kTasks, file.shedding.queue);
        at.number("shedding.wait", tr("Longest wait before a task is shed"), kPositiveTime, file.shedding.wait);
        if (file.giveUp != GivingUp{})
            at.number("giveUp.deadline", tr("Deadline at which a task is given up"), kPositiveTime, file.giveUp.deadline);
        if (file.detection.use) at.in("detection", tr("Failure detector")).parameters(*file.detection.use, detectorEntries());
        savePoints(at.in("savePoints", tr("Checkpoints")), file.savePoints.save, file.savePoints.ofMemory);
        if (file.savePoints.save.isOn())
            at.number("savePoints.mtbf", tr("Time between failures in the formula"), kPositiveTime, file.savePoints.mtbf);
        if (file.storage.use) storage(at.in("storage", tr("Storage")), file.storage);
        if (file.monitoring) monitoring(at.in("monitoring", tr("Monitoring")), *file.monitoring);
    }

    template <class Second>
    static void secondAttempts(const NumberWalk& at, Second& second) {
        [[maybe_unused]] const bool after =
            at.number("after", tr("Backup copy after this many expected runtimes"), kFactorRange, second.after);
        [[maybe_unused]] const bool percentile = at.number("percentile", tr("Backup copy after this percentile of runtimes"),
                                                           {Dimension::number, 1e-9, 100}, second.percentile);
        [[maybe_unused]] const bool delay = at.number("delay", tr("Backup copy after this time"), kPositiveTime, second.delay);
        if (second.percentile > 0) at.number("samples", tr("Runtimes that a percentile needs"), kCountRange, second.samples);
        if constexpr (!std::is_const_v<Second>) {
            if (after && second.after == 0) second = {};
            if (percentile && second.percentile > 0) second.delay = 0;
            if (delay && second.delay > 0) second.percentile = 0;
            if (second.percentile + second.delay > 0 && second.after == 0) second.after = 1;
        }
    }

    template <class Save>
    static void savePoints(const NumberWalk& at, Save& save, bool ofMemory) {
        [[maybe_unused]] const bool set = at.number("every", tr("time between checkpoints"), kPositiveTime, save.every);
        if constexpr (!std::is_const_v<Save>)
            if (set && save.every > 0) save.rule = SaveRule::fixed;
        if (!save.isOn()) return;
        at.number("cost", tr("time for a checkpoint"), kAnyTime, save.cost);
        if (!ofMemory) at.number("bytes", tr("size of a checkpoint"), {Dimension::bytes}, save.bytes);
        at.number("restart", tr("time to go on from a checkpoint"), kAnyTime, save.restart);
    }

    static void standby(const NumberWalk& outer, auto& spare) {
        if (spare.kind == Standby::Kind::none) return;
        const NumberWalk at = outer.in({}, tr("standby"));
        at.number("detect", tr("time to notice"), kAnyTime, spare.detect);
        at.number("elect", tr("time to be elected"), kAnyTime, spare.elect);
        at.number("boot", tr("start-up time"), kAnyTime, spare.boot);
        at.number("load", tr("time to load the state"), kAnyTime, spare.load);
        at.number("redirect", tr("time to be found"), kAnyTime, spare.redirect);
    }

private:
    static void retry(const NumberWalk& at, auto& policy) {
        at.number("attempts", tr("attempts"), kCountRange, policy.maxAttempts);
        at.number("backoff", tr("first wait"), kAnyTime, policy.backoff);
        at.number("multiplier", tr("growth of the wait"), kFactorRange, policy.multiplier);
        at.number("cap", tr("longest wait"), kPositiveTime, policy.cap);
        if (policy.jitter == Jitter::proportional) at.number("spread", tr("jitter"), kChanceRange, policy.spread);
        at.number("timeout", tr("timeout"), kPositiveTime, policy.timeout);
        if (policy.budget) {
            const NumberWalk budget = at.in("budget", tr("retry budget"));
            budget.number("share", tr("share of first tries"), {Dimension::number, 0, 1000, false, true}, policy.budget->share);
            budget.number("window", tr("time window"), kPositiveTime, policy.budget->window);
            budget.number("least", tr("least number"), kTasks, policy.budget->least);
        }
        if (!policy.breaker) return;
        const NumberWalk breaker = at.in("breaker", tr("circuit breaker"));
        breaker.number("failures", tr("failures that open it"), kCountRange, policy.breaker->failures);
        breaker.number("window", tr("time window"), kPositiveTime, policy.breaker->window);
        breaker.number("pause", tr("time open"), kPositiveTime, policy.breaker->pause);
    }

    template <class Copies>
    static void copies(const NumberWalk& at, Copies& copies) {
        at.number("count", tr("Copies of a task"), kCopies, copies.count);
        if constexpr (!std::is_const_v<Copies>) copies.agree = std::min(copies.agree, copies.count);
        if (copies.count > 1)
            at.number("agree", tr("Copies that must agree"), {Dimension::number, 1, static_cast<double>(copies.count), true},
                      copies.agree);
    }

    template <class Store>
    static void storage(const NumberWalk& at, Store& store) {
        at.parameters(*store.use, storageRegistry());
        if (const std::string* written = store.use->find("placement")) {
            if (const Result<Spec> read = parseSpec(*written)) {
                std::conditional_t<std::is_const_v<Store>, const Spec&, Spec> placement = *read;
                at.in("placement", tr("placement of blocks")).parameters(placement, blockPlacementRegistry());
                if constexpr (!std::is_const_v<Store>)
                    if (placement != *read) store.use->set("placement", placement.text());
            }
        }
        at.each("files", store.files.size(), [&](const NumberWalk& place, std::size_t i) {
            const NumberWalk named = place.in({}, toQString(store.files[i].name));
            named.number("size", tr("size"), {Dimension::bytes, 0, 1e21}, store.files[i].bytes);
            named.number("count", tr("number of files"), kCountRange, store.files[i].count);
            named.number("at", tr("time of writing"), kAnyTime, store.files[i].at);
        });
        at.each("reads", store.reads.size(), [&](const NumberWalk& place, std::size_t i) {
            place.number("at", tr("time of read %1").arg(i + 1), kAnyTime, store.reads[i].at);
        });
    }

    // Until it is set, it is the number that the condition compares with.
    template <class Rule>
    static void threshold(const NumberWalk& at, Rule& rule) {
        const Result<promql::Expression> when = promql::parseExpression(rule.when);
        const bool compares = when && promql::isComparison(when->op) && when->arguments[1].op == promql::Op::number;
        if (!compares && !rule.threshold) return;
        std::conditional_t<std::is_const_v<Rule>, const double, double> value =
            rule.threshold ? *rule.threshold : when->arguments[1].number;
        [[maybe_unused]] const bool set = at.number("threshold", tr("threshold"), value < 0 ? kAnyValue : NumberRange(), value);
        if constexpr (!std::is_const_v<Rule>)
            if (set) rule.threshold = compares && value == when->arguments[1].number ? std::nullopt : std::optional(value);
    }

    static void actions(const NumberWalk& at, auto& list) {
        at.each("do", list.size(), [&](const NumberWalk& place, std::size_t i) {
            place.in({}, toQString(list[i].name)).parameters(list[i], alertActionRegistry());
        });
    }

    static void goal(const NumberWalk& at, auto& one) {
        at.number("objective", tr("share of good events"), {Dimension::number, 1e-6, 1 - 1e-9, false, true}, one.objective);
        at.number("period", tr("period of the goal"), {Dimension::time, 1, kLongestWatch}, one.period);
        at.number("latency", tr("latency"), kPositiveWatch, one.latency);
        at.each("alerts", one.alerts ? one.alerts->size() : 0, [&](const NumberWalk& place, std::size_t i) {
            auto& alert = (*one.alerts)[i];
            const NumberWalk named = place.in({}, tr("rule %1").arg(i + 1));
            named.number("burn", tr("burn rate"), {Dimension::number, 1e-6, 1e9}, alert.burn);
            named.number("long", tr("long window"), {Dimension::time, 0.012, kLongestWatch}, alert.longWindow);
            named.number("short", tr("short window"), kPositiveWatch, alert.shortWindow);
            named.number("for", tr("time pending"), kWatch, alert.pending);
            actions(named, alert.actions);
        });
    }

    static void monitoring(const NumberWalk& at, auto& key) {
        at.number("scrape", tr("time between scrapes"), kPositiveWatch, key.scrape);
        at.number("evaluate", tr("time between evaluations"), kPositiveWatch, key.evaluate);
        at.each("rules", key.rules.size(), [&](const NumberWalk& place, std::size_t i) {
            auto& rule = key.rules[i];
            const NumberWalk named = place.in({}, rule.name.empty() ? tr("rule %1").arg(i + 1) : toQString(rule.name));
            named.number("for", tr("time pending"), kWatch, rule.pending);
            named.number("keepFiring", tr("time it keeps firing"), kWatch, rule.keepFiring);
            threshold(named, rule);
            named.number("clear", tr("threshold that clears it"), kAnyValue, rule.clear);
            actions(named, rule.actions);
        });
        at.each("goals", key.goals.size(), [&](const NumberWalk& place, std::size_t i) {
            goal(place.in({}, key.goals[i].name.empty() ? tr("goal %1").arg(i + 1) : toQString(key.goals[i].name)), key.goals[i]);
        });
        const NumberWalk notify = at.in("notify", tr("notifications"));
        notify.number("wait", tr("first wait"), kWatch, key.notify.wait);
        notify.number("interval", tr("time between two"), kPositiveWatch, key.notify.interval);
        notify.number("repeat", tr("repeats after"), kPositiveWatch, key.notify.repeat);
        notify.each("silences", key.notify.silences.size(), [&](const NumberWalk& place, std::size_t i) {
            const NumberWalk named = place.in({}, tr("silence %1").arg(i + 1));
            named.number("at", tr("start time"), kWatch, key.notify.silences[i].at);
            named.number("duration", tr("duration"), kPositiveWatch, key.notify.silences[i].duration);
        });
    }
};

}  // namespace

template <class File>
void walkSafeguardNumbers(const NumberWalk& at, File& file) {
    SafeguardNumbers::file(at, file);
}
template <class Second>
void walkSecondAttempts(const NumberWalk& at, Second& second) {
    SafeguardNumbers::secondAttempts(at.in("secondAttempts"), second);
}
template <class Save>
void walkSavePoints(const NumberWalk& at, Save& save) {
    SafeguardNumbers::savePoints(at, save, false);
}
template <class Spare>
void walkStandby(const NumberWalk& at, Spare& standby) {
    SafeguardNumbers::standby(at, standby);
}

template void walkSafeguardNumbers(const NumberWalk&, ScenarioFile&);
template void walkSafeguardNumbers(const NumberWalk&, const ScenarioFile&);
template void walkSecondAttempts(const NumberWalk&, SecondAttempts&);
template void walkSecondAttempts(const NumberWalk&, const SecondAttempts&);
template void walkSavePoints(const NumberWalk&, SavePoints&);
template void walkSavePoints(const NumberWalk&, const SavePoints&);
template void walkStandby(const NumberWalk&, Standby&);
template void walkStandby(const NumberWalk&, const Standby&);

}  // namespace loom
