// The keys that name workloads, what is added to them, and where and how fast their schedulers decide.
#include <cassert>
#include <cmath>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/import/assumption_fields.h"
#include "core/io/fields/field_renamer.h"
#include "core/io/fields/json_values.h"
#include "core/io/fields/number_walk.h"
#include "core/scenario/failures/attempts_file.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/json_document.h"
#include "core/scenario/scenario.h"
#include "core/scenario/scenario_fields.h"
#include "core/scenario/scenario_parts.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/scheduler.h"
#include "core/workloads/job_description.h"
#include "core/workloads/registry.h"

namespace loom {

namespace {

// These functions return whether they have changed the JSON. `unit` is appended to a new value.
bool walkJobNumber(const NumberWalk& at, const std::string& name, const NumberRange& range, const char* unit, Json& value) {
    if (!value.is_number() && !value.is_string()) return false;
    Result<double> number =
        parseQuantity(value.is_number() ? exactNumber(value.get<double>()) : value.get<std::string>(), range.dimension);
    if (!number || !at.in(name).number(parameterTitle(name), range, *number)) return false;
    const std::string text = (range.whole ? std::to_string(std::llround(*number)) : exactNumber(*number)) + unit;
    value = *unit == '\0' ? *parseJson(text) : Json(text);
    return true;
}

// The user names the constants of a program, so no declaration has their units. A constant keeps the unit that it is written
// with.
bool walkJobConstant(const NumberWalk& at, const std::string& name, Json& value) {
    for (const auto& [range, unit] :
         {std::pair(NumberRange(), ""), {kAnyTime, " s"}, {{Dimension::bytes}, " B"}, {{Dimension::work}, " flop"}})
        if (!value.is_string() || parseQuantity(value.get<std::string>(), range.dimension))
            return walkJobNumber(at, name, range, unit, value);
    return false;
}

bool walkJobObject(const NumberWalk& at, std::string_view definition, Json& object);

bool walkJobMember(const NumberWalk& at, const KeyOutline& key, Json& value) {
    if (key.range.has_value()) return walkJobNumber(at, key.name, *key.range, "", value);
    if (const RegistryFunction registry = scenarioOutline().formOf(key.name).registry; registry != nullptr && value.is_string()) {
        Result<Spec> spec = parseSpec(value.get<std::string>());
        if (!spec || !at.in(key.name).parameters(*spec, registry())) return false;
        value = spec->text();
        return true;
    }
    bool hasChanged = false;
    if (value.is_object()) {
        const NumberWalk inner = at.in(key.name, Message::verbatim(key.name));
        if (!key.definitions.empty()) return walkJobObject(inner, key.definitions.front(), value);
        for (auto entry = value.begin(); entry != value.end(); ++entry) hasChanged |= walkJobConstant(inner, entry.key(), *entry);
    }
    at.in(key.name).each(value.is_array() ? value.size() : 0, [&](const NumberWalk& place, std::size_t i) {
        if (!value[i].is_object()) return;
        const std::string name = value[i].value("name", key.name + " " + std::to_string(i + 1));
        hasChanged |= walkJobObject(place.in({}, Message::verbatim(name)), key.definitions.front(), value[i]);
    });
    return hasChanged;
}

bool walkJobObject(const NumberWalk& at, std::string_view definition, Json& object) {
    bool hasChanged = false;
    for (auto member = object.begin(); member != object.end(); ++member) {
        const KeyOutline* key = scenarioOutline().find(definition, member.key());
        assert(key != nullptr);  // the job has been read
        if (key->name != "recorded") hasChanged |= walkJobMember(at, *key, *member);
    }
    return hasChanged;
}

// Offers the numbers that the job states, with the units and ranges of their declarations. Recorded values and lists of numbers
// are left out. A value that the job's reader refuses changes nothing.
void walkJobNumbers(const NumberWalk& at, DescribedJob& described) {
    Json written = described.job->json();
    if (!walkJobObject(at, jobKindOf(written)->definition, written)) return;
    if (Result<JobPointer> changed = readDescribedJob(written)) described.job = std::move(*changed);
}

void renameInJob(DescribedJob& described, const NameChange& change) {
    const Json before = described.job->json();
    Json written = before;
    renameInJson(written, scenarioOutline(), jobKindOf(written)->definition, change);
    if (written == before) return;
    if (Result<JobPointer> changed = readDescribedJob(written)) described.job = std::move(*changed);
}

constexpr double kLongestDelay = 1e9;  // s; a few of them add up to less than simulated time can count

Status readWorkloadText(const Json& value, WorkloadSource& source) {
    if (!value.is_string())
        return failure("expected name[key=value], {\"file\": ...} or {\"tasks\": ...}, found %1", {kindOf(value)});
    std::string text;
    if (Status read = readText(value, text); !read) return read;
    Result<WorkloadSource> named = parseWorkloadSource(text);
    if (!named) return failure(named.error().cause);
    source = std::move(*named);
    return Done{};
}

void describeWorkloadFile(Fields& f, FileReference& file) {
    describeFileReference(f, file);
    f.key("assume", "values that the file leaves out, and factors for its sizes and arrival rate")
        .writtenIf(!file.assume.empty())
        .title(Text("Workflow"))
        .object("assume", file.assume, describeAssumptions);
}

// A job is read by the declaration of its kind, and then writes itself. `given` is the kind that the file has, or null.
void declareDescribedJob(FieldDef field, WorkloadSource& source, const JobKind* given, bool isOnly) {
    for (const JobKind& kind : jobKinds()) {
        if (!field.takes(&kind == given, false) || (given == nullptr && kind.needsSystem && !isOnly)) continue;
        JobPointer job;
        field.object(kind.definition, job, kind.describe);
        if (field.given() != nullptr) source = DescribedJob{std::move(job)};
    }
    auto* described = std::get_if<DescribedJob>(&source);
    if (described == nullptr || field.given() != nullptr) return;
    if (const NameChange* change = field.nameChange()) renameInJob(*described, *change);
    field.slidersBy([&](const NumberWalk& at) { walkJobNumbers(at.in({}, Text("Job")), *described); }).custom([&] {
        return described->job->json();
    });
}

void describeAddition(Fields& f, AdditionSpec& addition, std::size_t index) {
    f.title(Text("%1"), {additionName(addition, index)});
    f.key("name", "prefix of the names of generated and imported tasks; default: add1, add2, ...").text(addition.name);
    f.key("at",
          "submission time, from which its tasks' releases count; the default and the minimum is that of the previous addition")
        .slider(Text("submission time"))
        .seconds(addition.at, 0, kLongestDelay);
    f.key("after", "an earlier task that must have finished").text(addition.after);
    declareWorkloadSource(f.key("workload",
                                "inline tasks keep their ids; edges without bytes may come from earlier tasks, and a file with "
                                "only id and consumers is an earlier file")
                              .required(),
                          addition.workload, false);
}

void describeSchedulerHost(Fields& f, Spec& scheduler, SchedulerHost& host) {
    const auto declareDelay = [](FieldDef field, const Text& title, double& seconds) {
        field.slider(title).seconds(seconds, 0, kLongestDelay);
    };
    f.about("a scheduler that runs on a node or has delays");
    f.schemaPatch(R"({"dependentRequired": {"takeover": ["on"]}})");
    f.key("use", "the scheduler; 'clusterloom schedulers' lists them")
        .required()
        .registry(schedulerRegistry)
        .slider()
        .spec(scheduler);
    f.key("on", "the node that hosts the scheduler; messages cross the network, and the scheduler fails with this node")
        .names(Referent::place)
        .since(kWithShapes)
        .text(host.on);
    if (f.lostTarget()) {
        host.takeover = 0;
        host.standby = {};
    }
    declareDelay(f.key("hear", "delay until the scheduler learns of an event, in addition to network latency")
                     .alias("reportDelay")
                     .since(kWithShapes),
                 Text("report delay"), host.hear);
    declareDelay(f.key("tell", "delay until a node learns of a decision, in addition to network latency")
                     .alias("dispatchDelay")
                     .since(kWithShapes),
                 Text("dispatch delay"), host.tell);
    declareDelay(f.key("perTask", "time for each decision; decisions are made one at a time").since(kWithShapes),
                 Text("time for a decision"), host.perTask);
    declareDelay(f.key("start", "launch overhead of a task; tasks shorter than half of it have none").since(kWithShapes),
                 Text("time to start a task"), host.start);
    declareDelay(f.key("transfer", "start-up overhead of a transfer").since(kWithShapes), Text("time to start a transfer"),
                 host.transfer);
    f.key("takeover", "failover time, after which a successor continues from the saved state; absent: everything restarts")
        .since(kWithShapes)
        .notZero(Text("must be positive; leave it out for no successor"))
        .insteadOf("standby")
        .slider(Text("failover time"), kPositiveTime)
        .slidersIf(!host.on.empty())
        .seconds(host.takeover, 0, kLongestDelay);
    f.key("standby", "a second scheduler that takes over when this one's node dies")
        .since(kWithFailures)
        .textFor("kind")
        .presentIf(host.standby.kind != Standby::Kind::none)
        .title(Text("standby"))
        .object("standby", host.standby, describeStandby);
}

}  // namespace

void declareWorkloadSource(FieldDef field, WorkloadSource& source, bool isOnly) {
    const bool isObject = field.given() != nullptr && field.given()->is_object();
    const JobKind* kind = isObject ? jobKindOf(*field.given()) : nullptr;
    const bool isFile = isObject && kind == nullptr && field.given()->contains("file");
    if (Spec* generator = sourceForm<Spec>(field, source, !isObject))
        FieldDef(field)
            .readBy([&](const Json& value) { return readWorkloadText(value, source); })
            .schema(R"({"type": "string"})")
            .registry(workloadRegistry)
            .slider(Text("Workflow"))
            .spec(*generator);
    if (auto* file = sourceForm<FileReference>(field, source, isFile)) field.object("workloadFile", *file, describeWorkloadFile);
    if (auto* listed = sourceForm<InlineWorkload>(field, source, isObject && kind == nullptr && !isFile))
        field.object("inlineWorkload", *listed, describeInlineWorkload);
    declareDescribedJob(field, source, kind, isOnly);
}

void declareAdditions(Fields& f, std::vector<AdditionSpec>& additions, bool hasSliders) {
    f.key("additions", "tasks that join the running workload in this order; the scheduler does not know them in advance")
        .since(kWithShapes)
        .slidersIf(hasSliders)
        .unnamedAs("add")
        .list(additions, [](FieldDef& each, AdditionSpec& addition) {
            each.object("addition", [&](Fields& inner) { describeAddition(inner, addition, each.index()); });
        });
}

void declareScheduler(FieldDef field, Spec& scheduler, SchedulerHost& host) {
    field.textFor("use").writtenShortIf(host == SchedulerHost()).title(Text("Scheduler")).object("schedulerHost", [&](Fields& f) {
        describeSchedulerHost(f, scheduler, host);
    });
}

void describeWorkloadSpec(Fields& f, WorkloadSpec& spec) {
    f.title(Text("%1"), {spec.name});
    f.key("name", "unique prefix of its task names, as in night/t1; may not contain '/' or '.'")
        .names(Referent::text)
        .required()
        .notEmpty(Text("must not be empty"))
        .text(spec.name);
    declareWorkloadSource(f.key("workload", "a generator, a file's path or an object").required(), spec.workload, false);
    if (const FieldDef own = f.key("scheduler", "default: the scenario's"); own.takes(true, spec.scheduler.has_value()))
        declareScheduler(own, engaged(spec.scheduler), spec.host);
    f.key("submit", "submission time, from which its tasks' releases count")
        .slider(Text("submission time"))
        .seconds(spec.submit, 0, kLongestDelay);
    f.key("priority", "the workload with the higher priority gets contested cores; default 0")
        .slider(Text("priority"))
        .number(spec.priority, -kMostPriority, kMostPriority);
    f.key("most", "maximum number of cores in use at a time")
        .alias("maxCores")
        .slider(Text("maximum cores"))
        .whole(spec.most, 1, kMostTaskCores);
    declareSpeculation(f, spec.secondAttempts, true);
    declareAdditions(f, spec.additions, true);
}

}  // namespace loom
