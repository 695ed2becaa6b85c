// The client of one node. An open one begins its operations at their planned times, whether or not earlier ones were answered.
// In Maelstrom's style (client.clj) it stands for some clients that each wait for their reply.
#include <algorithm>
#include <deque>
#include <map>
#include <optional>

#include "core/features/programs/protocols/canonical_json.h"
#include "core/features/programs/protocols/clients/client_plan.h"
#include "core/features/programs/protocols/clients/kafka_client.h"
#include "core/features/programs/protocols/clients/key_pool.h"
#include "core/io/text/text_escape.h"
#include "core/model/process/json_body.h"

namespace loom {

namespace {

class WorkloadClient final : public Process {
public:
    WorkloadClient(const Population& population, const ProgramInstance& clients, std::size_t member)
        : plan_(population, clients), params_(clients.params), member_(member) {
        std::map<NodeId, std::size_t> clientOn;
        for (std::size_t i = 0; i < clients.count; ++i) clientOn[population.processes[clients.process(i).index()].node] = i;
        for (std::size_t i = 0; i < plan_.servers.count; ++i) {
            const ProcessId server = plan_.servers.process(i);
            const auto beside = clientOn.find(population.processes[server.index()].node);
            if ((beside != clientOn.end() ? beside->second : i % clients.count) != member) continue;
            ownServers_.push_back(server);
            if (beside != clientOn.end()) localServer_ = server;
        }
        if (member < plan_.concurrency) workers_ = (plan_.concurrency - member + clients.count - 1) / clients.count;
    }

    // The disk holds the seed of the times once for each start, so a restarted client continues its plan with new message ids.
    void start(ProcessContext& context) override {
        constexpr std::uint64_t kIdsPerStart = 10'000'000;
        for (std::size_t i = 0; i < context.stored().size(); ++i)
            if (context.stored()[i].size() == 1) lastId_ += kIdsPerStart;
        const std::uint64_t seed = lastId_ == 0 ? context.rng().next() : context.stored()[0][0];
        context.disk().append({&seed, 1});
        RandomStream draws(seed, Purpose::process, 0);
        // Maelstrom's clients take turns, less than two mean intervals apart (`stagger` in Jepsen's generator.clj).
        const double count = params_.count("count");
        while (workers_ > 0 && numberOf(times_.size()) <= params_.count("count")) {
            const double share =
                plan_.isMaelstrom ? (static_cast<double>(numberOf(times_.size())) - draws.uniform()) / count : draws.uniform();
            times_.push_back(plan_.start + Time::fromSeconds(share * plan_.duration));
        }
        std::sort(times_.begin(), times_.end());
        while (lastId_ > 0 && next_ < times_.size() && times_[next_] <= context.now()) ++next_;
        begun_ = next_;
        waitForNext(context);
        if (plan_.workload.name == "kafka") kafka_.emplace(plan_, context.stored());
        if (kafka_ && ownServers_.empty()) ownServers_.push_back(plan_.servers.process(0));
        if (plan_.workload.name != "broadcast") return;
        for (const ProcessId server : ownServers_)
            send({{{"topology"}, R"({"type":"topology","topology":)" + plan_.topology(), server}, kSetupRetries}, context);
    }

    void asked(Words words, ProcessContext& context) override {
        const Result<ClientRequest> request = plan_.request(bodyText(words));
        if (!request) return context.fail(request.error().cause);
        if (!params_.boolean("inputsWait")) return invoke(*request, 0, context);
        listed_.emplace_back(context.now(), *request);
        beginDue(context);
    }

    void elapsed(WaitId wait, ProcessContext& context) override {
        if (wait == nextWait_) return advance(context);
        auto timer = pending_.extract(wait);
        if (timer.empty()) return;
        Call& call = timer.mapped();
        waits_.erase(call.id);
        if (call.retries-- == 0) return beginDue(context);
        if (call.request.operation.isFinal) call.id = 0;  // each attempt is an operation of its own
        send(std::move(call), context);
    }

