#include "core/features/ranks/workload/rank_fields.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/typed_text.h"
#include "core/features/ranks/model/rank_job.h"
#include "core/features/ranks/model/rank_source.h"
#include "core/import/log_importer.h"
#include "core/io/fields/fields.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"
#include "core/model/platform/topologies.h"

namespace loom {

namespace {

// An error of a program's text, which has its line as the place. `place` is that of the program in a scenario.
Error placedInProgram(const Error& error, const std::string& path, const std::string& place) {
    if (!path.empty()) return error.in(path);
    if (error.place.empty()) return failureAt(place, error.cause);
    const std::size_t colon = error.place.find(':');
    const Message column = colon == std::string::npos ? Message() : Message(", column %1", {error.place.substr(colon + 1)});
    return failureAt(place, "line %1%2: %3", {error.place.substr(0, colon), column, error.cause});
}

// "compute 1.5 s" and "mpi.barrier()" have a point, too.
bool namesRankFile(const std::string& text) {
    if (text.find('\n') != std::string::npos || !namesJobFile(text)) return false;
    for (const char* ending : {".ranks", ".lua", ".otf2", ".gz"})
        if (lowerCase(text).ends_with(ending)) return true;
    return rankFormatOf(text).value_or(RankFormat::simgridList) == RankFormat::simgridList;
}

// The program is lines, one text, or a path.
void declareRankProgram(FieldDef field, RankProgramSource& source) {
    const bool isText = field.given() != nullptr && !field.given()->is_array();
    if (field.takes(isText, !source.path.empty())) {
        field.text(source.path);
        if (field.given() != nullptr && !namesRankFile(source.path)) source.text = std::exchange(source.path, {});
    }
    if (field.takes(!isText, source.path.empty())) field.lines(source.text);
}

void describeRankSource(Fields& f, RankProgramSource& source) {
    f.about("what the ranks of an MPI job do; it runs under the system mpi");
    f.key("ranks", "number of ranks; default: the program's, or else the system's choice")
        .whole(source.ranks, 1, kMaxProgramRanks);
    f.key("constants", "values that override the program's const lines or mpi.const calls")
        .expects(Text("an object of names and quantities"))
        .map(source.constants, [](FieldDef& each, std::string& value) { each.orNumber().text(value); });
    if (source.constants.contains("")) f.fail("constants", Message("a constant needs a name"));
    declareRankProgram(
        f.key("program",
              "lines of text or Lua, or the path of a program, of a SimGrid time-independent trace or of an OTF2 anchor")
            .required(),
        source);
}

struct RankDescription final : JobDescription {
    explicit RankDescription(RankProgramSource written) : source(std::move(written)) {}

    [[nodiscard]] Json json() const override {
        return writeFields([&](Fields& f) { describeRankSource(f, const_cast<RankProgramSource&>(source)); });
    }

    [[nodiscard]] Result<SystemJob> build(const JobSources& sources) const override {
        const Result<std::string> content = source.path.empty() ? source.text : sources.read(source.path);
        if (!content) return content.error();
        Result<RankJob> made = makeRankJob(*content, {source.path, source.ranks, source.constants, sources.seed, sources.read});
        if (!made) return placedInProgram(made.error(), source.path, "program");
        made->programs = [record = made->programs, path = source.path](std::uint32_t ranks) {
            const Result<std::shared_ptr<const RankPrograms>> programs = record(ranks);
            return programs ? programs : placedInProgram(programs.error(), path, "workload.program");
        };
        SystemJob job = jobOfForm(std::make_shared<const RankJob>(*made));
        job.warnings = std::move(made->warnings);
        job.recordedMakespan = made->recordedSeconds;
        return job;
    }

    [[nodiscard]] JobDefaults defaults() const override { return rankJobDefaults(); }

    RankProgramSource source;
};

// Any file of single words could list traces. It is accepted if the names look like smpirun's or the files exist.
bool listsTraceFiles(std::string_view beginning, const std::filesystem::path& list) {
    const std::string_view last = withoutQuotes(firstLines(beginning, 2).back());
    std::error_code failed;
    return last.ends_with(".txt") || std::filesystem::is_regular_file(list.parent_path() / last, failed);
}

std::optional<Spec> starForRanks(const SystemJob& job, const Spec&) {
    const JobForm<RankJob>::Made made = job.get<RankJob>();
    if (!made || !(*made)->ranks) return std::nullopt;
    const std::size_t ranks = *(*made)->ranks;
    if (ranks < kMostNodes) return Spec{"star", {{"nodes", std::to_string(ranks)}}};
    return Spec{"star", {{"nodes", std::to_string((ranks + 1) / 2)}, {"cores", "2"}}};  // the switch is a node too
}

bool holdsRanks(const std::filesystem::path& path) {
    const std::string beginning = readBeginning(path.string());
    if (beginning.empty() || importerOf(beginning) != nullptr) return false;
    const std::optional<RankFormat> format = rankFormatOf(beginning);
    if (!format) return path.extension() == ".ranks";
    return format != RankFormat::simgridList || listsTraceFiles(beginning, path);
}

}  // namespace

void describeRankJob(Fields& f, JobPointer& job) {
    RankProgramSource source;
    describeRankSource(f, source);
    if (f.reads()) job = describeRankProgram(std::move(source));
}

JobPointer describeRankProgram(RankProgramSource source) {
    if (!source.path.empty() && !namesRankFile(source.path)) source.path = "./" + source.path;
    return std::make_shared<const RankDescription>(std::move(source));
}

std::optional<RankProgramSource> rankProgramOf(const JobDescription* job) {
    const auto* ranks = dynamic_cast<const RankDescription*>(job);
    return ranks != nullptr ? std::optional(ranks->source) : std::nullopt;
}

JobPointer rankJobOfFile(const std::string& written, const std::string& path) {
    return holdsRanks(path) ? describeRankProgram({.path = written}) : nullptr;
}

JobDefaults rankJobDefaults() { return {.system = "mpi", .fittingPlatform = starForRanks}; }

}  // namespace loom
