#include "app/features/programs/protocol_reason.h"

#include <algorithm>
#include <cmath>

#include "app/session/engine/change_factors.h"
#include "core/model/process/program.h"
#include "core/model/record/record_scan.h"

namespace loom {

namespace {

struct MessageTotals {
    explicit MessageTotals(const Run& run) {
        using enum RecordKind;
        std::vector<Time> sentAt;  // by the number of the message
        double arrived = 0;
        for (const Record& record : RecordScan(*run.trace, {messageSent, messageArrived, messageLost})) {
            if (record.kind == messageSent) sentAt.push_back(record.time);
            if (record.kind == messageLost) ++lost;
            if (record.kind != messageArrived || record.subject >= sentAt.size()) continue;
            ++arrived;
            delay += (record.time - sentAt[record.subject]).seconds();
        }
        delay /= std::max(1.0, arrived);
        sent = static_cast<double>(sentAt.size());
    }

    double sent = 0, lost = 0, delay = 0;  // the mean delay is in s
};

// The metric of a program with the largest relative change; empty if none has moved.
Message mostChangedFigure(const Run& run, const Run& baseline) {
    Message most;
    double largest = 0;
    for (std::size_t program = 0; program < std::min(run.figures.size(), baseline.figures.size()); ++program)
        for (const Figure& figure : run.figures[program]) {
            const ChangeFactor change{Text("%1 instead of %2", "times"), figure.value,
                                      figureValue(baseline.figures[program], figure.name).value_or(figure.value),
                                      figure.unit == "s" ? MeasureUnit::seconds : MeasureUnit::count};
            if (!change.hasMoved()) continue;
            const double size = std::abs(change.now - change.before) / (std::abs(change.now) + std::abs(change.before));
            if (size > largest) most = Message("“%1” is %2", {Message::ofRegistry(figure.name), change.text()});
            largest = std::max(largest, size);
        }
    return most;
}

}  // namespace

// Nothing is known of how a program's metrics depend on its messages, so the sentence claims no cause.
Message explainChangedProtocol(const Run& run, const Run& baseline) {
    using enum MeasureUnit;
    for (const Run* each : {&run, &baseline})
        if (each->scenario->file.programs.empty() || each->scenario->graph->taskCount() > 0) return {};
    const MessageTotals now(run), before(baseline);
    Message messages;
    for (const ChangeFactor& factor :
         {ChangeFactor{Text("the number of lost messages is %1 instead of %2"), now.lost, before.lost, count},
          ChangeFactor{Text("a message takes %1 instead of %2"), now.delay, before.delay, seconds},
          ChangeFactor{Text("the number of messages is %1 instead of %2"), now.sent, before.sent, count}})
        if (messages.empty() && factor.hasMoved()) messages = factor.text();
    const Message both = joinMessages({messages, mostChangedFigure(run, baseline)}, Text("%1, and %2", "reasons"));
    return both.empty() ? both : Message("Compared with the baseline, %1.", {both});
}

}  // namespace loom
