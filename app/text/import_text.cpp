#include "app/text/import_text.h"

#include <algorithm>

#include <QCoreApplication>
#include <QStringList>

#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

struct ImportText {
    Q_DECLARE_TR_FUNCTIONS(ImportText)
};


QList<std::pair<QString, QStringList>> sectionsOf(const ImportReport& report) {
    const auto section = [](const QString& heading, const Messages& lines) {
        QStringList said = messageTexts(lines);
        if (said.isEmpty()) said << ImportText::tr("nothing");
        return std::pair(heading, said);
    };
    return {section(ImportText::tr("Read"), report.read), section(ImportText::tr("Assumed"), report.assumed),
            section(ImportText::tr("Dropped"), report.dropped)};
}

}  // namespace

QString importWarningsText(const Messages& warnings) {
    QStringList lines;
    for (const Message& warning : warnings)
        if (lines.size() < 2) lines << messageText(warning);
    if (warnings.size() > 2) lines << ImportText::tr("and %1 more").arg(warnings.size() - 2);
    return lines.join(QStringLiteral(" · "));
}

QString importWarningsText(const Scenario& scenario) {
    Messages warnings = scenario.warnings;
    std::stable_partition(warnings.begin(), warnings.end(),
                          [&](const Message& each) { return ranges::count(scenario.platform->warnings(), each) == 0; });
    return importWarningsText(warnings);
}

QString importCounts(const Scenario& scenario) {
    const TaskGraph& graph = *scenario.graph;
    double bytes = 0;
    for (std::size_t d = 0; d < graph.dataCount(); ++d) bytes += graph.dataBytes(DataId(d));
    QStringList counts{ImportText::tr("%n task(s)", nullptr, static_cast<int>(graph.taskCount())),
                       ImportText::tr("%n dependency(ies)", nullptr, static_cast<int>(graph.edgeCount())),
                       listed({ImportText::tr("%n data object(s)", nullptr, static_cast<int>(graph.dataCount())),
                               quantityText(bytes, Dimension::bytes)})};
    if (scenario.recordedMakespan)
        counts << ImportText::tr("recorded makespan %1").arg(secondsText(*scenario.recordedMakespan));
    if (scenario.recorded && !scenario.recorded->machines.empty())
        counts << ImportText::tr("%n recorded machine(s)", nullptr, static_cast<int>(scenario.recorded->machines.size()));
    return counts.join(QStringLiteral(" · "));
}

QString importReportHtml(const Scenario& scenario) {
    QString html;
    for (const auto& [heading, lines] : sectionsOf(scenario.report)) {
        html += QStringLiteral("<p><b>%1</b></p><ul>").arg(heading.toHtmlEscaped());
        for (const QString& line : lines) html += QStringLiteral("<li>%1</li>").arg(line.toHtmlEscaped());
        html += QStringLiteral("</ul>");
    }
    return html;
}

QString importReportText(const QString& title, const Scenario& scenario) {
    QString text = title + '\n' + importCounts(scenario) + '\n';
    for (const auto& [heading, lines] : sectionsOf(scenario.report))
        text += '\n' + heading + QStringLiteral("\n- ") + lines.join(QStringLiteral("\n- ")) + '\n';
    return text;
}

}  // namespace loom
