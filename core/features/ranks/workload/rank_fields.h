// Declares a workload that is a program or a trace of ranks: {"ranks": 8, "program": ["compute 1 s", "barrier"]}.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "core/workloads/generator.h"
#include "core/workloads/job_description.h"

namespace loom {

struct RankProgramSource {
    std::string text = {};  // the program, if the scenario holds it inline
    std::string path = {};  // otherwise the program's file, relative to the scenario's folder
    std::optional<std::uint32_t> ranks = {};
    std::map<std::string, std::string> constants = {};
};

// The program itself is read when the job is built, so that an editor can hold one that has mistakes.
void describeRankJob(Fields& f, JobPointer& job);

// See JobKind::ofFile. The file may hold a program or a trace.
JobPointer rankJobOfFile(const std::string& written, const std::string& path);
JobDefaults rankJobDefaults();

JobPointer describeRankProgram(RankProgramSource source);
// Returns nothing if `job` is null or of another kind.
std::optional<RankProgramSource> rankProgramOf(const JobDescription* job);

std::vector<Generator> rankGenerators();

}  // namespace loom
