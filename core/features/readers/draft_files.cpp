#include "core/features/readers/draft_files.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/units.h"

namespace loom {

namespace {

// Writers times readers of shared files is bounded, because a small input could otherwise exhaust the memory.
constexpr std::uint64_t kMaxSharedPairs = 8'000'000;
// The searches for the writers of shared files follow at most this many dependencies in all, which bounds their time.
constexpr std::uint64_t kMaxSearchSteps = 100'000'000;

}  // namespace

std::uint32_t DraftFiles::addFile(std::string_view name) {
    fileNames_.add(name);
    sizes_.push_back(0);
    sized_.push_back(false);
    return static_cast<std::uint32_t>(sizes_.size() - 1);
}

void DraftFiles::sizeFile(std::uint32_t file, std::uint64_t bytes) {
    if (context_.failed()) return;
    if (sized_[file] && sizes_[file] != bytes) sizeConflicts_.add(fileNames_[file]);
    sizes_[file] = std::max(sizes_[file], bytes);
    sized_[file] = true;
}

void DraftFiles::access(std::uint32_t task, std::uint32_t file, bool writes) {
    if (context_.failed()) return;
    if (accesses_.size() < context_.limits().edges) return accesses_.push_back({file, task, writes});
    context_.fail(std::string(fileNames_[file]), Message("more than %1 uses of files", {context_.limits().edges}));
}

std::uint64_t DraftFiles::scaled(std::uint64_t bytes) {
    if (assume_.sizeFactor == 1) return bytes;
    const double size = std::round(static_cast<double>(bytes) * assume_.sizeFactor);
    if (size < 1.8e19) return static_cast<std::uint64_t>(size);
    context_.fail("", Message("--assume sizeFactor: %1 bytes become more than 2^64", {exactNumber(static_cast<double>(bytes))}));
    return 0;
}

DataId DraftFiles::addData(const std::string& name, std::uint64_t bytes, TaskId producer) {
    if (bytes > ~0ull - totalBytes_) context_.fail(name, Message("the file sizes add up to more than 2^64 bytes"));
    totalBytes_ += bytes;
    ++dataCount_;
    return builder_.addData(name, static_cast<double>(bytes), producer);
}

void DraftFiles::countDependencies(const std::string& name, std::uint64_t count, bool isShared) {
    edges_ += count;
    if (isShared) sharedPairs_ += count;
    if (edges_ > context_.limits().edges || sharedPairs_ > kMaxSharedPairs)
        context_.fail(name, Message("the files make more dependencies than are accepted"));
}

// The writers among the reader's stated parents, or else among their parents, and so on. Both lists are in ascending order.
std::vector<std::uint32_t> DraftFiles::nearestWriters(std::uint32_t reader, const std::vector<std::uint32_t>& writers) {
    if (searches_++ == 0) {
        std::sort(stated_.begin(), stated_.end());
        visitedIn_.resize(builder_.taskCount());
    }
    visitedIn_[reader] = searches_;
    std::vector<std::uint32_t> found, level{reader};
    while (found.empty() && !level.empty() && searchSteps_ < kMaxSearchSteps) {
        for (const std::uint32_t child : std::exchange(level, {})) {
            auto edge = std::lower_bound(stated_.begin(), stated_.end(), std::pair(child, std::uint32_t{0}));
            for (; edge != stated_.end() && edge->first == child; ++edge, ++searchSteps_) {
                const std::uint32_t parent = edge->second;
                if (std::exchange(visitedIn_[parent], searches_) == searches_) continue;
                (std::binary_search(writers.begin(), writers.end(), parent) ? found : level).push_back(parent);
            }
        }
    }
    std::sort(found.begin(), found.end());
    return found;
}

// Separate branches of a workflow may use the same file name, so each output that is read is a data object of its own.
void DraftFiles::addSharedFile(const std::string& name, std::uint64_t bytes, const std::vector<std::uint32_t>& writers,
                               const std::vector<std::uint32_t>& readers) {
    shared_.add(name);
    std::map<std::uint32_t, DataId> outputs{{writers[0], addData(name, bytes, TaskId(writers[0]))}};
    bool addsDependencies = false;
    for (const std::uint32_t reader : readers) {
        std::vector<std::uint32_t> sources = nearestWriters(reader, writers);
        if (sources.empty()) {
            // A task that also writes the file waits only for earlier writers, which avoids a cycle.
            sources.assign(writers.begin(), std::find(writers.begin(), writers.end(), reader));
            if (sources.empty()) continue;
            addsDependencies = true;
        }
        countDependencies(name, sources.size(), true);
        if (context_.failed()) return;
        const auto [output, isNew] = outputs.try_emplace(sources[0]);
        if (isNew) output->second = addData(name + " (" + std::to_string(outputs.size()) + ")", bytes, TaskId(sources[0]));
        builder_.addInput(TaskId(reader), output->second);
        for (std::size_t s = 1; s < sources.size(); ++s) builder_.addEdge(TaskId(sources[s]), TaskId(reader));
    }
    if (addsDependencies) unordered_.add(name);
}

void DraftFiles::addOneFile(std::uint32_t file, std::vector<std::uint32_t>& writers, std::vector<std::uint32_t>& readers) {
    for (std::vector<std::uint32_t>* tasks : {&writers, &readers}) {
        std::sort(tasks->begin(), tasks->end());
        tasks->erase(std::unique(tasks->begin(), tasks->end()), tasks->end());
    }
    const std::string name(fileNames_[file]);
    const bool known = sized_[file];
    if (!known) unsized_.add(name);
    const std::uint64_t bytes =
        known ? scaled(sizes_[file]) : static_cast<std::uint64_t>(std::min(assume_.size.value_or(0), 1.8e19));
    if (writers.size() > 1) return addSharedFile(name, bytes, writers, readers);
    countDependencies(name, writers.size() * readers.size(), false);
    const TaskId producer = writers.empty() ? TaskId::none() : TaskId(writers[0]);
    const DataId data = addData(name, bytes, producer);
    for (const std::uint32_t reader : readers)
        if (TaskId(reader) != producer) builder_.addInput(TaskId(reader), data);
}

void DraftFiles::build(std::uint64_t edges, ImportedWorkload& result) {
    edges_ = edges;
    std::stable_sort(accesses_.begin(), accesses_.end(), [](const Access& a, const Access& b) { return a.file < b.file; });
    std::vector<std::uint32_t> writers, readers;
    std::size_t next = 0;
    for (std::uint32_t file = 0; file < sizes_.size() && !context_.failed(); ++file) {
        writers.clear();
        readers.clear();
        for (; next < accesses_.size() && accesses_[next].file == file; ++next)
            (accesses_[next].writes ? writers : readers).push_back(accesses_[next].task);
        addOneFile(file, writers, readers);
    }
    result.fileCount += dataCount_;
    result.fileBytes = totalBytes_;
    result.unknown.sizes = unsized_.count();
    context_.tellAssumed(sizeConflicts_, Text("%1 %plural{file is|files are}1 listed with two sizes; the larger one counts"));
    context_.tellAssumed(negative_,
                         Text("%1 file %plural{size is negative and counts|sizes are negative and count}1 as unknown"));
    if (assume_.sizeFactor != 1 && result.fileCount > 0)
        context_.tellAssumed(Message("sizes count %1 times as written", {exactNumber(assume_.sizeFactor)}));
    if (assume_.sizeFactor != 1 && result.fileCount == 0)
        context_.tellDropped(Message("sizeFactor is not used: the file states no sizes of data"));
    if (assume_.size && unsized_.count() == 0)
        context_.tellDropped(Message("the assumed size is not used: no file lacks a size"));
    const std::string zero = assume_.size ? formatQuantity(*assume_.size, Dimension::bytes) : "0 bytes";
    if (unsized_.count() > 0)
        context_.tellAssumed(unsized_.line(
            Message("%1 %plural{file has no size and counts|files have no size and count}1 as %2", {unsized_.count(), zero}),
            assume_.size ? Message() : Message("%hint{; see --assume size}")));
    context_.tellAssumed(shared_, Text("%1 %plural{file is|files are}1 written by more than one task; a reader gets the output "
                                       "of the first writer that it depends on"));
    context_.tellAssumed(
        unordered_,
        Text("dependencies on the writers of %1 shared %plural{file|files}1 are added, because a reader states none"));
}

}  // namespace loom
