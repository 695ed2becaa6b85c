// The files of a WorkloadDraft, with the tasks that read and write them.
#pragma once

#include <utility>
#include <vector>

#include "core/features/readers/import_context.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/graph/string_pool.h"

namespace loom {

class DraftFiles {
public:
    DraftFiles(ImportContext& context, GraphBuilder& builder) : context_(context), assume_(context.assume()), builder_(builder) {}

    std::uint32_t addFile(std::string_view name);
    // If a file is given two sizes, the larger size counts.
    void sizeFile(std::uint32_t file, std::uint64_t bytes);
    // A size below 0, which published workflows have, counts as unknown.
    void sizeNegative(std::string_view file) { negative_.add(file); }
    void reads(std::uint32_t task, std::uint32_t file) { access(task, file, false); }
    void writes(std::uint32_t task, std::uint32_t file) { access(task, file, true); }
    // Where several tasks write a file, the stated dependencies decide whose output a task reads.
    void stateDependency(std::uint32_t parent, std::uint32_t child) { stated_.emplace_back(child, parent); }

    // Adds the files to the graph as data objects. `edges` is the number of dependencies that the graph has without them.
    void build(std::uint64_t edges, ImportedWorkload& result);

private:
    struct Access {
        std::uint32_t file, task;
        bool writes;
    };

    void access(std::uint32_t task, std::uint32_t file, bool writes);
    void addOneFile(std::uint32_t file, std::vector<std::uint32_t>& writers, std::vector<std::uint32_t>& readers);
    DataId addData(const std::string& name, std::uint64_t bytes, TaskId producer);
    void countDependencies(const std::string& name, std::uint64_t count, bool isShared);
    void addSharedFile(const std::string& name, std::uint64_t bytes, const std::vector<std::uint32_t>& writers,
                       const std::vector<std::uint32_t>& readers);
    std::vector<std::uint32_t> nearestWriters(std::uint32_t reader, const std::vector<std::uint32_t>& writers);
    [[nodiscard]] std::uint64_t scaled(std::uint64_t bytes);

    ImportContext& context_;
    const Assumptions& assume_;
    GraphBuilder& builder_;
    StringPool fileNames_;
    std::vector<std::uint64_t> sizes_;  // B
    std::vector<bool> sized_;           // whether the size is known
    std::vector<Access> accesses_;
    std::vector<std::pair<std::uint32_t, std::uint32_t>> stated_;  // child and parent
    std::vector<std::uint64_t> visitedIn_;                         // by task: the last search for writers that reached it
    std::uint64_t searches_ = 0, searchSteps_ = 0;
    std::uint64_t edges_ = 0, sharedPairs_ = 0, dataCount_ = 0, totalBytes_ = 0;
    CaseTally sizeConflicts_, unsized_, shared_, unordered_, negative_;
};

}  // namespace loom
