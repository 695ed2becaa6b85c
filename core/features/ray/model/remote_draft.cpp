// Unrolls a program by running it once in sequence, every call at the step that submits it.
#include "core/features/ray/model/remote_draft.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>
#include <optional>
#include <set>

#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/base/rng.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRemoteParts = 4'000'000;
constexpr std::size_t kMaxRemoteEffort = 48'000'000;  // steps, references and objects
constexpr std::size_t kMaxRemoteDepth = 200;

enum class RemoteSort : std::uint8_t { objects, actors, groups };

struct RemoteBinding {
    RemoteSort sort = RemoteSort::objects;
    RemoteRange items = {};
    RemoteSort givenSort = RemoteSort::objects;
    RemoteRange given = {};  // what the name stands for after a get
};

struct RemoteFrame {
    CallId call;
    std::int64_t level = 0;
    std::map<std::string, RemoteBinding> names = {};
    std::vector<RemoteOp> script = {};
    std::vector<std::uint32_t> borrowed = {};
    std::uint32_t parts = 1;
    bool open = true;   // a part of the call is running
    bool fresh = true;  // the running part has only computed so far
};

// What the calls of one step share.
struct RemoteTargets {
    std::uint32_t function = 0;
    std::vector<RemoteRange> args = {}, each = {};
    RemoteRange actors = {}, groups = {};
};

class RemoteUnroller {
public:
    RemoteUnroller(const RemoteDescription& description, std::uint64_t seed) : description_(description), seed_(seed) {}

    Result<RemoteDraft> unroll() {
        for (std::size_t i = 0; i < description_.functions.size(); ++i) declare(description_.functions[i], "functions", i);
        for (std::size_t i = 0; i < description_.actors.size(); ++i) declare(description_.actors[i], "actors", i);
        job_.groupShapes = description_.groups;
        job_.functions.push_back({.name = "driver"});
        job_.calls.push_back({.function = static_cast<std::uint32_t>(bodies_.size())});
        frames_.push_back({kDriverCall});
        run(description_.calls, "");
        leave("");
        if (error_) return *error_;
        return std::move(draft_);
    }

private:
    using Kind = RemoteStep::Kind;
    using Op = RemoteOp::Kind;
    using Part = RemoteDraft::Part;

    void declare(const RemoteFunction& function, const std::string& list, std::size_t index) {
        places_.push_back(list + "[" + std::to_string(index) + "].");
        if (function.name == "driver" || !known_.emplace(function.name, bodies_.size()).second)
            error_ = failureAt(places_.back() + "name", "the name '%1' is taken", {function.name});
        bodies_.push_back(&function);
        job_.functions.push_back(function);
        job_.functions.back().calls.clear();
    }
    void refuse(Message cause) {
        if (!error_) error_ = failure(std::move(cause));
    }
    bool afford(std::size_t effort) {
        effort_ += effort;
        if (parts_ > kMaxRemoteParts) refuse(Message("the program has more than 4,000,000 tasks"));
        if (effort_ > kMaxRemoteEffort) refuse(Message("the program has more than 48,000,000 steps and references"));
        return !error_;
    }

    RemoteFrame& frame() { return frames_.back(); }
    Part part() { return {frame().call, frame().parts - 1}; }
    [[nodiscard]] Part lastOf(CallId call) const { return {call, job_.call(call).parts - 1}; }
    [[nodiscard]] std::uint32_t item(RemoteRange range, std::uint32_t index) const {
        return job_.lists[range.first + index % range.count];
    }
    RemoteRange listed(const std::vector<std::uint32_t>& items) {
        const RemoteRange range{static_cast<std::uint32_t>(job_.lists.size()), static_cast<std::uint32_t>(items.size())};
        job_.lists.insert(job_.lists.end(), items.begin(), items.end());
        return range;
    }

    void endPart() {
        if (std::exchange(frame().open, false) && frames_.size() > 1) frame().script.push_back({Op::endPart});
    }
    void openPart() {
        if (std::exchange(frame().open, true)) return;
        const Part before = part();
        ++frame().parts;
        ++parts_;
        frame().fresh = true;
        draft_.orders.push_back({before, part()});
        if (frames_.size() > 1) frame().script.push_back({Op::beginPart});
    }
    void act(Op op, RemoteRange of) {
        openPart();
        frame().fresh = false;
        frame().script.push_back({op, of});
    }
    // The next part depends on what is awaited.
    void await(Op op, RemoteRange objects) {
        endPart();
        frame().script.push_back({op, objects});
        if (op == Op::awaitGroups || !afford(objects.count)) return;
        const Part next{frame().call, frame().parts};
        for (const DataId object : job_.objects(objects)) {
            if (op == Op::wait)
                draft_.orders.push_back({draft_.objects[object.index()].maker, next});
            else
                draft_.reads.emplace_back(next, object);
        }
    }
    void compute(double seconds) {
        if (!frame().fresh) endPart();
        openPart();
        draft_.work.emplace_back(part(), seconds);
        if (frames_.size() > 1) return;
        frame().script.push_back({Op::sleep, {static_cast<std::uint32_t>(job_.sleeps.size())}});
        job_.sleeps.push_back(seconds);
    }

