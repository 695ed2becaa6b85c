// Programs of ranks that are made from a few parameters.
#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

#include "core/base/function.h"
#include "core/base/rng.h"
#include "core/features/ranks/collectives/collective_names.h"
#include "core/features/ranks/model/rank_recorder.h"
#include "core/features/ranks/workload/rank_fields.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

constexpr double kMaxGeneratedRounds = 1e9;

ParamDef ranksParam() {
    return integerParam("ranks", "", 1, kMaxProgramRanks, "number of ranks; left out, the system chooses by the platform");
}

Result<SystemJob> generatedRankJob(const std::string& name, const Params& params, Function<void(RankRecorder&)> calls) {
    const auto ranks = params.has("ranks") ? std::optional(static_cast<std::uint32_t>(params.integer("ranks"))) : std::nullopt;
    return jobOfForm(std::make_shared<const RankJob>(jobOfProgram(name, ranks, [calls = std::move(calls)](RankRecorder& mpi) {
        calls(mpi);
        return mpi.status();
    })));
}

void repeatCalls(RankRecorder& mpi, std::int64_t times, const Function<void()>& round) {
    if (times == 1) return round();
    mpi.repeat(static_cast<double>(times), [&] {
        round();
        return true;
    });
}

// Ranks on a grid that is as near to a cube as their number allows; the first axis counts fastest.
class RankGrid {
public:
    RankGrid(const RankRecorder& mpi, std::size_t axes, bool periodic) : rank_(mpi.rank()), periodic_(periodic) {
        const std::uint32_t size = mpi.size();
        std::uint32_t least = size + 3;  // the sum of the sides
        for (std::uint32_t z = 1; z * z * z <= size && (z == 1 || axes > 2); ++z)
            for (std::uint32_t y = z; size % z == 0 && z * y * y <= size && (y == 1 || axes > 1); ++y) {
                const std::uint32_t x = size / z / y;
                if (x * y * z != size || x + y + z >= least) continue;
                least = x + y + z;
                sides_ = {x, y, z};
            }
    }

    // `step` is 1 or -1.
    [[nodiscard]] double neighbour(std::size_t axis, std::int64_t step) const {
        std::int64_t stride = 1;
        for (std::size_t before = 0; before < axis; ++before) stride *= sides_[before];
        const std::int64_t side = sides_[axis], here = rank_ / stride % side, there = (here + step + side) % side;
        if (side == 1 || (there != here + step && !periodic_)) return MessageCall::kNobody;
        return static_cast<double>(rank_ + (there - here) * stride);
    }

private:
    std::int64_t rank_;
    bool periodic_;
    std::array<std::int64_t, 3> sides_{1, 1, 1};
};

class StencilRank {
public:
    StencilRank(RankRecorder& mpi, const Params& params, std::uint64_t seed)
        : mpi_(mpi),
          axes_(static_cast<std::size_t>(params.integer("dimensions"))),
          grid_(mpi, axes_, params.boolean("periodic")),
          bytes_(params.number("bytes")),
          overlapped_(params.text("exchange") == "overlapped"),
          steps_(params.integer("steps")),
          reduceEvery_(params.integer("reduce-every") > 0 ? params.integer("reduce-every") : steps_ + 1),
          saveEvery_(params.integer("save-every")) {
        const double share = mpi.rank() == mpi.size() / 2 ? 1 : RandomStream(seed, Purpose::rankProgram, mpi.rank()).uniform();
        seconds_ = params.number("compute") * (1 + params.number("imbalance") * share);
    }

    void record() {
        makeSteps_ = mpi_.stretch([this] { step(); });
        if (saveEvery_ == 0) return advance(0, steps_);
        const std::int64_t period = reduceEvery_ > steps_ ? saveEvery_ : std::lcm(saveEvery_, reduceEvery_);
        repeatCalls(mpi_, steps_ / period, [&] { advanceSaving(period); });
        advanceSaving(steps_ % period);
    }

private:
    // Advances from a step after which the ranks have both reduced and written a checkpoint.
    void advanceSaving(std::int64_t steps) {
        for (std::int64_t done = 0; done < steps && mpi_.status();) {
            const std::int64_t unreduced = std::min(steps - done, reduceEvery_ - 1 - done % reduceEvery_);
            const std::int64_t equalRounds = std::max<std::int64_t>(1, unreduced / saveEvery_);
            repeatCalls(mpi_, equalRounds, [&] {
                advance(done, std::min(saveEvery_, steps - done));
                if (done + saveEvery_ <= steps) mpi_.save();
            });
            done += equalRounds * saveEvery_;
        }
    }

