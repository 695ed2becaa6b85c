#include "app/features/regions/region_layout.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

RegionLayout::RegionLayout(const SiteMap& map, std::size_t nodes, Time time, const QRectF& area, double line)
    : line_(line), boxes_(map.sites().size()), chips_(nodes), members_(map.sites().size()) {
    for (std::size_t n = 0; n < nodes; ++n) members_[map.siteOf(NodeId(n), time)].emplace_back(n);
    std::vector<std::vector<std::uint32_t>> tiers(kTierWords.size());
    for (std::uint32_t s = 0; s < map.sites().size(); ++s)
        tiers[tiers.size() - 1 - static_cast<std::size_t>(map.sites()[s].location.tier)].push_back(s);
    ranges::erase_if(tiers, [](const std::vector<std::uint32_t>& sites) { return sites.empty(); });
    const auto count = static_cast<double>(tiers.size());
    const double height = std::clamp(0.45 * area.height() / count, 2.1 * line, 4.5 * line), labelWidth = 4 * line;
    // Arrows within the first or the last row need room beyond it. Devices rarely send to each other.
    const bool endsWithDevices = map.sites()[tiers.back().front()].location.tier == NodeTier::device;
    const double outer = tiers.front().size() > 1 || (tiers.back().size() > 1 && !endsWithDevices) ? 0.5 : 0.1;
    gap_ = std::max(0.0, area.height() - count * height) / (count - 1 + 2 * outer);
    margin_ = outer * gap_;
    width_ = std::max(1.0, area.width() - labelWidth);
    double top = area.top() + margin_;
    for (std::vector<std::uint32_t>& sites : tiers) {
        rows_.push_back({map.sites()[sites.front()].location.tier, {area.left(), top, labelWidth, height}});
        placeRow(map, std::move(sites), {area.left() + labelWidth, top, width_, height});
        top += height + gap_;
    }
}

void RegionLayout::placeRow(const SiteMap& map, std::vector<std::uint32_t> sites, const QRectF& band) {
    sites.resize(std::clamp<std::size_t>(static_cast<std::size_t>(band.width() / (5 * line_)), 1, sites.size()));
    const auto regionOf = [&](std::uint32_t site) {
        return std::pair(map.sites()[site].location.provider, map.sites()[site].location.region);
    };
    const std::vector<std::uint32_t> written = sites;
    stableSort(sites, {}, [&](std::uint32_t site) { return *ranges::find(written, regionOf(site), regionOf); });
    const double pitch = band.width() / static_cast<double>(sites.size()), width = std::min(0.75 * pitch, 15 * line_);
    std::size_t first = 0;  // of the region
    for (std::size_t i = 0; i < sites.size(); ++i) {
        boxes_[sites[i]] = {band.left() + pitch * (static_cast<double>(i) + 0.5) - width / 2, band.top(), width, band.height()};
        placeChips(sites[i]);
        if (i + 1 < sites.size() && regionOf(sites[i + 1]) == regionOf(sites[i])) continue;
        if (i > first && !regionOf(sites[i]).second.empty())
            frames_.push_back((boxes_[sites[first]] | boxes_[sites[i]]).adjusted(-5, -5, 5, 5));
        first = i + 1;
    }
}

// Chips are half as wide again as they are high, like a battery.
void RegionLayout::placeChips(std::size_t site) {
    constexpr int kLeastPitch = 5;
    const QRectF room = boxes_[site].adjusted(5, 1.15 * line_, -3, -1);
    const std::vector<NodeId>& nodes = members_[site];
    for (int pitch = static_cast<int>(1.3 * line_); pitch >= kLeastPitch && room.isValid(); --pitch) {
        const auto columns = static_cast<std::size_t>(room.width() / (1.5 * pitch));
        if (columns * static_cast<std::size_t>(room.height() / pitch) < nodes.size()) continue;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            const std::size_t row = i / columns;
            const QPointF cell(1.5 * static_cast<double>(i % columns), static_cast<double>(row));
            chips_[nodes[i].index()] = QRectF(room.topLeft() + cell * pitch, QSizeF(1.2, 0.75) * pitch);
        }
        return;
    }
}

QPainterPath RegionLayout::arrow(std::uint32_t from, std::uint32_t to) const {
    const QRectF &a = boxes_[from], &b = boxes_[to];
    if (a.isNull() || b.isNull()) return {};
    const double reach = (b.center().x() - a.center().x()) / width_;
    if (a.top() == b.top()) {
        // Rightward arrows arch above the row and leftward ones below. Longer ones enclose shorter ones.
        const double side = reach > 0 ? 1 : -1, y = reach > 0 ? a.top() : a.bottom(), inset = 0.45 * (side - reach) * a.width();
        const double room = rows_.size() == 1 ? margin_ - line_ / 2 : std::max(margin_, 0.4 * gap_);
        const QPointF start(a.center().x() + inset, y), end(b.center().x() - inset, y);
        QPainterPath path(start);
        const QPointF lift(0, -side * room * (0.2 + 1.1 * std::abs(reach))), along = (end - start) / 12;
        path.cubicTo(start + lift + along, end + lift - along, end);
        return path;
    }
    // Upward arrows keep to the left. Those that skip a row bend round its boxes.
    const bool rises = b.top() < a.top();
    const double side = rises ? -0.12 : 0.12, towards = std::clamp(reach, -0.35, 0.35);  // shares of the width of a box
    const QPointF start(a.center().x() + (side + towards) * a.width(), rises ? a.top() : a.bottom());
    const QPointF end(b.center().x() + (side - towards) * b.width(), rises ? b.bottom() : b.top());
    QPointF middle = (start + end) / 2;
    for (const QRectF& box : boxes_) {
        if (!box.contains(middle)) continue;
        middle.rx() += 2 * ((middle.x() < box.center().x() ? box.left() - line_ : box.right() + line_) - middle.x());
        break;
    }
    QPainterPath path(start);
    path.quadTo(middle, end);
    return path;
}

}  // namespace loom
