// The page of a lesson: its text on the left, its runs on the right.
#pragma once

#include <QKeySequence>

#include "app/frame/page.h"
#include "core/base/function.h"

namespace loom {

class LessonColumn;
class LessonPlayer;
class StageView;

// Its actions() are the keys of a lesson.
class LessonPage : public Page {
    Q_OBJECT

public:
    explicit LessonPage(Studio* studio, QWidget* parent = nullptr);

    void reveal(const QString& key) override;
    [[nodiscard]] bool idle() const override;
    void finishRendering() override;

protected:
    void resizeEvent(QResizeEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addKey(const QString& text, const QList<QKeySequence>& keys, const Function<void()>& action);
    void addKeys();
    void pressSpace();
    void showStop();
    void showStage();
    void showKeys();

    LessonPlayer* player_;
    QWidget *body_, *stagePlace_;
    LessonColumn* column_;
    StageView* stage_ = nullptr;
    int textPixels_ = 0;
};

}  // namespace loom
