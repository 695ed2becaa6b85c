#include "sim/features/studies/farm/results_file.h"

#include <utility>

#include "core/base/function.h"
#include "core/base/hash.h"
#include "core/base/packed_fields.h"

namespace loom {

namespace {

constexpr std::int64_t kResultsApplicationId = 0x4C4D5253;  // "LMRS"

constexpr const char* kResultsTables =
    "CREATE TABLE IF NOT EXISTS studies (study TEXT PRIMARY KEY, version TEXT, folder TEXT, command BLOB, begun REAL);"
    "CREATE TABLE IF NOT EXISTS runs (study TEXT, cell TEXT, run INTEGER, makespan REAL, failure TEXT, result BLOB,"
    " checksum INTEGER, UNIQUE (study, cell, run));";

std::int64_t checksumOfKeptRun(const KeptRun& run) {
    Hasher hasher;
    hasher.add(run.name.cell);
    hasher.add(run.name.run);
    hasher.add(run.packed.result);
    return static_cast<std::int64_t>(hasher.value());
}

Result<std::int64_t> singleInteger(SqliteFile& file, const std::string& sql) {
    Result<SqliteStatement> query = file.prepare(sql);
    if (!query) return query.error();
    const Result<bool> row = query->next();
    if (!row) return row.error();
    return query->integerAt(0).value_or(0);
}

Status forEachResultsRow(SqliteStatement& query, const Function<void()>& take) {
    for (;;) {
        const Result<bool> row = query.next();
        if (!row) return row.error();
        if (!*row) return Done{};
        take();
    }
}

}  // namespace

Result<ResultsFile> ResultsFile::forWriting(const std::string& path) { return open(path, true); }
Result<ResultsFile> ResultsFile::forReading(const std::string& path) { return open(path, false); }

Result<ResultsFile> ResultsFile::open(const std::string& path, bool writes) {
    Result<SqliteFile> opened = SqliteFile::share(path, writes);
    if (!opened) return opened.error().in(path);
    ResultsFile file(path, std::move(*opened));
    const Result<bool> made = file.hasTables();
    if (!made) return made.error();
    if (*made || !writes) return file;
    const Status created = file.file_.run("BEGIN IMMEDIATE; PRAGMA application_id = " + std::to_string(kResultsApplicationId) +
                                          ";" + kResultsTables + "COMMIT");
    if (!created) return created.error().in(path);
    return file;
}

Result<bool> ResultsFile::hasTables() {
    // The order matters: a writer sets both values at once, possibly between these two reads.
    const Result<std::int64_t> tables = singleInteger(file_, "SELECT count(*) FROM sqlite_schema");
    if (!tables) return tables.error().in(path_);
    if (*tables == 0) return false;
    const Result<std::int64_t> id = singleInteger(file_, "PRAGMA application_id");
    if (!id) return id.error().in(path_);
    if (*id != kResultsApplicationId) return failure("holds no results of a sweep or a plan").in(path_);
    return true;
}

Status ResultsFile::add(const FarmStudy& study, std::span<const KeptRun> runs) {
    Status status = file_.run("BEGIN IMMEDIATE");
    if (status) status = insert(study, runs);
    if (status) status = file_.run("COMMIT");
    if (status) return status;
    static_cast<void>(file_.run("ROLLBACK"));  // fails where SQLite has done it already
    return status.error().in(path_);
}

Status ResultsFile::insert(const FarmStudy& study, std::span<const KeptRun> runs) {
    Result<SqliteStatement> head = file_.prepare(
        "REPLACE INTO studies SELECT ?1, ?2, ?3, ?4, ?5 WHERE NOT EXISTS (SELECT * FROM studies WHERE study = ?1 AND begun > "
        "?5)");
    if (!head) return head.error();
    std::vector<std::string> words = study.command;
    const std::string command = packFields(words);
    head->text(study.key).text(study.version).text(study.folder).blob(command).real(study.begun);
    if (Status added = head->insert(); !added) return added;
    Result<SqliteStatement> row = file_.prepare("REPLACE INTO runs VALUES (?, ?, ?, ?, ?, ?, ?)");
    if (!row) return row.error();
    for (const KeptRun& run : runs) {
        row->text(study.key).text(run.name.cell).integer(static_cast<std::int64_t>(run.name.run));
        if (run.packed.failure.empty())
            row->real(run.packed.makespan).null();
        else
            row->null().text(run.packed.failure.english());
        if (Status added = row->blob(run.packed.result).integer(checksumOfKeptRun(run)).insert(); !added) return added;
    }
    return Done{};
}

Status ResultsFile::read(const std::string& studyKey, std::int64_t& last, const Function<void(KeptRun)>& take) {
    const Result<bool> made = hasTables();
    if (!made) return made.error();
    if (!*made) return Done{};
    // The plus sign keeps SQLite from using the index, which would read all rows of the study each time.
    Result<SqliteStatement> query = file_.prepare(
        "SELECT rowid, cell, run, makespan, failure, result, checksum FROM runs WHERE +study = ? AND rowid > ? ORDER BY rowid");
    if (!query) return query.error().in(path_);
    const Status all = forEachResultsRow(query->text(studyKey).integer(last), [&] {
        last = query->integerAt(0).value_or(last);
        KeptRun run{{std::string(query->textAt(1).value_or("")), static_cast<std::uint64_t>(query->integerAt(2).value_or(0))},
                    {std::string(query->blobAt(5).value_or("")), query->realAt(3).value_or(0),
                     Message::stored(query->textAt(4).value_or(""))}};
        if (query->integerAt(6) == checksumOfKeptRun(run)) take(std::move(run));
    });
    return all ? all : all.error().in(path_);
}

Result<std::vector<FarmStudy>> ResultsFile::studies() {
    std::vector<FarmStudy> found;
    const Result<bool> made = hasTables();
    if (!made) return made.error();
    if (!*made) return found;
    Result<SqliteStatement> query = file_.prepare("SELECT study, version, folder, command, begun FROM studies ORDER BY rowid");
    if (!query) return query.error().in(path_);
    const Status all = forEachResultsRow(*query, [&] {
        const auto text = [&](int column) { return std::string(query->textAt(column).value_or("")); };
        FarmStudy study{text(0), text(1), text(2), {}, query->realAt(4).value_or(0)};
        if (unpackFields(query->blobAt(3).value_or(""), study.command)) found.push_back(std::move(study));
    });
    if (!all) return all.error().in(path_);
    return found;
}

}  // namespace loom
