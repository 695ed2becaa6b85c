#include "core/features/programs/results/cause_events.h"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/features/programs/protocols/clients/client_plan.h"
#include "core/features/programs/protocols/clients/clients.h"
#include "core/features/programs/results/client_conflict.h"
#include "core/model/process/happens_before.h"
#include "core/model/process/json_body.h"
#include "core/model/process/message_paths.h"

namespace loom {

namespace {

// In the order in which they get rows.
enum CauseRank : std::uint8_t {
    conflictCause,
    retryCause,
    valueCause,
    outageCause,
    lastWordCause,
    delayCause,
    forgottenCause,
    recoveryCause,
    roleCause,
    typeCause,
    lossCause,
    messageCause,
    clientCause,
    quietCause,
    causeRanks
};
constexpr std::size_t kRowsOfRank[causeRanks]{6, 6,  8, 5, 3, 4, 3,
                                              4, 10, 5, 2, 6, 4, 0};  // of kMaxCauseRows, before any rank gets more

class CauseFinder {
public:
    CauseFinder(const Run& run, std::size_t last)
        : run_(run),
          population_(*run.scenario->population),
          causality_(causalityOf(*run.trace, population_.processes.size(), last)) {
        if (const ProcessId at = processOfRecord((*run.trace)[last]); at.valid() && isClients(population_.programOf(at))) {
            conflict_ = clientConflictAt(run, population_.programOf(at), last);
            clientsStart_ = ClientPlan(population_, population_.programOf(at)).start;
            isStalled_ = (*run.trace)[last].kind == RecordKind::messageSent;
        }
        isObserved_ = isObserver(processOfRecord((*run.trace)[last]));
        for (std::size_t i = 0; i <= last; ++i) read(i, (*run.trace)[i]);
        if (isStalled_) promoteMistakenAnswers(last);
        if (isStalled_) ranks_[conflictCause].push_back({last, Text("sent")});
        if ((*run.trace)[last].kind == RecordKind::valueSet) ranks_[conflictCause].push_back({last, Text("shown", "event")});
    }

    CauseEvents choose(std::size_t most) {
        promoteLastOfEachType();
        promoteLastLoss();
        for (const std::vector<CauseEvent>& rank : ranks_) result_.total += rank.size();
        // The requests to a stalled cluster are all alike.
        if (std::vector<CauseEvent>& asked = ranks_[clientCause]; isStalled_ && asked.size() > kRowsOfRank[clientCause])
            asked.erase(asked.begin(), asked.end() - static_cast<std::ptrdiff_t>(kRowsOfRank[clientCause]));
        // Where the way of the values is known, other messages only distract.
        const std::size_t used = !ranks_[valueCause].empty() && result_.total > kMaxCauseRows ? lossCause : causeRanks;
        std::reverse(ranks_[valueCause].begin(), ranks_[valueCause].end());  // of these, the earliest tell most
        for (const bool isLimited : {true, false})
            for (std::size_t rank = 0; rank < used; ++rank)
                for (std::size_t left = isLimited ? (kRowsOfRank[rank] * most + kMaxCauseRows - 1) / kMaxCauseRows : most;
                     left > 0 && !ranks_[rank].empty() && result_.chosen.size() < most; --left, ranks_[rank].pop_back())
                    result_.chosen.push_back(ranks_[rank].back());
        stableSort(result_.chosen, [](const CauseEvent& a, const CauseEvent& b) { return a.record < b.record; });
        return result_;
    }

private:
    // All the messages with one sender, receiver and content. Positions are those of records.
    struct Request {
        Time firstSent = {};
        std::size_t lastSent = 0, lastEnd = 0;  // the latter is an arrival or a loss, or 0
        bool isAnswered = false;
    };
    struct LateAnswer {
        std::size_t arrival = 0;
        Time asked = {};  // when its request was first sent
    };
    using Route = std::array<std::uint32_t, 3>;  // the sender, receiver and kind of a request
    struct Exchanges {
        std::map<std::pair<Route, std::string>, Request> requests;
        std::map<Route, std::vector<LateAnswer>> lateAnswers;  // they or their requests were late; in the order of their arrival
    };

