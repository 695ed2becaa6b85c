#include "core/features/crowd/workload/label_fields.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/typed_text.h"
#include "core/features/crowd/model/crowd_platform.h"
#include "core/features/crowd/model/label_job.h"
#include "core/features/crowd/workload/guess_file.h"
#include "core/features/crowd/workload/label_file.h"
#include "core/io/fields/fields.h"

namespace loom {
namespace {

void describeLabelSource(Fields& f, std::string& path, LabelFileOptions& options) {
    f.key("labels", "the path of a table of worker, item and label, relative to the scenario file")
        .required()
        .notEmpty(Text("names no file"))
        .text(path);
    f.key("worker", "column of the worker, by title or number from 1; default: detected").text(options.worker);
    f.key("item", "column of the item, by title or number from 1; default: detected").text(options.item);
    f.key("label", "column of the answer, by title or number from 1; default: detected").text(options.label);
    f.key("truth", "column of the true class, by title or number from 1; default: detected").text(options.truth);
    f.key("truthFile", "the path of a table of item and truth, relative to the table of labels").text(options.truthFile);
    if (options.truthFile.starts_with('/')) f.fail("truthFile", Message("must be a path from the folder of the label set"));
    f.key("wide", "a row is an item and a column a worker").boolean(options.wide);
    f.key("models", "workers that are models; a final * matches any ending").texts(options.models);
    f.key("truthIsModelLabelled", "a model gave the true classes, and reports say so").boolean(options.truthIsModelLabelled);
}

Result<SystemJob> jobOfGuessTable(std::string_view content, const std::string& path) {
    Result<GuessTable> table = parseGuessTable(content);
    if (!table) return table.error().in(path);
    SystemJob job = jobOfForm(std::make_shared<const LabelJob>(std::move(table->job)));
    job.warnings = std::move(table->warnings);
    return job;
}

struct LabelSetDescription final : JobDescription {
    LabelSetDescription(const std::string& file, LabelFileOptions how)
        : path(namesJobFile(file) ? file : "./" + file), options(std::move(how)) {}

    [[nodiscard]] Json json() const override {
        LabelSetDescription copy = *this;
        return writeFields([&](Fields& f) { describeLabelSource(f, copy.path, copy.options); });
    }

    [[nodiscard]] Result<SystemJob> build(const JobSources& sources) const override {
        Result<std::string> content = sources.read(path);
        if (content && options.worker.empty() && !options.wide && isGuessTable(*content) && !isLabelSet(*content))
            return jobOfGuessTable(*content, path);
        auto read = [&, isFirst = true](const std::string& file) mutable {
            return std::exchange(isFirst, false) ? std::move(content) : sources.read(file);
        };
        LabelFileOptions placed = options;
        if (!options.truthFile.empty()) placed.truthFile = path.substr(0, path.find_last_of('/') + 1) + options.truthFile;
        Result<LabelSet> set = readLabelSet(path, placed, read);
        if (!set) return set.error();
        const auto recorded = std::make_shared<const LabelSet>(std::move(*set));
        SystemJob job = jobOfForm(std::make_shared<const LabelJob>(labelJobOf(recorded)));
        job.warnings = recorded->warnings;
        return job;
    }

    [[nodiscard]] bool drawsFromSeed() const override { return false; }
    [[nodiscard]] JobDefaults defaults() const override { return labelJobDefaults(); }

    [[nodiscard]] bool mayNameNodesOf(const Spec& platform) const override {
        return sameWord(platform.name, kCrowdPlatformName) && !statesWhoAnswers(platform);
    }

    [[nodiscard]] Result<std::shared_ptr<const Platform>> buildNamedNodes(const SystemJob& job, const Spec& crowd,
                                                                          std::uint64_t seed) const override {
        const std::shared_ptr<const LabelJob> labels = *job.get<LabelJob>();
        if (labels->recorded == nullptr) return std::shared_ptr<const Platform>();  // predictions have no workers
        std::vector<std::string> workers;
        for (const Labeller& worker : labels->recorded->workers)
            if (!worker.isModel || labels->models.empty()) workers.push_back(worker.name);
        Result<Platform> platform = platformOfWorkers(crowd, seed, workers);
        if (!platform) return failureAt("platform", platform.error().cause);
        return std::make_shared<const Platform>(std::move(*platform));
    }

    std::string path;
    LabelFileOptions options;
};

}  // namespace

void describeLabelJob(Fields& f, JobPointer& job) {
    std::string file;
    LabelFileOptions options;
    describeLabelSource(f, file, options);
    if (f.reads()) job = std::make_shared<LabelSetDescription>(file, std::move(options));
}

JobPointer labelJobOfFile(const std::string& written, const std::string& path) {
    if (!isLabelFile(path) && !isGuessFile(path)) return nullptr;
    return std::make_shared<LabelSetDescription>(written, LabelFileOptions{});
}

JobDefaults labelJobDefaults() { return {.system = "crowd", .platform = kCrowdPlatformName}; }

void addCrowdModels(const Platform& platform, const SystemJob* job, bool mayNameNodes, Messages& out) {
    if (peopleCount(platform) == 0) return;
    const bool hasItems = job != nullptr && job->has<LabelJob>();
    const bool isRecorded = hasItems && mayNameNodes && (*job->get<LabelJob>())->recorded != nullptr;
    out.push_back(isRecorded ? Message("the workers of the label set give their recorded answers")
                             : Message("people: %1", {peopleByKind(platform)}));
    if (!hasItems)
        out.emplace_back(Text("the people compute like any node; their hours, skill and pay count only for items to label"));
}

}  // namespace loom
