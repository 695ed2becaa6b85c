#include "core/features/crowd/workload/crowd_formats.h"

#include <utility>

#include "core/features/crowd/model/crowd_platform.h"
#include "core/features/crowd/workload/label_file.h"
#include "core/features/crowd/workload/label_heading.h"
#include "core/features/crowd/workload/people_file.h"
#include "core/features/jobs/clusters/cluster_formats.h"
#include "core/io/text/json_fault.h"

namespace loom {

namespace {

Result<Platform> platformOfPeopleFile(std::string_view text, const std::string& path) {
    Result<PeopleFile> table = parsePeopleFile(text);
    if (!table) return table.error().in(path);
    Result<Platform> platform = platformOfPeople(std::move(table->people));
    if (!platform) return platform.error().in(path);
    platform->setWarnings(std::move(table->warnings));
    return platform;
}

std::optional<Result<Platform>> readPeoplePlatform(const PlatformText& input) {
    if (!isPeopleFile(input.text)) {
        if (!mayBePeopleFile(input.text)) return {};
        // A table that may also be one of tasks is one of people only if it names no machines.
        if (std::optional<Result<Platform>> recorded = readRecordedPlatform(input); !recorded || recorded->ok()) return recorded;
    }
    return platformOfPeopleFile(input.text, input.path);
}

std::string peopleFileKind(std::string_view content) {
    return isPeopleFile(content) && slurmPlatformKind(content).empty() ? "table of people" : "";
}

std::optional<Result<Platform>> refuseLabelsAsPlatform(const PlatformText& input) {
    if (meansJson(input.text) || !isLabelSet(input.text)) return {};
    return Error{
        input.path,
        {},
        Message("no platform: this is a label set; 'clusterloom labels FILE --table people' writes a table of its workers")};
}

}  // namespace

void addCrowdPlatformFormats(Listing<PlatformFormat>& list) {
    list.add("preset", {{"people", readPeoplePlatform, peopleFileKind}});
    list.add(kAtEnd, {{"labels", refuseLabelsAsPlatform}});
}

void addCrowdTables(std::vector<TableKind>& kinds) {
    kinds.push_back({isLabelHeading});
    kinds.push_back({isPeopleHeading, isPeopleFile, Text("no workload: this is a table of people; give it as the platform")});
    kinds.push_back({isTruthHeading});
}

}  // namespace loom