    [[nodiscard]] bool isObserver(ProcessId process) const {
        return process.valid() && population_.programOf(process).name == "observer";
    }

    // A rare type, such as the transfer of a state, would else be crowded out by the frequent ones. The rarest get rows first.
    void promoteLastOfEachType() {
        std::map<std::uint16_t, std::pair<std::size_t, CauseEvent>> types;  // how many there are, and the last
        for (const CauseEvent& event : ranks_[messageCause]) {
            auto& [count, last] = types[messages_[(*run_.trace)[event.record].subject].kind];
            ++count;
            last = event;
        }
        std::vector<std::pair<std::size_t, CauseEvent>> sorted;
        sorted.reserve(types.size());
        for (const auto& [kind, type] : types) sorted.push_back(type);
        stableSort(sorted, [](const auto& a, const auto& b) { return a.first > b.first; });
        // A type that ends before the clients begin belongs to the setting up.
        for (const auto& [count, last] : sorted)
            if ((*run_.trace)[last.record].time >= clientsStart_) promote(last, typeCause);
    }

    // Losses may be the only fault of a run, so one of them gets a row.
    void promoteLastLoss() {
        const auto isLoss = [&](const CauseEvent& each) { return (*run_.trace)[each.record].kind == RecordKind::messageLost; };
        for (const CauseRank rank : {conflictCause, retryCause, valueCause})
            if (ranges::any_of(ranks_[rank], isLoss)) return;
        const std::vector<CauseEvent>& losses = ranks_[lossCause];
        if (const auto last = std::find_if(losses.rbegin(), losses.rend(), isLoss); last != losses.rend())
            promote(CauseEvent(*last), retryCause);
    }

    void promote(const CauseEvent& event, CauseRank rank) {
        for (std::size_t lower = rank + 1U; lower < causeRanks; ++lower)
            ranges::erase_if(ranks_[lower], [&](const CauseEvent& each) { return each.record == event.record; });
        for (std::size_t higher = 0; higher <= rank; ++higher)
            if (ranges::count(ranks_[higher], event.record, &CauseEvent::record) > 0) return;
        ranks_[rank].push_back(event);
    }

    // An answer is what a process sends back at the moment when a message arrives.
    [[nodiscard]] Exchanges exchangesUntil(std::size_t last) const {
        Exchanges made;
        std::map<std::uint32_t, decltype(made.requests)::iterator> sent;  // by the number of a message
        std::map<std::uint32_t, std::uint32_t> answered;                  // the number of the request, by that of its answer
        std::optional<Record> arrival;
        for (std::size_t i = 0; i <= last; ++i) {
            const Record record = (*run_.trace)[i];
            if (record.kind == RecordKind::messageSent && record.a != Record::kNone) {
                const Route route{record.a, record.b, record.extra};
                sent[record.subject] = made.requests.try_emplace({route, contentOf(record)}, Request{record.time}).first;
                sent[record.subject]->second.lastSent = i;
                if (!arrival || arrival->time != record.time || arrival->a != record.b || arrival->b != record.a) continue;
                answered[record.subject] = arrival->subject;
                sent[arrival->subject]->second.isAnswered = true;
            }
            const bool arrives = record.kind == RecordKind::messageArrived;
            if ((!arrives && record.kind != RecordKind::messageLost) || !sent.contains(record.subject)) continue;
            sent[record.subject]->second.lastEnd = i;
            if (arrives) arrival = record;
            const auto request = answered.find(record.subject);
            if (arrives && request != answered.end() && (messages_[record.subject].isLate || messages_[request->second].isLate)) {
                const auto& [key, asked] = *sent[request->second];
                made.lateAnswers[key.first].push_back({i, asked.firstSent});
            }
        }
        return made;
    }

