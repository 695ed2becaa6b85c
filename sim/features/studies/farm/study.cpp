#include "sim/features/studies/farm/study.h"

#include <filesystem>
#include <fstream>
#include <string_view>
#include <system_error>

#include "core/base/hash.h"
#include "core/base/stable_sort.h"
#include "core/scenario/workload/named_files.h"
#include "core/schedule/python_files.h"

namespace loom {

namespace {

// A path that is not a file adds nothing to the hash.
void hashFileContent(const std::filesystem::path& path, Hasher& hasher) {
    std::error_code failed;
    if (!std::filesystem::is_regular_file(path, failed)) return;
    std::ifstream file(path, std::ios::binary);
    std::string piece(std::size_t{1} << 16U, 0);
    while (file.read(piece.data(), std::ssize(piece)).gcount() > 0)
        hasher.add(std::string_view(piece).substr(0, static_cast<std::size_t>(file.gcount())));
}

// A folder, such as a rolled log, goes by the files in it.
void hashInputContent(const std::string& path, Hasher& hasher) {
    std::vector<std::filesystem::path> files{path};
    std::error_code failed;
    for (std::filesystem::directory_iterator each(path, failed), end; !failed && each != end; each.increment(failed))
        files.push_back(each->path());
    for (const std::string& module : modulesImportedBy(path)) files.emplace_back(module);
    stableSort(files);
    for (const std::filesystem::path& file : files) hashFileContent(file, hasher);
}

}  // namespace

std::string studyKeyOf(const ScenarioFile& file, const std::vector<std::string>& otherFiles,
                       const std::vector<std::string>& terms) {
    Hasher hasher;
    hasher.add(formatScenario(file));
    for (const NamedFile& named : namedFiles(file))
        if (named.role != FileRole::images && named.role != FileRole::kernel) hashInputContent(named.path, hasher);
    for (const std::string& path : otherFiles) hashInputContent(path, hasher);
    for (const std::string& term : terms) hasher.add(term);
    return hex64(hasher.value());
}

}  // namespace loom
