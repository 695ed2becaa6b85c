#include "core/features/training/data_parallel/step_program.h"

#include <algorithm>
#include <utility>

#include "core/features/ranks/collectives/collective_formula.h"
#include "core/model/laws/training.h"

namespace loom {

namespace {

// Flows and stretches of computing in one step, beyond which neighbouring parts are merged.
constexpr double kMaxPartsOfStep = 60'000;

// A share of the weights that travels at once. It stands for so many calls.
struct ModelPart {
    double share = 0, calls = 0;
};

class StepWriter {
public:
    StepWriter(const ReplicaCosts& costs, const DataParallelSettings& settings, const CollectiveGroup& group)
        : costs_(costs), settings_(settings), group_(group) {}

    // `flowsOfPart` is what a part costs the simulation.
    void cut(Bucketing bucketing, double flowsOfPart) {
        std::vector<double> sizes(bucketing == Bucketing::layer ? costs_.layers : 1, 1.0);
        double whole = static_cast<double>(sizes.size());
        if (bucketing == Bucketing::size && costs_.bytes > 0) {
            sizes = laws::gradientBuckets(costs_.bytes, settings_.firstBucket, settings_.bucket);
            whole = costs_.bytes;
        }
        const auto most = static_cast<std::size_t>(std::clamp(kMaxPartsOfStep / flowsOfPart, 8.0, 1024.0));
        parts_.resize(std::min(most, sizes.size()));
        for (std::size_t index = 0; index < sizes.size(); ++index) {
            ModelPart& part = parts_[index * parts_.size() / sizes.size()];
            part.share += sizes[index] / whole;
            ++part.calls;
        }
        program_.buckets = static_cast<std::uint32_t>(sizes.size());
        program_.merged = parts_.size() < sizes.size();
    }

    // Passes that exchange nothing.
    void accumulate(double passes) {
        if (passes > 0) compute(AttemptPhase::computing, (costs_.forward + costs_.backward) * passes);
    }

    // Adds `passes` passes as one, whose gradients travel bucket by bucket.
    void bucketedPass(CollectiveKind kind, double passes) {
        if (passes == 0) return;
        compute(AttemptPhase::forward, costs_.forward * passes);
        if (!settings_.overlaps) compute(AttemptPhase::backward, costs_.backward * passes);
        for (const ModelPart& part : parts_) {
            if (settings_.overlaps) compute(AttemptPhase::backward, costs_.backward * passes * part.share);
            release(kind, FlowPurpose::gradients, {part.share * passes, part.calls * passes});
        }
        needAll();
    }

    // FSDP: the weights of a part are gathered before each of its passes, while the part before it computes.
    void shardedPass(double passes) {
        if (passes == 0) return;
        for (const AttemptPhase phase : {AttemptPhase::forward, AttemptPhase::backward}) {
            const auto partAt = [&](std::size_t index) {
                const ModelPart& part = parts_[phase == AttemptPhase::forward ? index : parts_.size() - 1 - index];
                return ModelPart{part.share * passes, part.calls * passes};
            };
            for (std::size_t index = 0; index < parts_.size(); ++index) {
                if (index == 0 || !settings_.overlaps) gather(partAt(index));
                needs_ = gathered_;
                if (index + 1 < parts_.size() && settings_.overlaps) gather(partAt(index + 1));
                compute(phase, (phase == AttemptPhase::forward ? costs_.forward : costs_.backward) * partAt(index).share);
                if (phase == AttemptPhase::backward)
                    release(CollectiveKind::reduceScatter, FlowPurpose::gradients, partAt(index));
            }
        }
        needAll();
    }

    void moveWeights(CollectiveKind kind) {
        release(kind, FlowPurpose::weights, {1, 1});
        needAll();
    }

    void update(double seconds) { program_.segments.push_back({AttemptPhase::updating, 0, seconds, released(), needs_}); }

    [[nodiscard]] StepProgram finish() {
        update(0);
        return std::move(program_);
    }

private:
    [[nodiscard]] std::uint32_t released() const { return static_cast<std::uint32_t>(program_.exchanges.size()); }
    void needAll() { needs_ = released(); }

