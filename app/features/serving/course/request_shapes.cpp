#include "app/features/serving/course/request_shapes.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <span>
#include <utility>

#include "app/common/picture/cluster_frame.h"
#include "core/base/ranges.h"
#include "core/features/serving/system/serving_history.h"
#include "core/features/serving/system/serving_plan.h"

namespace loom::picture {

namespace {

// The colours resemble those of the view Requests.
Ink inkOfRequest(RequestPhase phase) {
    return std::array{Ink::ready, seriesInk(1), Ink::transfer, Ink::done, Ink::retry}.at(static_cast<std::size_t>(phase));
}

// The squares shrink until all have room, and those beyond the smallest size are left out.
void drawRequestSquares(Drawing& out, const Rect& room, const std::vector<RequestSpan>& requests) {
    constexpr double kSmallest = 3;  // pixels
    if (room.w < kSmallest || room.h < kSmallest) return;
    const auto fitting = [&](double side) {
        return static_cast<std::size_t>(std::floor(room.w / side) * std::floor(room.h / side));
    };
    double side = std::min(0.8 * out.lineHeight(), room.h);
    while (side > kSmallest && fitting(side) < requests.size()) side = std::max(kSmallest, 0.8 * side);
    const auto columns = static_cast<std::size_t>(room.w / side);
    for (std::size_t i = 0, count = std::min(requests.size(), fitting(side)); i < count; ++i) {
        const std::size_t row = i / columns;
        const Rect cell{room.x + side * static_cast<double>(i % columns), room.y + side * static_cast<double>(row), side, side};
        out.box(cell.inset(side / 10, side / 10), {inkOfRequest(requests[i].phase)});
    }
}

class RequestShapes final : public RequestLayer {
public:
    RequestShapes(const Run& run, const ServingPlan& plan)
        : run_(run), plan_(plan), history_(plan), replicaOf_(run.scenario->platform->nodeCount(), Record::kNone) {
        for (std::uint32_t replica = 0; replica < plan.replicas.size(); ++replica)
            for (const NodeId node : plan.replicas[replica]) replicaOf_[node.index()] = replica;
    }

    void seek(Time now, std::size_t records) override {
        for (; read_ < records; ++read_) history_.read(read_, (*run_.trace)[read_]);
        waiting_.clear();
        batches_.assign(plan_.replicas.size(), {});
        if (std::exchange(now_, now) > now) ended_ = 0;
        while (ended_ < history_.spans.size() && history_.spans[ended_].end <= now.seconds()) ++ended_;
        for (const RequestSpan& span : std::span(history_.spans).subspan(ended_)) {
            if (span.begin > now.seconds()) break;
            if (span.end <= now.seconds()) continue;
            const bool waits = span.phase == RequestPhase::queued || span.phase == RequestPhase::preempted;
            (waits || span.replica >= batches_.size() ? waiting_ : batches_[span.replica]).push_back(span);
        }
    }

    void drawQueue(const ClusterFrame& frame, Rect title, const Rect& body) const override {
        Drawing& out = frame.out;
        const double line = frame.line();
        const std::string name = out.say(Message("%1 %plural{request waits|requests wait}1", {waiting_.size()}));
        out.text(title.takeLeft(std::min(title.w, out.widthOf(name, true) + 0.5 * line)), name, {.bold = true});
        const auto explain = [&](const Text& text, RequestPhase phase) {
            const double width = out.widthOf(out.say(text)) + 0.7 * line;
            if (title.w < width + line) return;
            out.text(title.takeRight(width), text, {Ink::muted});
            out.box(Rect::around(title.takeRight(line).centre(), 0.64 * line, 0.64 * line), {inkOfRequest(phase)});
        };
        if (plan_.hasTokens()) explain(Text("decode", "request"), RequestPhase::decode);
        explain(plan_.hasTokens() ? Text("prefill", "request") : Text("in a batch", "request"), RequestPhase::prefill);
        drawRequestSquares(out, body, waiting_);
    }

    // All nodes of a replica work on each of its requests.
    void drawBatch(const ClusterFrame& frame, NodeId node, const Rect& room) const override {
        if (const std::uint32_t replica = replicaOf_[node.index()]; replica != Record::kNone)
            drawRequestSquares(frame.out, room, batches_[replica]);
    }

    // An admission takes no time in the run, so the request glides to its replica just afterwards.
    void drawAdmissions(const ClusterFrame& frame) const override {
        constexpr double kGlideSeconds = 0.35;  // of playback
        constexpr int kMaxGliding = 40;
        const Rect& queue = frame.layout.queue();
        const double now = frame.now().seconds(), since = frame.pace.after(frame.now(), -kGlideSeconds).seconds();
        auto span = ranges::lower_bound(history_.spans, now, {}, &RequestSpan::begin);
        for (int gliding = 0; span != history_.spans.begin() && (--span)->begin > since && gliding < kMaxGliding;) {
            if (span->phase != RequestPhase::prefill || span->replica >= batches_.size()) continue;
            const Rect& node = frame.layout.box(plan_.replicas[span->replica].front().value);
            const Point from{queue.x + frame.line(), queue.bottom()}, to{node.centre().x, node.y};
            const Point place = from + (to - from) * ((now - span->begin) / (now - since));
            const Rect square = Rect::around(place, 0.64 * frame.line(), 0.64 * frame.line());
            if (frame.out.isFree(square)) frame.out.box(square, {inkOfRequest(span->phase)});
            ++gliding;
        }
    }

private:
    const Run& run_;
    const ServingPlan& plan_;
    ServingHistory history_;
    std::size_t read_ = 0;
    Time now_ = Time::zero();
    std::size_t ended_ = 0;                 // so many of the first spans are over at that time
    std::vector<std::uint32_t> replicaOf_;  // by node
    std::vector<RequestSpan> waiting_;
    std::vector<std::vector<RequestSpan>> batches_;  // by replica
};

}  // namespace

std::unique_ptr<RequestLayer> makeRequestShapes(const Run& run) {
    const ServingPlan* plan = servingPlanIn(*run.scenario);
    return plan != nullptr ? std::make_unique<RequestShapes>(run, *plan) : nullptr;
}

}  // namespace loom::picture
