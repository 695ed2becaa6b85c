#include "app/views/dag/kind_folding.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <map>
#include <numeric>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

// A set has room for all boxes, as each column has at most one of folded kinds.
constexpr std::size_t kMostCandidates = 64, kMostOwnBoxes = 28, kMostKindColumns = 16;

constexpr std::uint64_t onlyBit(std::size_t number) { return std::uint64_t{1} << number; }

template <class Visit>
void forEachBit(std::uint64_t set, Visit visit) {
    for (; set != 0; set &= set - 1) visit(static_cast<std::size_t>(std::countr_zero(set)));
}

// Of the edges that close cycles, each box keeps that to the nearest column. Critical edges always stay.
void dropImpliedEdges(KindLayout& layout) {
    const auto columnOf = [&](std::size_t box) { return layout.boxes[box].column; };
    stableSort(layout.edges, {}, [&](const KindEdge& edge) { return SIZE_MAX - columnOf(edge.to); });
    std::vector<std::uint64_t> next(layout.boxes.size()), beyond(layout.boxes.size());
    for (const KindEdge& edge : layout.edges) {
        if (layout.leadsBack(edge)) continue;
        next[edge.from] |= onlyBit(edge.to);
        beyond[edge.from] |= next[edge.to] | beyond[edge.to];
    }
    std::uint64_t leadBack = 0;
    ranges::erase_if(layout.edges, [&](const KindEdge& edge) {
        if (columnOf(edge.to) > columnOf(edge.from)) return !edge.isCritical && (beyond[edge.from] & onlyBit(edge.to)) != 0;
        return (std::exchange(leadBack, leadBack | onlyBit(edge.from)) & onlyBit(edge.from)) != 0 && !edge.isCritical;
    });
}

}  // namespace

int KindLayout::boxAt(picture::Point point) const {
    const auto found = ranges::find_if(boxes, [point](const KindBox& box) { return box.rect.contains(point); });
    return found == boxes.end() ? -1 : static_cast<int>(found - boxes.begin());
}

KindFolding::KindFolding(const TaskGraph& graph, const KindGraph& kinds, std::span<const double> workOfKind,
                         const LimitingPath* path)
    : graph_(graph),
      kinds_(kinds),
      workOfKind_(workOfKind),
      path_(path),
      work_(std::accumulate(workOfKind.begin(), workOfKind.end(), 0.0)),
      pathSeconds_(graph.kindCount(), -1),
      candidates_(kinds.order()) {
    constexpr double kWorthOfBeingCritical = 0.02;
    for (std::size_t step = 0; path != nullptr && step < path->chain.size(); ++step) {
        double& seconds = pathSeconds_[graph.kind(path->chain[step].task).index()];
        seconds = std::max(seconds, 0.0) + path->times[step].work;
    }
    std::vector<double> importance(graph.kindCount());
    for (std::size_t kind = 0; kind < importance.size(); ++kind) {
        const double onPath = pathSeconds_[kind] > 0 ? pathSeconds_[kind] / path->total.work : 0;
        importance[kind] =
            std::max(work_ > 0 ? workOfKind[kind] / work_ : 0, onPath) + (pathSeconds_[kind] >= 0 ? kWorthOfBeingCritical : 0);
    }
    stableSort(candidates_, {}, [&](KindId kind) { return -importance[kind.index()]; });
    candidates_.resize(std::min(candidates_.size(), kMostCandidates));
    findAncestors();
}

void KindFolding::findAncestors() {
    self_.resize(graph_.kindCount());
    ancestors_.resize(graph_.kindCount());
    hasParents_.resize(graph_.kindCount());
    for (std::size_t number = 0; number < candidates_.size(); ++number) self_[candidates_[number].index()] = onlyBit(number);
    for (const KindId kind : kinds_.order()) {
        forEachBit(self_[kind.index()], [&](std::size_t number) { inOrder_.push_back(number); });
        for (const KindGraph::Link& link : kinds_.linksFrom(kind)) {
            if (kinds_.leadsBack(link)) continue;
            ancestors_[link.to.index()] |= ancestors_[kind.index()] | self_[kind.index()];
            hasParents_[link.to.index()] = true;
        }
    }
    if (graph_.edgeCount() == 0) std::ranges::sort(inOrder_);
}

// Each kind takes the first column with a free row behind those of its ancestors.
std::optional<KindFolding::Grid> KindFolding::arrange(Set shown, std::size_t columns, std::size_t rows) const {
    Grid grid{std::vector<std::size_t>(candidates_.size())};
    std::vector<std::size_t> filled(columns);
    for (const std::size_t number : inOrder_) {
        if ((shown & onlyBit(number)) == 0) continue;
        std::size_t& column = grid.column[number];
        forEachBit(ancestors_[candidates_[number].index()] & shown,
                   [&](std::size_t ancestor) { column = std::max(column, grid.column[ancestor] + 1); });
        while (column < columns && filled[column] == rows) ++column;
        if (column >= columns) return std::nullopt;
        ++filled[column];
        grid.width = std::max(grid.width, column + 1);
    }
    return grid;
}

