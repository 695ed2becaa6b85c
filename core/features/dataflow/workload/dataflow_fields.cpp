#include "core/features/dataflow/workload/dataflow_fields.h"

#include <limits>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/nearest.h"
#include "core/features/dataflow/model/dataflow.h"
#include "core/features/dataflow/model/explicit_graph.h"
#include "core/io/fields/fields.h"

namespace loom {

namespace {

constexpr double kLatestSubmission = 1e9;  // s
constexpr double kMaxOfPartition = 1e21;   // B or flop
constexpr std::uint32_t kMaxOfRecordedCluster = 1'000'000'000;
constexpr std::uint32_t kMaxDataflowCores = 1'000'000;

// The datasets, actions or pools that have been read so far.
class EarlierNames {
public:
    explicit EarlierNames(const Text& noun) : noun_(noun) {}

    void add(Fields& f, const std::string& name) {
        if (f.reads() && !numbers_.emplace(name, static_cast<std::uint32_t>(numbers_.size())).second)
            f.fail("name", Message("two %1s are called '%2'", {noun_, name}));
    }

    // The file has a name where the member has a number; `name` is that of the member as it is.
    void declare(FieldDef field, std::uint32_t& number, std::string name) const {
        constexpr std::size_t kMaxOffered = 1000;
        field.text(name);
        if (field.given() == nullptr) return;
        if (const auto found = numbers_.find(name); found != numbers_.end()) {
            number = found->second;
            return;
        }
        std::vector<std::string> known;
        for (auto each = numbers_.begin(); each != numbers_.end() && known.size() < kMaxOffered; ++each)
            known.push_back(each->first);
        field.fail(Message("no earlier %1 is called '%2'%3", {noun_, name, didYouMean(name, known)}));
    }

private:
    Text noun_;
    std::map<std::string, std::uint32_t> numbers_;
};

void declareRecordedTime(FieldDef field, double& seconds) { field.writtenWithoutUnit().seconds(seconds, 0, kLatestSubmission); }

void declareRecordedTimes(FieldDef field, std::vector<double>& seconds) {
    field.writtenWithoutUnit().quantities(seconds, Dimension::time, kLatestSubmission);
}

void declareRecordedCount(FieldDef field, std::uint32_t& count) {
    field.alwaysWritten().schemaPatch(kSchemaWithoutMaximum).whole(count, 1, kMaxOfRecordedCluster);
}

void describeStageCauses(Fields& f, StageCauses& causes) {
    f.about("the parts of a recorded stage that depend on the cluster it ran on");
    declareRecordedCount(f.key("executors", "executors available to the stage"), causes.executors);
    declareRecordedCount(f.key("slots", "task slots available to the stage"), causes.slots);
    declareRecordedTime(f.key("driver", "driver time before the first task, excluding waits for a slot"), causes.driver);
    declareRecordedTime(f.key("idle", "time by which the stage outlasted its tasks"), causes.idle);
    declareRecordedTime(f.key("warmUp", "extra time of the first task in each slot"), causes.warmUp);
    f.key("input", "bytes read from storage or the cache").writtenWithoutUnit().quantity(causes.input, Dimension::bytes);
    f.key("cached", "bytes that must be in the cache").writtenWithoutUnit().quantity(causes.cached, Dimension::bytes);
    declareRecordedTime(f.key("missCost", "time that a cache miss adds to a task"), causes.missCost);
    f.key("readsCache", "whether the stage reads a dataset that an earlier stage cached").boolean(causes.readsCache);
    declareRecordedTimes(f.key("missed", "time that each task lost to a cache miss"), causes.missed);
}

void describeRecordedStage(Fields& f, RecordedStage& stage) {
    f.about("what a log says of the tasks beside their work; lists have one value a partition");
    declareRecordedTime(f.key("delay", "time from the stage being ready until its tasks are offered"), stage.delay);
    declareRecordedTimes(f.key("spacing", "minimum time after the launch of the previous task"), stage.spacing);
    declareRecordedTimes(f.key("start", "time before a task starts to fetch"), stage.start);
    declareRecordedTimes(f.key("fetch", "minimum fetch time of a task"), stage.fetch);
    declareRecordedTimes(f.key("write", "minimum write time of a task"), stage.write);
    f.key("fetched", "shuffle bytes that a task reads")
        .writtenWithoutUnit()
        .quantities(stage.fetched, Dimension::bytes, kMaxOfPartition);
    f.key("causes", "the parts of these times that depend on the recorded cluster, which a what-if run replaces")
        .since(kWithSites)
        .object("stageCauses", stage.causes, describeStageCauses);
}

void describeRecordedAction(Fields& f, RecordedAction& times) {
    f.about("when the first task of the job began and its last ended, in a log");
    f.key("firstTask", "when the job's first task started").alwaysWritten().writtenAsFloat().seconds(times.firstTask);
    f.key("lastTask", "when the job's last task ended").alwaysWritten().writtenAsFloat().seconds(times.lastTask, times.firstTask);
}

void describeRecordedCluster(Fields& f, RecordedCluster& cluster) {
    f.about("all executors that the application had");
    declareRecordedCount(f.key("executors", "number of executors over the whole run"), cluster.executors);
    declareRecordedCount(f.key("cores", "total cores of the executors"), cluster.cores);
    f.key("storage", "cache memory of one executor").alwaysWritten().writtenAsFloat().quantity(cluster.storage, Dimension::bytes);
}

void describeRecordedExecutor(Fields& f, RecordedExecutor& executor) {
    f.about("the node of this name gets new tasks only between the two times");
    f.key("node", "the node that stands for the executor").required().text(executor.node);
    declareRecordedTime(f.key("added", "when the executor was added; default 0"), executor.added);
    f.key("removed", "when the executor was removed; absent: never")
        .byDefault(std::numeric_limits<double>::infinity())
        .writtenAsFloat()
        .seconds(executor.removed, executor.added, kLatestSubmission);
}

void declareRecordedSetting(FieldDef& field, std::pair<std::string, std::string>& setting) {
    std::string text = setting.first + "=" + setting.second;
    field.schemaPatch(R"({"pattern": "="})").text(text);
    if (field.given() == nullptr) return;
    const std::size_t equals = text.find('=');
    if (equals == std::string::npos) return field.fail(Message("'%1' is not NAME=VALUE", {text}));
    setting = {text.substr(0, equals), text.substr(equals + 1)};
}

void describeRecordedApplication(Fields& f, RecordedApplication& recorded) {
    f.about("what a log says of the whole application");
    f.key("version", "version of Spark, such as 3.5.1").text(recorded.version);
    f.key("settings", "NAME=VALUE, as logged").list(recorded.settings, declareRecordedSetting);
    f.key("cluster", "size of the cluster on which the log was recorded")
        .since(kWithSites)
        .object("recordedCluster", recorded.cluster, describeRecordedCluster);
    f.key("executors", "the executors that came late or left early")
        .objects("recordedExecutor", recorded.executors, describeRecordedExecutor);
}

void describeDatasetAmounts(Fields& f, DatasetSpec& set) {
    f.key("partitions", "number of partitions; default: that of its input, or one for each split of a source")
        .whole(set.partitions, 1, kMaxDataflowTasks);
    f.key("bytes", "total size of all partitions").quantity(set.bytes, Dimension::bytes, 0, kMaxOfPartition);
    f.key("selectivity", "output bytes per input byte, instead of 'bytes'")
        .byDefault(1)
        .quantity(set.selectivity, Dimension::number, 0, 1e9);
    if (f.has("bytes") && f.has("selectivity")) f.fail("selectivity", Message("cannot be combined with 'bytes'"));
    f.key("work", "total work of all partitions").quantity(set.work, Dimension::work, 0, kMaxOfPartition);
    f.key("workPerByte", "additional work per input byte").quantity(set.workPerByte, Dimension::work, 0, 1e9);
    f.key("skew", "Zipf exponent of a source or shuffle: partition k gets 1 / k^skew")
        .quantity(set.skew.zipf, Dimension::number, 0, 10);
    f.key("hot", "share that the first partition gets at least").fraction(set.skew.hot);
    f.key("weights", "relative size of each partition, instead of 'skew' and 'hot'")
        .quantities(set.skew.weights, Dimension::number, kMaxOfPartition);
    f.key("partitionBytes", "size of each partition, instead of 'bytes'")
        .quantities(set.partitionBytes, Dimension::bytes, kMaxOfPartition);
    f.key("partitionWork", "work of each partition, instead of 'work'")
        .quantities(set.partitionWork, Dimension::work, kMaxOfPartition);
    f.key("split", "split size of a source; default 128 MiB").quantity(set.split, Dimension::bytes, 1, kMaxOfPartition);
}

// The parts of a dataflow that name each other.
class DataflowFields {
public:
    explicit DataflowFields(DataflowSpec& spec) : spec_(spec) {}

