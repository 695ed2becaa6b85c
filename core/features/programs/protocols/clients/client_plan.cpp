#include "core/features/programs/protocols/clients/client_plan.h"

#include <algorithm>

#include "core/base/join.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/io/text/text_escape.h"
#include "core/model/process/json_body.h"

namespace loom {

const ProgramInstance* serversOfClients(const Population& population, const ProgramInstance& clients) {
    const std::string& name = clients.params.text("to");
    for (const ProgramInstance& each : population.programs)
        if (each.program->json && each.program != clients.program &&
            (name.empty() ? !each.program->isFixture : each.name == name))
            return &each;
    return nullptr;
}

bool hasMaelstromStyle(const Params& clients) {
    return clients.text("style") == "maelstrom" || clients.has("concurrency") || clients.boolean("inputsWait");
}

ClientPlan::ClientPlan(const Population& all, const ProgramInstance& instance)
    : population(all),
      clients(instance),
      servers(*serversOfClients(all, instance)),
      workload(**findClientWorkload(instance.params.text("workload"))),
      isMaelstrom(hasMaelstromStyle(instance.params)),
      concurrency(instance.params.optionalCount("concurrency").value_or(instance.count)),
      timeout(Time::fromSeconds(instance.params.number("timeout"))),
      start(Time::fromSeconds(instance.params.number("start"))),
      duration(instance.params.count("count") / instance.params.number("rate")),
      operations(instance.params.count("count")),
      lastOperation(start + Time::fromSeconds(duration)) {
    for (const ScheduledInput& input : population.inputs) {
        if (!clients.has(input.to)) continue;
        ++operations;
        lastOperation = std::max(lastOperation, input.at);
    }
    if (!workload.hasFinalReads && clients.params.text("progress") != "none" && population.faultsEnd > Time::zero())
        probes = std::max(lastOperation + kMaxClientLag, population.faultsEnd) + Time::fromSeconds(1e-3);
    if (!workload.hasFinalReads) return;
    const Time lastRequest = lastOperation + Time::fromSeconds(timeout.seconds() * clients.params.count("retries"));
    finalReads = std::max(lastRequest, population.faultsEnd.isNever() ? Time::zero() : population.faultsEnd) +
                 Time::fromSeconds(clients.params.number("quiet"));
    if (isMaelstrom) finalReads += kMaxClientLag;
}

Result<ClientRequest> ClientPlan::request(std::string_view text) const {
    CanonicalReader reader(text, CanonicalReader::Syntax::json);
    const Result<std::string> type = reader.next();
    const Result<const RpcForm*> form = workload.request(type ? jsonUnquoted(*type) : text);
    if (!form) return form.error();
    ClientRequest request{{std::string((*form)->type)}, "{\"type\":" + *type, ProcessId::none()};
    const auto [first, second] = (*form)->argument.members;
    for (const std::string_view member : {std::string_view(workload.hasKeys ? "key" : ""), first, second}) {
        if (member.empty()) continue;
        const bool namesServer = reader.rest().starts_with('@');
        const Result<std::string> value = reader.next();
        if (!value || namesServer || *value == "null") return failure("'%1' lacks a value for '%2'", {text, member});
        request.body += ',' + jsonText(member) + ':' + *value;
    }
    const std::string body = request.body + '}';
    if (workload.hasKeys) request.operation.key = jsonMember(body, "key");
    request.operation.argument = valueOfMembers(body, (*form)->argument);
    if (const Status fits = checkInvocation(workload, request.operation); !fits) return fits.error();
    std::vector<std::string_view> named = jsonElements(jsonMember(body, "refuse"));
    if (reader.take("@"))
        request.server = population.addressed(named.emplace_back(reader.rest()));
    else if (!reader.rest().empty())
        return failure("'%1' has too many values", {text});
    for (const std::string_view name : named)
        if (!servers.has(population.addressed(jsonUnquoted(name))))
            return failure("'%1' has no server '%2'", {servers.name, jsonUnquoted(name)});
    return request;
}

// The shapes are those of Maelstrom's workload/broadcast.clj.
std::string ClientPlan::topology() const {
    const std::string& shape = clients.params.text("topology");
    const bool isTotal = shape == "total", isGrid = shape == "grid";
    const std::size_t children = shape == "line" ? 1 : shape == "tree3" ? 3 : shape == "tree4" ? 4 : 2;
    std::size_t side = 1;
    while (side * side < servers.count) ++side;
    std::vector<std::vector<std::string>> neighbours(servers.count);
    const auto link = [&](std::size_t a, std::size_t b) {
        neighbours[a].push_back(jsonText(address(b)));
        neighbours[b].push_back(jsonText(address(a)));
    };
    for (std::size_t i = 1; i < servers.count; ++i) {
        for (std::size_t other = 0; isTotal && other < i; ++other) link(other, i);
        if (isGrid && i >= side) link(i - side, i);
        if (isGrid && i % side > 0) link(i - 1, i);
        if (!isTotal && !isGrid) link((i - 1) / children, i);
    }
    std::string json;
    for (std::size_t i = 0; i < servers.count; ++i)
        json += (i == 0 ? '{' : ',') + jsonText(address(i)) + ":[" + joinTexts(neighbours[i], ",") + ']';
    return json + '}';
}

std::string valueOfMembers(std::string_view body, const BodyForm& form) {
    if (form.members[0].empty()) return "null";
    std::string first(jsonMember(body, form.members[0]));
    if (form.members[1].empty()) return first;
    const std::string second(jsonMember(body, form.members[1]));
    return first.empty() || second.empty() ? "" : '[' + first + ',' + second + ']';
}

std::string canonicalBody(Words words) {
    Result<std::string> body = CanonicalReader(bodyText(words), CanonicalReader::Syntax::json).next();
    return body ? std::move(*body) : "";
}

}  // namespace loom