KindLayout KindFolding::fold(std::size_t columns, std::size_t rows) const {
    constexpr double kLeastWorkShare = 0.01;
    assert(columns > 0 && rows > 1);
    columns = std::min(columns, kMostKindColumns);
    Set shown = kinds_.order().size() <= kMostOwnBoxes ? onlyBit(candidates_.size()) - 1 : 0;
    std::optional<Grid> grid = shown != 0 ? arrange(shown, columns, rows) : std::nullopt;
    if (!grid) {
        shown = 0;
        for (std::size_t number = 0; number < candidates_.size(); ++number) {
            const std::size_t kind = candidates_[number].index(), count = static_cast<std::size_t>(std::popcount(shown));
            const bool isMinor = pathSeconds_[kind] < 0 && workOfKind_[kind] < kLeastWorkShare * work_;
            if (count == kMostOwnBoxes || (isMinor && count >= columns)) continue;
            // One row is left for the folded kinds.
            if (std::optional<Grid> wider = arrange(shown | onlyBit(number), columns, rows - 1)) {
                grid = std::move(wider);
                shown |= onlyBit(number);
            }
        }
    }
    KindLayout layout;
    addBoxes(layout, shown, grid.value_or(Grid()), columns);
    addEdges(layout, shown);
    dropImpliedEdges(layout);
    return layout;
}

// A minor kind is folded in the column behind its last ancestor that has a box.
void KindFolding::addBoxes(KindLayout& layout, Set shown, const Grid& grid, std::size_t columns) const {
    layout.boxOfKind.resize(graph_.kindCount());
    forEachBit(shown, [&](std::size_t number) {
        const std::size_t kind = candidates_[number].index();
        layout.boxOfKind[kind] = layout.boxes.size();
        layout.boxes.push_back({.column = grid.column[number], .isCritical = pathSeconds_[kind] >= 0});
    });
    std::map<std::size_t, std::size_t> foldOfColumn;
    for (const KindId kind : kinds_.order()) {
        std::size_t& box = layout.boxOfKind[kind.index()];
        if ((self_[kind.index()] & shown) == 0) {
            std::size_t column = hasParents_[kind.index()] || !kinds_.linksFrom(kind).empty() ? 0 : grid.width - 1;
            forEachBit(ancestors_[kind.index()] & shown,
                       [&](std::size_t ancestor) { column = std::max(column, grid.column[ancestor] + 1); });
            const auto [fold, isNew] = foldOfColumn.try_emplace(std::min(column, columns - 1), layout.boxes.size());
            if (isNew) layout.boxes.push_back({.column = fold->first});
            box = fold->second;
        }
        KindBox& own = layout.boxes[box];
        own.kinds.push_back(kind);
        own.tasks += kinds_.tasksOf(kind).size();
        own.workShare += work_ > 0 ? workOfKind_[kind.index()] / work_ : 0;
        own.pathSeconds += std::max(0.0, pathSeconds_[kind.index()]);
    }
}

void KindFolding::addEdges(KindLayout& layout, Set shown) const {
    std::map<std::pair<std::size_t, std::size_t>, KindEdge> edges;
    const auto between = [&](KindId from, KindId to) -> KindEdge& {
        const std::size_t first = layout.boxOfKind[from.index()], second = layout.boxOfKind[to.index()];
        return edges.try_emplace({first, second}, KindEdge{first, second}).first->second;
    };
    const auto isShown = [&](KindId kind) { return (self_[kind.index()] & shown) != 0; };
    const auto columnOf = [&](KindId kind) { return layout.boxes[layout.boxOfKind[kind.index()]].column; };
    for (const KindId kind : kinds_.order()) {
        for (const KindGraph::Link& link : kinds_.linksFrom(kind))
            if (columnOf(kind) < columnOf(link.to) || (isShown(kind) && isShown(link.to)))
                between(kind, link.to).edges += link.edges;
        forEachBit(ancestors_[kind.index()] & shown, [&](std::size_t ancestor) {
            if (isShown(kind)) between(candidates_[ancestor], kind);
        });
    }
    KindId last;
    for (std::size_t step = 0; path_ != nullptr && step < path_->chain.size(); ++step) {
        const KindId kind = graph_.kind(path_->chain[step].task);
        if (path_->chain[step].cause != ChainCause::input) last = {};  // a retry follows a loss, and no edge
        if (!isShown(kind)) continue;
        if (last.valid()) between(last, kind).isCritical = true;
        last = kind;
    }
    for (const auto& [boxes, edge] : edges)
        if (layout.boxes[edge.from].column != layout.boxes[edge.to].column) layout.edges.push_back(edge);
}

}  // namespace loom
