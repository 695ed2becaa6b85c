#include "app/features/editor/drawing/draft.h"

#include <QCoreApplication>

#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/scenario/resolve/resolve_graph.h"

namespace loom {

QString DraftProperty::textOf(const QVariant& value) const {
    if (!value.isValid()) return absent;
    if (!range) return value.toString().isEmpty() ? none : value.toString();
    return value.toDouble() == 0 && !none.isEmpty() ? none : fieldText(value.toDouble(), *range);
}

Draft::Draft(FilePtr from, std::size_t chosenWorkload) : source(std::move(from)), workload(chosenWorkload), file(*source) {
    if (const Result<ScenarioPtr> whole = resolveScenario(file)) {
        scenario = *whole;
        return;
    }
    auto partial = std::make_shared<Scenario>();
    scenario = partial;
    partial->file = file;
    Result<Platform> platform = resolvePlatform(file.platform, file.baseFolder, file.seed);
    const bool placed = platform.ok();
    // Tasks can be drawn before their cluster is.
    partial->platform =
        std::make_shared<const Platform>(placed ? std::move(*platform) : *resolvePlatform(ScenarioFile().platform, {}, 1));
    if (const Result<std::uint32_t> graph = resolveGraph(*partial); !graph)
        unresolved = messageText((placed ? graph.error() : platform.error()).message());
    if (!placed) partial->platform = nullptr;
}

std::uint32_t Draft::addItem(DraftKind kind, std::size_t index, std::string name) {
    const auto item = static_cast<std::uint32_t>(items.size());
    items.push_back({kind, index, name});
    byName_[items.back().isConnection()].emplace(std::move(name), item);
    diagram.itemCount = items.size();
    return item;
}

NamedParts Draft::partsOf(const ItemList& chosen) const {
    NamedParts parts;
    for (const std::uint32_t item : chosen)
        (items[item].isConnection() ? parts.connections : parts.vertices).push_back(items[item].name);
    return parts;
}

ItemList Draft::itemsNamed(const NamedParts& parts) const {
    ItemList found;
    for (const bool connection : {false, true})
        for (const std::string& name : connection ? parts.connections : parts.vertices)
            if (const auto item = byName_[connection].find(name); item != byName_[connection].end())
                found.push_back(item->second);
    return found;
}

ItemList Draft::counterparts(const Draft& earlier, const ItemList& chosen) const {
    ItemList found;
    for (const std::uint32_t item : chosen) {
        const DraftItem& old = earlier.items[item];
        const auto& names = byName_[old.isConnection()];
        const bool inPlace = items.size() == earlier.items.size() && items[item].kind == old.kind;
        if (inPlace && (items[item].name == old.name ||
                        (!names.contains(old.name) && !earlier.byName_[old.isConnection()].contains(items[item].name))))
            found.push_back(item);
        else if (const auto same = names.find(old.name); same != names.end())
            found.push_back(same->second);
    }
    return found;
}

QString Draft::titleOf(const ItemList& chosen) const {
    if (chosen.empty()) return {};
    const DraftItem& first = items[chosen.front()];
    if (chosen.size() == 1 && !first.isConnection()) return shortName(first.name);
    if (chosen.size() == 1) {
        const auto [from, to] = endsOf(first);
        return QCoreApplication::translate("Draft", "%1 to %2").arg(shortName(from), shortName(to));
    }
    constexpr std::array kCounts{QT_TRANSLATE_NOOP("Draft", "%1 nodes"), QT_TRANSLATE_NOOP("Draft", "%1 switches"),
                                 QT_TRANSLATE_NOOP("Draft", "%1 racks"), QT_TRANSLATE_NOOP("Draft", "%1 links"),
                                 QT_TRANSLATE_NOOP("Draft", "%1 tasks"), QT_TRANSLATE_NOOP("Draft", "%1 edges"),
                                 QT_TRANSLATE_NOOP("Draft", "%1 items")};
    const bool alike = ranges::all_of(chosen, [&](std::uint32_t item) { return items[item].kind == first.kind; });
    return QCoreApplication::translate("Draft", alike ? kCounts[static_cast<std::size_t>(first.kind)] : kCounts.back())
        .arg(countText(chosen.size()));
}

QPointF cornerAround(const Draft& draft, QPointF centre, QSizeF size) {
    return snappedToGrid(draft.diagram.freePlace({centre - QPointF(size.width(), size.height()) / 2, size}));
}

}  // namespace loom