    void describe(Fields& f) {
        f.about("datasets made from each other, and the jobs that ask for them; every system but pregel runs it");
        f.key("datasets", "the datasets, each after those that it reads")
            .required()
            .notEmpty(Text("names no dataset"))
            .objects("dataset", spec_.datasets, [&](Fields& each, DatasetSpec& set) { describeDataset(each, set); });
        f.key("actions", "the jobs; default: one that stores the last dataset")
            .objects("dataflowAction", spec_.actions, [&](Fields& each, DataflowAction& job) { describeAction(each, job); });
        f.key("pools", "fair scheduling pools, which actions name in 'pool'")
            .objects("dataflowPool", spec_.pools, [&](Fields& each, DataflowPool& pool) { describePool(each, pool); });
        f.key("taskCores", "cores of each task").byDefault(1).whole(spec_.taskCores, 1, kMaxDataflowCores);
        f.key("recorded", "version, settings and executors from an imported Spark log")
            .object("recordedApplication", spec_.recorded, describeRecordedApplication);
    }

private:
    void declareDatasetName(const FieldDef& field, std::uint32_t& dataset) const {
        datasets_.declare(field, dataset, spec_.datasets[dataset].name);
    }

    void describeDependency(Fields& f, DatasetDependency& parent) const {
        f.about("how a dataset reads an earlier one");
        declareDatasetName(f.key("dataset", "name of the earlier dataset").required(), parent.dataset);
        f.key("by", "kind of dependency").choice(parent.kind, {"partition", "shuffle", "broadcast"});
        f.key("combine", "share of a shuffle's bytes that is left after the combiner").byDefault(1).fraction(parent.combine);
        f.key("combineWork", "work of the combiner per input byte").quantity(parent.combineWork, Dimension::work, 0, 1e9);
        if (parent.kind != DependencyKind::wide && (parent.combine != 1 || parent.combineWork != 0))
            f.fail("by", Message("must be 'shuffle' where the maps combine their output"));
    }

