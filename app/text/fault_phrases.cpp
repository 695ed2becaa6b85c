// The entries of a failure plan as the headline of a run names them.
#include <algorithm>

#include <map>

#include <QCoreApplication>

#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

namespace {

struct FaultPhrases {
    Q_DECLARE_TR_FUNCTIONS(RunWords)
};

// Links that are cut and healed together.
struct CutsAtOnce {
    QStringList links;
    Time at, repair;
    FaultMoment moment;
    friend bool operator==(const CutsAtOnce&, const CutsAtOnce&) = default;
};

std::vector<CutsAtOnce> cutsAtOnce(const std::vector<LinkCut>& cuts) {
    std::vector<CutsAtOnce> found;
    for (const LinkCut& cut : cuts) {
        if (found.empty() || found.back().at != cut.at || found.back().repair != cut.repair)
            found.push_back({{}, cut.at, cut.repair, cut.moment});
        found.back().links << toQString(cut.link);
    }
    return found;
}

template <class Fault>
QString beginOfFault(const Fault& fault) {
    return fault.moment.clock.empty() ? briefSeconds(fault.at.seconds()) : toQString(fault.moment.clock);
}

QString faultPhrase(const NodeCrash& crash) {
    const QString form = crash.scope == FaultScope::node   ? FaultPhrases::tr("%1 crashed at %2")
                         : crash.scope == FaultScope::disk ? FaultPhrases::tr("The disk of %1 failed at %2")
                                                           : FaultPhrases::tr("%1 failed as a whole at %2");
    return form.arg(messageText(faultSubjectTitle(crash.scope, crash.node)), beginOfFault(crash));
}

QString faultPhrase(const Slowdown& slow) {
    const QString factor = toQString(formatNumber(slow.factor, 3));
    if (slow.every > 0) return FaultPhrases::tr("Nodes become %1 times slower every %2").arg(factor, briefSeconds(slow.every));
    return FaultPhrases::tr("%1 became %3 times slower at %2")
        .arg(messageText(faultSubjectTitle(slow.scope, slow.node)), beginOfFault(slow), factor);
}

QString faultPhrase(const NodePause& pause) {
    const QString length = briefSeconds(pause.duration.seconds());
    if (pause.every > 0) return FaultPhrases::tr("Nodes pause for %1 every %2").arg(length, briefSeconds(pause.every));
    return FaultPhrases::tr("%1 paused at %2 for %3")
        .arg(messageText(faultSubjectTitle(pause.scope, pause.node)), beginOfFault(pause), length);
}

QString faultPhrase(const CutsAtOnce& cuts) {
    if (cuts.links.size() == 1) return FaultPhrases::tr("Link %1 was cut at %2").arg(cuts.links.front(), beginOfFault(cuts));
    if (cuts.links.size() == 2)
        return FaultPhrases::tr("Links %1 and %2 were cut at %3").arg(cuts.links[0], cuts.links[1], beginOfFault(cuts));
    return FaultPhrases::tr("%1 links were cut at %2")
        .arg(countText(static_cast<qulonglong>(cuts.links.size())), beginOfFault(cuts));
}

QString faultPhrase(const RandomFailures& random) {
    const QString forms[]{
        FaultPhrases::tr("Mean time to failure of a node: %1"), FaultPhrases::tr("Mean time to failure of a disk: %1"),
        FaultPhrases::tr("Mean time to failure of a rack: %1"), FaultPhrases::tr("Mean time to failure of a region: %1"),
        FaultPhrases::tr("Mean time to failure of a fault domain: %1")};
    return forms[static_cast<std::size_t>(random.scope)].arg(briefSeconds(random.meanTimeToFailure));
}

QString faultPhrase(const RandomCuts& random) {
    return FaultPhrases::tr("Mean time to failure of a link: %1").arg(briefSeconds(random.meanTimeToFailure));
}

QString faultPhrase(const MessageFault& fault) {
    return FaultPhrases::tr("Message faults began at %1").arg(briefSeconds(fault.at.seconds()));
}

QString faultPhrase(const Partition& partition) {
    if (partition.every > 0) return FaultPhrases::tr("The network is partitioned every %1").arg(briefSeconds(partition.every));
    return FaultPhrases::tr("The network was partitioned at %1").arg(beginOfFault(partition));
}

QString faultPhrase(const RollingRestart& restart) {
    return FaultPhrases::tr("A rolling restart began at %1").arg(beginOfFault(restart));
}

QString faultPhrase(const TaskErrors& errors) {
    const QString tasks = toQString(errors.of.tasks), share = percentText(100 * errors.chance);
    if (errors.permanent) return FaultPhrases::tr("%1 of the tasks fail in every attempt").arg(share);
    if (errors.chance == 1 && errors.of.times == 1) return FaultPhrases::tr("%1 ended with an error once").arg(tasks);
    return FaultPhrases::tr("%1 of the attempts end with an error").arg(share);
}

QString faultPhrase(const Stragglers& stragglers) {
    return FaultPhrases::tr("Attempts take a random multiple of their time: %1").arg(toQString(stragglers.factor.text()));
}

QString faultPhrase(const Corruption& rule) {
    const QString share = percentText(100 * rule.chance);
    if (rule.what == Corruption::Of::disks) return FaultPhrases::tr("A disk is corrupted every %1").arg(briefSeconds(rule.every));
    if (rule.what == Corruption::Of::transfers) return FaultPhrases::tr("%1 of the transfers are corrupted").arg(share);
    if (rule.chance == 1 && rule.of.times == 1)
        return FaultPhrases::tr("The result of %1 was corrupted once").arg(toQString(rule.of.tasks));
    return FaultPhrases::tr("%1 of the results are corrupted").arg(share);
}

}  // namespace