    // A process that stops repeating an unanswered request may have taken the late answer to an older one for it.
    void promoteMistakenAnswers(std::size_t last) {
        constexpr std::size_t kRequests = 3, kAnswersOfRequest = 3;
        Exchanges exchanges = exchangesUntil(last);
        std::map<std::size_t, std::vector<std::size_t>, std::greater<>> suspects;  // records, by the request's last sending
        for (const auto& [key, request] : exchanges.requests) {
            if (request.isAnswered) continue;
            const std::vector<LateAnswer>& answers = exchanges.lateAnswers[key.first];
            const auto next = ranges::lower_bound(answers, request.lastSent, {}, &LateAnswer::arrival);
            for (const LateAnswer& answer : std::span(next, answers.end()) | std::views::take(kAnswersOfRequest))
                if (answer.asked < request.firstSent) suspects[request.lastSent].push_back(answer.arrival);
            if (suspects.contains(request.lastSent) && request.lastEnd > 0) suspects[request.lastSent].push_back(request.lastEnd);
        }
        // The rows of a rank are taken from its end, so the earliest answer to the latest request is added last.
        std::vector<std::size_t> records;
        for (const auto& [sent, each] : suspects | std::views::take(kRequests))
            records.insert(records.end(), each.begin(), each.end());
        for (const std::size_t index : records | std::views::reverse) {
            const Record record = (*run_.trace)[index];
            promote({index, record.kind == RecordKind::messageLost ? Text("lost", "event")
                            : messages_[record.subject].isLate     ? Text("late", "event")
                                                                   : Text("received", "event")},
                    conflictCause);
        }
    }

    // A process may have forgotten its last news and what it has last told others. What it then hears again is news once more.
    void readCrash(NodeId node, Time time) {
        lastCrash_[node] = time;
        if (const auto said = lastSaid_.extract(node)) promote(said.mapped(), lastWordCause);
        for (auto& [key, channel] : channels_)
            if (population_.processes[key[1]].node == node) channel = {.lastRepeat = channel.lastRepeat};
        for (const CauseEvent& event : std::exchange(lastNews_[node], {})) promote(event, forgottenCause);
    }

    void read(std::size_t index, const Record& record) {
        const auto addIf = [&](RecordKind kind, CauseRank rank, const Text& what) {
            if (record.kind == kind) ranks_[rank].push_back({index, what});
        };
        addIf(RecordKind::nodeDown, outageCause, Text("crash", "event"));
        addIf(RecordKind::nodeUp, recoveryCause, Text("restart", "event"));
        addIf(RecordKind::nodePaused, outageCause, Text("paused", "event"));
        addIf(RecordKind::nodeResumed, recoveryCause, Text("resumed", "event"));
        addIf(RecordKind::partitionBegin, outageCause, Text("partition", "event"));
        addIf(RecordKind::partitionEnd, recoveryCause, Text("healed", "event"));
        if (record.time > Time::zero() && !isObserver(processOfRecord(record)))
            addIf(RecordKind::stateEntered, roleCause, Text("role", "event"));
        if (record.kind == RecordKind::nodeDown) readCrash(NodeId(record.subject), record.time);
        if (record.kind == RecordKind::messageArrived || record.kind == RecordKind::messageLost) readMessage(index, record);
        if (record.kind != RecordKind::messageSent) return;
        messages_.resize(std::max<std::size_t>(messages_.size(), record.subject + 1));
        messages_[record.subject] = {.kind = record.extra, .sent = record.time};
    }

    // Whether a fault that ends has held the message back. A lasting delay is the network's usual latency. Jitter holds every
    // message back, so it counts only if a later one has overtaken it.
    [[nodiscard]] bool isLate(Time sent, Time arrived, bool isOvertaken) const {
        return ranges::any_of(run_.scenario->file.failures.messages, [&](const MessageFault& fault) {
            return (fault.delay > 0 || (fault.jitter > 0 && isOvertaken)) && fault.duration != Time::never() &&
                   sent >= fault.at && sent - fault.at < fault.duration && arrived - sent >= Time::fromSeconds(fault.delay);
        });
    }

