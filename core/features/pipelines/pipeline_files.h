// The files that state the dependencies of a pipeline's tasks, and how they are found.
#pragma once

#include <string>
#include <vector>

#include "core/features/pipelines/step_graph.h"

namespace loom {

struct PipelineTool {
    std::vector<std::string_view> usualFiles;  // patterns of the names that are tried beside the record
    // Reads one such file, which has this name among the draft's FilesBeside. Errors name the place.
    Result<StepGraph> (*read)(const std::string& name, std::string_view content, WorkloadDraft& draft) = nullptr;
    Text advice = {};       // see ToolRun::missingDependencies
    double resolution = 0;  // see ToolRun
};

const PipelineTool& githubActions();
const PipelineTool& gitlabCi();
const PipelineTool& airflow();
const PipelineTool& nextflow();

// What the record says of a task.
struct PipelineTask {
    std::string step;      // the job, the task id or the process
    std::string pipeline;  // the name of its workflow; may be empty
    std::string sample = {};
    std::uint32_t run = 0;
    std::string pool = {};  // may be empty
    std::uint32_t poolSlots = 1;
    std::vector<RecordedStep> steps = {};
    std::string runner = {};  // of a CI job; may be empty
};

// Gives the draft the dependencies of `tasks`, which are by task, and has it replay them.
Status replayPipeline(const PipelineTool& tool, const std::vector<PipelineTask>& tasks, WorkloadDraft& draft,
                      std::vector<RecordedUse> uses = {}, double failedSeconds = 0);

}  // namespace loom
