#include "sim/real/rank_pool.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/packed_fields.h"
#include "sim/parallel/processes/backoff.h"
#include "sim/parallel/processes/group_clock.h"

namespace loom {

template <class Fields>
void listFields(Fields& fields, ItemAnswer& answer) {
    double score = answer.score;
    fields(answer.item, answer.label, answer.truth, score);
    answer.score = static_cast<float>(score);
}

template <class Fields>
void listFields(Fields& fields, UnreadableImage& image) {
    fields(image.item, image.cause);
}

namespace {

// The tags of messages. Up to `leave` they are orders of rank 0; `ready` and `leave` are answered with the same.
enum class PoolTag : std::uint32_t { hire, ready, assign, drop, dismiss, carry, leave, cargo, completion };

struct PoolMessage {
    Job job = {};
    DataId data = {};
    std::uint32_t to = 0;
    std::string cargo = {};
    std::int64_t begun = 0, ended = 0;  // times on the GroupClock
    double processor = 0;
    KernelOutput output = {};
};

template <class Fields>
void listFields(Fields& fields, PoolMessage& message) {
    fields(message.job.activity.value, message.job.generation, message.job.task.value, message.data.value, message.to,
           message.cargo, message.begun, message.ended, message.processor, message.output.answers, message.output.labelCounts,
           message.output.error, message.output.unreadable);
    ImageTimes& times = message.output.times;
    fields(times.read, times.decode, times.infer, times.bytes, times.decoded, times.inferred, times.tensorBytes, times.waited);
}

// One rank's end of the pool: its worker and its messages.
class PoolEndpoint {
public:
    PoolEndpoint(const Kernel& kernel, ProcessGroup& group)
        : kernel_(kernel), group_(group), groupClock_(group), own_(threadPool(kernel)) {}

    WorkerPool& own() { return *own_; }
    [[nodiscard]] bool hasLeft() const { return left_ || group_.abandoned(); }

    void tell(std::uint32_t rank, PoolTag word, PoolMessage message = {}) {
        backoff_ = Backoff();
        if (rank == group_.rank()) return hear(word, std::move(message));
        group_.send(rank, static_cast<std::uint32_t>(word), packFields(message));
    }

    // Handles what has come from other ranks and from its worker.
    void attend() {
        while (const std::optional<Parcel> parcel = group_.poll()) {
            backoff_ = Backoff();
            PoolMessage message;
            if (unpackFields(parcel->bytes, message)) hear(static_cast<PoolTag>(parcel->tag), std::move(message));
        }
        for (Completion& done : own_->take())
            tell(0, PoolTag::completion,
                 {.job = {done.activity, done.generation, {}},
                  .begun = groupClock_.at(own_->clock().at(done.begun)),
                  .ended = groupClock_.at(own_->clock().at(done.ended)),
                  .processor = done.processor,
                  .output = std::move(done.output)});
    }

    // Sleeps until the worker ends a job, or it is time to poll for messages. Returns whether it was woken.
    bool rest(WallClock::Clock::time_point deadline = WallClock::Clock::time_point::max()) {
        if (group_.isSending()) backoff_ = Backoff();
        return own_->wait(std::min(deadline, backoff_.nextLook()));
    }

    // For rank 0.
    void askAll(PoolTag word) {
        answers_ = 0;
        for (std::uint32_t rank = 0; rank < group_.size(); ++rank) tell(rank, word);
        for (attend(); answers_ < group_.size() && !group_.abandoned(); attend()) rest();
    }
    std::vector<Completion> completions;

private:
    void hear(PoolTag word, PoolMessage message) {
        switch (word) {
            case PoolTag::hire:
                return own_->hire(0);
            case PoolTag::assign:
                return own_->assign(0, message.job);
            case PoolTag::drop:
                return own_->drop(0);
            case PoolTag::dismiss:
                return own_->dismiss(0);
            case PoolTag::ready:
            case PoolTag::leave:
                return answer(word);
            case PoolTag::carry:
                return tell(message.to, PoolTag::cargo, {.job = message.job, .cargo = kernel_.handOver(message.data)});
            case PoolTag::cargo:
                kernel_.takeOver(message.cargo);
                return tell(0, PoolTag::completion, {.job = message.job, .ended = groupClock_.now()});
            case PoolTag::completion:
                return complete(std::move(message));
        }
    }

    void answer(PoolTag word) {
        own_->waitUntilReady();
        left_ = word == PoolTag::leave;
        if (group_.rank() == 0)
            ++answers_;
        else
            tell(0, word);
    }

    void complete(PoolMessage message) {
        const std::int64_t origin = groupClock_.at(own_->clock().at(Time::zero()));
        const auto timeOf = [origin](std::int64_t at) { return Time::fromNanoseconds(std::max(at, origin) - origin); };
        completions.push_back({message.job.activity, message.job.generation, timeOf(message.begun), timeOf(message.ended),
                               message.processor, std::move(message.output)});
    }

    const Kernel& kernel_;
    ProcessGroup& group_;
    GroupClock groupClock_;
    std::unique_ptr<WorkerPool> own_;
    Backoff backoff_;
    std::uint32_t answers_ = 0;
    bool left_ = false;
};

class RankPool final : public WorkerPool {
public:
    RankPool(const Kernel& kernel, ProcessGroup& group) : endpoint_(kernel, group) {}
    ~RankPool() override { endpoint_.askAll(PoolTag::leave); }

    void hire(std::uint32_t slot) override { endpoint_.tell(slot, PoolTag::hire); }
    void waitUntilReady() override { endpoint_.askAll(PoolTag::ready); }
    void assign(std::uint32_t slot, const Job& job) override { endpoint_.tell(slot, PoolTag::assign, {.job = job}); }
    void drop(std::uint32_t slot) override { endpoint_.tell(slot, PoolTag::drop); }
    void dismiss(std::uint32_t slot) override { endpoint_.tell(slot, PoolTag::dismiss); }
    bool carry(const Job& job, DataId data, std::uint32_t from, std::uint32_t to) override {
        if (from != to) endpoint_.tell(from, PoolTag::carry, {.job = job, .data = data, .to = to});
        return from != to;
    }
    [[nodiscard]] bool isHere(std::uint32_t slot) const override { return slot == 0; }

    std::vector<Completion> take() override {
        endpoint_.attend();
        return std::exchange(endpoint_.completions, {});
    }
    bool wait(WallClock::Clock::time_point deadline) override { return endpoint_.rest(deadline); }
    void wake() override { endpoint_.own().wake(); }
    WallClock& clock() override { return endpoint_.own().clock(); }

private:
    PoolEndpoint endpoint_;
};

}  // namespace

std::unique_ptr<WorkerPool> rankPool(const Kernel& kernel, ProcessGroup& group) {
    return std::make_unique<RankPool>(kernel, group);
}

void serveInPool(const Kernel& kernel, ProcessGroup& group) {
    PoolEndpoint endpoint(kernel, group);
    for (endpoint.attend(); !endpoint.hasLeft(); endpoint.attend()) endpoint.rest();
}

}  // namespace loom
