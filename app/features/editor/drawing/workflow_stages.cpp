#include "app/features/editor/drawing/workflow_stages.h"

#include <algorithm>
#include <set>
#include <utility>

#include <QCoreApplication>
#include "app/features/editor/drawing/column_layout.h"
#include "app/text/job_traits.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/scenario/own_system.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {
constexpr std::size_t kMaxStageBoxes = 24;  // with more stages, neighbours share a box
constexpr std::size_t kStageBundles = 6;

struct StageBoxText {
    Q_DECLARE_TR_FUNCTIONS(loom::WorkflowDraft)
};

void drawStageBoxes(Draft& draft) {
    Diagram& diagram = draft.diagram;
    const JobTraits& traits = jobTraitsOf(*draft.scenario);
    const std::vector<JobStage> stages = traits.stages(*draft.scenario);
    const std::size_t perBox = stages.size() <= kMaxStageBoxes ? 1 : (stages.size() + kStageBundles - 1) / kStageBundles;
    double total = 0;
    for (std::size_t first = 0; first < stages.size(); first += perBox) {
        DiagramBox box{.look = DiagramBox::Look::stack, .title = shortName(stages[first].name)};
        double count = 0;
        for (std::size_t kind = first; kind < std::min(stages.size(), first + perBox); ++kind) {
            box.items.push_back(draft.addItem(DraftKind::task, kind, stages[kind].name));
            count += stages[kind].tasks;
        }
        if (box.items.size() > 1) box.details << QStringLiteral("… ") + shortName(draft.items.back().name);
        box.details << traits.counted(static_cast<int>(count));
        total += count;
        box.folded = box.items;
        diagram.boxes.push_back(std::move(box));
    }
    draft.tableRows = draft.items.size();

    std::set<std::pair<std::size_t, std::size_t>> links;  // between boxes; those that lead back are left out
    for (std::size_t to = 0; to < stages.size(); ++to)
        for (const std::size_t from : stages[to].inputs)
            if (from / perBox < to / perBox) links.emplace(from / perBox, to / perBox);
    std::vector<std::size_t> level(diagram.boxes.size());
    for (const auto& [from, to] : links) {
        level[to] = std::max(level[to], level[from] + 1);
        diagram.lines.push_back({DiagramLine::Look::arrow, from, to});
    }
    BoxColumns columns;
    for (std::size_t box = 0; box < level.size(); ++box) {
        columns.resize(std::max(columns.size(), level[box] + 1));
        columns[level[box]].push_back(box);
    }
    layOutInColumns(diagram, columns);
    diagram.routeLines();
    diagram.title = traits.counted(static_cast<int>(total));

    const auto addColumn = [&draft](DraftProperty property, Function<QVariant(const DraftItem&)> get) {
        property.inTable = true;
        property.get = std::move(get);
        draft.properties.push_back(std::move(property));
    };
    addColumn({"name", StageBoxText::tr("Name")}, [](const DraftItem& item) { return toQString(item.name); });
    addColumn({"tasks", traits.countTitle(), NumberRange{.whole = true}},
              [stages](const DraftItem& item) { return stages[item.index].tasks; });
}

}  // namespace

bool drawJobStages(Draft& draft) {
    const SystemJob* job = draft.scenario->job.get();
    const bool hasStages = job != nullptr && job->tasks.exists() && !job->forms.empty();
    if (!hasStages && ownSystemOf(draft.file.workload) == nullptr) {
        // The system's own graph may have other tasks than the file.
        ScenarioFile plain = draft.file;
        plain.system.reset();
        const Result<ScenarioPtr> resolved = resolveScenario(std::move(plain));
        if (resolved) draft.scenario = *resolved;
        return false;
    }
    if (job == nullptr || !draft.scenario->system) {
        const Result<ScenarioPtr> refused = resolveScenario(draft.file);
        draft.problem = refused ? draft.unresolved : errorText(refused.error());
        return true;
    }
    draft.whyFixed = jobTraitsOf(*draft.scenario).whyFixed(*job).arg(toQString(draft.file.system->name));
    drawStageBoxes(draft);
    return true;
}

}  // namespace loom
