#include "app/features/crowd/crowd_frontier.h"

#include <algorithm>
#include <thread>
#include <utility>

#include "app/models/table_text.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/features/crowd/system/crowd_plan.h"

namespace loom {

namespace {

// Large jobs get fewer seeds: they vary less and take longer.
std::uint32_t frontierSeedsFor(std::uint32_t items) {
    constexpr std::uint32_t kItemsOfAPoint = 5000, kMaxSeeds = 20;
    return std::clamp(kItemsOfAPoint / std::max(1U, items), 1U, kMaxSeeds);
}

}  // namespace

TwinColumn CrowdFrontier::column() const {
    const std::string name = parameter();
    if (name == "threshold") return {tr("Threshold")};
    if (name == "answers") return {tr("Answers per item"), {}, releasedHeading("Answers to an item")};
    if (name == "quorum") return {tr("Answers that must agree")};
    if (name == "lead") return {tr("Required vote margin"), {}, releasedHeading("Lead that decides")};
    if (name == "confidence") return {tr("Required confidence"), {}, releasedHeading("Confidence that decides")};
    if (name == "trustAfter") return {tr("Answers until trusted"), {}, releasedHeading("Answers until trust")};
    if (name == "points") return {tr("Required score"), {}, releasedHeading("Points that decide")};
    return {toQString(name)};
}

CrowdFrontier::CrowdFrontier(Studio* studio) : studio_(studio) {
    connect(studio, &Studio::digestChanged, this, [this] {
        if (keepsEnd_) studio_->view().setCursor(studio_->view().end());
        keepsEnd_ = keepsEnd_ && studio_->simulated() == nullptr;
    });
}

std::string CrowdFrontier::parameter() const {
    const RunPtr& run = studio_->view().run();
    return run && crowdPlanOf(run->scenario->system.get()) != nullptr ? frontierParameter(*run->scenario) : std::string();
}

std::optional<ScenarioNumber> CrowdFrontier::number() const {
    return studio_->document().empty() ? std::nullopt : numberIn(*studio_->document().model().file);
}

std::optional<ScenarioNumber> CrowdFrontier::numberIn(const ScenarioFile& file) const {
    const std::string name = parameter();
    std::optional<ScenarioNumber> found = name.empty() ? std::nullopt : findNumber(file, "system." + name);
    if (!found) return found;
    found->name = column().title;
    // These two may be unset: their defaults depend on the job.
    const CrowdSettings& settings = crowdPlanOf(studio_->view().run()->scenario->system.get())->settings;
    if (!found->value) found->value = name == "threshold" ? settings.threshold : settings.answers;
    return found;
}

void CrowdFrontier::choose(double value, int mergeKey) {
    const std::optional<ScenarioNumber> now = number();
    if (!now || now->value == value) return;
    const Model& model = studio_->document().model();
    auto file = std::make_shared<ScenarioFile>(*model.file);
    setNumber(*file, now->path, value);
    keepsEnd_ = studio_->view().cursor() >= studio_->view().end();
    studio_->edit({std::move(file), model.whatIf}, now->name + u' ' + fieldText(value, now->range), mergeKey);
}

void CrowdFrontier::request() {
    const std::string name = parameter();
    if (name.empty()) {
        if (busy()) asked_.reset();  // a cancelled computation must not satisfy a later request
        return job_.stop();
    }
    const ScenarioPtr scenario = studio_->view().run()->scenario;
    ScenarioFile rest = scenario->file;
    ranges::erase_if(rest.system->arguments, [&](const auto& argument) { return argument.first == name; });
    rest.of<YourAnswers>().clear();
    if (rest == asked_ && (busy() || frontier_ || !problem_.isEmpty())) return;
    asked_ = std::move(rest);
    frontier_.reset();
    problem_.clear();
    const FrontierPlan plan{.scenario = scenario, .repeat = frontierSeedsFor(crowdPlanOf(scenario->system.get())->items())};
    job_.start([this, plan](Progress& progress, const BackgroundJob::Post& post) {
        // One core is left to the run that the slider asks for.
        const Result<Frontier> found = frontierOf(plan, std::max(2U, std::thread::hardware_concurrency()) - 1, progress);
        post([this, found] {
            if (!found) problem_ = errorText(found.error());
            if (found && !found->cancelled) frontier_ = *found;
            emit frontierChanged();
        });
    });
    emit frontierChanged();
}

}  // namespace loom
