#include "core/features/programs/protocols/clients/clients.h"

#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/features/programs/protocols/clients/history_recorder.h"
#include "core/io/archive/run_schema.h"
#include "core/model/process/json_body.h"

namespace loom {

namespace {

// The defaults of timeout, quiet and topology are Maelstrom's (client.clj and core.clj); the others are assumed.
std::vector<ParamDef> workloadClientParams() {
    return {
        choiceParam("workload", clientWorkloadNames(), "the requests that are sent, and the rules that the replies must keep")
            .choicesSince(kWithSlotSharing, {"txn-rw-register", "kafka"}),
        textParam("to", "", "name of the program that is asked; not given: the first with JSON messages"),
        integerParam("count", "50", 0, 1e6, "random operations of all clients together"),
        numberParam("rate", "25", 1e-3, 1e9, "operations a second of all clients together"),
        quantityParam("start", "0.2 s", Dimension::time, 0, 1e6, "time at which the operations begin, s"),
        quantityParam("timeout", "5 s", Dimension::time, 1e-6, 1e6, "time that a client waits for a reply, s"),
        integerParam("retries", "0", 0, 1000, "how often a request is sent again after a timeout, with the same msg_id"),
        quantityParam("quiet", "10 s", Dimension::time, 1e-6, 1e6, "time from the last operation or fault to the final reads, s"),
        choiceParam("target", {"local", "random", "first"},
                    "the server that a client asks; local is that of its own node, if any"),
        numberParam("reads", "0.5", 0, 1, "share of operations that read, 0 to 1"),
        numberParam("cas", "0.5", 0, 1, "lin-kv: share of updates that are a compare-and-set, 0 to 1"),
        integerParam("keys", "3", 1, 1e6,
                     "lin-kv, kafka and transactions: number of keys in use; not given: 10 where writesPerKey applies"),
        choiceParam("topology", {"grid", "line", "total", "tree", "tree2", "tree3", "tree4"},
                    "broadcast: the suggested neighbours"),
        quantityParam("hold", "10 ms", Dimension::time, 0, 1e6, "mutex: time that a client holds the lock, s"),
        numberParam("refusals", "0.2", 0, 1, "atomic-commit: share of transactions in which a node votes no, 0 to 1"),
        numberParam("availability", "0", 0, 1, "share of operations that must succeed, 0 to 1"),
        numberParam("faultFreeAvailability", "0", 0, 1, "share of operations that must succeed in a run without faults, 0 to 1"),
        booleanParam("check", true, "whether the history is checked"),
        choiceParam("progress", {"none", "some", "all", "majority"},
                    "which servers must serve again after faults; majority: all, and a connected majority during faults; a "
                    "search chooses if not given")
            .since(kWithSlotSharing),
        quantityParam("recovery", "10 s", Dimension::time, 1e-3, 1e6, "time that the servers get to make progress again, s")
            .since(kWithSlotSharing),
        choiceParam("style", {"open", "maelstrom"},
                    "open clients do not wait for replies; Maelstrom's do, and are the default for an external program")
            .since(kWithSlotSharing),
        integerParam("concurrency", "", 1, 1e6, "number of Maelstrom's clients, which implies that style; not given: one a node")
            .since(kWithSlotSharing),
        booleanParam("inputsWait", false,
                     "whether listed operations wait for replies as random ones do, which implies Maelstrom's style")
            .since(kWithContention),
        choiceParam("consistency", "strict-serializable", isolationLevelNames(),
                    "transactions: the consistency model that is checked")
            .since(kWithSlotSharing),
        integerParam("steps", "4", 1, 1000, "transactions: most reads and writes in one").since(kWithSlotSharing),
        integerParam("writesPerKey", "16", 1, 1e9, "kafka and transactions: mean number of writes after which a key is replaced")
            .since(kWithSlotSharing),
        numberParam("maxMessages", "", 0, 1e9, "target for the messages per operation in a run without faults")
            .since(kWithSlotSharing),
        quantityParam("maxMedianStableLatency", "", Dimension::time, 0, 1e6,
                      "broadcast and g-set: target for the median stable latency in a run without faults, s")
            .since(kWithSlotSharing),
        quantityParam("maxStableLatency", "", Dimension::time, 0, 1e6,
                      "broadcast and g-set: target for the maximum stable latency in a run without faults, s")
            .since(kWithSlotSharing),
        numberParam("minRemoteReads", "", 0, 1,
                    "txn-rw-register: target for the share of remote reads in a run without faults, 0 to 1")
            .since(kWithSlotSharing),
    };
}

Status checkWorkloadClients(const Population& population, const ProgramInstance& clients) {
    const ProgramInstance* servers = serversOfClients(population, clients);
    const std::string& name = clients.params.text("to");
    if (servers == nullptr)
        return failure("the clients find no Lua, Python or external program%select{ called '%1'|}2", {name, name.empty()});
    const Params& params = clients.params;
    const ClientWorkload& workload = **findClientWorkload(params.text("workload"));
    for (const ParamDef& parameter : clients.program->entry.params)
        if (params.isGiven(parameter.name) && !workload.uses(parameter.name))
            return failure("'%1' has no effect on the workload %2", {parameter.name, workload.name});
    if (const Result<IsolationLevel> level = workload.isolation(params.text("consistency")); !level) return level.error();
    if (hasMaelstromStyle(params) && params.isGiven("style") && params.text("style") == "open")
        return failure("open clients do not wait for replies, so they have no '%1'",
                       {params.has("concurrency") ? "concurrency" : "inputsWait"});
    // Each checker would take the updates of the other clients for inventions of the servers.
    for (const ProgramInstance& other : population.programs)
        if (&other != &clients && isClients(other) && serversOfClients(population, other) == servers)
            return failure("'%1' and '%2' are both clients of '%3'; a history must hold all operations, so keep one",
                           {clients.name, other.name, servers->name});
    return Done{};
}

Messages unusedClientParams(const ProgramInstance& clients) {
    const ClientWorkload& workload = **findClientWorkload(clients.params.text("workload"));
    const bool reads = workload.requests[0].type == "txn" || workload.requests[1].type == "read" || workload.name == "kafka";
    Messages warnings;
    for (const auto& [parameter, isUsed] :
         {std::pair{"reads", reads},
          {"quiet", workload.hasFinalReads},
          {"recovery", !workload.hasFinalReads || clients.params.text("progress") == "majority"}})
        if (clients.params.isGiven(parameter) && !isUsed)
            warnings.push_back(Message("'%1' has no effect on the workload %2", {parameter, workload.name}));
    return warnings;
}

Status checkListedOperation(const Population& population, const ProgramInstance& clients, const std::string& text) {
    const Result<ClientRequest> request = ClientPlan(population, clients).request(text);
    if (!request) return request.error();
    if (request->operation.function == "release") return failure("a client releases the lock by itself, after the time 'hold'");
    return Done{};
}

// A program may predict a metric that only its clients can measure, such as the share of stale reads.
std::vector<ExpectedFigure> formulasOfServers(const Population& population, const ProgramInstance& clients,
                                              const Platform& platform) {
    const ProgramInstance& servers = *serversOfClients(population, clients);
    if (servers.program->laws == nullptr) return {};
    std::vector<ExpectedFigure> formulas = servers.program->laws(population, servers, platform);
    ranges::erase_if(formulas, [&](const ExpectedFigure& each) {
        return ranges::count(clients.program->words.figures, each.figure.name, &MeasureDef::name) == 0;
    });
    return formulas;
}

class HistoryFigures final : public FigureFold {
public:
    HistoryFigures(const Population& population, const ProgramInstance& clients) : population_(population), clients_(clients) {}
    void useLog(const MessageLog& log) override { recorder_.emplace(population_, clients_, log); }
    [[nodiscard]] bool readsAllPrograms() const override { return true; }
    void read(std::size_t index, const Record& record) override {
        if (recorder_) recorder_->read(index, record);
    }
    [[nodiscard]] std::vector<Figure> figures(Time end) const override {
        if (!recorder_) return {};
        std::vector<Figure> figures = recorder_->figures(end);
        if (clients_.params.boolean("check"))
            figures.push_back({"valid", recorder_->check(end).validity == Validity::valid ? 1.0 : 0.0});
        return figures;
    }

private:
    const Population& population_;
    const ProgramInstance& clients_;
    std::optional<HistoryRecorder> recorder_;
};

class HistoryRules final : public RuleFold {
public:
    HistoryRules(const Population& population, const ProgramInstance& clients, const MessageLog& log)
        : recorder_(population, clients, log) {}
    void read(std::size_t index, const Record& record) override {
        recorder_.read(index, record);
        end_ = record.time;
    }
    void finish() override {
        const HistoryCheck check = recorder_.check(end_);
        if (check.validity == Validity::valid) return;
        (check.validity == Validity::invalid ? breaches : undecided)
            .push_back({check.position, check.rule, check.text.english(), check.text});
    }

private:
    HistoryRecorder recorder_;
    Time end_;
};

}  // namespace

Program clientsProgram() {
    Program program =
        jsonProgram({"clients", "Sends the requests of a workload to a program, and checks the history of its replies",
                     "Jepsen's Maelstrom", workloadClientParams()});
    program.words.figures = {std::begin(kClientMetrics), std::end(kClientMetrics)};
    program.make = makeWorkloadClient;
    program.ends = program.isFixture = true;
    program.sizes = {"count", "keys"};
    program.repeatsRequests = [](const ProgramInstance& clients) { return clients.params.integer("retries") > 0; };
    program.check = checkWorkloadClients;
    program.warnings = unusedClientParams;
    program.laws = formulasOfServers;
    program.ask = [](const std::string& text) { return Result(packBody(text)); };
    program.checkInput = checkListedOperation;
    program.address = [](const ProgramInstance&, std::size_t member) { return 'c' + std::to_string(member); };
    program.figures = [](const Population& population, const ProgramInstance& clients) -> std::unique_ptr<FigureFold> {
        return std::make_unique<HistoryFigures>(population, clients);
    };
    program.rules = [](const Population& population, const ProgramInstance& clients,
                       const MessageLog& log) -> std::unique_ptr<RuleFold> {
        return clients.params.boolean("check") ? std::make_unique<HistoryRules>(population, clients, log) : nullptr;
    };
    return program;
}

bool isClients(const ProgramInstance& instance) { return instance.program->make == makeWorkloadClient; }

}  // namespace loom
