// The client workloads: their requests, their replies and their checkers. All but atomic-commit and mutex are those of
// Maelstrom's doc/workloads.md.
#pragma once

#include <array>
#include <span>
#include <string_view>

#include "core/features/programs/protocols/checkers/client_history.h"
#include "core/model/process/program.h"

namespace loom {

// The members of a request or a reply. An operation has null for none, the value for one, and an array for two.
struct BodyForm {
    std::array<std::string_view, 2> members = {};
    bool (*accepts)(std::string_view json) = nullptr;  // null accepts any value
    [[nodiscard]] bool fits(std::string_view json) const { return accepts == nullptr || accepts(json); }
};

struct RpcForm {
    std::string_view type = {};
    BodyForm argument = {}, result = {};
};

struct ClientWorkload {
    std::string_view name;
    std::array<RpcForm, 4> requests;  // the first is the usual update; unused ones have no type
    HistoryCheck (*check)(const ClientHistory&);
    std::size_t (*staleReads)(const ClientHistory&) = nullptr;
    bool hasFinalReads = false;
    bool hasKeys = false;  // every request has the member "key"
    void (*addFigures)(const ClientHistory&, std::vector<Figure>&) = nullptr;

    // Fails with a sentence that lists the types.
    [[nodiscard]] Result<const RpcForm*> request(std::string_view type) const;
    // False for a parameter of the clients that belongs to other workloads.
    [[nodiscard]] bool uses(std::string_view parameter) const;
    // Refuses a level that its checker does not have.
    [[nodiscard]] Result<IsolationLevel> isolation(const std::string& level) const;
};

std::span<const ClientWorkload> clientWorkloads();
std::vector<std::string> clientWorkloadNames();
std::vector<std::string> isolationLevelNames();  // in the order of IsolationLevel
Result<const ClientWorkload*> findClientWorkload(const std::string& name);

// Refuses an operation that the workload does not have, or whose argument has the wrong form.
Status checkInvocation(const ClientWorkload& workload, const ClientOperation& operation);
// Every operation must have passed checkInvocation().
HistoryCheck checkHistory(const ClientWorkload& workload, const ClientHistory& history);
inline constexpr MeasureDef kClientMetrics[]{{"operations", Text(), MeasureUnit::number, Better::neither},
                                             {"availability", Text(), MeasureUnit::share, Better::more},
                                             {"median latency", Text(), MeasureUnit::seconds, Better::less},
                                             {"99 % latency", Text(), MeasureUnit::seconds, Better::less},
                                             {"stale reads", Text(), MeasureUnit::share, Better::less},
                                             {"median stable latency", Text(), MeasureUnit::seconds, Better::less},
                                             {"maximum stable latency", Text(), MeasureUnit::seconds, Better::less},
                                             {"remote reads", Text(), MeasureUnit::share, Better::less},
                                             {"messages per operation", Text(), MeasureUnit::number, Better::less},
                                             {"all messages per operation", Text(), MeasureUnit::number, Better::less},
                                             {"valid", Text(), MeasureUnit::number, Better::more}};
// The metrics of all operations but the final reads. Operations that were `planned` and never invoked count as unavailable.
std::vector<Figure> historyFigures(const ClientWorkload& workload, const ClientHistory& history, std::size_t planned = 0);

}  // namespace loom
