// One version of the document as an editor shows it. Made on a worker thread, immutable afterwards.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include <QVariant>

#include "app/features/editor/edits/names.h"
#include "app/session/document/document.h"
#include "app/session/document/number_range.h"
#include "app/text/headline.h"
#include "app/views/dag/task_diagram.h"
#include "core/base/function.h"

namespace loom {

enum class DraftKind : std::uint8_t { node, hub, rack, cable, task, edge };

struct DraftItem {
    DraftKind kind = DraftKind::node;
    std::size_t index = 0;  // index in the file's nodes, switches or cables, or id in the graph
    std::string name{};
    std::size_t box = kNoBox;  // the box that shows only this item
    [[nodiscard]] bool isConnection() const { return kind == DraftKind::cable || kind == DraftKind::edge; }
};

// A row of the form and perhaps a column of the table. Values are a double where there is a range, else a QString.
struct DraftProperty {
    QString key{}, title{};
    std::optional<NumberRange> range{};
    QString none{};  // shown for 0 or an empty text; empty if those are not allowed
    // Invalid for an item that does not have the property.
    Function<QVariant(const DraftItem&)> get{};
    Function<EditResult(ScenarioFile&, const NamedParts&, const QVariant&)> set{};
    bool inTable = false;  // such properties come first in a draft
    bool unique = false;   // can be set for only one item at a time, as a name
    QStringList choices{};
    QString absent = QStringLiteral("–");  // in the table, for an item that does not have the property

    [[nodiscard]] QString textOf(const QVariant& value) const;
};

struct Draft {
    // Resolves as much of the scenario as can be.
    Draft(FilePtr from, std::size_t chosenWorkload);
    virtual ~Draft() = default;
    Draft(const Draft&) = delete;
    Draft& operator=(const Draft&) = delete;

    [[nodiscard]] NamedParts partsOf(const ItemList& chosen) const;
    // Unknown names are left out.
    [[nodiscard]] ItemList itemsNamed(const NamedParts& parts) const;
    // Finds the items of an earlier draft in this one: by name, or by position if they were renamed.
    [[nodiscard]] ItemList counterparts(const Draft& earlier, const ItemList& chosen) const;
    // "n0", "switch to storage", "3 nodes".
    [[nodiscard]] QString titleOf(const ItemList& chosen) const;
    [[nodiscard]] virtual std::pair<std::string, std::string> endsOf(const DraftItem& connection) const = 0;
    // Gives an edited copy of `file` its generator or file reference back if the edit allows it, and says whether it did.
    virtual bool restoreSource(ScenarioFile& /*edited*/) const { return false; }
    // Whether an edited copy of `file` differs from it only in positions.
    [[nodiscard]] virtual bool onlyMoves(const ScenarioFile& /*edited*/) const { return false; }
    std::uint32_t addItem(DraftKind kind, std::size_t index, std::string name);

    FilePtr source;
    std::size_t workload;
    ScenarioPtr scenario;  // its platform and its graph may be null
    QString unresolved;    // why the graph is null
    ScenarioFile file;     // `source` with the edited part inline
    QString problem;       // why nothing can be drawn; `items` is then empty
    QString whyFixed;      // why the drawing cannot be edited directly
    QString caveat;        // how `file` runs differently from `source`
    Headline warning;
    Diagram diagram;
    std::vector<DraftItem> items;
    std::size_t tableRows = 0;  // the table lists this many items, from the first
    std::vector<DraftProperty> properties;
    std::vector<std::pair<QString, QString>> totals;

private:
    std::array<std::unordered_map<std::string, std::uint32_t>, 2> byName_;  // vertices, connections
};
using DraftPtr = std::shared_ptr<const Draft>;

// Where a new box of this size goes: around `centre`, or to the right of what is there.
QPointF cornerAround(const Draft& draft, QPointF centre, QSizeF size);

}  // namespace loom
