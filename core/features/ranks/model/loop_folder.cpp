#include "core/features/ranks/model/loop_folder.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "core/base/hash.h"

namespace loom {

namespace {

constexpr std::size_t kFoldCandidates = 16;  // earlier places that are tried for each operation
constexpr std::uint64_t kFoldHashBase = 0x9E3779B97F4A7C15ULL;

}  // namespace

void LoopFolder::add(const RankOperation& operation) { append({symbolOf(operation), 1}); }

void LoopFolder::closeLoop(double times) {
    std::vector<Run> body = std::move(levels_.back().runs);
    levels_.pop_back();
    if (times == 1) {
        for (const Run& run : body) append(run);
    } else if (body.size() == 1 && body.front().times == 1) {
        append({body.front().symbol, times});
    } else if (!body.empty()) {
        append({symbolOf(std::move(body)), times});
    }
}

std::optional<std::uint32_t> LoopFolder::closeStretch() {
    std::vector<Run> body = std::move(levels_.back().runs);
    levels_.pop_back();
    return body.empty() ? std::nullopt : std::optional(symbolOf(std::move(body)));
}

std::uint32_t LoopFolder::symbolOf(const RankOperation& operation) {
    const Collective& collective = operation.collective;
    Hasher hash;
    hash.add(std::uint64_t{operation.peer} << 32U | operation.tag);
    hash.add(std::uint64_t{operation.group} << 32U | operation.request);
    hash.add(std::uint64_t{collective.root} << 32U | (linesMatter_ ? operation.line : 0));
    hash.add(std::uint64_t{collective.segments} << 8U | static_cast<std::uint64_t>(operation.kind));
    hash.add(std::bit_cast<std::uint64_t>(operation.amount + collective.bytes));
    for (auto [known, end] = operations_.equal_range(hash.value()); known != end; ++known) {
        RankOperation other = symbols_[known->second].operation;
        if (!linesMatter_) other.line = operation.line;
        if (other == operation) return known->second;
    }
    symbols_.push_back({operation});
    return operations_.emplace(hash.value(), static_cast<std::uint32_t>(symbols_.size() - 1))->second;
}

std::uint32_t LoopFolder::symbolOf(std::vector<Run> body) {
    const auto [entry, isNew] = bodies_.emplace(std::move(body), static_cast<std::uint32_t>(symbols_.size()));
    if (isNew) {
        symbols_.push_back({.body = &entry->first, .length = lengthOf(entry->first)});
        runsInBodies_ += entry->first.size();
    }
    return entry->second;
}

void LoopFolder::append(Run run) {
    for (std::optional<Run> next = run; next;) {
        if (const std::vector<Run>& runs = levels_.back().runs; !runs.empty() && runs.back().symbol == next->symbol) {
            next->times += runs.back().times;
            pop(1);
        }
        push(*next);
        next = takeFurtherRound();
        if (!next) next = takeRepetition();
    }
}

void LoopFolder::push(Run run) {
    Level& level = levels_.back();
    const auto place = static_cast<std::uint32_t>(level.runs.size());
    level.runs.push_back(run);
    level.before.push_back(std::exchange(level.last.try_emplace(run.symbol, kNowhere).first->second, place));
    level.hashes.push_back(level.hashes.back() * kFoldHashBase + mix64(std::bit_cast<std::uint64_t>(run.times) + run.symbol));
    if (symbols_[run.symbol].body != nullptr) level.loops.push_back(place);
}

void LoopFolder::pop(std::size_t runs) {
    for (Level& level = levels_.back(); runs > 0; --runs) {
        level.last[level.runs.back().symbol] = level.before.back();
        if (symbols_[level.runs.back().symbol].body != nullptr) level.loops.pop_back();
        level.runs.pop_back();
        level.before.pop_back();
        level.hashes.pop_back();
    }
}

std::optional<LoopFolder::Run> LoopFolder::takeFurtherRound() {
    const Level& level = levels_.back();
    for (std::size_t i = 1; i <= std::min(level.loops.size(), kFoldCandidates); ++i) {
        const std::size_t place = level.loops[level.loops.size() - i];
        const std::uint32_t symbol = level.runs[place].symbol;
        const std::vector<Run>& body = *symbols_[symbol].body;
        if (place + 1 + body.size() != level.runs.size() || !std::equal(body.rbegin(), body.rend(), level.runs.rbegin()))
            continue;
        pop(body.size());
        return Run{symbol, 1};
    }
    return std::nullopt;
}

std::optional<LoopFolder::Run> LoopFolder::takeRepetition() {
    const Level& level = levels_.back();
    const std::size_t size = level.runs.size();
    std::uint32_t earlier = level.before.back();
    for (std::size_t tried = 0; earlier != kNowhere && tried < kFoldCandidates; ++tried, earlier = level.before[earlier]) {
        const std::size_t period = size - 1 - earlier;
        if (2 * period > size) break;
        if (hashOf(size - period, period) != hashOf(size - 2 * period, period)) continue;
        std::vector<Run> body(level.runs.end() - static_cast<std::ptrdiff_t>(period), level.runs.end());
        if (!std::equal(body.begin(), body.end(), &level.runs[size - 2 * period])) continue;
        pop(2 * period);
        return Run{symbolOf(std::move(body)), 2};
    }
    return std::nullopt;
}

std::uint64_t LoopFolder::hashOf(std::size_t first, std::size_t count) {
    while (powers_.size() <= count) powers_.push_back(powers_.back() * kFoldHashBase);
    const std::vector<std::uint64_t>& hashes = levels_.back().hashes;
    return hashes[first + count] - hashes[first] * powers_[count];
}

double LoopFolder::lengthOf(const std::vector<Run>& runs) const {
    double length = 0;
    for (const Run& run : runs) length += symbols_[run.symbol].length + (run.times > 1 ? 2 : 0);
    return length;
}

void LoopFolder::write(const std::vector<Run>& runs, std::vector<RankOperation>& out) const {
    for (const Run& run : runs) {
        const Symbol& symbol = symbols_[run.symbol];
        if (run.times > 1) out.push_back({.kind = RankOperation::Kind::repeat, .amount = run.times});
        if (symbol.body != nullptr)
            write(*symbol.body, out);
        else
            out.push_back(symbol.operation);
        if (run.times > 1) out.push_back({.kind = RankOperation::Kind::end});
    }
}

std::vector<RankOperation> LoopFolder::operations() const {
    std::vector<RankOperation> out;
    out.reserve(static_cast<std::size_t>(length()));
    write(levels_.front().runs, out);
    return out;
}

}  // namespace loom
