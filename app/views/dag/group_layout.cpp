#include "app/views/dag/group_layout.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include <QFontMetricsF>

#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/dag/group_text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr std::uint32_t kMaxChips = 260, kMaxGroupBoxes = 60;  // these limits bound the cost of a frame
constexpr std::size_t kMaxGroupLines = 40;
constexpr double kGroupGap = 20, kWidestGroupGap = 130, kGroupRowGap = 20, kWidestCard = 300, kProgressHeight = 12;

std::uint32_t dividedUp(std::uint32_t count, std::uint32_t by) { return (count + by - 1) / by; }

// The least of 1, 2, 5, 10, 20, 50, … that is at least `count`.
std::uint32_t roundCount(std::uint32_t count) {
    for (std::uint32_t power = 1;; power *= 10)
        for (const std::uint32_t digit : {1U, 2U, 5U})
            if (digit * power >= count) return digit * power;
}

class GroupPlacer {
public:
    GroupPlacer(const Scenario& scenario, const picture::Aliases& aliases, const Grouping& grouping, PlaceRange scope,
                const QRectF& area, const QFont& font)
        : graph_(*scenario.graph),
          grouping_(grouping),
          text_(scenario, aliases, grouping),
          scope_(scope),
          area_(area),
          heading_(headingFontOf(font)),
          detail_(detailFontOf(font)),
          line_(std::ceil(heading_.height())),
          firstGroup_(grouping.groupAt(scope.begin)),
          groups_(grouping.groupAt(scope.end - 1) + 1 - firstGroup_) {
        out_.font = font;
    }

    GroupLayout place() {
        if (!placeEachGroup()) placeRegrouped();
        routeLinks();
        return std::move(out_);
    }

private:
    bool placeEachGroup() {
        if (groups_ > kMaxGroupBoxes) return false;
        makeBoxes(groups_ > 1 ? 1 : scope_.size());
        linkBoxes();
        // The largest blocks turn into cards until the row fits. A few chips among many cards are not worth their room.
        for (std::vector<GroupBox*> blocks = labelSmallBoxes(); !blocks.empty(); blocks.pop_back()) {
            if (out_.boxes.size() <= 3 || 4 * out_.tasksInCards() <= std::size_t{3} * scope_.size())
                for (const bool oneLine : {true, false})
                    if (placeBlocks(oneLine)) return true;
            blocks.back()->labels.clear();
        }
        return groups_ > 1 && placeCards();
    }

    void placeRegrouped() {
        constexpr std::uint32_t kFewestInPart = 50;
        out_.regrouped = true;
        const std::uint32_t units = groups_ > 1 ? groups_ : scope_.size(), half = dividedUp(units, 2);
        for (std::uint32_t step = std::max(groups_ > 1 ? 2 : kFewestInPart, dividedUp(units, kMaxGroupBoxes));; ++step) {
            step = std::min(half, step > 5 ? roundCount(step) : step);
            makeBoxes(step);
            if (placeCards() || step == half) break;
        }
        linkBoxes();
    }

    // Each box holds `step` groups, or `step` tasks if the scope lies within one group.
    void makeBoxes(std::uint32_t step) {
        out_.boxes.clear();
        out_.links.clear();
        const std::uint32_t units = groups_ > 1 ? groups_ : scope_.size();
        for (std::uint32_t from = 0; from < units; from += step) {
            const std::uint32_t to = std::min(units, from + step);
            out_.boxes.emplace_back().range =
                groups_ > 1 ? PlaceRange{grouping_.groups[firstGroup_ + from].begin, grouping_.groups[firstGroup_ + to - 1].end}
                            : PlaceRange{scope_.begin + from, scope_.begin + to};
        }
        step_ = step;
    }

