// One Raft server driven by hand, without a loop: a test decides when its disk writes, its time passes and its messages travel.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/features/programs/protocols/raft/server.h"

namespace loom::raft::test {

struct Sent {
    std::uint32_t from = 0, to = 0;
    std::uint16_t kind = 0;
    std::vector<std::uint64_t> words;
};

class Hand {
public:
    // The `self`-th of `count` servers, with this on its disk.
    Hand(const Settings& settings, std::uint32_t count, std::uint32_t self, const Durable& disk);

    // What an implementation like etcd's does in one step: messages go out, the disk writes, committed changes take effect.
    // Returns what goes to the network.
    std::vector<Sent> step();
    [[nodiscard]] bool hasStep() const;
    void hear(const Sent& message);
    void ask(std::uint32_t command);
    // So much time passes here alone.
    void pass(Time time);
    // Its election timeout elapses, if it waits for one.
    void timeOut();

    [[nodiscard]] const Server& server() const { return *server_; }
    [[nodiscard]] State state() const { return state_; }
    [[nodiscard]] std::uint32_t term() const { return term_; }
    [[nodiscard]] std::uint64_t value(Value which) const { return values_[which]; }
    // As recorded: term and command by index; the first is that before the log.
    struct Item {
        std::uint32_t term = 0, command = 0;
    };
    [[nodiscard]] const std::vector<Item>& log() const { return log_; }
    // "1 became leader at term 3", "1 switched to configuration ..." since the last call.
    std::vector<std::string> takeNews();

private:
    struct Wait {
        WaitId id = 0;
        Time due;
        bool save = false, replaces = false;
        std::vector<std::uint64_t> words;
    };

    template <class Call>
    void call(Call call);
    void end(std::size_t wait);
    void record(const Request& request);

    std::uint32_t self_;
    StableStorage disk_;
    RandomStream rng_;
    WaitId lastWait_ = 0;
    Requests requests_;
    Time now_;
    std::vector<Wait> waits_;
    std::vector<Sent> outbox_;
    std::unique_ptr<Server> server_;

    State state_ = follower;
    std::uint32_t term_ = 0;
    std::vector<std::uint64_t> values_ = std::vector<std::uint64_t>(8);
    std::vector<Item> log_;
    bool newMembers_ = false;
    std::vector<std::string> news_;
};

// "(1 2)&&(1) learners=(3)", members counted from 1 as etcd does.
std::string membersText(std::uint64_t voters, std::uint64_t outgoing, std::uint64_t learners);
std::string setText(std::uint64_t members);

}  // namespace loom::raft::test
