#include "sim/features/studies/farm/results_folder.h"

#include <filesystem>
#include <system_error>

#include "core/base/hash.h"
#include "core/base/stable_sort.h"
#include "core/base/trim.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

constexpr std::uint32_t kMaxShards = 100'000;

std::string keyOfRunName(const RunName& name) { return std::to_string(name.run) + ' ' + name.cell; }

std::optional<std::uint32_t> shardNumberIn(std::string_view text) { return parseExactly<std::uint32_t>(trim(text)); }

}  // namespace

bool FarmShard::has(std::size_t run) const { return (run + mix64(run / count) % count) % count == number - 1; }

std::string FarmShard::text() const { return std::to_string(number) + "/" + std::to_string(count); }

Result<FarmShard> parseShard(std::string_view text) {
    const std::size_t slash = text.find('/');
    const std::optional<std::uint32_t> number = shardNumberIn(text.substr(0, slash));
    const std::optional<std::uint32_t> count = slash == text.npos ? std::nullopt : shardNumberIn(text.substr(slash + 1));
    if (!number || !count) return failure("expected i/n, such as 2/8 for the second of eight shards, not '%1'", {text});
    if (*count < 1 || *count > kMaxShards) return failure("there may be 1 to %1 shards", {kMaxShards});
    if (*number > *count) return failure("there is no shard %1 of %2", {*number, *count});
    return FarmShard{*number == 0 ? *count : *number, *count};
}

std::vector<std::string> resultsFilesAt(const std::string& path) {
    std::error_code failed;
    if (std::filesystem::is_regular_file(path, failed)) return {path};
    std::vector<std::string> files;
    for (std::filesystem::directory_iterator each(path, failed), end; !failed && each != end; each.increment(failed))
        if (std::error_code gone; each->path().extension() == kResultsEnding && each->is_regular_file(gone))
            files.push_back(each->path().string());
    stableSort(files);
    return files;
}

Status ResultsFolder::prepareWriting() {
    if (own_) return Done{};
    std::error_code failed;
    std::filesystem::create_directories(path_, failed);
    if (failed) return failure("cannot be the folder of the results: %1", {failed.message()}).in(path_);
    const std::string name = "shard-" + std::to_string(shard_.number) + "-of-" + std::to_string(shard_.count) + kResultsEnding;
    Result<ResultsFile> file = ResultsFile::forWriting((std::filesystem::path(path_) / name).string());
    if (!file)
        return Error{
            file.error().file, {}, Message("%1; if it is damaged, remove it, and its runs are made again", {file.error().cause})};
    own_.emplace(std::move(*file));
    return Done{};
}

void ResultsFolder::refresh(const FarmStudy& study) {
    if (std::exchange(study_, study.key) != study.key) {
        lastRows_.clear();
        runs_.clear();
    }
    for (const std::string& file : resultsFilesAt(path_)) {
        const Status status = lastRows_[file] < 0 ? Done{} : read(file);
        if (status) continue;
        lastRows_[file] = -1;
        warnings_.push_back(Message("%1; its runs do not count", {status.error().message()}));
    }
}

// No file is kept open: there may be more shards than a process can have open files.
Status ResultsFolder::read(const std::string& file) {
    Result<ResultsFile> results = ResultsFile::forReading(file);
    if (!results) return results.error();
    return results->read(study_, lastRows_[file],
                         [this](KeptRun run) { runs_[keyOfRunName(run.name)] = std::move(run.packed.result); });
}

const std::string* ResultsFolder::find(const RunName& name) const {
    const auto found = runs_.find(keyOfRunName(name));
    return found == runs_.end() ? nullptr : &found->second;
}

Status mergeResultsFiles(const std::vector<std::string>& files, const std::string& target) {
    Result<ResultsFile> merged = ResultsFile::forWriting(target);
    if (!merged) return merged.error();
    for (const std::string& path : files) {
        Result<ResultsFile> file = ResultsFile::forReading(path);
        const Result<std::vector<FarmStudy>> studies = file ? file->studies() : file.error();
        if (!studies) return studies.error();
        for (const FarmStudy& study : *studies) {
            std::vector<KeptRun> runs;
            std::int64_t last = 0;
            Status status = file->read(study.key, last, [&](KeptRun run) { runs.push_back(std::move(run)); });
            if (status) status = merged->add(study, runs);
            if (!status) return status.error();
        }
    }
    return Done{};
}

}  // namespace loom
