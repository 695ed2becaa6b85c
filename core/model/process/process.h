// The interface of a program's processes. A process receives messages, timers and inputs, and responds through its context. It
// uses no clock, thread or socket, so the same code runs in simulation, in real time and in tests.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "core/base/id.h"
#include "core/base/message.h"
#include "core/base/rng.h"
#include "core/base/time.h"

namespace loom {

class MessageLog;

// The payload of messages, inputs and disk writes. Plain 64-bit words can be recorded, hashed, stored and sent unchanged.
using Words = std::span<const std::uint64_t>;

// Identifies a timer or a disk write, uniquely within a run. 0 means none.
using WaitId = std::uint64_t;

struct ProcessMessage {
    ProcessId from;
    std::uint16_t kind = 0;  // index into ProgramLabels::messages
    Words words;             // valid during the call
};

// One action that a process requested during a call. The payloads of all requests share one array.
struct Request {
    enum class Kind : std::uint8_t { wait, cancel, save, send, spend, enter, set, setItem, show, role };
    Kind kind = Kind::wait;
    std::uint16_t what = 0;                      // send: kind of message; set: which value; setItem: which list
    std::uint32_t subject = 0;                   // send: receiver; enter: state; setItem: index; show: length of the name
    std::uint64_t value = 0;                     // wait, cancel, save: WaitId; enter: detail; set, setItem: value
    Time time = Time::zero();                    // wait: delay; save: cost; spend: work
    double bytes = 0;                            // send: size on the wire
    std::uint32_t firstWord = 0, wordCount = 0;  // save, send, show, role: the payload's range
};
struct Requests {
    std::vector<Request> list;
    std::vector<std::uint64_t> words;
    Message failure = {};  // set if the process ends the run
    [[nodiscard]] Words wordsOf(const Request& request) const {
        return Words(words).subspan(request.firstWord, request.wordCount);
    }
    void clear() {
        list.clear();
        words.clear();
    }
};

// The data that a process has written to disk, in order. It survives crashes.
class StableStorage {
public:
    [[nodiscard]] std::size_t size() const { return ends_.size(); }
    [[nodiscard]] Words operator[](std::size_t i) const {
        const std::size_t begin = i == 0 ? 0 : ends_[i - 1];
        return Words(words_).subspan(begin, ends_[i] - begin);
    }
    void append(Words words) {
        words_.insert(words_.end(), words.begin(), words.end());
        ends_.push_back(words_.size());
    }
    // Discards everything saved so far, when a snapshot replaces it.
    void clear() {
        words_.clear();
        ends_.clear();
    }

private:
    std::vector<std::uint64_t> words_;
    std::vector<std::size_t> ends_;
};

// A process's only access to the outside. It refers to state that the host owns.
class ProcessContext {
public:
    // Pass this value to setItem() to truncate the list before `index`.
    static constexpr std::uint32_t kCut = 0xFFFFFFFFu;

    // `lastWait` is shared by all processes of a run.
    ProcessContext(Time now, ProcessId self, RandomStream& rng, StableStorage& disk, WaitId& lastWait, Requests& requests,
                   MessageLog* drawn = nullptr)
        : now_(now), self_(self), rng_(&rng), disk_(&disk), lastWait_(&lastWait), requests_(&requests), drawn_(drawn) {}

    [[nodiscard]] Time now() const { return now_; }
    [[nodiscard]] ProcessId self() const { return self_; }
    RandomStream& rng() { return *rng_; }
    // The data on disk, including what was written before a crash.
    [[nodiscard]] const StableStorage& stored() const { return *disk_; }
    // For writes that are durable at once.
    StableStorage& disk() { return *disk_; }

