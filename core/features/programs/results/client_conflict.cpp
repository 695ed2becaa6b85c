#include "core/features/programs/results/client_conflict.h"

#include <optional>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/features/programs/protocols/clients/client_plan.h"
#include "core/features/programs/results/program_checks.h"

namespace loom {

namespace {

// The values that a transaction writes or, of each read, the one that was written last and those that occur twice.
std::set<std::string> valuesOfTransaction(const ClientOperation& operation, bool withReads) {
    std::set<std::string> values;
    for (const std::string_view text : jsonElements(withReads && operation.ok() ? operation.result : operation.argument)) {
        const std::vector<std::string_view> step = jsonElements(text);
        if (step.size() != 3 || step[2] == "null" || step[2] == "[]") continue;
        const std::vector<std::string_view> list = jsonElements(step[2]);
        values.emplace(list.empty() ? step[2] : list.back());
        std::set<std::string_view> seen;
        for (const std::string_view element : list)
            if (!seen.insert(element).second) values.emplace(element);
    }
    return values;
}

std::string_view valueOfOperation(const ClientOperation& operation) {
    if (operation.function == "cas") return jsonElements(operation.argument)[1];
    if (operation.function == "transact") return jsonElements(operation.argument)[0];
    return operation.argument != "null" ? operation.argument : operation.result;
}

// Whether an operation is an update, by its client and the id of its request.
using ConflictCalls = std::map<std::pair<std::uint32_t, std::string>, bool>;

void addRetries(const Run& run, const ProgramInstance& clients, const ConflictCalls& calls, std::size_t last,
                ClientConflict& conflict) {
    std::optional<Record> retry;  // the arrival that a server is handling, if it is that of a retry
    for (std::size_t i = 0; i <= last; ++i) {
        const Record record = (*run.trace)[i];
        const bool isRequest = clients.has(ProcessId(record.a)), isReply = clients.has(ProcessId(record.b));
        if (record.kind == RecordKind::messageArrived)
            retry = isRequest && conflict.retries.contains(record.subject) ? std::optional(record) : std::nullopt;
        if (record.kind != RecordKind::messageSent) continue;
        const bool followsRetry = retry && retry->time == record.time && retry->b == record.a;
        if (!isRequest && !isReply && !followsRetry) continue;
        const std::string body = canonicalBody((*run.messages)[record.subject]);
        if (isRequest || isReply) {
            const auto call = calls.find(
                {isRequest ? record.a : record.b, std::string(jsonMember(body, isRequest ? "msg_id" : "in_reply_to"))});
            if (call != calls.end() && !conflict.messages.contains(record.subject))
                conflict.retries[record.subject] = call->second;
        } else if (ranges::any_of(conflict.values, [&](const auto& each) { return carriesValue(body, each.first); })) {
            conflict.retries[record.subject] = conflict.retries[retry->subject];
            retry.reset();  // one copy of a message to all is enough
        }
    }
}

}  // namespace

bool carriesValue(std::string_view body, std::string_view value) {
    for (std::size_t at = body.find(value, 1); at != std::string_view::npos; at = body.find(value, at + 1))
        if (body.find_first_of(":[,", at - 1) == at - 1 && body.find_first_of(",]}", at + value.size()) == at + value.size())
            return true;
    return false;
}

ClientConflict clientConflictAt(const Run& run, const ProgramInstance& clients, std::size_t record) {
    const ClientHistory history = historyOfClients(run, clients);
    const ClientWorkload& workload = ClientPlan(*run.scenario->population, clients).workload;
    const std::optional<std::size_t> rival = checkHistory(workload, history).rival;
    ClientConflict conflict;
    ConflictCalls calls;
    for (auto each = history.operations.rbegin(); each != history.operations.rend(); ++each) {
        const bool isInConflict = each->call == record || each->end == record || each->call == rival;
        const bool isTransaction = each->function == "txn";
        std::set<std::string> values =
            isTransaction ? valuesOfTransaction(*each, isInConflict) : std::set{std::string(valueOfOperation(*each))};
        if (!isInConflict) std::erase_if(values, [&](const std::string& value) { return !conflict.values.contains(value); });
        const bool isSource = (isTransaction || (workload.hasKeys && each->function != "read")) && !values.empty();
        if (!isInConflict && !isSource) continue;
        const Record request = (*run.trace)[each->call];
        conflict.messages.insert(request.subject);
        if (each->end > 0) conflict.messages.insert((*run.trace)[each->end].subject);
        if (request.kind == RecordKind::messageSent)  // a crash releases a lock without a message
            calls[{request.a, std::string(jsonMember(canonicalBody((*run.messages)[request.subject]), "msg_id"))}] =
                isTransaction ? !valuesOfTransaction(*each, false).empty() : !each->isRead();
        for (const std::string& value : values)
            if (value != "null") conflict.values[value] = each->call;
    }
    if (!calls.empty()) addRetries(run, clients, calls, record, conflict);
    return conflict;
}

}  // namespace loom
