// The invariants of a split training, beside those of the gang:
// - "pipeline": a pass begins after the pass that makes its input has, and in every whole step each micro-batch goes once forward
//   and once backward through every chunk;
// - "memory": no GPU holds more activations than its memory was planned for.
#include <algorithm>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/ranks/gang/gang_rules.h"
#include "core/features/training/megatron/megatron_messages.h"
#include "core/features/training/megatron/megatron_plan.h"

namespace loom {

namespace {

class MegatronRules final : public GangRules {
public:
    explicit MegatronRules(const MegatronPlan& plan)
        : GangRules(plan),
          megatron_(plan),
          pipelines_(plan.isFolded() ? 1 : plan.stageSize()),
          passed_(std::size_t{pipelines_} * plan.shape.microBatches),
          held_(plan.ranks()) {}

    void read(std::size_t index, const Record& record) override {
        GangRules::read(index, record);
        if (record.kind != RecordKind::ruleApplied) return;
        const auto is = [&](auto rule) { return record.extra == static_cast<std::uint16_t>(rule); };
        if (is(MegatronRule::forwardPass) || is(MegatronRule::backwardPass))
            pass(index, record.subject, is(MegatronRule::backwardPass));
        if (is(GangRule::sampleEnds) && ranges::any_of(passed_, [this](std::uint32_t each) { return each != 2 * pieces(); }))
            breaches.push_back({index, "pipeline", "a step ends before every micro-batch has gone forward and backward"});
        if (!is(GangRule::sampleBegins)) return;
        std::ranges::fill(passed_, 0);
        std::ranges::fill(held_, 0);
    }

private:
    [[nodiscard]] std::uint32_t pieces() const { return megatron_.shape.stages * megatron_.shape.chunks; }

    void pass(std::size_t index, std::uint32_t rank, bool backward) {
        const auto blame = [&](const char* rule, const char* what) {
            breaches.push_back({index, rule, "rank " + std::to_string(rank) + what});
        };
        const PipelineShape& shape = megatron_.shape;
        const double microBatch = amounts_[0], chunk = amounts_[1];
        if (rank >= held_.size() || !megatron_.isShown(rank) || !(microBatch >= 0 && microBatch < shape.microBatches) ||
            !(chunk >= 0 && chunk < shape.chunks))
            return blame("pipeline", " takes a pass that the step does not have");
        const std::uint32_t piece = static_cast<std::uint32_t>(chunk) * shape.stages + megatron_.stageOf(rank);
        std::uint32_t& passed = passed_[static_cast<std::size_t>(microBatch) * pipelines_ + rank % megatron_.stageSize()];
        if (passed++ != (backward ? 2 * pieces() - 1 - piece : piece))
            blame("pipeline", " takes a pass whose input has not been made");
        held_[rank] += backward ? -1 : 1;
        if (std::cmp_greater(held_[rank], maxChunksHeld(shape, 0)))
            blame("memory", " holds more activations than were planned for");
    }

    const MegatronPlan& megatron_;
    std::uint32_t pipelines_;            // pipelines that are simulated
    std::vector<std::uint32_t> passed_;  // passes of this step, by micro-batch and pipeline
    std::vector<std::int64_t> held_;     // by rank
};

}  // namespace

std::unique_ptr<RuleFold> makeMegatronRules(const MegatronPlan& plan) { return std::make_unique<MegatronRules>(plan); }

}  // namespace loom
