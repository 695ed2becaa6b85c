#include "sim/real/kernels/folder_files.h"

#include <set>

#include "core/base/stable_sort.h"
#include "core/scenario/workload/named_files.h"

namespace loom {

Result<FolderFiles> listFolder(const std::string& folder, const Function<bool(const std::filesystem::path&)>& isTaken) {
    constexpr std::size_t kMaxFiles = 16'000'000;
    namespace fs = std::filesystem;
    FolderFiles files;
    std::error_code error;
    std::set<fs::path> visited{fs::canonical(folder, error)};  // links may form a cycle
    fs::recursive_directory_iterator it(folder, fs::directory_options::follow_directory_symlink, error);
    for (; !error && it != fs::recursive_directory_iterator(); it.increment(error)) {
        std::error_code unknown;
        const std::string name = it->path().lexically_relative(folder).generic_string();
        if (it->path().filename().string().starts_with('.')) {
            it.disable_recursion_pending();
        } else if (!it->is_directory(unknown)) {
            (isTaken(it->path()) ? files.taken : files.others).push_back(name);
        } else if ((it->is_symlink(unknown) && liesWithin(it->path().string(), folder)) ||
                   !visited.insert(fs::canonical(it->path(), unknown)).second ||
                   (fs::directory_iterator(it->path(), unknown), unknown)) {
            it.disable_recursion_pending();
            files.others.push_back(name + "/");
        }
        if (files.taken.size() + files.others.size() > kMaxFiles) return failure("more than 16 million files");
    }
    if (error) return failure("cannot list the folder: %1", {error.message()});
    stableSort(files.taken);
    stableSort(files.others);
    return files;
}

}  // namespace loom
