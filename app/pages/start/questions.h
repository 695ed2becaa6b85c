// The questions that other tabs answer.
#pragma once

#include <utility>

#include <QWidget>

#include "app/frame/feature.h"

namespace loom {

// Lengths are shares of the width. The emblems stand for no data, so they have neither names nor numbers.
void paintEmblemBars(QPainter& painter, const QRectF& area, const QList<std::pair<double, QColor>>& bars);

class Questions : public QWidget {
    Q_OBJECT

public:
    explicit Questions(QWidget* parent = nullptr);

    // One line of links instead of tiles.
    void setCompact(bool compact);

signals:
    void asked(const loom::QuestionInfo& question);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void arrange();

    QWidget *heading_, *links_, *tiles_;
};

}  // namespace loom
