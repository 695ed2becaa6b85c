// The small parts of a lesson's text column.
#pragma once

#include <string_view>

#include <QAbstractButton>
#include <QFont>

#include "core/base/function.h"

class QLabel;
class QPushButton;

namespace loom {

struct AskBlock;

QFont boldLessonFont(const QFont& base, double factor);
// Paragraphs and headings; `base` is the font of the column.
QLabel* proseLabel(std::string_view markdown, const QFont& base);
// A label for one line of Markdown.
QLabel* phraseLabel(std::string_view markdown);
// The words of a choice, or a number with its unit, as plain text.
QString guessText(const AskBlock& ask, double value);
// A click leaves the keyboard where it is, so that Space keeps leading through the lesson.
QPushButton* lessonButton(const QString& name, const QString& text, const Function<void()>& action);

// A button whose words wrap. With a `key` from 1 it is a choice of a question, else it plays a run.
class CardButton : public QAbstractButton {
    Q_OBJECT

public:
    CardButton(std::string_view markdown, int key, QWidget* parent = nullptr);
    void setHands(int hands);

protected:
    void paintEvent(QPaintEvent* event) override;
    void nextCheckState() override {}  // the checked state follows the guess, not the click

private:
    QLabel *hands_, *key_;
};

// One dot for each step. Left and Right go to the neighbours.
class StepDots : public QWidget {
    Q_OBJECT

public:
    explicit StepDots(QWidget* parent = nullptr);
    void setSteps(int count, int current, int furthest);

signals:
    void chosen(int step);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    bool event(QEvent* event) override;

private:
    [[nodiscard]] double pitch() const;
    [[nodiscard]] double left() const { return (width() - count_ * pitch()) / 2; }

    int count_ = 1, current_ = 0, furthest_ = 0;
};

}  // namespace loom
