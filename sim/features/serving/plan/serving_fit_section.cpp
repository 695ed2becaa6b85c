#include "sim/features/serving/plan/serving_fit.h"

#include <cmath>

namespace loom {

namespace {

// A fit that changes the roofline by more than this factor has probably been given another GPU or model than was measured.
constexpr double kSuspectSlowdown = 1.5;
// Assumed: boost clocks let a GPU exceed its data sheet by at most this factor.
constexpr double kSuspectEfficiency = 1.15;

ReportTable fitErrorsTable(const ServingFit::Part& part, const Message& title) {
    constexpr std::pair<const char*, Text> kMetrics[]{
        {"ttft", Text("time to first token")}, {"tpot", Text("time per output token")}, {"latency", Text("end-to-end latency")}};
    ReportTable table({{"metric", title},
                       {"recorded", Text("recorded"), seconds, "s"},
                       {"errorBefore", Text("error before")},
                       {"errorAfter", Text("error after")}});
    for (std::size_t metric = 0; metric < part.recorded.size(); ++metric) {
        const double real = part.recorded[metric];
        const auto error = [real](double simulated) {
            return ReportCell(simulated / real - 1, percentDifference(simulated, real));
        };
        if (real > 0)
            table.add({ReportCell(kMetrics[metric].first, Message(kMetrics[metric].second)), real, error(part.before[metric]),
                       error(part.after[metric])});
    }
    return table;
}

}  // namespace

Message doubtAboutFit(const ServingFit& fit) {
    if (fit.system.find("computeEfficiency") != nullptr &&
        (fit.slowdown > kSuspectSlowdown || fit.slowdown * kSuspectSlowdown < 1))
        return Message(
            "The measured steps take %1 times as long as the data sheet suggests. Check that the model, the GPU and "
            "tensorParallelSize are those of the benchmark.",
            {figure(fit.slowdown, 2)});
    for (const ServingFit::Constant& each : fit.constants)
        if (each.name.ends_with("Efficiency") && each.value > kSuspectEfficiency)
            return Message(
                "The fitted %1 is %2 of the GPU's peak. Check the GPU, and that the benchmark's prompts were not in the prefix "
                "cache.",
                {each.name, percentOf(each.value)});
    return {};
}

ReportSection servingFitSection(const ServingFit& fit) {
    ReportTable constants({{"name", Text("setting", "fit")}, {"before", Text("given", "fit")}, {"value", Text("fitted", "fit")}});
    for (const ServingFit::Constant& each : fit.constants) constants.add({each.name, each.before, each.value});
    Spec system = fit.system;
    for (const auto& [name, before, value] : fit.constants)
        system.set(name, formatNumber(std::lerp(before, value, fit.weight), 4));
    const ReportTable heldOut = fitErrorsTable(fit.heldOut, Text("mean of the held-out requests"));
    const ReportTable all = fitErrorsTable(fit.all, Text("mean of all requests"));
    const std::string error = percentOf(fit.speedError - 1);
    const Message verdict =
        fit.isRejected ? Message(
                             "The given constants predict the benchmark better than fitted ones, so they stay. A step's time is "
                             "uncertain by %1.",
                             {error})
        : fit.heldOut.requests > 0
            ? Message(
                  "The constants are fitted to the first %1 of %2 requests. Judged on the others, a step's time is uncertain by "
                  "%3.",
                  {fit.fitted.requests, fit.all.requests, error})
            : Message(
                  "The benchmark has only means, so no request could be held out. A step's time is taken to be uncertain by %1.",
                  {error});

    ReportSection section(Text("Calibration"));
    section.data["fit"] = ReportValue::object({{"sentence", verdict},
                                               {"system", fit.system.text()},
                                               {"constants", constants.data()},
                                               {"fittedRequests", fit.fitted.requests},
                                               {"heldOutRequests", fit.heldOut.requests},
                                               {"heldOut", heldOut.data()},
                                               {"all", all.data()},
                                               {"weight", fit.weight},
                                               {"rejected", fit.isRejected},
                                               {"speedError", fit.speedError}});
    section.paragraph(verdict);
    section.table(std::move(constants));
    section.table(heldOut);
    section.table(all);
    if (fit.leastWeight < 1)
        section.paragraph(Message(
            "The following settings have %1 of the calibration. They are for this load, on the benchmark's GPU and split.",
            {percentOf(fit.weight)}));
    section.paragraph(Message("to use it: %1", {"--system '" + system.text() + "'"}));
    return section;
}

}  // namespace loom