    void describeDataset(Fields& f, DatasetSpec& set) {
        f.about("a dataset; its input is what it reads by partition and by shuffle, or its own bytes if it is a source");
        f.key("name", "unique name").required().schemaPatch(R"({"minLength": 1})").text(set.name);
        f.key("from", "earlier datasets; a name alone is read partition by partition")
            .orOne()
            .writtenShortIf(set.from.size() == 1)
            .list(set.from, [&](FieldDef& each, DatasetDependency& parent) {
                each.textFor("dataset")
                    .writtenShortIf(parent.kind == DependencyKind::narrow)
                    .object("dependency", [&](Fields& inner) { describeDependency(inner, parent); });
            });
        describeDatasetAmounts(f, set);
        f.key("generated", "the tasks generate this source instead of reading it").boolean(set.generated);
        f.key("places", "preferred nodes of each partition, which also hold its split; a short list repeats")
            .names(Referent::place, IfDeleted::keep)
            .list(set.places, [](FieldDef& each, std::vector<std::string>& nodes) {
                each.orOne().writtenShortIf(nodes.size() == 1).texts(nodes);
            });
        f.key("cache", "where the dataset is cached; true means memory")
            .orFlag()
            .choice(set.cache, {"none", "memory", "disk", "memory-and-disk"});
        f.key("fixedPartitions", "adaptive execution may not merge or split the partitions").boolean(set.fixedPartitions);
        f.key("sharesShuffle", "all shuffles of this dataset fetch the same map output").boolean(set.sharesShuffle);
        f.key("recorded", "task times and shuffle sizes from an imported Spark log")
            .object("recordedStage", set.recorded, describeRecordedStage);
        datasets_.add(f, set.name);
    }

