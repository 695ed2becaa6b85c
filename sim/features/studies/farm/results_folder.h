// The finished runs of all shards: a folder with one file a shard, read as one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "sim/features/studies/farm/results_file.h"

namespace loom {

// Part `number` of `count`, from 1.
struct FarmShard {
    std::uint32_t number = 1, count = 1;
    // Of every `count` runs in a row it has one, at a place that changes, so that no shard has all large values of an axis.
    [[nodiscard]] bool has(std::size_t run) const;
    [[nodiscard]] std::string text() const;  // "2/8"
};

// "2/8". Shard 0 is the last, so that arrays may count from 0 or from 1.
Result<FarmShard> parseShard(std::string_view text);

// The results files of a folder, by name; or the one file that the path is.
std::vector<std::string> resultsFilesAt(const std::string& path);

// Not thread-safe.
class ResultsFolder {
public:
    // Nothing is touched before it is needed. For reading alone, the path may be that of one file.
    ResultsFolder(std::string path, FarmShard shard) : path_(std::move(path)), shard_(shard) {}

    // Makes the folder and the shard's own file.
    Status prepareWriting();
    // Reads what has been added for the study, by anybody. A file that cannot be read gives a warning.
    void refresh(const FarmStudy& study);
    // The result of a run of that study, until the next refresh(); null where it is not there.
    [[nodiscard]] const std::string* find(const RunName& name) const;
    // Call this after prepareWriting().
    Status add(const FarmStudy& study, std::span<const KeptRun> runs) { return own_->add(study, runs); }

    [[nodiscard]] FarmShard shard() const { return shard_; }
    [[nodiscard]] const std::string& path() const { return path_; }
    [[nodiscard]] const Messages& warnings() const { return warnings_; }

private:
    Status read(const std::string& file);

    std::string path_;
    FarmShard shard_;
    std::optional<ResultsFile> own_;
    std::string study_;
    std::map<std::string, std::int64_t> lastRows_;       // by file; negative if it cannot be read
    std::unordered_map<std::string, std::string> runs_;  // results by name
    Messages warnings_;
};

// Copies the runs of all studies in `files` into the file `target`, which may have some already.
Status mergeResultsFiles(const std::vector<std::string>& files, const std::string& target);

}  // namespace loom
