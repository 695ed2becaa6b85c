// What keeps files for the nodes of a simulated run: a file system, or an object store.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/logic/hosting/store_port.h"
#include "sim/loop/logic.h"

namespace loom {

// A node reads or writes one whole file.
struct StoreRequest {
    std::uint32_t id = 0;    // small; used again once the request has ended or was cancelled
    std::uint32_t file = 0;  // index in StorageLayout::files
    NodeId client;
};

// Receives the results of requests. The store may call it from any function that has a context, including read() and write().
class StoreListener {
public:
    virtual ~StoreListener() = default;
    // A read gets its bytes from this node from now on; the client itself where they come from no node. At least once a read.
    virtual void serving(std::uint32_t request, NodeId from, Context& context) = 0;
    // The read has received corrupt data without noticing.
    virtual void spoiled(std::uint32_t /*request*/) {}
    virtual void done(std::uint32_t request, Context& context) = 0;
    // A read ends without its file. With an empty `why` the file is away or lost, and is asked for again once it is readable;
    // else, and for a write, the run fails with that sentence.
    virtual void failed(std::uint32_t request, const Message& why, Context& context) = 0;
    // Store::state() of the file may have changed, other than by a write.
    virtual void changed(std::uint32_t file) = 0;
};

// Gets the events of its logic, and numbers its own activities from 0. Its transfers carry no DataId.
class Store {
public:
    static constexpr std::uint32_t kFirstForeignTimer = 0xFFFFFF00U;  // its own timers have lower numbers

    virtual ~Store() = default;
    virtual void start(Context& context) = 0;
    virtual void handle(const Event& event, Context& context) = 0;
    virtual void settle(Context& context) = 0;

    // The file must be readable, and the client up.
    virtual void read(const StoreRequest& request, Context& context) = 0;
    // The client is up, and nobody else writes the file. What the store has of it is replaced.
    virtual void write(const StoreRequest& request, Context& context) = 0;
    // Cancels a request without telling the listener. Events of its activities may still come in this instant.
    virtual void cancel(std::uint32_t request, Context& context) = 0;

    [[nodiscard]] virtual FileState state(std::uint32_t file) const = 0;
    // Where `reader` would get most of a readable file from: itself, if it keeps or caches that; none() if from no node.
    [[nodiscard]] virtual NodeId nearest(std::uint32_t file, NodeId reader) const = 0;
    // The nodes that serve the first block of a file that is complete.
    [[nodiscard]] virtual std::vector<NodeId> holders(std::uint32_t /*file*/) const { return {}; }
    // Why requests wait, as a clause: "the name server is down". Empty if it knows no reason.
    [[nodiscard]] virtual Message trouble() const = 0;
};

}  // namespace loom
