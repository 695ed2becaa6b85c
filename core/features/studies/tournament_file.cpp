#include "core/features/studies/tournament_file.h"

#include <filesystem>
#include <nlohmann/json.hpp>

#include "core/base/file.h"
#include "core/base/hash.h"
#include "core/features/studies/rank_metric.h"
#include "core/import/log_importer.h"
#include "core/io/fields/json_values.h"
#include "core/io/text/plain_text.h"
#include "core/io/text/text_escape.h"
#include "core/scenario/json_document.h"
#include "core/scenario/scenario_parts.h"
#include "core/scenario/scenario_paths.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

constexpr const char* kFormatKey = "clusterloomTournament";
constexpr std::uint32_t kFormatVersion = 1;
constexpr JsonLimits kTournamentLimits{.bytes = 128ull << 20, .values = 16'000'000};

Json clusterJson(PlatformSource platform) {
    return writeFields([&](Fields& f) { declarePlatformSource(f.key("platform"), platform); })["platform"];
}

void forEachPathOf(TournamentQuestion& question, const PathVisitor& visit) {
    for (ScenarioFile& workflow : question.workflows) forEachPath(workflow, visit);
    for (Spec& scheduler : question.schedulers)
        if (namesScript(scheduler)) visit(scheduler.name);
    for (TournamentCluster& cluster : question.clusters)
        if (auto* file = cluster.platform ? std::get_if<FileReference>(&*cluster.platform) : nullptr) visit(file->path);
}

// A member that is an array with one element a line.
std::string arrayMember(const std::string& key, const std::vector<std::string>& elements) {
    std::string text = "  \"" + key + "\": [";
    for (std::size_t i = 0; i < elements.size(); ++i) text += (i == 0 ? "\n    " : ",\n    ") + elements[i];
    return text + (elements.empty() ? "],\n" : "\n  ],\n");
}

std::string questionMembers(TournamentQuestion question, const PathVisitor& rename) {
    forEachPathOf(question, rename);
    std::vector<std::string> schedulers, workflows, clusters;
    for (const Spec& scheduler : question.schedulers) schedulers.push_back(jsonText(scheduler.text()));
    for (const ScenarioFile& workflow : question.workflows)
        workflows.push_back(compactJson(Json::parse(formatScenario(workflow), nullptr, false)));
    for (const TournamentCluster& cluster : question.clusters)
        clusters.push_back(cluster.platform ? compactJson(clusterJson(*cluster.platform)) : jsonText(clusterName(cluster)));
    return arrayMember("schedulers", schedulers) + arrayMember("workflows", workflows) + arrayMember("clusters", clusters) +
           "  \"seed\": " + std::to_string(question.seed) + ",\n  \"seeds\": " + std::to_string(question.seeds) + ",\n" +
           (question.rankBy == kMakespanMetric ? "" : "  \"rankBy\": " + jsonText(question.rankBy) + ",\n");
}

void declareTournamentWorkflow(FieldDef& field, ScenarioFile& workflow, const std::string& folder) {
    const auto read = [&](const Json& value) -> Status {
        Result<ScenarioFile> file = parseScenario(compactJson(value), {});
        if (!file) return failureAt(file.error().place.empty() ? "" : "." + file.error().place, file.error().cause);
        file->baseFolder = folder;
        workflow = asTournamentWorkflow(std::move(*file));
        return Done{};
    };
    field.readBy(read).custom({});
}

void declareTournamentCluster(FieldDef& field, TournamentCluster& cluster, const std::string& folder) {
    declarePlatformSource(field, engaged(cluster.platform));
    const auto* spec = std::get_if<Spec>(&engaged(cluster.platform));
    if (spec == nullptr || field.given() == nullptr) return;
    Result<TournamentCluster> named = parseTournamentCluster(spec->text(), folder);
    if (!named) return field.fail(named.error().cause);
    cluster = std::move(*named);
}

