// Metrics that are functions in files of Python.
#include "core/base/file.h"
#include "core/base/os/browser.h"
#include "core/base/os/fresh_folder.h"
#include "core/extension/core_feature.h"
#include "core/features/python/packed_run.h"
#include "core/features/python/python_host.h"
#include "core/io/text/lines.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

Result<double> readPythonMetric(const Run& run, const std::string& name) {
    const Result<ReportValue> source = pythonSourceOf(name, {});
    if (!source) return source.error();
    const Result<std::string> packed = packRun(run, {.scheduler = schedulersText(run.scenario->file)});
    if (!packed) return packed.error();
    FreshFolder folder;
    Status saved = folder.create();
    const std::string path = folder.path() + "/run";
    if (saved) saved = writeFileAtomically(path, *packed);
    if (!saved) return saved.error();
    const Result<std::string> answer =
        askPythonModule(ReportValue::object({{"do", "measure"}, {"source", *source}, {"run", path}}));
    if (!answer) return answer.error();
    const std::optional<double> value = finiteNumber(std::string_view(*answer));
    return value ? Result<double>(*value) : failure("%1 is not finite", {name});
}

}  // namespace

CoreFeature pythonCoreFeature() {
    CoreFeature feature;
    if constexpr (!kInBrowser) feature.readScriptedMetric = readPythonMetric;
    return feature;
}

}  // namespace loom
