#include "app/features/studies/cli/curve_files.h"

#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "app/cli/scenario_options.h"
#include "app/features/studies/cli/curve_figure.h"
#include "core/base/file.h"
#include "core/base/typed_text.h"
#include "core/io/report/write_data.h"
#include "core/schedule/python_files.h"
#include "sim/features/studies/study/spec_lists.h"

namespace loom::cli {

CurveRequest CurveOptions::request() const { return {wordsOfList(labels), baseline}; }

void addCurveOptions(CLI::App& command, CurveOptions& options) {
    addText(command, "--figure", options.figure, "draw the comparison of the schedulers into this SVG file");
    addText(command, "--latex", options.latex, "write the comparison into this LaTeX file, with Friedman's and Wilcoxon's tests");
    addText(command, "--labels", options.labels, "comma-separated names of the schedulers for --figure and --latex");
}

Status prepareCurves(const CurveOptions& options, std::span<const SweepPlan> plans, std::span<const std::string> inputs,
                     bool json) {
    if (Status fits = checkCurveRequest(plans.front(), options.request(), kCommandLine); !fits) return fits;
    if (!options.figure.empty() && (!lowerCase(options.figure).ends_with(".svg") || options.figure == options.latex))
        return kCommandLine.blame("figure", Message("needs a file of its own, NAME.svg"));
    std::vector<NamedFile> read;
    for (std::size_t i = 0; i < plans.size(); ++i) read.append_range(filesRead(inputs[i], *plans[i].base));
    for (const Spec& scheduler : plans.front().schedulers) read.push_back({FileRole::script, fileOfScript(scheduler.name)});
    for (const std::string& path : {options.figure, options.latex}) {
        if (path.empty()) continue;
        if (Status free = checkReplacesNone(path, read); !free) return free;
        if (Status free = checkOutput(path, json); !free) return free;
        if (isStandardOutput(path)) continue;
        if (const Result<ReplacementFile> beside = ReplacementFile::beside(path); !beside) return beside.error();
    }
    return Done{};
}

Status writeCurveFiles(const CurveOptions& options, const MetricCurves& curves) {
    if (!options.figure.empty())
        if (Status written = writeCurveFigure(writeJson(curvesSection(curves).data, false), options.figure); !written)
            return written;
    return options.latex.empty() ? Done{} : writeFileAtomically(options.latex, curvesLatex(curves));
}

}  // namespace loom::cli
