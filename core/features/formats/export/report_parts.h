// The pieces the report is made of.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "core/features/formats/export/report.h"
#include "core/files/export/report_view.h"
#include "core/results/measures/measures.h"
#include "core/io/report/report.h"
#include "core/results/trace/timeline.h"

namespace loom {

// With its heading, and with `drawings` (HTML) below that. Empty where the section shows people nothing.
std::string sectionHtml(const ReportView& view, const ReportSection& section, const std::string& drawings = {});
std::string heading(const std::string& text);                           // of a section
std::string folded(const std::string& title, const std::string& html);  // shown when the title is clicked; not on paper
std::string paragraph(const std::string& text);                         // escaped
std::string secondsText(double value);                                  // "12.35 s"
std::string secondsText(Time value);
// Says that there are more rows than are shown; empty when there are not.
std::string leftOut(const ReportView& view, std::size_t shown, std::size_t all);

// "#rrggbb"
std::string colorOfKind(std::size_t kind);

// Where a curve's plot begins and how high it is, in units of the SVG.
inline constexpr double kCurveTop = 12, kCurveHeight = 110;
// report_gantt.cpp: the nodes' time line with its legend; report_charts.cpp: the curves. SVG without script.
std::string ganttSvg(const ReportView& view);
std::string bareGanttSvg(const ReportView& view);  // without the note, with idle nodes and incoming data
std::string courseSvg(const ReportView& view);
std::string queueSvg(const ReportView& view, double most);
// A step function up to `top`; steps narrower than a unit of the drawing are one, the highest.
std::string peakChart(const ReportView& view, const std::string& title, const Series& series, double top,
                      const std::string& topText, const std::string& color);
// report_charts.cpp: empty where the run has no bill.
std::string billTiles(const ReportView& view);
std::string billCurvesSvg(const ReportView& view);
// What the features draw below the timeline of the nodes.
std::string belowTimelineSvg(const ReportView& view);
// report_charts.cpp: the shortest plan so far over the evaluations; empty where nothing was gained.
std::string searchSvg(const ReportView& view);
// report_overview.cpp: the figures to remember, and what they say in a sentence or two.
std::string keyTile(const std::string& value, const std::string& what);
std::string overviewHtml(const ReportView& view);
std::string keyFigureTiles(const ReportView& view);  // in the place of the overview, under a system that has key figures
// report_tables.cpp: the tables that are too long for a terminal: nodes, schedulers' hosts, critical path, links, attempts.
Report detailSections(const ReportView& view);
std::string endText(const ReportView& view, std::size_t bar);  // how the attempt ended, and how it began if that is special
// report_scenario.cpp: what ran, and what it takes to run it again.
ReportSection scenarioSummarySection(const ReportView& view);
std::string reproduceHtml(const ReportView& view, const ReportOptions& options);

// The frame that all drawings share: an axis of time, or of how many, under a plot of this height.
inline constexpr double kPlotLeft = 130, kPlotWidth = 850, kPageWidth = 1000;
double xOf(const ReportView& view, Time time);
std::string legendSwatch(const std::string& color, const std::string& text);
std::string timeAxis(double seconds, double top, double height);
std::string countAxis(double count, double top, double height);
std::string svgOpen(double height, const std::string& label);
std::string svgClose();
std::string svgText(double x, double y, const std::string& text, const std::string& attributes = {});
std::string axisLabel(double y, const std::string& text);  // left of the plot
std::string svgNumber(double value);  // two decimals

}  // namespace loom
