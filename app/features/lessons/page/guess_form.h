// A question with its choices or its number field, "How sure?", and the hands of a class.
#pragma once

#include <vector>

#include <QWidget>

#include "app/features/lessons/course/format/lesson.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace loom {

class CardButton;
class LessonPlayer;
class Segments;

// For one stop of the player, which must have a question.
class GuessForm : public QWidget {
    Q_OBJECT

public:
    GuessForm(LessonPlayer* player, const QFont& base, QWidget* parent = nullptr);

    void refresh();
    // Handles the keys 1 to 9.
    void pressDigit(int digit);
    // Whether the guess may be handed in. Else it points at what is missing; "How sure?" is asked for once.
    [[nodiscard]] bool confirm();
    // Null for a question with choices.
    [[nodiscard]] QLineEdit* field() const { return field_; }

signals:
    void entered();
    void restartRequested();
    // Asks the column to scroll to this part.
    void pointedAt(QWidget* part);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QLayout* makeNumberRow();
    QLayout* makeSureRow();
    QLayout* makeHandsRow();
    void takeTyped();
    bool countTyped();
    void say(const QString& sentence);

    LessonPlayer* player_;
    AskBlock ask_;
    std::vector<CardButton*> choices_;
    QLineEdit* field_ = nullptr;
    QPushButton *check_ = nullptr, *undo_ = nullptr, *restart_ = nullptr;
    Segments* sure_ = nullptr;
    QCheckBox* counts_ = nullptr;
    QLabel *sureTitle_, *handsHelp_, *remark_;
    bool askedHowSure_ = false;
};

}  // namespace loom