    void hear(const ProcessMessage& message, ProcessContext& context) override {
        if (reply_.read(bodyText(message.words), true) != JsonPicker::Outcome::whole) return;
        const JsonValue reply = reply_.value();
        const auto id = static_cast<std::uint64_t>(std::clamp(reply["in_reply_to"].number().value_or(0), 0.0, 0x1p53));
        const bool isError = reply["type"].text() == "error";
        if (auto release = isError ? decltype(releases_)::node_type() : releases_.extract(id))
            pending_.emplace(context.after(Time::fromSeconds(params_.number("hold"))), std::move(release.mapped()));
        const auto wait = waits_.find(id);
        if (wait == waits_.end()) return;
        const ClientOperation& operation = pending_.at(wait->second).request.operation;
        if (isError && operation.isFinal) return;
        const Call& call = pending_.at(wait->second);
        const double code =
            operation.function == "cas" && params_.count("retries") == call.retries ? reply["code"].number().value_or(0) : 0;
        if (call.number >= kFirstProbe && (!isError || code == kErrorMissingKey || code == kErrorPrecondition)) {
            std::erase(ownServers_, call.request.server);
            if (ownServers_.empty()) context.cancel(std::exchange(nextWait_, 0));
        }
        if (const auto value = reply["value"].whole()) lastSeen_[operation.key] = *value;
        if (kafka_ && !isError) followUp(call, message.words, context);
        context.cancel(wait->second);
        pending_.erase(wait->second);
        waits_.erase(wait);
        beginDue(context);
    }

    [[nodiscard]] bool finished() const override { return nextWait_ == 0 && pending_.empty(); }
    [[nodiscard]] bool isNeeded() const override { return false; }
    [[nodiscard]] std::uint64_t done() const override { return lastId_; }

private:
    static constexpr std::uint32_t kSetupRetries = 3;      // of the topology and the final reads
    static constexpr std::size_t kFirstProbe = 1'000'001;  // above the numbers of all random operations
    struct Call {
        ClientRequest request;
        std::uint32_t retries = 0;  // how often it may still be sent when its timer expires
        std::uint64_t id = 0;       // 0 before it is sent
        std::size_t number = 0;     // of a random operation
    };

    // The number of its i-th random operation, from 1.
    [[nodiscard]] std::size_t numberOf(std::size_t i) const {
        return i / workers_ * plan_.concurrency + i % workers_ * plan_.clients.count + member_ + 1;
    }
    [[nodiscard]] bool mayBegin() const {
        if (!plan_.isMaelstrom || pending_.empty()) return true;
        return pending_.size() < workers_ && pending_.begin()->second.request.operation.function != "topology";
    }

    void waitForNext(ProcessContext& context) {
        // The extra nanosecond lets the last listed operation arrive before the client has finished.
        const Time end = plan_.workload.hasFinalReads ? plan_.finalReads
                         : !plan_.probes.isNever()    ? plan_.probes
                                                      : plan_.lastOperation + Time::fromNanoseconds(1);
        nextWait_ = context.after((next_ < times_.size() ? times_[next_] : end) - context.now());
    }

    void advance(ProcessContext& context) {
        if (next_ < times_.size()) {
            ++next_;
            beginDue(context);
            return waitForNext(context);
        }
        nextWait_ = 0;
        beginDue(context);
        if (!plan_.probes.isNever()) probe(context);
    }

