// The page on which an exercise is typed, and drawn as its question or its solution.
#pragma once

#include "app/frame/feature.h"
#include "app/frame/page.h"

class QLabel;

namespace loom {

class CellTableView;
class CodeEdit;
class ExerciseCanvas;
class ExerciseDraft;
class Segments;

class ExercisePage : public Page {
    Q_OBJECT

public:
    explicit ExercisePage(Studio* studio);

    [[nodiscard]] bool idle() const override;
    void finishRendering() override;
    // A text without a file of its own needs a name in any case.
    void save(bool asksForName);

protected:
    void showEvent(QShowEvent* event) override;
    // Takes Ctrl+S from the window while the page is visible, wherever the focus is.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showSolution();
    void exportSheet();

    ExerciseDraft& draft_;
    CodeEdit* edit_;
    QLabel *verdict_, *mistake_;
    Segments* side_;
    ExerciseCanvas* canvas_;
    CellTableView* table_;
    QAction* sheet_;
};

void addExercisePage(Feature& feature);
// For FeatureFiles.
bool openExerciseFile(const Navigator& navigator, const QStringList& paths);

}  // namespace loom