    // `perSample` is s of one pass if that took all the worker's samples.
    void compute(AttemptPhase phase, double perSample) {
        program_.segments.push_back({phase, perSample / costs_.passes, 0, released(), needs_});
    }

    void gather(ModelPart part) {
        release(CollectiveKind::allGather, FlowPurpose::weights, part);
        gathered_ = released();
    }

    void release(CollectiveKind kind, FlowPurpose purpose, ModelPart part) {
        StepExchange exchange{{.kind = kind, .bytes = costs_.bytes * part.share}, purpose};
        Collective& collective = exchange.collective;
        // Inside a team nothing is compressed: its first worker does that before it pushes.
        if (purpose == FlowPurpose::gradients && !settings_.servers && group_.size() > 1) {
            if (settings_.codecRate > 0) exchange.costs.start = collective.bytes / settings_.codecRate;
            collective.bytes /= settings_.compression;
        }
        if (serves(settings_.algorithm, kind)) collective.algorithm = settings_.algorithm;
        const double bytes = std::exchange(collective.bytes, collective.bytes / part.calls);
        collective = chooseCollective(collective, settings_.library, group_).collective;
        if (part.calls > 1) {
            collective.bytes = 0;
            exchange.costs.start += (part.calls - 1) * collectiveFormula(collective, group_).seconds;
        }
        collective.bytes = bytes;
        program_.exchanges.push_back(exchange);
    }

    const ReplicaCosts& costs_;
    const DataParallelSettings& settings_;
    const CollectiveGroup& group_;
    std::vector<ModelPart> parts_;
    StepProgram program_;
    std::uint32_t needs_ = 0, gathered_ = 0;
};

}  // namespace

// The passes before the last one are written as one, which takes as long and moves as much as all of them.
StepProgram ddpProgram(const ReplicaCosts& costs, const DataParallelSettings& settings, const CollectiveGroup& group) {
    StepWriter writer(costs, settings, group);
    const double earlier = costs.passes - 1, workers = group.size();
    if (costs.zero == 3) {
        writer.cut(settings.bucketing == Bucketing::single ? Bucketing::single : Bucketing::layer, 6 * workers);
        writer.shardedPass(earlier);
        writer.shardedPass(1);
    } else {
        const CollectiveKind kind = costs.zero == 0 ? CollectiveKind::allReduce : CollectiveKind::reduceScatter;
        writer.cut(settings.bucketing, 3 * workers);
        if (costs.zero == 2)
            writer.bucketedPass(kind, earlier);
        else
            writer.accumulate(earlier);
        writer.bucketedPass(kind, 1);
    }
    writer.update(costs.zero == 0 ? costs.update : costs.update / workers);
    if (costs.zero == 1 || costs.zero == 2) writer.moveWeights(CollectiveKind::allGather);
    return writer.finish();
}

StepProgram teamProgram(const ReplicaCosts& costs, const DataParallelSettings& settings, const CollectiveGroup& group,
                        double flowsOfBucket) {
    StepWriter writer(costs, settings, group);
    writer.cut(settings.bucketing, flowsOfBucket);
    writer.moveWeights(CollectiveKind::broadcast);
    writer.accumulate(costs.passes - 1);
    writer.bucketedPass(CollectiveKind::reduce, 1);
    return writer.finish();
}

StepLaw::StepLaw(const StepProgram& program, const CollectiveGroup& group) : segments_(program.segments) {
    for (const StepExchange& exchange : program.exchanges) {
        const CollectiveFormula formula = collectiveFormula(exchange.collective, group, exchange.costs);
        seconds_.push_back(group.size() > 1 ? formula.seconds : 0);
        exact_ = exact_ && formula.fit == FormulaFit::exact;
    }
}

StepLaw::Times StepLaw::times(double load) const {
    Times times;
    for (const StepSegment& segment : segments_) {
        while (times.ends.size() < segment.releases) {
            times.ready.push_back(times.end);
            times.ends.push_back(std::max(times.end, times.ends.empty() ? 0 : times.ends.back()) + seconds_[times.ends.size()]);
        }
        if (segment.needs > 0) times.end = std::max(times.end, times.ends[segment.needs - 1]);
        times.end += segment.seconds(load);
        times.computing += segment.seconds(load);
    }
    return times;
}

}  // namespace loom
