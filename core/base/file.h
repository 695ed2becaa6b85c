// Files written whole or not at all.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

// A temporary file beside a target that takes its place when it is whole. Without `commit` the old file stays and the
// temporary one goes with this object. What a link leads to is replaced, not the link; only files are. Movable; one owner.
class ReplacementFile {
public:
    static Result<ReplacementFile> beside(const std::string& target);
    ReplacementFile(ReplacementFile&& other) noexcept;
    ReplacementFile& operator=(ReplacementFile&&) = delete;
    ~ReplacementFile();

    [[nodiscard]] const std::string& path() const { return temporary_; }
    Status write(std::string_view content);
    // Syncs what anybody wrote to it, closes and renames; call once.
    Status commit();

private:
    ReplacementFile(std::string target, std::string temporary, int descriptor);

    std::string target_;
    std::string temporary_;  // empty: nothing to remove
    int descriptor_ = -1;    // -1: closed
    int slot_ = -1;          // where removeTemporaryFiles() finds it; -1: nowhere
};

// Removes the temporary files of all ReplacementFiles. A signal handler may call it, before it ends the process.
void removeTemporaryFiles();

// The path without its last part; empty for a bare name.
std::string folderOf(const std::string& path);
// Whether the path leads to where standard output goes: /dev/stdout, or the file it was redirected into.
bool isStandardOutput(const std::string& path);
// Writes beside the target, syncs, renames over it. On failure the old file is untouched and nothing is left behind. A device,
// a pipe and standard output are written into.
Status writeFileAtomically(const std::string& path, std::string_view content);
// The same of a text too long to be kept whole: `make` hands over its pieces in order.
using TextSink = Function<void(std::string_view piece)>;
Status writeFileAtomically(const std::string& path, const Function<void(const TextSink&)>& make);
// Reads at most `limit` bytes; a larger file is refused before memory is taken. A pipe is read, up to 128 MB;
// when nothing comes out of it for a second it is refused, and so are folders and devices. Errors name the file.
Result<std::string> readWholeFile(const std::string& path, std::uint64_t limit);

// Whether the path leads into the folder or below it, with links followed. An empty folder is the current one.
bool liesWithin(const std::string& path, const std::string& folder);

// Whether the path stands for standard input or the `<(...)` of a shell. The files that such input names lie in the current folder.
bool isPipe(const std::string& path);

}  // namespace loom
