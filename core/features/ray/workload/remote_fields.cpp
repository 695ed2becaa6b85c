#include "core/features/ray/workload/remote_fields.h"

#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/ray/workload/remote_jobs.h"
#include "core/io/fields/fields.h"

namespace loom {

namespace {

constexpr std::uint32_t kMaxRemoteCount = 4'000'000, kMaxRemoteBundles = 10'000;

// The key that says what a step does, and those that may stand beside it.
struct RemoteVerb {
    const char *key, *help;
    std::vector<std::string_view> others = {};
};

// In the order of RemoteStep::Kind.
const std::vector<RemoteVerb>& remoteVerbs() {
    static const std::vector<RemoteVerb> verbs{
        {"call", "a function", {"as", "count", "window", "actor", "args", "each", "group", "bundle", "level", "less"}},
        {"start", "a class of actors", {"as", "count", "window", "args", "each", "group", "bundle"}},
        {"put", "the new name", {"count", "bytes"}},
        {"get", "ray.get", {"catch"}},
        {"wait", "ray.wait for all"},
        {"compute", "time for which the caller computes"},
        {"reserve", "a placement group", {"as", "count"}},
        {"remove", "placement groups"},
        {"kill", "actors"},
        {"del", "names"},
        {"repeat", "how many times the steps in 'calls' run", {"calls"}}};
    return verbs;
}

void declareRemoteName(FieldDef field, std::string& name) {
    field.text(name);
    if (field.given() != nullptr && (name.empty() || name.size() > 100 || name.find('#') != std::string::npos))
        field.fail(Message("a name has 1 to 100 characters, and no '#'"));
}

// As in Ray, -1 is "without limit". `Member` is a count or an optional one.
template <class Member>
void declareRemoteRetries(Fields& f, const char* key, Member& retries) {
    FieldDef field = f.key(key, "-1 stands for 1000");
    if (field.givenNumber() == -1)
        retries = kMaxRemoteRetries;
    else
        field.schemaPatch(R"({"minimum": -1})").whole(retries, 0, kMaxRemoteRetries);
}

void describeRemoteResources(Fields& f, RemoteResources& resources) {
    f.key("cpus", "requested CPUs; default 1 for a function, otherwise 0").alwaysWritten().number(resources.cpus, 0, 1e6);
    f.key("gpus", "requested GPUs").number(resources.gpus, 0, 1e6);
    f.key("memory", "requested memory").quantity(resources.memory, Dimension::memory, 0, 1e15);
}

void declareRemoteVerb(FieldDef field, RemoteStep::Kind kind, RemoteStep& step) {
    using Kind = RemoteStep::Kind;
    if (field.given() != nullptr) step.kind = kind;
    if (kind == Kind::compute)
        field.seconds(step.time, 0, 1e9);
    else if (kind == Kind::repeat)
        field.alwaysWritten().whole(step.count, 0, kMaxRemoteCount);
    else if (kind == Kind::call || kind == Kind::start || kind == Kind::put || kind == Kind::reserve)
        declareRemoteName(field, step.subject);
    else
        field.orOne().texts(step.names);
}

void describeRemoteStep(Fields& f, RemoteStep& step) {
    f.about("one of call, start, put, get, wait, compute, reserve, remove, kill, del and repeat");
    const std::vector<RemoteVerb>& verbs = remoteVerbs();
    const auto verb = ranges::find_if(verbs, [&](const RemoteVerb& each) { return f.has(each.key); });
    if (verb == verbs.end())
        f.fail(Message("a step needs one of call, start, put, get, wait, compute, reserve, remove, kill, del and repeat"));
    const auto key = [&](std::string_view name, const char* help = "") {
        if (f.has(name) && name != verb->key && ranges::count(verb->others, name) == 0)
            f.fail(name, Message("cannot be combined with '%1'", {verb->key}));
        return f.key(name, help);
    };
    for (std::size_t i = 0; i < verbs.size(); ++i)
        declareRemoteVerb(key(verbs[i].key, verbs[i].help), static_cast<RemoteStep::Kind>(i), step);
    declareRemoteName(key("as", "name of the step's result"), step.as);
    key("count", "number of calls, actors, objects or placement groups; default 1")
        .alwaysWritten()
        .whole(step.count, 1, kMaxRemoteCount);
    key("window", "call i waits for call i - window").whole(step.window, 0, kMaxRemoteCount);
    declareRemoteName(key("actor", "the function is a method of these actors"), step.actor);
    key("args", "objects that every call receives").orOne().texts(step.args);
    key("each", "objects that are divided among the calls").orOne().texts(step.each);
    declareRemoteName(key("group", "placement groups"), step.group);
    key("bundle", "index of a bundle of 'group', from 0; default: any").whole(step.bundle, 0, kMaxRemoteCount);
    key("level", "recursion level of the call").whole(step.level, 0, kMaxRemoteCount);
    key("less", "how far the recursion level is below the caller's").whole(step.less, 0, kMaxRemoteCount);
    key("bytes", "size of each object of 'put'").quantity(step.bytes, Dimension::bytes, 0, 1e15);
    key("catch", "an error does not end the caller").boolean(step.catches);
    key("calls", "the steps that 'repeat' repeats").objects("remoteStep", step.calls, describeRemoteStep);
    if (step.bundle.has_value()) f.require("group");
    if (!step.actor.empty() && !step.group.empty()) f.fail("group", Message("a method runs where its actor is"));
}

void describeRemoteCallee(Fields& f, RemoteFunction& function) {
    declareRemoteName(f.key("name", "name by which steps refer to it").required(), function.name);
    f.key("time", "runtime on a core of 1 Gflop/s").seconds(function.time, 0, 1e9);
    f.key("variation", "standard deviation of the time over its mean").number(function.variation, 0, 10);
    describeRemoteResources(f, function.needs);
    f.key("uses", "memory that is actually used").quantity(function.uses, Dimension::memory, 0, 1e15);
    f.key("strategy", "scheduling strategy; each-node binds call i to the ith node after the head")
        .choice(function.strategy, {"default", "spread", "each-node"});
    f.key("on", "names, labels or groups of nodes").names(Referent::place, IfDeleted::keep).orOne().texts(function.on);
    f.key("soft", "allows other nodes while all those in 'on' are down").boolean(function.soft);
    if (!function.on.empty() && function.strategy == RemoteStrategy::eachNode)
        f.fail("on", Message("cannot be combined with 'each-node'"));
    f.key("calls", "steps that the function or constructor takes after its 'time'")
        .objects("remoteStep", function.calls, describeRemoteStep);
}

void describeRemoteFunction(Fields& f, RemoteFunction& function) {
    f.about("a remote function or a method");
    if (f.reads()) function.needs.cpus = 1;
    describeRemoteCallee(f, function);
    f.key("bytes", "size of each result").quantity(function.bytes, Dimension::bytes, 0, 1e15);
    f.key("outputs", "number of results of a call").byDefault(1).whole(function.outputs, 1, 1'000'000);
    declareRemoteRetries(f, "maxRetries", function.maxRetries);
    f.key("base", "base case: a call below this recursion level skips its steps").whole(function.base, 0, kMaxRemoteCount);
    declareRemoteName(f.key("gives", "name of the references that the function returns"), function.gives);
}

void describeRemoteActor(Fields& f, RemoteFunction& actor) {
    f.about("a class of actors");
    if (f.reads()) actor.isActor = true;
    describeRemoteCallee(f, actor);
    declareRemoteRetries(f, "maxRestarts", actor.maxRestarts);
    declareRemoteRetries(f, "maxTaskRetries", actor.maxTaskRetries);
    f.key("maxConcurrency", "calls that one actor runs at a time").byDefault(1).whole(actor.maxConcurrency, 1, 10'000);
    f.key("detached", "whether the actor outlives its owner").boolean(actor.detached);
}

void describeRemoteBundles(Fields& f, std::vector<RemoteResources>& bundles) {
    f.about("equal bundles");
    RemoteResources bundle;
    std::uint32_t count = 1;
    describeRemoteResources(f, bundle);
    f.key("count", "number of such bundles").byDefault(1).whole(count, 1, kMaxRemoteBundles);
    if (bundle.cpus + bundle.gpus + bundle.memory == 0) f.fail(Message("a bundle needs cpus, gpus or memory"));
    if (bundles.size() + count > kMaxRemoteBundles) f.fail(Message("a placement group has at most 10,000 bundles"));
    if (f.reads()) bundles.insert(bundles.end(), count, bundle);
}

void describeRemoteGroup(Fields& f, RemoteGroup& group) {
    f.about("a placement group");
    declareRemoteName(f.key("name", "name by which the step 'reserve' refers to the group").required(), group.name);
    f.key("strategy",
          "bundles go to few nodes (PACK) or to different ones (SPREAD); STRICT_PACK demands one node, STRICT_SPREAD a node for "
          "each")
        .choice(group.strategy, bundleStrategyNames());
    f.key("bundles", "the resources to reserve; each bundle lies on one node").required().each([&](FieldDef& each) {
        each.object("remoteBundle", group.bundles, describeRemoteBundles);
    });
    if (group.bundles.empty()) f.fail("bundles", Message("a placement group needs a bundle"));
}

void describeRemoteProgram(Fields& f, RemoteDescription& program) {
    f.about("a program of remote calls");
    f.key("functions", "remote functions and methods of actors")
        .objects("remoteFunction", program.functions, describeRemoteFunction);
    f.key("actors", "classes of actors").objects("remoteActor", program.actors, describeRemoteActor);
    f.key("groups", "placement groups").objects("remoteGroup", program.groups, describeRemoteGroup);
    f.key("calls", "the steps of the driver").required().objects("remoteStep", program.calls, describeRemoteStep);
}

// A program is written back as it was read.
class RemoteJobDescription final : public JobDescription {
public:
    RemoteJobDescription(Json written, RemoteDescription program)
        : written_(std::move(written)), program_(std::make_shared<const RemoteDescription>(std::move(program))) {}

    [[nodiscard]] Json json() const override { return written_; }
    [[nodiscard]] Result<SystemJob> build(const JobSources& sources) const override {
        return jobOfRemote(program_, sources.seed);
    }
    [[nodiscard]] bool drawsFromSeed() const override {
        const auto varies = [](const RemoteFunction& function) { return function.variation > 0; };
        return ranges::any_of(program_->functions, varies) || ranges::any_of(program_->actors, varies);
    }

private:
    Json written_;
    std::shared_ptr<const RemoteDescription> program_;
};

}  // namespace

void describeRemoteJob(Fields& f, JobPointer& job) {
    RemoteDescription program;
    describeRemoteProgram(f, program);
    if (f.reads()) job = std::make_shared<RemoteJobDescription>(*f.given(), std::move(program));
}

}  // namespace loom
