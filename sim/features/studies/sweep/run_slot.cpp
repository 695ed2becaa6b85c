#include "sim/features/studies/sweep/run_slot.h"

#include <utility>

#include "core/base/packed_fields.h"

namespace loom {

template <class Fields>
void listFields(Fields& fields, KeyedValue& each) {
    fields(each.key, each.value);
}

template <class Fields>
void listFields(Fields& fields, RunSlot& slot) {
    fields(slot.makespan, slot.lowerBound, slot.cpuSeconds, slot.figures, slot.measures, slot.failure);
    for (double& value : slot.averaged) fields(value);
    for (double& value : slot.times) fields(value);
}

template <class Fields>
void listFields(Fields& fields, Metrics& of) {
    fields(of.makespan, of.tasks, of.committed, of.attempts, of.failedAttempts, of.stoppedAttempts, of.bytesMoved, of.transfers,
           of.busySeconds, of.wastedSeconds, of.stoppedSeconds, of.utilisation, of.throughput, of.meanReady, of.peakReady,
           of.serialSeconds, of.speedup, of.efficiency, of.criticalPathSeconds, of.areaBound, of.slr, of.downSeconds,
           of.utilisationOfUp, of.savePoints, of.savedBytes, of.restores, of.restoredSeconds, of.schedulerFailures,
           of.lostSchedulerMessages);
}

template <class Fields>
void listFields(Fields& fields, Setting& setting) {
    fields(setting.path, setting.value);
}

template <class Fields>
void listFields(Fields& fields, ProgramFigure& each) {
    fields(each.program, each.figure.name, each.figure.value, each.unit);
}

template <class Fields>
void listFields(Fields& fields, ShapeFigure& each) {
    fields(each.key, each.title, each.value, each.isSeconds);
}

template <class Fields>
void listFields(Fields& fields, SweptMeasure& each) {
    fields(each.name, each.unit, each.mean, each.lack, each.currency);
}

template <class Fields>
void listFields(Fields& fields, SweepRow& row) {
    fields(row.settings, row.scheduler.name, row.scheduler.arguments, row.network.name, row.network.arguments, row.metrics,
           row.records, row.fingerprint, row.figures, row.shapes, row.schedulers, row.meanResponse, row.p99Response, row.planned,
           row.nodes, row.measures, row.currency, row.example);
}

PackedRun packSweptRun(RunSlot& slot, SweepRow* row) {
    return {row != nullptr ? packFields(slot, *row) : packFields(slot), slot.makespan, slot.failure, slot.lasting};
}

bool unpackSweptRun(std::string_view bytes, RunSlot& slot, SweepRow* row) {
    RunSlot read;
    SweepRow first;
    if (row != nullptr ? !unpackFields(bytes, read, first) : !unpackFields(bytes, read)) return false;
    slot = std::move(read);
    slot.done = true;
    if (row != nullptr) *row = std::move(first);
    return true;
}

}  // namespace loom
