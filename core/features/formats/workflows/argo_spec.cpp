// From Argo's templates to tasks: dags and steps are written out, with their loops, down to the pods.
#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/features/formats/workflows/argo_workflow.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

using ArgoTasks = std::vector<std::uint32_t>;

// Templates that call others several times multiply, which a small file could use to fill the memory and the time.
constexpr std::uint64_t kMaxArgoEffort = 40'000'000, kEffortOfArgoCall = 40;

// The operands of "a && (b.Succeeded || !c.Failed)" (docs/enhanced-depends-logic.md).
std::vector<std::string_view> operandsOfDepends(std::string_view expression) {
    std::vector<std::string_view> operands;
    constexpr std::string_view kOperators = " \t\r\n&|!()";
    for (std::size_t at = expression.find_first_not_of(kOperators); at != std::string_view::npos;) {
        const std::size_t end = expression.find_first_of(kOperators, at);
        operands.push_back(expression.substr(at, end - at));
        at = expression.find_first_not_of(kOperators, end);
    }
    return operands;
}

void keepEachOnce(ArgoTasks& tasks) {
    stableSort(tasks);
    tasks.erase(std::unique(tasks.begin(), tasks.end()), tasks.end());
}

class ArgoExpander {
public:
    ArgoExpander(const ArgoWorkflow& workflow, WorkloadDraft& draft) : workflow_(workflow), draft_(draft) {}

    Status expand() {
        const ArgoTemplate entry = workflow_.entrypoint();
        if (!entry.written)
            return workflow_.spec().wrong(
                entry.name.empty()
                    ? Message(
                          "the workflow has no 'entrypoint', or refers to a template in another file; append that behind '---'")
                    : Message("no template is called %1", {shown(entry.name)}));
        const ArgoTasks ends = run(entry, "", valuesOf(entry, workflow_.spec(), {}), {});
        runExitHandler(workflow_.setting("onExit"), workflow_.setting("hooks"), {entry, "", {}}, ends);
        if (draft_.taskCount() == 0 && !draft_.failed()) return failure("there is no task in the file");
        draft_.tellAssumed(
            conditional_,
            Text("%1 %plural{step has a condition and counts as if it|steps have conditions and count as if they}1 ran"));
        draft_.tellAssumed(dynamic_, Text("%1 %plural{loop gets its items during the run and counts|loops get their items during "
                                          "the run and count}1 once"));
        draft_.tellAssumed(absent_, Text("%1 %plural{step runs a template from another file and counts as one task|steps run "
                                         "templates from other files and count as one task each}1"));
        draft_.tellDropped(recursive_, Text("%1 %plural{step calls a template from within itself and is|steps call templates "
                                            "from within themselves and are}1 left out"));
        draft_.tellDropped(hooks_, Text("%1 %plural{hook other than exit is|hooks other than exit are}1 left out"));
        ArgoWorkflow::tellUnreadRequests(unread_, draft_);
        return Done{};
    }

private:
    // The context in which a step is expanded.
    struct Scope {
        const ArgoTemplate& caller;
        const std::string& path;
        const ArgoValues& values;
    };

    void refuse(TreeValue place, Message cause) {
        const Error error = place.wrong(std::move(cause));
        draft_.fail(error.place, error.cause);
    }
    bool spend(std::uint64_t effort) {
        if ((effort_ += effort) > kMaxArgoEffort)
            draft_.fail("", Message("the templates make more tasks and dependencies than are accepted"));
        return !draft_.failed();
    }

    // The inputs of a template: the caller's arguments, else its own defaults.
    ArgoValues valuesOf(const ArgoTemplate& callee, TreeValue call, const ArgoValues& callers) {
        ArgoValues values;
        for (const TreeValue& list : {call["arguments"]["parameters"], callee.written["inputs"]["parameters"]}) {
            for (const TreeValue& parameter : list.items()) {
                const std::string value = workflow_.filled(parameter[parameter["value"] ? "value" : "default"].text(), callers);
                if (!spend(1 + value.size() / 16)) return {};
                values.emplace("inputs.parameters." + std::string(parameter["name"].text()), value);
            }
        }
        return values;
    }

