#include "core/features/formats/export/player/player.h"

#include "core/base/catalogue.h"
#include "core/features/formats/export/player/player_data.h"
#include "core/features/formats/export/player/player_files.h"
#include "core/io/text/text_escape.h"
#include "core/results/measures/measures.h"
#include "core/scenario/scheduler_choice.h"
#include "core/systems/system.h"

namespace loom {

namespace {

// The scripts share one scope, in this order.
constexpr const char* kPlayerScripts[]{"dom.js",    "words.js",   "model.js", "shapes.js", "timeline.js",
                                       "panels.js", "details.js", "table.js", "input.js",  "main.js"};

constexpr const char* kPlayerHead = R"(<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; worker-src blob:; style-src 'unsafe-inline'; img-src data:">
)";

// The totals cover the whole run, even if the page ends earlier.
void addTotals(PlayerData& data) {
    const Trace& trace = *data.run.trace;
    std::size_t downs = 0, sent = 0, lost = 0;
    Time makespan;
    for (std::size_t i = 0; i < trace.size(); ++i) {
        const Record& record = trace[i];
        if (isNodeFailure(record)) ++downs;
        if (record.kind == RecordKind::messageSent) ++sent;
        if (record.kind == RecordKind::messageLost) ++lost;
        if (record.kind == RecordKind::computeEnd) makespan = record.time;
    }
    data.set("downs", downs);
    data.set("sent", sent);
    data.set("lost", lost);
    data.set("makespan", makespan);
    if (hasKeyMeasures(*data.run.scenario))
        data.set("summary", data.text(data.run.scenario->system->summary(data.run.systemFigures, makespan.seconds())));
    data.set("wholeEnd", trace.end());
    data.set("end", data.end);
    data.set("complete", data.run.complete());
    data.set("failure", data.text(data.run.failure));
}

void addOrigin(PlayerData& data, const ReportOptions& options) {
    const ScenarioFile& file = data.run.scenario->file;
    const ScenarioWords english = wordsIn(file, "en"), chinese = wordsIn(file, "zh");
    data.set("name", data.text(english.name, chinese.name));
    data.set("description", data.text(english.description, chinese.description));
    data.set("scheduler", schedulersText(file));
    data.set("seed", std::to_string(file.seed));
    data.set("real", data.run.world == WorldKind::real);
    data.set("fingerprint", fingerprint(*data.run.trace));
    data.set("version", options.version);
    data.set("command", options.command);
}

}  // namespace

std::string playerJson(const Run& run, const RunBackground& background, const ReportOptions& options, const Progress& progress,
                       const PlayerLimits& limits) {
    PlayerData data(run, progress, limits);
    addOrigin(data, options);
    addTotals(data);
    addSchedule(data, background);
    addTasks(data, background);
    addPrograms(data);
    return data.json();
}

std::string pageOpening(const std::string& title, Language language, std::initializer_list<const char*> styles) {
    std::string page =
        std::string("<!DOCTYPE html>\n<html lang=\"") + (language == Language::chinese ? "zh" : "en") + "\">\n<head>\n";
    page.append(kPlayerHead).append("<title>" + xmlText(title) + "</title>\n<style>\n");
    for (const char* style : styles) page += playerFile(style);
    return page + "</style>\n</head>\n<body>\n";
}

std::string pageClosing(const char* id, std::string_view json, std::span<const char* const> scripts) {
    std::string page = std::string("<script id=\"") + id + R"(" type="application/json">)";
    page.append(json).append("</script>\n<script>\n\"use strict\";\n");
    PlayerList chinese;
    for (const auto& [english, translation] : chineseOfContext("player")) chinese.addRow(english, translation);
    page += "const CHINESE = new Map(" + playerValue(chinese) + ");\n";
    for (const char* script : scripts) page.append(playerFile(script)).append("\n");
    page += "</script>\n</body>\n</html>\n";
    return page;
}

std::string playerPage(const std::string& title, Language language, std::string_view json) {
    return pageOpening(title, language, {"style.css"}).append(playerFile("page.html")) + pageClosing("run", json, kPlayerScripts);
}

std::string writePlayer(const Run& run, const RunBackground& background, const ReportOptions& options, const Progress& progress,
                        const PlayerLimits& limits) {
    return playerPage(wordsIn(run.scenario->file, options.language == Language::chinese ? "zh" : "en").name, options.language,
                      playerJson(run, background, options, progress, limits));
}

}  // namespace loom
