// Something to open: a miniature of its run, a title, one sentence and a line of numbers.
#pragma once

#include <memory>

#include <QVariantAnimation>

#include "app/pages/start/tile.h"

class QLabel;

namespace loom {

class Miniature;

// The miniature plays in a loop while the card has the mouse or the focus, unless less motion is asked for.
class Card : public Tile {
    Q_OBJECT

public:
    Card(const QString& title, const QString& sentence, const QString& action = {}, const QString& subtitle = {});

    // Draws a curtain below the miniature.
    void addCurtain() { curtain_ = true; }
    // `miniature` may be null. If `facts` is empty, the current facts stay.
    void setRun(std::shared_ptr<Miniature> miniature, const QString& facts);
    [[nodiscard]] bool playing() const { return loop_.state() == QAbstractAnimation::Running; }

protected:
    bool event(QEvent* event) override;

private:
    void updatePlaying();
    void paintPicture(QPainter& painter, const QRectF& area);

    QString sentence_;
    bool curtain_ = false;
    std::shared_ptr<Miniature> miniature_;
    QVariantAnimation loop_;
    Illustration* picture_;
    QLabel* facts_;
};

}  // namespace loom
