#include "app/session/document/scenario_numbers.h"

#include <QCoreApplication>

#include "app/session/document/failure_numbers.h"
#include "app/session/document/job_numbers.h"
#include "core/scaling/autoscaler.h"
#include "core/scenario/compute_models.h"
#include "core/scenario/information_modes.h"
#include "core/scenario/network_models.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/stock_platforms.h"
#include "core/scenario/workload_sources.h"
#include "core/schedule/scheduler.h"
#include "core/systems/system.h"
#include "core/workloads/registry.h"
#include "sim/real/kernel.h"

namespace loom {

namespace {

// Each function names the numbers of one part of a file, const or not, with the ranges that the reader of scenarios accepts.
class NumberNames {
    Q_DECLARE_TR_FUNCTIONS(NumberNames)

    static constexpr NumberRange kSpeed{Dimension::speed, 1e-9}, kRate{Dimension::bandwidth, 1e-9}, kSize{Dimension::bytes},
        kMemory{Dimension::memory, 1}, kPriority{Dimension::number, -1e15, 1e15}, kAboveZero{Dimension::number, 1e-9};

    static void profile(const NumberWalk& at, auto& course, const NumberRange& range) {
        at.each("points", course.points.size(), [&](const NumberWalk& point, std::size_t i) {
            point.number("0", tr("time of point %1").arg(i + 1), kAnyTime, course.points[i].time);
            point.number("1", tr("value of point %1").arg(i + 1), range, course.points[i].value);
        });
        if (course.loopAfter >= 0) at.number("loopAfter", tr("repeats after"), kAnyTime, course.loopAfter);
    }