    // Without the ids, which differ even between messages that say the same.
    [[nodiscard]] std::string contentOf(const Record& record) const {
        if (run_.messages == nullptr) return std::to_string(record.subject);
        const Words words = (*run_.messages)[record.subject];
        std::string content;
        if (population_.programOf(ProcessId(record.b)).program->json)
            content = bodyText(words);
        else
            for (const std::uint64_t word : words) content += std::to_string(word) + ' ';
        for (const std::string_view id : {"\"msg_id\":", "\"in_reply_to\":"})
            if (const std::size_t at = content.find(id); at != std::string::npos)
                content.erase(at, content.find_first_of(",}", at) - at);
        return content;
    }

    // The content of the request that a message answers, which tells bare acknowledgements apart. Remembers requests.
    std::string requestOf(const Record& record, const std::string& content) {
        if (run_.messages == nullptr || !population_.programOf(ProcessId(record.b)).program->json) return {};
        const std::string body(bodyText((*run_.messages)[record.subject]));
        if (const std::string_view id = jsonMember(body, "msg_id"); !id.empty()) requests_[{record.a, std::string(id)}] = content;
        const auto request = requests_.find({record.b, std::string(jsonMember(body, "in_reply_to"))});
        return request != requests_.end() ? request->second : std::string();
    }

    // Whether the receiver takes a role on this arrival. An invariant compares roles, also where no message connects them.
    [[nodiscard]] bool changesRole(std::size_t arrival) const {
        const Trace& trace = *run_.trace;
        for (std::size_t i = arrival + 1; i < trace.size() && trace[i].time == trace[arrival].time; ++i) {
            if (trace[i].kind == RecordKind::messageArrived) break;
            if (trace[i].kind == RecordKind::stateEntered) return trace[i].subject == trace[arrival].b;
        }
        return false;
    }

    void readMessage(std::size_t index, const Record& record) {
        const ProcessId from(record.a), to(record.b);
        if (record.subject >= messages_.size()) return;                             // a saved run may have been changed
        if (!from.valid() && population_.programOf(to).program->isFixture) return;  // the client's request repeats it
        if (isObserver(from) || isObserver(to)) return;
        SentMessage& message = messages_[record.subject];
        const bool isLost = record.kind == RecordKind::messageLost, isCopy = !isLost && std::exchange(message.hasArrived, true);
        const CauseEvent event{index, isLost   ? Text("lost", "event")
                                      : isCopy ? Text("duplicate", "event")
                                               : Text("received", "event")};
        if (conflict_.messages.contains(record.subject)) return ranks_[conflictCause].push_back(event);
        // The rows of a rank are taken from its end, and a repeated update does more harm than a repeated read.
        if (const auto retry = conflict_.retries.find(record.subject); retry != conflict_.retries.end()) {
            ranks_[retryCause].insert(retry->second ? ranks_[retryCause].end() : ranks_[retryCause].begin(), event);
            return;
        }
        // A checker compares the operations of all clients, also where no message connects them.
        if (!from.valid() || population_.programOf(from).program->isFixture || population_.programOf(to).program->isFixture)
            return ranks_[isLost || isCopy ? lossCause : clientCause].push_back(event);
        Time& newest = newestSent_[{from, to}];
        if (!isLost) newest = std::max(newest, message.sent);
        const bool isHeld = !isLost && isLate(message.sent, record.time, message.sent < newest);
        message.isLate = message.isLate || isHeld;
        Channel& channel = channels_[{record.a, record.b, message.kind, isLost ? 1U : isHeld ? 3U : isCopy ? 2U : 0U}];
        const std::string content = contentOf(record);
        const bool repeats = !channel.contents.insert(content + requestOf(record, content)).second;
        // Of late messages that repeat themselves, the last is kept too, because it can undo the most.
        if (isHeld && repeats)
            result_.repeats += std::erase_if(ranks_[delayCause], [&, last = std::exchange(channel.lastRepeat, index)](
                                                                     const CauseEvent& each) { return each.record == last; });
        if (isHeld) return ranks_[delayCause].push_back({index, isCopy ? event.what : Text("late", "event")});
        if (!isLost && !repeats) {
            std::vector<CauseEvent>& news = lastNews_[population_.processes[to.index()].node];
            if (news.size() == 2) news.erase(news.begin());
            news.push_back(event);
        }
        const NodeId sender = population_.processes[from.index()].node;
        const bool outlivesSender = lastCrash_.contains(sender) && message.sent < lastCrash_[sender];
        if (!isLost && !repeats && !outlivesSender) lastSaid_[sender] = event;
        for (const auto& [value, since] : conflict_.values) {
            // The first retry of a message with the value is kept, because it may be carried out twice.
            const bool isNews = !repeats || (!isLost && channel.values.contains({value, false}));
            if (index > since && isNews && carriesValue(content, value) && channel.values.emplace(value, repeats).second)
                return ranks_[valueCause].push_back(event);
        }
        if (!isLost && !repeats && outlivesSender) return ranks_[lastWordCause].push_back(event);
        const bool turns = !isLost && changesRole(index);
        if (!isLost && !isStalled_ && !isObserved_ && causality_.of(record.subject) != CausalOrder::receivedBefore && !turns)
            return;
        const ProgramLabel* label = messageWord(population_, from, to, message.kind, run_.messages.get());
        const bool isQuiet = label != nullptr && label->tone == Tone::quiet;
        if (repeats && !turns)
            ++result_.repeats;
        else
            ranks_[isLost || isCopy ? lossCause : turns ? roleCause : isQuiet ? quietCause : messageCause].push_back(event);
    }