QStringList takeRepairPhrases(const FailurePlan& plan, FailurePlan& other) {
    std::map<Time, QStringList> namesByEnd;
    const auto take = [&](const auto& faults, auto& others, auto name, auto length) {
        for (std::size_t i = 0; i < std::min(faults.size(), others.size()); ++i) {
            auto same = others[i];
            if constexpr (requires { same.every; })
                if (same.every > 0) continue;
            same.*length = faults[i].*length;
            if (same == others[i] || same != faults[i] || same.moment != FaultMoment()) continue;
            others[i] = same;
            namesByEnd[(same.*length).isNever() ? Time::never() : same.at + same.*length] << toQString(same.*name);
        }
    };
    take(plan.crashes, other.crashes, &NodeCrash::node, &NodeCrash::repair);
    take(plan.cuts, other.cuts, &LinkCut::link, &LinkCut::repair);
    take(plan.slowdowns, other.slowdowns, &Slowdown::node, &Slowdown::duration);
    QStringList phrases;
    for (const auto& [end, names] : namesByEnd)
        phrases << (end.isNever()
                        ? FaultPhrases::tr("There is no repair of %1").arg(listed(names))
                        : FaultPhrases::tr("The repair of %1 came at %2").arg(listed(names), briefSeconds(end.seconds())));
    return phrases;
}

QStringList faultPhrases(const FailurePlan& plan, const FailurePlan& other, Time end) {
    constexpr qsizetype kMaxNamed = 3;
    QStringList phrases;
    bool more = false;
    const auto add = [&](const auto& faults, const auto& others) {
        // Edits keep the order of a plan, so the search goes on where the last one ended.
        auto next = others.begin();
        for (const auto& fault : faults) {
            if (more) return;
            if constexpr (requires { fault.moment; }) {
                if (fault.at > end && fault.moment.clock.empty()) continue;
            } else if constexpr (requires { fault.at; }) {
                if (fault.at > end) continue;
            }
            if (const auto found = std::find(next, others.end(), fault); found != others.end()) {
                next = found + 1;
            } else if (std::find(others.begin(), next, fault) == next) {
                more = phrases.size() == kMaxNamed;
                phrases << (more ? FaultPhrases::tr("There are further failures") : faultPhrase(fault));
            }
        }
    };
    add(plan.crashes, other.crashes);
    add(plan.slowdowns, other.slowdowns);
    add(plan.pauses, other.pauses);
    add(cutsAtOnce(plan.cuts), cutsAtOnce(other.cuts));
    add(plan.partitions, other.partitions);
    add(plan.restarts, other.restarts);
    add(plan.messages, other.messages);
    add(plan.random, other.random);
    add(plan.randomCuts, other.randomCuts);
    add(plan.taskErrors, other.taskErrors);
    add(plan.corruption, other.corruption);
    add(plan.stragglers, other.stragglers);
    if (!more && !plan.log.empty() && plan.log != other.log)
        phrases << FaultPhrases::tr("Failures were replayed from %1").arg(toQString(plan.log));
    return phrases;
}

}  // namespace loom
