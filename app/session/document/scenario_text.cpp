#include "app/session/document/scenario_text.h"

#include <map>
#include <vector>

#include "app/text/text.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/editing/unfinished.h"
#include "core/scenario/failures/failure_lists.h"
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

template <class Value>
void mergeValue(Value& typed, const Value& base, const Value& current) {
    if (typed == base) typed = current;
}

// Merges element by element unless one was removed. Elements that either side appended are kept.
template <class Element>
void mergeValue(std::vector<Element>& typed, const std::vector<Element>& base, const std::vector<Element>& current) {
    if (typed == base) {
        typed = current;
    } else if (typed.size() >= base.size() && current.size() >= base.size()) {
        for (std::size_t i = 0; i < base.size(); ++i) mergeValue(typed[i], base[i], current[i]);
        typed.insert(typed.end(), current.begin() + std::ssize(base), current.end());
    }
}

template <class Whole, class... Member>
void mergeMembers(Whole& typed, const Whole& base, const Whole& current, Member... member) {
    (mergeValue(typed.*member, base.*member, current.*member), ...);
}

void mergeStorage(Storage& typed, const Storage& base, const Storage& current) {
    if (!typed.use || !current.use) return mergeValue(typed, base, current);
    mergeMembers(typed, base, current, &Storage::use, &Storage::on, &Storage::nameServers, &Storage::files, &Storage::reads,
                 &Storage::inputs, &Storage::outputs, &Storage::through);
}

void mergeMonitoring(std::optional<Monitoring>& typed, const std::optional<Monitoring>& base,
                     const std::optional<Monitoring>& current) {
    if (!typed || !current) return mergeValue(typed, base, current);
    using Key = Monitoring;
    mergeMembers(*typed, base.value_or(Key()), *current, &Key::scrape, &Key::evaluate, &Key::on, &Key::extrapolate, &Key::buckets,
                 &Key::defaults, &Key::series, &Key::rules, &Key::goals, &Key::notify);
}

void mergeScenario(ScenarioFile& typed, const ScenarioFile& base, const ScenarioFile& current) {
    using File = ScenarioFile;
    mergeMembers(typed, base, current, &File::name, &File::description, &File::question, &File::translations, &File::seed,
                 &File::scheduler, &File::network, &File::compute, &File::platform, &File::sharing, &File::schedulerHost,
                 &File::secondAttempts, &File::programs, &File::until, &File::retry, &File::information, &File::viewDelay,
                 &File::fetchAhead, &File::disks, &File::real, &File::begins, &File::batch, &File::autoscaling, &File::billing,
                 &File::plan, &File::baseFolder, &File::anonymise, &File::copies, &File::checksums, &File::shedding,
                 &File::giveUp, &File::detection, &File::savePoints, &File::lineage);
    mergeMembers(typed, base, current, &File::edgeDevices, &File::deployment, &File::privacy);
    mergeStorage(typed.storage, base.storage, current.storage);
    mergeMonitoring(typed.monitoring, base.monitoring, current.monitoring);
    // A file has either `workload` or `workloads`.
    const bool tasksUntouched = typed.workload == base.workload && typed.workloads == base.workloads;
    if (tasksUntouched || typed.workloads.empty() == current.workloads.empty())
        mergeMembers(typed, base, current, &File::workload, &File::additions, &File::workloads);
    const auto mergePlan = [&](auto... member) { mergeMembers(typed.failures, base.failures, current.failures, member...); };
    forEachFailureList([&](const char*, auto list) { mergePlan(list); });
    mergePlan(&FailurePlan::log, &FailurePlan::need, &FailurePlan::stallTimeout);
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
    file->baseFolder = typed.base->baseFolder;
    if (typed.base.get() != &current) mergeScenario(*file, *typed.base, current);
    keepNetworkChoice(current, *file);
    return file;
}

}  // namespace loom
