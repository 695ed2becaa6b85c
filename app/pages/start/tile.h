// The two building blocks of the start page.
#pragma once

#include <QAbstractButton>

#include "core/base/function.h"

class QLabel;

namespace loom {

// A button whose face is the widgets in its layout. Enter and Space click it.
class Tile : public QAbstractButton {
public:
    enum class Border : bool { around, below };
    explicit Tile(const QString& name, Border border = Border::around);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    Border border_;
};

// Painted by a function, antialiased.
class Illustration : public QWidget {
public:
    using Paint = Function<void(QPainter&, const QRectF&)>;
    explicit Illustration(Paint paint);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    Paint paint_;
};

// The last line of a tile: `facts`, and in the accent colour what a click does, unless `action` is empty.
QLayout* tileFoot(QLabel* facts, const QString& action);

// Lets a label wrap inside long file names and paths.
QString withBreakPoints(const QString& text);

}  // namespace loom
