#include "core/features/scaling/scale_step.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/message.h"
#include "core/base/units.h"

namespace loom {

namespace {

enum class StepFigure : std::uint8_t { count, seconds, milliseconds };

struct CauseRow {
    const char* word;
    Text pattern;
    StepFigure first = StepFigure::count, second = StepFigure::count;
};

constexpr std::array<CauseRow, static_cast<std::size_t>(kLastScaleCause) + 1> kCauseRows{{
    {"use", Text("utilisation is %1 % against a target of %2 %")},
    {"unschedulable", Text("%1 waiting %plural{task fits|tasks or parts fit}1 on no node")},
    {"unneeded", Text("not needed, and below %1 % utilisation, for %2"), StepFigure::count, StepFigure::milliseconds},
    {"backlog", Text("%1 %plural{task waits,|tasks wait,}1 and all tasks would fill %2 of these nodes")},
    {"withdrawn", Text("all tasks fill only %1 %plural{node,|nodes,}1 so orders are withdrawn")},
    {"idle", Text("idle for %1"), StepFigure::milliseconds},
    {"work", Text("%1 of work should be done within %2"), StepFigure::seconds, StepFigure::milliseconds},
    {"memory", Text("results take %1 % of the memory, more than %2 %")},
    {"queue", Text("%1 %plural{task waits,|tasks wait,}1 with %2 of the nodes busy")},
    {"timetable", Text("the timetable says %1")},
    {"replacement", Text("%plural{a node that failed or is taken back is|%1 nodes that failed or are taken back are}1 replaced")},
    {"minimum", Text("the minimum is %1")},
    {"wideTask", Text("a waiting task cannot %plural{run on the nodes there are|begin with fewer than %1 nodes}1")},
    {"alert", Text("an alert asks for %1 %plural{node|nodes}1")},
    {"failover", Text("%1 %plural{core of the primary is|cores of the primary are}1 down")},
    {"failback", Text("the primary takes the work back")},
}};

struct LimitRow {
    const char* word;
    Text clause;
};

constexpr std::array<LimitRow, static_cast<std::size_t>(kLastScaleLimit) + 1> kLimitRows{{
    {"none", {}},
    {"most", Text("; no more are available")},
    {"least", Text("; no fewer are allowed")},
    {"rate", Text("; the policy allows no larger step")},
    {"window", Text("; the stabilisation window allows no larger step")},
}};

std::string stepFigureText(double value, StepFigure kind) {
    if (kind == StepFigure::count) return std::to_string(std::llround(value));
    return formatQuantity(kind == StepFigure::seconds ? value : value / 1000, Dimension::time);
}

std::uint32_t stepFigureWord(double value) {
    return static_cast<std::uint32_t>(std::clamp(std::round(value), 0.0, 4294967295.0));
}

}  // namespace

Record recordOf(const ScaleStep& step) {
    const auto why =
        static_cast<std::uint16_t>(static_cast<unsigned>(step.reason.limit) << 8U | static_cast<unsigned>(step.reason.cause));
    return {step.time,
            RecordKind::scaleStep,
            0,
            why,
            step.from << 16U | step.to,
            stepFigureWord(step.reason.first),
            stepFigureWord(step.reason.second)};
}

ScaleStep scaleStepOf(const Record& record) {
    const ScaleCause cause = std::min(static_cast<ScaleCause>(record.extra & 0xFFU), kLastScaleCause);
    const ScaleLimit limit = std::min(static_cast<ScaleLimit>(record.extra >> 8U), kLastScaleLimit);
    return {record.time,
            record.subject >> 16U,
            record.subject & kMaxScaledNodes,
            {cause, static_cast<double>(record.a), static_cast<double>(record.b), limit}};
}

const char* scaleCauseWord(ScaleCause cause) { return kCauseRows[static_cast<std::size_t>(cause)].word; }
const char* scaleLimitWord(ScaleLimit limit) { return kLimitRows[static_cast<std::size_t>(limit)].word; }

Message scaleReasonText(const ScaleReason& reason) {
    const CauseRow& row = kCauseRows[static_cast<std::size_t>(reason.cause)];
    Message text(row.pattern, {stepFigureText(reason.first, row.first), stepFigureText(reason.second, row.second)});
    return text += kLimitRows[static_cast<std::size_t>(reason.limit)].clause;
}

Message scaleStepText(const ScaleStep& step) {
    return Message("%1 -> %2 %plural{node|nodes}2: %3", {step.from, step.to, scaleReasonText(step.reason)});
}

}  // namespace loom