    // elapsed() follows after `delay`, unless cancelled or the node goes down.
    WaitId after(Time delay) { return push(Request{Request::Kind::wait, 0, 0, ++*lastWait_, delay}); }
    void cancel(WaitId wait) {
        if (wait != 0) push(Request{Request::Kind::cancel, 0, 0, wait});
    }
    // Writes `words` to disk; elapsed() follows after `cost`, and from then on they outlive a crash. Writes end in the order
    // they were asked for. With `replaces` they take the place of all that was stored.
    WaitId save(Words words, Time cost, bool replaces = false) {
        return push(withWords(Request{Request::Kind::save, static_cast<std::uint16_t>(replaces), 0, ++*lastWait_, cost}, words));
    }
    // `bytes`: size on the wire. Small messages take the latency of their route and bytes / bandwidth; from 64 KiB on they
    // compete for links as transfers do.
    void send(ProcessId to, std::uint16_t kind, Words words, double bytes) {
        push(withWords(Request{Request::Kind::send, kind, to.value, 0, Time::zero(), bytes}, words));
    }
    // Delays the call's later requests by `work`; incoming events wait meanwhile. A process with cores (ProgramInstance::cores)
    // waits for them first, and is slowed down with its node.
    void spend(Time work) {
        if (work > Time::zero()) push(Request{Request::Kind::spend, 0, 0, 0, work});
    }

    // These write to the trace. States, values and lists are numbered as in ProgramLabels.
    void enter(std::uint32_t state, std::uint32_t detail = 0) { push(Request{Request::Kind::enter, 0, state, detail}); }
    void set(std::uint16_t value, std::uint64_t to) { push(Request{Request::Kind::set, value, 0, to}); }
    // Sets the item and truncates the list after it. With the value kCut, truncates before `index`.
    void setItem(std::uint16_t list, std::uint32_t index, std::uint32_t value) {
        push(Request{Request::Kind::setItem, list, index, value});
    }

    // For JSON programs, whose names the host numbers as they appear. json_body.h has sendBody().
    void show(std::string_view name, std::string_view json);
    void role(std::string_view name);
    // MessageLog::drawn of the run, which may be null.
    [[nodiscard]] MessageLog* drawn() const { return drawn_; }
    // Ends the run as failed.
    void fail(const Message& why) { requests_->failure = why; }

private:
    WaitId push(Request request) {
        requests_->list.push_back(request);
        return request.value;
    }
    Request withWords(Request request, Words words) {
        request.firstWord = static_cast<std::uint32_t>(requests_->words.size());
        request.wordCount = static_cast<std::uint32_t>(words.size());
        requests_->words.insert(requests_->words.end(), words.begin(), words.end());
        return request;
    }

    Time now_;
    ProcessId self_;
    RandomStream* rng_;
    StableStorage* disk_;
    WaitId* lastWait_;
    Requests* requests_;
    MessageLog* drawn_;
};

struct Countdown {
    Time begin, due = Time::never();  // never(): no timer runs
    friend bool operator==(const Countdown&, const Countdown&) = default;
};

// A process from its start to its crash. Every repair of its node creates a new object, so only saved data survives.
class Process {
public:
    virtual ~Process() = default;
    virtual void start(ProcessContext& context) = 0;
    virtual void hear(const ProcessMessage& letter, ProcessContext& context) = 0;
    virtual void elapsed(WaitId wait, ProcessContext& context) = 0;
    // Handles an input from the scenario or the user.
    virtual void asked(Words, ProcessContext&) {}
    // Whether the process has nothing left to do; always true for servers. A run without a time limit ends when all have
    // finished.
    [[nodiscard]] virtual bool finished() const { return true; }
    // Whether the run fails if its node goes down for good now.
    [[nodiscard]] virtual bool isNeeded() const { return !finished(); }
    // Units of work done since the process started. They distinguish progress from a livelock.
    [[nodiscard]] virtual std::uint64_t done() const { return 0; }
    // The timeout that pictures show, for a process that postpones one without setting a new timer. By default they show the
    // timer that is due first.
    [[nodiscard]] virtual Countdown countdown() const { return {}; }
};

}  // namespace loom