    void advance(std::int64_t done, std::int64_t steps) {
        const auto plain = [&](std::int64_t count) { makeSteps_(static_cast<double>(count)); };
        const auto reducing = [&](std::int64_t count) {
            plain(count);
            mpi_.collective({.kind = CollectiveKind::allReduce, .bytes = sizeof(double)});
        };
        if (const std::int64_t due = reduceEvery_ - done % reduceEvery_; due < reduceEvery_ && due <= steps) {
            reducing(due);
            steps -= due;
        }
        repeatCalls(mpi_, steps / reduceEvery_, [&] { reducing(reduceEvery_); });
        plain(steps % reduceEvery_);
    }

    void step() {
        for (std::size_t face = 0; face < 2 * axes_; ++face) {
            const std::int64_t direction = face % 2 == 0 ? 1 : -1;
            const MessageCall out{grid_.neighbour(face / 2, direction), bytes_, static_cast<double>(face)};
            const MessageCall in{grid_.neighbour(face / 2, -direction), bytes_, static_cast<double>(face)};
            if (overlapped_) {
                mpi_.receive(in, CallStyle::immediate);
                mpi_.send(out, CallStyle::immediate);
            } else {
                mpi_.sendReceive(out, in);
            }
        }
        mpi_.computeFor(seconds_);
        mpi_.waitAll();
    }

    RankRecorder& mpi_;
    std::size_t axes_;
    RankGrid grid_;
    double bytes_;
    bool overlapped_;
    std::int64_t steps_, reduceEvery_, saveEvery_;
    double seconds_ = 0;
    Function<void(double)> makeSteps_;
};

Result<SystemJob> buildCollectiveJob(const std::string& name, const Params& params, const JobSources&) {
    Collective collective{*parseCollectiveKind(params.text("kind")), *parseCollectiveAlgorithm(params.text("algorithm")),
                          static_cast<std::uint32_t>(params.integer("root")),
                          static_cast<std::uint32_t>(params.integer("segments")), params.number("bytes")};
    if (collective.kind == CollectiveKind::barrier) collective.bytes = 0;
    const auto ranks = params.has("ranks") ? static_cast<std::uint32_t>(params.integer("ranks")) : kMaxProgramRanks;
    if (const Status sound = checkCollective(collective, ranks); !sound) return sound.error();
    const auto calls = [collective, times = params.integer("repeat"), seconds = params.number("compute")](RankRecorder& mpi) {
        repeatCalls(mpi, times, [&] {
            mpi.computeFor(seconds);
            mpi.collective(collective);
        });
    };
    return generatedRankJob(name, params, calls);
}

Result<SystemJob> buildPingPongJob(const std::string& name, const Params& params, const JobSources&) {
    return generatedRankJob(name, params, [params](RankRecorder& mpi) {
        const std::uint32_t half = mpi.size() / 2, rank = mpi.rank();
        if (rank >= 2 * half) return;
        const MessageCall ball{static_cast<double>(rank < half ? rank + half : rank - half), params.number("bytes")};
        repeatCalls(mpi, params.integer("repeat"), [&] {
            if (rank < half) mpi.send(ball);
            mpi.receive(ball);
            if (rank >= half) mpi.send(ball);
        });
    });
}

Result<SystemJob> buildStencilJob(const std::string& name, const Params& params, const JobSources& sources) {
    return generatedRankJob(name, params,
                            [params, seed = sources.seed](RankRecorder& mpi) { StencilRank(mpi, params, seed).record(); });
}

