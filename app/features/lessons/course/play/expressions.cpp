#include "app/features/lessons/course/play/expressions.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "app/features/lessons/course/play/lesson_laws.h"
#include "core/base/function.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/io/text/lines.h"
#include "core/results/measures/measures.h"
#include "core/scenario/variation.h"
#include "sim/features/lessons/lua_expression.h"

namespace loom {

namespace {

using Evaluated = Result<ExpressionValue>;
using ExpressionArguments = std::span<const ExpressionValue>;

constexpr std::size_t kMaxSuggested = 1000;  // limit on the names searched for a suggestion

ExpressionValue objectValue(ExpressionObject object) { return std::make_shared<const ExpressionObject>(std::move(object)); }

ExpressionValue functionOfName(const std::string& example, const Function<Evaluated(const std::string&)>& body) {
    return objectValue({{}, [=](ExpressionArguments arguments) -> Evaluated {
                            const auto* name = arguments.size() == 1 ? std::get_if<std::string>(arguments.data()) : nullptr;
                            return name != nullptr ? body(*name)
                                                   : failure("the function takes one name in quotes, as in %1", {example});
                        }});
}

// A run under the name that the expression gave it. Copied into the objects that Lua holds.
struct RunInScope {
    const ExpressionScope* scope = nullptr;
    LessonRunPtr made{};
    std::string name{};

    [[nodiscard]] ExpressionValue number(const std::string& what, const LessonMeasure& measure) const {
        return scope->read ? scope->read(name, what, measure) : measure.value;
    }

    // A crash that is planned for after the run's end counts, too.
    [[nodiscard]] Evaluated crashed(const std::string& node) const {
        const Platform& platform = *made->run->scenario->platform;
        const NodeId id = platform.find(node);
        if (id == NodeId::none()) {
            std::vector<std::string> known;
            for (std::uint32_t i = 0; i < std::min(platform.nodeCount(), kMaxSuggested); ++i)
                known.push_back(platform.node(NodeId(i)).name);
            return failure(unknownWord(Message("node"), node, known));
        }
        Time first = Time::never();
        for (const NodeCrash& crash : made->run->scenario->file.failures.crashes)
            if (crash.node == node) first = std::min(first, crash.at);
        const Trace& trace = *made->run->trace;
        for (std::size_t i = 0; i < trace.size() && trace[i].time < first; ++i)
            if (trace[i].kind == RecordKind::nodeDown && trace[i].node() == id) first = trace[i].time;
        return number("crashed(\"" + node + "\")", {first.isNever() ? 0 : first.seconds(), "s"});
    }

    [[nodiscard]] Evaluated task(const std::string& taskName) const {
        const Result<TaskId> id = lessonTask(*made->run, taskName);
        if (!id) return id.error();
        const Trace& trace = *made->run->trace;
        std::optional<Record> begin, end;
        for (std::size_t i = trace.size(); i-- > 0 && !begin;) {
            const Record& record = trace[i];
            if (record.task() != *id) continue;
            if (!end && record.kind == RecordKind::computeEnd) end = record;
            if (end && record.kind == RecordKind::computeBegin && record.extra == end->extra) begin = record;
        }
        if (!begin) return failure("the task %1 does not finish in %2", {shown(taskName), shown(name)});
        return objectValue({[*this, begin, end, taskName](const std::string& key) -> Evaluated {
            if (key == "node") return ExpressionValue(made->run->scenario->platform->node(end->node()).name);
            if (key != "start" && key != "finish")
                return failure(unknownWord(Message("property of a task"), key, {"start", "finish", "node"}));
            return number("task(\"" + taskName + "\")." + key, {(key == "start" ? begin : end)->time.seconds(), "s"});
        }});
    }

    [[nodiscard]] Evaluated setting(const std::string& path) const {
        const Result<std::string> text = ScenarioVariation(made->setup.file).valueAt(path);
        if (!text) return failure(text.error().message());
        if (*text == "null") return ExpressionValue();
        if (*text == "true" || *text == "false") return ExpressionValue(*text == "true");
        if (const std::optional<double> plain = finiteNumber(*text)) return ExpressionValue(*plain);
        for (const Dimension dimension :
             {Dimension::number, Dimension::time, Dimension::bytes, Dimension::bandwidth, Dimension::work, Dimension::speed})
            if (const Result<double> value = parseQuantity(*text, dimension))
                return number("setting(\"" + path + "\")", {*value,
                                                            dimension == Dimension::time    ? "s"
                                                            : dimension == Dimension::bytes ? "B"
                                                                                            : "",
                                                            true});
        return ExpressionValue(*text);
    }

