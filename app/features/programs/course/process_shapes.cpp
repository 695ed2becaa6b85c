#include "app/features/programs/course/process_shapes.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "app/common/picture/cluster_frame.h"
#include "app/common/picture/fault_request.h"
#include "app/features/programs/course/program_words.h"
#include "app/features/programs/course/set_shapes.h"
#include "core/base/ranges.h"
#include "core/model/process/json_body.h"

namespace loom::picture {

namespace {

constexpr std::ptrdiff_t kMaxOnRim = 4;

const Program& programAt(const ClusterFrame& frame, ProcessId process) {
    return *frame.run.scenario->population->programOf(process).program;
}

}  // namespace

ProcessShapes::ProcessShapes(const Run& run, const Population& population)
    : run_(run),
      history_(population.processes.size(), *run.trace),
      drawn_(run, history_),
      messages_(population, *run.trace),
      onNode_(run.scenario->platform->nodeCount()),
      timers_(population.processes.size()) {
    for (const bool fixtures : {false, true})
        for (std::size_t p = 0; p < population.processes.size(); ++p)
            if (const Program* program = population.programOf(ProcessId(p)).program;
                program != nullptr && program->isFixture == fixtures)
                onNode_[population.processes[p].node.index()].emplace_back(p);
}

void ProcessShapes::update(std::size_t records) {
    if (records > 0) {
        history_.update(records);
        messages_.update(records);
    }
    drawn_.update();
    if (const TimerLog* log = run_.messages ? run_.messages->timers.get() : nullptr)
        for (; timersRead_ < log->size(); ++timersRead_)
            timers_[(*log)[timersRead_].process.index()].push_back(static_cast<std::uint32_t>(timersRead_));
}

Countdown ProcessShapes::countdownOf(ProcessId process, Time time) const {
    const std::vector<std::uint32_t>& entries = timers_[process.index()];
    const auto after =
        ranges::upper_bound(entries, time, {}, [&](std::uint32_t entry) { return (*run_.messages->timers)[entry].time; });
    return after == entries.begin() ? Countdown() : (*run_.messages->timers)[*(after - 1)].countdown;
}

std::vector<MessagePath> ProcessShapes::messagesSince(Time time, std::size_t position) const {
    constexpr std::size_t kMaxFound = 20'000, kLookBack = 5'000;
    std::vector<MessagePath> all;
    if (position == 0) return all;
    const std::size_t first = std::clamp(run_.trace->upperBound(time), position - std::min(position, kLookBack), position - 1);
    const Time now = (*run_.trace)[position - 1].time;
    for (const MessagePaths::Group group : {MessagePaths::Group::shown, MessagePaths::Group::hidden}) {
        std::vector<MessagePath> found;
        messages_.find(group, first, position, kMaxFound, found);
        ranges::erase_if(found, [&](const MessagePath& path) {
            return messages_.sendRecord(path.number) >= position || (path.lost ? path.ended < time : path.ended <= now);
        });
        std::sort(found.begin(), found.end(), [](const MessagePath& a, const MessagePath& b) {
            return std::tie(a.number, a.ended) < std::tie(b.number, b.ended);
        });
        all.insert(all.end(), found.begin(), found.end());
    }
    return all;
}

std::vector<MessagePath> ProcessShapes::droppedSingly(Time before) const {
    const std::vector<MessageFault>& rules = run_.scenario->file.failures.messages;
    if (rules.empty() || !losesOneMessage(rules.back()) || rules.back().at >= before) return {};
    const Time at = rules.back().at;
    std::vector<MessagePath> dropped = messagesSince(at - Time::fromNanoseconds(1), run_.trace->upperBound(at));
    ranges::erase_if(dropped, [&](const MessagePath& path) { return path.reason != Reason::dropped || path.sent != at; });
    return dropped;
}

// The role, and then the variables in the order in which the program has named them.
std::vector<std::string> ProcessShapes::wordsOf(const ClusterFrame& frame, ProcessId process) const {
    constexpr std::size_t kMaxWords = 8, kMaxValueBytes = 40;
    const Program& program = programAt(frame, process);
    const ProgramLabels& labels = labelsOf(program, frame.run.messages.get());
    const ProcessHistory::State state = history_.stateAt(process, frame.replay.position());
    const auto named = [&](const std::string& name) {
        return frame.out.say(programWord(*run_.scenario->population, program, name, frame.out.aliases()));
    };
    std::vector<std::string> words;
    if (!state.up) return words;
    if (state.state < labels.states.size()) words.push_back(named(labels.states[state.state].name));
    if (!labels.detail.empty() && state.detail != 0) words.push_back(named(labels.detail) + ' ' + std::to_string(state.detail));
    // After its main value, a program in C++ records codes for its checker, such as sets of members.
    const std::size_t values = program.json ? labels.values.size() : std::min<std::size_t>(1, labels.values.size());
    for (std::size_t v = 0; v < values && words.size() < kMaxWords; ++v)
        if (const auto value = history_.valueAt(process, static_cast<std::uint16_t>(v), frame.replay.position()))
            if (const std::string text = valueText(program, frame.run.messages.get(), *value); text.size() <= kMaxValueBytes)
                words.push_back(named(labels.values[v]) + ' ' + text);
    return words;
}

// The share of its next timer that is left.
double ProcessShapes::timeLeft(const ClusterFrame& frame, ProcessId process) const {
    const Countdown timer = countdownOf(process, frame.now());
    return timer.due.isNever() ? 0 : 1 - frame.shareOf(timer.begin, timer.due);
}

void ProcessShapes::drawTimerArc(const ClusterFrame& frame, ProcessId process, const Rect& disc) const {
    const double left = timeLeft(frame, process), width = std::min(0.28 * frame.line(), disc.w / 14);
    if (left > 0) frame.out.line(arcAround(disc.centre(), disc.w / 2 + width, 0, left), {Ink::muted, width}, {process});
}

Fill ProcessShapes::fillOfProcess(const ClusterFrame& frame, ProcessId process) const {
    const std::vector<ProgramLabel>& states = labelsOf(programAt(frame, process), frame.run.messages.get()).states;
    const ProcessHistory::State state = history_.stateAt(process, frame.replay.position());
    const Tone tone = state.up && state.state < states.size() ? states[state.state].tone : Tone::quiet;
    return {tone == Tone::quiet ? Ink::panel : inkOfTone(tone)};
}

Fill ProcessShapes::fillOf(const ClusterFrame& frame, NodeId node) const {
    const std::vector<ProcessId>& processes = onNode_[node.index()];
    return processes.empty() ? Fill{Ink::panel} : fillOfProcess(frame, processes.front());
}

Rect ProcessShapes::boxOfProcess(const ClusterFrame& frame, ProcessId process) const {
    const NodeId node = frame.run.scenario->population->processes[process.index()].node;
    const Rect& disc = frame.layout.box(node.value);
    const std::vector<ProcessId>& all = onNode_[node.index()];
    const std::ptrdiff_t place = ranges::find(all, process) - all.begin();
    if (!frame.layout.request().isRing || place == 0 || place > kMaxOnRim) return disc;
    const Point inward = frame.layout.request().area.centre() - disc.centre();
    const double angle = std::atan2(inward.y, inward.x) + (place % 2 == 0 ? -1 : 1) * (place > 2 ? 0.8 : 1.35);
    return Rect::around(disc.centre() + Point{std::cos(angle), std::sin(angle)} * (0.72 * disc.w), 0.3 * disc.w, 0.3 * disc.w);
}

void ProcessShapes::drawDisc(const ClusterFrame& frame, NodeId node) const {
    Drawing& out = frame.out;
    const Rect& disc = frame.layout.box(node.value);
    const std::vector<ProcessId>& processes = onNode_[node.index()];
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
    const std::string name = out.nameOf(frame.platform().node(node).name);
    if (const Rect top = room.takeTop(frame.line()); !out.text(top, name, {Ink::none, 0.5, true, fill}))
        out.label(top.centre(), name, fill);
    for (const std::string& word : words) out.text(room.takeTop(frame.line()), word, {Ink::none, 0.5, false, fill});
    if (runs) drawTimerArc(frame, processes.front(), disc);
    for (std::ptrdiff_t i = 1; i < std::ssize(processes) && i <= kMaxOnRim; ++i) {
        const Rect box = boxOfProcess(frame, processes[i]);
        const Population& population = *frame.run.scenario->population;
        const std::string& address = population.processes[processes[i].index()].address;
        out.box(box, {Ink::ground}, {Ink::edge}, box.w, {processes[i]});
        const std::string& raw = address.empty() ? population.programOf(processes[i]).name : address;
        if (const std::string told = out.nameOf(raw); !out.text(box, told, {Ink::text, 0.5}) && told != raw) {
            // A long name stands above or beneath its circle, if possible on the side away from the node.
            const Point away{0, std::copysign(box.h / 2 + 0.65 * frame.line(), box.centre().y - disc.centre().y)};
            for (const double side : {1.0, -1.0, 0.0})
                if (out.label(box.centre() + away * side, told, {Ink::ground}, {processes[i]})) break;
        }
    }
}

void ProcessShapes::drawProcessRow(const ClusterFrame& frame, ProcessId process, const Rect& row) const {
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

void ProcessShapes::drawRows(const ClusterFrame& frame, NodeId node, Rect& room, double needed) const {
    for (const ProcessId process : onNode_[node.index()])
        if (room.h > needed) drawProcessRow(frame, process, room.takeTop(std::min(room.h, 1.35 * frame.line())));
}

void ProcessShapes::drawSets(const ClusterFrame& frame) const { drawNodeSets(frame, drawn_); }

// Its path is empty if it stays within one box.
Packet ProcessShapes::packetOfMessage(const ClusterFrame& frame, const MessagePath& message,
                                      const std::vector<Path>& partitions) const {
    const Population& population = *frame.run.scenario->population;
    if (!message.from.valid()) return {};
    const Rect a = boxOfProcess(frame, message.from), b = boxOfProcess(frame, message.to);
    if (a == b) return {};
    Packet packet = frame.layout.request().isRing ? Packet{{edgeOf(a, b.centre(), true), edgeOf(b, a.centre(), true)}}
                                                  : packetBetween(frame, population.processes[message.from.index()].node,
                                                                  population.processes[message.to.index()].node, message.sent);
    if (message.lost && message.reason != Reason::processIsDown && !packet.isBlocked) stopShort(packet, partitions);
    if (!message.ended.isNever()) packet.share = frame.shareOf(message.sent, message.ended);
    packet.isLost = message.lost && message.ended <= frame.now();
    packet.target = {MessageKey(message.number)};
    const ProgramLabel* word = messageWord(population, message.from, message.to, message.kind, frame.run.messages.get());
    if (word == nullptr) return packet;
    packet.ink = inkOfMessage(population, message, *word);
    packet.label = programWord(population, programAt(frame, message.from), word->name, frame.out.aliases());
    if (packet.isLost) packet.label = Message("%1 lost", {packet.label});
    return packet;
}

std::size_t ProcessShapes::addPackets(const ClusterFrame& frame, const std::vector<Path>& partitions,
                                      std::vector<Packet>& packets) const {
    constexpr double kSecondsOfCross = 0.5;  // of playback
    const Time since = frame.pace.after(frame.now(), -kSecondsOfCross);
    std::vector<MessagePath> messages = messagesSince(since, frame.replay.position());
    for (const MessagePath& message : droppedSingly(since)) messages.push_back(message);
    std::size_t leftOut = 0;
    for (const MessagePath& message : messages) {
        if (packets.size() >= kMaxPackets)
            ++leftOut;
        else if (Packet packet = packetOfMessage(frame, message, partitions); !packet.path.empty())
            packets.push_back(std::move(packet));
    }
    return leftOut;
}

}  // namespace loom::picture
