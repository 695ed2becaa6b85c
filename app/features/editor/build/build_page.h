// What the Build pages share: the sentence about the job, Undo, Redo, "Save a copy" and "Watch it run".
#pragma once

#include "app/frame/page.h"
#include "core/base/function.h"
#include "core/scenario/scenario.h"

namespace loom {

// A subclass adds its tools and its body, with a ChangeList (change_list.h) in it, and overrides showDocument().
class BuildPage : public Page {
    Q_OBJECT

public:
    explicit BuildPage(Studio* studio, QWidget* parent = nullptr);

    // Commits every FieldEdit of the page.
    bool applyEdits() override;

protected:
    // The scenario as it is simulated, sliders included. While there is no document: one without tasks.
    [[nodiscard]] const ScenarioFile& file() const;
    // One undoable change of file(); nothing when it changes nothing. `what` completes "Undo: ". The scenario need not be able to
    // run. Changes in a row with the same `mergeKey` (Studio::newDrag) are one step.
    void edit(const QString& what, const Function<void(ScenarioFile&)>& change, int mergeKey = -1);
    // Called when the page is shown, and whenever file() changes while it is visible.
    virtual void showDocument() {}
    // Likewise, whenever a run has ended or failed to start.
    virtual void showResult() {}
    // Stands in place of the sentence about the job until an empty one is set.
    void setObjection(const Headline& objection);

    void showEvent(QShowEvent* event) override;

private:
    [[nodiscard]] Headline jobSentence() const;
    [[nodiscard]] QString makespanSentence(double makespan) const;
    void showFrame();
    void saveCopy();

    QAction *undo_, *redo_, *watch_, *back_;
    QAction* saveCopy_ = nullptr;
    Headline objection_;
};

}  // namespace loom
