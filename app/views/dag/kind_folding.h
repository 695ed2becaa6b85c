// Which kinds of a graph get a box of their own in a grid, and the edges between the boxes. Plain data; any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "app/common/picture/drawing.h"
#include "app/views/dag/kind_graph.h"
#include "core/results/trace/limiting_path.h"

namespace loom {

struct KindBox {
    std::vector<KindId> kinds{};  // several, if minor kinds are folded
    std::size_t column = 0;
    std::size_t tasks = 0;
    double workShare = 0;
    bool isCritical = false;
    double pathSeconds = 0;  // of work on the critical path
    // placeKinds() sets these two.
    picture::Rect rect{};
    Messages remark{};  // why it limits the run, in ever shorter forms; empty for most boxes
};

struct KindEdge {
    std::size_t from = 0, to = 0;  // boxes; an edge to an earlier column closes a cycle
    std::uint64_t edges = 0;       // 0 if it leads only through folded kinds
    bool isCritical = false;
    picture::Path path{};  // placeKinds() sets it
};

struct KindLayout {
    std::vector<KindBox> boxes;
    std::vector<KindEdge> edges;         // without those that others imply
    std::vector<std::size_t> boxOfKind;  // by kind

    [[nodiscard]] bool leadsBack(const KindEdge& edge) const { return boxes[edge.to].column < boxes[edge.from].column; }
    // -1 if there is none.
    [[nodiscard]] int boxAt(picture::Point point) const;
};

// It refers to its arguments.
class KindFolding {
public:
    // `path` may be null. O(kinds + links + path).
    KindFolding(const TaskGraph& graph, const KindGraph& kinds, std::span<const double> workOfKind, const LimitingPath* path);

    // The kinds that may get a box, with the most important first: by their time on the critical path or by their work.
    [[nodiscard]] const std::vector<KindId>& candidates() const { return candidates_; }
    // Gives as many candidates a box as fit, and folds the other kinds into at most one box a column.
    [[nodiscard]] KindLayout fold(std::size_t columns, std::size_t rows) const;

private:
    using Set = std::uint64_t;  // a bit for each candidate, or for each box
    struct Grid {
        std::vector<std::size_t> column;  // by candidate
        std::size_t width = 0;
    };

    void findAncestors();
    [[nodiscard]] std::optional<Grid> arrange(Set shown, std::size_t columns, std::size_t rows) const;
    void addBoxes(KindLayout& layout, Set shown, const Grid& grid, std::size_t columns) const;
    void addEdges(KindLayout& layout, Set shown) const;

    const TaskGraph& graph_;
    const KindGraph& kinds_;
    std::span<const double> workOfKind_;
    const LimitingPath* path_;
    double work_ = 0;
    std::vector<double> pathSeconds_;  // by kind; negative off the path
    std::vector<KindId> candidates_;
    std::vector<std::size_t> inOrder_;   // the numbers of the candidates, each after its ancestors
    std::vector<Set> self_, ancestors_;  // by kind
    std::vector<bool> hasParents_;       // by kind
};

}  // namespace loom
