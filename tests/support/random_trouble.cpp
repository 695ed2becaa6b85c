#include "tests/support/random_trouble.h"

#include <algorithm>
#include <span>
#include <stdexcept>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/base/units.h"
#include "core/scenario/variation.h"
#include "core/systems/system.h"
#include "sim/session/can_begin.h"
#include "tests/support/random_scenario.h"
#include "tests/support/random_shapes.h"

namespace loom::test {

namespace {

// A setting with ' for ", and with blanks that are drawn: $t a moment, $d a short duration, $m a long one, $n a node, $p a
// chance, (a|b) one of them.
struct TroublePattern {
    std::uint64_t percent;
    const char* path;
    const char* value;
};

constexpr TroublePattern kBreakdowns[] = {
    {25, "failures.crashes", "[{'node': '$n', 'at': $t, 'repair': $d}, {'node': '$n', 'at': $t(|, 'repair': $d)}]"},
    {20, "failures.crashes",
     "[{'(rack|region)': '(rack0|rack1|region0)', 'at': $t, 'repair': $d}, {'disk': '$n', 'at': $t, 'repair': $d}]"},
    {15, "failures.crashes", "[{'disk': '$n', 'at': $t(|, 'repair': $d)}]"},
    {30, "failures.random",
     "[{'(nodes|nodes|disks|racks)': '*', 'mttf': $m, 'mttr': $d, 'uptime': '(exponential|weibull|lognormal)', "
     "'downtime': '(fixed|lognormal|exponential)'}]"},
    {10, "failures.random", "[{'nodes': '*', 'mttf': $m, 'mttr': $d, 'burst': {'chance': $p, 'within': $d}}]"},
    {25, "failures.pauses", "[{'node': ('$n', 'at': $t|'*', 'every': $m), 'duration': $d}]"},
    {15, "failures.slowdowns", "[{'node': '*', 'factor': (2|8), 'every': $m, 'duration': $d}]"},
    {10, "failures.partitions", "[{'groups': [['$n'], ['*']], ('at': $t|'every': $m), 'duration': $d}]"},
    {10, "failures.cuts", "[{'link': '$n', 'at': $t, 'repair': $d}]"},
    {10, "failures.restarts", "[{'nodes': '*', 'at': $t, 'batch': (1|2), 'down': $d, 'gap': $d}]"},
    {10, "failures.spot", "[{'nodes': '$n', 'every': $m, 'notice': $d, 'back': $d}]"},
    {30, "failures.taskErrors", "[{'chance': $p(|, 'nodes': '$n'|, 'at': $t, 'duration': $d)}]"},
    {5, "failures.taskErrors", "[{'chance': 0.03, 'permanent': true}]"},
    {15, "failures.stragglers", "[{'factor': '(pareto[shape=2]|lognormal[sigma=0.5]|exponential)', 'chance': (0.3|1)}]"},
    {25, "failures.corruption", "[{'chance': $p}(|, {'of': 'transfers', 'chance': $p}|, {'of': 'disks', 'every': $m})]"},
};

constexpr TroublePattern kSafeguards[] = {
    {35, "retry",
     "{'attempts': (2|6|20), 'backoff': $d, 'cap': 8, 'jitter': '(none|full|equal|decorrelated)', 'then': '(fail|drop)'"
     "(||, 'timeout': $m|, 'timeout': $t, 'abandoned': 'run')(||, 'budget': {'share': 0.5, 'least': 2})"
     "(||, 'breaker': {'failures': 2, 'window': $m, 'pause': $d, 'whileOpen': 'wait'}|, 'breaker': {'failures': 3, 'pause': "
     "$d})}"},
    {15, "secondAttempts", "{('after': 1.3|'percentile': 75, 'samples': 2|'delay': $d)}"},
    {20, "copies", "{'count': (2|3), 'agree': (1|2)}"},
    {20, "checksums", "{'cost': $d, 'catches': (1|0.5)}"},
    {12, "shedding", "{('queue': 3|'queue': 0|'wait': $t), 'drop': '(newest|oldest|priority)', 'retry': (true|false)}"},
    {12, "giveUp", "{'when': '(late|hopeless)', 'deadline': $m}"},
    {30, "savePoints",
     "{'every': ($d|'young'|'daly'), 'cost': 0.05, 'restart': (0|$d), 'bytes': (0|1000000), 'coordinated': (true|false)}"},
    {30, "detection", "'(heartbeat[interval=0.5s,timeout=1.5s]|phi|swim)'"},
    {12, "scheduler",
     "{'use': '(fifo|heft|dask)', 'on': '$n', 'standby': {'kind': '(cold|warm|hot)', 'detect': $d, 'boot': $d, 'load': $d}}"},
    {5, "lineage", "false"},
    {30, "storage",
     "{'use': "
     "'(hdfs[replicas=2,block=1MB,dead=6s,stale=4s]|hdfs[placement=random,dead=6s,stale=4s]|hdfs[code=rs,data=2,parity=1]|"
     "hdfs[replicas=1,crash=wipes]|object|object[cache=10MB])', 'inputs': (true|false), 'outputs': '(none|final|all)'"
     "(|, 'files': [{'name': 'old', 'size': 3000000, 'count': 4}])}"},
    {25, "monitoring",
     "{'scrape': 1, 'evaluate': 1(|, 'on': '$n'), 'defaults': (true|false), 'rules': [{'name': 'Down', 'when': 'up == 0', 'for': "
     "$d, "
     "'do': ['(notify|notify|drain|fail-over)']}, 'Hot: when utilisation > 0.9 for 2 s']}"},
    {8, "autoscaler", "'(queue|hpa|dask)'"},
    {10, "until", "$m"},
};

constexpr const char* kSystemPlatform =
    "(two-tier[racks=(2|3),nodes=2,cores=(1|2),disk=100MBps]|star[nodes=(1|3|5),cores=(1|4),bandwidth=1Gbps])";
constexpr const char* kDataflowJobs[] = {
    "sort[bytes=600MB,maps=(1|6|13),reduces=(1|5),skew=(0|1)]", "word-count[bytes=500MB,maps=7,reduces=3]",
    "join[left=400MB,right=50MB,reduces=4,hot=(0|0.6),strategy=(shuffle|broadcast)]",
    "iterate[bytes=300MB,maps=6,iterations=3,cache=(none|memory|disk)]", "shuffle[maps=4,output=50MB,rounds=3,work=2Gflop]"};
constexpr const char* kVertexJobs[] = {"pagerank[vertices=60,iterations=4,vertex-work=100Mflop,message-bytes=100kB]",
                                       "(bfs|sssp|wcc)[graph=(road|power-law),vertices=40,vertex-work=300Mflop]"};
constexpr const char* kTaskJobs[] = {"montage[images=4]", "anomaly[rows=4,columns=3]", "layered[tasks=30]"};
constexpr const char* kRemoteJobs[] = {"fib[n=5,bytes=(0|20MB)]", "tree-search[depth=2,bytes=(0|20MB)]",
                                       "actor-calls[count=12,actors=2,clients=(1|2),time=1s,restarts=(0|3)]"};

constexpr const char* kRankJobs[] = {
    "stencil[steps=(3|30),compute=0.5s,bytes=(1kB|2MB),save-every=(0|2|7),imbalance=(0|0.3),exchange=(blocking|overlapped)]",
    "collective[kind=(all-reduce|broadcast|all-to-all|gather),bytes=(8|50MB),repeat=(2|20),compute=0.5s]",
    "wavefront[sweeps=2,blocks=3,compute=0.5s]"};
constexpr const char* kTrainingJobs[] = {
    "training[steps=(1|12|40),forward=(50ms|0.2s),weights=(1e5|5e6),layers=4,update=(0|20ms)]",
    "transformer[layers=4,width=64,heads=4,vocabulary=500,sequence=64,batch=12,steps=(3|40)(|,experts=2)]"};
constexpr const char* kFederatedJobs[] = {
    "training[steps=(1|25|60),forward=(20ms|0.1s),weights=(1e5|5e6),samples=2(|||,learn=digits,width=2)]"};
constexpr const char* kLearningJobs[] = {
    "training[model=(quadratic|digits),width=3,steps=(6|30),batch=16,samples=4,forward=0.1s]"};

constexpr const char* kLabelJobs[] = {
    "labelling[items=(1|8|25),classes=(2|2|5),spread=(0|1)(||,modelAccuracy=0.8,modelWork=1Gflop|,models=2,modelsRight=1)]"};
constexpr const char* kCrowdPlatform =
    "crowd[people=(1|4|9),time=(0.5s|3s)(|,accuracy=0.7|,spammers=30%,experts=25%)(||,abandon=0.2)"
    "(|||,visits=3000,stay=20s|,you=true)]";
constexpr TroublePattern kCrowdSettings[] = {
    {100, "lease", "($d|$m)"},  {50, "answers", "(1|2|5)"}, {30, "quorum", "(1|3)"}, {30, "most", "(3|6)"},
    {50, "trustAfter", "2"},    {60, "batch", "(1|2|20)"},  {20, "timeLimit", "$t"}, {50, "threshold", "(0|0.7|1)"},
    {40, "gold", "(0.2|0.5)"},  {50, "banAfter", "2"},      {20, "screening", "3"},  {25, "bonus", "0.02"},
    {25, "budget", "(0|0.5|2)"}};

constexpr const char* kQuantumJobs[] = {
    "variational[iterations=(1|4|9),circuits=(1|2|7),shots=1000,classical=(0|1.5s)(||,gateCuts=1)]"};
constexpr const char* kQuantumPlatform = "quantum[qpus=(1|2|3),hosts=(1|3),cores=(1|4),latency=(0|0.5s)]";
constexpr TroublePattern kQuantumSettings[] = {{100, "wait", "(0|$d)"},
                                               {50, "tenantLoad", "(0.2|0.6)"},
                                               {100, "tenantJob", "$d"},
                                               {100, "calibration", "$d"},
                                               {70, "calibrationEvery", "(2|5|13)"},
                                               {50, "maxCircuits", "(1|2)"},
                                               {40, "sessionLimit", "$t"},
                                               {70, "timeout", "$d"}};

constexpr const char* kServingJobs[] = {
    "llm[count=40,rate=(0.5|3),prompt=100,output=(1|12|30)(|,prefix=48,prefixes=2)(||,concurrency=4)]",
    "llm[count=40,concurrency=(2|9),prompt=60,output=20]", "inference[count=80,rate=(1|5),time=0.2]"};
constexpr const char* kServingPlatform = "gpu-cluster[servers=(2|4),gpus=(1|2|3),port=(20MBps|50GBps)]";
constexpr TroublePattern kServingSettings[] = {
    {100, "system.stepTime", "(0.05|0.25)"},
    {50, "system.tensorParallelSize", "2"},
    {40, "system.prefillReplicas", "(1|2)"},
    {50, "system.numGpuBlocks", "(12|30)"},
    {40, "system.maxNumBatchedTokens", "64"},
    {30, "system.maxWait", "$d"},
    {30, "system.maxOngoingRequests", "(1|3)"},
    {20, "system.routerDelay", "$d"},
    {20, "system.requestOverhead", "0.5"},
    {90, "system.startup", "(0|$d)"},
    {80, "system.loadBandwidth", "20GBps"},
    {80, "system.timeout", "(0|$d)"},
    {30, "system.retries", "(0|1)"},
    {80, "system.targetRequests", "(1|3)"},
    {50, "autoscaler", "'(hpa[downWindow=$d|queue[idle=$d|spark[idle=$d),period=1,startup=(0|$d)]'"}};

constexpr const char* kServiceJobs[] = {
    "service[rate=(1|4),time=(0.2|1),workers=(1|3),duration=30(|,queue=1)(|,pool=2,query=0.4)]",
    "service[users=(2|9),think=0.5,duration=20(|,queue=0)]", "service[backlog=40,time=1,workers=2]"};
constexpr TroublePattern kServiceSettings[] = {
    {50, "system.timeout", "$d"},     {60, "system.retries", "(1|3)"},
    {40, "system.backoff", "$d"},     {80, "system.detection", "(0|$d)"},
    {60, "system.startup", "(0|$d)"}, {50, "autoscaler", "'(hpa[downWindow=$d|queue[idle=$d),period=1,startup=(0|$d)]'"}};

// For the systems that have such a parameter. The usual times of a gang are minutes and hours.
constexpr TroublePattern kGangSettings[] = {{100, "restart", "(0|$d)"},
                                            {100, "detection", "(0|$d)"},
                                            {100, "timeout", "($d|10min)"},
                                            {100, "checkpointTime", "(0|0.1)"},
                                            {100, "repair", "$d"},
                                            {100, "maxStops", "200"},
                                            {60, "checkpointEvery", "(1|3)"},
                                            {30, "spares", "(0|1)"},
                                            {30, "stops", "2000000"},
                                            {50, "pipeline", "2"},
                                            {50, "zero", "(1|2|3)"},
                                            {30, "stragglerChance", "0.2"},
                                            {40, "workers", "(1|2|3)"},
                                            {20, "slowWorkers", "1"},
                                            {20, "accumulate", "3"},
                                            {30, "minWorkers", "(1|2)"},
                                            {50, "shards", "(1|2)"},
                                            {30, "backups", "1"},
                                            {30, "slack", "(0|2)"},
                                            {40, "ranks", "(1|2|3)"},
                                            {30, "noise", "0.2"},
                                            {30, "overhead", "1ms"},
                                            {30, "eagerLimit", "(0|1GB)"}};

std::vector<const char*> jobsForSystem(const std::string& name) {
    std::vector<const char*> jobs;
    const auto add = [&](std::span<const char* const> more) { jobs.insert(jobs.end(), more.begin(), more.end()); };
    if (name == "crowd") add(kLabelJobs);
    if (name == "federated") add(kFederatedJobs);
    if (name == "quantum") add(kQuantumJobs);
    if (name == "serving") add(kServingJobs);
    if (name == "service") add(kServiceJobs);
    if (name == "mpi") add(kRankJobs);
    if (name == "megatron" || name == "ddp" || name == "parameter-server") add(kTrainingJobs);
    if (name == "ddp" || name == "parameter-server") add(kLearningJobs);
    if (name == "streaming") jobs = {"stream[duration=(20s|5min),rate=(3k|15k),swing=(0|0.8),skew=(0|1)]"};
    if (!jobs.empty()) return jobs;
    add(kVertexJobs);
    if (name != "pregel") add(kDataflowJobs);
    if (name == "dask" || name == "ray") add(kTaskJobs);
    if (name == "ray") add(kRemoteJobs);
    return jobs;
}

class TroubleDrawer {
public:
    explicit TroubleDrawer(std::uint64_t seed) : stream_(seed, Purpose::test, 24) {
        scenario_ = stream_.below(2) == 0 ? randomShapes(seed).value() : resolveScenario(randomScenario(seed)).value();
        if (stream_.below(4) == 0) tryOut({"platform", "two-tier[racks=" + std::to_string(2 + stream_.below(2)) + ",nodes=2]"});
    }

