#include "app/features/studies/cli/curve_files.h"

#include "app/features/studies/cli/curve_figure.h"
#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"

namespace loom::cli {

bool asksForCurves(const SweepOptions& options) {
    return !options.rankBy.empty() || !options.figure.empty() || !options.latex.empty();
}

Status prepareCurves(const SweepOptions& options, SweepPlan& plan) {
    if (plan.schedulers.size() < 2) return failure("--rank-by, --figure and --latex need two or more --schedulers");
    if (!options.figure.empty() && plan.axes.empty()) return kCommandLine.blame("figure", Message("needs --vary for its axis"));
    if (!options.figure.empty() && (!lowerCase(options.figure).ends_with(".svg") || options.figure == options.latex))
        return kCommandLine.blame("figure", Message("needs a file of its own, NAME.svg"));
    const std::string name = !options.rankBy.empty()     ? options.rankBy
                             : !options.measures.empty() ? options.measures.front()
                                                         : defaultRankMetric(*plan.base);
    if (const Status known = checkMeasureName(*plan.base, name); !known)
        return kCommandLine.blame(options.rankBy.empty() ? "metric" : "rank-by", known.error().cause);
    const RankMetric metric(name, plan.base.get());
    if (!metric.assumption.empty()) kCommandLine.warn(metric.assumption);
    plan.rankBy = metric.name;
    // Kept results are told apart by their measures.
    if (plan.rankBy != kMakespanMetric && ranges::count(plan.measures, plan.rankBy) == 0) plan.measures.push_back(plan.rankBy);
    std::vector<NamedFile> read = filesRead(options.input, *plan.base);
    for (const Spec& scheduler : plan.schedulers) read.push_back({FileRole::script, scheduler.name});
    for (const std::string& path : {options.figure, options.latex}) {
        if (path.empty()) continue;
        if (Status free = checkReplacesNone(path, read); !free) return free;
        if (Status free = checkOutput(path, options.json); !free) return free;
        if (isStandardOutput(path)) continue;
        if (const Result<ReplacementFile> beside = ReplacementFile::beside(path); !beside) return beside.error();
    }
    return Done{};
}

Status writeCurveFiles(const SweepOptions& options, const MetricCurves& curves) {
    if (!options.figure.empty())
        if (Status written = writeFileAtomically(options.figure, curvesSvg(curves)); !written) return written;
    return options.latex.empty() ? Done{} : writeFileAtomically(options.latex, curvesLatex(curves));
}

}  // namespace loom::cli