    void release(const RemoteBinding& binding) {
        if (binding.sort != RemoteSort::groups) frame().script.push_back({Op::release, binding.items});
    }
    void bind(const std::string& name, const RemoteBinding& binding) {
        const auto [at, isNew] = frame().names.emplace(name, binding);
        if (!isNew) release(std::exchange(at->second, binding));
    }
    // Returns an empty list after an error.
    RemoteBinding lookUp(const std::string& name, std::optional<RemoteSort> sort = {}) {
        for (std::size_t depth = frames_.size(); depth-- > 0;) {
            const auto found = frames_[depth].names.find(name);
            if (found == frames_[depth].names.end()) continue;
            const RemoteBinding binding = found->second;
            if (sort && binding.sort != *sort)
                refuse(
                    Message("'%1' names %select{objects|actors|placement groups}2, not %select{objects|actors|placement groups}3",
                            {name, static_cast<int>(binding.sort), static_cast<int>(*sort)}));
            while (++depth < frames_.size() && binding.sort != RemoteSort::groups && afford(binding.items.count))
                for (const DataId object : job_.objects(binding.items)) frames_[depth].borrowed.push_back(object.value);
            return error_ ? RemoteBinding() : binding;
        }
        refuse(Message("no earlier step defines the name '%1'", {name}));
        return {};
    }

    void run(const std::vector<RemoteStep>& steps, const std::string& place) {
        for (std::size_t i = 0; i < steps.size() && afford(1); ++i) {
            const auto here = [&] { return place + "calls[" + std::to_string(i) + "]"; };
            if (steps[i].kind != Kind::repeat) perform(steps[i]);
            const std::string inside = steps[i].kind == Kind::repeat ? here() + "." : "";
            for (std::uint32_t n = 0; !inside.empty() && n < steps[i].count && afford(1); ++n) run(steps[i].calls, inside);
            if (!afford(0) && error_->place.empty()) error_->place = here();
        }
    }
    void perform(const RemoteStep& step) {
        if (step.kind == Kind::call || step.kind == Kind::start) return submit(step);
        if (step.kind == Kind::put) return put(step);
        if (step.kind == Kind::compute) return compute(step.time);
        if (step.kind == Kind::reserve) return reserve(step);
        if (step.kind == Kind::get || step.kind == Kind::wait) return get(step);
        for (const std::string& name : step.names) {
            if (step.kind == Kind::kill) act(Op::kill, lookUp(name, RemoteSort::actors).items);
            if (step.kind == Kind::remove) remove(lookUp(name, RemoteSort::groups).items);
            if (step.kind == Kind::del) forget(name);
        }
    }
    void forget(const std::string& name) {
        const auto found = frame().names.find(name);
        if (found == frame().names.end()) return refuse(Message("'%1' is not a name in this function", {name}));
        release(found->second);
        frame().names.erase(found);
    }
    // One wait for the objects of all its names.
    void get(const RemoteStep& step) {
        std::vector<std::uint32_t> objects;
        for (const std::string& name : std::set(step.names.begin(), step.names.end())) {
            const RemoteBinding binding = lookUp(name);
            if (!afford(binding.items.count)) return;
            if (binding.sort == RemoteSort::groups)
                await(Op::awaitGroups, binding.items);
            else
                for (const DataId object : job_.objects(binding.items)) objects.push_back(object.value);
        }
        if (objects.empty()) return;
        if (step.kind == Kind::wait) return await(Op::wait, listed(objects));
        await(step.catches ? Op::tryGet : Op::get, listed(objects));
        for (const std::string& name : std::set(step.names.begin(), step.names.end())) {
            const RemoteBinding binding = lookUp(name);
            if (binding.given.count == 0) continue;
            frame().script.push_back({Op::hold, binding.given});
            bind(name, {binding.givenSort, binding.given});
        }
    }
    void put(const RemoteStep& step) {
        if (!afford(4ULL * step.count)) return;
        const auto name = putNames_.emplace(step.subject, draft_.putNames.size());
        if (name.second) draft_.putNames.push_back(step.subject);
        std::vector<std::uint32_t> made;
        for (std::uint32_t i = 0; i < step.count; ++i) {
            made.push_back(static_cast<std::uint32_t>(draft_.objects.size()));
            act(Op::put, {made.back()});
            draft_.objects.push_back({step.bytes, part(), name.first->second});
        }
        bind(step.subject, {RemoteSort::objects, listed(made)});
    }
    void reserve(const RemoteStep& step) {
        const auto shape = ranges::find(description_.groups, step.subject, &RemoteGroup::name);
        if (shape == description_.groups.end()) return refuse(Message("there is no placement group '%1'", {step.subject}));
        if (!afford(step.count * (16 + shape->bundles.size()))) return;
        std::vector<std::uint32_t> made;
        for (std::uint32_t i = 0; i < step.count; ++i) {
            made.push_back(static_cast<std::uint32_t>(job_.groups.size()));
            job_.groups.push_back(static_cast<std::uint32_t>(shape - description_.groups.begin()));
            act(Op::reserve, {made.back()});
        }
        bind(step.as.empty() ? step.subject : step.as, {RemoteSort::groups, listed(made)});
    }
    void remove(RemoteRange groups) {
        for (std::uint32_t i = 0; i < groups.count && afford(1); ++i) act(Op::remove, {item(groups, i)});
    }

