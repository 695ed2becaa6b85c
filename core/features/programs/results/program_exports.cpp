#include "core/features/programs/results/program_exports.h"

#include "core/features/programs/protocols/checkers/history_file.h"
#include "core/features/programs/protocols/clients/clients.h"
#include "core/features/programs/results/program_checks.h"

namespace loom {

namespace {

std::vector<const ProgramInstance*> clientProgramsOf(const Run& run) {
    std::vector<const ProgramInstance*> clients;
    if (run.scenario->population == nullptr) return clients;
    for (const ProgramInstance& each : run.scenario->population->programs)
        if (isClients(each)) clients.push_back(&each);
    return clients;
}

Messages historyLosses(const ExportSource& source) {
    const std::vector<const ProgramInstance*> clients = clientProgramsOf(*source.run);
    if (clients.empty()) return {Message("the history is empty, because the run has no program 'clients'")};
    return clients.size() > 1 ? Messages{Message("only the history of '%1' is written", {clients[0]->name})} : Messages{};
}

Result<Exported> clientHistory(const ExportSource& source) {
    const std::vector<const ProgramInstance*> clients = clientProgramsOf(*source.run);
    return Exported{clients.empty() ? "" : writeHistory(historyOfClients(*source.run, *clients[0])), historyLosses(source)};
}

}  // namespace

Exporter historyExporter() {
    return {"history",
            "the clients' history as JSON lines",
            {"jsonl"},
            ExportSubject::run,
            "all but the clients' operations",
            clientHistory,
            historyLosses,
            nullptr,
            false,
            [](const Scenario& scenario) { return !scenario.file.programs.empty(); }};
}

}  // namespace loom
