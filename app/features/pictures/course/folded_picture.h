// A picture whose state is a fold over the records up to the cursor.
#pragma once

#include <memory>
#include <utility>

#include "app/features/pictures/course/picture_kinds.h"
#include "core/results/trace/record_fits.h"

namespace loom::picture {

// A State is made from the run, and has fold(record), scale(now), draw(out, now, scale) and table(now), and may have
// takeGoalsOf(file). It gets only records whose ids are in range, and `now` never passes the end of the trace. Playing reads each
// record once; a step back starts again.
template <class State>
class FoldedPicture final : public RunPicture {
public:
    explicit FoldedPicture(RunPtr run) : run_(std::move(run)) {}
    static std::unique_ptr<RunPicture> make(RunPtr run) { return std::make_unique<FoldedPicture>(std::move(run)); }

    void draw(Drawing& out, Time cursor) override {
        const Time now = seek(cursor);
        PictureScale scale = state_->scale(now);
        widenScale(scale, least_);
        state_->draw(out, now, scale);
    }
    [[nodiscard]] PictureScale scaleAt(Time cursor) override {
        const Time now = seek(cursor);
        return state_->scale(now);
    }
    void setLeastScale(const PictureScale& scale) override { least_ = scale; }
    void takeGoalsOf(const ScenarioFile& file) override {
        goals_ = &file;
        state_.reset();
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
            if constexpr (requires { state_->takeGoalsOf(*goals_); })
                if (goals_ != nullptr) state_->takeGoalsOf(*goals_);
            read_ = 0;
        }
        for (const RecordBounds bounds(*run_->scenario->graph, *run_->scenario->platform); read_ < end; ++read_)
            if (bounds.fit(trace[read_])) state_->fold(trace[read_]);
        return now;
    }

    RunPtr run_;
    const ScenarioFile* goals_ = nullptr;
    PictureScale least_;
    std::unique_ptr<State> state_;
    std::size_t read_ = 0;
};

}  // namespace loom::picture
