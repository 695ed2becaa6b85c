#include "core/features/ranks/model/communicators.h"

#include <numeric>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

Communicators::Communicators(std::uint32_t ranks) : groups_(1, std::vector<std::uint32_t>(ranks)) {
    std::iota(groups_.front().begin(), groups_.front().end(), 0U);
}

std::uint32_t Communicators::add(std::vector<std::uint32_t> members) {
    groups_.push_back(std::move(members));
    return static_cast<std::uint32_t>(groups_.size() - 1);
}

std::optional<Communicators::Membership> Communicators::split(const SplitCall& call) {
    Split& split = splits_[{call.parent, call.number}];
    if (split.answers.empty()) {
        split.calls.push_back(call);
        if (split.calls.size() < groups_[call.parent].size()) return std::nullopt;
        for (const SplitCall& earlier : split.calls)
            if (earlier.rank != call.rank) answered_.push_back(earlier.rank);
        answer(split);
    }
    return split.answers[call.place];
}

// Orders the ranks of a colour by key, then by their rank in the parent (MPI 4.1, section 7.4.2).
void Communicators::answer(Split& split) {
    std::vector<SplitCall> calls = std::exchange(split.calls, {});
    stableSort(calls, {}, [](const SplitCall& call) { return std::tuple(call.color, call.key, call.place); });
    split.answers.resize(calls.size());
    for (std::size_t i = 0; i < calls.size(); ++i) {
        if (calls[i].color < 0) continue;
        if (i == 0 || calls[i].color != calls[i - 1].color) groups_.emplace_back();
        split.answers[calls[i].place] = {static_cast<std::uint32_t>(groups_.size() - 1),
                                         static_cast<std::uint32_t>(groups_.back().size())};
        groups_.back().push_back(calls[i].rank);
    }
}

std::uint32_t Communicators::missingFrom(const SplitCall& call) const {
    std::vector<bool> called(groups_[call.parent].size());
    for (const SplitCall& each : splits_.at({call.parent, call.number}).calls) called[each.place] = true;
    return groups_[call.parent][static_cast<std::size_t>(ranges::find(called, false) - called.begin())];
}

}  // namespace loom
