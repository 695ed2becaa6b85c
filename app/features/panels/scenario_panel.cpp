#include "app/features/panels/scenario_panel.h"

#include <algorithm>
#include <utility>

#include <QTreeWidget>
#include <QVBoxLayout>

#include "app/session/studio/studio.h"
#include "app/text/job_traits.h"
#include "app/text/scheduler_text.h"
#include "app/views/canvas/task_groups.h"
#include "app/text/import_text.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/task_workload.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

constexpr int kEditorRole = Qt::UserRole;  // key of the page that edits this part
constexpr std::size_t kMostLines = 50;  // of one list; the rest is counted
constexpr std::size_t kMaxAdditions = 8;  // the table of additions has all

QTreeWidgetItem* addLine(QTreeWidgetItem* top, const QString& text, const QString& tip = {}) {
    auto* item = new QTreeWidgetItem(top, {text});
    item->setToolTip(0, plainTip(tip.isEmpty() ? text : tip));
    return item;
}

QString until(const Time& at, const Time& repair) {
    return repair.isNever() ? momentText(at) : QStringLiteral("%1 – %2").arg(momentText(at), momentText(at + repair));
}

QString sourceText(const WorkloadSource& source) {
    if (const auto* spec = std::get_if<Spec>(&source)) return toQString(spec->text());
    if (const auto* reference = std::get_if<FileReference>(&source)) return toQString(reference->path);
    if (std::holds_alternative<DescribedJob>(source)) return ScenarioPanel::tr("a job, described in the scenario's text");
    return ScenarioPanel::tr("%n task(s)", nullptr, static_cast<int>(std::get<InlineWorkload>(source).tasks.size()));
}

void addHowMany(QTreeWidgetItem* top, std::size_t all, std::size_t shown = kMostLines) {
    if (all > shown) addLine(top, ScenarioPanel::tr("showing %1 of %2").arg(shown).arg(all));
}

void addAdditions(QTreeWidgetItem* top, const std::vector<AdditionSpec>& additions) {
    for (std::size_t i = 0; i < std::min(additions.size(), kMaxAdditions); ++i) {
        const AdditionSpec& addition = additions[i];
        QStringList facts;
        if (addition.at > 0) facts << ScenarioPanel::tr("at %1").arg(secondsText(addition.at));
        if (!addition.after.empty()) facts << ScenarioPanel::tr("after %1").arg(toQString(addition.after));
        facts << sourceText(addition.workload);
        addLine(top, QStringLiteral("+ ") + labelled(toQString(additionName(addition, i)), listed(facts)));
    }
    addHowMany(top, additions.size(), kMaxAdditions);
}

void addScheduler(QTreeWidgetItem* top, const Spec& scheduler, const SchedulerHost& host) {
    QTreeWidgetItem* line = addLine(top, ScenarioPanel::tr("scheduler %1").arg(withSchedulerTitles(scheduler.text())));
    if (!host.on.empty()) addLine(line, ScenarioPanel::tr("runs on %1").arg(toQString(host.on)));
    if (!host.on.empty() && host.takeover == 0) addLine(line, ScenarioPanel::tr("if it fails, the workload restarts"));
    const std::pair<double, QString> times[] = {{host.takeover, ScenarioPanel::tr("failover after %1")},
                                                {host.perTask, ScenarioPanel::tr("%1 per decision")},
                                                {host.tell, ScenarioPanel::tr("%1 per command")},
                                                {host.hear, ScenarioPanel::tr("%1 per report")},
                                                {host.start, ScenarioPanel::tr("%1 before a task")},
                                                {host.transfer, ScenarioPanel::tr("%1 before a transfer")}};
    for (const auto& [seconds, text] : times)
        if (seconds > 0) addLine(line, text.arg(secondsText(seconds)));
}

