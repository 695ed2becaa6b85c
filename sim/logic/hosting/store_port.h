// What a coordinator or a system knows of the store of its run.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/base/id.h"
#include "core/base/message.h"

namespace loom {

enum class FileState : std::uint8_t {
    absent,  // not written yet, or not to its end
    readable,
    away,  // it cannot be read now, but may come back
    lost,  // until it is written again
};

struct StoreNews {
    enum class What : std::uint8_t {
        arrived,    // the object has arrived on `node`
        broke,      // it will not arrive on `node`
        changed,    // it may have become readable, or ceased to be
        unwritten,  // its write has ended with its writer
    };
    What what = What::changed;
    DataId data;
    NodeId node = {};
    bool wrong = false;  // what has arrived is corrupt
};

struct StoreTraits {
    bool storesInputs = false;  // the inputs of the workflow start in the store
    bool through = false;       // tasks get stored outputs only from the store
    bool objectStore = false;   // no node holds its files
};

// The store as the coordinator of one graph sees it, with that graph's numbers of objects. What it is asked for begins when the
// store settles, later in the same instant.
class StorePort {
public:
    explicit StorePort(StoreTraits traits) : traits_(traits) {}
    virtual ~StorePort() = default;

    [[nodiscard]] const StoreTraits& traits() const { return traits_; }
    [[nodiscard]] virtual bool keeps(DataId data) const = 0;
    // The following functions are only for objects that the store keeps.
    [[nodiscard]] virtual FileState state(DataId data) const = 0;
    // The node that is writing the object, or none().
    [[nodiscard]] virtual NodeId writer(DataId data) const = 0;
    [[nodiscard]] virtual NodeId nearest(DataId data, NodeId reader) const = 0;
    // Nodes that serve its first block; none of an object store.
    [[nodiscard]] virtual std::vector<NodeId> holders(DataId data) const = 0;
    [[nodiscard]] virtual std::string name(DataId data) const = 0;
    virtual void read(DataId data, NodeId node) = 0;
    // Does nothing while it is readable or being written.
    virtual void write(DataId data, NodeId node) = 0;
    // Cancels the read or write, if there is one. No more news of it follows, and another may be requested at once.
    virtual void cancelRead(DataId data, NodeId node) = 0;
    virtual void cancelWrite(DataId data) = 0;

    // Whether an output that no task reads is still being written, so that its task may have to run again although all have
    // committed.
    [[nodiscard]] virtual bool writesResults() const = 0;
    // Why requests wait, as a clause; may be empty.
    [[nodiscard]] virtual Message trouble() const = 0;
    [[nodiscard]] bool hasNews() const { return !news_.empty(); }
    std::vector<StoreNews> takeNews() { return std::exchange(news_, {}); }

protected:
    std::vector<StoreNews> news_;

private:
    StoreTraits traits_;
};

}  // namespace loom
