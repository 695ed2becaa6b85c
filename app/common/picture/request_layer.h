// What a feature draws of the requests of a service, which pass through its cluster in place of tasks.
#pragma once

#include "app/common/picture/drawing.h"

namespace loom::picture {

struct ClusterFrame;

class RequestLayer {
public:
    virtual ~RequestLayer() = default;
    // The other functions draw this moment. The first `records` of the trace may be read.
    virtual void seek(Time now, std::size_t records) = 0;

    // Fills the title and the body of the queue's box.
    virtual void drawQueue(const ClusterFrame& frame, Rect title, const Rect& body) const = 0;
    // Draws those that the node works on.
    virtual void drawBatch(const ClusterFrame& frame, NodeId node, const Rect& room) const = 0;
    // Draws those that have just left the queue on their way to a node.
    virtual void drawAdmissions(const ClusterFrame& frame) const = 0;
};

}  // namespace loom::picture
