#include "app/models/record_text.h"

#include <QLocale>

#include "app/words/marks.h"
#include "app/words/text.h"
#include "core/scaling/scale_step.h"
#include "core/scenario/task_workload.h"

namespace loom {

QString RecordText::kind(RecordKind kind) {
    switch (kind) {
        case RecordKind::taskReady:
            return tr("ready");
        case RecordKind::taskPlaced:
            return tr("placed");
        case RecordKind::transferBegin:
            return tr("transfer begins");
        case RecordKind::transferEnd:
            return tr("transfer arrives");
        case RecordKind::transferLost:
            return tr("transfer lost");
        case RecordKind::computeBegin:
            return tr("start");
        case RecordKind::computeEnd:
            return tr("finish");
        case RecordKind::computeFailed:
            return tr("attempt fails");
        case RecordKind::taskRetry:
            return tr("again");
        case RecordKind::dataLost:
            return tr("data lost");
        case RecordKind::nodeDown:
            return tr("node down");
        case RecordKind::nodeUp:
            return tr("node up");
        case RecordKind::nodeSpeed:
            return tr("node speed");
        case RecordKind::placementRefused:
            return tr("refused");
        case RecordKind::control:
            return tr("by hand");
        case RecordKind::runEnd:
            return tr("end of run");
        case RecordKind::dataInitial:
            return tr("input there");
        case RecordKind::linkDown:
            return tr("link down");
        case RecordKind::linkUp:
            return tr("link up");
        case RecordKind::linkRate:
            return tr("link bandwidth");
        case RecordKind::linkLatency:
            return tr("link latency");
        case RecordKind::processUp:
            return tr("process up");
        case RecordKind::processDown:
            return tr("process down");
        case RecordKind::stateEntered:
            return tr("state");
        case RecordKind::valueSet:
            return tr("value");
        case RecordKind::itemSet:
            return tr("entry");
        case RecordKind::messageSent:
            return tr("message sent");
        case RecordKind::messageArrived:
            return tr("message arrives");
        case RecordKind::messageLost:
            return tr("message lost");
        case RecordKind::partitionBegin:
            return tr("network parts");
        case RecordKind::partitionEnd:
            return tr("network heals");
        case RecordKind::partHeld:
            return tr("takes cores");
        case RecordKind::computeStopped:
            return tr("stopped");
        case RecordKind::workAdded:
            return tr("tasks added");
        case RecordKind::stateSaved:
            return tr("state saved");
        case RecordKind::workBegin:
            return tr("computes");
        case RecordKind::workEnd:
            return tr("has computed");
        case RecordKind::schedulerUp:
            return tr("scheduler up");
        case RecordKind::schedulerDown:
            return tr("scheduler down");
        case RecordKind::orderLost:
            return tr("order lost");
        case RecordKind::reportLost:
            return tr("report lost");
        case RecordKind::stateRestored:
            return tr("state restored");
        case RecordKind::stateUnreachable:
            return tr("state unreachable");
        case RecordKind::limitReached:
            return tr("time limit reached");
        case RecordKind::nodeOrdered:
            return tr("node ordered");
        case RecordKind::nodeCordoned:
            return tr("node cordon");
        case RecordKind::scaleStep:
            return tr("autoscaler");
    }
    return tr("unknown");
}

QString RecordText::reason(Reason reason) {
    switch (reason) {
        case Reason::none:
            return {};
        case Reason::nodeCrashed:
            return tr("the node crashed");
        case Reason::nodeKilled:
            return tr("the node was killed by hand");
        case Reason::taskError:
            return tr("the task failed");
        case Reason::outputLost:
            return tr("its output was lost");
        case Reason::noSuchNode:
            return tr("no such node");
        case Reason::nodeBusy:
            return tr("the node is busy");
        case Reason::nodeIsDown:
            return tr("the node is down");
        case Reason::notReady:
            return tr("the task is not ready");
        case Reason::cannotRun:
            return tr("the node cannot run it");
        case Reason::attemptsUsedUp:
            return tr("no attempts left");
        case Reason::linkFailed:
            return tr("the link failed");
        case Reason::linkIsDown:
            return tr("a link on the way was down for too long");
        case Reason::switchedOff:
            return tr("the node was switched off");
        case Reason::dropped:
            return tr("it was dropped");
        case Reason::partitioned:
            return tr("the network is cut between them");
        case Reason::processIsDown:
            return tr("nobody is there to receive it");
        case Reason::besideAnother:
            return tr("a task is there that it must not run beside");
        case Reason::notTogether:
            return tr("the others of its group cannot begin yet");
        case Reason::schedulerLost:
            return tr("the node of its scheduler went down");
        case Reason::anotherWon:
            return tr("another attempt was first");
        case Reason::overLimit:
            return tr("its workload has all the cores it may have now");
        case Reason::farFromData:
            return tr("the node is not near its data");
        case Reason::preempted:
            return tr("its cores were taken for another job");
        case Reason::scaledIn:
            return tr("the autoscaler does not need it");
        case Reason::reclaimed:
            return tr("its provider took it back");
    }
    return {};
}

QString RecordText::outcome(Outcome outcome) {
    switch (outcome) {
        case Outcome::finished:
            return tr("finished");
        case Outcome::failed:
            return tr("failed");
        case Outcome::stuck:
            return tr("stuck");
        case Outcome::cancelled:
            return tr("cancelled");
        case Outcome::timeUp:
            return tr("time is up");
    }
    return {};
}

QString RecordText::state(TaskState state, const TaskGraph& graph) {
    return state == TaskState::waiting && graph.edgeCount() == 0 ? tr("Not yet submitted") : RecordText::state(state);
}

QString RecordText::state(TaskState state) {
    switch (state) {
        case TaskState::waiting:
            return tr("Waiting for predecessors");
        case TaskState::ready:
            return tr("Ready");
        case TaskState::transfer:
            return tr("Waiting for data");
        case TaskState::running:
            return tr("Running");
        case TaskState::done:
            return tr("Done");
        case TaskState::failed:
            return tr("Failed");
        case TaskState::retry:
            return tr("To run again");
        case TaskState::notAdded:
            return tr("Not added yet");
    }
    return {};
}

QString RecordText::task(TaskId task, const TaskGraph& graph) {
    if (!task.valid()) return QStringLiteral("–");
    return task.index() < graph.taskCount() ? toQString(graph.name(task)) : QStringLiteral("#%1").arg(task.value);
}

QString RecordText::node(NodeId node, const Platform& platform) {
    if (!node.valid()) return QStringLiteral("–");
    return node.index() < platform.nodeCount() ? toQString(platform.node(node).name) : QStringLiteral("#%1").arg(node.value);
}

QString RecordText::link(LinkId link, const Platform& platform) {
    return link.index() < platform.linkCount() ? toQString(platform.link(link).name) : QStringLiteral("#%1").arg(link.value);
}

QString RecordText::data(DataId data, const TaskGraph& graph) {
    if (data.index() >= graph.dataCount()) return QStringLiteral("#%1").arg(data.value);
    const QString name = toQString(graph.dataName(data));
    if (!name.isEmpty()) return name;
    const TaskId producer = graph.producer(data);
    return producer.valid() ? tr("output of %1").arg(task(producer, graph)) : tr("input %1").arg(data.value);
}

QString RecordText::scheduler(std::size_t workload, const Scenario& scenario) {
    const QString name = toQString(schedulerOf(scenario.file, workload).name), of = toQString(workloadName(scenario, workload));
    return of.isEmpty() ? name : tr("%1 of %2", "the scheduler of a workload").arg(name, of);
}

QString RecordText::subject(const Record& record, const Scenario& scenario) {
    switch (record.kind) {
        case RecordKind::transferBegin:
        case RecordKind::transferEnd:
        case RecordKind::transferLost:
        case RecordKind::dataLost:
        case RecordKind::dataInitial:
            return data(record.data(), *scenario.graph);
        case RecordKind::nodeDown:
        case RecordKind::nodeOrdered:
        case RecordKind::nodeCordoned:
        case RecordKind::nodeUp:
        case RecordKind::nodeSpeed:
            return node(record.node(), *scenario.platform);
        case RecordKind::linkDown:
        case RecordKind::linkUp:
        case RecordKind::linkRate:
        case RecordKind::linkLatency:
            return link(record.link(), *scenario.platform);
        case RecordKind::control:
            return node(NodeId(record.a), *scenario.platform);
        case RecordKind::scaleStep:
            return tr("nodes: %1 → %2").arg(scaleStepOf(record).from).arg(scaleStepOf(record).to);
        case RecordKind::runEnd:
            return outcome(static_cast<Outcome>(record.subject));
        case RecordKind::workAdded:
            if (const Addition* piece = scenario.graph->additionOf(record.task())) return toQString(piece->name);
            break;
        case RecordKind::schedulerUp:
        case RecordKind::schedulerDown:
        case RecordKind::orderLost:
        case RecordKind::reportLost:
            return scheduler(record.subject, scenario);
        default:
            break;
    }
    const Noun noun = rowOf(record.kind).subject;
    if (noun == Noun::task) return task(record.task(), *scenario.graph);
    const bool named = noun == Noun::process && scenario.population && record.subject < scenario.population->processes.size();
    return named ? toQString(scenario.population->processes[record.subject].name) : QStringLiteral("#%1").arg(record.subject);
}

QString RecordText::down(DownCause cause) {
    switch (cause) {
        case DownCause::off:
            return tr("not ordered");
        case DownCause::starting:
            return tr("starting up");
        case DownCause::reclaimed:
            return tr("taken back");
        case DownCause::failed:
            break;
    }
    return tr("down");
}

QString RecordText::cordonText(const Record& cordon) {
    const auto why = static_cast<Reason>(cordon.a);
    if (why == Reason::none) return tr("takes work again");
    if (why != Reason::reclaimed) return tr("takes no new work, and goes when it has none and its results are fetched");
    return tr("takes no new work; its provider takes it back in %1").arg(quantityText(cordon.b / 1e3, Dimension::time));
}

QString RecordText::detail(const Record& record, const Scenario& scenario) {
    const Platform& platform = *scenario.platform;
    switch (record.kind) {
        case RecordKind::transferBegin:
        case RecordKind::transferEnd:
        case RecordKind::transferLost: {
            QString text = QStringLiteral("%1 → %2").arg(node(record.from(), platform), node(record.to(), platform));
            if (record.data().index() < scenario.graph->dataCount()) {
                text = listed({text, quantityText(scenario.graph->dataBytes(record.data()), Dimension::bytes)});
            }
            return text;
        }
        case RecordKind::taskPlaced:
        case RecordKind::dataLost:
        case RecordKind::dataInitial:
        case RecordKind::schedulerUp:
        case RecordKind::schedulerDown:
            return tr("on %1").arg(node(record.node(), platform));
        case RecordKind::computeBegin:
        case RecordKind::computeEnd:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped: {
            const QString where = tr("on %1").arg(node(record.node(), platform));
            return record.extra == 0 ? where : listed({where, tr("attempt %1").arg(record.extra + 1)});
        }
        case RecordKind::partHeld:
        case RecordKind::workBegin:
        case RecordKind::workEnd:
            return listed({tr("on %1").arg(node(record.node(), platform)), tr("%n core(s)", nullptr, record.extra)});
        case RecordKind::stateSaved:
            return listed({tr("on %1").arg(node(record.node(), platform)), tr("%1 % done").arg(record.b / 1e4, 0, 'f', 1)});
        case RecordKind::workAdded:
            return tr("%n task(s)", nullptr, static_cast<int>(record.a));
        case RecordKind::stateRestored:
            return listed({tr("on %1").arg(node(record.node(), platform)), tr("goes on from %1").arg(percentText(record.b / 1e4))});
        case RecordKind::stateUnreachable:
            return tr("on %1").arg(node(record.to(), platform));
        case RecordKind::limitReached:
            return tr("on %1").arg(node(record.node(), platform));
        case RecordKind::orderLost:
            return labelled(tr("to %1").arg(node(record.node(), platform)), reason(static_cast<Reason>(record.b)));
        case RecordKind::reportLost:
            return labelled(tr("from %1").arg(node(record.node(), platform)), reason(static_cast<Reason>(record.b)));
        case RecordKind::taskRetry:
            if (static_cast<Reason>(record.a) == Reason::notTogether) return tr("its group cannot go on");
            [[fallthrough]];
        case RecordKind::nodeDown:
        case RecordKind::linkDown:
            return reason(static_cast<Reason>(record.a));
        case RecordKind::nodeCordoned:
            return cordonText(record);
        case RecordKind::scaleStep:
            return toQString(scaleReasonText(scaleStepOf(record).reason, QLocale().language() == QLocale::Chinese));
        case RecordKind::linkLatency:
            return quantityText(latencyOf(record).seconds(), Dimension::time);
        case RecordKind::linkRate:
        case RecordKind::nodeSpeed:
            return tr("%1 % of nominal").arg(record.a / 1e4, 0, 'f', 1);
        case RecordKind::placementRefused:
            return labelled(node(record.node(), platform), reason(static_cast<Reason>(record.b)));
        case RecordKind::control:
            return static_cast<ControlKind>(record.subject) == ControlKind::failNode ? tr("killed") : tr("repaired");
        default:
            return {};
    }
}

}  // namespace loom
