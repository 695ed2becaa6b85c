#include "core/io/archive/input_file.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <system_error>

#include "core/base/os/browser.h"
#include "core/io/archive/packed.h"
#include "core/io/archive/run_file_open.h"
#include "core/base/file.h"

namespace loom {

namespace {

namespace fs = std::filesystem;

struct Kept {
    std::string run;   // path of the saved run
    std::string name;  // of the file in it
};

// Nothing if no part of the path is a saved run. Only the first file on the way can be one: behind it no disk goes on.
std::optional<Kept> insideRun(const std::string& path) {
    std::error_code there;
    if (fs::exists(path, there)) return std::nullopt;
    for (std::size_t end = path.find('/', 1); end != std::string::npos; end = path.find('/', end + 1)) {
        const std::string front = path.substr(0, end);
        std::error_code failed;
        const fs::file_status status = fs::status(front, failed);
        if (fs::is_directory(status)) continue;
        if (!fs::is_regular_file(status) || !looksLikeRun(front)) return std::nullopt;
        return Kept{front, path.substr(end + 1)};
    }
    return std::nullopt;
}

Result<std::string> readKept(const Kept& kept, std::uint64_t limit) {
    Result<OpenedRun> run = openRunFile(kept.run, Seal::trusted);
    if (!run) return run.error();
    const Error none = failure("keeps no file called '%1'", {kept.name});
    if (run->version < 4) return none;
    Result<SqliteStatement> rows = run->file.prepare("SELECT size, data FROM files WHERE name = ? ORDER BY id");
    if (!rows) return rows.error();
    rows->text(kept.name);
    std::string content;
    std::size_t parts = 0;
    for (Result<bool> there = rows->next();; there = rows->next(), ++parts) {
        if (!there) return there.error();
        if (!*there) break;
        const auto size = rows->integerAt(0);
        const auto data = rows->blobAt(1);
        if (!size || !data || *size < 0) return failure("the file '%1' in it is damaged", {kept.name});
        if (static_cast<std::uint64_t>(*size) > limit - std::min<std::uint64_t>(limit, content.size()))
            return failure("the file '%1' in it is larger than the limit of %2 bytes", {kept.name, limit});
        const Result<std::string> part = unpackExactly(*data, static_cast<std::size_t>(*size));
        if (!part) return failure("the file '%1' in it %2", {kept.name, part.error().message()});
        content += *part;
    }
    if (parts == 0) return none;
    return content;
}

}  // namespace

Result<std::string> readInputFile(const std::string& path, std::uint64_t limit) {
    const std::optional<Kept> kept = insideRun(path);
    if (kInBrowser || !kept) return readWholeFile(path, limit);
    Result<std::string> content = readKept(*kept, limit);
    if (!content) return content.error().in(kept->run);
    return content;
}

bool isKeptInRun(const std::string& path) { return insideRun(path).has_value(); }

std::string fileHolding(const std::string& path) {
    const std::optional<Kept> kept = insideRun(path);
    return kept ? kept->run : path;
}

std::string besideFile(const std::string& folder, const std::string& name) {
    if (fs::path(name).is_absolute() && insideRun(folder + "/")) return folder + "/" + name;
    return (fs::path(folder) / name).string();
}

}  // namespace loom
