#include "core/features/formats/export/export_losses.h"

#include <algorithm>
#include <cmath>

#include "core/base/join.h"
#include "core/model/platform/computing_nodes.h"
#include "core/model/cost/device_cost.h"
#include "core/model/platform/edge_devices.h"

namespace loom {

namespace {

template <class Test>
std::size_t countTasks(const TaskGraph& graph, Test test) {
    std::size_t count = 0;
    for (std::size_t t = 0; t < graph.taskCount(); ++t) count += test(TaskId(t)) ? 1 : 0;
    return count;
}

template <class Test>
std::size_t countData(const TaskGraph& graph, Test test) {
    std::size_t count = 0;
    for (std::size_t d = 0; d < graph.dataCount(); ++d) count += test(DataId(d)) ? 1 : 0;
    return count;
}

struct Row {
    WorkloadFeature feature;
    const char* word;  // in lists
    Text pattern;  // %1 is the count
    std::size_t (*count)(const TaskGraph&);
};

constexpr Row kRows[] = {
    {WorkloadFeature::names, "names", Text("%1 %plural{task has a name of its|tasks have names of their}1 own"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.name(t) != "t" + std::to_string(t.value); }); }},
    {WorkloadFeature::kinds, "kinds", Text("%1 %plural{kind of task is|kinds of tasks are}1 told apart"),
     [](const TaskGraph& g) { return g.kindCount() > 1 ? g.kindCount() : 0; }},
    {WorkloadFeature::cores, "cores", Text("%1 %plural{task takes|tasks take}1 several cores"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.exactCores(t) > 1; }); }},
    {WorkloadFeature::scaling, "scaling",
     Text("%1 %plural{task says how its time depends on its|tasks say how their time depends on their}1 cores"),
     [](const TaskGraph& g) {
         return countTasks(g, [&](TaskId t) { return g.serialFraction(t) >= 0 || !g.efficiency(t).empty(); });
     }},
    {WorkloadFeature::memory, "memory", Text("%1 %plural{task needs|tasks need}1 memory"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.memory(t) > 0; }); }},
    {WorkloadFeature::accelerators, "accelerators", Text("%1 %plural{task needs|tasks need}1 an accelerator"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return !g.accelerator(t).empty(); }); }},
    {WorkloadFeature::items, "items", Text("%1 %plural{task says which items it works|tasks say which items they work}1 on"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.itemCount(t) > 0; }); }},
    {WorkloadFeature::nodeRuntimes, "runtimes by node",
     Text("%1 %plural{task has a runtime for every node; their mean is|tasks have a runtime for every node; their means are}1 "
          "written"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return !g.runtimes(t).empty(); }); }},
    {WorkloadFeature::sharedFiles, "files with several readers",
     Text("%1 %plural{file is|files are}1 read by several tasks; every reader gets one of its own"),
     [](const TaskGraph& g) {
         return countData(g, [&](DataId d) { return g.consumers(d).size() > 1 && g.producer(d).valid(); });
     }},
    {WorkloadFeature::inputFiles, "workflow inputs", Text("%1 %plural{file is|files are}1 there from the start"),
     [](const TaskGraph& g) { return countData(g, [&](DataId d) { return !g.producer(d).valid(); }); }},
    {WorkloadFeature::unreadFiles, "files nobody reads", Text("%1 %plural{file is|files are}1 written and not read"),
     [](const TaskGraph& g) { return countData(g, [&](DataId d) { return g.producer(d).valid() && g.consumers(d).empty(); }); }},
    {WorkloadFeature::byteFractions, "fractions of bytes",
     Text("%1 %plural{size is not a whole number of bytes and is|sizes are not whole numbers of bytes and are}1 rounded"),
     [](const TaskGraph& g) { return countData(g, [&](DataId d) { return g.dataBytes(d) != std::floor(g.dataBytes(d)); }); }},
    {WorkloadFeature::releases, "release times", Text("%1 %plural{task is|tasks are}1 released later than at the start"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.release(t) > 0; }); }},
    {WorkloadFeature::priorities, "priorities", Text("%1 %plural{task has a priority|tasks have priorities}1"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.priority(t) != 0; }); }},
    {WorkloadFeature::terms, "parts and places",
     Text("%1 %plural{task says in how many parts, where or with whom it runs|tasks say in how many parts, where or with whom "
          "they run}1"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { 
         TaskTerms terms = g.terms(t);
         terms.kernel = {};
         return !terms.isPlain();
     }); }},
    {WorkloadFeature::terms, "operations", Text("%1 %plural{task states|tasks state}1 operations, an intensity, device memory or a choice of devices"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return hasKernelTerms(g.terms(t)); }); }},
    {WorkloadFeature::additions, "additions", Text("%1 %plural{task is|tasks are}1 added during the run"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.additionOf(t) != nullptr; }); }},
    {WorkloadFeature::estimates, "estimates", Text("%1 %plural{job has an estimate of its|jobs have estimates of their}1 time"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.estimate(t) > 0; }); }},
    {WorkloadFeature::deadlines, "deadlines", Text("%1 %plural{job has a deadline|jobs have deadlines}1"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.deadline(t) > 0; }); }},
    {WorkloadFeature::users, "users", Text("%1 %plural{job belongs to a user|jobs belong to users}1"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.user(t) > 0; }); }},
    {WorkloadFeature::queues, "queues", Text("%1 %plural{job belongs to a queue|jobs belong to queues}1"),
     [](const TaskGraph& g) { return countTasks(g, [&](TaskId t) { return g.queue(t) > 0; }); }},
    {WorkloadFeature::jobTags, "accounts, QOS, GPU types", Text("%1 %plural{job states|jobs state}1 an account, a QOS or a GPU type"),
     [](const TaskGraph& g) {
         return countTasks(g, [&](TaskId t) {
             return g.tag(JobTag::account, t) > 0 || g.tag(JobTag::qos, t) > 0 || g.tag(JobTag::gpuType, t) > 0;
         });
     }},
};