    void linkBoxes() {
        if (groups_ == 1) return;
        const auto count = static_cast<std::uint32_t>(out_.boxes.size());
        std::vector<std::uint64_t> edges(std::size_t{count} * count);
        for (const GroupEdges& link : grouping_.links) {
            const std::uint32_t from = link.from - firstGroup_,
                                to = link.to - firstGroup_;  // unsigned, so groups before the scope become too large
            if (from < groups_ && to < groups_) edges[from / step_ * count + to / step_] += link.edges;
        }
        for (std::uint32_t pair = 0; pair < edges.size(); ++pair) {
            const GroupEdges between{pair / count, pair % count, edges[pair]};
            if (between.edges == 0 || between.from == between.to) continue;
            const PlaceRange from = out_.boxes[between.from].range, to = out_.boxes[between.to].range;
            const bool complete = from.size() > 1 && to.size() > 1 && between.edges == std::uint64_t{from.size()} * to.size();
            out_.links.push_back({between, complete ? text_.allToAll(from, to) : QString()});
        }
    }

    // Returns the boxes that got labels, smallest first, and among equals those with the longer tasks.
    std::vector<GroupBox*> labelSmallBoxes() {
        std::vector<GroupBox*> boxes;
        boxes.reserve(out_.boxes.size());
        for (GroupBox& box : out_.boxes) boxes.push_back(&box);
        stableSort(boxes, {}, [this](const GroupBox* box) {
            return std::pair(box->range.size(), -graph_.work(grouping_.order[box->range.begin]));
        });
        std::uint32_t chips = 0;
        for (GroupBox* box : boxes) {
            chips += box->range.size();
            if (chips > kMaxChips) break;
            box->labels = text_.labels(box->range);
            double widest = detail_.horizontalAdvance(QStringLiteral("00"));
            for (const QString& label : box->labels) widest = std::max(widest, detail_.horizontalAdvance(label));
            box->chip = {std::ceil(widest) + kChipPadding + 1, line_ + 10};
        }
        ranges::erase_if(boxes, std::mem_fn(&GroupBox::isCard));
        return boxes;
    }

    [[nodiscard]] double cardHeight() const { return 2 * line_ + kProgressHeight + 3 + 2 * GroupBox::kCardPadding; }
    [[nodiscard]] double headingHeight() const { return (out_.oneLineHeadings ? 1 : 2) * line_ + 6; }
    // Lines between boxes that are not neighbours run below the row.
    [[nodiscard]] double roomForLines() const {
        return ranges::any_of(out_.links, [](const GroupLink& link) { return link.between.to != link.between.from + 1; })
                   ? kGroupRowGap - 4
                   : 0;
    }

    void sizeBox(GroupBox& box, std::uint32_t rows) const {
        const bool oneLine = out_.oneLineHeadings && !box.isCard();
        box.title = oneLine ? text_.heading(box.range) : text_.name(box.range);
        const double title = heading_.horizontalAdvance(box.title) + 2;
        const double count = detail_.horizontalAdvance(QStringLiteral("%L1/%L1").arg(box.range.size())) + 2;
        const double words = std::ceil(oneLine ? title + std::max(count + 8, 5 * line_) : std::max(title, count));
        if (box.isCard()) return box.frame.setSize({words + 2 * GroupBox::kCardPadding, cardHeight()});
        const std::uint32_t columns = dividedUp(box.range.size(), rows);
        box.columns = static_cast<int>(columns);
        box.frame.setSize({std::max(words, columns * (box.chip.width() + GroupBox::kChipGap) - GroupBox::kChipGap),
                           headingHeight() + dividedUp(box.range.size(), columns) * (box.chip.height() + GroupBox::kChipGap) -
                               GroupBox::kChipGap});
    }

    [[nodiscard]] double gapAfter(std::size_t box) const {
        const auto link = ranges::find_if(
            out_.links, [box](const GroupLink& each) { return each.between.from == box && each.between.to == box + 1; });
        return link == out_.links.end() || link->label.isEmpty()
                   ? kGroupGap
                   : std::ceil(detail_.size(0, link->label).width()) + kGroupGap + 8;
    }

    [[nodiscard]] double widthOf(std::size_t begin, std::size_t end) const {
        double width = 0;
        for (std::size_t box = begin; box < end; ++box)
            width += out_.boxes[box].frame.width() + (box + 1 < end ? gapAfter(box) : 0);
        return width;
    }

