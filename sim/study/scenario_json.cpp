#include "sim/study/scenario_json.h"

#include <nlohmann/json.hpp>

#include "core/scenario/billing_tariff.h"

namespace loom {

namespace {

nlohmann::ordered_json originJson(const SheetOrigin& origin) {
    return {{"date", origin.date}, {"source", origin.source}, {"example", origin.example}};
}

}  // namespace

nlohmann::ordered_json informationJson(const ScenarioFile& file) {
    return {{"taskTimes", file.information.text()}, {"viewDelay", file.viewDelay}};
}

void addOriginsJson(const Scenario& scenario, nlohmann::ordered_json& json) {
    const Tariff* tariff = scenario.tariff.get();
    if (tariff == nullptr) return;
    if (tariff->prices) {
        json["prices"] = originJson(tariff->prices->origin);
        json["prices"]["currency"] = tariff->prices->currency;
    }
    if (tariff->power) json["power"] = originJson(tariff->power->origin);
}

}  // namespace loom
