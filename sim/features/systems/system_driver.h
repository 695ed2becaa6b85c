// The master of a system: it decides what runs where, and what becomes of it when something fails.
#pragma once

#include "core/base/id.h"
#include "core/base/message.h"
#include "core/base/time.h"
#include "core/model/record/record.h"

namespace loom {

class SystemRuntime;

using AttemptId = Id<struct AttemptTag>;  // numbered from 0 in the order they begin; never used twice in a run

// Acts through its SystemRuntime, from these calls and from the continuations that it has given to it.
class SystemDriver {
public:
    virtual ~SystemDriver() = default;
    virtual void start() = 0;
    // Called at the end of every instant, so it must cost nothing while nothing has changed.
    virtual void schedule() = 0;
    // Called at once after an error of the task, or directly before nodeLost(). Not called for attempts that the driver ends
    // itself.
    virtual void attemptFailed(AttemptId attempt, Reason reason) = 0;
    // The node has been silent for expiry(), is back after a crash, or was taken away with notice. All that it held is gone.
    virtual void nodeLost(NodeId node, Reason reason) = 0;
    // A lost node is back, empty. Nodes that an autoscaler has not ordered yet are lost at time 0.
    virtual void nodeJoined(NodeId node) = 0;
    // What was on its first disk is gone. The node lives, and so do its attempts and its memory.
    virtual void diskLost(NodeId node) = 0;
    // How long a node is silent before it is declared dead.
    [[nodiscard]] virtual Time expiry() const = 0;
    // The expiry of a paused node, which refuses no connection.
    [[nodiscard]] virtual Time pauseExpiry() const { return expiry(); }
    // Who waits for what, as a sentence: asked when nothing can happen any more.
    [[nodiscard]] virtual Message waitsFor() const = 0;
};

}  // namespace loom