    struct SentMessage {
        std::uint16_t kind = 0;
        bool hasArrived = false, isLate = false;
        Time sent = {};
    };
    struct Channel {
        std::size_t lastRepeat = SIZE_MAX;                     // a record; only where the messages are late
        std::set<std::string> contents{};                      // since the receiver last crashed
        std::set<std::pair<std::string_view, bool>> values{};  // those that it has carried since then, and whether in a retry
    };

    const Run& run_;
    const Population& population_;
    Causality causality_;
    bool isStalled_ = false;   // the check failed at a request, whose causal past lacks what the servers did
    bool isObserved_ = false;  // it failed at an observer, of which the same holds
    ClientConflict conflict_;
    Time clientsStart_;                                           // zero unless the check failed at a client
    std::vector<SentMessage> messages_;                           // by number
    std::map<std::array<std::uint32_t, 4>, Channel> channels_;    // by sender, receiver, kind and fate
    std::map<std::pair<ProcessId, ProcessId>, Time> newestSent_;  // of the messages that have arrived, by sender and receiver
    std::map<NodeId, std::vector<CauseEvent>> lastNews_;          // the last arrivals there that were no repeats
    std::map<NodeId, CauseEvent> lastSaid_;                       // the last such arrival from there
    std::map<NodeId, Time> lastCrash_;
    std::map<std::pair<std::uint32_t, std::string>, std::string> requests_;  // their contents, by sender and id
    std::array<std::vector<CauseEvent>, causeRanks> ranks_;
    CauseEvents result_;
};

}  // namespace

CauseEvents causeEventsOf(const Run& run, std::size_t record, std::size_t most) { return CauseFinder(run, record).choose(most); }

std::optional<ProgramCheck> worstCheckOf(const Run& run) {
    const Trace& trace = *run.trace;
    // Without tasks, only an error of a program can fail the run.
    if (run.outcome == Outcome::failed && run.scenario->graph->taskCount() == 0 && !trace.empty()) {
        std::size_t last = trace.size() - 1;
        while (last > 0 && !processOfRecord(trace[last]).valid()) --last;
        if (trace[last].time != trace.end()) last = trace.size() - 1;  // the handler of a timer may have left no record
        return ProgramCheck{{}, Validity::invalid, {}, run.failure, last, trace.end()};
    }
    const std::vector<ProgramCheck> checks = checkPrograms(run);
    return checks.empty() ? std::nullopt : std::optional(checks.front());
}

}  // namespace loom