    // Expands a template. Returns its final tasks, or `after` if it creates none.
    ArgoTasks run(const ArgoTemplate& callee, const std::string& path, const ArgoValues& values, const ArgoTasks& after) {
        if (!spend(kEffortOfArgoCall + after.size() + path.size() / 16)) return {};
        if (!callee.written["dag"] && !callee.written["steps"])
            return {addPod(callee, path.empty() ? callee.name : path, values, after)};
        const std::string key = callee.owner + '/' + callee.name;
        if (ranges::find(calling_, key) != calling_.end()) {
            recursive_.add(path);
            return after;
        }
        if (calling_.size() >= draft_.limits().depth) {
            refuse(callee.written, Message("templates are nested more than %1 deep", {draft_.limits().depth}));
            return {};
        }
        calling_.push_back(key);
        const Scope scope{callee, path, values};
        ArgoTasks ends = callee.written["dag"] ? runDag(scope, after) : runSteps(scope, after);
        calling_.pop_back();
        return ends;
    }

    // Expands the exit handler of a step or of the workflow, whose path the scope has. What follows waits for the handler
    // (workflow/controller/dag.go).
    ArgoTasks runExitHandler(TreeValue onExit, TreeValue hooks, const Scope& scope, const ArgoTasks& after) {
        const std::string prefix = scope.path.empty() ? "" : scope.path + ".";
        for (const TreeValue& hook : hooks.items())
            if (spend(1) && hook.key() != "exit") hooks_.add(prefix + std::string(hook.key()));
        if (!onExit && !hooks["exit"]) return after;
        const TreeValue call = onExit ? TreeValue() : hooks["exit"];
        const ArgoTemplate handler =
            onExit ? workflow_.named(scope.caller.owner, onExit.text()) : workflow_.calledBy(call, scope.caller.owner);
        if (call["expression"]) conditional_.add(prefix + "onExit");
        return run(handler, prefix + "onExit", valuesOf(handler, call, scope.values), after);
    }

    std::uint32_t addPod(const ArgoTemplate& callee, const std::string& path, const ArgoValues& values, const ArgoTasks& after) {
        const std::string name = names_.take(path);
        DraftTask task{name, callee.name, {}, {}, {}};
        if (!callee.written) absent_.add(name);
        spend(workflow_.addRequests(callee.written, values, task, unread_) / 8);
        // "20" or "2m", which is minutes.
        std::string pause = workflow_.filled(callee.written["suspend"]["duration"].text(), values);
        if (pause.ends_with('m')) pause += "in";
        if (const Result<double> seconds = parseQuantity(pause, Dimension::time); seconds && !pause.empty())
            task.runtime = *seconds;
        const std::uint32_t number = draft_.addTask(task);
        for (const std::uint32_t before : after) draft_.addEdge(before, number);
        return number;
    }

    ArgoTasks runSteps(const Scope& scope, ArgoTasks after) {
        for (const TreeValue& group : scope.caller.written["steps"].items()) {
            ArgoTasks ends;
            for (const TreeValue& step : group.isList() ? group.items() : std::vector{group}) runStep(scope, step, after, ends);
            keepEachOnce(ends);
            if (!ends.empty()) after = std::move(ends);
        }
        return after;
    }

    // The dependencies of each task of the DAG.
    std::vector<ArgoTasks> parentsOf(const std::vector<TreeValue>& steps) {
        TextTable names;
        for (const TreeValue& step : steps)
            if (const std::size_t before = names.size(); names.number(step["name"].text()) != before)
                refuse(step, Message("two tasks are called %1", {shown(step["name"].text())}));
        std::vector<ArgoTasks> parents(steps.size());
        for (std::size_t i = 0; i < steps.size(); ++i) {
            std::vector<std::string_view> operands = operandsOfDepends(steps[i]["depends"].text());
            for (const TreeValue& name : steps[i]["dependencies"].items()) operands.push_back(name.text());
            bool conditional = steps[i]["depends"].text().find('!') != std::string_view::npos;
            for (const std::string_view operand : operands) {
                const std::string_view name = operand.substr(0, operand.find('.'));
                conditional = conditional || (name != operand && !operand.ends_with("Succeeded"));
                parents[i].push_back(names.find(name));
                if (parents[i].back() == TextTable::kNone) refuse(steps[i], Message("no task is called %1", {shown(name)}));
            }
            if (conditional && !steps[i]["when"]) conditional_.add(steps[i]["name"].text());
            spend(1 + operands.size());
        }
        return parents;
    }

