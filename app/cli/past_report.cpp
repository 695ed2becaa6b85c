#include "app/cli/past_report.h"

#include <cmath>
#include <cstdio>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "app/cli/output.h"
#include "core/base/shell_text.h"
#include "sim/calibrate/past_sentences.h"

namespace loom::cli {
namespace {

nlohmann::ordered_json pastFiguresJson(const PastFigures& figures) {
    return {{"jobs", figures.jobs},
            {"startsAgree", figures.startsAgree},
            {"recordedWait", figures.recordedWait},
            {"simulatedWait", figures.simulatedWait},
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
    return json;
}

std::string agreeingStarts(const PastFigures& figures) {
    return std::to_string(figures.startsAgree) + " of " + std::to_string(figures.jobs);
}

}  // namespace

void printPast(const PastReplay& replay, bool groups) {
    std::printf("%s\n", oneLine(pastHeadline(replay)).c_str());
    for (const std::string& finding : pastFindings(replay)) std::printf("  %s\n", oneLine(finding).c_str());
    if (!groups || replay.groups.empty() || (!replay.firstDifference && replay.all.runError < replay.tolerance)) return;
    Table table({"by", "group", "jobs", "starts agree", "recorded wait", "simulated wait", "run time", "of the difference"});
    for (const PastGroup& group : replay.groups) {
        const PastFigures& figures = group.figures;
        table.add({wordOf(group.aspect), pastGroupText(group), std::to_string(figures.jobs), std::to_string(figures.startsAgree),
                   seconds(figures.recordedWait), seconds(figures.simulatedWait),
                   percentDifference(figures.simulatedRun, figures.recordedRun),
                   formatNumber(std::round(100 * group.share)) + " %"});
    }
    std::printf("\n");
    table.print();
}

void printPastFit(const PastFit& fit) {
    std::printf("%s\n", pastFitVerdict(fit).c_str());
    if (fit.settings.empty()) return;
    Table settings({"setting", "given", "fitted"});
    std::vector<std::string> words;
    for (const auto& [setting, before] : fit.settings) {
        settings.add({setting.path, before, setting.value});
        words.insert(words.end(), {"--set", setting.path + "=" + setting.value});
    }
    Table parts({"part of the log", "error before", "error after", "starts agree before", "starts agree after"});
    for (const auto& [name, part] : {std::pair("first, fitted", &fit.fitted), {"rest, judged", &fit.judged}})
        parts.add({name, seconds(part->before.error), seconds(part->after.error), agreeingStarts(part->before),
                   agreeingStarts(part->after)});
    for (const Table* table : {&settings, &parts}) {
        std::printf("\n");
        table->print();
    }
    if (fit.helps) std::printf("\nto use it: %s\n", shellLine(words).c_str());
}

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

}  // namespace loom::cli
