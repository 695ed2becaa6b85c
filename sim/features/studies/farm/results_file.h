// One SQLite file of finished runs. resources/manual/how-to/run-a-sweep.md describes its tables.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/io/archive/sqlite_file.h"
#include "sim/features/studies/farm/farmed_runs.h"
#include "sim/features/studies/farm/study.h"

namespace loom {

inline constexpr const char* kResultsEnding = ".sqlite";

struct KeptRun {
    RunName name;
    PackedRun packed;
};

// Other processes may read and write the file meanwhile. Errors name it. One thread.
class ResultsFile {
public:
    // Creates the file if it does not exist.
    static Result<ResultsFile> forWriting(const std::string& path);
    static Result<ResultsFile> forReading(const std::string& path);

    // Adds the runs atomically, even if the process is killed.
    Status add(const FarmStudy& study, std::span<const KeptRun> runs);
    // Reads the study's runs after row `last`, and advances `last`. Rows that fail their checksum are skipped.
    Status read(const std::string& studyKey, std::int64_t& last, const Function<void(KeptRun)>& take);
    // Each study comes with its most recent command.
    Result<std::vector<FarmStudy>> studies();

private:
    ResultsFile(std::string path, SqliteFile file) : path_(std::move(path)), file_(std::move(file)) {}
    static Result<ResultsFile> open(const std::string& path, bool writes);
    // False for a file that is still empty.
    Result<bool> hasTables();
    Status insert(const FarmStudy& study, std::span<const KeptRun> runs);

    std::string path_;
    SqliteFile file_;
};

}  // namespace loom
