// How to ask the people of the open scenario: the question in its key `plan`, and the answer, which is found in the background.
#pragma once

#include <memory>

#include <QString>

#include "app/features/studies/background_study.h"
#include "app/session/document/document.h"
#include "sim/features/crowd/plan/labelling_messages.h"
#include "sim/features/crowd/plan/labelling_plan.h"

namespace loom {

using LabellingPlanPtr = std::shared_ptr<const LabellingPlan>;

// GUI thread only. Typing edits the document.
class LabellingPlanStudy : public FormStudy {
    Q_OBJECT

public:
    explicit LabellingPlanStudy(Studio* studio);

    // Whether the document has people who label items.
    [[nodiscard]] bool applies() const;
    // The keys are the members of the key `plan`.
    [[nodiscard]] QString value(const QString& key) const override;
    [[nodiscard]] QString wrongIn(const QString& key, const QString& text) const override;
    void type(const QString& key, const QString& text) override;

    // Null after an error. Preliminary plans come first, and the sensitivity analysis arrives later than the rest.
    [[nodiscard]] LabellingPlanPtr plan() const { return error() ? nullptr : plan_; }
    [[nodiscard]] bool hasAnswer() const override { return plan() != nullptr; }
    // Shows a typical run of one configuration in Watch.
    void watch(const TriedConfig& way, const QString& title);

private:
    // The cache that survives edits of the question. Only the job's thread uses it.
    struct Runs {
        PlanSubjectPtr subject{};
        RunCache cache{};
    };

    void followDocument() override;
    [[nodiscard]] Work work() override;
    Status findPlan(const FilePtr& file, Runs& runs, Progress& progress, const BackgroundJob::Post& post);

    FilePtr asked_;
    std::shared_ptr<Runs> runs_;
    PlanSubjectPtr subject_;  // null until it has been computed for `asked_`
    LabellingPlanPtr plan_;
};

}  // namespace loom
