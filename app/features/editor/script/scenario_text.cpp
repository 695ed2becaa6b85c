#include "app/features/editor/script/scenario_text.h"

#include <map>

#include "app/text/text.h"
#include "core/features/editor/merge_scenarios.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/editing/unfinished.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

constexpr std::size_t kMaxListedLines = 1200;  // applies to the platform, and to all workloads together
constexpr std::size_t kValuesInALine = 6;
constexpr const char* kNotShown = "not-shown";

std::size_t listedLines(const InlineWorkload& workload) {
    std::size_t values = 0;
    for (const InlineTask& task : workload.tasks) values += task.runtimes.size();
    for (const InlineFile& file : workload.files) values += file.consumers.size();
    return workload.tasks.size() + workload.edges.size() + workload.files.size() + workload.positions.size() +
           values / kValuesInALine;
}

std::size_t listedLines(const InlinePlatform& platform) {
    return platform.nodes.size() + platform.positions.size() + (platform.graph ? platform.graph->cables.size() : 0) +
           (platform.bandwidth.size() + platform.latency.size()) / kValuesInALine;
}

Spec placeholderFor(const InlineWorkload& workload, std::size_t part) {
    return {kNotShown, {{"tasks", std::to_string(workload.tasks.size())}, {"part", std::to_string(part)}}};
}
Spec placeholderFor(const InlinePlatform& platform) { return {kNotShown, {{"nodes", std::to_string(platform.nodes.size())}}}; }

Status restoreNotShown(ScenarioFile& file, const ScenarioFile& base) {
    Status status = Done{};
    const auto refuse = [&](const std::string& place) {
        status = failureAt(
            place,
            Message::verbatim(Document::tr("This stands for a list that is too long to show. Leave it as it was, or replace it.")
                                  .toStdString()));
    };
    if (const auto* spec = std::get_if<Spec>(&file.platform); spec != nullptr && spec->name == kNotShown) {
        const auto* platform = std::get_if<InlinePlatform>(&base.platform);
        if (platform == nullptr || *spec != placeholderFor(*platform)) refuse("platform");
        file.platform = base.platform;
    }
    std::map<std::string, const InlineWorkload*> parts;
    std::size_t part = 0;
    forEachWorkloadSource(base, [&](const WorkloadSource& source, const std::string&) {
        if (const auto* workload = std::get_if<InlineWorkload>(&source))
            parts[placeholderFor(*workload, ++part).text()] = workload;
    });
    forEachWorkloadSource(file, [&](WorkloadSource& source, const std::string& place) {
        const auto* spec = std::get_if<Spec>(&source);
        if (spec == nullptr || spec->name != kNotShown) return;
        const auto found = parts.find(spec->text());
        if (found == parts.end()) return refuse(place);
        source = *found->second;
    });
    return status;
}

}  // namespace

ScenarioListing listScenario(const FilePtr& file) {
    ScenarioListing listing{file};
    ScenarioFile shown = *file;
    if (const auto* platform = std::get_if<InlinePlatform>(&file->platform);
        platform != nullptr && listedLines(*platform) > kMaxListedLines) {
        shown.platform = placeholderFor(*platform);
        listing.abridged = true;
    }
    std::size_t room = kMaxListedLines, part = 0;
    forEachWorkloadSource(shown, [&](WorkloadSource& source, const std::string&) {
        const auto* workload = std::get_if<InlineWorkload>(&source);
        if (workload == nullptr) return;
        ++part;
        if (const std::size_t lines = listedLines(*workload); lines <= room) {
            room -= lines;
        } else {
            source = placeholderFor(*workload, part);
            listing.abridged = true;
        }
    });
    listing.text = toQString(formatScenario(shown));
    // An editor would turn these characters of names into blanks and line breaks.
    for (const int code : {0xa0, 0x2028, 0x2029, 0xfdd0, 0xfdd1})
        listing.text.replace(QChar(code), QString::asprintf("\\u%04x", code));
    listing.cut = listing.text.size() > kMaxEditedCharacters;
    if (listing.cut) listing.text = listing.text.left(kMaxEditedCharacters / 10) + "\n…";
    return listing;
}

Result<ScenarioFile> readTypedScenario(const TypedScenario& typed, const ScenarioFile& current) {
    Result<ScenarioFile> file = parseUnfinishedScenario(typed.text.toStdString(), {});
    if (!file) return file;
    if (const Status restored = restoreNotShown(*file, *typed.base); !restored) return restored.error();
    if (typed.base.get() != &current) file = mergeScenarios(*file, *typed.base, current);
    if (!file) return file;
    file->baseFolder = current.baseFolder;
    keepNetworkChoice(current, *file);
    return file;
}

}  // namespace loom
