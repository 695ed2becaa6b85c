#include "app/common/picture/cluster_layout.h"

#include <algorithm>
#include <numbers>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom::picture {

namespace {

// Sizes are in lines of text.
constexpr double kWidestNode = 16, kHighestNode = 11, kNarrowestCard = 6.5;
constexpr std::size_t kMaxGroupsInRow = 10, kMaxOwnCables = 36;

struct Grid {
    std::size_t columns = 1, rows = 1;
    double w = 0, h = 0;  // of a cell

    Grid(std::size_t count, std::size_t rowCount, const Rect& room)
        : columns((count + rowCount - 1) / rowCount),
          rows((count + columns - 1) / columns),
          w(room.w / static_cast<double>(columns)),
          h(room.h / static_cast<double>(rows)) {}

    // Its cells hold the largest box of this aspect ratio.
    static Grid fitting(std::size_t count, const Rect& room, double aspect) {
        Grid best(count, 1, room);
        for (std::size_t rows = 2; rows <= count && best.w < aspect * best.h; ++rows)
            if (const Grid next(count, rows, room); std::min(next.w, aspect * next.h) > best.w) best = next;
        return best;
    }
    [[nodiscard]] double rowOf(std::size_t i) const { return std::floor(static_cast<double>(i) / static_cast<double>(columns)); }
    [[nodiscard]] Rect cell(std::size_t i, const Rect& room) const {
        return {room.x + w * static_cast<double>(i % columns), room.y + h * rowOf(i), w, h};
    }
};

}  // namespace

Point edgeOf(const Rect& box, Point towards, bool isDisc) {
    const Point way = towards - box.centre();
    if (box.empty()) return box.centre();
    const double reach = 2 * (isDisc ? way.length() / box.w : std::max(std::abs(way.x) / box.w, std::abs(way.y) / box.h));
    return box.centre() + way * (1 / std::max(reach, 1.0));
}

ClusterLayout::ClusterLayout(const Wiring& wiring, const LayoutRequest& request)
    : wiring_(&wiring),
      request_(request),
      boxes_(wiring.topology.vertices.size()),
      elbows_(boxes_.size()),
      groups_(wiring.groups.size()) {
    const Platform& platform = *wiring.platform;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const bool standsApart = NodeId(n) == platform.storage() && !platform.computes(NodeId(n)) && !wiring.sites;
        groupOf_.push_back(standsApart ? kNoVertex : wiring.groupAt(NodeId(n), request.time));
        if (standsApart) continue;
        groups_[groupOf_.back()].nodes.emplace_back(n);
        ++groups_[wiring.homes[n]].size;
    }
    if (request.area.empty()) return;
    request.isRing ? placeRing() : placeTiers(request.area);
}

void ClusterLayout::placeRing() {
    const Rect area = request_.area.inset(0.4 * request_.line, 0.4 * request_.line);
    const auto count = static_cast<double>(groupOf_.size());
    // A low ring stretches further than its nodes grow, which leaves room for the labels of messages.
    const double width = std::min(area.w, 2.2 * area.h), compactWidth = std::min(width, 1.7 * area.h),
                 height = std::min(area.h, 1.3 * area.w);
    const double size = std::min(std::sqrt(std::abs(compactWidth * height)) * 1.75 / std::max(7.0, count), 7.5 * request_.line);
    // An odd number has no node at the very bottom, and two stand side by side.
    const double start = count == 2 ? -std::numbers::pi / 2 : 0;
    const double lowest = count < 3 || groupOf_.size() % 2 == 0 ? 1 : std::cos(std::numbers::pi / count);
    for (std::size_t n = 0; n < groupOf_.size(); ++n) {
        const double angle = start + 2 * std::numbers::pi * static_cast<double>(n) / count;
        const Point offset{(width - size) / 2 * std::sin(angle), (height - size) * ((1 - std::cos(angle)) / (1 + lowest) - 0.5)};
        boxes_[n] = Rect::around(area.centre() + offset, size, size);
    }
}

// Boxes shrink until they leave room for the cables between them.
void ClusterLayout::placeAsSuggested(const Rect& area) {
    const std::vector<Topology::Vertex>& vertices = wiring_->topology.vertices;
    const auto spread = [&](const Topology::Vertex& vertex, float Topology::Vertex::*axis) -> double {
        const auto [low, high] = std::ranges::minmax_element(vertices, {}, axis);
        return (*high).*axis - (*low).*axis < 0.01F ? 0.5 : (vertex.*axis - (*low).*axis) / ((*high).*axis - (*low).*axis);
    };
    Path spots;
    for (const Topology::Vertex& vertex : vertices)
        spots.push_back({spread(vertex, &Topology::Vertex::x), spread(vertex, &Topology::Vertex::y)});
    double h = std::min({7 * request_.line, area.h, area.w / 2});
    for (bool collides = true; collides && h > 0.2 * request_.line; h *= 0.93) {
        collides = false;
        for (std::size_t n = 0; n < spots.size(); ++n) {
            boxes_[n] = {area.x + spots[n].x * (area.w - 1.8 * h), area.y + spots[n].y * (area.h - h), 1.8 * h, h};
            for (std::size_t other = 0; other < n; ++other) collides |= boxes_[n].inset(-0.6 * h, -0.3 * h).meets(boxes_[other]);
        }
    }
}

