#include "core/systems/system_messages.h"

namespace loom {

namespace {

constexpr TitledKey kNoTitledKey;

constexpr std::array<TitledKey, kAttemptPhases> kAttemptPhaseTexts{{
    {"starting", Text("starting")},
    {"reading", Text("reading input")},
    {"fetching", Text("fetching")},
    {"computing", Text("computing")},
    {"combining", Text("combining")},
    {"spilling", Text("spilling")},
    {"merging", Text("merging")},
    {"writing", Text("writing map output")},
    {"storing", Text("storing output")},
    {"sending", Text("sending")},
    {"waiting", Text("waiting")},
    {"saving", Text("saving")},
    {"loading", Text("loading")},
    {"receiving", Text("receiving")},
    {"lateSender", Text("waiting for a late sender")},
    {"lateReceiver", Text("waiting for a late receiver")},
    {"collective", Text("in a collective")},
    {"forward", Text("forward pass")},
    {"backward", Text("backward pass")},
    {"updating", Text("updating weights")},
    {"repeating", Text("repeating equal steps")},
    {"restarting", Text("restarting")},
    {"queueing", Text("queueing")},
    {"calibrating", Text("waiting for calibration")},
    {"sampling", Text("running shots")},
    {"settingUp", Text("setting up")},
    {"copyingIn", Text("copying to device")},
    {"kernel", Text("computing on device")},
    {"copyingOut", Text("copying to host")},
}};

constexpr std::array<TitledKey, kFlowPurposes> kFlowPurposeTexts{{
    {"input", Text("input")},
    {"mapOutput", Text("map output")},
    {"shuffle", Text("shuffle")},
    {"spill", Text("spilled")},
    {"unspill", Text("read back")},
    {"output", Text("output")},
    {"replica", Text("replicas")},
    {"cache", Text("cached partitions")},
    {"broadcast", Text("broadcast")},
    {"result", Text("results")},
    {"object", Text("objects")},
    {"messages", Text("messages")},
    {.name = "savePoint", .title = Text("checkpoints", "systems"), .released = "save points"},
    {"restore", Text("restored")},
    {"messageLog", Text("message log")},
    {"collective", Text("collectives", "systems")},
    {"gradients", Text("gradients", "systems")},
    {"weights", Text("weights", "systems")},
    {"activations", Text("activations")},
}};

}  // namespace

const TitledKey& attemptPhaseText(AttemptPhase phase) {
    const auto index = static_cast<std::size_t>(phase);
    return index < kAttemptPhases ? kAttemptPhaseTexts[index] : kNoTitledKey;
}

const TitledKey& flowPurposeText(FlowPurpose purpose) {
    const auto index = static_cast<std::size_t>(purpose);
    return index < kFlowPurposes ? kFlowPurposeTexts[index] : kNoTitledKey;
}

}  // namespace loom
