#include "app/features/crowd/labels/labelling_plan_study.h"

#include <utility>

#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/scenario/operations/saved_questions.h"

namespace loom {

namespace {

PlanKeys withTypedMember(PlanKeys keys, const QString& key, const QString& text) {
    for (const char* kept : kKeptAnswerKeys) keys.erase(kept);
    keys.erase(key.toStdString());
    if (!text.trimmed().isEmpty()) keys[key.toStdString()] = text.trimmed().toStdString();
    return keys;
}

}  // namespace

LabellingPlanStudy::LabellingPlanStudy(Studio* studio) : FormStudy(studio) {}

bool LabellingPlanStudy::applies() const { return studio().original() && asksPeople(*studio().original()); }

QString LabellingPlanStudy::value(const QString& key) const {
    const std::string name = key.toStdString();
    return applies() && studio().original()->plan.contains(name) ? toQString(studio().original()->plan.at(name)) : QString();
}

QString LabellingPlanStudy::wrongIn(const QString& key, const QString& text) const {
    if (!applies()) return {};
    if (subject_) {
        const Result<PlanQuestion> question =
            labellingQuestionOf(withTypedMember(studio().original()->plan, key, text), subject_);
        if (!question && toQString(question.error().place) == key) return messageText(question.error().cause);
    }
    // Even before the planner has read the scenario, a value must not make the saved file unreadable.
    ScenarioFile alone;
    alone.plan = withTypedMember({}, key, text);
    const Result<ScenarioFile> read = parseScenario(formatScenario(alone), {});
    return read ? QString() : messageText(read.error().cause);
}

void LabellingPlanStudy::type(const QString& key, const QString& text) {
    if (!applies() || text.trimmed() == value(key)) return;
    auto edited = std::make_shared<ScenarioFile>(*studio().original());
    edited->plan = withTypedMember(std::move(edited->plan), key, text);
    studio().document().edit({std::move(edited), {}}, labelled(tr("the plan's question"), key));
}

Status LabellingPlanStudy::findPlan(const FilePtr& file, Runs& runs, Progress& progress, const BackgroundJob::Post& post) {
    if (!runs.subject) {
        Result<PlanSubject> subject = planSubjectOf(file, progress);
        if (progress.cancelled()) return Done{};
        if (!subject) return subject.error();
        runs.subject = std::make_shared<const PlanSubject>(std::move(*subject));
    }
    post([this, subject = runs.subject] { subject_ = subject; });
    const auto publish = [&](const LabellingPlan& plan) {
        if (progress.cancelled()) return;
        post([this, found = std::make_shared<const LabellingPlan>(plan)] {
            plan_ = found;
            answered();
        });
    };
    const Result<PlanQuestion> question = labellingQuestionOf(file->plan, runs.subject);
    Result<LabellingPlan> plan = question ? planLabelling(*question, runs.cache, progress, publish) : question.error();
    if (!plan) return plan.error();
    publish(*plan);
    Result<std::vector<LabellingCase>> cases = weighLabelling(*plan, runs.cache, progress);
    if (!cases) return cases.error();
    plan->cases = std::move(*cases);
    publish(*plan);
    return Done{};
}

void LabellingPlanStudy::followDocument() {
    const FilePtr file = applies() ? studio().original() : nullptr;
    if (file == asked_) return;
    if (!file || !asked_ || !differOnlyInQuestions(*file, *asked_)) {
        runs_ = file ? std::make_shared<Runs>() : nullptr;
        subject_.reset();
        plan_.reset();
    }
    asked_ = file;
    invalidate();
}

BackgroundStudy::Work LabellingPlanStudy::work() {
    if (!asked_) return {};
    return [this, file = asked_, runs = runs_](Progress& progress, const BackgroundJob::Post& post) {
        return findPlan(file, *runs, progress, post);
    };
}

void LabellingPlanStudy::watch(const TriedConfig& way, const QString& title) {
    Result<ScenarioFile> file = scenarioOfRun(*plan_->question().subject, way.outcome.point, way.outcome.usualRun);
    if (!file) return;
    file->plan = asked_->plan;
    studio().showVariant(std::make_shared<const ScenarioFile>(std::move(*file)), asked_, title);
}

}  // namespace loom