// The declarations of a tournament are only read: formatTournament() has a layout of its own, on which digests depend.
void describeTournamentQuestion(Fields& f, TournamentQuestion& question, const std::string& folder) {
    f.key("name").text(question.name);
    f.key("schedulers").required().list(question.schedulers, [](FieldDef& each, Spec& scheduler) { each.spec(scheduler); });
    f.key("workflows")
        .required()
        .atMost(kMaxTournamentCases, Text("too many workflows"))
        .list(question.workflows,
              [&](FieldDef& each, ScenarioFile& workflow) { declareTournamentWorkflow(each, workflow, folder); });
    if (f.reads() && !f.has("clusters")) question.clusters.emplace_back();
    f.key("clusters")
        .atMost(kMaxTournamentCases, Text("too many clusters"))
        .list(question.clusters,
              [&](FieldDef& each, TournamentCluster& cluster) { declareTournamentCluster(each, cluster, folder); });
    f.key("seed").whole(question.seed);
    f.key("seeds").whole(question.seeds, 1, kMaxTournamentRuns);
    f.key("rankBy").notEmpty().text(question.rankBy);
    if (!f.reads()) return;
    if (const Status settled = settleQuestion(question); !settled) return f.fail(errorBelow(".", settled.error()));
    forEachPathOf(question, [&](std::string& path) { path = absolutePath(path, folder); });
}

void describeTournamentResult(Fields& f, Tournament& tournament) {
    const TournamentQuestion& question = tournament.question;
    std::uint32_t caseIndex = 0, scheduler = 0;
    std::uint64_t seed = 0;
    std::string failed;
    TournamentResult result{.done = true};
    f.key("case").required().whole(caseIndex, 0, static_cast<std::uint32_t>(question.cases() - 1));
    f.key("scheduler").required().whole(scheduler, 0, static_cast<std::uint32_t>(question.schedulers.size() - 1));
    f.key("seed").required().whole(seed);
    FieldDef makespan = f.key("makespan"), fingerprint = f.key("fingerprint"), value = f.key("value");
    f.key("failure").text(failed);
    f.key("breaksConstraints").boolean(result.isBroken);
    f.key("unfinishedTasks").whole(result.unfinished);
    result.failure = Message::stored(failed);
    if (result.failure.empty()) {
        makespan.required().seconds(result.makespan, 0, Time::never().seconds());
        fingerprint.required().text(result.fingerprint);
        result.value = result.makespan;
        if (question.rankBy != kMakespanMetric) value.required().number(result.value, -1e300, 1e300);
    }
    if (!f.reads()) return;
    if (seed - question.seed >= question.seeds) return f.fail("seed", Message("is none of the tournament's seeds"));
    TournamentResult& slot = tournament.results[question.runOf({caseIndex, scheduler, seed - question.seed})];
    if (slot.done) return f.fail(Message("this run has a result already"));
    slot = std::move(result);
}

void describeTournament(Fields& f, Tournament& tournament, std::string& digest, const std::string& folder) {
    f.key(kFormatKey).required();
    describeTournamentQuestion(f, tournament.question, folder);
    if (f.reads()) tournament.results.resize(tournament.question.runs());
    f.key("version").text(tournament.version);
    f.key("inputs").objects("input", tournament.inputs, [&](Fields& each, TournamentInput& input) {
        each.key("file").required().text(input.path);
        each.key("hash").required().text(input.hash);
        if (each.reads()) input.path = absolutePath(input.path, folder);
    });
    f.key("results").each([&](FieldDef& each) { each.object("result", tournament, describeTournamentResult); });
    f.key("digest").text(digest);
}

Result<std::string> readPlainFile(const std::string& path) {
    Result<std::string> text = readWholeFile(path, kTournamentLimits.bytes);
    return text ? plainText(std::move(*text)) : text;
}

}  // namespace

Result<Tournament> parseTournament(std::string_view text, const std::string& folder) {
    const Result<Json> root = parseJson(text, kTournamentLimits);
    if (!root) return root.error();
    // Before the keys are checked: a later version may have others.
    if (const auto version = root->find(kFormatKey); version != root->end() && *version != kFormatVersion)
        return failureAt(kFormatKey, "the format's version must be %1, found %2", {kFormatVersion, kindOf(*version)});
    Tournament tournament;
    std::string digest;
    if (const Status read = readFields(*root, "", [&](Fields& f) { describeTournament(f, tournament, digest, folder); }); !read)
        return read.error();
    if (tournament.runsDone() > 0 && digest != tournamentDigest(tournament))
        return failureAt("digest", "does not match the question and the results; delete \"results\" to run a changed question");
    return tournament;
}

