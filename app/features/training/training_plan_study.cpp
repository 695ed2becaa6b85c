#include "app/features/training/training_plan_study.h"

#include <map>
#include <utility>

#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/io/text/shell_text.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/features/planning/question/plan_request.h"
#include "sim/features/planning/search/search_space.h"

namespace loom {

namespace {

ScenarioFile firstTrainingQuestion() {
    ScenarioFile file;
    file.workload = Spec{"transformer", {{TrainingPlanStudy::kModel, "llama3-70b"}, {TrainingPlanStudy::kTokens, "15T"}}};
    file.platform = Spec{kGpuClusterName, {}};
    useSystem(file, {"megatron", {}});
    file.plan = {{"deadline", "60 d"}};
    return file;
}

// The part of the file that has the key as a parameter; null for a member of its plan.
template <class File>
auto* specOfTrainingKey(File& file, const QString& key) {
    if (key == TrainingPlanStudy::kGpu) return std::get_if<Spec>(&file.platform);
    const bool isOfJob =
        key == TrainingPlanStudy::kModel || key == TrainingPlanStudy::kWeights || key == TrainingPlanStudy::kTokens;
    return isOfJob ? std::get_if<Spec>(&file.workload) : nullptr;
}

// A job has tokens or steps, and a known model, a number of weights or a shape of its own.
bool givesWayTo(const std::string& parameter, const QString& key) {
    if (key == TrainingPlanStudy::kGpu) return false;
    if (key == TrainingPlanStudy::kTokens) return parameter == "steps";
    return parameter != TrainingPlanStudy::kTokens && parameter != "steps" && parameter != "batch" && parameter != "sequence";
}

}  // namespace

TrainingPlanStudy::TrainingPlanStudy(Studio* studio) : ScenarioStudy(studio, asksAboutTraining, firstTrainingQuestion()) {}

QString TrainingPlanStudy::valueIn(const ScenarioFile& scenario, const QString& key) const {
    const std::string name = key.toStdString();
    if (const Spec* spec = specOfTrainingKey(scenario, key))
        return spec->find(name) != nullptr ? toQString(*spec->find(name)) : QString();
    return scenario.plan.contains(name) ? toQString(scenario.plan.at(name)) : QString();
}

void TrainingPlanStudy::setValue(ScenarioFile& scenario, const QString& key, const QString& text) const {
    const std::string name = key.toStdString(), value = text.trimmed().toStdString();
    if (const Spec* platform = std::get_if<Spec>(&scenario.platform);
        key == kGpu && (!platform || platform->name != kGpuClusterName))
        scenario.platform = Spec{kGpuClusterName, {}};
    if (Spec* spec = specOfTrainingKey(scenario, key)) {
        ranges::erase_if(spec->arguments, [&](const auto& argument) {
            return argument.first == name || (!value.empty() && givesWayTo(argument.first, key));
        });
        if (!value.empty()) spec->set(name, value);
    } else if (value.empty()) {
        scenario.plan.erase(name);
    } else {
        scenario.plan[name] = value;
    }
}

QString TrainingPlanStudy::wrongIn(const QString& key, const QString& text) const {
    ScenarioFile tried = firstTrainingQuestion();
    setValue(tried, key, text);
    const Result<TrainingQuestion> question = trainingQuestionOf(tried.plan, tried);
    return question ? QString() : messageText(question.error().cause);
}

QString TrainingPlanStudy::command() const {
    const FilePtr asked = file();
    std::vector<std::string> words{"clusterloom", "plan", std::get<Spec>(asked->workload).text()};
    if (const auto* platform = std::get_if<Spec>(&asked->platform)) words.insert(words.end(), {"--platform", platform->text()});
    if (asked->system && !asked->system->arguments.empty()) words.insert(words.end(), {"--system", asked->system->text()});
    std::map<std::string, std::string> flags{{"deadline", "--deadline"}, {"goals", "--goal"}, {"price", "--price"}};
    for (const TrainingPlanOption& option : kTrainingPlanOptions) flags[option.key] = option.name;
    const auto currency = asked->plan.find("currency");
    for (const auto& [key, text] : asked->plan) {
        if (!flags.contains(key)) continue;
        const bool lacksCurrency = key == "price" && currency != asked->plan.end() && parseQuantity(text, Dimension::number);
        words.insert(words.end(), {flags.at(key), lacksCurrency ? text + " " + currency->second : text});
    }
    return toQString(shellLine(words));
}

BackgroundStudy::Work TrainingPlanStudy::work() {
    return [this, asked = asked()](Progress&, const BackgroundJob::Post& post) -> Status {
        const Result<TrainingQuestion> question = trainingQuestionOf(asked->plan, *asked);
        Result<TrainingPlan> found = question ? planTraining(*question) : question.error();
        if (!found) return found.error();
        post([this, asked, made = std::make_shared<const TrainingPlan>(std::move(*found))] {
            plan_ = made;
            warnings_ = trainingWarnings(made->question, *asked);
            answered();
        });
        return Done{};
    };
}

void TrainingPlanStudy::watch(const TrainingOption& option) {
    auto run = std::make_shared<ScenarioFile>(scenarioOfTraining(plan_->question, option));
    run->plan = asked()->plan;
    studio().showVariant(run, asked(), tr("%Ln GPU(s)", nullptr, static_cast<int>(option.gpus())));
}

}  // namespace loom
