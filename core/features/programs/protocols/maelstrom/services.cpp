#include "core/features/programs/protocols/maelstrom/services.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/features/programs/protocols/canonical_json.h"
#include "core/features/programs/protocols/maelstrom/envelope.h"
#include "core/io/text/text_escape.h"
#include "core/model/process/json_body.h"

namespace loom {

namespace {

// The codes are those of Maelstrom's doc/protocol.md.
enum class ServiceError : std::uint8_t {
    notSupported = 10,
    malformedRequest = 12,
    keyDoesNotExist = 20,
    preconditionFailed = 22
};

// Replies are built as the members of a JSON object, without its braces.
std::string serviceErrorReply(ServiceError code, const std::string& text) {
    return R"("type":"error","code":)" + std::to_string(static_cast<int>(code)) + R"(,"text":)" + jsonText(text);
}

std::string memberOrNull(std::string_view request, std::string_view key) { return std::string(jsonMember(request, key, "null")); }

// Applies a request to one value, which is canonical JSON, or empty while its key does not exist.
std::string applyKvRequest(std::string_view request, std::string& value) {
    const std::string type = bodyType(request);
    if (type != "read" && type != "write" && type != "cas")
        return serviceErrorReply(ServiceError::notSupported, "a key-value service takes read, write and cas");
    if (jsonMember(request, "key").empty()) return serviceErrorReply(ServiceError::malformedRequest, "the request has no key");
    if (type == "write") {
        value = memberOrNull(request, "value");
        return R"("type":"write_ok")";
    }
    if (value.empty() && (type == "read" || jsonMember(request, "create_if_not_exists") != "true"))
        return serviceErrorReply(ServiceError::keyDoesNotExist, "key does not exist");
    if (type == "read") return R"("type":"read_ok","value":)" + value;
    if (const std::string from = memberOrNull(request, "from"); !value.empty() && value != from)
        return serviceErrorReply(ServiceError::preconditionFailed, "current value " + value + " is not " + from);
    value = memberOrNull(request, "to");
    return R"("type":"cas_ok")";
}

class ServiceProcess : public Process {
public:
    ServiceProcess(const Population& population, const Params& params) : population_(population), params_(params) {}

    void start(ProcessContext&) override {}
    void elapsed(WaitId, ProcessContext&) override {}
    void asked(Words words, ProcessContext& context) override { hear({ProcessId::none(), kInput, words}, context); }
    void hear(const ProcessMessage& message, ProcessContext& context) override {
        JsonEnvelope envelope{{}, {}, std::string(bodyText(message.words))};
        restoreForwardedSource(envelope);
        const ProcessId client = envelope.source.empty() ? message.from : population_.addressed(envelope.source);
        const Result<std::string> body = CanonicalReader(envelope.body, CanonicalReader::Syntax::json).next();
        if (!body || bodyType(*body) == "error") return;  // answering errors could go on for ever
        const std::string& request = *body;
        std::string reply = "{" + serve(request, client, context);
        if (!jsonMember(request, "msg_id").empty()) reply += R"(,"in_reply_to":)" + memberOrNull(request, "msg_id");
        if (client.valid()) sendBody(context, client, reply + "}");
    }

protected:
    [[nodiscard]] const Params& params() const { return params_; }

private:
    virtual std::string serve(std::string_view request, ProcessId client, ProcessContext& context) = 0;

    const Population& population_;
    const Params& params_;
};

class TimestampOracle final : public ServiceProcess {
    using ServiceProcess::ServiceProcess;
    std::string serve(std::string_view request, ProcessId, ProcessContext&) override {
        if (bodyType(request) != "ts") return serviceErrorReply(ServiceError::notSupported, "lin-tso takes only ts");
        return R"("type":"ts_ok","ts":)" + std::to_string(next_++);
    }

    std::uint64_t next_ = 0;
};

class LinearizableKv final : public ServiceProcess {
    using ServiceProcess::ServiceProcess;
    std::string serve(std::string_view request, ProcessId, ProcessContext&) override {
        return applyKvRequest(request, values_[memberOrNull(request, "key")]);
    }

