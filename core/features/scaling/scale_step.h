// One step of an autoscaler with its reason: as a record, and in words.
#pragma once

#include <cstdint>

#include "core/base/message.h"
#include "core/model/record/record.h"

namespace loom {

inline constexpr std::uint32_t kMaxScaledNodes = 0xFFFF;  // a record holds two counts in one word

// Each comment gives the meaning of ScaleReason::first and second. The numbers are stored in files, so only append.
enum class ScaleCause : std::uint8_t {
    use,            // utilisation and its target, in per cent
    unschedulable,  // pods that fit on no node
    unneeded,       // per cent of use that the nodes stayed below, and for how many ms
    backlog,        // tasks that wait, and nodes that all tasks would fill
    withdrawn,      // nodes that all tasks would fill
    idle,           // idle time in ms
    work,           // s of work, and ms in which it is to be done
    memory,         // per cent in use, and the most that is wanted
    queue,          // tasks that wait, and busy nodes
    timetable,      // nodes that the timetable asks for
    replacement,    // nodes that were lost
    minimum,        // the minimum number of nodes
    wideTask,       // nodes that a waiting task needs
    alert,          // nodes that its action asks for
    failover,       // cores of the primary that are down
    failback,
};
inline constexpr ScaleCause kLastScaleCause = ScaleCause::failback;

// What kept the step smaller than its cause asked for. Append only.
enum class ScaleLimit : std::uint8_t { none, most, least, rate, window };
inline constexpr ScaleLimit kLastScaleLimit = ScaleLimit::window;

struct ScaleReason {
    ScaleCause cause = ScaleCause::minimum;
    double first = 0, second = 0;  // recorded as whole numbers
    ScaleLimit limit = ScaleLimit::none;
};

// Counts are of the autoscaler's nodes that take work or have been ordered.
struct ScaleStep {
    Time time;
    std::uint32_t from = 0, to = 0;
    ScaleReason reason;
};

Record recordOf(const ScaleStep& step);
// Decodes a scaleStep record. An unknown cause or limit becomes the last one.
ScaleStep scaleStepOf(const Record& record);

// The enumerators' names.
const char* scaleCauseWord(ScaleCause cause);
const char* scaleLimitWord(ScaleLimit limit);
// "use is 92 % against a target of 50 %"
Message scaleReasonText(const ScaleReason& reason);
// "3 -> 6 nodes: use is 92 % against a target of 50 %"
Message scaleStepText(const ScaleStep& step);

}  // namespace loom
