// The processes of programs, with their role, their variables and their next timer.
#include <algorithm>
#include <numbers>

#include "app/common/picture/cluster_frame.h"
#include "core/base/ranges.h"
#include "core/model/process/json_body.h"

namespace loom::picture {

namespace {

constexpr std::ptrdiff_t kMaxOnRim = 4;

const Program& programAt(const ClusterFrame& frame, ProcessId process) {
    return *frame.run.scenario->population->programOf(process).program;
}

// The role, and then the variables in the order in which the program has named them.
std::vector<std::string> wordsOf(const ClusterFrame& frame, ProcessId process) {
    constexpr std::size_t kMaxWords = 8, kMaxValueBytes = 40;
    const Program& program = programAt(frame, process);
    const ProgramLabels& labels = labelsOf(program, frame.run.messages.get());
    const ProcessHistory::State state = frame.history.processes().stateAt(process, frame.replay.position());
    // The names in a user's program are code, and are not translated.
    const auto named = [&](const std::string& name) { return program.json ? name : frame.out.say(Message::ofRegistry(name)); };
    std::vector<std::string> words;
    if (!state.up) return words;
    if (state.state < labels.states.size()) words.push_back(named(labels.states[state.state].name));
    if (!labels.detail.empty() && state.detail != 0) words.push_back(named(labels.detail) + ' ' + std::to_string(state.detail));
    // After its main value, a program in C++ records codes for its checker, such as sets of members.
    const std::size_t values = program.json ? labels.values.size() : std::min<std::size_t>(1, labels.values.size());
    for (std::size_t v = 0; v < values && words.size() < kMaxWords; ++v)
        if (const auto value = frame.history.processes().valueAt(process, static_cast<std::uint16_t>(v), frame.replay.position()))
            if (const std::string text = valueText(program, frame.run.messages.get(), *value); text.size() <= kMaxValueBytes)
                words.push_back(named(labels.values[v]) + ' ' + text);
    return words;
}

// The share of its next timer that is left.
double timeLeft(const ClusterFrame& frame, ProcessId process) {
    const Countdown timer = frame.history.countdownOf(process, frame.now());
    return timer.due.isNever() ? 0 : 1 - frame.shareOf(timer.begin, timer.due);
}

void drawTimerArc(const ClusterFrame& frame, ProcessId process, const Rect& disc) {
    constexpr int kSteps = 40;
    const double left = timeLeft(frame, process), width = std::min(0.28 * frame.line(), disc.w / 14);
    Path arc;
    for (int step = 0; step <= kSteps && left > 0; ++step) {
        const double angle = 2 * std::numbers::pi * left * step / kSteps;
        arc.push_back(disc.centre() + Point{std::sin(angle), -std::cos(angle)} * (disc.w / 2 + width));
    }
    frame.out.line(std::move(arc), {Ink::muted, width}, {process});
}

}  // namespace

Fill fillOfTone(Tone tone) {
    return {tone == Tone::active    ? Ink::accent
            : tone == Tone::strong  ? Ink::done
            : tone == Tone::trouble ? Ink::ready
                                    : Ink::edge};
}

Fill fillOfProcess(const ClusterFrame& frame, ProcessId process) {
    const std::vector<ProgramLabel>& states = labelsOf(programAt(frame, process), frame.run.messages.get()).states;
    const ProcessHistory::State state = frame.history.processes().stateAt(process, frame.replay.position());
    const Tone tone = state.up && state.state < states.size() ? states[state.state].tone : Tone::quiet;
    return tone == Tone::quiet ? Fill{Ink::panel} : fillOfTone(tone);
}

Rect boxOfProcess(const ClusterFrame& frame, ProcessId process) {
    const NodeId node = frame.run.scenario->population->processes[process.index()].node;
    const Rect& disc = frame.layout.box(node.value);
    const std::vector<ProcessId>& all = frame.history.processesOn(node);
    const std::ptrdiff_t place = ranges::find(all, process) - all.begin();
    if (!frame.layout.request().isRing || place == 0 || place > kMaxOnRim) return disc;
    const Point inward = frame.layout.request().area.centre() - disc.centre();
    const double angle = std::atan2(inward.y, inward.x) + (place % 2 == 0 ? -1 : 1) * (place > 2 ? 0.8 : 1.35);
    return Rect::around(disc.centre() + Point{std::cos(angle), std::sin(angle)} * (0.72 * disc.w), 0.3 * disc.w, 0.3 * disc.w);
}

void drawDisc(const ClusterFrame& frame, NodeId node) {
    Drawing& out = frame.out;
    const Rect& disc = frame.layout.box(node.value);
    const std::vector<ProcessId>& processes = frame.history.processesOn(node);
    const bool isUp = frame.replay.nodes()[node.index()].up, runs = isUp && !processes.empty();
    const Fill fill = runs ? fillOfProcess(frame, processes.front()) : isUp ? Fill{Ink::panel} : Fill{Ink::failed, 0.12};
    out.box(disc, fill, isUp ? Stroke{Ink::edge} : Stroke{Ink::failed, 2, true}, disc.w,
            {processes.empty() ? Selection(node) : processes.front()});
    std::vector<std::string> words = runs ? wordsOf(frame, processes.front()) : std::vector<std::string>();
    if (!isUp) words = {out.say(Text("✕ down"))};
    if (frame.replay.nodes()[node.index()].speedFactor < 1) words.insert(words.begin(), out.say(troubleOf(frame, node)));
    ranges::erase_if(words, [&](const std::string& word) { return word.empty() || out.widthOf(word) > 0.94 * disc.w; });
    words.resize(std::min(words.size(), static_cast<std::size_t>(std::max(0.0, 0.76 * disc.h / frame.line() - 1))));
    // The last line is where the disc is narrowest.
    const auto height = [&] { return frame.line() * static_cast<double>(words.size() + 1); };
    while (words.size() > 1 && std::hypot(out.widthOf(words.back()), height() - 0.5 * frame.line()) > disc.w) words.pop_back();
    Rect room = Rect::around(disc.centre(), disc.w, height());
    out.text(room.takeTop(frame.line()), frame.platform().node(node).name, {Ink::none, 0.5, true, fill});
    for (const std::string& word : words) out.text(room.takeTop(frame.line()), word, {Ink::none, 0.5, false, fill});
    if (runs) drawTimerArc(frame, processes.front(), disc);
    for (std::ptrdiff_t i = 1; i < std::ssize(processes) && i <= kMaxOnRim; ++i) {
        const Rect box = boxOfProcess(frame, processes[i]);
        const Population& population = *frame.run.scenario->population;
        const std::string& address = population.processes[processes[i].index()].address;
        out.box(box, {Ink::ground}, {Ink::edge}, box.w, {processes[i]});
        out.text(box, address.empty() ? population.programOf(processes[i]).name : address, {Ink::text, 0.5});
    }
}

void drawProcessRow(const ClusterFrame& frame, ProcessId process, const Rect& row) {
    Fill fill = fillOfProcess(frame, process);
    if (fill.ink == Ink::panel) fill = {Ink::border, 0.3};
    const Rect bar = row.inset(1, row.h > 1.2 * frame.line() ? 1.5 : 0);
    frame.out.box(bar, fill, {}, 0, {process});
    frame.out.box({bar.x, bar.bottom() - 1, bar.w * timeLeft(frame, process), 2}, {Ink::muted});
    std::string text;
    for (const std::string& word : wordsOf(frame, process))
        if (std::string longer = text + (text.empty() ? "" : " · ") + word; frame.out.widthOf(longer) <= bar.w - 6)
            text = std::move(longer);
    frame.out.text(bar.inset(3, 0), text.empty() ? frame.run.scenario->population->programOf(process).name : text,
                   {Ink::none, 0, false, fill});
}

}  // namespace loom::picture
