#include "sim/features/ranks/real/thread_group.h"

#include <algorithm>
#include <atomic>
#include <cstring>
#include <exception>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "sim/loop/slot_list.h"

namespace loom {

namespace {

// Up to this size a message is copied twice and its sender goes on, as by Open MPI in shared memory (btl_vader_eager_limit).
constexpr std::size_t kThreadEagerBytes = 4096;

// A send or a receive. The receiver's thread matches and copies, and sets `done` of both.
struct ThreadTransfer {
    Postmark postmark;
    std::span<const std::byte> out;
    std::span<std::byte> in;
    std::vector<std::byte> copy;
    std::atomic<bool> done{false};
};
using ThreadTransferPtr = std::shared_ptr<ThreadTransfer>;

struct alignas(64) ThreadInbox {
    std::mutex mutex;
    std::vector<ThreadTransferPtr> sends;
    std::atomic<bool> filled{false};
    std::atomic<bool> copying{false};  // its rank reads the buffers of others
};

struct ThreadPost {
    explicit ThreadPost(std::uint32_t ranks) : inboxes(ranks) {}
    void abandon(const Message& why) {
        if (!abandoned.exchange(true)) reason = why;
    }

    std::vector<ThreadInbox> inboxes;
    std::atomic<bool> abandoned{false};
    Message reason;  // read when all threads have ended
};

bool postmarkMatches(const Postmark& wanted, const Postmark& sent) {
    return (wanted.from == ProcessGroup::kAny || wanted.from == sent.from) &&
           (wanted.tag == ProcessGroup::kAny ? sent.tag < ProcessGroup::kFirstClosedTag : wanted.tag == sent.tag);
}

class ThreadGroup final : public ProcessGroup {
public:
    ThreadGroup(ThreadPost& post, std::uint32_t rank)
        : ProcessGroup(rank, static_cast<std::uint32_t>(post.inboxes.size())), post_(post), inbox_(post.inboxes[rank]) {}

    [[nodiscard]] std::string library() const override { return {}; }
    void abandon(const Message& why) override { post_.abandon(why); }
    [[nodiscard]] bool abandoned() const override { return post_.abandoned; }

    Request startSend(std::uint32_t to, std::uint32_t tag, std::span<const std::byte> bytes, bool synchronous) override {
        const auto send = std::make_shared<ThreadTransfer>();
        send->postmark = {rank(), tag, bytes.size()};
        send->out = bytes;
        if (!synchronous && bytes.size() <= kThreadEagerBytes) {
            send->copy.assign(bytes.begin(), bytes.end());
            send->out = send->copy;
            send->done = true;
        }
        ThreadInbox& inbox = post_.inboxes[to];
        const std::lock_guard lock(inbox.mutex);
        inbox.sends.push_back(send);
        inbox.filled = true;
        return requests_.add({send, false});
    }

    Request startReceive(std::uint32_t from, std::uint32_t tag, std::span<std::byte> room) override {
        const auto receive = std::make_shared<ThreadTransfer>();
        receive->postmark = {from, tag, 0};
        receive->in = room;
        if (const auto send = findUnexpected(receive->postmark); send != unexpected_.end()) {
            matched_.emplace_back(*send, receive);
            unexpected_.erase(send);
        } else {
            posted_.push_back(receive);
        }
        return requests_.add({receive, true});
    }

    std::optional<Postmark> test(Request request) override {
        advance();
        const auto& [transfer, receives] = requests_[request];
        const bool done = transfer->done;
        if (!done && !mayLeaveBuffers()) return std::nullopt;
        const Postmark postmark = done && receives ? transfer->postmark : Postmark{};
        requests_.remove(request);
        return postmark;
    }

private:
    std::optional<Postmark> probe(std::uint32_t from, std::uint32_t tag) override {
        advance();
        const auto send = findUnexpected({from, tag, 0});
        return send == unexpected_.end() ? std::nullopt : std::optional((*send)->postmark);
    }

    std::deque<ThreadTransferPtr>::iterator findUnexpected(const Postmark& wanted) {
        return ranges::find_if(unexpected_, [&](const auto& send) { return postmarkMatches(wanted, send->postmark); });
    }

    [[nodiscard]] bool mayLeaveBuffers() const {
        return abandoned() && ranges::none_of(post_.inboxes, [](const ThreadInbox& inbox) { return inbox.copying.load(); });
    }

    void advance() {
        if (inbox_.filled) matchArrivals();
        if (matched_.empty()) return;
        inbox_.copying = true;
        for (const auto& [send, receive] : matched_) {
            if (abandoned()) break;
            const std::size_t bytes = std::min(send->out.size(), receive->in.size());
            if (bytes > 0) std::memcpy(receive->in.data(), send->out.data(), bytes);
            receive->postmark = send->postmark;
            receive->done = true;
            send->done = true;
        }
        inbox_.copying = false;
        matched_.clear();
    }

    void matchArrivals() {
        {
            const std::lock_guard lock(inbox_.mutex);
            arrivals_.swap(inbox_.sends);
            inbox_.filled = false;
        }
        for (ThreadTransferPtr& send : arrivals_) {
            const auto receive =
                ranges::find_if(posted_, [&](const auto& each) { return postmarkMatches(each->postmark, send->postmark); });
            if (receive == posted_.end()) {
                unexpected_.push_back(std::move(send));
                continue;
            }
            matched_.emplace_back(std::move(send), *receive);
            posted_.erase(receive);
        }
        arrivals_.clear();
    }

    ThreadPost& post_;
    ThreadInbox& inbox_;
    SlotList<std::pair<ThreadTransferPtr, bool>> requests_;  // true: a receive
    std::vector<ThreadTransferPtr> arrivals_;
    std::deque<ThreadTransferPtr> posted_, unexpected_;
    std::vector<std::pair<ThreadTransferPtr, ThreadTransferPtr>> matched_;  // send and receive, not copied yet
};

}  // namespace

Status runThreadGroup(std::uint32_t ranks, const Function<void(ProcessGroup&)>& work) {
    ThreadPost post(ranks);
    std::deque<ThreadGroup> groups;  // they hold what a rank has sent until all have ended
    for (std::uint32_t rank = 0; rank < ranks; ++rank) groups.emplace_back(post, rank);
    const auto guarded = [&](const auto& action) {
        try {
            action();
        } catch (const std::exception& problem) {
            post.abandon(Message("a worker thread failed: %1", {problem.what()}));
        }
    };
    std::vector<std::thread> threads;
    guarded([&] {
        for (std::uint32_t rank = 1; rank < ranks; ++rank)
            threads.emplace_back([&, rank] { guarded([&] { work(groups[rank]); }); });
        work(groups[0]);
    });
    for (std::thread& thread : threads) thread.join();
    return post.abandoned ? failure(post.reason) : Status(Done{});
}

}  // namespace loom
