// What a world tells logic. Plain data.
#pragma once

#include <concepts>
#include <variant>

#include "core/base/id.h"
#include "core/base/time.h"
#include "core/model/record/record.h"

namespace loom {

// `corrupt`: what the attempt has computed is wrong, and unlike any other wrong result; said from the end of its work on.
struct ComputeDone { ActivityId id; bool corrupt = false; };
struct ComputeFailed { ActivityId id; Reason reason = Reason::none; };
struct Arrived { ActivityId id; bool corrupt = false; };                // a transfer is complete
// A transfer broke off. `cutOff` is the end of it that will never reach most other nodes again, if there is one.
struct Lost { ActivityId id; Reason reason = Reason::none; NodeId cutOff = NodeId::none(); };
struct Received { LogicId from; std::uint64_t payload = 0; };         // a message
struct Unreceived { std::uint64_t payload = 0; Reason reason = Reason::none; };  // a message that was lost, to who should get it
struct TimerFired { std::uint32_t id = 0; };
struct NodeChanged {
    enum class What : std::uint8_t {
        life,    // it goes down, after its activities failed, or comes up
        cordon,  // it takes no new tasks, or does again; what runs there goes on
        spare,   // while switched off it breaks or is repaired: only for who switched it off
        // The node's life is not touched by the following.
        pause,   // it stands still, or goes on (`up`); the world holds back what it would do. No scheduler may act on this
        disk,    // `disk` has failed with all it held, or an empty one has taken its place (`up`)
        gone,    // it is down already, and now it will never be repaired
        rot,     // something on `disk` has become wrong, unnoticed: of n things there, number `draw` * n / 2^32
    };
    NodeId node;
    bool up = true;
    Reason reason = Reason::none;
    What what = What::life;
    bool forGood = false;    // life: it goes down, and no repair is due
    std::uint16_t disk = 0;  // of NodeInfo::disks; a node that states none has one
    std::uint32_t draw = 0;
};
struct NodeSpeedChanged { NodeId node; double factor = 1; };                       // of nominal speed
struct LinkChanged {
    enum class What : std::uint8_t { down, up, rate, latency };
    LinkId link;
    What what = What::up;
    Reason reason = Reason::none;  // of being down
    double value = 0;              // rate: of nominal bandwidth; latency: s
};

// The failure plan's partition of this number begins or ends.
struct PartitionChanged { std::uint32_t partition = 0; bool began = true; };

using Event = std::variant<ComputeDone, ComputeFailed, Arrived, Lost, Received, Unreceived, TimerFired, NodeChanged, NodeSpeedChanged,
                           LinkChanged, PartitionChanged>;  // up to 11 std::visit is a switch in libstdc++

// The activity that an event or an effect is about; null where there is none.
template <class Happening>
ActivityId* activityOf(Happening& happening) {
    return std::visit(
        [](auto& each) -> ActivityId* {
            if constexpr (requires { { each.id } -> std::same_as<ActivityId&>; })
                return &each.id;
            else
                return nullptr;
        },
        happening);
}

// An event and the process it is for.
struct Delivery {
    LogicId to;
    Event event;
};

}  // namespace loom