    RemoteTargets targetsOf(const RemoteStep& step) {
        const auto found = known_.find(step.subject);
        if (found == known_.end() || bodies_[found->second]->isActor != (step.kind == Kind::start)) {
            refuse(Message("there is no %select{function '|class of actors '}1%2'", {step.kind == Kind::start, step.subject}));
            return {};
        }
        RemoteTargets targets{found->second};
        for (const std::string& name : step.args) targets.args.push_back(lookUp(name, RemoteSort::objects).items);
        for (const std::string& name : step.each) targets.each.push_back(lookUp(name, RemoteSort::objects).items);
        if (!step.actor.empty()) targets.actors = lookUp(step.actor, RemoteSort::actors).items;
        if (!step.group.empty()) targets.groups = lookUp(step.group, RemoteSort::groups).items;
        if (frames_.size() > kMaxRemoteDepth)
            refuse(Message("calls are nested more than 200 deep: end a recursion with `less` and `base`"));
        return targets;
    }
    void submit(const RemoteStep& step) {
        const RemoteTargets targets = targetsOf(step);
        if (error_) return;
        const std::uint32_t outputs = bodies_[targets.function]->outputs;
        RemoteBinding binding{step.kind == Kind::start ? RemoteSort::actors : RemoteSort::objects};
        std::vector<std::uint32_t> results, given;
        for (std::uint32_t i = 0; i < step.count && afford(4ULL * outputs); ++i) {
            if (step.window > 0 && i >= step.window) await(Op::wait, listed({results[std::size_t{i - step.window} * outputs]}));
            const CallId call = addCall(step, targets, i);
            const RemoteBinding gift = enter(call, step.level ? *step.level : frame().level - step.less);
            for (const DataId object : job_.objects(gift.items)) given.push_back(object.value);
            if (gift.items.count > 0) binding.givenSort = gift.sort;
            for (std::uint32_t k = 0; k < outputs; ++k) {
                results.push_back(static_cast<std::uint32_t>(draft_.objects.size()));
                draft_.objects.push_back({bodies_[targets.function]->bytes, lastOf(call)});
            }
        }
        binding.items = listed(results);
        binding.given = listed(given);
        bind(step.as.empty() ? step.subject : step.as, binding);
    }
    CallId addCall(const RemoteStep& step, const RemoteTargets& targets, std::uint32_t i) {
        const CallId id(job_.calls.size());
        RemoteCall call{.function = targets.function, .caller = frame().call, .ordinal = i};
        call.depth = static_cast<std::uint32_t>(frames_.size());
        act(Op::submit, {id.value});
        ++parts_;
        draft_.orders.push_back({part(), {id}});
        passArguments(step, targets, i, id);
        if (targets.groups.count > 0) {
            call.group = item(targets.groups, i);
            call.bundle = step.bundle.value_or(kNoRemote);
            if (step.bundle && *step.bundle >= job_.groupShapes[job_.groups[call.group]].bundles.size())
                refuse(Message("'%1' has no bundle %2: they are numbered from 0", {step.group, *step.bundle}));
        }
        if (step.kind == Kind::start) {
            call.actor = static_cast<std::uint32_t>(job_.actors.size());
            job_.actors.push_back(id);
            latest_.push_back(id);
        } else if (targets.actors.count > 0) {
            const std::uint32_t handle = item(targets.actors, i);
            call.actor = job_.call(draft_.objects[handle].maker.call).actor;
            call.borrowed = listed({handle});
            follow(call, id);
        }
        job_.calls.push_back(call);
        return id;
    }
    void passArguments(const RemoteStep& step, const RemoteTargets& targets, std::uint32_t i, CallId id) {
        for (const RemoteRange all : targets.args)
            for (std::uint32_t k = 0; k < all.count && afford(1); ++k) draft_.reads.emplace_back(Part{id}, DataId(item(all, k)));
        for (const RemoteRange dealt : targets.each)
            for (std::uint32_t k = i % dealt.count; k < dealt.count && afford(1); k += step.count)
                draft_.reads.emplace_back(Part{id}, DataId(item(dealt, k)));
    }
    // A method runs after the constructor, and after the call before it.
    void follow(const RemoteCall& call, CallId id) {
        const CallId constructor = job_.actors[call.actor];
        const CallId before = std::exchange(latest_[call.actor], id);
        // A call without parts is still being unrolled: the actor calls itself.
        const bool chained = before != constructor && job_.classOf(call.actor).maxConcurrency == 1 && job_.call(before).parts > 0;
        const bool holds = chained && job_.call(before).caller == call.caller;
        if (chained) draft_.orders.push_back({lastOf(before), {id}, holds});
        if (!holds) draft_.orders.push_back({lastOf(constructor), {id}});
    }
    // Unrolls the call and returns the references in its result.
    RemoteBinding enter(CallId call, std::int64_t level) {
        const std::uint32_t index = job_.call(call).function;
        const RemoteFunction& function = *bodies_[index];
        frames_.push_back({call, level});
        for (const DataId handle : job_.objects(job_.call(call).borrowed)) frame().borrowed.push_back(handle.value);
        if (function.time > 0) compute(drawTime(function, call));
        const bool isLeaf = level < function.base;
        if (!isLeaf) run(function.calls, places_[index]);
        return leave(isLeaf ? "" : function.gives);
    }
    [[nodiscard]] double drawTime(const RemoteFunction& function, CallId call) const {
        if (function.variation == 0) return function.time;
        const double variance = portable(std::log(1 + function.variation * function.variation));
        RandomStream stream(seed_, Purpose::workload, call.value);
        return function.time * portable(stream.logNormal(-variance / 2, std::sqrt(variance)));
    }
    RemoteBinding leave(const std::string& gives) {
        openPart();
        RemoteFrame& over = frame();
        RemoteCall& call = job_.calls[over.call.index()];
        RemoteBinding gift;
        if (const auto found = over.names.find(gives); found != over.names.end() && found->second.sort != RemoteSort::groups)
            gift = found->second;
        else if (!gives.empty() && !error_)
            error_ = failureAt(places_[call.function] + "gives", "'%1' names no objects or actors of this function", {gives});
        for (const auto& [name, binding] : over.names) release(binding);
        std::sort(over.borrowed.begin(), over.borrowed.end());
        over.borrowed.erase(std::unique(over.borrowed.begin(), over.borrowed.end()), over.borrowed.end());
        if (over.borrowed.size() > call.borrowed.count) call.borrowed = listed(over.borrowed);
        call.given = gift.items;
        call.parts = over.parts;
        call.script = {static_cast<std::uint32_t>(job_.script.size()), static_cast<std::uint32_t>(over.script.size())};
        job_.script.insert(job_.script.end(), over.script.begin(), over.script.end());
        frames_.pop_back();
        return gift;
    }

    const RemoteDescription& description_;
    std::uint64_t seed_;
    RemoteDraft draft_;
    RemoteJob& job_ = draft_.job;
    std::vector<const RemoteFunction*> bodies_;  // parallel to job_.functions
    std::vector<std::string> places_;            // the scenario path of each function, for errors
    std::map<std::string, std::uint32_t> known_, putNames_;
    std::deque<RemoteFrame> frames_;
    std::vector<CallId> latest_;  // each actor's latest call
    std::size_t parts_ = 0, effort_ = 0;
    std::optional<Error> error_;
};

}  // namespace

Result<RemoteDraft> draftRemote(const RemoteDescription& description, std::uint64_t seed) {
    return RemoteUnroller(description, seed).unroll();
}

}  // namespace loom