void ClusterLayout::placeTiers(Rect area) {
    const double line = request_.line;
    const std::size_t nodes = groupOf_.size();
    const bool hasEdge =
        ranges::any_of(wiring_->groups, [](const Wiring::Group& group) { return group.tier != NodeTier::cloud; });
    std::vector<std::uint32_t> top, bottom;
    for (std::uint32_t g = 0; g < groups_.size(); ++g) {
        groups_[g].isOnTop = hasEdge && wiring_->groups[g].tier == NodeTier::cloud;
        if (groups_[g].size > 0) (groups_[g].isOnTop ? top : bottom).push_back(g);
    }
    stableSort(bottom, {}, [&](std::uint32_t g) { return wiring_->groups[g].access; });
    const bool isDirect = boxes_.size() == nodes && !wiring_->sites && !wiring_->cables.empty() && nodes <= 3 * kMaxOwnCables &&
                          wiring_->cables.size() <= 4 * nodes;
    const bool hasQueue = request_.hasQueue && area.h > 9 * line && area.w > 14 * line;
    const bool hasStorage = !isDirect && ranges::count(groupOf_, kNoVertex) > 0;
    const double whole = area.h;
    if (hasQueue || hasStorage || !top.empty()) {
        Rect row = area.takeTop(top.empty() ? std::min(whole / 3.2, (hasQueue ? 3.2 : 1.6) * line) : 0.33 * whole);
        if (hasQueue)
            queue_ = row.takeLeft(row.w * (!top.empty() ? 0.27 : hasStorage ? 0.66 : 1)).takeTop(std::min(row.h, 4.7 * line));
        if (!isDirect) placeTopRow(row, top);
        area.takeTop(0.02 * whole);
    }
    if (request_.hasAddButton && area.w > 30 * line && nodes <= kMaxOwnCables)
        addButton_ = area.takeRight(3.3 * line).takeRight(3 * line);
    if (isDirect) return placeAsSuggested(area);

    const std::vector<std::vector<std::uint32_t>> levels = switchLevels();
    const bool isOneRow = bottom.size() <= kMaxGroupsInRow;
    const double depth = std::max(0.0, static_cast<double>(levels.size()) - (isOneRow ? 0 : 1));
    const double share = (nodes > 12 && depth == 1) || !isOneRow ? 0.13 : 0.4;
    const Rect band = area.takeTop(depth == 0 ? 0 : std::min(0.55 * area.h, std::max(share * area.h, 1.7 * depth * line)));
    isOneRow ? placeRow(area, bottom) : placeRacks(area, bottom);
    placeSwitches(band, levels);
    addButton_.takeTop(band.h);
}

void ClusterLayout::placeTopRow(Rect row, const std::vector<std::uint32_t>& groups) {
    if (!queue_.empty()) row.takeLeft(request_.line);
    if (const NodeId storage = wiring_->platform->storage(); storage.valid() && groupOf_[storage.index()] == kNoVertex)
        boxes_[storage.index()] = row.takeRight(std::min(row.w, 11 * request_.line));
    double nodes = 0;
    for (const std::uint32_t g : groups) nodes += groups_[g].size;
    row.w = std::min(row.w, (nodes + 1) * kWidestNode * request_.line);
    placeRow(row, groups);
}

// Widths grow more slowly than the numbers of nodes, so that one server stays legible beside a thousand devices.
void ClusterLayout::placeRow(const Rect& row, const std::vector<std::uint32_t>& groups) {
    const auto weightOf = [&](std::uint32_t g) { return std::sqrt(std::min(64.0, groups_[g].size)); };
    double total = 0;
    for (const std::uint32_t g : groups) total += weightOf(g);
    const double margin = std::min(0.25 * request_.line, row.w / (20 * total + 1));
    Rect rest = row.inset(-margin, 0);
    for (const std::uint32_t g : groups) {
        groups_[g].box = rest.takeLeft((row.w + 2 * margin) * weightOf(g) / total).inset(margin, 0);
        placeNodes(g, groups_[g].box);
    }
}

