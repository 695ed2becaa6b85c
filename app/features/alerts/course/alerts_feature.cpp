#include <map>

#include "app/common/course/course_feature.h"
#include "app/common/picture/feature_histories.h"
#include "core/base/ranges.h"
#include "core/features/alerts/results/alert_records.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/results/trace/run.h"

namespace loom {

namespace {

class AlertMarks final : public AlertHistory {
public:
    explicit AlertMarks(const Scenario& scenario) : scenario_(scenario) {}

    State read(const Record& record) override {
        const AlertMark mark = alertMarkOf(record);
        const std::uint32_t rule = first_.try_emplace(mark.alert, mark).first->second.rule;
        return {mark.alert, rule, mark.state == AlertState::pending, mark.state == AlertState::firing};
    }
    [[nodiscard]] std::string nameOfRule(std::uint32_t rule) const override {
        AlertMark ofRule;
        ofRule.rule = rule;
        return alertName(scenario_, ofRule);
    }
    [[nodiscard]] std::string nameOf(std::uint32_t alert, const picture::Aliases& aliases) const override {
        const AlertMark& mark = first_.at(alert);
        const std::string entity = alertEntityName(scenario_, mark.about, mark.entity);
        return aliases.nameOf(nameOfRule(mark.rule)) + (entity.empty() ? "" : " " + aliases.nameOf(entity));
    }
    [[nodiscard]] NodeId nodeOf(std::uint32_t alert) const override { return alertNode(scenario_, first_.at(alert)); }

private:
    const Scenario& scenario_;
    std::map<std::uint32_t, AlertMark> first_;  // the first record of each alert
};

}  // namespace

CourseFeature alertsCourseFeature() {
    CourseFeature feature;
    feature.makeAlertHistory = [](const Run& run) -> std::unique_ptr<AlertHistory> {
        return std::make_unique<AlertMarks>(*run.scenario);
    };
    feature.showsName = [](const Scenario& scenario, const std::string& pattern) {
        const auto matches = [&](const PlannedRule& rule) { return picture::Aliases::matches(pattern, rule.spec.name); };
        return scenario.part<AlertPlan>() != nullptr && ranges::any_of(scenario.part<AlertPlan>()->rules, matches);
    };
    feature.whyNotInBrowser = [](const Scenario& scenario) {
        return scenario.part<AlertPlan>() != nullptr ? Message("the engine for browsers has no monitoring") : Message();
    };
    return feature;
}

}  // namespace loom
