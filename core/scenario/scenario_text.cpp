// A scenario file from its text and back.
#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/typed_text.h"
#include "core/model/platform/platform.h"
#include "core/scenario/editing/unfinished.h"
#include "core/scenario/json_document.h"
#include "core/scenario/scenario_fields.h"
#include "core/scenario/scenario_parts.h"
#include "core/scenario/sites/sites.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/workloads/job_description.h"
#include "core/workloads/registry.h"

namespace loom {

namespace {

bool isRegistered(const std::vector<RegistryEntry>& table, std::string_view name) {
    for (const RegistryEntry& entry : table)
        if (sameWord(entry.name, name)) return true;
    return false;
}

// What a broken text form begins with, if that is a word: "star" of "star[nodes=4", but not of "star.xml".
std::string firstWord(std::string_view text) {
    const std::string plain = plainTyped(withoutQuotes(text));
    const auto isWord = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-'; };
    const auto end = std::find_if_not(plain.begin(), plain.end(), isWord);
    return end != plain.end() && (*end == '.' || *end == '/' || *end == '\\') ? std::string() : std::string(plain.begin(), end);
}

template <class Source>
Result<Source> parseSource(std::string_view text, const std::vector<RegistryEntry>& table) {
    Result<Spec> spec = parseSpec(text);
    // A file may have brackets in its name, but hardly an equals sign behind one.
    const bool form = !spec.ok() && text.find('=') != std::string_view::npos;
    const std::string name = spec.ok() ? spec->name : std::string(text.substr(0, form ? text.find('[') : text.size()));
    const bool known = isRegistered(table, spec.ok() ? name : firstWord(text));
    if (!known && name.find_first_of("./\\") != std::string_view::npos) return Source(FileReference{std::string(text)});
    if (!spec) return spec.error();
    return Source(std::move(*spec));
}

}  // namespace

Result<WorkloadSource> parseWorkloadSource(std::string_view text) {
    return parseSource<WorkloadSource>(text, workloadRegistry());
}

Result<PlatformSource> parsePlatformSource(std::string_view text) {
    return parseSource<PlatformSource>(text, platformRegistry());
}

Result<InlinePlatform> parsePlatformFile(std::string_view json, const std::string& fileName) {
    const Result<Json> root = parseJson(json);
    if (!root) return root.error().in(fileName);
    if (SitePlatform sites; root->contains("sites")) {
        const Status read = readFields(*root, "", [&](Fields& f) { describeSitePlatform(f, sites); });
        Result<InlinePlatform> expanded = read ? expandSites(sites) : read.error();
        if (!expanded) return expanded.error().in(fileName);
        return expanded;
    }
    InlinePlatform platform;
    if (const Status read = readFields(*root, "", [&](Fields& f) { describeInlinePlatform(f, platform); }); !read)
        return read.error().in(fileName);
    if (platform.nodes.empty()) return Error{fileName, "nodes", Message("names no node")};
    return platform;
}

Status checkFinished(const ScenarioFile& file) {
    if (const auto* platform = std::get_if<InlinePlatform>(&file.platform); platform != nullptr && platform->nodes.empty())
        return failureAt("platform.nodes", "names no node");
    Status status = Done{};
    forEachWorkloadSource(file, [&](const WorkloadSource& source, const std::string& place) {
        const bool leftOut = place == "workload" && (runsWithoutTasks(file) || !file.additions.empty());
        if (status && hasNoTasks(source) && !leftOut) status = failureAt(place + ".tasks", "names no task");
    });
    return status;
}

Result<ScenarioFile> parseScenario(std::string_view json, const std::string& fileName) {
    Result<ScenarioFile> file = parseUnfinishedScenario(json, fileName);
    if (!file) return file;
    if (const Status finished = checkFinished(*file); !finished) return finished.error().in(fileName);
    return file;
}

Result<ScenarioFile> parseUnfinishedScenario(std::string_view json, const std::string& fileName) {
    const Result<Json> root = parseJson(json);
    if (!root) return root.error().in(fileName);
    ScenarioFile file;
    if (const Status read = readFields(*root, "", [&](Fields& f) { describeScenarioFile(f, file); }); !read)
        return read.error().in(fileName);
    return file;
}

std::string formatScenario(const ScenarioFile& file) {
    // A text that outgrows its buffer is held twice while it is copied.
    constexpr std::size_t kUsualRowBytes = 80;
    const auto* listed = std::get_if<InlineWorkload>(&file.workload);
    const std::size_t rows = listed != nullptr ? listed->tasks.size() + listed->edges.size() + 2 * listed->files.size() : 0;
    // The lines of a program of ranks stay lines.
    return formatFields([&](Fields& f) { describeScenarioFile(f, const_cast<ScenarioFile&>(file)); },
                        {"program", "source", "invariantSource"}, kUsualRowBytes * rows);
}

bool operator==(const DescribedJob& a, const DescribedJob& b) { return a.job == b.job || a.job->json() == b.job->json(); }

}  // namespace loom
