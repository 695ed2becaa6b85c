#include "core/features/formats/export/report.h"

#include <string_view>

#include "core/base/ranges.h"
#include "core/features/formats/export/report_parts.h"
#include "core/results/measures/measures.h"
#include "core/results/sections/run_sections.h"
#include "core/io/text/text_escape.h"

namespace loom {

namespace {

// Narrow windows scroll tables and drawings instead of breaking words.
constexpr const char* kStyle =
    "body{font:15px/1.5 system-ui,-apple-system,'Segoe UI','Noto Sans','Noto Sans CJK SC','PingFang SC','Microsoft "
    "YaHei',sans-serif;"
    "color:#1b1f24;background:#fff;max-width:1060px;margin:2em auto;padding:0 1.2em}"
    "h1{font-size:1.8em;line-height:1.2;margin:0 0 .2em}h2{font-size:1.25em;margin:2em 0 .5em;border-bottom:1px solid "
    "#c9ced4;padding-bottom:.15em}"
    "h3{font-size:1em;margin:1em 0 .2em}p{max-width:48em}.sub{color:#57606a;margin:0 0 1.2em}"
    ".key{display:flex;flex-wrap:wrap;gap:.6em;margin:1em 0}.key div{flex:1 1 8.5em;background:#f3f6fa;border-left:4px solid "
    "#1f5fa8;"
    "padding:.5em .8em;color:#57606a;font-size:.85em}.key "
    "b{display:block;font-size:1.6em;line-height:1.3;color:#1b1f24;white-space:nowrap}"
    ".wide{overflow-x:auto}table{border-collapse:collapse;margin:.4em 0}"
    "th,td{text-align:left;vertical-align:top;padding:.25em 1.6em .25em 0;border-bottom:1px solid "
    "#e6e9ed;min-width:4em;max-width:34em;overflow-wrap:break-word}"
    "th:first-letter{text-transform:uppercase}th{border-bottom:1px solid "
    "#8c959f;white-space:nowrap}.n{text-align:right;font-variant-numeric:tabular-nums;white-space:nowrap}"
    "svg{width:100%;min-width:720px;height:auto;display:block}summary{cursor:pointer;color:#1f5fa8}"
    "pre{font-size:12px;white-space:pre-wrap;overflow-wrap:anywhere;background:#f6f6f6;padding:.6em}"
    ".legend span{margin-right:1em;white-space:nowrap}.legend i{display:inline-block;width:.9em;height:.9em;margin-right:.3em;"
    "vertical-align:-.1em}@page{margin:14mm}"
    "@media "
    "print{body{font-size:10pt;max-width:none;margin:0;padding:0}thead{display:table-header-group}tr,svg,.key{break-inside:avoid}"
    "h2,h3{break-after:avoid}svg{min-width:0}.wide{overflow:visible}*{print-color-adjust:exact;-webkit-print-color-adjust:exact}"
    "}";

std::string subtitle(const ReportView& view) {
    const std::string description = wordsIn(view.run.scenario->file, view.say(Text("en")).substr(0, 2)).description;
    return view.say(Text("Run report")) + (description.empty() ? "" : " · " + description);
}

// What a page adds to a section of the run, before and after its sentences and tables.
struct SectionDrawings {
    std::string_view key;  // of a RunSection
    std::string (*before)(const ReportView& view) = nullptr;
    std::string (*after)(const ReportView& view) = nullptr;
};
constexpr SectionDrawings kSectionDrawings[]{{"bill", billTiles, billCurvesSvg}, {"search", searchSvg}};

std::string runSectionsHtml(const ReportView& view) {
    const RunSectionInput input{view.measures, ReportAudience::page};
    std::string out;
    for (const RunSection& row : runSections()) {
        if (!row.applies(input)) continue;
        const auto* found = ranges::find(kSectionDrawings, row.key, &SectionDrawings::key);
        const SectionDrawings drawings = found != std::end(kSectionDrawings) ? *found : SectionDrawings();
        out += sectionHtml(view, row.make(input), drawings.before != nullptr ? drawings.before(view) : "");
        if (drawings.after != nullptr) out += drawings.after(view);
    }
    return out;
}

std::string reportBody(const ReportView& view) {
    const std::string timeline = heading(view.say(Text("Timeline of the nodes"))) + ganttSvg(view) + belowTimelineSvg(view);
    if (hasKeyMeasures(*view.run.scenario)) return keyFigureTiles(view) + runSectionsHtml(view) + timeline;
    std::string out =
        overviewHtml(view) + timeline + heading(view.say(Text("Utilisation and throughput"))) + courseSvg(view) + runSectionsHtml(view);
    for (const ReportSection& section : detailSections(view)) out += sectionHtml(view, section);
    return out;
}

}  // namespace

std::string writeReport(const Run& run, const ReportOptions& options, const Messages& answer) {
    const ReportView view(run, options.language);
    const std::string given = wordsIn(run.scenario->file, view.say(Text("en")).substr(0, 2)).name;
    const std::string name = given.empty() ? view.say(Text("Run report")) : given;
    std::string out = "<!DOCTYPE html>\n<html lang=\"" + view.say(Text("en")) +
                      "\"><head><meta charset=\"utf-8\"/><meta name=\"viewport\" content=\"width=device-width\"/>\n<title>" +
                      xmlText(view.say(Message("%1: %2", {view.say(Text("Run report")), name}))) + "</title>\n<style>" + kStyle +
                      "</style></head><body>\n<h1>" + xmlText(name) + "</h1>\n<p class=\"sub\">" + xmlText(subtitle(view)) +
                      "</p>\n";
    if (const Message lead = joinSentences(answer); !lead.empty()) out += "<p><strong>" + xmlText(view.say(lead)) + "</strong></p>\n";
    out += reportBody(view) + sectionHtml(view, scenarioSummarySection(view)) + reproduceHtml(view, options);
    return out + "</body></html>\n";
}

}  // namespace loom