    // With a target, only the tasks that it names run, and those they depend on (executeDAG in workflow/controller/dag.go).
    std::vector<TreeValue> targetedSteps(const Scope& scope) {
        const TreeValue dag = scope.caller.written["dag"];
        std::vector<TreeValue> steps = dag["tasks"].items();
        const std::string target = workflow_.filled(dag["target"].text(), scope.values);
        std::vector<std::string_view> names;
        splitWords(target, names);
        if (names.empty() || !spend(names.size() * steps.size())) return steps;
        if (target.find("{{") != std::string::npos) {
            conditional_.add(scope.caller.name);
            return steps;
        }
        ArgoTasks open;
        for (const std::string_view name : names) {
            const auto step = ranges::find(steps, name, [](const TreeValue& each) { return each["name"].text(); });
            if (step == steps.end()) refuse(dag["target"], Message("no task is called %1", {shown(name)}));
            open.push_back(static_cast<std::uint32_t>(step - steps.begin()));
        }
        CaseTally counted = conditional_;  // conditions count when the tasks that remain are read again
        const std::vector<ArgoTasks> parents = parentsOf(steps);
        conditional_ = std::move(counted);
        if (draft_.failed()) return {};
        std::vector<bool> needed(steps.size());
        for (std::size_t next = 0; next < open.size(); ++next) {
            const std::uint32_t i = open[next];
            if (!needed[i]) open.insert(open.end(), parents[i].begin(), parents[i].end());
            needed[i] = true;
        }
        std::vector<TreeValue> kept;
        for (std::size_t i = 0; i < steps.size(); ++i)
            if (needed[i]) kept.push_back(steps[i]);
        return kept;
    }

    ArgoTasks runDag(const Scope& scope, const ArgoTasks& after) {
        const std::vector<TreeValue> steps = targetedSteps(scope);
        const std::vector<ArgoTasks> parents = parentsOf(steps);
        if (draft_.failed()) return {};
        std::vector<ArgoTasks> children(steps.size()), endsOf(steps.size());
        std::vector<std::size_t> waiting(steps.size());
        ArgoTasks ready, ends;
        for (std::uint32_t i = 0; i < steps.size(); ++i) {
            for (const std::uint32_t parent : parents[i]) children[parent].push_back(i);
            waiting[i] = parents[i].size();
            if (parents[i].empty()) ready.push_back(i);
        }
        for (std::size_t next = 0; next < ready.size(); ++next) {
            const std::uint32_t i = ready[next];
            ArgoTasks before = parents[i].empty() ? after : ArgoTasks();
            for (const std::uint32_t parent : parents[i])
                if (spend(endsOf[parent].size())) before.insert(before.end(), endsOf[parent].begin(), endsOf[parent].end());
            keepEachOnce(before);
            runStep(scope, steps[i], before, endsOf[i]);
            if (children[i].empty()) ends.insert(ends.end(), endsOf[i].begin(), endsOf[i].end());
            for (const std::uint32_t child : children[i])
                if (--waiting[child] == 0) ready.push_back(child);
        }
        if (const auto stuck = ranges::find_if(waiting, [](std::size_t count) { return count > 0; }); stuck != waiting.end()) {
            const TreeValue step = steps[static_cast<std::size_t>(stuck - waiting.begin())];
            refuse(step, Message("not a DAG: task %1 waits for a cycle", {shown(step["name"].text())}));
        }
        keepEachOnce(ends);
        return steps.empty() ? after : ends;
    }

