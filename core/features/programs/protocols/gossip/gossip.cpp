#include "core/features/programs/protocols/gossip/gossip.h"

#include "core/base/unused_params.h"

namespace loom {
namespace {

Status checkGossipParameters(const Population& /*population*/, const ProgramInstance& instance) {
    if (instance.count < 2) return failure("gossip needs two members or more");
    const std::int64_t start = instance.params.has("start") ? static_cast<std::int64_t>(instance.params.number("start")) : 0;
    if (start >= static_cast<std::int64_t>(instance.count))
        return failure("start=%1 names no member; they are counted from 0 to %2", {start, instance.count - 1});
    const std::string& mode = instance.params.text("mode");
    if (instance.params.text("stop") != "never" && mode != "push" && mode != "pull")
        return failure("a rumour stops in mode push or pull only");
    return Done{};
}

Messages unusedGossipParams(const ProgramInstance& instance) {
    const Params& params = instance.params;
    Messages warnings;
    if (params.text("stop") == "never") warnOfUnusedParams(params, {"k"}, "stop", warnings);
    if (params.text("mode") != "average") warnOfUnusedParams(params, {"rounds"}, "mode=average", warnings);
    return warnings;
}

}  // namespace

Program gossipProgram() {
    Program program;
    const auto choice = [](const char* name, const char* absent, std::vector<std::string> words, const char* help) {
        return ParamDef{name, ParamType::choice, absent, help, 0, 0, std::move(words), Dimension::number};
    };
    program.entry = {
        "gossip",
        "gossip (epidemic) protocol: spreads an update in rounds, with optional rumour mongering, or computes an average",
        "Demers et al., PODC 1987; averaging: Jelasity, Montresor, Babaoglu, ACM TOCS 23(3), 2005",
        {
            choice("mode", "push", {"push", "pull", "push-pull", "average"},
                   "push: informed members tell others; pull: everybody asks; push-pull: both; average: pairs meet and halve "
                   "their difference"),
            {"fanout",
             ParamType::integer,
             "1",
             "fan-out: members that each one contacts per round",
             1,
             1000,
             {},
             Dimension::number},
            {"round", ParamType::quantity, "1 s", "time from one round to the next, in s", 1e-6, 1e6, {}, Dimension::time},
            {"jitter",
             ParamType::quantity,
             "0",
             "every member begins each round later by a random part of this, in s",
             0,
             1e6,
             {},
             Dimension::time},
            choice("stop", "never", {"never", "counter", "coin"},
                   "when an informed member stops: never; counter: after k useless contacts in a row; coin: after each with "
                   "probability 1 / k"),
            {"k", ParamType::integer, "2", "useless contacts until a member falls silent", 1, 1000, {}, Dimension::number},
            {"start",
             ParamType::number,
             "",
             "the member that knows first, counted from 0; not given: member 0, or nobody where inputs tell the news",
             0,
             1e9,
             {},
             Dimension::number},
            {"rounds", ParamType::integer, "20", "average: rounds that each member runs", 1, 1e9, {}, Dimension::number},
            {"bytes", ParamType::quantity, "100", "size of a message, in B", 0, 1e12, {}, Dimension::bytes},
        }};
    program.defaults.nodes = 100;
    program.words.states = {{"uninformed", Tone::quiet}, {"informed", Tone::strong}, {"silent", Tone::active}};
    program.words.detail = "round";
    program.words.figures = {{"mean", Text(), MeasureUnit::number, Better::neither},
                             {"deviation", Text(), MeasureUnit::number, Better::less},
                             {"rounds", Text(), MeasureUnit::number, Better::less},
                             {"time to the last", Text(), MeasureUnit::seconds, Better::less},
                             {"never told", Text(), MeasureUnit::number, Better::less},
                             {"news a member", Text(), MeasureUnit::number, Better::less},
                             {"messages a member", Text(), MeasureUnit::number, Better::less}};
    program.words.values = {"estimate, millionths"};
    program.words.messages = {{"news", Tone::strong},
                              {"question", Tone::quiet},
                              {"known already", Tone::answer},
                              {"value", Tone::strong},
                              {"difference", Tone::answer}};
    program.pictures = {{"round", DrawnVariable::As::stamp}};
    program.ends = true;
    program.make = gossip::makeMember;
    program.figures = gossip::makeFigures;
    program.laws = gossip::laws;
    program.check = checkGossipParameters;
    program.warnings = unusedGossipParams;
    return program;
}

}  // namespace loom