Result<SystemJob> buildWavefrontJob(const std::string& name, const Params& params, const JobSources&) {
    return generatedRankJob(name, params, [params](RankRecorder& mpi) {
        const RankGrid grid(mpi, 2, false);
        const auto sweep = [&](std::int64_t direction) {
            repeatCalls(mpi, params.integer("blocks"), [&] {
                for (const std::size_t axis : {0, 1}) mpi.receive({grid.neighbour(axis, -direction)});
                mpi.computeFor(params.number("compute"));
                for (const std::size_t axis : {0, 1}) mpi.send({grid.neighbour(axis, direction), params.number("bytes")});
            });
        };
        repeatCalls(mpi, params.integer("sweeps") / 2, [&] {
            sweep(1);
            sweep(-1);
        });
        if (params.integer("sweeps") % 2 == 1) sweep(1);
    });
}

RegistryEntry collectiveJobEntry() {
    return {"collective",
            "one collective operation of MPI on all ranks",
            "Thakur, Rabenseifner and Gropp, IJHPCA 2005",
            {choiceParam("kind", "all-reduce", collectiveKindNames(), "the operation"),
             choiceParam("algorithm", collectiveAlgorithmNames(), "its algorithm; the first leaves the choice to the library"),
             quantityParam("bytes", "1MB", Dimension::bytes, 0, 1e15, "size of the whole buffer, as nccl-tests count it"),
             ranksParam(), integerParam("root", "0", 0, kMaxProgramRanks - 1, "the root, where the operation has one"),
             integerParam("segments", "0", 0, kMaxSegments, "segments of a pipelined algorithm; 0: its own choice"),
             integerParam("repeat", "1", 1, kMaxGeneratedRounds, "how often the operation is made"),
             timeParam("compute", "0s", "time that each rank computes before each operation")}};
}

RegistryEntry pingPongJobEntry() {
    return {"ping-pong",
            "pairs of ranks send a message back and forth",
            "",
            {bytesParam("bytes", "1MB", "size of the message"),
             integerParam("ranks", "2", 2, kMaxProgramRanks, "number of ranks; those of the first half pair with the second"),
             integerParam("repeat", "10", 1, kMaxGeneratedRounds, "number of round trips")}};
}

RegistryEntry stencilJobEntry() {
    return {"stencil",
            "ranks on a grid exchange halos with their neighbours and compute, step by step",
            "",
            {ranksParam(), integerParam("dimensions", "2", 1, 3, "dimensions of the grid of ranks"),
             integerParam("steps", "10", 1, kMaxGeneratedRounds, "number of time steps"),
             timeParam("compute", "10ms", "time that a rank computes in a step"),
             bytesParam("bytes", "1MB", "size of the halo for one neighbour"),
             choiceParam("exchange", {"blocking", "overlapped"}, "halos go one after the other, or all while the rank computes"),
             booleanParam("periodic", true, "the grid wraps around at its edges"),
             integerParam("reduce-every", "0", 0, kMaxGeneratedRounds, "steps between all-reduces of one number; 0: none"),
             numberParam("imbalance", "0", 0, 1000, "share by which the middle rank computes longer; the others draw less"),
             integerParam("save-every", "0", 0, kMaxGeneratedRounds, "steps between checkpoints; 0: none")}};
}

RegistryEntry wavefrontJobEntry() {
    return {"wavefront",
            "sweeps from corner to corner of a grid of ranks, pipelined in blocks",
            "",
            {ranksParam(), integerParam("sweeps", "2", 1, kMaxGeneratedRounds, "number of sweeps, there and back in turn"),
             integerParam("blocks", "8", 1, kMaxGeneratedRounds, "blocks of a rank in a sweep"),
             timeParam("compute", "5ms", "time that a rank computes for a block"),
             bytesParam("bytes", "10kB", "size of the edge of a block")}};
}

}  // namespace

std::vector<Generator> rankGenerators() {
    return {{.entry = collectiveJobEntry(), .buildJob = buildCollectiveJob, .defaults = rankJobDefaults()},
            {.entry = pingPongJobEntry(), .buildJob = buildPingPongJob, .defaults = rankJobDefaults()},
            {.entry = stencilJobEntry(), .buildJob = buildStencilJob, .defaults = rankJobDefaults()},
            {.entry = wavefrontJobEntry(), .buildJob = buildWavefrontJob, .defaults = rankJobDefaults()}};
}

}  // namespace loom
