#include "app/views/inspector/inspector_panel.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

#include <map>
#include <utility>

#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/models/record_text.h"
#include "app/session/engine/failure_ledger.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/cores_text.h"
#include "app/text/job_traits.h"
#include "app/views/canvas/fault_menu.h"
#include "app/views/canvas/shown_states.h"
#include "app/views/canvas/trouble_text.h"
#include "app/views/form/scrolled.h"
#include "app/views/inspector/facts.h"
#include "app/views/inspector/network_section.h"
#include "app/views/inspector/rule_section.h"
#include "app/views/inspector/task_section.h"
#include "app/views/inspector/task_story.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/scenario/task_workload.h"
#include "core/systems/system.h"

namespace loom {

namespace {

constexpr int kRefreshPause = 100;  // ms

// When and where the task ran in reality.
QString recordedText(const RecordedRun& record, TaskId task) {
    const double start = record.start[task.index()], took = record.finish[task.index()] - start;
    const std::uint32_t machine = task.index() < record.machine.size() ? record.machine[task.index()] : RecordedRun::kNoMachine;
    if (machine == RecordedRun::kNoMachine)
        return InspectorPanel::tr("began at %1, took %2").arg(briefSeconds(start), briefSeconds(took));
    return InspectorPanel::tr("began at %1, took %2, on %3")
        .arg(briefSeconds(start), briefSeconds(took), toQString(record.machines[machine].name));
}

// The facts change with the cursor. QLabel would lay out their table several times to find a pleasing width, which the panel
// ignores, and again whenever a layout asks for the height.
class FactsLabel : public QLabel {
public:
    FactsLabel() {
        setObjectName(QStringLiteral("inspectorFacts"));
        setTextFormat(Qt::RichText);
        setWordWrap(true);
        setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    [[nodiscard]] QSize sizeHint() const override { return {1, heightForWidth(width())}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {1, 1}; }
    [[nodiscard]] int heightForWidth(int wide) const override {
        if (std::pair now(text(), font()); now != measured_) {
            measured_ = std::move(now);
            heights_.clear();
        }
        const auto [known, isNew] = heights_.try_emplace(wide);
        if (isNew) known->second = QLabel::heightForWidth(wide);
        return known->second;
    }

private:
    mutable std::pair<QString, QFont> measured_;
    mutable std::map<int, int> heights_;  // of measured_, by width
};

}  // namespace

InspectorPanel::InspectorPanel(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      caption_(mutedLabel()),
      title_(inspectorLabel("inspectorTitle")),
      facts_(new FactsLabel),
      rules_(new RuleSection(studio, this)),
      task_(new TaskSection(studio, this)),
      crash_(new QPushButton(this)),
      break_(new QPushButton(tr("Break…"), this)),
      network_(new NetworkSection(studio, this)) {
    QFont large = title_->font();
    large.setPointSizeF(large.pointSizeF() * 1.25);
    title_->setFont(large);
    crash_->setObjectName(QStringLiteral("inspectorCrash"));
    auto* content = new QWidget;
    content->setBackgroundRole(QPalette::Base);
    auto* layout = new QVBoxLayout(content);
    layout->setContentsMargins(12, 10, 8, 10);
    layout->addWidget(caption_);
    layout->addWidget(title_);
    for (const Feature& feature : features()) {
        if (feature.makeInspectorSection == nullptr) continue;
        sections_.push_back(feature.makeInspectorSection(*studio));
        layout->addWidget(sections_.back());
        connect(sections_.back(), &InspectorSection::changed, this, &InspectorPanel::refresh);
    }
    layout->addWidget(rules_);
    layout->addWidget(task_);
    layout->addWidget(facts_);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(crash_);
    buttons->addWidget(break_);
    buttons->addStretch(1);
    layout->addLayout(buttons);
    layout->addWidget(network_, 100);
    layout->addStretch(1);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(squeezable(content));
    ViewHooks::attach(this, {.finish = [this] { rules_->finishReading(); }});
    pause_.setSingleShot(true);
    pause_.setInterval(kRefreshPause);
    ViewState& view = studio_->view();
    connect(&pause_, &QTimer::timeout, this, &InspectorPanel::refresh);
    connect(&view, &ViewState::cursorChanged, this, [this] {
        if (!pause_.isActive()) pause_.start();
    });
    connect(&view, &ViewState::selectionChanged, this, &InspectorPanel::refresh);
    connect(task_, &TaskSection::detailsToggled, this, &InspectorPanel::refresh);
    connect(&studio_->display(), &RunDisplay::reasonsChanged, this, &InspectorPanel::refresh);
    connect(&Theme::instance(), &Theme::changed, this, &InspectorPanel::refresh);
    connect(studio_, &Studio::digestChanged, this, &InspectorPanel::refresh);
    connect(network_, &NetworkSection::wordsChanged, this, [this] {
        if (!pause_.isActive()) pause_.start();
    });
    auto* faults = new QMenu(break_);
    break_->setObjectName(QStringLiteral("inspectorBreak"));
    break_->setMenu(faults);
    connect(faults, &QMenu::aboutToShow, this, [faults, &view] {
        qDeleteAll(faults->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        faults->clear();
        addFaultActions(*faults, view, faultTargetOf(view, view.selection()));
    });
    title_->setContextMenuPolicy(Qt::NoContextMenu);
    offerFaults(*this, view);
    connect(crash_, &QPushButton::clicked, this, [this] {
        studio_->injectFault({studio_->view().selection().node(), studio_->view().cursor()});
    });
    refresh();
}

InspectorPanel::~InspectorPanel() { studio_->network().setWanted(this, false); }

void InspectorPanel::showEvent(QShowEvent*) { askForNetwork(); }
void InspectorPanel::hideEvent(QHideEvent*) { askForNetwork(); }

// Nothing is computed for a hidden panel, nor while only the run as a whole is shown.
void InspectorPanel::askForNetwork() {
    const ViewState& view = studio_->view();
    const bool anything = view.selection().task().valid() || view.selection().node().valid() || view.selection().link().valid() ||
                          view.selection().transfer().valid();
    studio_->network().setWanted(this, isVisible() && anything);
}

bool InspectorPanel::showsJob() const {
    return ranges::any_of(sections_, [](const InspectorSection* section) { return section->showsJob(); });
}

void InspectorPanel::refresh() {
    askForNetwork();
    const ViewState& view = studio_->view();
    const Selection& selected = view.selection();
    if (!selected.node().valid()) crash_->hide();
    break_->setVisible(!selected.empty() && !selected.message().valid());
    rules_->refresh();
    std::optional<InspectorSection::Heading> heading;
    for (InspectorSection* section : sections_)
        if (auto own = section->refresh()) heading = std::move(own);
    if (heading.has_value()) return showSection(*heading);
    task_->setVisible(selected.task().valid());
    facts_->setVisible(!selected.task().valid() || task_->showsDetails());
    caption_->setText(showsJob()            ? tr("Selected job")
                      : selected.task().valid()     ? tr("Selected task")
                      : selected.node().valid()     ? tr("Selected node")
                      : selected.link().valid()     ? tr("Selected link")
                      : selected.transfer().valid() ? tr("Selected transfer")
                                                    : tr("This run"));
    if (view.replay() == nullptr) {
        title_->setText(tr("Nothing is open yet."));
        facts_->clear();
    } else if (view.selection().link().valid() || view.selection().transfer().valid()) {
        const NetworkSection::Words words = network_->words();
        title_->setText(words.title);
        facts_->setText(words.facts);
    } else if (view.selection().task().valid()) {
        showTask();
    } else if (view.selection().node().valid()) {
        showNode();
    } else {
        showRun();
    }
    network_->refresh();
}

namespace {

void addFates(Facts& facts, const TaskFates& fates) {
    const auto add = [&](const QString& name, std::size_t count) {
        if (count > 0) facts.add(name, countText(count));
    };
    add(InspectorPanel::tr("Retries"), fates.retries);
    add(InspectorPanel::tr("Timeouts"), fates.timeouts);
    add(InspectorPanel::tr("Dropped tasks"), fates.dropped);
    add(InspectorPanel::tr("Corrupt, caught"), fates.caught);
    add(InspectorPanel::tr("Wrong results"), fates.wrong);
}

// Of the whole run, like the makespan above them.
QString workloadsHtml(const std::vector<WorkloadFigures>& workloads) {
    constexpr std::size_t kMaxShown = 12;
    QString html;
    for (std::size_t w = 0; w < std::min(workloads.size(), kMaxShown); ++w) {
        const WorkloadFigures& figures = workloads[w];
        Facts facts;
        if (figures.firstStart) facts.add(InspectorPanel::tr("First wait"), briefSeconds(*figures.firstStart - figures.submit));
        if (figures.response)
            facts.add(InspectorPanel::tr("Response time"), briefSeconds(*figures.response));
        else
            facts.add(RecordText::state(TaskState::done),
                      QStringLiteral("%1 / %2").arg(countText(figures.committed), countText(figures.tasks)));
        facts.add(InspectorPanel::tr("Core time"),
                  listed({briefSeconds(figures.coreSeconds), percentText(figures.share * 100, 0)}));
        html += QStringLiteral("<p style='margin:6px 0 0 0'><b>%1</b> · %2</p>")
                    .arg(toQString(figures.name).toHtmlEscaped(), toQString(figures.scheduler).toHtmlEscaped()) +
                facts.html();
    }
    if (workloads.size() > kMaxShown)
        html += QStringLiteral("<p>%1</p>")
                    .arg(InspectorPanel::tr("showing %1 of %2 workloads").arg(kMaxShown).arg(workloads.size()));
    return html;
}

}  // namespace

void InspectorPanel::showTask() {
    const ViewState& view = studio_->view();
    const TaskGraph& graph = *view.run()->scenario->graph;
    const TaskId task = view.selection().task();
    const TaskStatus& status = view.replay()->tasks()[task.index()];
    const TaskReasons unknown;
    const TaskStory story(view, studio_->display().reasons() ? *studio_->display().reasons() : unknown);
    const bool wideJob = showsJob() && graph.terms(task).parts > 1;  // no one node is its place
    const QString state = RecordText::state(ShownStates(*view.run()->scenario, *view.replay()).of(task), graph);
    const QString title = wideJob ? labelled(view.nameOf(graph.name(task)), state) : story.title();
    title_->setText(QStringLiteral("<b>%1</b>").arg(title.toHtmlEscaped()));
    task_->tell(story);
    Facts facts;
    facts.add(tr("State"), state);
    const Scenario& scenario = *view.run()->scenario;
    if (!scenario.members.empty()) facts.add(tr("Scheduler"), RecordText::scheduler(workloadOf(scenario, task), scenario));
    facts.add(tr("Kind"), taskKindText(view.aliases().nameOf(graph.kindName(graph.kind(task)))));
    if (status.node.valid()) facts.add(tr("Node"), nodesOfTaskText(view, task));
    if (status.state != TaskState::waiting && status.state != TaskState::notAdded)
        facts.add(tr("Since"), momentText(status.since));
    if (status.attempts > 1) facts.add(tr("Attempts"), countText(status.attempts));
    if (graph.runtimes(task).empty()) facts.add(tr("Work"), quantityText(graph.work(task), Dimension::work));
    // Parts that only stand for the slots of a GPU are shown as one.
    const bool sharesGpus = graph.slotScale().perDevice > 1 && !graph.accelerator(task).empty();
    const std::uint64_t parts = graph.terms(task).parts, joined = sharesGpus ? parts : 1, cores = graph.cores(task) * joined;
    if (cores != graph.slotScale().perCore) facts.add(tr("Cores"), slotsAsUnits(cores, graph.slotScale().perCore));
    if (sharesGpus) facts.add(tr("GPUs"), slotsAsUnits(parts, graph.slotScale().perDevice));
    if (parts > joined) facts.add(tr("Parts"), countText(parts));
    if (graph.memory(task) > 0) facts.add(tr("Memory"), quantityText(graph.memory(task) * static_cast<double>(joined), Dimension::bytes));
    double in = 0, out = 0;
    for (DataId object : graph.inputs(task)) in += graph.dataBytes(object);
    for (DataId object : graph.outputs(task)) out += graph.dataBytes(object);
    const auto& record = view.run()->scenario->recorded;
    if (record && record->timed(task.index())) facts.add(tr("Recorded"), recordedText(*record, task));
    // A system's graph has only a few edges of a shuffle.
    if (scenario.system && scenario.job) return facts_->setText(facts.html());
    facts.add(tr("Inputs"), listed({tr("%n task(s)", nullptr, static_cast<int>(graph.predecessors(task).size())),
                                    quantityText(in, Dimension::bytes)}));
    facts.add(tr("Outputs"), listed({tr("%n task(s)", nullptr, static_cast<int>(graph.successors(task).size())),
                                     quantityText(out, Dimension::bytes)}));
    facts_->setText(facts.html());
}

void InspectorPanel::showNode() {
    const ViewState& view = studio_->view();
    const NodeId node = view.selection().node();
    const Platform& platform = *view.run()->scenario->platform;
    const NodeInfo& info = platform.node(node);
    const NodeStatus& status = view.replay()->nodes()[node.index()];
    QStringList state = TroubleText::of(view, node);
    if (!status.up || state.isEmpty()) state.prepend(status.up ? tr("up") : RecordText::down(status.down));
    title_->setText(
        QStringLiteral("<b>%1</b> · %2").arg(view.nameOf(info.name).toHtmlEscaped(), listed(state)));
    Facts facts;
    facts.add(tr("Speed"), quantityText(info.speed * status.speedFactor, Dimension::speed) + tr(" per core"));
    if (platform.sharesCores())
        facts.add(tr("Cores"), tr("%1, shared by tasks that ask for %2; at most %3 at once")
                                   .arg(info.cores)
                                   .arg(status.busyCores)
                                   .arg(platform.lanes(node)));
    else
        facts.add(tr("Cores"), tr("%1 of %2 busy").arg(slotsAsUnits(status.busyCores, info.slotsPerCore)).arg(info.cores));
    for (const auto& [workload, host] : view.replay()->schedulers())
        if (host == node) facts.add(tr("Scheduler"), RecordText::scheduler(workload, *view.run()->scenario));
    if (const QString blocks = TroubleText::blocksOn(view, node); !blocks.isEmpty()) facts.add(tr("Stores"), blocks);
    if (status.crashes > 0) facts.add(tr("Crashes"), countText(status.crashes));
    if (!view.replay()->hasCoresOfSystem()) {
        facts.add(tr("Waiting here"), countText(status.queued));
        facts.add(tr("Done here"), countText(status.done));
    }
    if (info.memory > 0) facts.add(tr("Memory"), quantityText(info.memory, Dimension::bytes));
    QStringList labels;
    for (const std::string& label : info.labels) labels << toQString(label);
    if (!labels.isEmpty()) facts.add(tr("Labels"), listed(labels));
    facts.add(tr("Received"), quantityText(status.bytesIn, Dimension::bytes));
    facts.add(tr("Sent"), quantityText(status.bytesOut, Dimension::bytes));
    const DigestPtr digest = studio_->digest();
    if (digest && node.index() < digest->metrics.nodeUtilisation.size()) {
        facts.add(tr("Utilisation"), tr("%1 % over the run").arg(digest->metrics.nodeUtilisation[node.index()] * 100, 0, 'f', 1));
    }
    facts_->setText(facts.html());
    crash_->setText(tr("Crash %1 at %2").arg(view.nameOf(info.name), momentText(view.cursor())));
    crash_->setVisible(status.up && info.cores > 0);
}

void InspectorPanel::showSection(const InspectorSection::Heading& heading) {
    for (QWidget* own : std::initializer_list<QWidget*>{task_, facts_, crash_}) own->hide();
    heading.showsTransfers ? network_->refresh() : network_->hide();
    const bool isOfRun = studio_->view().selection().empty();
    caption_->setText(isOfRun ? tr("This run") : heading.caption);
    title_->setText(isOfRun ? runTitleHtml() : heading.title);
}

QString InspectorPanel::runTitleHtml() const {
    const ViewState& view = studio_->view();
    const RunEntry* entry = studio_->runs().byRun(view.run());
    // The many parameters of a system may break after their commas.
    QString name = entry != nullptr ? entry->title.toHtmlEscaped() : QString();
    if (view.run()->scenario->system) name.replace(u',', QStringLiteral(",\u200B"));
    return entry != nullptr ? QStringLiteral("<b>%1</b> · %2").arg(entry->label, name)
                            : QStringLiteral("<b>%1</b>").arg(tr("Running …"));
}

void InspectorPanel::showRun() {
    const ViewState& view = studio_->view();
    const QString title = runTitleHtml();
    title_->setText(title);
    Facts facts;
    const Replay& replay = *view.replay();
    const QString blocks = TroubleText::blocks(view);
    if (!blocks.isEmpty()) facts.add(tr("Blocks"), blocks);
    if (replay.tasks().empty()) return facts_->setText(blocks.isEmpty() ? tr("This run has no tasks.") : facts.html());
    const std::array<std::size_t, kTaskStates> counts = ShownStates(*view.run()->scenario, replay).counts();
    for (std::size_t i = 0; i < kTaskStates; ++i)
        if (counts[i] > 0) facts.add(RecordText::state(static_cast<TaskState>(i), *view.run()->scenario->graph), countText(counts[i]));
    for (const auto& [workload, host] : replay.schedulers())
        if (!host.valid()) facts.add(tr("Scheduler down"), RecordText::scheduler(workload, *view.run()->scenario));
    const JobTraits& traits = jobTraitsOf(*view.run()->scenario);
    QString workloads, hint = traits.selectionHint();
    if (const DigestPtr digest = studio_->digest()) {
        workloads = workloadsHtml(digest->workloads);
        const Metrics& m = digest->metrics;
        if (digest->jobs) {
            hint.clear();
            title_->setText(title + QStringLiteral("<p><small>%1</small></p>").arg(tr("Click a job to see why it waited.")));
            facts.add(tr("Mean wait"), briefSeconds(digest->jobs->meanWait));
            facts.add(tr("p95 wait"), briefSeconds(digest->jobs->p95Wait));
        }
        facts.add(tr("Makespan"), briefSeconds(m.makespan));
        if (digest->planned) facts.add(tr("Planned"), briefSeconds(*digest->planned));
        if (digest->responses && traits.hasThroughput) {
            facts.add(tr("Mean response time"), briefSeconds(digest->responses->mean));
            facts.add(tr("p99 response time"), briefSeconds(digest->responses->p99));
        }
        if (!digest->system && digest->least.seconds > 0) facts.add(tr("Lower bound"), briefSeconds(digest->least.seconds));
        if (traits.hasThroughput) facts.add(tr("Utilisation"), tr("%1 %").arg(m.utilisation * 100, 0, 'f', 1));
        facts.add(tr("Data moved"), quantityText(m.bytesMoved, Dimension::bytes));
        const std::size_t preempted = digest->jobs ? digest->jobs->counts.preemptions : 0;
        if (preempted > 0) facts.add(tr("Preemptions"), countText(preempted));
        if (m.failedAttempts > preempted) facts.add(tr("Failed attempts"), countText(m.failedAttempts - preempted));
        if (m.stoppedAttempts > 0)
            facts.add(tr("Stopped attempts"),
                      tr("%1, %2 of core time").arg(countText(m.stoppedAttempts), briefSeconds(m.stoppedSeconds)));
        if (m.savePoints > 0) facts.add(tr("Checkpoints"), countText(m.savePoints));
        if (m.restores > 0)
            facts.add(tr("Restored"), tr("%1, %2 of core time").arg(countText(m.restores), briefSeconds(m.restoredSeconds)));
        if (digest->failures) addFates(facts, digest->failures->fates);
        if (m.lostSchedulerMessages > 0) facts.add(tr("Lost messages"), countText(m.lostSchedulerMessages));
    }
    facts_->setText(facts.html() + workloads + QStringLiteral("<p>%1</p>").arg(hint));
}

}  // namespace loom
