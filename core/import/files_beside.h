// The further files of a record, such as the build.ninja beside a log: on disk, or kept with the record in a saved run.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace loom {

struct ImportLimits;

// A name leads from the folder of the record, or from the root. A record in a saved run reaches no file on disk.
class FilesBeside {
public:
    // For a text that is in no file, and so has none beside it.
    FilesBeside() = default;
    // `parts` are the paths of the other files of a folder that was opened as a whole.
    static Result<FilesBeside> of(const std::string& record, const std::vector<std::string>& parts = {});

    // The names of the parts. In a saved run, they are all files that were kept.
    [[nodiscard]] const std::vector<std::string>& parts() const { return parts_; }
    [[nodiscard]] bool hasFile(const std::string& name) const;
    [[nodiscard]] bool hasFolder(const std::string& name) const;
    // The names of the files that lie directly in the folder, in alphabetical order.
    [[nodiscard]] std::vector<std::string> filesIn(const std::string& folder) const;
    // Like readContent().
    [[nodiscard]] Result<std::string> read(const std::string& name, const ImportLimits& limits) const;
    [[nodiscard]] std::string pathOf(const std::string& name) const;

    // Where a saved run keeps the file `name` of a record that it keeps as `record`.
    static std::string keptName(const std::string& record, const std::string& name);

private:
    std::string record_;  // its path
    std::vector<std::string> parts_;
    std::optional<std::map<std::string, std::string>> kept_;  // of a record in a saved run: the contents, by name
};

}  // namespace loom
