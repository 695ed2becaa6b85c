#include "sim/study/plan/past_json.h"

#include <cmath>
#include <utility>

#include <nlohmann/json.hpp>

#include "sim/calibrate/past_sentences.h"

namespace loom {
namespace {

nlohmann::ordered_json pastFiguresJson(const PastFigures& figures) {
    return {{"jobs", figures.jobs},
            {"startsAgree", figures.startsAgree},
            {"recordedWait", figures.recordedWait},
            {"simulatedWait", figures.simulatedWait},
            {"recordedP95Wait", figures.recordedP95Wait},
            {"simulatedP95Wait", figures.simulatedP95Wait},
            {"recordedRun", figures.recordedRun},
            {"simulatedRun", figures.simulatedRun},
            {"waitError", figures.waitError},
            {"runError", figures.runError},
            {"error", figures.error}};
}

nlohmann::ordered_json pastGroupJson(const PastGroup& group) {
    nlohmann::ordered_json json{{"by", wordOf(group.aspect)}, {"name", pastGroupText(group)}};
    if (group.name.empty()) json["from"] = group.low;
    if (group.name.empty() && std::isfinite(group.high)) json["to"] = group.high;
    json["share"] = group.share;
    json.update(pastFiguresJson(group.figures));
    for (const char* key : {"recordedP95Wait", "simulatedP95Wait"}) json.erase(key);
    return json;
}

}  // namespace

nlohmann::ordered_json pastJson(const PastReplay& replay) {
    nlohmann::ordered_json json{{"sentence", pastHeadline(replay)}, {"findings", pastFindings(replay)}};
    if (replay.recordedSpan) json["recordedSpan"] = *replay.recordedSpan;
    if (replay.simulatedSpan) json["simulatedSpan"] = *replay.simulatedSpan;
    json.update(pastFiguresJson(replay.all));
    json["tolerance"] = replay.tolerance;
    json["killed"] = replay.killed;
    json["untimed"] = replay.untimed;
    json["unfinished"] = replay.unfinished;
    if (const std::optional<PastDifference>& first = replay.firstDifference)
        json["firstDifference"] = {
            {"task", first->name}, {"recordedStart", first->recordedStart}, {"simulatedStart", first->simulatedStart}};
    json["clusterCores"] = replay.clusterCores;
    json["peakCores"] = replay.use.peakCores;
    json["peakAt"] = replay.use.peakAt;
    json["aboveCluster"] = replay.use.secondsAbove;
    for (const char* list : {"idle", "groups"}) json[list] = nlohmann::ordered_json::array();
    for (const PastStretch& stretch : replay.use.idle) json["idle"].push_back({{"from", stretch.from}, {"to", stretch.to}});
    for (const PastGroup& group : replay.groups) json["groups"].push_back(pastGroupJson(group));
    return json;
}

nlohmann::ordered_json pastFitJson(const PastFit& fit) {
    nlohmann::ordered_json json{{"sentence", pastFitVerdict(fit)}, {"helps", fit.helps}, {"runs", fit.runs}};
    json["settings"] = nlohmann::ordered_json::array();
    for (const auto& [setting, before] : fit.settings)
        json["settings"].push_back({{"path", setting.path}, {"value", setting.value}, {"before", before}});
    for (const auto& [name, part] : {std::pair("fitted", &fit.fitted), {"judged", &fit.judged}})
        json[name] = {{"before", pastFiguresJson(part->before)}, {"after", pastFiguresJson(part->after)}};
    return json;
}

}  // namespace loom
