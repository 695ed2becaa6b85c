#include "app/features/editor/drawing/tier_layout.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

using BoxRow = std::vector<std::size_t>;

constexpr double kTierPlaceGap = 12;
constexpr double kNarrowestFrame = 232;
constexpr double kTierGap = 112;
constexpr double kAsideGap = 208;
constexpr double kShortestRow = 2300;
constexpr std::size_t kMaxInRing = 12;

// Sizes the frames, and places their boxes relative to them.
void fillFrames(std::vector<DiagramBox>& boxes) {
    std::vector<BoxRow> members(boxes.size());
    for (std::size_t b = 0; b < boxes.size(); ++b)
        if (boxes[b].frame != kNoBox) members[boxes[b].frame].push_back(b);
    const bool many = ranges::count(boxes, DiagramBox::Look::frame, &DiagramBox::look) > 4;
    for (std::size_t f = 0; f < boxes.size(); ++f) {
        if (boxes[f].look != DiagramBox::Look::frame) continue;
        const std::size_t count = members[f].size(), columns = count <= 2 && many ? 2 : count <= 12 ? 4 : count <= 32 ? 8 : 12;
        QSizeF cell(96, 72);
        for (const std::size_t b : members[f]) cell = cell.expandedTo(boxes[b].rect.size());
        const double inner = static_cast<double>(columns) * (cell.width() + kTierPlaceGap) - kTierPlaceGap;

        QPointF at(0, kFrameHead);
        for (std::size_t i = 0; i < count; ++i) {
            if (i > 0 && i % columns == 0) at = {0, at.y() + cell.height() + kBusRise + kTierPlaceGap};
            boxes[members[f][i]].rect = {at + QPointF(kFrameSide, 0), cell};
            at.rx() += cell.width() + kTierPlaceGap;
        }
        boxes[f].rect.setSize({inner + 2 * kFrameSide, at.y() + cell.height() + kFrameFoot});
    }
}

// The tiers from the bottom up: `bottom`, then the hubs by their distance from it.
std::vector<BoxRow> findTiers(const Diagram& diagram, BoxRow bottom, const BoxRow& hubs) {
    std::vector<BoxRow> neighbours(diagram.boxes.size());
    for (const DiagramLine& line : diagram.lines) {
        if (line.look == DiagramLine::Look::bus || line.from == line.to) continue;
        neighbours[line.from].push_back(line.to);
        neighbours[line.to].push_back(line.from);
    }
    std::vector<bool> open(diagram.boxes.size(), false);
    for (const std::size_t hub : hubs) open[hub] = true;
    stableSort(bottom, {},
               [&](std::size_t b) { return !neighbours[b].empty() && open[neighbours[b][0]] ? neighbours[b][0] : kNoBox; });
    std::vector<BoxRow> tiers{bottom};
    while (!tiers.back().empty()) {
        BoxRow above;
        for (const std::size_t b : tiers.back())
            for (const std::size_t next : neighbours[b]) {
                if (open[next]) above.push_back(next);
                open[next] = false;
            }
        tiers.push_back(std::move(above));
    }
    for (const std::size_t hub : hubs)
        if (open[hub]) tiers.back().push_back(hub);
    if (tiers.back().empty()) tiers.pop_back();
    return tiers;
}

QSizeF largestOf(const std::vector<DiagramBox>& boxes, const BoxRow& row) {
    QSizeF size(0, 0);
    for (const std::size_t b : row) size = size.expandedTo(boxes[b].rect.size());
    return size;
}