// Each rack carries its switch on top.
void ClusterLayout::placeRacks(const Rect& area, const std::vector<std::uint32_t>& groups) {
    const Grid grid = Grid::fitting(groups.size(), area, 0.9);
    for (std::size_t i = 0; i < groups.size(); ++i) {
        Rect room = groups_[groups[i]].box = grid.cell(i, area).inset(grid.w / 20, std::min(grid.w, grid.h) / 20);
        const Rect top = room.takeTop(std::min(1.4 * request_.line, room.h / 9));
        if (const std::uint32_t access = wiring_->groups[groups[i]].access; access != kNoVertex && boxes_[access].empty()) {
            boxes_[access] = top;
            if (i >= grid.columns)
                elbows_[access] = Point{top.x - grid.w / 10 * grid.rowOf(i) / static_cast<double>(grid.rows), area.y};
        }
        placeNodes(groups[i], room);
    }
}

void ClusterLayout::placeNodes(std::uint32_t number, Rect room) {
    Group& group = groups_[number];
    const double line = request_.line;
    if (!wiring_->groups[number].name.empty()) {
        const double height = wiring_->sites && room.h > 6.5 * line        ? 2.2 * line
                              : room.h > 2.8 * line && room.w > 2.5 * line ? 1.15 * line
                                                                           : room.h / 9;
        group.caption = group.isOnTop ? room.takeTop(height) : room.takeBottom(height);
        const double margin = std::min({0.2 * line, room.w / 30, room.h / 20});
        room = room.inset(margin, margin);
    }
    const std::size_t count = std::max<std::size_t>(1, group.nodes.size());
    const bool isBundled = count > kMaxOwnCables;
    Grid grid = room.w >= kNarrowestCard * line * static_cast<double>(count) ? Grid(count, 1, room)
                                                                             : Grid::fitting(count, room, isBundled ? 1.5 : 1.9);
    grid.h = std::min({grid.h, kHighestNode * line, 1.5 * grid.w});
    const double dx = std::max((grid.w - kWidestNode * line) / 2, std::min(0.35 * line, grid.w * 0.06));
    const double dy = grid.rows > 1 ? std::min(0.15 * line, grid.h * 0.06) : 0;
    const auto rows = static_cast<double>(grid.rows);
    room = room.inset(0, (room.h - rows * grid.h) / 2);
    for (std::size_t i = 0; i < group.nodes.size(); ++i) {
        const Rect& box = boxes_[group.nodes[i].index()] = grid.cell(i, room).inset(dx, dy);
        if (const double depth = group.isOnTop ? rows - 1 - grid.rowOf(i) : grid.rowOf(i); depth > 0)
            elbows_[group.nodes[i].index()] = Point{box.x - 2 * dx * depth / rows, group.isOnTop ? room.bottom() : room.y};
    }
}

// By their distance from the nodes at the bottom.
std::vector<std::vector<std::uint32_t>> ClusterLayout::switchLevels() const {
    constexpr std::size_t kMaxLevels = 6;
    std::vector<bool> reached(boxes_.size());
    for (std::size_t n = 0; n < groupOf_.size(); ++n) reached[n] = groupOf_[n] != kNoVertex && !groups_[groupOf_[n]].isOnTop;
    std::vector<std::vector<std::uint32_t>> levels;
    for (std::size_t left = boxes_.size() - groupOf_.size(); left > 0; left -= levels.back().size()) {
        std::vector<bool> next = reached;
        for (const Wiring::Cable& cable : wiring_->cables) {
            if (reached[cable.a] && wiring_->isSwitch(cable.b)) next[cable.b] = true;
            if (reached[cable.b] && wiring_->isSwitch(cable.a)) next[cable.a] = true;
        }
        if (next == reached || levels.size() + 1 == kMaxLevels) next.assign(next.size(), true);
        levels.emplace_back();
        for (auto v = static_cast<std::uint32_t>(groupOf_.size()); v < boxes_.size(); ++v)
            if (next[v] && !reached[v]) levels.back().push_back(v);
        reached = std::move(next);
    }
    return levels;
}

