#include "core/features/schedulers/script_calls.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/lua/lua_sandbox.h"
#include "core/features/lua/lua_tokens.h"
#include "core/io/archive/input_file.h"
#include "core/io/text/lines.h"
#include "core/io/text/plain_text.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

constexpr ScriptCalls kScriptCalls[] = {
    {"", "declaration", "scheduler"},
    {"", "task, node", "place can_place enqueue"},
    {"", "task, cost", "preempt"},
    {"", "time", "wake_at"},
    {"tasks", "", "topological running"},
    {"tasks", "task",
     "name kind work memory cores parents children inputs outputs ranks release priority parts min_parts parts_per_node on apart "
     "together near whole_nodes save_every deadline requested user queue gpus node since served done reject"},
    {"tasks", "keys", "by"},
    {"nodes", "", "any_free allowance"},
    {"nodes", "node", "name speed cores up free_cores free_memory memory gpus free_gpus queued price startup"},
    {"nodes", "node, seconds", "lease_cost"},
    {"nodes", "node, load", "power"},
    {"nodes", "node, from, to", "carbon"},
    {"nodes", "task", "fitting"},
    {"nodes", "task, node", "room"},
    {"estimate", "task", "mean_compute"},
    {"estimate", "task, node", "compute"},
    {"estimate", "task, node, parts", "with_parts"},
    {"estimate", "parent, child", "mean_transfer"},
    {"estimate", "parent, child, from, to", "transfer"},
    {"data", "data", "bytes"},
    {"data", "data, node", "on"},
    {"data", "task, node", "missing fetch"},
    {"schedule", "task", "finish"},
    {"schedule", "task, node", "when ready place"},
    {"schedule", "task, node, time", "place_at"},
    {"schedule", "nodes, order", "evaluate"},
};

const ScriptCalls* findScriptCall(std::string_view table, std::string_view name) {
    std::vector<std::string_view> names;
    for (const ScriptCalls& calls : kScriptCalls) {
        if (calls.table != table) continue;
        splitWords(calls.names, names);
        if (ranges::count(names, name) > 0) return &calls;
    }
    return nullptr;
}

class ScriptCallReader {
public:
    explicit ScriptCallReader(std::string_view source) : tokens_(luaSourceTokens(source)) {
        for (std::size_t at = 0; at < tokens_.size(); ++at) {
            if (tokens_[at].kind != LuaSourceToken::Kind::name || is(at - 1, ":")) continue;
            const bool isField = is(at - 1, ".");
            if (is(at - (isField ? 3 : 1), "function") || (isField ? is(at + 1, "=") : !is(at + 1, "(")))
                own_.emplace(tableOf(at), tokens_[at].text);
        }
    }

    [[nodiscard]] const std::vector<LuaSourceToken>& tokens() const { return tokens_; }

    // What is wrong with the call whose function this token names; empty if nothing is, or if it names none of ours.
    [[nodiscard]] Message faultAt(std::size_t at) const {
        if (!is(at + 1, "(") || is(at - 1, ":") || (is(at - 1, ".") && is(at - 3, "."))) return {};
        const std::string_view table = tableOf(at), name = tokens_[at].text;
        const ScriptCalls* calls = findScriptCall(table, name);
        if (calls == nullptr || own_.contains({table, name})) return {};
        const std::string call = (table.empty() ? "" : std::string(table) + ".") + std::string(name);
        const std::string form = call + "(" + std::string(calls->arguments) + ")";
        std::vector<std::string_view> taken;
        if (!calls->arguments.empty()) splitFields(calls->arguments, ',', taken);
        const std::vector<std::string_view> given = argumentsAt(at + 1);
        if (given.size() > taken.size())
            return Message(
                "%1 takes %2 %plural{argument|arguments}2 and ignores the rest%select{|; schedule.place_at(task, node, time) "
                "fixes a start}3",
                {form, taken.size(), call == "schedule.place"});
        for (std::size_t i = 0; i < given.size(); ++i) {
            if ((taken[i] == "task" && given[i] == "node") || (taken[i] == "node" && (given[i] == "task" || given[i] == "job")))
                return Message("argument %1 of %2 is the variable '%3'", {i + 1, form, given[i]});
            if (taken[i] == "load" && finiteNumber(given[i]).value_or(0) > 1)
                return Message("the load of %1 is a share from 0 to 1, so %2 counts as 1", {form, given[i]});
        }
        return {};
    }

    [[nodiscard]] bool definesUnusedReplan(std::size_t at) const {
        return is(at, "replan") && is(at - 1, "function") && !is(at - 2, "local") &&
               ranges::count(tokens_, std::string_view("replans"), &LuaSourceToken::text) == 0;
    }

private:
    // An index before the first token wraps around, and so lies beyond the last.
    [[nodiscard]] bool is(std::size_t at, std::string_view text) const { return at < tokens_.size() && tokens_[at].text == text; }
    [[nodiscard]] std::string_view tableOf(std::size_t at) const {
        return is(at - 1, ".") ? tokens_[at - 2].text : std::string_view();
    }

    // Each argument that is one token as its text, and others as an empty one.
    [[nodiscard]] std::vector<std::string_view> argumentsAt(std::size_t open) const {
        std::vector<std::string_view> arguments;
        const std::size_t close = tokens_[open].partner;
        for (std::size_t first = open + 1, at = first; at <= close && close > open + 1;
             at = std::max(at, tokens_[at].partner) + 1) {
            if (at < close && !is(at, ",")) continue;
            arguments.push_back(at == first + 1 ? tokens_[first].text : std::string_view());
            first = at + 1;
        }
        return arguments;
    }

    std::vector<LuaSourceToken> tokens_;
    std::set<std::pair<std::string_view, std::string_view>> own_;  // tables and names that may be the script's own
};

}  // namespace

std::span<const ScriptCalls> schedulerScriptCalls() { return kScriptCalls; }

Messages warningsOfScriptCalls(const std::string& name, std::string_view source) {
    constexpr std::size_t kMostWarnings = 10;
    // As Lua reads files: a first line with '#' names an interpreter.
    if (source.starts_with('#')) source.remove_prefix(std::min(source.find('\n'), source.size()));
    if (!isAcceptedByLua(source)) return {};
    Messages warnings;
    const ScriptCallReader reader(source);
    for (std::size_t at = 0; at < reader.tokens().size() && warnings.size() < kMostWarnings; ++at) {
        const Message fault = reader.definesUnusedReplan(at)
                                  ? Message("replan() is never called without scheduler{replans = true}")
                                  : reader.faultAt(at);
        if (fault.empty()) continue;
        const std::string_view before(source.data(), reader.tokens()[at].text.data());
        warnings.push_back(Message(kWarningOfScript, {name, ranges::count(before, '\n') + 1, fault}));
    }
    return warnings;
}

Messages warningsOfScheduler(const Spec& scheduler, const std::string& baseFolder) {
    if (!namesLuaScript(scheduler)) return {};
    const std::filesystem::path path = std::filesystem::path(baseFolder) / scheduler.name;
    Result<std::string> text = readInputFile(path.string(), LuaSandbox::kMostText);
    if (text) text = plainText(std::move(*text));
    return text ? warningsOfScriptCalls(path.filename().string(), *text) : Messages();
}

}  // namespace loom
