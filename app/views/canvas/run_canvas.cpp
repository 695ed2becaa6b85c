#include "app/views/canvas/run_canvas.h"

#include <QKeyEvent>

#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/canvas/fault_menu.h"
#include "app/views/canvas/node_text.h"
#include "app/views/canvas/shown_states.h"
#include "app/views/canvas/state_glyph.h"

namespace loom {

RunCanvas::RunCanvas(ViewState* state, QWidget* parent) : Canvas(parent), state_(state) {
    for (const auto signal :
         {&ViewState::runChanged, &ViewState::runGrew, &ViewState::cursorChanged, &ViewState::selectionChanged})
        connect(state, signal, this, &RunCanvas::contentChanged);
    connect(state, &ViewState::hoverChanged, this, qOverload<>(&QWidget::update));
}

QString RunCanvas::describe(const Selection& thing) const {
    if (!state_->run()) return {};
    if (thing.task().valid()) return describeTask(thing.task());
    if (thing.process().valid()) return toQString(state_->aliases().nameOf(thing.process(), *state_->run()->scenario));
    return NodeText::describe(*state_, thing.node());
}

QString RunCanvas::describeTask(TaskId task) const {
    const Scenario& scenario = *state_->run()->scenario;
    const TaskGraph& graph = *scenario.graph;
    const TaskStatus& now = state_->replay()->tasks()[task.index()];
    QString status = stateName(ShownStates(scenario, *state_->replay()).of(task));
    if (now.state != TaskState::notAdded) status = tr("%1 since %2").arg(status, momentText(now.since));
    if (now.node.valid()) status += tr(" on %1").arg(state_->nameOf(scenario.platform->node(now.node).name));
    QStringList lines{state_->nameOf(graph.name(task)), status};
    if (now.attempts > 1) lines << tr("attempt %L1").arg(now.attempts);
    lines << listed({tr("%n predecessor(s)", nullptr, static_cast<int>(graph.predecessors(task).size())),
                     tr("%n successor(s)", nullptr, static_cast<int>(graph.successors(task).size()))});
    return lines.join(QLatin1Char('\n'));
}

QString RunCanvas::summary() const {
    constexpr int kMaxNamed = 3;
    const Replay* replay = state_->replay();
    if (replay == nullptr) return tr("There is no run yet.");
    QStringList parts{tr("At %1").arg(momentText(state_->cursor()))};
    if (!replay->tasks().empty())
        parts << tr("%L1 running").arg(replay->countOf(TaskState::running))
              << tr("%L1 of %L2 done").arg(replay->countOf(TaskState::done)).arg(replay->tasks().size());
    int down = 0;
    for (std::size_t node = 0; node < replay->nodes().size(); ++node)
        if (replay->nodes()[node].hasFailed() && ++down <= kMaxNamed)
            parts << tr("%1 down").arg(state_->nameOf(state_->run()->scenario->platform->node(NodeId(node)).name));
    if (down > kMaxNamed) parts << tr("%n more node(s) down", nullptr, down - kMaxNamed);
    const QString selected = describe(state_->selection());
    if (selected.isEmpty()) return listed(parts);
    return listed(parts) + QLatin1Char('\n') + labelled(tr("Selected"), listed(selected.split(QLatin1Char('\n'))));
}

void RunCanvas::doubleClicked(const CanvasPointer& pointer) {
    state_->select(at(pointer.position));
    RunCanvas::openSelected();
}

Qt::CursorShape RunCanvas::pointedAt(QPointF position) {
    const Selection thing = at(position);
    state_->hover(thing);
    return thing.empty() ? Qt::ArrowCursor : Qt::PointingHandCursor;
}

void RunCanvas::requestFault(FaultRequest fault, picture::Command command) {
    using enum picture::Command;
    // After the end a fault could change nothing, and that is where the cursor stands once the run has played.
    const Time end = state()->run()->trace->end();
    if (state()->run()->world == WorldKind::simulated && state()->cursor() >= end && command != repair) {
        state()->setCursor(Time::fromNanoseconds(end.nanoseconds() / 2));
        state()->finishTravelling();
    }
    fault.at = state()->cursor();
    if (command != fail) fault.kind = command == repair ? FaultRequest::Kind::repair : FaultRequest::Kind::slowDown;
    emit state()->faultRequested(fault);
}

bool RunCanvas::openSelected() {
    const Selection thing = state_->selection();
    if (!thing.empty()) emit opened(thing);
    return !thing.empty();
}

bool RunCanvas::goBack() {
    if (state_->selection().empty()) return false;
    state_->select({});
    return true;
}

FaultRequest RunCanvas::faultTargetAt(QPointF position) const { return faultTargetOf(*state_, at(position)); }

FaultRequest RunCanvas::selectedFaultTarget() const { return faultTargetOf(*state_, state_->selection()); }

void RunCanvas::fillMenu(QMenu& menu, QPointF position, bool byMouse) {
    FaultRequest target = byMouse ? faultTargetAt(position) : selectedFaultTarget();
    if (byMouse) target.at = faultTimeAt(position);
    if (const Selection thing = byMouse ? at(position) : Selection(); !thing.empty()) state_->select(thing);
    if (faultsOffered_) addFaultActions(menu, *state_, target);
}

bool RunCanvas::isCrashKey(const QKeyEvent& event) const {
    const Selection& thing = state_->selection();
    return event.key() == Qt::Key_X && !(event.modifiers() & ~Qt::ShiftModifier) &&
           (state_->nodeOf(thing).valid() || thing.link().valid() || thing.message().valid());
}

bool RunCanvas::keepsKey(const QKeyEvent& event) const { return isCrashKey(event) || Canvas::keepsKey(event); }

void RunCanvas::keyPressEvent(QKeyEvent* event) {
    if (!isCrashKey(*event)) return Canvas::keyPressEvent(event);
    FaultRequest request = selectedFaultTarget();
    if (event->modifiers().testFlag(Qt::ShiftModifier)) request.kind = FaultRequest::Kind::repair;
    if (faultsOffered_ && !event->isAutoRepeat()) emit state_->faultRequested(request);
}

}  // namespace loom
