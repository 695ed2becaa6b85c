// Finds the loops in the operations of one rank while they come, in the manner of ScalaTrace (Noeth, Ratn, Mueller, Schulz and
// de Supinski, JPDC 2009): whenever the list ends in the same stretch twice, the two become a loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <unordered_map>
#include <vector>

#include "core/features/ranks/model/rank_job.h"

namespace loom {

// Folding is lossless: unrolling the result gives the original operations.
class LoopFolder {
public:
    // Without `linesMatter`, operations that differ in their line alone are the same, and all get the line of the first.
    explicit LoopFolder(bool linesMatter) : linesMatter_(linesMatter), levels_(1) {}

    void add(const RankOperation& operation);
    // Operations added between openLoop() and closeLoop() repeat `times` times. Loops may nest.
    void openLoop() { levels_.emplace_back(); }
    void closeLoop(double times);
    // An alternative to closeLoop() that adds nothing, and returns an id of the body for addStretch() unless the body is empty.
    std::optional<std::uint32_t> closeStretch();
    void addStretch(std::uint32_t stretch, double times) { append({stretch, times}); }

    // The number of operations and loops stored.
    [[nodiscard]] std::size_t held() const { return symbols_.size() + levels_.back().runs.size() + runsInBodies_; }
    // The length of operations(), which may be far more than held().
    [[nodiscard]] double length() const { return lengthOf(levels_.front().runs); }
    [[nodiscard]] std::vector<RankOperation> operations() const;

private:
    static constexpr std::uint32_t kNowhere = 0xFFFFFFFFU;
    struct Run {
        std::uint32_t symbol = 0;
        double times = 1;
        friend auto operator<=>(const Run&, const Run&) = default;
    };
    struct Symbol {
        RankOperation operation = {};
        const std::vector<Run>* body = nullptr;  // set if the symbol is a loop
        double length = 1;
    };
    struct Level {
        std::vector<Run> runs;
        std::vector<std::uint32_t> before;                      // for each run, the previous position of its symbol
        std::vector<std::uint64_t> hashes{0};                   // polynomial hashes of each prefix of the runs
        std::vector<std::uint32_t> loops;                       // positions of the runs that have a body
        std::unordered_map<std::uint32_t, std::uint32_t> last;  // the last position of each symbol
    };

    std::uint32_t symbolOf(const RankOperation& operation);
    std::uint32_t symbolOf(std::vector<Run> body);
    void append(Run run);
    void push(Run run);
    void pop(std::size_t runs);
    // Each tries to take runs off the end, and returns the run that replaces them.
    std::optional<Run> takeFurtherRound();
    std::optional<Run> takeRepetition();
    std::uint64_t hashOf(std::size_t first, std::size_t count);
    [[nodiscard]] double lengthOf(const std::vector<Run>& runs) const;
    void write(const std::vector<Run>& runs, std::vector<RankOperation>& out) const;

    bool linesMatter_;
    std::vector<Level> levels_;
    std::vector<Symbol> symbols_;
    std::unordered_multimap<std::uint64_t, std::uint32_t> operations_;  // symbols by hash
    std::map<std::vector<Run>, std::uint32_t> bodies_;
    std::size_t runsInBodies_ = 0;
    std::vector<std::uint64_t> powers_{1};
};

}  // namespace loom
