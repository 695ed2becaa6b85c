// How fast the GPUs of a split training and the links between them are now, on the nodes that its ranks have.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/features/training/megatron/megatron_plan.h"
#include "sim/features/ranks/gang/gang.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Between which ranks of a stage bytes move. Copies form a ring inside a server that has several, and one with their like in the
// others.
enum class StageTraffic : std::uint8_t { tensor, context, expert, copies, distantCopies, forward, backward };
inline constexpr std::size_t kStageTraffics = static_cast<std::size_t>(StageTraffic::backward) + 1;

// Its arguments must outlive it.
class MegatronConditions {
public:
    // The bottleneck of the messages that all ranks of a stage send at once.
    struct Bottleneck {
        double secondsPerByte = 0;  // of each message; infinite: a link is cut
        NodeId from = {}, to = {};  // the ends of one message that passes the bottleneck
    };

    MegatronConditions(const SystemRuntime& runtime, const MegatronPlan& plan, const Gang& gang);

    // Follows the runtime; with `withPlacement` also the nodes of the ranks, all of which have one.
    void refresh(bool withPlacement);
    // The rank that `rank` sends to: the next of a ring, or its peer in a neighbouring stage.
    [[nodiscard]] std::uint32_t peer(std::uint32_t rank, StageTraffic traffic) const;
    // Ranks compute in step with those of their tensor, context and expert groups; in a folded plan, with all of their stage.
    [[nodiscard]] std::uint32_t teamOf(std::uint32_t rank) const { return rank / teamSize_; }
    // The speed of the slowest GPU of its team, over the plan's speed.
    [[nodiscard]] double speed(std::uint32_t rank) const { return now_.speeds[teamOf(rank)]; }
    [[nodiscard]] const Bottleneck& bottleneck(std::uint32_t stage, StageTraffic traffic) const {
        return now_.stages[stage][static_cast<std::size_t>(traffic)];
    }
    // How many times as long the traffic takes as on the plan's nodes with sound links; 1 where it is cut.
    [[nodiscard]] double slowness(std::uint32_t stage, StageTraffic traffic) const;
    // Traffic of the stage that meets a cut link.
    [[nodiscard]] std::optional<Bottleneck> cut(std::uint32_t stage) const;

    void remember() { remembered_ = now_; }
    [[nodiscard]] bool areAsRemembered() const;

private:
    using Stage = std::array<Bottleneck, kStageTraffics>;
    struct State {
        std::vector<double> speeds;  // by team
        std::vector<Stage> stages;
        bool parted = false;
    };
    struct LinkUse {
        std::uint32_t messages = 0, sender = 0;         // while a bottleneck is looked for
        std::uint32_t firstStage = ~0U, lastStage = 0;  // the range of stages whose traffic has ever used the link
    };

    [[nodiscard]] bool exists(std::uint32_t stage, StageTraffic traffic) const;
    Bottleneck measure(std::uint32_t stage, StageTraffic traffic, bool sound);
    Stage measureStage(std::uint32_t stage, bool sound);
    void measureSpeeds();

    const SystemRuntime& runtime_;
    const MegatronPlan& plan_;
    const Gang& gang_;
    std::uint32_t teamSize_;
    std::uint32_t nearCopies_;   // data-parallel copies in one server
    std::vector<NodeId> nodes_;  // by rank
    std::vector<LinkUse> links_;
    std::vector<Stage> planned_;
    State now_, remembered_;
    std::uint64_t speedChanges_ = 0, linkChanges_ = 0;
};

}  // namespace loom
