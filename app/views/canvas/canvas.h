// The base of every painted view: mouse, keys, tooltips, menu, focus ring and table twin. It knows nothing of runs.
#pragma once

#include <QList>
#include <QPointer>
#include <QTimer>
#include <QVariant>
#include <QWidget>

#include "app/views/canvas/vector_paintable.h"

class QAbstractItemModel;
class QMenu;

namespace loom {

class TwinModel;

// Positions are in logical pixels of the widget.
struct CanvasPointer {
    QPointF position{};
    QPointF origin{};  // where the button went down
    QPointF delta{};   // the movement since the last step of the drag
    Qt::KeyboardModifiers modifiers{};
};

struct TwinColumn {
    QString title{};
    QString unit{};         // the unit of the numbers in CSV, such as "s"; empty for texts and counts
    QString exportTitle{};  // replaces the title in exports, unless it is empty
    int exportPlace = 0;    // as ReleasedColumn::place
    friend bool operator==(const TwinColumn&, const TwinColumn&) = default;
};

struct TwinCell {
    QString text{};
    QVariant bare{};  // the number in SI base units for CSV; if invalid, the text is exported
};

// GUI thread only. Keys: W and S zoom, A and D pan (up and down with Shift), Z fits, Up and Down walk the twin's rows, Enter
// opens, Esc goes back, T shows the table, Menu and Shift+F10 open the menu. For more keys override keyPressEvent and keepsKey.
class Canvas : public QWidget, public VectorPaintable {
    Q_OBJECT

public:
    explicit Canvas(QWidget* parent = nullptr);
    ~Canvas() override;

    // What the picture leaves out, as a sentence; empty when it shows everything.
    [[nodiscard]] const QString& notice() const { return notice_; }
    // Plain text; empty for no tooltip.
    [[nodiscard]] virtual QString tipAt(QPointF /*position*/) const { return {}; }
    // Cursor and selection in words, for screen readers.
    [[nodiscard]] virtual QString summary() const { return {}; }

    // A factor above 1 magnifies. Keys, wheel and drag call these only after setZoomable(true).
    virtual void zoomAt(QPointF /*position*/, double /*factor*/) {}
    // Moves the content by `pixels`.
    virtual void pan(QPointF /*pixels*/) {}
    virtual void fit() {}

    // The "twin" is the picture as a table, for screen readers and export. Cells are requested one at a time.
    [[nodiscard]] virtual QList<TwinColumn> twinColumns() const { return {}; }
    [[nodiscard]] virtual int twinRowCount() const { return 0; }
    [[nodiscard]] virtual TwinCell twinCell(int /*row*/, int /*column*/) const { return {}; }
    // Where the row's thing is painted; empty if nowhere.
    [[nodiscard]] virtual QRectF twinRect(int /*row*/) const { return {}; }
    // Row -1 means that nothing is selected.
    [[nodiscard]] virtual int selectedTwinRow() const { return -1; }
    virtual void selectTwinRow(int /*row*/) {}
    // The twin as an up-to-date model, owned by the canvas.
    [[nodiscard]] QAbstractItemModel* twin();
    // Opens the twin in a window of its own.
    void showTable();

signals:
    void noticeChanged();
    // Emitted after contentChanged(), at most ten times a second.
    void twinChanged();

protected:
    // Repaints, and soon tells table and screen readers. Cheap: call it whenever cells, rows or the selection change.
    void contentChanged();
    // May be called while painting.
    void setNotice(const QString& notice);
    void setZoomable(bool zoomable) { zoomable_ = zoomable; }

    // Paints the whole widget, background included; the focus ring is added.
    virtual void paintCanvas(QPainter& painter) = 0;

    // The left button went down. True takes the drag: dragMoved and dragEnded follow once the mouse has moved a few pixels.
    // False lets a drag pan. Either way a release without a move is a click.
    virtual bool pressed(const CanvasPointer& /*pointer*/) { return false; }
    virtual void dragMoved(const CanvasPointer& /*pointer*/) {}
    virtual void dragEnded(const CanvasPointer& /*pointer*/) {}
    // Called instead of dragEnded() after Esc or another button.
    virtual void dragCancelled() {}
    virtual void clicked(const CanvasPointer& /*pointer*/) {}
    virtual void doubleClicked(const CanvasPointer& /*pointer*/) {}
    // The mouse moved without a button. Returns the shape of its pointer.
    virtual Qt::CursorShape pointedAt(QPointF /*position*/) { return Qt::ArrowCursor; }
    virtual void pointerLeft() {}
    // Called only while the canvas has the focus or Ctrl is held. By default the wheel zooms, and pans with Shift.
    virtual void wheelTurned(const CanvasPointer& pointer, QPointF notches);
    // These handle Enter and Esc. Returning false passes the key on to the parent.
    virtual bool openSelected() { return false; }
    virtual bool goBack() { return false; }
    // True for a key that the window's shortcuts must leave to the canvas.
    [[nodiscard]] virtual bool keepsKey(const QKeyEvent& event) const;
    // Adds entries above "Fit view" and "Show as a table". From the keyboard, `position` is keyAnchor().
    virtual void fillMenu(QMenu& /*menu*/, QPointF /*position*/, bool /*byMouse*/) {}
    // Where keys zoom and open the menu: the selected thing if it is visible, else the middle.
    [[nodiscard]] virtual QPointF keyAnchor() const;

    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    enum class Drag { none, pressed, moving };

    void paintEvent(QPaintEvent* event) final;
    void mousePressEvent(QMouseEvent* event) final;
    void mouseMoveEvent(QMouseEvent* event) final;
    void mouseReleaseEvent(QMouseEvent* event) final;
    void mouseDoubleClickEvent(QMouseEvent* event) final;
    void wheelEvent(QWheelEvent* event) final;
    void contextMenuEvent(QContextMenuEvent* event) final;

    [[nodiscard]] CanvasPointer pointerOf(const QMouseEvent& event) const;
    bool cancelDrag();
    bool handleKey(const QKeyEvent& event);
    bool moveViewByKey(const QKeyEvent& event);
    bool stepTwinRow(int step);
    void openMenu(QPointF position, bool byMouse);

    QString notice_;
    bool zoomable_ = false;
    Drag drag_ = Drag::none;
    bool dragTaken_ = false;
    QPointF dragOrigin_, dragLast_;
    TwinModel* twin_ = nullptr;
    QPointer<QWidget> twinWindow_;
    QTimer twinTimer_;
};

}  // namespace loom
