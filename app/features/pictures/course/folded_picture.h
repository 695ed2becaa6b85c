// A picture whose state is a fold over the records up to the cursor.
#pragma once

#include <memory>
#include <utility>

#include "app/common/picture/run_picture.h"
#include "core/results/trace/record_fits.h"

namespace loom::picture {

// A State is made from the run, and has fold(record), draw(out, now) and table(now). It gets only records whose ids are in range,
// and `now` never passes the end of the trace. Playing reads each record once; a step back starts again.
template <class State>
class FoldedPicture final : public RunPicture {
public:
    explicit FoldedPicture(RunPtr run) : run_(std::move(run)) {}
    static std::unique_ptr<RunPicture> make(RunPtr run) { return std::make_unique<FoldedPicture>(std::move(run)); }

    void draw(Drawing& out, Time cursor) override {
        const Time now = seek(cursor);
        state_->draw(out, now);
    }
    [[nodiscard]] ReportTable table(Time cursor) override {
        const Time now = seek(cursor);
        return state_->table(now);
    }

private:
    Time seek(Time cursor) {
        const Trace& trace = *run_->trace;
        const Time now = cursor < trace.end() ? cursor : trace.end();
        const std::size_t end = trace.upperBound(now);
        if (!state_ || end < read_) {
            state_ = std::make_unique<State>(*run_);
            read_ = 0;
        }
        for (const RecordBounds bounds(*run_->scenario->graph, *run_->scenario->platform); read_ < end; ++read_)
            if (bounds.fit(trace[read_])) state_->fold(trace[read_]);
        return now;
    }

    RunPtr run_;
    std::unique_ptr<State> state_;
    std::size_t read_ = 0;
};

}  // namespace loom::picture
