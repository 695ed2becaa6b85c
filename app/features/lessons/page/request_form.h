// A request of a lesson: what to do, the values that may be changed, and whether it is done.
#pragma once

#include <QWidget>

#include "app/features/lessons/course/format/lesson.h"

class QLabel;
class QPushButton;

namespace loom {

class LessonPlayer;
class Studio;
struct NumberRange;

// For one stop of the player, which must have a request.
class RequestForm : public QWidget {
    Q_OBJECT

public:
    RequestForm(LessonPlayer* player, const QFont& base, QWidget* parent = nullptr);
    void refresh();

signals:
    // A value was chosen with the mouse; the keyboard may go back to the lesson.
    void chosen();

private:
    QWidget* makeControl(const LessonControl& control);
    QWidget* makeList(const LessonControl& control);
    QWidget* makeNumber(const std::string& path, const NumberRange& range);
    QWidget* makeText(const std::string& path);
    void apply(const Setting& setting);
    [[nodiscard]] QStringList figures() const;

    LessonPlayer* player_;
    Studio* studio_;  // the lesson's own studio
    QLabel *figures_, *state_;
    QPushButton* reset_;
};

}  // namespace loom