    void describeAction(Fields& f, DataflowAction& job) {
        const auto number = static_cast<std::uint32_t>(&job - spec_.actions.data());
        f.about("a job; without submit and after it comes after the action before it");
        f.key("name", "default \"job N\", from 0").text(job.name);
        declareDatasetName(f.key("dataset", "name of the dataset that the job computes").required(), job.dataset);
        f.key("output", "where the result goes; 'store' writes it to the file system")
            .choice(job.output, {"store", "collect", "discard", "shuffle"});
        f.key("replicas", "replication factor of the output; default: the system's").whole(job.replicas, 1, 512);
        f.key("submit", "earliest submission time").seconds(job.submit, 0, kLatestSubmission);
        // A driver program waits for each action before it begins the next.
        const bool follows = number > 0 && job.submit == 0 && !f.has("submit");
        const std::vector<std::uint32_t> usual = follows ? std::vector{number - 1} : std::vector<std::uint32_t>();
        if (f.reads()) job.after = usual;
        f.key("after", "earlier actions that must have ended")
            .orOne()
            .writtenIf(job.after != usual)
            .writtenShortIf(job.after.size() == 1)
            .list(job.after, [&](FieldDef& each, std::uint32_t& before) {
                actions_.declare(each, before, nameOfAction(spec_.actions[before], before));
            });
        f.key("pause", "time between the end of those actions and the submission").seconds(job.pause, 0, kLatestSubmission);
        f.key("pool", "name of the job's fair scheduling pool").text(job.pool);
        f.key("uncache", "datasets that are evicted from the cache when the action ends")
            .orOne()
            .list(job.uncache, [&](FieldDef& each, std::uint32_t& dataset) { declareDatasetName(each, dataset); });
        f.key("recorded", "the job's times in an imported Spark log")
            .object("recordedAction", job.recorded, describeRecordedAction);
        actions_.add(f, nameOfAction(job, number));
    }

    void describePool(Fields& f, DataflowPool& pool) {
        f.about("a pool of fair scheduling");
        f.key("name", "name by which actions refer to the pool").required().text(pool.name);
        f.key("weight", "relative share of the pool").byDefault(1).quantity(pool.weight, Dimension::number, 1e-6, 1e9);
        f.key("minShare", "minimum share, in cores").whole(pool.minShare, 0, kMaxDataflowCores);
        f.key("fair", "whether the pool's own jobs share fairly or run in FIFO order").boolean(pool.fair);
        pools_.add(f, pool.name);
    }

    DataflowSpec& spec_;
    EarlierNames datasets_{Text("dataset", "dataflow")}, actions_{Text("action", "dataflow")}, pools_{Text("pool", "dataflow")};
};

void describeDataflowSpec(Fields& f, DataflowSpec& spec) { DataflowFields(spec).describe(f); }

class DataflowDescription final : public JobDescription {
public:
    explicit DataflowDescription(DataflowSpec spec) : spec_(std::move(spec)) {}

    [[nodiscard]] Json json() const override {
        return writeFields([&](Fields& f) { describeDataflowSpec(f, const_cast<DataflowSpec&>(spec_)); });
    }
    [[nodiscard]] bool drawsFromSeed() const override { return false; }
    [[nodiscard]] Result<SystemJob> build(const JobSources&) const override {
        const JobForm<Dataflow>::Made flow = makeDataflow(spec_);
        if (!flow) return flow.error();
        return jobOfDataflow(JobForm<Dataflow>(*flow));
    }

private:
    DataflowSpec spec_;
};

}  // namespace

void describeDataflowJob(Fields& f, JobPointer& job) {
    DataflowSpec spec;
    describeDataflowSpec(f, spec);
    if (f.reads()) job = describeDataflow(std::move(spec));
}

JobPointer describeDataflow(DataflowSpec spec) { return std::make_shared<const DataflowDescription>(std::move(spec)); }

}  // namespace loom