    // One row of boxes, with as many rows of chips as fit. That leaves room for wide bands.
    bool placeBlocks(bool oneLine) {
        out_.oneLineHeadings = oneLine;
        const auto fitsWidth = [this](std::uint32_t rows) {
            for (GroupBox& box : out_.boxes) sizeBox(box, rows);
            return widthOf(0, out_.boxes.size()) <= area_.width();
        };
        const double room = area_.height() - roomForLines();
        const auto most = static_cast<std::uint32_t>(
            std::max(1.0, (room - headingHeight() + GroupBox::kChipGap) / (line_ + 10 + GroupBox::kChipGap)));
        if (!fitsWidth(most)) return false;
        const auto tallest = [this] {
            double height = 0;
            for (const GroupBox& box : out_.boxes) height = std::max(height, box.frame.height());
            return height;
        };
        const double stretch = std::clamp(room / tallest(), 1.0, 1.5);
        for (GroupBox& box : out_.boxes) {
            box.chip.setHeight(std::floor(box.chip.height() * stretch));
            sizeBox(box, most);
        }
        placeRow(0, out_.boxes.size(), 0, area_.top() + std::max(0.0, room - tallest()) / 2, kWidestCard);
        return true;
    }

    // Rows of cards in reading order. They are placed even if they do not fit.
    bool placeCards() {
        std::vector<std::size_t> starts{0};
        double x = 0, widest = 0;
        for (GroupBox& box : out_.boxes) {
            sizeBox(box, 1);
            widest = std::max(widest, box.frame.width());
        }
        for (std::size_t box = 0; box < out_.boxes.size(); ++box) {
            QRectF& frame = out_.boxes[box].frame;
            if (out_.regrouped) frame.setWidth(widest);
            if (box > 0 && x + frame.width() > area_.width()) {
                starts.push_back(box);
                x = 0;
            }
            x += frame.width() + gapAfter(box);
        }
        const double pitch = cardHeight() + kGroupRowGap, spare = area_.height() + 6 - pitch * static_cast<double>(starts.size());
        const bool single = starts.size() == 1;
        starts.push_back(out_.boxes.size());
        for (std::size_t row = 0; row + 1 < starts.size(); ++row)
            placeRow(starts[row], starts[row + 1], static_cast<int>(row),
                     area_.top() + std::max(0.0, spare) / 2 + pitch * static_cast<double>(row), single ? kWidestCard : 0);
        return single || spare >= 0;
    }

    // Spare width goes to the cards, up to `widestCard`, and to the gaps; none is shared out where that is 0.
    void placeRow(std::size_t begin, std::size_t end, int row, double top, double widestCard) {
        const double share =
            widestCard > 0 ? std::max(0.0, area_.width() - widthOf(begin, end)) / static_cast<double>(end - begin) : 0;
        double x = area_.left();
        for (std::size_t index = begin; index < end; ++index) {
            GroupBox& box = out_.boxes[index];
            const double gap = gapAfter(index), moreGap = std::clamp(kWidestGroupGap - gap, 0.0, share * 0.6);
            const double limit = box.isCard() ? widestCard - box.frame.width() : 3 * line_ * box.columns;
            box.row = row;
            box.frame = {std::floor(x), std::floor(top), std::floor(box.frame.width() + std::clamp(limit, 0.0, share - moreGap)),
                         box.frame.height()};
            if (box.isCard()) {
                box.body = box.frame - (QMarginsF() + GroupBox::kCardPadding);
                box.body.setTop(box.body.bottom() - kProgressHeight);
            } else {
                box.body = box.frame.adjusted(0, headingHeight(), 0, 0);
                box.chip.setWidth(std::floor((box.body.width() + GroupBox::kChipGap) / box.columns) - GroupBox::kChipGap);
            }
            x += box.frame.width() + gap + moreGap;
        }
    }

