// The curves of a sweep or a comparison as LaTeX tables.
#include "core/io/text/text_escape.h"
#include "sim/features/studies/study/metric_curves.h"

namespace loom {
namespace {

// Braces keep [ and * from the \\ before them, and the others from forming ligatures such as -- and !`. LaTeX's default font
// encoding has no straight quotation mark, and other glyphs at < > |.
std::string latexText(std::string_view text) {
    constexpr std::string_view kNamed = "\\~^<>|\"";
    constexpr const char* kNames[]{"\\textbackslash{}", "\\textasciitilde{}", "\\textasciicircum{}", "\\textless{}",
                                   "\\textgreater{}",   "\\textbar{}",        "\\texttt{\\char34}"};
    std::string out;
    for (const char c : validUtf8(text)) {
        const auto isIn = [c](std::string_view marks) { return marks.find(c) != std::string_view::npos; };
        if (isIn(kNamed))
            out += kNames[kNamed.find(c)];
        else if (isIn("#$%&_{}"))
            out += {'\\', c};
        else if (isIn("[*") || (isIn("-`',") && !out.empty() && out.find_last_of("-`',!?") == out.size() - 1))
            out += {'{', '}', c};
        else
            out += static_cast<unsigned char>(c) < ' ' || c == '\x7f' ? ' ' : c;
    }
    return out;
}

std::string latexTable(const Message& caption, std::size_t numbers, const std::string& heading, const std::string& rows) {
    return "\\begin{table*}\n\\centering\\small\n\\caption{" + latexText(caption.english()) + "}\\smallskip\n\\begin{tabular}{l" +
           std::string(numbers, 'r') + "}\n\\hline\n" + heading + " \\\\\n\\hline\n" + rows +
           "\\hline\n\\end{tabular}\n\\end{table*}\n";
}

// A mean that reads as the best one does is bold too, unless the constraints or the test set it apart.
bool isBoldMean(const CurvePoint& point, std::size_t scheduler) {
    const auto digitsOf = [&](std::size_t each) {
        const std::string cell = point.cellText(each, " ");
        return cell.substr(0, cell.find(' '));
    };
    return point.isBest(scheduler) ||
           (point.isBest(point.best) && !point.differsFromBest(scheduler) && digitsOf(scheduler) == digitsOf(point.best) &&
            (point.met.empty() || point.met[scheduler] == point.met[point.best]));
}

std::string latexMeans(const MetricCurves& curves) {
    std::string heading = latexText(curves.axis), rows;
    for (const std::string& name : curves.labels) heading += " & " + latexText(name);
    for (const CurvePoint& point : curves.points) {
        if (&point == &curves.points.back() && !rows.empty()) rows += "\\hline\n";
        rows += latexText(point.label);
        for (std::size_t s = 0; s < curves.schedulers.size(); ++s) {
            const std::string cell = point.cellText(s, "\\,$\\pm$\\,");
            rows += " & " + (isBoldMean(point, s) ? "\\textbf{" + cell + "}" : cell);
            if (point.differsFromBest(s)) rows += "\\rlap{$^*$}";
        }
        rows += " & " + latexText(point.friedman ? pValueText(point.friedman->p) : kNoFigure) + " \\\\\n";
    }
    return latexTable(curves.method, curves.schedulers.size() + 1, heading + " & Friedman $p$", rows);
}

std::string latexPairs(const MetricCurves& curves) {
    std::string heading = latexText(curves.axis), rows;
    for (const CurvePoint& point : curves.points) heading += " & " + latexText(point.label);
    for (std::size_t i = 0; i < curves.points.back().pairs.size(); ++i) {
        const SchedulerPair& pair = curves.points.back().pairs[i];
        rows += latexText(curves.labels[pair.first] + " vs " + curves.labels[pair.second]);
        for (const CurvePoint& point : curves.points)
            rows += " & " + latexText(point.friedman ? pValueText(point.pairs[i].holmP) : kNoFigure);
        rows += " \\\\\n";
    }
    const Message caption("P-values of two-sided Wilcoxon signed-rank tests of %1, with Holm's correction in each column.",
                          {curves.metric.title});
    return rows.empty() ? "" : "\n" + latexTable(caption, curves.points.size(), heading, rows);
}

}  // namespace

std::string curvesLatex(const MetricCurves& curves) { return latexMeans(curves) + latexPairs(curves); }

}  // namespace loom