// A switch stands above the middle of what it joins. Where two would then touch, their level is spread evenly.
void ClusterLayout::placeSwitches(const Rect& band, const std::vector<std::vector<std::uint32_t>>& levels) {
    const auto isPlaced = [&](std::uint32_t vertex) { return !boxes_[vertex].empty(); };
    const auto depth =
        static_cast<double>(ranges::count_if(levels, [&](const auto& level) { return !ranges::all_of(level, isPlaced); }));
    const double pitch = band.h / (depth + 0.25), height = std::min(1.35 * request_.line, 0.7 * pitch);
    double y = band.bottom() + 0.1 * pitch;
    for (std::vector<std::uint32_t> level : levels) {
        ranges::erase_if(level, isPlaced);
        if (level.empty()) continue;
        y -= pitch;
        std::vector<double> sum(boxes_.size()), count(boxes_.size());
        const bool isLast = y - pitch < band.y;
        for (const Wiring::Cable& cable : wiring_->cables) {
            for (const auto& [own, other] : {std::pair(cable.a, cable.b), {cable.b, cable.a}}) {
                if (!isPlaced(other) || (boxes_[other].y < y && (!isLast || !wiring_->sites))) continue;
                sum[own] +=
                    (wiring_->sites && !wiring_->isSwitch(other) ? groups_[wiring_->homes[other]].box : boxes_[other]).centre().x;
                ++count[own];
            }
        }
        const auto middleOf = [&](std::uint32_t v) { return count[v] > 0 ? sum[v] / count[v] : band.centre().x; };
        stableSort(level, {}, middleOf);
        const double step = band.w / static_cast<double>(level.size()), width = std::min(5.5 * request_.line, 0.8 * step);
        bool touches = false;
        for (std::size_t i = 1; i < level.size(); ++i) touches |= middleOf(level[i]) - middleOf(level[i - 1]) < 1.05 * width;
        for (std::size_t i = 0; i < level.size(); ++i)
            boxes_[level[i]] =
                Rect::around({touches ? band.x + step * (static_cast<double>(i) + 0.5) : middleOf(level[i]), y}, width, height);
    }
}

const ClusterLayout::Group* ClusterLayout::bundleOf(std::uint32_t vertex) const {
    if (wiring_->isSwitch(vertex) || groupOf_[vertex] == kNoVertex) return nullptr;
    const Group& group = groups_[groupOf_[vertex]];
    if (group.box.empty()) return nullptr;
    return group.nodes.size() > kMaxOwnCables || groupOf_.size() > 3 * kMaxOwnCables ? &group : nullptr;
}

// The first points of a cable from a vertex to a switch.
Path ClusterLayout::exitOf(std::uint32_t vertex, Point towards) const {
    const Group* bundle = bundleOf(vertex);
    const Rect& own = bundle != nullptr ? bundle->box : boxes_[vertex];
    if (own.contains(towards)) return {towards};
    if (const std::optional<Point>& elbow = elbows_[vertex]; elbow && bundle == nullptr)
        return {{own.x, own.centre().y}, {elbow->x, own.centre().y}, *elbow};
    if (wiring_->isSwitch(vertex)) return {own.centre()};
    return {{own.centre().x, towards.y < own.centre().y ? own.y : own.bottom()}};
}

Path ClusterLayout::path(std::uint32_t from, std::uint32_t to) const {
    if (from > to) {
        const Path back = path(to, from);
        return {back.rbegin(), back.rend()};
    }
    const Point a = boxes_[from].centre(), b = boxes_[to].centre();
    // A cable that would pass through a third node, as those that close a torus do, bends around it.
    const Path straight{a, b};
    const auto liesBetween = [&](const Rect& box) {
        return !box.contains(a) && !box.contains(b) && distanceToPath(straight, box.centre()) < 1;
    };
    if (boxes_.size() == groupOf_.size() && boxes_.size() <= 3 * kMaxOwnCables && (b - a).length() > 1 &&
        ranges::any_of(boxes_, liesBetween)) {
        const Point middle = (a + b) * 0.5, side = (b - a).normal() * (2.4 * boxes_[from].h / (b - a).length());
        const Point control = side.dot(request_.area.centre() - middle) < 0 ? middle - side : middle + side;
        return curveBetween(edgeOf(boxes_[from], control), control, edgeOf(boxes_[to], control));
    }
    if (!wiring_->isSwitch(to)) return {edgeOf(boxes_[from], b, request_.isRing), edgeOf(boxes_[to], a, request_.isRing)};
    if (!wiring_->isSwitch(from)) {
        // A device that has been handed over is attached to the switch of its present site.
        const std::uint32_t group = groupOf_[from];
        const bool hasMoved = group != kNoVertex && group != wiring_->homes[from] && wiring_->groups[group].access != kNoVertex;
        const Point end = hasMoved ? boxes_[wiring_->groups[group].access].centre() : b;
        Path points = exitOf(from, end);
        points.push_back(end);
        return points;
    }
    // Between switches of one level, a longer cable hangs lower, so that it passes those in between.
    if (std::abs(a.y - b.y) < 1e-6)
        return curveBetween(a, (a + b) * 0.5 + Point{0, 6 * boxes_[from].h * std::pow((a.x - b.x) / request_.area.w, 2)}, b);
    Path points = exitOf(from, b);
    const Path back = exitOf(to, a);
    points.insert(points.end(), back.rbegin(), back.rend());
    return points;
}

}  // namespace loom::picture
