#include "core/results/measures/own_metric.h"

#include <filesystem>

#include "core/extension/core_feature.h"
#include "core/schedule/own_schedulers.h"
#include "core/schedule/python_files.h"

namespace loom {

std::optional<OwnMetric> OwnMetric::named(std::string_view text) {
    if (!text.starts_with(kOwnSchedulerPrefix) && !text.contains(".py")) return std::nullopt;
    const Result<Spec> spec = parseSpec(text);
    return spec && (namesOwnScheduler(*spec) || namesPython(spec->name)) ? std::optional(OwnMetric{*spec}) : std::nullopt;
}

Status OwnMetric::check() const {
    if (spec.arguments.size() > (better() == Better::unstated ? 0 : 1))
        return failure("a metric of your own takes only [better=more] or [better=less]");
    if (!namesPython(spec.name)) return Done{};
    std::error_code failed;
    const std::string file = fileOfScript(spec.name);
    const Status allowed =
        std::filesystem::exists(file, failed) ? checkPythonIsAllowed(file) : failure("cannot be opened: no such script");
    return allowed ? allowed : failure(allowed.error().in(file).message());
}

Better OwnMetric::better() const {
    const std::string* word = spec.find("better");
    return word == nullptr   ? Better::unstated
           : *word == "more" ? Better::more
           : *word == "less" ? Better::less
                             : Better::unstated;
}

std::string OwnMetric::title() const {
    const bool namesFunction = !namesPython(spec.name) || fileOfScript(spec.name) != spec.name;
    return namesFunction ? spec.name.substr(spec.name.rfind(':') + 1) : std::filesystem::path(spec.name).stem().string();
}

Result<double> OwnMetric::valueOf(const Run& run) const {
    if (const Status fits = check(); !fits) return fits.error();
    const OwnSchedulers* own = run.scenario->file.ownSchedulers.get();
    if (own != nullptr && own->metrics.contains(spec.name)) return own->metrics.at(spec.name)(run);
    const auto read = findHook(coreFeatures(), &CoreFeature::readScriptedMetric);
    if (read == nullptr || !namesPython(spec.name))
        return failure("the metric %1 is a part of a program in Python or C++ and is known only there", {spec.name});
    const Result<double> value = read(run, spec.name);
    return value ? value : failure(value.error().message());
}

}  // namespace loom
