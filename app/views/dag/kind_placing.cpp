// Where the boxes and edges of the kinds stand. The method is Sugiyama's, with the critical path held on the middle line.
#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <utility>

#include "app/common/picture/short_names.h"
#include "app/text/run_messages.h"
#include "app/views/dag/kind_picture.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

// In lines of text.
constexpr double kKindColumnGap = 1.5, kKindRowGap = 0.45, kLowKindBox = 1.4, kHighKindBox = 2.5, kKindRemarkHeight = 1.35;

// Says of the one or two boxes that matter most why they do. Their time on the critical path counts if that is mostly work.
void addKindRemarks(KindLayout& layout, const LimitingPath* path) {
    const bool isOfPath = path != nullptr && path->total.work > 3 * path->total.waitingForCore;
    const auto shareOf = [&](const KindBox& box) {
        return box.kinds.size() > 1 ? 0 : isOfPath ? box.pathSeconds / path->total.work : box.workShare;
    };
    double named = 0;
    for (int count = 0; count < 2 && named <= 0.6; ++count) {
        KindBox& box = *std::ranges::max_element(layout.boxes, {},
                                                 [&](const KindBox& each) { return each.remark.empty() ? shareOf(each) : 0; });
        if (!box.remark.empty() || shareOf(box) < 0.05) return;
        named += shareOf(box);
        const std::string amount =
            isOfPath ? briefSeconds(box.pathSeconds).toStdString() : picture::roundedPercent(box.workShare);
        box.remark = {Message("%1 of the %select{work|path}2", {amount, isOfPath}), Message::verbatim(amount)};
    }
}

class KindPlacer {
public:
    KindPlacer(KindLayout& layout, const picture::Rect& area, double line) : layout_(layout), area_(area), line_(line) {
        for (const KindBox& box : layout.boxes) {
            columns_.resize(std::max(columns_.size(), box.column + 1));
            addItem(box.column, box.isCritical);
        }
        for (const KindEdge& edge : layout.edges) route(edge);
    }

    void place() {
        constexpr int kSweeps = 12;
        sizeBoxes();
        for (int sweep = 0; sweep < kSweeps; ++sweep)
            for (std::size_t i = 0; i < columns_.size(); ++i) settle(columns_[sweep % 2 == 0 ? i : columns_.size() - 1 - i]);
        for (std::size_t box = 0; box < layout_.boxes.size(); ++box)
            layout_.boxes[box].rect =
                picture::Rect::around({xOf(layout_.boxes[box].column), items_[box].y}, width_, items_[box].height);
        for (std::size_t edge = 0; edge < routes_.size(); ++edge) trace(layout_.edges[edge], routes_[edge]);
    }

private:
    // A box, or the lane in which edges pass a column. Boxes come first, with their numbers.
    struct Item {
        std::size_t column = 0;
        bool isCritical = false;
        double y = 0, height = 0, above = 0;  // `above` is the room of a remark
        std::vector<std::size_t> neighbours{};
    };

    // Items begin on alternate sides of the middle line.
    std::size_t addItem(std::size_t column, bool isCritical) {
        const double side = (columns_[column].size() + column) % 2 == 0 ? -1 : 1;
        items_.push_back({column, isCritical, area_.centre().y + side * line_});
        return columns_[column].emplace_back(items_.size() - 1);
    }

    // Edges to one box share their lanes.
    void route(const KindEdge& edge) {
        const bool leadsBack = layout_.leadsBack(edge);
        std::vector<std::size_t>& way = routes_.emplace_back(1, edge.from);
        while (way.back() != edge.to) {
            const std::size_t last = way.back(), column = leadsBack ? items_[last].column - 1 : items_[last].column + 1;
            if (column == items_[edge.to].column) {
                way.push_back(edge.to);
            } else {
                const auto [lane, isNew] = lanes_.try_emplace({edge.to, column});
                if (isNew) lane->second = addItem(column, false);
                way.push_back(lane->second);
            }
            items_[way.back()].isCritical |= edge.isCritical && !leadsBack;
            items_[last].neighbours.push_back(way.back());
            items_[way.back()].neighbours.push_back(last);
        }
    }

    [[nodiscard]] double heightOf(const std::vector<std::size_t>& column) const {
        double sum = -gap_;
        for (const std::size_t item : column) sum += items_[item].above + items_[item].height + gap_;
        return sum;
    }

