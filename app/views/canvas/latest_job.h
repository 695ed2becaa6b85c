// Work of which only the newest request matters: layouts and layers while a person zooms.
#pragma once

#include <memory>
#include <optional>

#include "app/views/canvas/latest_work.h"
#include "core/base/function.h"

namespace loom {

// GUI thread only; runs at most one piece of work in a pool thread and keeps the newest of those asked for meanwhile.
// Results arrive on the GUI thread through `deliver`; those of cancelled work are dropped.
template <class Result>
class LatestJob {
public:
    using Work = Function<Result(const Progress*)>;

    explicit LatestJob(Function<void(Result)> deliver) : deliver_(std::move(deliver)) {}

    // `abandon`: what runs now is of no use any more.
    void request(Work work, bool abandon) {
        // std::make_unique would instantiate another std::unique_ptr for each Result.
        latest_.request(std::unique_ptr<LatestWork::Piece>(new Piece(std::move(work), *this)), abandon);
    }
    [[nodiscard]] bool busy() const { return latest_.busy(); }
    // Blocks until nothing is left to do, results delivered; for pictures and tests.
    void wait() { latest_.wait(); }

private:
    struct Piece final : LatestWork::Piece {
        Piece(Work asked, LatestJob& owner) : work(std::move(asked)), job(owner) {}
        void compute(const Progress& progress) override {
            result.emplace(work(&progress));
            work = nullptr;  // what it holds may be large, and is freed in the pool thread
        }
        void deliver() override { job.deliver_(std::move(*result)); }

        Work work;
        LatestJob& job;
        std::optional<Result> result;
    };

    Function<void(Result)> deliver_;
    LatestWork latest_;
};

}  // namespace loom