    // Appends the tasks with which the step ends.
    void runStep(const Scope& scope, TreeValue step, const ArgoTasks& after, ArgoTasks& ends) {
        const std::string path = (scope.path.empty() ? "" : scope.path + ".") + std::string(step["name"].text());
        const ArgoTemplate callee = workflow_.calledBy(step, scope.caller.owner);
        if (!callee.written && !step["templateRef"] && callee.name.find("{{") == std::string::npos)
            return refuse(step, Message("no template is called %1", {shown(callee.name)}));
        if (step["when"]) conditional_.add(path);
        const auto runOnce = [&](const std::string& name, const ArgoValues& values) {
            const ArgoTasks last = runExitHandler(step["onExit"], step["hooks"], {scope.caller, name, values},
                                                  run(callee, name, valuesOf(callee, step, values), after));
            ends.insert(ends.end(), last.begin(), last.end());
        };
        const std::optional<std::vector<ArgoValues>> items = itemsOf(step, scope.values, path);
        if (!items) return runOnce(path, scope.values);
        if (items->empty() && spend(after.size())) ends.insert(ends.end(), after.begin(), after.end());
        ArgoValues values = scope.values;
        for (std::size_t i = 0; i < items->size() && !draft_.failed(); ++i) {
            for (const auto& [tag, value] : (*items)[i]) values[tag] = value;
            const auto item = (*items)[i].find("item");
            runOnce(path + "(" + std::to_string(i) + (item == (*items)[i].end() ? "" : ":" + item->second.substr(0, 60)) + ")",
                    values);
        }
    }

    std::vector<ArgoValues> listedItems(TreeValue list) {
        std::vector<ArgoValues> items;
        for (const TreeValue& item : list.items()) {
            if (!spend(kEffortOfArgoCall)) break;
            ArgoValues& values = items.emplace_back();
            if (!item.isMap()) values.emplace("item", item.text());
            for (const TreeValue& member : item.items()) values.emplace("item." + std::string(member.key()), member.text());
        }
        return items;
    }

    // Returns nothing for a step that is no loop, or one whose items are not known before the run.
    std::optional<std::vector<ArgoValues>> itemsOf(TreeValue step, const ArgoValues& values, const std::string& path) {
        if (step["withItems"].isList()) return listedItems(step["withItems"]);
        if (step["withParam"]) {
            const std::string text = workflow_.filled(step["withParam"].text(), values);
            if (!spend(text.size())) return std::nullopt;
            const Result<DocumentTree> list = DocumentTree::read(text, draft_.limits());
            if (list && list->firstDocument().isList()) return listedItems(list->firstDocument());
        } else if (const TreeValue sequence = step["withSequence"]) {
            const auto number = [&](const char* key) {
                return finiteNumber(workflow_.filled(sequence[key].text(), values)).value_or(RecordedRun::kUnknown);
            };
            const double start = sequence["start"] ? number("start") : 0, end = number("end");
            const double count = sequence["count"] ? number("count") : std::abs(end - start) + 1;
            if (std::isfinite(count + start)) {
                std::vector<ArgoValues> items;
                for (std::size_t i = 0; static_cast<double>(i) < count && i <= draft_.limits().tasks && spend(kEffortOfArgoCall);
                     ++i)
                    items.push_back({{"item", formatNumber(start + static_cast<double>(i) * (end < start ? -1 : 1), 15)}});
                return items;
            }
        }
        if (step["withParam"] || step["withSequence"]) dynamic_.add(path);
        return std::nullopt;
    }

    const ArgoWorkflow& workflow_;
    WorkloadDraft& draft_;
    UniqueNames names_;
    std::vector<std::string> calling_;
    std::uint64_t effort_ = 0;
    CaseTally conditional_, dynamic_, absent_, recursive_, hooks_, unread_;
};

}  // namespace

Status expandArgoSpec(const ArgoWorkflow& workflow, WorkloadDraft& draft) { return ArgoExpander(workflow, draft).expand(); }

}  // namespace loom