    static void node(const NumberWalk& at, auto& one) {
        at.number("speed", tr("speed"), kSpeed, one.speed);
        at.number("cores", tr("cores"), kCountRange, one.cores);
        at.number("memory", tr("memory"), kMemory, one.memory);
        at.each("accelerators", one.accelerators.size(), [&](const NumberWalk& place, std::size_t i) {
            auto& device = one.accelerators[i];
            const NumberWalk named = place.in({}, toQString(device.kind));
            named.number("count", tr("devices"), {Dimension::number, 1, 10'000, true}, device.count);
            named.number("speed", tr("speed"), kSpeed, device.speed);
            named.number("bandwidth", tr("bandwidth"), kRate, device.bandwidth);
            named.number("setup", tr("setup time"), kAnyTime, device.setup);
        });
        at.each("disks", one.disks.size(), [&](const NumberWalk& place, std::size_t i) {
            const NumberWalk named = place.in({}, tr("disk %1").arg(i + 1));
            named.number("read", tr("read bandwidth"), kRate, one.disks[i].readBandwidth);
            named.number("write", tr("write bandwidth"), kRate, one.disks[i].writeBandwidth);
            named.number("penalty", tr("penalty for concurrent access"), {}, one.disks[i].penalty);
        });
        profile(at.in("speedProfile", tr("speed")), one.speedProfile, {});
        profile(at.in("stateProfile", tr("state")), one.stateProfile, {Dimension::number, 0, 1, true});
    }

    // One value for all, one a node, or one a pair of nodes.
    static void linkValues(const NumberWalk& at, const QString& title, const NumberRange& range, auto& values,
                           const InlinePlatform& of) {
        if (values.size() == 1) {
            at.in({}, tr("All links")).number({}, title, range, values[0]);
            return;
        }
        const std::size_t count = of.nodes.size();
        if (values.size() != (of.star ? count : count * count)) return;
        at.each({}, count, [&](const NumberWalk& row, std::size_t i) {
            if (of.star) row.in({}, tr("Link %1").arg(toQString(of.nodes[i].id))).number({}, title, range, values[i]);
            row.each({}, of.star ? 0 : count, [&](const NumberWalk& cell, std::size_t j) {
                const QString name = tr("Link %1").arg(toQString(of.nodes[i].id + "-" + of.nodes[j].id));
                if (i != j) cell.in({}, name).number({}, title, range, values[i * count + j]);
            });
        });
    }

    static void inlinePlatform(const NumberWalk& at, auto& cluster) {
        if (cluster.graph) {
            auto& cables = cluster.graph->cables;
            at.each("links.graph.cables", cables.size(), [&](const NumberWalk& place, std::size_t i) {
                auto& cable = cables[i];
                const NumberWalk named =
                    place.in({}, tr("Link %1").arg(toQString(cable.id.empty() ? cable.from + "-" + cable.to : cable.id)));
                named.number("bandwidth", tr("bandwidth"), kRate, cable.bandwidth);
                named.number("latency", tr("latency"), kAnyTime, cable.latency);
                if (cable.backBandwidth > 0) named.number("backBandwidth", tr("bandwidth back"), kRate, cable.backBandwidth);
            });
        } else {
            const NumberWalk links = at.in(cluster.star ? "links.star" : "links.full");
            linkValues(links.in("bandwidth"), tr("bandwidth"), kRate, cluster.bandwidth, cluster);
            linkValues(links.in("latency"), tr("latency"), kAnyTime, cluster.latency, cluster);
        }
        at.each("links.profiles", cluster.profiles.size(), [&](const NumberWalk& place, std::size_t i) {
            auto& courses = cluster.profiles[i];
            const NumberWalk named = place.in({}, tr("Link %1").arg(toQString(courses.link)));
            profile(named.in("bandwidth", tr("bandwidth")), courses.bandwidth, {Dimension::bandwidth});
            profile(named.in("latency", tr("latency")), courses.latency, kAnyTime);
            profile(named.in("state", tr("state")), courses.state, {Dimension::number, 0, 1, true});
        });
        at.each("nodes", cluster.nodes.size(), [&](const NumberWalk& place, std::size_t i) {
            node(place.in({}, tr("Node %1").arg(toQString(cluster.nodes[i].id))), cluster.nodes[i]);
        });
    }

    // A stock platform has the parameters of its builder, and becomes the builder's text when one is set.
    template <class SpecType>
    static void builtPlatform(const NumberWalk& at, SpecType& spec) {
        const Result<Spec> builder = withoutPreset(spec);
        if (!builder) return;
        std::conditional_t<std::is_const_v<SpecType>, const Spec&, Spec> varied = *builder;
        at.parameters(varied, platformRegistry());
        if constexpr (!std::is_const_v<SpecType>) {
            if (varied != *builder) spec = varied;
        }
    }

    static void task(const NumberWalk& at, auto& one) {
        if (one.runtimes.empty()) at.number("work", tr("work"), {Dimension::work}, one.work);
        for (std::size_t i = 0; i < std::min(one.runtimes.size(), kMostListedElements); ++i) {
            auto& [name, seconds] = one.runtimes[i];
            at.number("runtimes." + name, tr("runtime on %1").arg(toQString(name)), kAnyTime, seconds);
        }
        at.number("cores", tr("cores"), kCountRange, one.cores);
        at.number("memory", tr("memory"), kMemory, one.memory);
        at.number("release", tr("release time"), kAnyTime, one.release);
        at.number("priority", tr("priority"), kPriority, one.priority);
        at.number("parts", tr("parts"), kCountRange, one.terms.parts);
        if (one.serialFraction) at.number("serialFraction", tr("serial fraction"), kChanceRange, one.serialFraction);
        at.each("efficiency", one.efficiency.size(), [&](const NumberWalk& place, std::size_t i) {
            place.number({}, tr("efficiency on %n core(s)", nullptr, static_cast<int>(i + 1)), kAboveZero, one.efficiency[i]);
        });
        if (one.terms.save.isOn()) walkSavePoints(at.in("save"), one.terms.save);
    }

    static void workload(const NumberWalk& at, auto& source) {
        if (auto* spec = std::get_if<Spec>(&source)) return at.in({}, tr("Workflow")).parameters(*spec, workloadRegistry());
        if (auto* reference = std::get_if<FileReference>(&source)) {
            const NumberWalk assumed = at.in("assume", tr("Workflow"));
            auto& assume = reference->assume;
            assumed.number("sizeFactor", tr("factor of all sizes"), kAboveZero, assume.sizeFactor);
            assumed.number("size", tr("size where none is stated"), kSize, assume.size);
            assumed.number("cores", tr("cores where none are stated"), kCountRange, assume.cores);
            assumed.number("deadline", tr("deadline where none is stated"), kPositiveTime, assume.deadline);
            if (assume.runtime && wordOf(*assume.runtime).empty())
                assumed.number("runtime", tr("runtime where none is stated"), kAnyTime, assume.runtime->seconds);
            return;
        }
        if (auto* job = std::get_if<DescribedJob>(&source)) return walkJobNumbers(at.in({}, tr("Job")), *job);
        auto& graph = std::get<InlineWorkload>(source);
        at.each("tasks", graph.tasks.size(), [&](const NumberWalk& place, std::size_t i) {
            task(place.in({}, tr("Task %1").arg(toQString(graph.tasks[i].id))), graph.tasks[i]);
        });
        at.each("edges", graph.edges.size(), [&](const NumberWalk& place, std::size_t i) {
            auto& edge = graph.edges[i];
            place.in({}, tr("Edge %1 → %2").arg(toQString(edge.from), toQString(edge.to)))
                .number("bytes", tr("size"), kSize, edge.bytes);
        });
        at.each("files", graph.files.size(), [&](const NumberWalk& place, std::size_t i) {
            place.in({}, tr("File %1").arg(toQString(graph.files[i].id)))
                .number("bytes", tr("size"), kSize, graph.files[i].bytes);
        });
    }

    // `owner` is the scenario or one of its workloads.
    static void tasks(const NumberWalk& at, auto& owner) {
        workload(at.in("workload"), owner.workload);
        at.each("additions", owner.additions.size(), [&](const NumberWalk& place, std::size_t i) {
            const NumberWalk named = place.in({}, toQString(additionName(owner.additions[i], i)));
            named.number("at", tr("submission time"), kAnyTime, owner.additions[i].at);
            workload(named.in("workload"), owner.additions[i].workload);
        });
    }

    static void scheduler(const NumberWalk& outer, auto& spec, auto& host) {
        const NumberWalk at = outer.in("scheduler", tr("Scheduler"));
        at.parameters(spec, schedulerRegistry());
        at.number("hear", tr("delay of reports"), kAnyTime, host.hear);
        at.number("tell", tr("delay of orders"), kAnyTime, host.tell);
        at.number("perTask", tr("time for a decision"), kAnyTime, host.perTask);
        at.number("start", tr("time to start a task"), kAnyTime, host.start);
        at.number("transfer", tr("time to start a transfer"), kAnyTime, host.transfer);
        if (!host.on.empty()) at.number("takeover", tr("time until a successor takes over"), kPositiveTime, host.takeover);
        walkStandby(at.in("standby"), host.standby);
    }

    static void running(const NumberWalk& at, auto& most) {
        at.number("jobs", tr("most jobs at once"), kCountRange, most.jobs);
        at.number("cores", tr("most cores"), kCountRange, most.cores);
    }

    static void batch(const NumberWalk& at, auto& rules) {
        at.each("queues", rules.queues.size(), [&](const NumberWalk& place, std::size_t i) {
            auto& queue = rules.queues[i];
            const NumberWalk named = place.in({}, tr("Queue %1").arg(toQString(queue.name)));
            named.number("priority", tr("priority"), kPriority, queue.priority);
            named.number("longest", tr("longest estimate"), kPositiveTime, queue.longest);
            named.number("widest", tr("most cores of a job"), kCountRange, queue.widest);
            running(named, queue.most);
        });
        at.each("users", rules.users.size(), [&](const NumberWalk& place, std::size_t i) {
            const NumberWalk named = place.in({}, tr("User %1").arg(toQString(rules.users[i].name)));
            named.number("share", tr("share"), {Dimension::number, 1e-9, 1e15}, rules.users[i].share);
            running(named, rules.users[i].most);
        });
    }

    static void autoscaler(const NumberWalk& at, auto& scaling) {
        if (scaling.rule) at.parameters(*scaling.rule, autoscalerRegistry());
        at.each("pools", scaling.pools.size(), [&](const NumberWalk& place, std::size_t i) {
            constexpr NumberRange kPoolSize{Dimension::number, 0, kMostScaledNodes, true};
            auto& pool = scaling.pools[i];
            const NumberWalk named = place.in({}, tr("pool %1").arg(toQString(pool.nodes)));
            named.number("min", tr("fewest nodes"), kPoolSize, pool.least);
            named.number("max", tr("most nodes"), kPoolSize, pool.most);
            named.number("startup", tr("start-up time"), kProviderTime, pool.startup);
            named.number("priority", tr("priority"), {Dimension::number, -1e9, 1e9}, pool.priority);
        });
    }

    static void program(const NumberWalk& at, auto& one) {
        at.in("run").parameters(one.run, programEntries());
        at.number("cores", tr("cores"), kCountRange, one.cores);
        at.each("inputs", one.inputs.size(), [&](const NumberWalk& place, std::size_t i) {
            place.number("at", tr("time of input %1").arg(i + 1), kAnyTime, one.inputs[i].at);
        });
    }

public:
    static QString parameterTitle(const std::string& name) {
        if (name == "nodes") return tr("nodes");
        if (name == "racks") return tr("racks");
        if (name == "cores") return tr("cores");
        if (name == "speed") return tr("speed");
        if (name == "memory") return tr("memory");
        if (name == "bandwidth") return tr("bandwidth");
        if (name == "latency") return tr("latency");
        if (name == "tasks") return tr("tasks");
        if (name == "images") return tr("images");
        if (name == "partitions") return tr("partitions");
        if (name == "bytes") return tr("bytes");
        if (name == "width") return tr("width");
        if (name == "stages") return tr("stages");
        if (name == "load") return tr("load");
        if (name == "startup") return tr("start-up time");
        if (name == "replicas") return tr("copies of a block");
        if (name == "pieces") return tr("pieces");
        if (name == "people") return tr("people");
        if (name == "items") return tr("items");
        if (name == "answers") return tr("answers");
        if (name == "accuracy") return tr("accuracy");
        if (name == "threshold") return tr("threshold");
        if (name == "quorum") return tr("quorum");
        if (name == "gold") return tr("share of known items");
        return name == "work" ? tr("work") : toQString(name);
    }

    static void scenario(const NumberWalk& at, auto& file) {
        if (auto* spec = std::get_if<Spec>(&file.platform)) builtPlatform(at.in("platform", tr("Cluster")), *spec);
        if (auto* cluster = std::get_if<InlinePlatform>(&file.platform)) inlinePlatform(at.in("platform"), *cluster);
        if (file.workloads.empty()) tasks(at, file);
        at.each("workloads", file.workloads.size(), [&](const NumberWalk& place, std::size_t i) {
            auto& one = file.workloads[i];
            const NumberWalk named = place.in({}, toQString(one.name));
            named.number("submit", tr("submission time"), kAnyTime, one.submit);
            named.number("priority", tr("priority"), kPriority, one.priority);
            named.number("most", tr("most cores"), kCountRange, one.most);
            tasks(named, one);
            if (one.scheduler) scheduler(named, *one.scheduler, one.host);
            walkSecondAttempts(named, one.secondAttempts);
        });
        at.each("programs", file.programs.size(), [&](const NumberWalk& place, std::size_t i) {
            program(place.in({}, tr("Program %1").arg(toQString(file.programs[i].name))), file.programs[i]);
        });
        batch(at, file.batch);
        autoscaler(at.in("autoscaler", tr("Autoscaler")), file.autoscaling);
        walkFailureNumbers(at, file);
        walkSafeguardNumbers(at, file);
        if (file.system) {
            at.in("system", tr("System")).parameters(*file.system, systemEntries());
        } else {
            if (usesOwnScheduler(file)) scheduler(at, file.scheduler, file.schedulerHost);
            walkSecondAttempts(at, file.secondAttempts);
            at.number("viewDelay", tr("Age of what the scheduler sees"), kAnyTime, file.viewDelay);
        }
        at.in("information", tr("Estimates")).parameters(file.information, informationRegistry());
        at.in("network", tr("Network")).parameters(file.network, networkRegistry());
        at.in("compute", tr("Sharing of cores")).parameters(file.compute, computeRegistry());
        at.number("until", tr("End of the run"), kPositiveTime, file.until);
        at.number("seed", tr("Seed"), {Dimension::number, 0, 9e15, true}, file.seed);
        const NumberWalk real = at.in("real", tr("Real run"));
        real.number("workers", tr("worker threads"), {Dimension::number, 1, 1024, true}, file.real.workers);
        real.in("kernel").parameters(file.real.kernel, kernelRegistry());
    }
};

}  // namespace

QString parameterTitle(const std::string& name) { return NumberNames::parameterTitle(name); }

std::vector<ScenarioNumber> scenarioNumbers(const ScenarioFile& file) {
    NumberSearch search;
    NumberNames::scenario(NumberWalk(search), file);
    return std::move(search.found);
}

std::optional<ScenarioNumber> findNumber(const ScenarioFile& file, const std::string& path) {
    NumberSearch search{path};
    if (!path.empty()) NumberNames::scenario(NumberWalk(search), file);
    return search.found.empty() ? std::nullopt : std::optional(search.found.front());
}

bool setNumber(ScenarioFile& file, const std::string& path, std::optional<double> value) {
    NumberSearch search{path, value};
    if (!path.empty()) NumberNames::scenario(NumberWalk(search), file);
    return !search.found.empty();
}

}  // namespace loom
