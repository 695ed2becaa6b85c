#include "app/cli/runs/images_report.h"

#include "app/cli/common/output.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/io/text/shell_text.h"
#include "sim/real/collector.h"
#include "sim/real/image_job.h"

namespace loom::cli {

ReportTable itemAnswersTable(const KernelResults& results, bool withUnreadable) {
    const AnswerCounts counts = countAnswers(results);
    ReportTable table({{"item"},
                       {"label"},
                       {"truth"},
                       {"file", Text("file")},
                       {"labelName", Text("label")},
                       {"score", Text("score")},
                       {"truthName", titleIf(counts.wrong > 0, Text("wrong; it is"))},
                       {"error"}});
    const auto textOrNull = [](const std::string& text) { return text.empty() ? ReportValue() : ReportValue(text); };
    for (const ItemAnswer& each : results.answers) {
        const std::string truth = results.nameOf(each.truth);
        table.add({each.item, each.label, each.truth, textOrNull(results.fileOf(each.item)),
                   textOrNull(results.nameOf(each.label)),
                   each.label < 0 ? ReportValue() : ReportCell(each.score, percentOf(each.score)),
                   ReportCell(textOrNull(truth), each.truth == each.label ? std::string() : truth)});
    }
    for (const UnreadableImage& each : withUnreadable ? results.unreadable : std::vector<UnreadableImage>())
        table.add({each.item, -1, -1, results.fileOf(each.item), ReportValue(), ReportValue(), ReportValue(), each.cause});
    return table;
}

Report imageFolderReport(const RealReport& report, bool allRows) {
    const KernelResults& results = report.results;
    ReportSection head, rows, notes;
    head.line(Message("%1, in %2 on %3 %plural{thread|threads}3: %4 a second.",
                      {results.summary, roughDuration(report.measuredMakespan), report.run->scenario->platform->totalCores(),
                       formatNumber(static_cast<double>(results.answers.size()) / report.measuredMakespan, 3)}));
    head.line(imageTimesSentence(results.times));
    ReportTable table = itemAnswersTable(results);
    table.maxPrintedRows = allRows ? SIZE_MAX : 10;
    table.whereAllRowsAre = Message("--answers or --csv prints all");
    if (ranges::any_of(results.answers, [](const ItemAnswer& each) { return each.label >= 0; })) rows.table(std::move(table));
    notes.lines(results.notes);
    return {head, rows, notes};
}

ReportSection planningHint(const std::string& kept) {
    ReportSection section;
    if (kept.empty()) {
        section.line(Text("To plan for more images, add --keep-as FILE.json, which writes the measured times as a scenario."));
        return section;
    }
    section.line(Message("The measured times are kept in %1. This plans a million such images for one night:", {kept}));
    section.command(
        shellLine({"clusterloom", "plan", kept, "--set", "workload.images=1000000", "--begins", "22:00", "--deadline", "6:00"}));
    return section;
}

}  // namespace loom::cli