struct PlatformRow {
    const char* word;
    Text pattern;  // %1 is the count
    std::size_t (*count)(const Platform&);
};

template <class Test>
std::size_t countNodes(const Platform& platform, Test test) {
    std::size_t count = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) count += test(platform.node(NodeId(n))) ? 1 : 0;
    return count;
}

constexpr PlatformRow kPlatformRows[] = {
    {"memory", Text("%1 %plural{node has|nodes have}1 limited memory"),
     [](const Platform& p) { return countNodes(p, [](const NodeInfo& n) { return n.memory > 0; }); }},
    {"accelerators", Text("%1 %plural{node has|nodes have}1 accelerators"),
     [](const Platform& p) { return countNodes(p, [](const NodeInfo& n) { return !n.accelerators.empty(); }); }},
    {"rates", Text("%1 %plural{node has|nodes have}1 rates by class of operation, or a memory bandwidth"),
     [](const Platform& p) { return countNodes(p, [](const NodeInfo& n) { return n.rates != ProcessorRates(); }); }},
    {"storage", Text("%1 %plural{node only stores; it becomes a host|nodes only store; they become hosts}1 of one core"),
     [](const Platform& p) { return countNodes(p, [](const NodeInfo& n) { return n.cores == 0; }); }},
    {"groups", Text("%1 %plural{node is in a rack or zone|nodes are in racks or zones}1"),
     [](const Platform& p) { return countNodes(p, [](const NodeInfo& n) { return !n.group.empty(); }); }},
    {"labels", Text("%1 %plural{node has|nodes have}1 labels"),
     [](const Platform& p) { return countNodes(p, [](const NodeInfo& n) { return !n.labels.empty(); }); }},
    {"edge devices", Text("%1 %plural{node is an edge device|nodes are edge devices}1"),
     [](const Platform& p) { return p.edgeDevices() != nullptr ? p.edgeDevices()->all().size() : 0; }},
    {"people", Text("%1 %plural{node is a person|nodes are people}1"), peopleCount},
    {"profiles", Text("%1 %plural{node or link changes over time by its profile|nodes and links change over time by their profiles}1"),
     [](const Platform& p) {
         std::size_t count = countNodes(p, [](const NodeInfo& n) { return !n.speedProfile.empty() || !n.stateProfile.empty(); });
         for (std::size_t l = 0; l < p.linkCount(); ++l) {
             const LinkInfo& link = p.link(LinkId(l));
             count += link.bandwidthProfile.empty() && link.latencyProfile.empty() && link.stateProfile.empty() ? 0 : 1;
         }
         return count;
     }},
};

}  // namespace

Message lossSentence(std::size_t count, const Text& pattern, const std::string& format) {
    return Message("%1%hint{: %2 does not carry that}", {Message(pattern, {count}), format});
}

Messages workloadLosses(const TaskGraph& graph, const std::string& format, WorkloadFeatures carried) {
    Messages out;
    for (const Row& row : kRows) {
        if ((carried & static_cast<WorkloadFeatures>(row.feature)) != 0) continue;
        if (const std::size_t count = row.count(graph); count > 0) out.push_back(lossSentence(count, row.pattern, format));
    }
    return out;
}

Messages platformLosses(const Platform& platform, const std::string& format) {
    Messages out;
    for (const PlatformRow& row : kPlatformRows)
        if (const std::size_t count = row.count(platform); count > 0) out.push_back(lossSentence(count, row.pattern, format));
    return out;
}

std::string notCarried(WorkloadFeatures carried) {
    std::string words;
    for (const Row& row : kRows)
        if ((carried & static_cast<WorkloadFeatures>(row.feature)) == 0)
            words += (words.empty() ? "" : ", ") + std::string(row.word);
    return words;
}

std::string notCarriedOfPlatforms() { return joinTexts(kPlatformRows, ", ", &PlatformRow::word); }

}  // namespace loom