    [[nodiscard]] Evaluated measure(const std::string& key) const {
        if (const auto found = made->measures.find(key); found != made->measures.end()) return number(key, found->second);
        std::vector<std::string> known{"scheduler", "finished", "crashed", "task", "setting", "watched", "selected"}, owners;
        for (const auto& each : made->measures) {
            const std::string& full = each.first;
            if (full.starts_with(key + "."))
                return objectValue({[*this, key](const std::string& inner) { return measure(key + "." + inner); }});
            if (full.ends_with("." + key)) owners.push_back(full);
            known.push_back(key.find('.') == std::string::npos ? full.substr(full.rfind('.') + 1) : full);
        }
        if (owners.size() == 1) return measure(owners[0]);
        if (owners.size() > 1) return failure("%1 is ambiguous; write %2 or %3", {shown(key), owners[0], owners[1]});
        const Result<MeasureValue> value = RunMeasures(*made->run).value(key);
        if (value && made->setup.repeat > 1) return failure("%1 has no mean over the seeds of %2", {shown(key), shown(name)});
        if (value) return number(key, lessonMeasure(*value));
        return value.error().cause.is(kUnknownWord) ? failure(unknownWord(Message("metric"), key, known)) : value.error();
    }

    [[nodiscard]] Evaluated member(const std::string& key) const {
        if (key == "watched" || key == "selected") {
            if (name != "shown") return failure("only 'shown' has %1", {shown(key)});
            return key == "watched" ? ExpressionValue(scope->shown->watched) : ExpressionValue(scope->shown->selected);
        }
        if (made == nullptr || made->run == nullptr) return failure("the run %1 has not been made yet", {shown(name)});
        if (key == "scheduler") return ExpressionValue(made->run->scenario->file.scheduler.name);
        if (key == "finished") return ExpressionValue(made->failure.empty() && made->run->complete());
        if (key == "crashed")
            return functionOfName("crashed(\"n0\")", [*this](const std::string& node) { return crashed(node); });
        if (key == "task") return functionOfName("task(\"T1\")", [*this](const std::string& id) { return task(id); });
        if (key == "setting")
            return functionOfName("setting(\"platform.nodes\")", [*this](const std::string& path) { return setting(path); });
        return measure(key);
    }
};

Evaluated lawValue(ExpressionArguments arguments, const ExpressionScope& scope) {
    const auto* id = arguments.empty() ? nullptr : std::get_if<std::string>(arguments.data());
    std::vector<double> numbers;
    for (const ExpressionValue& argument : arguments)
        if (const auto* number = std::get_if<double>(&argument)) numbers.push_back(*number);
    if (id == nullptr || numbers.size() + 1 != arguments.size())
        return failure("law takes a name in quotes and numbers, as in law(\"mm1\", 0.95, 1)");
    const Result<LessonMeasure> value = computeLaw(*id, numbers);
    if (!value) return value.error();
    return RunInScope{&scope}.number(*id, *value);
}

Evaluated globalValue(const std::string& name, const ExpressionScope& scope) {
    const auto found = scope.runs->find(name);
    if (name == "shown" && scope.shown == nullptr) return failure("'shown' has a meaning only after 'until:' and 'figure:'");
    if (name == "shown" || found != scope.runs->end()) {
        const RunInScope run{&scope, name == "shown" ? scope.shown->run : found->second, name};
        return objectValue({[run](const std::string& key) { return run.member(key); }});
    }
    if (name == "law") return objectValue({{}, [&scope](ExpressionArguments arguments) { return lawValue(arguments, scope); }});
    for (const char* function : {"abs", "min", "max", "ceil", "floor", "sqrt", "log", "exp"})
        if (name == function) return failure("%1 is written math.%2", {shown(name), name});
    std::vector<std::string> known;
    if (scope.shown != nullptr) known.emplace_back("shown");
    for (auto run = scope.runs->begin(); run != scope.runs->end() && known.size() < kMaxSuggested; ++run)
        known.push_back(run->first);
    return failure(unknownWord(Message("run"), name, known));
}

Evaluated evaluateIn(const std::string& code, const ExpressionScope& scope) {
    return evaluateLua(code, {[&](const std::string& name) { return globalValue(name, scope); }});
}

// Infers the power of `unit` in the value from how the value grows when all metrics of that unit grow. They grow so far that
// added constants vanish, and by slightly different factors so that no difference is 0. None if it cannot be told.
std::optional<double> powerOfUnit(const std::string& code, const ExpressionScope& scope, const std::string& unit) {
    constexpr int kBits = 40;
    double size[2] = {};
    for (int i = 0; i < 2; ++i) {
        int reads = 0;
        const auto grown = [&](const std::string&, const std::string&, const LessonMeasure& measure) {
            return measure.unit == unit ? std::ldexp(std::sqrt(++reads + 1.5), kBits * (i + 1)) : measure.value;
        };
        const Evaluated value = evaluateIn(code, {scope.runs, scope.shown, grown});
        if (value && std::holds_alternative<double>(*value)) size[i] = std::fabs(std::get<double>(*value));
        if (!std::isnormal(size[i])) return {};
    }
    return std::round(4 * std::log2(size[1] / size[0]) / kBits) / 4;
}

std::string unitOfExpression(const std::string& code, const ExpressionScope& scope, const std::set<std::string>& read) {
    std::map<std::string, double> powers;
    for (const char* unit : {"s", "B"})
        if (const double power = read.contains(unit) ? powerOfUnit(code, scope, unit).value_or(0) : 0; power != 0)
            powers[unit] = power;
    if (powers.size() == 1 && powers.begin()->second == 1) return powers.begin()->first;
    return powers.empty() && read.contains("%") && code.find_first_of("*/") == std::string::npos ? "%" : "";
}

std::size_t nameEnd(std::string_view code, std::size_t at) {
    return std::min(code.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_", at), code.size());
}

// The offset after the quoted string that begins at `at`, or after that byte if none begins there.
std::size_t quotationEnd(std::string_view code, std::size_t at) {
    if (code[at] != '"' && code[at] != '\'') return at + 1;
    std::size_t end = at + 1;
    while (end < code.size() && code[end] != code[at]) end += code[end] == '\\' ? 2 : 1;
    return std::min(end + 1, code.size());
}

}  // namespace

Result<bool> conditionHolds(const std::string& code, const ExpressionScope& scope) {
    const Evaluated value = evaluateIn(code, scope);
    if (!value) return value.error();
    if (const auto* truth = std::get_if<bool>(&*value)) return *truth;
    return failure("%1 is not a condition: it must compare something, and be true or false", {shown(code)});
}

Result<LessonMeasure> numberOf(const std::string& code, const LessonRuns& runs, const ShownLessonRun* inWindow) {
    std::set<std::string> units;
    const auto noted = [&](const std::string&, const std::string&, const LessonMeasure& measure) {
        units.insert(measure.unit);
        return measure.value;
    };
    const Evaluated value = evaluateIn(code, {&runs, inWindow, noted});
    if (!value) return value.error();
    const auto* number = std::get_if<double>(&*value);
    if (number == nullptr) return failure("%1 is not a number", {shown(code)});
    if (!std::isfinite(*number)) return failure("%1 has no finite value", {shown(code)});
    return LessonMeasure{*number, unitOfExpression(code, {&runs, inWindow}, units)};
}

std::vector<NameUse> namesIn(std::string_view code) {
    std::vector<NameUse> uses;
    for (std::size_t at = 0; at < code.size();) {
        const std::size_t end = nameEnd(code, at);
        const bool member = code.substr(0, at).ends_with('.') && !code.substr(0, at).ends_with("..");
        if (end > at && code[at] > '9' && !member) {
            uses.push_back({std::string(code.substr(at, end - at))});
            if (code.substr(end).starts_with('.')) uses.back().member = code.substr(end + 1, nameEnd(code, end + 1) - end - 1);
        }
        at = end > at ? end : quotationEnd(code, at);
    }
    return uses;
}

bool differsByComputer(std::string_view code, const LessonRuns& runs) {
    const std::vector<NameUse> uses = namesIn(code);
    return ranges::any_of(uses, [&](const NameUse& use) {
        const auto run = runs.find(use.name);
        return run != runs.end() && run->second->setup.real && use.member != "right" && use.member != "wrong" &&
               use.member != "setting";
    });
}

std::string withoutBlanks(std::string_view code) {
    std::string dense;
    for (std::size_t at = 0; at < code.size(); at = quotationEnd(code, at))
        if (code[at] != ' ' && code[at] != '\t') dense += code.substr(at, quotationEnd(code, at) - at);
    return dense;
}

Result<TaskId> lessonTask(const Run& run, const std::string& name) {
    const TaskGraph& graph = *run.scenario->graph;
    if (const std::optional<TaskId> task = graph.find(name)) return *task;
    std::vector<std::string> known;
    for (std::uint32_t i = 0; i < std::min(graph.taskCount(), kMaxSuggested); ++i) known.emplace_back(graph.name(TaskId(i)));
    if (known.size() > 8 && nearestWord(name, known).empty())
        return failure("unknown task %1; the first is %2", {shown(name), shown(known[0])});
    return failure(unknownWord(Message("task"), name, known));
}

}  // namespace loom