void addSecondAttempts(QTreeWidgetItem* top, const SpeculationPolicy& second) {
    if (second.after <= 0) return;
    addLine(top, ScenarioPanel::tr("speculative execution at ×%1").arg(second.after),
            ScenarioPanel::tr(
                "A task that has run %1 times as long as expected gets a speculative attempt; the first to finish wins.")
                .arg(second.after));
}

void addWorkload(QTreeWidgetItem* top, const ScenarioFile& file, std::size_t index) {
    const WorkloadSpec& spec = file.workloads[index];
    QTreeWidgetItem* line = addLine(top, toQString(spec.name));
    line->setData(0, Qt::DecorationRole, workloadColor(index));
    addLine(line, sourceText(spec.workload));
    addScheduler(line, schedulerOf(file, index), spec.host);
    if (spec.submit > 0) addLine(line, ScenarioPanel::tr("submitted at %1").arg(secondsText(spec.submit)));
    if (spec.priority != 0) addLine(line, ScenarioPanel::tr("priority %1").arg(spec.priority));
    if (spec.most > 0) addLine(line, ScenarioPanel::tr("at most %n core(s)", nullptr, static_cast<int>(spec.most)));
    addSecondAttempts(line, spec.secondAttempts);
    addAdditions(line, spec.additions);
}

}  // namespace

ScenarioPanel::ScenarioPanel(Studio* studio, QWidget* parent) : QWidget(parent), studio_(studio), tree_(new QTreeWidget(this)) {
    tree_->setHeaderHidden(true);
    tree_->setExpandsOnDoubleClick(false);
    tree_->setIndentation(14);
    tree_->setIconSize({10, 10});
    tree_->setAccessibleName(tr("Scenario"));
    tree_->setObjectName(QStringLiteral("scenarioTree"));
    tree_->setFrameShape(QFrame::NoFrame);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(tree_);
    connect(&studio_->document(), &Document::modelChanged, this, &ScenarioPanel::rebuild);
    connect(&studio_->view(), &ViewState::runChanged, this, &ScenarioPanel::rebuild);
    connect(studio_, &Studio::digestChanged, this, [this, warned = false]() mutable {
        const bool warns = studio_->digest() && !studio_->digest()->sharingWarning.empty();
        if (std::exchange(warned, warns) || warns) rebuild();
    });
    connect(&Theme::instance(), &Theme::changed, this, &ScenarioPanel::rebuild);
    connect(tree_, &QTreeWidget::itemActivated, this, [this](const QTreeWidgetItem* item) {
        while (item->parent() != nullptr) item = item->parent();
        emit editRequested(item->data(0, kEditorRole).toString());
    });
    rebuild();
}

void ScenarioPanel::rebuild() {
    tree_->clear();
    if (studio_->document().empty()) return;
    const auto top = [&](const QString& text, const QString& editor) {
        auto* item = new QTreeWidgetItem(tree_, {text});
        QFont font = item->font(0);
        font.setBold(true);
        item->setFont(0, font);
        item->setData(0, kEditorRole, editor);
        item->setToolTip(0, tr("Double-click to edit"));
        return item;
    };
    fillWorkload(top(tr("Workload"), "workflow"));
    fillCluster(top(tr("Cluster"), "build"));
    fillPolicy(top(tr("Policy"), "scheduler"));
    fillFailures(top(tr("Failures"), "failures"));
    tree_->expandAll();
}

void ScenarioPanel::fillWorkload(QTreeWidgetItem* top) {
    const FilePtr file = studio_->document().effective();
    if (!std::holds_alternative<InlineWorkload>(file->workload) || !file->additions.empty()) addLine(top, sourceText(file->workload));
    addAdditions(top, file->additions);
    for (std::size_t w = 0; w < std::min(file->workloads.size(), kMostLines); ++w) addWorkload(top, *file, w);
    addHowMany(top, file->workloads.size());
    const RunPtr& run = studio_->view().run();
    if (!run) return;
    const TaskGraph& graph = *run->scenario->graph;
    const JobTraits& traits = jobTraitsOf(*run->scenario);
    QStringList counts{traits.counted(static_cast<int>(graph.taskCount()))};
    if (traits.hasEdges) counts << tr("%Ln edge(s)", nullptr, static_cast<int>(graph.edgeCount()));
    addLine(top, counts.join(QStringLiteral(" · ")));
    for (const Message& warning : run->scenario->warnings)
        addLine(top, QStringLiteral("⚠ ") + messageText(warning));
}