    // Sends updates at growing intervals. A server is left alone once one has succeeded, or was sent after the time to recover.
    void probe(ProcessContext& context) {
        const double recovery = params_.number("recovery"), spent = (context.now() - plan_.probes).seconds();
        // Simultaneous updates may abort each other every time, so late probes go one by one and at random times.
        const bool isLate = spent > recovery / 2;
        for (std::size_t left = std::min<std::size_t>(ownServers_.size(), isLate ? 1 : SIZE_MAX); left > 0 && mayBegin();
             --left) {
            const ProcessId server = ownServers_.front();
            ownServers_.erase(ownServers_.begin());
            if (params_.text("target") == "first" && server != plan_.servers.first) continue;
            if (spent < recovery) ownServers_.push_back(server);
            const std::size_t number = kFirstProbe + probes_++ * plan_.clients.count + member_;
            ClientRequest request = *plan_.request(randomOperation(number, context.rng()));
            request.server = server;
            invoke(std::move(request), number, context);
        }
        if (ownServers_.empty()) return;
        const double interval = std::min(recovery / 40 + spent / 2, recovery / 8);
        nextWait_ = context.after(Time::fromSeconds(isLate ? interval * context.rng().uniform(0.25, 1) : interval));
    }

    void beginDue(ProcessContext& context) {
        for (; !listed_.empty() && mayBegin(); listed_.pop_front())
            if (auto& [due, request] = listed_.front(); context.now() <= due + kMaxClientLag)
                invoke(std::move(request), 0, context);
        for (; begun_ < next_ && mayBegin(); ++begun_)
            if (!plan_.isMaelstrom || context.now() <= times_[begun_] + kMaxClientLag)
                invoke(*plan_.request(randomOperation(numberOf(begun_), context.rng())), numberOf(begun_), context);
        // Final polls wait for the last sends, which tell them what to ask for.
        while (nextWait_ == 0 && plan_.workload.hasFinalReads && finalReads_ < ownServers_.size() &&
               (pending_.empty() || (!plan_.isMaelstrom && !kafka_))) {
            ClientRequest read = *plan_.request(kafka_ ? kafka_->finalPoll() : "read");
            read.operation.isFinal = true;
            read.server = ownServers_[finalReads_++];
            send({std::move(read), kSetupRetries}, context);
        }
    }

    void followUp(const Call& call, Words reply, ProcessContext& context) {
        const auto [text, delay] = kafka_->hear(call.request.operation, call.number, canonicalBody(reply), context.disk());
        if (text.empty()) return;
        Call next{*plan_.request(text), (call.request.operation.isFinal ? kSetupRetries : params_.count("retries")) + 1};
        next.request.server = call.request.server;
        next.request.operation.isFinal = call.request.operation.isFinal;
        pending_.emplace(context.after(delay), std::move(next));
    }

    void invoke(ClientRequest request, std::size_t number, ProcessContext& context) {
        const std::string& target = params_.text("target");
        if (!request.server.valid() && target == "local") request.server = localServer_;
        if (!request.server.valid())
            request.server = plan_.servers.process(target == "first" ? 0 : context.rng().below(plan_.servers.count));
        if (request.operation.function == "acquire") {
            Call& release =
                releases_[lastId_ + 1] = {*plan_.request("release " + request.operation.argument), params_.count("retries") + 1};
            release.request.server = request.server;
        }
        send({std::move(request), params_.count("retries"), 0, number}, context);
    }

    void send(Call call, ProcessContext& context) {
        if (call.id == 0) call.id = ++lastId_;
        sendBody(context, call.request.server, call.request.body + ",\"msg_id\":" + std::to_string(call.id) + '}');
        const WaitId wait = waits_[call.id] = context.after(plan_.timeout);
        pending_.emplace(wait, std::move(call));
    }