    TroubleDrawer(std::uint64_t seed, const RegistryEntry& system) : stream_(seed, Purpose::test, 25) {
        const std::vector<const char*> jobs = jobsForSystem(system.name);
        ScenarioFile file;
        file.seed = seed;
        file.system = Spec{system.name, {}};
        file.network = Spec{stream_.below(8) == 0 ? "unshared" : "max-min", {}};
        // Not every batch can be split over every number of workers.
        for (int draws = 1; scenario_ == nullptr; ++draws) {
            file.workload = parseSpec(filled(jobs[stream_.below(jobs.size())])).value();
            file.platform = parseSpec(filled(system.name == "crowd"     ? kCrowdPlatform
                                             : system.name == "quantum" ? kQuantumPlatform
                                             : system.name == "serving" ? kServingPlatform
                                                                        : kSystemPlatform))
                                .value();
            if (const Result<ScenarioPtr> resolved = resolveScenario(file))
                scenario_ = *resolved;
            else if (draws == 20)
                throw std::invalid_argument(resolved.error().text());
        }
        for (const ParamDef& param : system.params) {
            const bool isSwitch = param.type == ParamType::boolean;
            if ((isSwitch || param.type == ParamType::choice) && stream_.below(2) == 0)
                tryOut({"system." + param.name,
                        isSwitch ? filled("(true|false)") : param.choices[stream_.below(param.choices.size())]});
        }
        if (system.name == "federated") {
            tryOut({"system.dataset", filled("(1MB|1GB)")});
            tryOut({"system.participation", filled("(0.5|1)")});
        }
        if (system.name == "pregel") tryOut({"system.checkpointEvery", filled("(0|1|3)")});
        const auto has = [&](const char* name) { return std::ranges::count(system.params, name, &ParamDef::name) > 0; };
        for (const TroublePattern& pattern : kGangSettings)
            if (has("spares") && has(pattern.path) && stream_.below(100) < pattern.percent)
                tryOut({std::string("system.") + pattern.path, filled(pattern.value)});
        for (const TroublePattern& pattern : kQuantumSettings)
            if (system.name == "quantum" && stream_.below(100) < pattern.percent)
                tryOut({std::string("system.") + pattern.path, filled(pattern.value)});
        for (const TroublePattern& pattern : kServingSettings)
            if (system.name == "serving" && stream_.below(100) < pattern.percent) tryOut({pattern.path, filled(pattern.value)});
        for (const TroublePattern& pattern : kServiceSettings)
            if (system.name == "service" && stream_.below(100) < pattern.percent) tryOut({pattern.path, filled(pattern.value)});
        for (const TroublePattern& pattern : kCrowdSettings)
            if (system.name == "crowd" && stream_.below(100) < pattern.percent)
                tryOut({std::string("system.") + pattern.path, filled(pattern.value)});
    }

