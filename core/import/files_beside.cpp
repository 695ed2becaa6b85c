#include "core/import/files_beside.h"

#include <algorithm>
#include <filesystem>

#include "core/base/file.h"
#include "core/import/importer.h"
#include "core/io/archive/input_file.h"

namespace loom {

namespace {

namespace fs = std::filesystem;

// One spelling for each file.
std::string normalName(const fs::path& name) { return name.lexically_normal().generic_string(); }

// What the normal names of a folder's files begin with.
std::string prefixOfFolder(const std::string& folder) {
    std::string prefix = normalName(fs::path(folder) / "x");
    prefix.pop_back();
    return prefix;
}

}  // namespace

Result<FilesBeside> FilesBeside::of(const std::string& record, const std::vector<std::string>& parts) {
    FilesBeside files;
    files.record_ = record;
    for (const std::string& part : parts) files.parts_.push_back(fs::path(part).lexically_relative(folderOf(record)).string());
    if (!isKeptInRun(record)) return files;
    Result<std::vector<KeptFile>> kept = readKeptBelow(record, ImportLimits{}.bytes);
    if (!kept) return kept.error();
    std::map<std::string, std::string>& contents = files.kept_.emplace();
    for (KeptFile& file : *kept) {
        if (!file.name.ends_with('/')) files.parts_.push_back(file.name);
        contents.emplace(std::move(file.name), std::move(file.content));
    }
    return files;
}

std::string FilesBeside::keptName(const std::string& record, const std::string& name) { return record + "/" + normalName(name); }

std::string FilesBeside::pathOf(const std::string& name) const {
    return kept_ ? keptName(record_, name) : (fs::path(folderOf(record_)) / name).string();
}

bool FilesBeside::hasFile(const std::string& name) const {
    std::error_code failed;
    if (!kept_) return !record_.empty() && fs::is_regular_file(pathOf(name), failed);
    // A final slash marks a file of which the saved run keeps only the name.
    return kept_->contains(normalName(name)) || kept_->contains(normalName(name) + "/");
}

bool FilesBeside::hasFolder(const std::string& name) const {
    std::error_code failed;
    if (!kept_) return fs::is_directory(pathOf(name), failed);
    const std::string prefix = prefixOfFolder(name);
    const auto first = kept_->lower_bound(prefix);
    return first != kept_->end() && first->first.starts_with(prefix);
}

std::vector<std::string> FilesBeside::filesIn(const std::string& folder) const {
    std::vector<std::string> names;
    if (kept_) {
        const std::string prefix = prefixOfFolder(folder);
        for (const auto& [name, content] : *kept_)
            if (name.starts_with(prefix) && name.find('/', prefix.size()) == std::string::npos) names.push_back(name);
    } else if (!record_.empty()) {
        std::error_code failed, unknown;
        for (fs::directory_iterator entry(fs::path(pathOf(folder)) / ".", failed), end; !failed && entry != end;
             entry.increment(failed))
            if (entry->is_regular_file(unknown)) names.push_back((fs::path(folder) / entry->path().filename()).string());
        std::ranges::sort(names);
    }
    return names;
}

Result<std::string> FilesBeside::read(const std::string& name, const ImportLimits& limits) const {
    if (!kept_) return readContent(pathOf(name), limits);
    if (const auto file = kept_->find(normalName(name)); file != kept_->end()) return file->second;
    return failure("the saved run does not keep this file, and reads none from disk; open the record itself").in(name);
}

}  // namespace loom
