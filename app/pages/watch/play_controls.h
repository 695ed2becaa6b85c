// Playback in the tools of the Watch page: five buttons, the time as a field, the speed.
#pragma once

#include <QWidget>

#include "core/base/function.h"

class QLabel;
class QLineEdit;
class QSlider;
class QToolButton;

namespace loom {

class Studio;

class PlayControls : public QWidget {
    Q_OBJECT

public:
    explicit PlayControls(Studio* studio, QWidget* parent = nullptr);

    // Stops playing and gives the keyboard to the field of the time.
    void editTime();
    // Hides the run's length, which would mislead in a lesson with several runs, and the slider's label.
    void showEssentials();

signals:
    void timeEntered();
    void message(const QString& sentence);

protected:
    void changeEvent(QEvent* event) override;

private:
    QToolButton* addButton(const QString& icon, const QString& name, const Function<void()>& action);
    void takeTime();
    void showTime();
    void showSpeed();
    void showPlaying();

    Studio* studio_;
    QToolButton* play_ = nullptr;
    QLineEdit* time_;
    QLabel* end_;
    QSlider* speed_;
    QLabel* speedText_;
};

}  // namespace loom
