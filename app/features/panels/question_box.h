// What belongs under the slider of a scenario's question: the curve that the slider draws, and the answer on request.
#pragma once

#include <QWidget>

#include "app/session/document/question_curve.h"
#include "app/views/canvas/latest_job.h"

class QLabel;
class QPushButton;

namespace loom {

class QuestionChart;
class Studio;

// Hidden while the scenario has no question.
class QuestionBox : public QWidget {
    Q_OBJECT

public:
    QuestionBox(Studio* studio, QWidget* parent);

private:
    void showTexts();
    void measure();
    void showRun(QuestionCurve measured);
    void setRevealed(bool revealed);
    void completeCurve();

    Studio* studio_;
    QuestionChart* chart_;
    QPushButton* reveal_;
    QLabel* metrics_;
    QLabel* answer_;
    QLabel* description_;
    QLabel* sources_;
    FilePtr swept_;  // the scenario of the last sweep
    LatestJob<QuestionCurve> job_, sweep_;
};

}  // namespace loom
