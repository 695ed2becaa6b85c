// An object store: it loses nothing, and answers each request after a latency. Nodes may cache what they read.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <vector>

#include "core/features/storage/object_event.h"
#include "core/features/storage/storage_layout.h"
#include "sim/features/storage/store.h"
#include "sim/loop/slot_list.h"

namespace loom {

// While a server is down, requests for its files wait. Refers to the layout, which has an object store, and to the listener.
class ObjectStore final : public Store {
public:
    ObjectStore(const StorageLayout& layout, StoreListener& listener);

    void start(Context&) override {}
    void handle(const Event& event, Context& context) override;
    void settle(Context& context) override;

    void read(const StoreRequest& request, Context& context) override;
    void write(const StoreRequest& request, Context& context) override;
    void cancel(std::uint32_t request, Context& context) override;

    [[nodiscard]] FileState state(std::uint32_t file) const override {
        return written_[file] ? FileState::readable : FileState::absent;
    }
    [[nodiscard]] NodeId nearest(std::uint32_t file, NodeId reader) const override;
    [[nodiscard]] Message trouble() const override;

private:
    // A request as it is carried out. Its slot is the number of its transfer or timer. A timer cannot be cancelled, so a call
    // that is cancelled keeps its slot until that fires.
    struct Call {
        enum class Step : std::uint8_t { none, held, moving, timed, resting, cancelled };
        StoreRequest request;
        bool writes = false, hit = false;
        Step step = Step::none;
        std::uint32_t tries = 0;
    };
    struct NodeCache {
        std::list<std::uint32_t> order;  // files, the next to go first
        std::map<std::uint32_t, std::list<std::uint32_t>::iterator> places;
        double bytes = 0;
    };

    std::uint32_t open(const StoreRequest& request, bool writes);
    void send(std::uint32_t slot, Context& context);
    // Returns the seconds that the call's requests wait for the store's rate limit.
    double admit(const Call& call, Context& context);
    [[nodiscard]] double latencyOf(const Call& call) const;
    void complete(std::uint32_t slot, Context& context);
    void broke(std::uint32_t slot, Context& context);
    void fired(std::uint32_t slot, Context& context);
    void changeNode(const NodeChanged& change);
    void keep(const StoreRequest& request, Context& context);

    const StorageLayout& layout_;
    const ObjectStoreSettings& settings_;
    StoreListener& listener_;
    std::vector<bool> written_;  // by file
    std::vector<bool> down_;     // by node
    std::map<NodeId, NodeCache> caches_;
    SlotList<Call> calls_;
    std::vector<std::uint32_t> slotOf_;  // by request
    bool serverReturned_ = false;
    double getsDue_ = 0, putsDue_ = 0;  // s: when the requests so far would be through at the store's limit
};

}  // namespace loom