// Places rows centred on x = 0, ending at `bottom` and at least `spread` wide. Returns their bounds.
QRectF placeRows(std::vector<DiagramBox>& boxes, const BoxRow& tier, double bottom, double spread, bool meshed) {
    const QSizeF largest = largestOf(boxes, tier);
    const double gap = meshed ? 104 : largest.width() >= kNarrowestFrame ? 48 : 24, rowGap = meshed ? 72 : 56;
    double length = 0;
    for (const std::size_t b : tier) length += boxes[b].rect.width() + gap;
    const auto count = static_cast<double>(tier.size());
    const double limit = std::max({kShortestRow, 1.2 * spread, std::sqrt(length * (largest.height() + rowGap) * 5)});
    const auto columns = static_cast<std::size_t>(std::ceil(meshed ? std::sqrt(count) : count / std::ceil(length / limit)));
    QRectF covered;
    for (std::size_t row = (tier.size() + columns - 1) / columns; row-- > 0;) {
        const auto at = [&](std::size_t i) { return tier.begin() + static_cast<std::ptrdiff_t>(std::min(i, tier.size())); };
        const BoxRow line(at(row * columns), at((row + 1) * columns));
        const auto cell = [&](std::size_t b) {
            return std::max(boxes[b].rect.width() + gap, spread / static_cast<double>(line.size()));
        };
        double x = 0;
        for (const std::size_t b : line) x -= cell(b) / 2;
        bottom -= largestOf(boxes, line).height();
        for (const std::size_t b : line) {
            boxes[b].rect.moveTopLeft({x + (cell(b) - boxes[b].rect.width()) / 2, bottom});
            covered |= boxes[b].rect;
            x += cell(b);
        }
        bottom -= rowGap;
    }
    return covered;
}

void placeInRing(std::vector<DiagramBox>& boxes, const BoxRow& ring) {
    const QSizeF size = largestOf(boxes, ring);
    const auto count = static_cast<double>(ring.size());
    const double reach = std::max(1.0, count / 7);
    for (std::size_t i = 0; i < ring.size(); ++i) {
        const double turn = 2 * std::numbers::pi * (static_cast<double>(i) - (ring.size() % 2 == 0 ? 0.5 : 0)) / count;
        boxes[ring[i]].rect.moveCenter(QPointF(std::sin(turn) * (size.width() + 170), -std::cos(turn) * (size.height() + 80)) *
                                       reach);
    }
}

}  // namespace

void layOutInTiers(Diagram& diagram, const std::vector<BoxPlacement>& placements) {
    std::vector<DiagramBox>& boxes = diagram.boxes;
    fillFrames(boxes);
    BoxRow bottom, hubs, aside, all;
    QRectF given, placed;
    for (std::size_t b = 0; b < boxes.size(); ++b) {
        if (boxes[b].frame != kNoBox) continue;
        if (const std::optional<QPointF>& place = placements[b].given) {
            boxes[b].rect.moveTopLeft(*place);
            given |= boxes[b].rect;
            continue;
        }
        (placements[b].aside ? aside : boxes[b].look == DiagramBox::Look::hub ? hubs : bottom).push_back(b);
        all.push_back(b);
    }
    const bool meshed = hubs.empty() && given.isNull();
    if (meshed && all.size() <= kMaxInRing && largestOf(boxes, all).width() < kNarrowestFrame) {
        placeInRing(boxes, all);
    } else {
        QRectF top;
        for (const BoxRow& tier : findTiers(diagram, bottom, hubs)) {
            top = placeRows(boxes, tier, placed.top() - std::max(kTierGap, placed.width() / 9), placed.width(), meshed);
            placed |= top;
        }
        for (const std::size_t b : aside) {
            const bool beside = !hubs.empty() && top.width() < kNarrowestFrame;
            boxes[b].rect.moveTopLeft(beside ? top.topRight() + QPointF(kAsideGap, 0)
                                             : QPointF(-boxes[b].rect.width() / 2, top.top() - kTierGap));
        }
    }
    for (const std::size_t b : all) placed |= boxes[b].rect;
    const QPointF shift = given.bottomLeft() + QPointF(0, kTierGap / 2) - placed.topLeft();
    for (const std::size_t b : all) boxes[b].rect.moveTopLeft(snappedToGrid(boxes[b].rect.topLeft() + shift));
    for (DiagramBox& box : boxes)
        if (box.frame != kNoBox) box.rect.translate(boxes[box.frame].rect.topLeft());
}

}  // namespace loom