    std::map<std::string, std::string> values_;
};

// As in Maelstrom's service.clj, a request is tried on a random version of the store, no older than the last that its client saw.
// If it would change that version, it is applied to the newest instead.
class SequentialKv final : public ServiceProcess {
    using ServiceProcess::ServiceProcess;
    std::string serve(std::string_view request, ProcessId client, ProcessContext& context) override {
        std::uint64_t& seen = seen_[client.value];
        seen = std::max(seen, newest_ - std::min<std::uint64_t>(newest_, params().count("versions") - 1));
        seen += context.rng().below(newest_ - seen + 1);
        std::map<std::uint64_t, std::string>& history = histories_[memberOrNull(request, "key")];
        history.try_emplace(0);
        const std::string& past = std::prev(history.upper_bound(seen))->second;
        std::string value = past;
        if (std::string reply = applyKvRequest(request, value); value == past) return reply;
        seen = ++newest_;
        return applyKvRequest(request, history.emplace(newest_, history.rbegin()->second).first->second);
    }

    std::map<std::string, std::map<std::uint64_t, std::string>> histories_;  // values by key and first version
    std::map<std::uint32_t, std::uint64_t> seen_;                            // versions by client
    std::uint64_t newest_ = 0;
};

// A random replica serves each request. At every multiple of the period, all replicas take the value with the highest timestamp;
// that is computed when the key is next used.
class LastWriteWinsKv final : public ServiceProcess {
    using ServiceProcess::ServiceProcess;
    std::string serve(std::string_view request, ProcessId, ProcessContext& context) override {
        auto& [lastRound, replicas] = keys_[memberOrNull(request, "key")];
        replicas.resize(params().count("replicas"));
        const std::int64_t round = context.now().nanoseconds() / Time::fromSeconds(params().number("period")).nanoseconds();
        if (std::exchange(lastRound, round) != round) std::ranges::fill(replicas, std::ranges::max(replicas));
        auto& [timestamp, value] = replicas[context.rng().below(replicas.size())];
        std::string reply = applyKvRequest(request, value);
        if (reply == R"("type":"write_ok")" || reply == R"("type":"cas_ok")")
            timestamp = context.now() + Time::fromSeconds(context.rng().uniform() * params().number("skew"));
        return reply;
    }

    struct ReplicatedKey {
        std::int64_t lastRound = 0;
        std::vector<std::pair<Time, std::string>> replicas;
    };
    std::map<std::string, ReplicatedKey> keys_;
};

template <class Service>
std::unique_ptr<Process> makeService(const Population& population, const ProgramInstance& instance, std::size_t) {
    return std::make_unique<Service>(population, instance.params);
}

Program serviceProgram(const char* name, const char* description, decltype(Program::make) make,
                       std::vector<ParamDef> params = {}) {
    params.push_back({"latency",
                      ParamType::quantity,
                      "1 ms",
                      "one-way delay between a node and the service, in s",
                      1e-6,
                      1e6,
                      {},
                      Dimension::time});
    Program program = jsonProgram({name, description, "Maelstrom, doc/services.md", std::move(params)});
    program.make = make;
    program.address = [](const ProgramInstance& instance, std::size_t) { return instance.program->entry.name; };
    program.isFixture = true;
    program.isService = true;
    return program;
}

}  // namespace

Program linKvService() {
    return serviceProgram("lin-kv", "a service for other programs: a linearizable key-value store", makeService<LinearizableKv>);
}

Program seqKvService() {
    return serviceProgram("seq-kv", "a service for other programs: a sequentially consistent key-value store",
                          makeService<SequentialKv>,
                          {{"versions",
                            ParamType::integer,
                            "32",
                            "newest versions of the store that a request may see",
                            1,
                            1e6,
                            {},
                            Dimension::number}});
}

Program lwwKvService() {
    return serviceProgram(
        "lww-kv", "a service for other programs: an eventually consistent key-value store in which the last write wins",
        makeService<LastWriteWinsKv>,
        {{"replicas",
          ParamType::integer,
          "5",
          "replicas, of which a random one serves each request",
          1,
          100,
          {},
          Dimension::number},
         {"period", ParamType::quantity, "100 ms", "time between merges of the replicas, in s", 1e-6, 1e6, {}, Dimension::time},
         {"skew", ParamType::quantity, "10 ms", "largest error of a write's timestamp, in s", 0, 1e6, {}, Dimension::time}});
}

Program linTsoService() {
    return serviceProgram("lin-tso", "a service for other programs: a linearizable timestamp oracle",
                          makeService<TimestampOracle>);
}

void routeServiceMessage(const ProgramInstance& sender, const ProgramInstance& receiver, NodeId& from, NodeId& to, Time& delay) {
    const bool isReply = sender.program->isService;
    if (!isReply && !receiver.program->isService) return;
    from = to = isReply ? to : from;
    delay += Time::fromSeconds((isReply ? sender : receiver).params.number("latency"));
}

}  // namespace loom