void ScenarioPanel::fillCluster(QTreeWidgetItem* top) {
    const FilePtr file = studio_->document().effective();
    if (const auto* spec = std::get_if<Spec>(&file->platform)) addLine(top, QString::fromStdString(spec->text()));
    if (const auto* reference = std::get_if<FileReference>(&file->platform))
        addLine(top, QString::fromStdString(reference->path));
    const RunPtr& run = studio_->view().run();
    if (!run) return;
    const Platform& platform = *run->scenario->platform;
    addLine(top, tr("%n node(s)", nullptr, static_cast<int>(platform.nodeCount())) + QStringLiteral(" · ") +
                     tr("%n core(s)", nullptr, static_cast<int>(platform.totalCores())));
}

void ScenarioPanel::fillPolicy(QTreeWidgetItem* top) {
    const FilePtr file = studio_->document().effective();
    if (file->system)
        addLine(top, tr("system %1").arg(toQString(file->system->text())));
    else if (usesOwnScheduler(*file))
        addScheduler(top, file->scheduler, file->schedulerHost);
    addSecondAttempts(top, file->secondAttempts);
    if (file->workloads.size() > 1)
        addLine(top, file->sharing == GraphSharing::fair ? tr("fair shares") : tr("cores in list order"),
                tr("How workloads of equal priority share free cores. A greater priority always goes first."));
    addLine(top, tr("network %1").arg(QString::fromStdString(file->network.text())));
    if (const DigestPtr digest = studio_->digest(); digest && !digest->sharingWarning.empty())
        addLine(top, QStringLiteral("⚠ ") + messageText(digest->sharingWarning));
    if (file->compute.name != "slots") addLine(top, tr("compute model %1").arg(QString::fromStdString(file->compute.text())));
    addLine(top, tr("seed %1").arg(file->seed));
}

void ScenarioPanel::fillFailures(QTreeWidgetItem* top) {
    const FailurePlan& plan = studio_->document().effective()->failures;
    if (plan.empty()) {
        auto* item = addLine(top, tr("none"), tr("Right-click a node in the cluster to crash it at the cursor's time."));
        item->setForeground(0, palette().brush(QPalette::PlaceholderText));
    }
    std::size_t lines = 0;
    for (const NodeCrash& crash : plan.crashes) {
        if (++lines > kMostLines) break;
        addLine(top, tr("%1 down %2").arg(QString::fromStdString(crash.node), until(crash.at, crash.repair)));
    }
    for (const Slowdown& slow : plan.slowdowns) {
        if (++lines > kMostLines) break;
        addLine(top,
                tr("%1 ×%2 slower from %3").arg(QString::fromStdString(slow.node)).arg(slow.factor).arg(momentText(slow.at)));
    }
    for (const RandomFailures& random : plan.random) {
        const QString which = random.nodes == "*" ? tr("every node") : QString::fromStdString(random.nodes);
        addLine(top, tr("%1 fails every %2 on average").arg(which, secondsText(random.meanTimeToFailure)));
    }
    for (const MessageFault& fault : plan.messages) {
        if (++lines > kMostLines) break;
        const QString what = fault.loss > 0 ? tr("%1 of messages lost").arg(percentText(fault.loss * 100, 0)) : tr("messages disturbed");
        addLine(top, labelled(what, QStringLiteral("%1 → %2").arg(toQString(fault.from), toQString(fault.to))));
    }
    addHowMany(top, plan.crashes.size() + plan.slowdowns.size() + plan.messages.size());
}

}  // namespace loom
