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

// The files whose names meet an SQL condition, in which ?1 is the name in `kept`. A long file has several rows.
Result<std::vector<KeptFile>> readKept(const Kept& kept, const std::string& condition, std::uint64_t limit) {
    Result<OpenedRun> run = openRunFile(kept.run, Seal::trusted);
    if (!run) return run.error();
    std::vector<KeptFile> files;
    if (run->version < 4) return files;
    Result<SqliteStatement> rows = run->file.prepare("SELECT size, data, name FROM files WHERE " + condition + " ORDER BY id");
    if (!rows) return rows.error();
    rows->text(kept.name);
    std::uint64_t left = limit;
    for (Result<bool> there = rows->next();; there = rows->next()) {
        if (!there) return there.error();
        if (!*there) return files;
        const auto size = rows->integerAt(0);
        const auto data = rows->blobAt(1);
        const std::string name(rows->textAt(2).value_or(""));
        if (!size || !data || *size < 0) return failure("the file '%1' in it is damaged", {name});
        if (static_cast<std::uint64_t>(*size) > left)
            return failure("the file '%1' in it is larger than the limit of %2 bytes", {name, limit});
        left -= static_cast<std::uint64_t>(*size);
        const Result<std::string> part = unpackExactly(*data, static_cast<std::size_t>(*size));
        if (!part) return failure("the file '%1' in it %2", {name, part.error().message()});
        if (files.empty() || files.back().name != name) files.push_back({name, {}});
        files.back().content += *part;
    }
}

}  // namespace

Result<std::string> readInputFile(const std::string& path, std::uint64_t limit) {
    const std::optional<Kept> kept = insideRun(path);
    if (kInBrowser || !kept) return readWholeFile(path, limit);
    Result<std::vector<KeptFile>> files = readKept(*kept, "name = ?1", limit);
    if (!files) return files.error().in(kept->run);
    if (files->empty()) return failure("keeps no file called '%1'", {kept->name}).in(kept->run);
    return std::move(files->front().content);
}

Result<std::vector<KeptFile>> readKeptBelow(const std::string& folder, std::uint64_t limit) {
    const std::optional<Kept> kept = insideRun(folder + "/");
    if (kInBrowser || !kept) return std::vector<KeptFile>();
    Result<std::vector<KeptFile>> files = readKept(*kept, "substr(name, 1, length(?1)) = ?1", limit);
    if (!files) return files.error().in(kept->run);
    for (KeptFile& file : *files) file.name.erase(0, kept->name.size());
    return files;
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
