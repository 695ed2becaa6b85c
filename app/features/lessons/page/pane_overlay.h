// What a lesson draws over a run's time canvas: hatching, "done at" and guesses.
#pragma once

#include <vector>

#include <QWidget>

namespace loom {

class LessonPlayer;
class RunPane;
class TimeLayout;

// Covers its pane and lets the mouse through. The hatching is decoration: a hidden run has nothing beneath it.
class PaneOverlay : public QWidget {
    Q_OBJECT

public:
    PaneOverlay(LessonPlayer* player, RunPane* pane);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    // Guesses at one place. Coordinates are those of the canvas.
    struct Pile {
        double x = 0;
        double low = 0, high = 0;  // the range of its guesses
        int hands = 0;
        bool chosen = false;
    };

    [[nodiscard]] const TimeLayout& timeLayout() const;
    [[nodiscard]] std::vector<Pile> piles(const QRectF& area, double gap) const;
    void paintCurtain(QPainter& painter, const QRectF& area) const;
    void paintHands(QPainter& painter, const QRectF& area) const;
    void paintGuessMarks(QPainter& painter, bool labelled) const;
    void paintEnd(QPainter& painter) const;

    LessonPlayer* player_;
    RunPane* pane_;
};

}  // namespace loom