    ScenarioPtr draw() {
        for (const std::span<const TroublePattern> patterns : {std::span<const TroublePattern>(kBreakdowns), {kSafeguards}})
            for (const TroublePattern& pattern : patterns)
                if (stream_.below(100) < pattern.percent) tryOut({pattern.path, filled(pattern.value)});
        return scenario_;
    }

private:
    // A pattern that the reader refuses is a mistake of this file.
    void tryOut(Setting setting) {
        if (setting.path == "scheduler" && scenario_->file.system) return;
        if (setting.path == "scheduler" && !scenario_->file.workloads.empty()) setting.path = "workloads.0.scheduler";
        Result<ScenarioFile> file = ScenarioVariation(scenario_->file).with({&setting, 1});
        if (!file) throw std::invalid_argument(file.error().text());
        const Result<ScenarioPtr> next = resolveScenario(std::move(*file), *scenario_);
        if (next && checkRunCanBegin(**next)) scenario_ = *next;
    }

    std::string blank(char which) {
        const Platform& platform = *scenario_->platform;
        if (which == 'n') return platform.node(NodeId(stream_.below(platform.nodeCount()))).name;
        const auto halves = [&](std::uint64_t most) { return formatNumber(static_cast<double>(1 + stream_.below(most)) / 2); };
        if (which == 'p') return formatNumber(static_cast<double>(1 + stream_.below(6)) / 20);
        return which == 'm' ? formatNumber(stream_.uniform(20, 120)) : halves(which == 't' ? 30 : 8);
    }

    std::string filled(std::string text) {
        for (std::size_t open = text.find('('); open != std::string::npos; open = text.find('(')) {
            open = text.rfind('(', text.find(')'));  // the innermost
            const std::size_t close = text.find(')', open);
            std::vector<std::string> choices(1);
            for (const char c : text.substr(open + 1, close - open - 1))
                if (c == '|')
                    choices.emplace_back();
                else
                    choices.back() += c;
            text.replace(open, close - open + 1, choices[stream_.below(choices.size())]);
        }
        for (std::size_t at = text.find('$'); at != std::string::npos; at = text.find('$'))
            text.replace(at, 2, blank(text[at + 1]));
        std::ranges::replace(text, '\'', '"');
        return text;
    }

    RandomStream stream_;
    ScenarioPtr scenario_;
};

}  // namespace

ScenarioPtr randomTrouble(std::uint64_t seed) { return TroubleDrawer(seed).draw(); }

ScenarioPtr randomSystemTrouble(std::uint64_t seed) {
    return TroubleDrawer(seed, systemEntries()[seed % systemEntries().size()]).draw();
}

}  // namespace loom::test