    // `number` is unique among all clients, so a history shows which update a read saw.
    std::string randomOperation(std::size_t number, RandomStream& rng) {
        const RpcForm& update = plan_.workload.requests[0];
        if (kafka_) return kafka_->randomOperation(number, rng);
        // Maelstrom's sets begin with 0, which some programs take for a missing value (workload/broadcast.clj).
        if (plan_.isMaelstrom && number == 1 && (plan_.workload.name == "broadcast" || plan_.workload.name == "g-set"))
            return std::string(update.type) + " 0";
        const std::string value = std::to_string(number);
        const std::string key = plan_.workload.hasKeys ? std::to_string(rng.below(params_.count("keys"))) : "";
        const bool mayRead = number < kFirstProbe || params_.number("reads") == 1;
        if (plan_.workload.requests[1].type == "read" && mayRead && rng.uniform() < params_.number("reads")) return "read " + key;
        if (update.type == "generate") return "generate";
        if (update.type == "echo") return "echo \"Please echo " + value + '"';
        if (update.type == "txn") return randomTransaction(number, rng);
        if (update.type == "transact") {
            const bool isRefused = rng.uniform() < params_.number("refusals");
            return "transact " + value + " [" + (isRefused ? jsonText(plan_.address(rng.below(plan_.servers.count))) : "") + ']';
        }
        if (update.argument.members[0] == "delta") {
            const bool subtracts = update.argument.fits("-1") && rng.below(2) == 0;
            return (subtracts ? "add -" : "add ") + std::to_string((plan_.isMaelstrom && !subtracts ? 0 : 1) + rng.below(5));
        }
        if (plan_.workload.hasKeys) {
            const std::uint64_t expected = std::exchange(lastSeen_[key], number);
            if (rng.uniform() < params_.number("cas")) return "cas " + key + ' ' + std::to_string(expected) + ' ' + value;
        }
        return std::string(update.type) + ' ' + key + ' ' + value;
    }

    // The keys in use move on, so that the lists stay short.
    std::string randomTransaction(std::size_t number, RandomStream& rng) const {
        constexpr std::size_t kOperationsPerKey = 32;
        const std::uint32_t most = params_.count("steps");
        const bool appends = plan_.workload.name == "txn-list-append";
        const bool usesPool = plan_.isMaelstrom || !appends || params_.isGiven("writesPerKey");
        const KeyPool pool(params_, (most + 1) / 2.0);
        std::string text = "txn [";
        for (std::size_t step = 0, steps = 1 + rng.below(most); step < steps; ++step) {
            const std::string key =
                std::to_string(usesPool ? pool.draw(number, rng) : number / kOperationsPerKey + rng.below(params_.count("keys")));
            text += rng.uniform() < params_.number("reads")
                        ? "[r " + key + " null]"
                        : (appends ? "[append " : "[w ") + key + ' ' + std::to_string(number * most + step) + ']';
        }
        return text + ']';
    }

    ClientPlan plan_;
    const Params& params_;
    std::size_t member_;
    ProcessId localServer_ = ProcessId::none();
    std::vector<ProcessId> ownServers_;  // they get the topology, the final read and the probes from this client
    std::vector<Time> times_;            // of its random operations
    std::size_t begun_ = 0, next_ = 0;   // indices into times_; the operations between them wait for a reply to another
    std::size_t workers_ = 0;            // its part of the concurrency
    std::size_t finalReads_ = 0;         // index into ownServers_
    std::size_t probes_ = 0;             // how many it has sent
    std::deque<std::pair<Time, ClientRequest>> listed_;  // the inputs that wait for a reply to another, with their times
    std::optional<KafkaClient> kafka_;
    WaitId nextWait_ = 0;
    std::uint64_t lastId_ = 0;
    std::map<WaitId, Call> pending_;
    std::map<std::uint64_t, WaitId> waits_;          // by message id
    std::map<std::uint64_t, Call> releases_;         // by the id of the acquire, which may be granted after its timeout
    std::map<std::string, std::uint64_t> lastSeen_;  // by key; what a compare-and-set expects
    JsonPicker reply_{{"type", "in_reply_to", "value", "code"}, 200};
};

}  // namespace

std::unique_ptr<Process> makeWorkloadClient(const Population& population, const ProgramInstance& clients, std::size_t member) {
    return std::make_unique<WorkloadClient>(population, clients, member);
}

}  // namespace loom
