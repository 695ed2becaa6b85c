// What logic asks a world to do. Plain data; a process can do nothing else.
#pragma once

#include <variant>
#include <vector>

#include "core/base/id.h"
#include "core/base/time.h"
#include "core/model/record/record.h"

namespace loom {

// One of the nodes of an attempt. All go at the pace of the slowest.
struct ComputeNode {
    NodeId node;
    double pace = 1;  // how many times as fast as the slowest it is while none is slowed down
};

// Run a task on a node. The process has checked that the slots are free; `duration` is what the attempt takes on an
// undisturbed node (simulated world), a real world runs the task's kernel instead.
struct Compute {
    ActivityId id;
    TaskId task;  // none(): the work of a process, which has records of its own
    NodeId node;
    std::uint32_t lane = 0;
    std::uint16_t attempt = 0;
    std::uint32_t cores = 1;  // lanes, of all nodes
    Time duration;
    const std::vector<ComputeNode>* nodes = nullptr;  // all of them, or null: `node` alone; outlives the attempt
    bool goesOn = false;  // the attempt with this id goes on after a pause
    bool pauses = false;  // the attempt is not over when this is: it reads or writes its state then
    bool awaitsVerdict = false;  // its end is recorded by a Verdict, not when it is done
};

// Which disk a saved state comes from or goes to: the sender's, or the receiver's. Other transfers follow the DiskModel. A stream uses
// the links and, at the same time, the sender's disk, the receiver's, or both.
enum class DiskAccess : std::uint8_t { byModel, read, write, streamRead, streamWrite, streamBoth };

// Copy a data object between two nodes. Without one it carries a large message or a saved state, which have records of their own.
struct Transfer {
    ActivityId id;
    DataId data;
    NodeId from, to;
    double bytes = 0;
    Time delay = Time::zero();  // before it begins to move
    DiskAccess disk = DiskAccess::byModel;
    bool checked = false;  // corruption on the way is noticed: the transfer is lost with Reason::corrupted
    double maxRate = 0;   // B/s that it never exceeds; 0: no limit
    double streams = 1;    // equal flows that it stands for: it gets as many shares of what it competes for
};

// A small message between nodes: it takes `delay`, the latency of its way and bytes / bandwidth, alone. Lost when the sender is
// down as it is sent, the receiver as it would arrive, or the way is cut at either moment; Unreceived says so.
struct SendMessage {
    LogicId to;
    NodeId fromNode, toNode;
    std::uint64_t payload = 0;
    double bytes = 0;
    Time delay = Time::zero();
    bool background = false;  // a run in which nothing else can happen does not wait for it
};

struct Timer {
    std::uint32_t id = 0;  // the process's own number, handed back in TimerFired
    Time delay;
    bool background = false;  // a run in which nothing else can happen does not wait for it
    NodeId node = NodeId::none();  // whose clock it is on: while that is paused, it fires only when the node goes on
};

// A provider acts on a node. One that is off stays down until the same logic switches it on, whatever fails or is repaired. The answer
// is a NodeChanged, if anything changes.
struct SwitchNode {
    enum class To : std::uint8_t { off, on, cordoned, open, lost };  // lost: down for good, as after a crash
    NodeId node;
    To to = To::off;
    Reason reason = Reason::none;
};

// Stop an activity: nothing more will be heard of it. A running compute or transfer is recorded as failed or lost.
struct Cancel {
    ActivityId id;
    Reason reason = Reason::none;
};

// Ends an attempt in the trace: it commits (Reason::none), is stopped, or has failed. The world is not told, and what the activity
// still says is not recorded.
struct Verdict {
    ActivityId id;
    Reason reason = Reason::none;
};

// A fact the process wants in the trace (ready, placed, refused, retry, data lost); its time is set by the loop.
struct Note {
    Record record;
};

using Effect = std::variant<Compute, Transfer, SendMessage, Timer, Cancel, Note, SwitchNode, Verdict>;

}  // namespace loom