    // Boxes have two lines if all columns allow it, or else only those on the critical path have, or none.
    void sizeBoxes() {
        pitch_ = std::min((area_.w + kKindColumnGap * line_) / static_cast<double>(columns_.size()), 20 * line_);
        width_ = std::clamp(0.8 * pitch_, pitch_ - 5 * line_, pitch_ - kKindColumnGap * line_);
        // Two lines for all boxes must leave the room to keep the critical path straight.
        const auto fits = [this](double share) {
            return std::ranges::all_of(columns_, [&](const auto& column) { return heightOf(column) <= share * area_.h; });
        };
        for (int saving = 0; saving == 0 || (saving <= 4 && !fits(saving == 1 ? 0.6 : 1)); ++saving) {
            gap_ = (saving < 4 ? kKindRowGap : 0.1) * line_;
            for (std::size_t box = 0; box < layout_.boxes.size(); ++box) {
                if (saving == 3) layout_.boxes[box].remark.clear();
                items_[box].height = (saving < (items_[box].isCritical ? 2 : 1) ? kHighKindBox : kLowKindBox) * line_;
                items_[box].above = layout_.boxes[box].remark.empty() ? 0 : kKindRemarkHeight * line_;
            }
        }
    }

    // Moves the items of a column as near to the mean of their neighbours as their heights allow.
    void settle(std::vector<std::size_t>& column) {
        constexpr double kWeightOfCritical = 50;
        for (const std::size_t index : column) {
            Item& item = items_[index];
            for (const std::size_t other : item.neighbours) item.y += items_[other].y;
            item.y = item.isCritical ? area_.centre().y : item.y / static_cast<double>(item.neighbours.size() + 1);
        }
        if (!layout_.edges.empty()) stableSort(column, {}, [this](std::size_t item) { return items_[item].y; });
        std::vector<double> offsets, tops, weights;
        double offset = 0;
        for (const std::size_t index : column) {
            const Item& item = items_[index];
            offsets.push_back(offset + item.above + item.height / 2);
            tops.push_back(item.y - offsets.back());
            weights.push_back(item.isCritical ? kWeightOfCritical : 1);
            offset += item.above + item.height + gap_;
        }
        isotonicRegression(tops, weights);
        const double lowestTop = area_.bottom() - heightOf(column);
        for (std::size_t i = 0; i < column.size(); ++i)
            items_[column[i]].y = std::max(area_.y, std::min(tops[i], lowestTop)) + offsets[i];
    }

    [[nodiscard]] double xOf(std::size_t column) const {
        return area_.centre().x + pitch_ * (static_cast<double>(column) - static_cast<double>(columns_.size() - 1) / 2);
    }

    // An edge that leads back meets its boxes below their middle, clear of the one that leads on.
    void trace(KindEdge& edge, const std::vector<std::size_t>& way) const {
        constexpr int kSteps = 10;
        const double direction = layout_.leadsBack(edge) ? -1 : 1;
        const auto side = [&](const Item& item, double towards) {
            return picture::Point{xOf(item.column) + towards * width_ / 2, item.y + (direction < 0 ? 0.3 * item.height : 0)};
        };
        for (std::size_t i = 1; i < way.size(); ++i) {
            const picture::Point from = side(items_[way[i - 1]], direction), to = side(items_[way[i]], -direction);
            const double span = to.x - from.x - direction * 0.3 * line_;  // the rest is straight, for the head of the arrow
            for (int step = 0; step <= kSteps; ++step) {
                const double t = static_cast<double>(step) / kSteps;
                edge.path.push_back({from.x + span * t, from.y + (to.y - from.y) * t * t * (3 - 2 * t)});
            }
            edge.path.push_back(to);
        }
    }

    KindLayout& layout_;
    picture::Rect area_;
    double line_, pitch_ = 0, width_ = 0, gap_ = 0;
    std::vector<Item> items_;
    std::vector<std::vector<std::size_t>> columns_, routes_;            // of items; a route for each edge
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> lanes_;  // by target and column
};

}  // namespace

KindLayout placeKinds(const DagScene& scene, const LimitingPath* path, const picture::Rect& area,
                      const picture::Typeface& typeface) {
    constexpr std::size_t kMeasuredNames = 8;
    const TaskGraph& graph = *scene.graph;
    const double line = typeface.line;
    const KindFolding folding(graph, *scene.kinds, scene.workOfKind, path);
    double width = 4.5 * line;
    for (const KindId kind : std::span(folding.candidates()).first(std::min(kMeasuredNames, folding.candidates().size())))
        width = std::max(width, typeface.width(scene.labelOf(kind), true) + line);
    // Without edges, no chain asks for many columns.
    width = std::min(width, (graph.edgeCount() > 0 ? 7.5 : 16) * line);
    const double columns = (area.w + kKindColumnGap * line) / (width + kKindColumnGap * line);
    const double rows = (area.h / line - kKindRemarkHeight - 1) / (kLowKindBox + kKindRowGap);
    KindLayout layout =
        folding.fold(static_cast<std::size_t>(std::max(1.0, columns)), static_cast<std::size_t>(std::max(2.0, rows)));
    addKindRemarks(layout, path);
    KindPlacer(layout, area, line).place();
    return layout;
}

}  // namespace loom
