// What a feature adds to the registries, and to the files that are read and written.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/extension/rows.h"

namespace loom {

struct Exporter;
struct Generator;
struct JobKind;
struct ModelPhrases;
struct PlatformBuilder;
struct PlatformFormat;
struct ReportView;
struct RolledLogParts;
struct Run;
struct Scenario;
struct ScenarioFile;
struct SchedulerFamily;
struct SchedulerRow;
struct System;
struct TableKind;
struct WorkloadImporter;

struct RegistryHooks {
    // Rows are listed by name, and kinds of job by key.
    void (*addSystems)(Listing<System>&) = nullptr;
    void (*addSchedulers)(Listing<SchedulerRow>&) = nullptr;
    void (*addGenerators)(Listing<Generator>&) = nullptr;
    void (*addJobKinds)(Listing<JobKind>&) = nullptr;
    void (*addPlatformBuilders)(Listing<PlatformBuilder>&) = nullptr;
    void (*addExporters)(Listing<Exporter>&) = nullptr;
    void (*addModelPhrases)(Listing<ModelPhrases>&) = nullptr;
    // Families are listed by title. One whose title exists adds its members to that family.
    void (*addSchedulerFamilies)(Listing<SchedulerFamily>&) = nullptr;

    // The first format that recognises a file reads it.
    void (*addImporters)(Listing<const WorkloadImporter*>&) = nullptr;
    void (*addPlatformFormats)(Listing<PlatformFormat>&) = nullptr;
    void (*addTableKinds)(std::vector<TableKind>&) = nullptr;
    // Turns content that is no text into what its reader takes, of at most `limit` bytes.
    std::optional<Status> (*decodeBinary)(std::string& content, std::uint64_t limit) = nullptr;
    // The files of a folder that is read as one log. Errors name the folder.
    std::optional<Result<RolledLogParts>> (*partsOfLog)(const std::string& folder) = nullptr;
    // The further files in `folder` that a platform file names.
    std::optional<Result<std::vector<std::string>>> (*filesOfPlatform)(std::string_view content,
                                                                       const std::string& folder) = nullptr;
    // The scenario around a script that is given alone.
    std::optional<Result<ScenarioFile>> (*scenarioOfScript)(const std::string& path, std::string_view text) = nullptr;
    // For a file that no importer reads: what it is (see foreignKind()), and a clause on how it can still be run.
    Message (*foreignKind)(std::string_view content) = nullptr;
    Message (*adviceOnWorkload)(std::string_view content, const std::string& path) = nullptr;

    // For a saved run, the scenario's file with the texts that the feature has read. There is no answer once it holds them all.
    std::optional<ScenarioFile> (*withEmbeddedFiles)(const Scenario&) = nullptr;
    // Computes what a saved run does not store. Its records and messages have been read.
    void (*completeLoadedRun)(Run&) = nullptr;

    // Sentences that a reader of the HTML report must not miss. They go kAtFront or kAtEnd.
    void (*addHarms)(const ReportView&, Listing<Message>&) = nullptr;
    // HTML that replaces the timeline of the nodes, and HTML that follows it.
    std::optional<std::string> (*ownTimeline)(const ReportView&, bool withNote) = nullptr;
    std::string (*belowTimeline)(const ReportView&) = nullptr;
    // An SVG of where the run's data lie at that time.
    std::string (*pictureOfData)(const Run&, Language, Time at) = nullptr;
    // By the subject of fileChanged records, the bytes of the task graph's object that the file holds, or 0.
    std::vector<double> (*storedObjectBytes)(const Scenario&) = nullptr;
};

}  // namespace loom
