#include "app/state/difference_phrases.h"

#include <QCoreApplication>

#include "app/state/view_extensions.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/model/platform/computing_nodes.h"
#include "core/results/trace/limiting_path.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

struct RunPhrases {
    Q_DECLARE_TR_FUNCTIONS(RunWords)
};

// A saved run has inline what its scenario named by file, so only sources of the same form can be compared.
template <class Source>
bool sourcesDiffer(const Source& a, const Source& b) {
    return a.index() == b.index() && a != b;
}

// Where the editor draws the tasks makes no difference.
bool workloadsDiffer(const WorkloadSource& a, const WorkloadSource& b) {
    const auto *one = std::get_if<InlineWorkload>(&a), *other = std::get_if<InlineWorkload>(&b);
    if (one == nullptr || other == nullptr) return sourcesDiffer(a, b);
    return one->tasks != other->tasks || one->edges != other->edges || one->files != other->files;
}

}  // namespace

QStringList differencePhrases(const Scenario& scenario, const Scenario& other) {
    const ScenarioFile &a = scenario.file, &b = other.file;
    QStringList phrases;
    const auto add = [&](const QString& form, const std::string& now, const std::string& before) {
        if (now != before) phrases << form.arg(toQString(now), toQString(before));
    };
    add(RunPhrases::tr("%1 instead of %2"), withSchedulerTitles(schedulersText(a)).toStdString(),
        withSchedulerTitles(schedulersText(b)).toStdString());
    const int nodes = computingNodeCount(*scenario.platform), otherNodes = computingNodeCount(*other.platform);
    const QString own = firstAnswer(viewExtensions(), &ViewExtensions::clusterDifference, *scenario.platform, *other.platform);
    if (!own.isEmpty())
        phrases << own;
    else if (const Message kept = nodes < otherNodes ? keptNodesPhrase(*other.platform, a) : Message(); !kept.empty())
        phrases << messageText(Message("only %1", {kept}));
    else if (nodes != otherNodes)
        phrases << RunPhrases::tr("%n node(s) instead of %1", nullptr, nodes).arg(otherNodes);
    else if (scenario.platform != other.platform && a.platform != b.platform &&
             (sourcesDiffer(a.platform, b.platform) || scenario.platform->totalCores() != other.platform->totalCores()))
        phrases << RunPhrases::tr("a changed cluster");
    // Each system makes its own tasks of one job.
    const bool haveOwnTasks = a.system || b.system;
    if (const std::size_t tasks = scenario.graph->taskCount(); tasks != other.graph->taskCount() && !haveOwnTasks)
        phrases << RunPhrases::tr("%n task(s) instead of %1", nullptr, static_cast<int>(tasks)).arg(other.graph->taskCount());
    else if (scenario.graph != other.graph && workloadsDiffer(a.workload, b.workload))
        phrases << RunPhrases::tr("a changed workload");
    for (const Speedup& each : a.taskChanges.speedups)
        if (ranges::count(a.taskChanges.speedups, each) > ranges::count(b.taskChanges.speedups, each))
            phrases << RunPhrases::tr("%1 at %2 times the speed")
                           .arg(toQString(shortStepName(each.tasks)), toQString(formatNumber(each.factor, 3)));
    phrases.removeDuplicates();
    add(RunPhrases::tr("network %1 instead of %2"), a.network.text(), b.network.text());
    add(RunPhrases::tr("compute model %1 instead of %2"), a.compute.text(), b.compute.text());
    add(RunPhrases::tr("information %1 instead of %2"), a.information.text(), b.information.text());
    add(RunPhrases::tr("seed %1 instead of %2"), std::to_string(a.seed), std::to_string(b.seed));
    callEach(viewExtensions(), &ViewExtensions::addDifferences, a, b, phrases);
    if (a.copies != b.copies || a.checksums != b.checksums || a.shedding != b.shedding || a.giveUp != b.giveUp ||
        a.detection != b.detection || a.savePoints != b.savePoints || a.lineage != b.lineage)
        phrases << RunPhrases::tr("changed fault tolerance");
    if (a.retry != b.retry || a.secondAttempts != b.secondAttempts || a.schedulerHost != b.schedulerHost || a.disks != b.disks ||
        a.sharing != b.sharing || a.until != b.until || a.viewDelay != b.viewDelay || a.fetchAhead != b.fetchAhead)
        phrases << RunPhrases::tr("changed settings");
    return phrases;
}

}  // namespace loom
