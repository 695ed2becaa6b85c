// The input files of a scenario. Writers check them first, so that no output overwrites an input.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

enum class FileRole : std::uint8_t { input, workload, platform, profile, script, images, kernel, prices, power, failures };

struct NamedFile {
    FileRole role;
    std::string path;       // relative to the current folder; for a file inside a saved run, the run's path
    std::string kept = {};  // for a file inside a saved run, its path within the run
};

// Whether the name has the extension of an image that a real run reads.
bool isImageName(const std::filesystem::path& path);

// Lists workload, platform with its profiles, script, images, the kernel's files, prices, power and the log of failures. Reads
// the platform's file, if it has one.
std::vector<NamedFile> namedFiles(const ScenarioFile& file);
// The files that were read beside the workload's own: the truth of a label set, the vertices of a graph, the traces of ranks, the
// dependencies of a recorded run.
std::vector<NamedFile> filesReadBeside(const Scenario& scenario);
// Both of these lists.
std::vector<NamedFile> namedFiles(const Scenario& scenario);

// The paths of those among `files` that exist outside the folder of the file `own`, each once. Whoever hands on a saved run or
// a page of a scenario that came from somebody else should know of them.
std::vector<std::string> filesOutside(const std::string& own, const std::vector<NamedFile>& files);
// filesOutside() as a warning, or empty.
Message warningOfFilesOutside(const std::string& own, const std::vector<NamedFile>& files);

// The one of `files` whose content would be gone if `path` were written, by whatever spelling or link it is reached; null: none.
// Of a folder that is read (a rolled log, images) these are the files in it. The original of a file that a saved run keeps is
// known by its name and its first line.
const NamedFile* findReplaced(const std::string& path, const std::vector<NamedFile>& files);

// Fails if writing `path` would overwrite one of the files.
Status checkReplacesNone(const std::string& path, const std::vector<NamedFile>& files);

// Whether a program's source is read from the file `run.name`.
bool namesProgramFile(const ProgramSpec& spec);
inline bool namesInvariantFile(const ProgramSpec& spec) { return !spec.invariants.empty() && spec.invariantSource.empty(); }

}  // namespace loom