std::string formatTournament(const Tournament& tournament, const std::string& folder) {
    const TournamentQuestion& question = tournament.question;
    std::vector<std::string> inputs, results;
    for (const TournamentInput& input : tournament.inputs)
        inputs.push_back("{\"file\": " + jsonText(relativePath(input.path, folder)) + ", \"hash\": " + jsonText(input.hash) +
                         "}");
    for (std::size_t run = 0; run < tournament.results.size(); ++run) {
        const TournamentResult& result = tournament.results[run];
        if (!result.done) continue;
        const TournamentCell cell = question.cellOf(run);
        const std::string value = question.rankBy == kMakespanMetric ? "" : ", \"value\": " + exactNumber(result.value);
        const std::string outcome = result.finished() ? "\"makespan\": " + exactNumber(result.makespan) + value +
                                                            ", \"fingerprint\": " + jsonText(result.fingerprint)
                                                      : "\"failure\": " + jsonText(result.failure.english());
        results.push_back("{\"case\": " + std::to_string(cell.caseIndex) + ", \"scheduler\": " + std::to_string(cell.scheduler) +
                          ", \"seed\": " + std::to_string(question.seed + cell.repetition) + ", " + outcome +
                          (result.unfinished > 0 ? ", \"unfinishedTasks\": " + std::to_string(result.unfinished) : "") +
                          (result.isBroken ? R"(, "breaksConstraints": true})" : "}"));
    }
    return "{\n  " + jsonText(kFormatKey) + ": " + std::to_string(kFormatVersion) + ",\n  \"name\": " + jsonText(question.name) +
           ",\n" + questionMembers(question, [&](std::string& path) { path = relativePath(path, folder); }) +
           "  \"version\": " + jsonText(tournament.version) + ",\n" + arrayMember("inputs", inputs) +
           arrayMember("results", results) + "  \"digest\": " + jsonText(tournamentDigest(tournament)) + "\n}\n";
}

bool isTournamentFile(const std::string& path) {
    std::error_code failed;
    if (!std::filesystem::is_regular_file(path, failed)) return false;  // a pipe can be read only once
    if (!mayHoldJsonObject(path)) return false;
    const Result<std::string> text = readPlainFile(path);
    return text && hasTopLevelKey(*text, kFormatKey);
}

Result<Tournament> loadTournament(const std::string& path) {
    const Result<std::string> text = readPlainFile(path);
    if (!text) return text.error().in(path);
    Result<Tournament> tournament = parseTournament(*text, folderOf(path));
    if (!tournament) return tournament.error().in(path);
    return tournament;
}

Status saveTournament(const Tournament& tournament, const std::string& path) {
    const std::string text = formatTournament(tournament, folderOf(path));
    if (text.size() > kTournamentLimits.bytes)
        return Error{path, {}, Message("would be too large to read again; keep large workloads in files of their own")};
    return writeFileAtomically(path, text);
}

std::string questionDigest(const Tournament& tournament) {
    Hasher hasher;
    hasher.add(
        questionMembers(tournament.question, [](std::string& path) { path = std::filesystem::path(path).filename().string(); }));
    for (const TournamentInput& input : tournament.inputs) hasher.add(input.hash);
    return hex64(hasher.value());
}

std::string tournamentDigest(const Tournament& tournament) {
    Hasher hasher;
    hasher.add(questionDigest(tournament));
    for (const TournamentResult& result : tournament.results) {
        hasher.add(result.finished() ? exactNumber(result.makespan) : result.done ? "failed" : "");
        hasher.add(result.fingerprint);
        if (result.isBroken) hasher.add("breaksConstraints");
        if (tournament.question.rankBy != kMakespanMetric) hasher.add(exactNumber(result.value));
    }
    return hex64(hasher.value());
}

std::string tournamentCitation(const Tournament& tournament) {
    const TournamentQuestion& question = tournament.question;
    const std::string runs = std::to_string(question.runs()) + " runs";
    return "Clusterloom " + (tournament.version.empty() ? "" : tournament.version + ", ") + "tournament" +
           (question.name.empty() ? "" : " " + jsonText(question.name)) + ": " + std::to_string(question.schedulers.size()) +
           " schedulers" + (question.rankBy == kMakespanMetric ? "" : " by " + question.rankBy) + ", " +
           std::to_string(question.cases()) + (question.cases() == 1 ? " case" : " cases") + ", seeds " +
           std::to_string(question.seed) + " to " + std::to_string(question.seed + question.seeds - 1) + ", " +
           (tournament.complete() ? runs : "unfinished after " + std::to_string(tournament.runsDone()) + " of " + runs) +
           ", digest " + tournamentDigest(tournament) + ".";
}

}  // namespace loom
