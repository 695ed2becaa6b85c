#include "app/cli/runs/steps_report.h"

#include <array>
#include <string>
#include <utility>
#include <vector>

namespace loom::cli {

namespace {

struct StepName {
    const char* key;
    const char* label;
};

const StepName& stepName(StepCause cause) {
    static constexpr std::array<StepName, static_cast<std::size_t>(StepCause::rest) + 1> kNames{{
        {"transfers", "transfers that the formula adds"},
        {"sharing", "workers share the tasks"},
        {"offCore", "threads waiting for a processor core"},
        {"work", "time the tasks compute"},
        {"programs", "programs beside the tasks"},
        {"lost", "lost work"},
        {"down", "workers that are down"},
        {"inputs", "waiting for inputs"},
        {"waiting", "waiting for the next task"},
        {"finished", "workers idle at the end"},
        {"rest", "smaller differences"},
    }};
    return kNames[static_cast<std::size_t>(cause)];
}

std::string signedStep(const AnswerStep& step, const ShownScale& scale) {
    return std::string(step.shown < 0 ? "-" : "+").append(scale.text(step.shown));
}

}  // namespace

ReportSection answerStepsSection(const std::optional<ThreeAnswers>& answers, const Message& heading) {
    ReportSection section;
    ReportValue& data = section.data["sameJob"];
    if (!answers) return section;
    const ThreeAnswers& exact = *answers;
    const ShownAnswers shown = roundAnswers(exact);
    ReportTable table = ReportTable::ofFacts(Text("answer or step"), Text("time"));
    const auto add = [&](const std::vector<AnswerStep>& steps, const char* key, const char* title, double time,
                         std::int64_t rounded) {
        ReportTable rows({{"cause"}, {"seconds"}, {"shown"}});
        for (const AnswerStep& step : steps) {
            const char* own = exact.stepLabel != nullptr ? exact.stepLabel(step.cause) : nullptr;
            table.add({std::string("  ") + (own != nullptr ? own : stepName(step.cause).label), signedStep(step, shown.scale)});
            rows.add({stepName(step.cause).key, step.seconds, signedStep(step, shown.scale)});
        }
        table.add({title, shown.scale.text(rounded)});
        data[key] = ReportValue::object(
            {{"seconds", time}, {"shown", shown.scale.text(shown.scale.round(time))}, {"steps", rows.data()}});
    };
    data["workers"] = exact.simulated.cores;
    add({}, "formula", "formula", exact.formula, shown.formula);
    add(shown.toSimulation, "simulation", "simulation", exact.simulated.makespan, shown.simulation);
    data["real"] = nullptr;
    if (exact.real && shown.real) add(shown.toReal, "real", "real run", exact.real->makespan, *shown.real);
    section.line(Message("%1:", {heading}));
    section.table(std::move(table));
    return section;
}

}  // namespace loom::cli
