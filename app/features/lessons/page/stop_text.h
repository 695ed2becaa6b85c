// What a student reads at one stop of a lesson, from top to bottom.
#pragma once

#include <span>

#include <QWidget>

#include "app/features/lessons/session/prepared_stop.h"

class QVBoxLayout;

namespace loom {

class GuessForm;
class LessonPlayer;
class RequestForm;

// The text below a request or a reveal is made only once that is settled.
class StopText : public QWidget {
    Q_OBJECT

public:
    StopText(LessonPlayer* player, const QFont& base, QWidget* parent = nullptr);

    void refresh();
    // Null without a question.
    [[nodiscard]] GuessForm* guessForm() const { return guess_; }
    [[nodiscard]] bool hasHint() const { return !hints_.empty(); }
    void showHint();

signals:
    void pointedAt(QWidget* part);
    void keysReturned();
    // Asks the window to trigger the action with this object name.
    void commandRequested(const QString& name);

private:
    QWidget* add(QWidget* part);
    QWidget* addHeading(const QString& text, double size);
    void addProse(const std::string& markdown);
    void addWaiting();
    void addVerdict();
    void addSettled();

    LessonPlayer* player_;
    PreparedStopPtr stop_;
    QVBoxLayout* column_;
    GuessForm* guess_ = nullptr;
    RequestForm* request_ = nullptr;
    std::span<const LessonRemark> hints_;  // the hints that are not shown yet
    QList<QWidget*> waiting_;              // stand in for the verdict while the reveal plays
    bool settled_ = false;
};

}  // namespace loom
