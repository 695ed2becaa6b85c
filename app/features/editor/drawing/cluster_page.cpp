#include "app/features/editor/drawing/cluster_page.h"

#include <algorithm>
#include <cmath>

#include <QAction>
#include <QComboBox>
#include <QFileInfo>
#include <QHBoxLayout>

#include "app/features/editor/drawing/cluster_draft.h"
#include "app/features/editor/drawing/live_spec_editor.h"
#include "app/features/editor/edits/cluster_edits.h"
#include "app/features/editor/edits/references.h"
#include "app/session/studio/studio.h"
#include "app/text/file_filters.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/cluster/network_models.h"
#include "core/scenario/cluster/stock_platforms.h"

namespace loom {

namespace {

constexpr QSizeF kNewNodeSize(96, 72), kNewRackSize(448, 208);

// The boxes of the vertices that stand in no rack.
std::vector<const DiagramBox*> looseBoxes(const Draft& draft, const NamedParts& parts) {
    std::vector<const DiagramBox*> boxes;
    for (const std::uint32_t item : draft.itemsNamed(parts))
        if (const std::size_t box = draft.items[item].box; box != kNoBox && draft.diagram.boxes[box].frame == kNoBox)
            boxes.push_back(&draft.diagram.boxes[box]);
    return boxes;
}

QRectF boundsOfBoxes(const std::vector<const DiagramBox*>& boxes) {
    QRectF bounds;
    for (const DiagramBox* box : boxes) bounds |= box->rect;
    return bounds;
}

// With `leaveRacks`, nodes whose rack is not moved leave it.
EditResult shiftVertices(ScenarioFile& file, const Draft& draft, const NamedParts& parts, QPointF offset, bool leaveRacks) {
    const NameSet moved = nameSet(parts.vertices);
    std::vector<InlinePosition> positions;
    NameList leaving;
    for (const std::uint32_t index : draft.itemsNamed(parts)) {
        const DraftItem& item = draft.items[index];
        if (item.box == kNoBox) continue;
        const DiagramBox& box = draft.diagram.boxes[item.box];
        if (box.frame != kNoBox) {
            if (!leaveRacks || moved.contains(draft.items[draft.diagram.boxes[box.frame].items.front()].name)) continue;
            leaving.push_back(item.name);
        }
        positions.push_back({item.name, box.rect.x() + offset.x(), box.rect.y() + offset.y()});
    }
    placeInCluster(file, positions);
    return leaving.empty() ? EditResult(NamedParts{}) : moveToRack(file, leaving, {});
}

// Aligns the vertices in a row or a column, whichever is nearer, with even gaps.
EditResult alignVertices(ScenarioFile& file, const Draft& draft, const NamedParts& parts) {
    std::vector<const DiagramBox*> boxes = looseBoxes(draft, parts);
    if (boxes.size() < 2) return NamedParts{};
    QPolygonF centres;
    for (const DiagramBox* box : boxes) centres << box->rect.center();
    const bool row = centres.boundingRect().width() >= centres.boundingRect().height();
    const auto length = [row](const QRectF& rect) { return row ? rect.width() : rect.height(); };
    stableSort(boxes, {}, [row](const DiagramBox* box) { return row ? box->rect.x() : box->rect.y(); });
    double spare = length(boundsOfBoxes(boxes));
    for (const DiagramBox* box : boxes) spare -= length(box->rect);
    const double gap = std::max(3 * kDiagramGrid, spare / static_cast<double>(boxes.size() - 1));
    const QRectF first = boxes.front()->rect;
    double along = 0;
    std::vector<InlinePosition> positions;
    for (const DiagramBox* box : boxes) {
        const QPointF at = first.topLeft() + (row ? QPointF(along, 0) : QPointF((first.width() - box->rect.width()) / 2, along));
        positions.push_back({draft.items[box->items.front()].name, std::round(at.x()), std::round(at.y())});
        along += length(box->rect) + gap;
    }
    placeInCluster(file, positions);
    return NamedParts{};
}

}  // namespace

EditorSetup ClusterPage::setup() {
    auto blank = std::make_shared<ScenarioFile>(*Document::blank());
    blank->platform = InlinePlatform();
    return {"cluster-drawing",
            "nodes",
            "cluster-changes",
            {{"select", tr("Select"), DiagramCanvas::Mode::select},
             {"node", tr("Node")},
             {"rack", tr("Rack")},
             {"switch", tr("Switch")},
             {"link", tr("Link"), DiagramCanvas::Mode::connect},
             {"storage", tr("Storage")}},
            {{tr("One switch"), {"star", {{"nodes", "4"}}}},
             {tr("Two racks"), {"two-tier", {}}},
             {tr("Fat tree"), {"fat-tree", {{"k", "4"}}}},
             {tr("Torus"), {"torus", {{"dims", "4x4"}}}},
             {tr("Three sites"), {"wan", {}}}},
            tr("Double-click empty space: a node. Drag from a node's edge: a link."),
            [](const FilePtr& source, std::size_t) -> DraftPtr { return std::make_shared<ClusterDraft>(source); },
            blank};
}

ClusterPage::ClusterPage(Studio* studio)
    : EditorPage(studio, setup()),
      align_(addTool("align", tr("Align"), [this] { align(); })),
      cut_(addCommand("cutInRun", tr("Cut it in a run…"), {}, [this] { cutInRun(); })),
      nudges_(studio->newDrag()) {
    addTool("tidyUp", tr("Tidy up"), [this] { tidyUp(); });
    align_->setEnabled(false);
    addButton(cut_);
    addPanel("shapes", [this] { return makeShapes(); });
    addPanel("models", [this] { return makeModels(); });
    connect(canvas(), &DiagramCanvas::dropRequested, this, &ClusterPage::drop);
    connect(canvas(), &DiagramCanvas::nudgeRequested, this, &ClusterPage::nudge);
    connect(canvas(), &DiagramCanvas::selectionChanged, this, [this, studio] { nudges_ = studio->newDrag(); });
    connect(canvas(), &DiagramCanvas::frameCommandRequested, this, [this](std::size_t frame, int command) {
        const ItemList& rack = canvas()->diagram().boxes[frame].items;
        if (command == 0) return place("node", {}, rack);
        submit({tr("duplicate %1").arg(draft()->titleOf(rack)), rack, duplicating()});
    });
}

QWidget* ClusterPage::makeShapes() {
    std::vector<NamedSpec> presets = setup().starts;
    for (const StockPlatform& stock : stockPlatforms())
        presets.push_back({tr("Stock: %1").arg(toQString(stock.name)), {kStockPrefix + std::string(stock.name), {}}});
    shapes_ = new SourcePanel(platformRegistry(), tr("Shape"), std::move(presets));
    connect(shapes_, &SourcePanel::chosen, this, &ClusterPage::startFrom);
    connect(shapes_, &SourcePanel::fileRequested, this, [this] {
        chooseFile(platformFilters(),
                   [this](const QString& path) { usePlatform(QFileInfo(path).fileName(), FileReference{path.toStdString()}); });
    });
    showSource();
    return shapes_;
}

QWidget* ClusterPage::makeModels() {
    auto* both = new QWidget;
    auto* row = new QHBoxLayout(both);
    row->setSpacing(24);
    const auto add = [&](const std::vector<RegistryEntry>& registry, const QString& noun, const char* name,
                         Spec ScenarioFile::*member) {
        auto* editor = new LiveSpecEditor(registry, noun);
        editor->names()->setObjectName(name);
        row->addWidget(editor, 1, Qt::AlignTop);
        connect(editor, &LiveSpecEditor::specEdited, this, [this, member](const Spec& spec) {
            const auto change = [member, spec](ScenarioFile& edited, const Draft&, const NamedParts&) {
                edited.*member = spec;
                if (member == &ScenarioFile::network) useNetwork(edited, spec);
                return NamedParts{};
            };
            submit({.what = tr("model %1").arg(toQString(spec.text())), .change = change, .direct = false});
        });
        return editor;
    };
    network_ = add(networkRegistry(), tr("Network model"), "networkNames", &ScenarioFile::network);
    compute_ = add(computeRegistry(), tr("Compute model"), "computeNames", &ScenarioFile::compute);
    showSource();
    return squeezable(both);
}

void ClusterPage::showSource() {
    if (network_ != nullptr) network_->follow(file().network);
    if (compute_ != nullptr) compute_->follow(file().compute);
    if (shapes_ == nullptr) return;
    const auto* spec = std::get_if<Spec>(&file().platform);
    std::optional<Spec> generator;
    if (spec != nullptr)
        if (const Result<Spec> plain = withoutPreset(*spec); plain && !namesStock(*plain)) generator = *plain;
    shapes_->showSource(generator, SourcePanel::sentenceOf(spec, std::get_if<FileReference>(&file().platform)));
}

void ClusterPage::showSelection() {
    EditorPage::showSelection();
    const auto isLoose = [this](std::uint32_t item) {
        const std::size_t box = draft()->items[item].box;
        return box != kNoBox && draft()->diagram.boxes[box].frame == kNoBox;
    };
    align_->setEnabled(ranges::count_if(canvas()->selection(), isLoose) > 1);
    cut_->setEnabled(!canvas()->selection().empty() && selected(false).empty());
}

void ClusterPage::startFrom(const NamedSpec& start) { usePlatform(start.title, start.spec); }

void ClusterPage::usePlatform(const QString& title, const PlatformSource& source) {
    const auto change = [source](ScenarioFile& edited, const Draft&, const NamedParts&) -> EditResult {
        if (const Status replaced = replacePlatform(edited, source); !replaced) return replaced.error();
        return NamedParts{};
    };
    canvas()->select({});
    canvas()->fitNextDiagram();
    submit({.what = tr("platform %1").arg(title), .change = change, .direct = false});
}

void ClusterPage::place(const QString& tool, QPointF at, const ItemList& frame) {
    const auto add = [&](const QString& what, QSizeF size, EditResult (*make)(ScenarioFile&, QPointF)) {
        submit({what, {}, [=](ScenarioFile& edited, const Draft& now, const NamedParts&) {
                    return make(edited, cornerAround(now, at, size));
                }});
    };
    if (tool == "rack") return add(tr("add a rack"), kNewRackSize, addClusterRack);
    if (tool == "switch") return add(tr("add a switch"), kNewNodeSize, addClusterSwitch);
    if (tool == "storage") return add(tr("add storage"), kNewNodeSize, addClusterStorage);
    submit({tr("add a node"), frame, [at](ScenarioFile& edited, const Draft& now, const NamedParts& rack) {
                return addClusterNode(edited, cornerAround(now, at, kNewNodeSize), rack.empty() ? "" : rack.vertices.front());
            }});
}

void ClusterPage::connectItems(const ItemList& ends, QPointF at) {
    const QString what = ends.size() == 2 ? tr("connect %1 to %2").arg(draft()->titleOf({ends[0]}), draft()->titleOf({ends[1]}))
                                          : tr("add a node");
    submit({what, ends, [at](ScenarioFile& edited, const Draft& now, const NamedParts& parts) {
                if (parts.vertices.size() == 2) return addClusterCable(edited, parts.vertices[0], parts.vertices[1]);
                EditResult node = addClusterNode(edited, cornerAround(now, at, kNewNodeSize));
                if (!node) return node;
                const EditResult cable = addClusterCable(edited, node->vertices[0], parts.vertices[0]);
                return cable ? node : cable;
            }});
}

DraftEdit::Change ClusterPage::duplicating() const {
    return [](ScenarioFile& edited, const Draft& now, const NamedParts& parts) {
        const QRectF bounds = boundsOfBoxes(looseBoxes(now, parts));
        return copyInCluster(edited, parts.vertices, snappedToGrid(now.diagram.freePlace(bounds) - bounds.topLeft()));
    };
}

DraftEdit::Change ClusterPage::pasting(const CopiedParts& copied) const {
    return [copied](ScenarioFile& edited, const Draft& now, const NamedParts&) {
        const QRectF bounds = boundsOfBoxes(looseBoxes(*copied.from, copied.parts));
        return copyInCluster(edited, copied.parts.vertices, snappedToGrid(now.diagram.freePlace(bounds) - bounds.topLeft()),
                             &std::get<InlinePlatform>(copied.from->file.platform));
    };
}

DraftEdit::Change ClusterPage::deleting() const {
    return [](ScenarioFile& edited, const Draft&, const NamedParts& parts) { return deleteFromCluster(edited, parts); };
}

void ClusterPage::drop(QPointF offset, std::size_t frame) {
    ItemList items = selected(false);
    const QString title = draft()->titleOf(items);
    const auto isRack = [this](std::uint32_t item) { return draft()->items[item].kind == DraftKind::rack; };
    if (frame == kNoBox || ranges::any_of(items, isRack))
        return submit(
            {tr("move %1").arg(title), items, [offset](ScenarioFile& edited, const Draft& now, const NamedParts& parts) {
                 return shiftVertices(edited, now, parts, offset, true);
             }});
    const DiagramBox& rack = canvas()->diagram().boxes[frame];
    items.push_back(rack.items.front());
    submit({tr("%1 into %2").arg(title, rack.title), items, [](ScenarioFile& edited, const Draft&, const NamedParts& parts) {
                return moveToRack(edited, parts.vertices, parts.vertices.back());
            }});
}

void ClusterPage::nudge(QPointF offset) {
    const auto change = [offset](ScenarioFile& edited, const Draft& now, const NamedParts& parts) {
        return shiftVertices(edited, now, parts, offset, false);
    };
    submit({.what = tr("move %1").arg(draft()->titleOf(selected(false))),
            .subjects = selected(false),
            .change = change,
            .mergeKey = nudges_});
}

void ClusterPage::align() { submit({tr("align %1").arg(draft()->titleOf(selected(false))), selected(false), alignVertices}); }

void ClusterPage::tidyUp() {
    const auto change = [](ScenarioFile& edited, const Draft&, const NamedParts&) {
        if (auto* cluster = std::get_if<InlinePlatform>(&edited.platform)) cluster->positions.clear();
        return NamedParts{};
    };
    canvas()->fitNextDiagram();
    submit({.what = tr("tidy up"), .change = change, .direct = false});
}

// Cuts the link for the second quarter of the run. The page Failures can change the times.
void ClusterPage::cutInRun() {
    const RunEntry* run = studio().simulated();
    const double makespan = run != nullptr ? run->digest->metrics.makespan : 0;
    const Time quarter = Time::fromSeconds(makespan > 0 ? QString::number(makespan / 4, 'g', 2).toDouble() : 1);
    submit({tr("cut %1").arg(draft()->titleOf(selected(true))), selected(true),
            [quarter](ScenarioFile& edited, const Draft&, const NamedParts& parts) {
                cutCables(edited, parts.connections, quarter, quarter);
                return NamedParts{};
            }});
    emit viewRequested("failures");
}

}  // namespace loom
