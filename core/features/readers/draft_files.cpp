#include "core/features/readers/draft_files.h"

#include <algorithm>
#include <cmath>

#include "core/base/units.h"

namespace loom {

namespace {

// Writers times readers of shared files is bounded, because a small input could otherwise exhaust the memory.
constexpr std::uint64_t kMaxSharedPairs = 8'000'000;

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

// A reader depends on every writer. A task that also writes the file depends only on earlier writers.
void DraftFiles::addReaders(const std::vector<std::uint32_t>& writers, const std::vector<std::uint32_t>& readers, DataId data) {
    for (const std::uint32_t reader : readers) {
        const bool alsoWrites = std::binary_search(writers.begin(), writers.end(), reader);
        if (writers.empty()) builder_.addInput(TaskId(reader), data);
        for (std::size_t w = 0; w < writers.size(); ++w) {
            const std::uint32_t writer = writers[w];
            if (writer == reader || (alsoWrites && writer > reader)) continue;
            if (w == 0)
                builder_.addInput(TaskId(reader), data);
            else
                builder_.addEdge(TaskId(writer), TaskId(reader));
        }
    }
}

void DraftFiles::addOneFile(std::uint32_t file, std::vector<std::uint32_t>& writers, std::vector<std::uint32_t>& readers) {
    for (std::vector<std::uint32_t>* tasks : {&writers, &readers}) {
        std::sort(tasks->begin(), tasks->end());
        tasks->erase(std::unique(tasks->begin(), tasks->end()), tasks->end());
    }
    const std::string name(fileNames_[file]);
    const bool known = sized_[file];
    if (!known) unsized_.add(name);
    if (writers.size() > 1) shared_.add(name);
    const std::uint64_t bytes =
        known ? scaled(sizes_[file]) : static_cast<std::uint64_t>(std::min(assume_.size.value_or(0), 1.8e19));
    const std::uint64_t pairs = std::uint64_t{writers.size()} * readers.size();
    edges_ += pairs;
    if (writers.size() > 1) sharedPairs_ += pairs;
    if (edges_ > context_.limits().edges || sharedPairs_ > kMaxSharedPairs)
        return context_.fail(name, Message("the files make more dependencies than are accepted"));
    if (bytes > ~0ull - totalBytes_) return context_.fail(name, Message("the file sizes add up to more than 2^64 bytes"));
    totalBytes_ += bytes;
    const TaskId producer = writers.empty() ? TaskId::none() : TaskId(writers[0]);
    addReaders(writers, readers, builder_.addData(name, static_cast<double>(bytes), producer));
}

void DraftFiles::build(std::uint64_t edges, ImportedWorkload& result) {
    edges_ = edges;
    result.fileCount += sizes_.size();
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
    context_.tellAssumed(shared_,
                         Text("%1 %plural{file is|files are}1 written by more than one task; the first one's output is moved"));
}

}  // namespace loom
