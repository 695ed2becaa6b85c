// The sends, receives and collectives that ranks have begun: which match, and which a rank waits for.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/features/ranks/mpi/mailbox.h"

namespace loom {

// A rank that waits for several requests is held up by the first of their stages.
enum class RequestStage : std::uint8_t {
    unsent,     // a receive without its message
    unposted,   // a rendezvous without its receive
    gathering,  // a collective that not all have entered
    arriving,
    leaving,
    collecting,
    done,
};

// `Facts` is what the user keeps of each. The number of a request is used again when its rank has released it and, of a send,
// when it is delivered too. References hold until the next open(). The operations must outlive it.
template <class Facts>
class RankRequests {
public:
    struct Request : Facts {
        std::uint32_t rank = 0;
        const RankOperation* operation = nullptr;
        RequestStage stage = RequestStage::done;
        bool awaited = false;
        std::uint8_t holders = 1;
    };

    explicit RankRequests(std::uint32_t ranks) : ranks_(ranks) {}
    Request& operator[](std::uint32_t number) { return requests_[number]; }
    const Request& operator[](std::uint32_t number) const { return requests_[number]; }

    // The request of a blocking operation is awaited at once.
    std::uint32_t open(std::uint32_t rank, const RankOperation& operation, RequestStage stage, const Facts& facts) {
        if (spare_.empty()) {
            spare_.push_back(static_cast<std::uint32_t>(requests_.size()));
            requests_.emplace_back();
        }
        const std::uint32_t number = spare_.back();
        spare_.pop_back();
        requests_[number] = {facts, rank, &operation, stage};
        if (operation.kind == RankOperation::Kind::send) ++requests_[number].holders;
        if (operation.request == RankOperation::kBlocking)
            await(number);
        else
            ranks_[rank].named.emplace(operation.request, number);
        return number;
    }

    // Returns the counterpart of a send or receive that was just opened, if there is one.
    std::optional<std::uint32_t> match(std::uint32_t number) {
        const std::uint32_t rank = requests_[number].rank;
        const RankOperation& operation = *requests_[number].operation;
        if (operation.kind == RankOperation::Kind::send)
            return ranks_[operation.peer].mailbox.offer({operation.group, rank, operation.tag}, number);
        return ranks_[rank].mailbox.ask({operation.group, operation.peer, operation.tag}, number);
    }
    void delivered(std::uint32_t send) { drop(send); }
    // Sends to the rank that no receive has taken, oldest first.
    [[nodiscard]] std::vector<std::uint32_t> unreceived(std::uint32_t rank) const { return ranks_[rank].mailbox.unreceived(); }

    void advance(std::uint32_t number, RequestStage stage) {
        Request& request = requests_[number];
        if (request.awaited) {
            --countOf(request.rank, request.stage);
            ++countOf(request.rank, stage);
        }
        request.stage = stage;
    }

    // Awaits the oldest request of that name.
    void awaitNamed(std::uint32_t rank, std::uint32_t name) {
        auto& named = ranks_[rank].named;
        if (const auto found = named.lower_bound(name); found != named.end() && found->first == name)
            await(named.extract(found).mapped());
    }
    void awaitAll(std::uint32_t rank) {
        for (const auto& [name, number] : std::exchange(ranks_[rank].named, {})) await(number);
    }
    [[nodiscard]] bool hasUnawaited(std::uint32_t rank) const { return !ranks_[rank].named.empty(); }
    [[nodiscard]] const std::vector<std::uint32_t>& awaitedBy(std::uint32_t rank) const { return ranks_[rank].awaited; }
    // The earliest stage among the requests that the rank awaits.
    [[nodiscard]] RequestStage firstStage(std::uint32_t rank) const {
        std::size_t stage = 0;
        while (stage + 1 < kStages && ranks_[rank].counts[stage] == 0) ++stage;
        return static_cast<RequestStage>(stage);
    }
    // Releases the awaited requests, which must all be done.
    void release(std::uint32_t rank) {
        for (const std::uint32_t number : ranks_[rank].awaited) {
            requests_[number].awaited = false;
            drop(number);
        }
        ranks_[rank].awaited.clear();
        ranks_[rank].counts = {};
    }

private:
    static constexpr std::size_t kStages = static_cast<std::size_t>(RequestStage::done) + 1;
    struct OfRank {
        std::multimap<std::uint32_t, std::uint32_t> named;
        std::vector<std::uint32_t> awaited;
        std::array<std::uint32_t, kStages> counts{};  // awaited requests, by stage
        Mailbox mailbox;
    };

    std::uint32_t& countOf(std::uint32_t rank, RequestStage stage) {
        return ranks_[rank].counts[static_cast<std::size_t>(stage)];
    }
    void await(std::uint32_t number) {
        Request& request = requests_[number];
        request.awaited = true;
        ranks_[request.rank].awaited.push_back(number);
        ++countOf(request.rank, request.stage);
    }
    void drop(std::uint32_t number) {
        if (--requests_[number].holders == 0) spare_.push_back(number);
    }

    std::vector<Request> requests_;
    std::vector<std::uint32_t> spare_;
    std::vector<OfRank> ranks_;
};

}  // namespace loom
