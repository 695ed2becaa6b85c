// The key "plan" of a scenario.
#include <map>
#include <nlohmann/json.hpp>

#include "core/base/due_time.h"
#include "core/scenario/object_reader.h"
#include "core/scenario/scenario_parts.h"

namespace loom {

const keys::Keys keys::plan{"deadline", "share",  "price",   "nodes",    "cores",     "memory",     "link",
                            "mttf",     "mttr",   "nights",  "currency", "scheduler", "schedulers", "axis",
                            "second",   "answer", "seeds",   "version",  "goals",     "minimise",   "vary",
                            "starts",   "budget", "gpus",    "stops",    "save",      "restart",    "repair",
                            "interval", "spares", "waiting", "batch",    "measured",  "accuracy"};

namespace {

bool needsDeadlineReader(const std::string& deadline) {
    return parseDeadline(deadline) && !parseQuantity(deadline, Dimension::time);
}

}  // namespace

// Values are checked, and kept as written.
Result<std::map<std::string, std::string>> readCapacityQuestion(const Json& value, const std::string& path) {
    ObjectReader reader(value, path, keys::plan);
    double checked = 0;
    const Json* deadline = reader.find("deadline");
    if (deadline == nullptr || !deadline->is_string() || !needsDeadlineReader(deadline->get<std::string>()))
        reader.quantity("deadline", Dimension::time, checked, 1e-9);
    reader.quantity("accuracy", Dimension::number, checked, 1e-9, 1);
    reader.quantity("share", Dimension::number, checked, 0.001, 1);
    reader.quantity("price", Dimension::number, checked);
    reader.quantity("memory", Dimension::memory, checked);
    reader.quantity("link", Dimension::bandwidth, checked);
    for (const char* key : {"stops", "spares", "waiting"}) reader.quantity(key, Dimension::number, checked);
    for (const char* key : {"mttf", "mttr", "save", "restart", "repair", "interval"})
        reader.quantity(key, Dimension::time, checked);
    for (const char* key : {"nodes", "cores", "nights", "gpus"}) reader.quantity(key, Dimension::number, checked, 1);
    std::map<std::string, std::string> plan;
    for (const std::string& key : keys::plan) {
        const Json* member = reader.find(key);
        if (member != nullptr && member->is_number())
            plan[key] = member->dump();
        else if (member != nullptr)
            reader.text(key, plan[key]);
    }
    if (!reader.ok()) return reader.error();
    return plan;
}

}  // namespace loom
