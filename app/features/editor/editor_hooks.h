// What other features add to the editors, through Feature::of<EditorHooks>().
#pragma once

#include <string_view>
#include <vector>

namespace loom {

class ClusterDraft;
class FailuresPage;
class Studio;
class TimeCanvas;
class ViewState;
class WorkloadPanel;
struct DraftProperty;
struct RegistryEntry;
struct ScenarioFile;

// A panel of the page Workflow that edits a kind of workload which cannot be drawn.
struct WorkloadPanelInfo {
    const char* key = nullptr;  // of its row in the view table
    bool (*suits)(const ScenarioFile&) = nullptr;
    WorkloadPanel* (*make)(Studio&) = nullptr;
    bool operator==(const WorkloadPanelInfo&) const = default;
};

struct EditorHooks {
    std::vector<WorkloadPanelInfo> workloadPanels{};
    void (*addFailureForm)(FailuresPage&) = nullptr;
    // Adds to what the cluster editor can change of a node. The first property is the name.
    void (*addNodeProperties)(const ClusterDraft&, std::vector<DraftProperty>&) = nullptr;
    // Replaces the timeline of the page Failures for runs without tasks.
    TimeCanvas* (*makeCanvasWithoutTasks)(ViewState&) = nullptr;
    // The failure detectors to choose from, which are static objects.
    const std::vector<RegistryEntry>* (*detectors)() = nullptr;
    // Whether the Lua file that begins so is a workload, and not a scheduler.
    bool (*isWorkloadScript)(std::string_view beginning) = nullptr;
    bool operator==(const EditorHooks&) const = default;
};

}  // namespace loom