    // A band is as high at each end as the box there, and narrows towards the box with fewer tasks.
    static QPolygonF bandBetween(const GroupBox& from, const GroupBox& to) {
        const auto side = [](const GroupBox& box, const GroupBox& other) {
            const QRectF whole = box.isCard() ? box.frame.adjusted(0, 6, 0, -6) : box.body;
            const double inset = box.range.size() < other.range.size() ? whole.height() * 0.16 : 0;
            return whole.adjusted(-4, inset, 4, -inset);
        };
        const QRectF left = side(from, to), right = side(to, from);
        return QPolygonF({left.topRight(), right.topLeft(), right.bottomLeft(), left.bottomRight()});
    }

    [[nodiscard]] QPolygonF lineBetween(const GroupBox& from, const GroupBox& to, std::size_t number) const {
        const auto lane = static_cast<double>(number % 4);
        double y = 0;
        for (const GroupBox& box : out_.boxes)
            if (box.row == from.row) y = std::max(y, box.frame.bottom() + 6.5 + 3 * lane);
        const double x0 = std::floor(from.frame.center().x()) + 4.5 + 4 * lane,
                     x1 = std::floor(to.frame.center().x()) - 4.5 - 4 * lane;
        return QPolygonF(
            {{x0, from.frame.bottom()}, {x0, y}, {x1, y}, {x1, to.row > from.row ? to.frame.top() : to.frame.bottom()}});
    }

    void routeLinks() {
        stableSort(out_.links, std::greater(), [](const GroupLink& link) { return link.between.edges; });
        std::size_t lines = 0;
        for (GroupLink& link : out_.links) {
            const GroupBox &from = out_.boxes[link.between.from], &to = out_.boxes[link.between.to];
            link.band = link.between.to == link.between.from + 1 && from.row == to.row;
            if (link.band)
                link.shape = bandBetween(from, to);
            else if (lines < kMaxGroupLines)
                link.shape = lineBetween(from, to, lines++);
        }
        out_.linksLeftOut = ranges::erase_if(out_.links, [](const GroupLink& link) { return link.shape.isEmpty(); });
    }

    const TaskGraph& graph_;
    const Grouping& grouping_;
    GroupText text_;
    PlaceRange scope_;
    QRectF area_;
    QFontMetricsF heading_, detail_;
    double line_;
    std::uint32_t firstGroup_, groups_;  // the groups within the scope
    std::uint32_t step_ = 1;
    GroupLayout out_;
};

}  // namespace

QRectF GroupBox::boxOf(std::uint32_t place) const {
    if (isCard()) return frame;
    const int index = static_cast<int>(place - range.begin), line = index / columns;
    return {body.topLeft() + QPointF(index % columns * (chip.width() + kChipGap), line * (chip.height() + kChipGap)), chip};
}

int GroupLayout::boxAt(QPointF position) const {
    const auto found = ranges::find_if(boxes, [position](const GroupBox& box) { return box.frame.contains(position); });
    return found == boxes.end() ? -1 : static_cast<int>(found - boxes.begin());
}

int GroupLayout::boxWith(std::uint32_t place) const {
    const auto found = ranges::upper_bound(boxes, place, {}, [](const GroupBox& box) { return box.range.end; });
    return found == boxes.end() || !found->range.has(place) ? -1 : static_cast<int>(found - boxes.begin());
}

std::size_t GroupLayout::tasksInCards() const {
    std::size_t tasks = 0;
    for (const GroupBox& box : boxes) tasks += box.isCard() ? box.range.size() : 0;
    return tasks;
}

GroupLayout layOutGroups(const Scenario& scenario, const picture::Aliases& aliases, const Grouping& grouping, PlaceRange scope,
                         const QRectF& area, const QFont& font) {
    const double line = QFontMetricsF(font).height();
    if (const double scale = std::min({area.width() / (32 * line), area.height() / (16 * line), 1.6}); scale > 1.1) {
        GroupLayout large = GroupPlacer(scenario, aliases, grouping, scope, area, resizedFont(font, scale)).place();
        if (large.tasksInCards() == 0) return large;
    }
    return GroupPlacer(scenario, aliases, grouping, scope, area, font).place();
}

}  // namespace loom
