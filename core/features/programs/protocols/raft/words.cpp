#include "core/features/programs/protocols/raft/words.h"

namespace loom::raft {

namespace {

std::vector<ProgramLabel> messageWords() {
    return {{"append", Tone::strong},   {"appended", Tone::answer},       {"request vote", Tone::trouble},
            {"voted", Tone::active},    {"pre-vote", Tone::trouble},      {"pre-voted", Tone::active},
            {"heartbeat", Tone::quiet}, {"heartbeat seen", Tone::answer}, {"snapshot", Tone::strong},
            {"request", Tone::active},  {"answer", Tone::answer}};
}

}  // namespace

ProgramLabels serverLabels() {
    ProgramLabels words;
    words.states = {{"follower", Tone::quiet},
                    {"candidate", Tone::trouble},
                    {"pre-candidate", Tone::active},
                    {"leader", Tone::strong},
                    {"learner", Tone::quiet}};
    words.detail = "term";
    words.figures = {{"elections", Text(), MeasureUnit::number, Better::less},
                     {"time without a leader", Text(), MeasureUnit::seconds, Better::less},
                     {"split votes", Text(), MeasureUnit::share, Better::less},
                     {"election time", Text(), MeasureUnit::seconds, Better::less},
                     {"median commit latency", Text(), MeasureUnit::seconds, Better::less},
                     {"99 % commit latency", Text(), MeasureUnit::seconds, Better::less},
                     {"messages a command", Text(), MeasureUnit::number, Better::less},
                     {"commands committed", Text(), MeasureUnit::number, Better::more}};
    words.values = {"commit", "vote", "first index", "leader", "voters", "outgoing voters", "learners", "last read"};
    words.lists = {"terms", "commands"};
    words.messages = messageWords();
    return words;
}

ProgramLabels clientLabels() {
    ProgramLabels words;
    words.states = {{"busy", Tone::active}, {"done", Tone::quiet}};
    words.detail = "answered";
    words.figures = {{"commands answered", Text(), MeasureUnit::number, Better::more},
                     {"median latency", Text(), MeasureUnit::seconds, Better::less},
                     {"99 % latency", Text(), MeasureUnit::seconds, Better::less},
                     {"requests a command", Text(), MeasureUnit::number, Better::less}};
    words.values = {"answered after, ns"};
    words.messages = messageWords();
    return words;
}

}  // namespace loom::raft
