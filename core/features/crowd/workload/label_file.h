// Tables of who said what about which item. See resources/manual/how-to/analyse-labels.md.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/features/crowd/model/label_set.h"

namespace loom {

struct LabelFileOptions {
    // Columns by title, or by number from 1. Empty: told from the heading.
    std::string worker = {}, item = {}, label = {}, truth = {};
    bool wide = false;                     // a row is an item and a column a worker, whatever the titles are
    std::string truthFile = {};            // the path of a table of item and truth
    std::vector<std::string> models = {};  // workers that are models; a * at the end stands for any rest
    bool truthIsModelLabelled = false;
};

// Decides by the heading. A table that a workload importer also reads counts only if some item has several rows.
[[nodiscard]] bool isLabelSet(std::string_view content);
// Like isLabelSet(), from the start of a file. False if it is unreadable.
[[nodiscard]] bool isLabelFile(const std::string& path);

// Ignores `truthFile`. Errors name the line. The set has at least one vote.
[[nodiscard]] Result<LabelSet> parseLabelSet(std::string_view content, const LabelFileOptions& options = {});
// Also reads packed files and workbooks. Errors name the file.
[[nodiscard]] Result<LabelSet> readLabelSet(const std::string& path, const LabelFileOptions& options = {});
// `read` gives the unpacked content of `path` and of the file of truths.
[[nodiscard]] Result<LabelSet> readLabelSet(const std::string& path, const LabelFileOptions& options,
                                            const Function<Result<std::string>(const std::string& path)>& read);

}  // namespace loom
