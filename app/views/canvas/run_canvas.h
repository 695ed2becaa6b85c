// A canvas that shows the run of a ViewState: selection, hover and faults work alike in all of them.
#pragma once

#include "app/common/picture/drawing.h"
#include "app/state/view_state.h"
#include "app/views/canvas/canvas.h"

namespace loom {

// Repaints when run, cursor, selection or hover change. A click selects, Esc clears, X crashes the selection's node,
// cuts its cable or drops its message, and Shift+X repairs.
class RunCanvas : public Canvas {
    Q_OBJECT

public:
    // `state` outlives the canvas.
    explicit RunCanvas(ViewState* state, QWidget* parent = nullptr);

    [[nodiscard]] ViewState* state() const { return state_; }
    // What is painted at `position`.
    [[nodiscard]] virtual Selection at(QPointF position) const = 0;
    // Describes `thing` at the cursor's time in lines of plain text. The default handles tasks, nodes and processes.
    [[nodiscard]] virtual QString describe(const Selection& thing) const;
    // What a row of the twin stands for.
    [[nodiscard]] virtual Selection twinThing(int row) const = 0;
    // Off for a run that cannot be forked, such as a recorded one.
    void setFaultsOffered(bool offered) { faultsOffered_ = offered; }
    [[nodiscard]] bool offersFaults() const { return faultsOffered_; }

    [[nodiscard]] QString tipAt(QPointF position) const override { return describe(at(position)); }
    [[nodiscard]] QString summary() const override;
    void selectTwinRow(int row) override { state_->select(row >= 0 ? twinThing(row) : Selection()); }

signals:
    // Emitted after a double-click or Enter; `thing` is already selected.
    void opened(const loom::Selection& thing);

protected:
    // What a right-click at `position` offers to break; by default the thing there.
    [[nodiscard]] virtual FaultRequest faultTargetAt(QPointF position) const;
    // What the keyboard breaks.
    [[nodiscard]] virtual FaultRequest selectedFaultTarget() const;
    [[nodiscard]] virtual Time faultTimeAt(QPointF /*position*/) const { return state_->cursor(); }

    // Does what a button of a picture says to the target, at the cursor.
    void requestFault(FaultRequest fault, picture::Command command);

    void clicked(const CanvasPointer& pointer) override { state_->select(at(pointer.position)); }
    void doubleClicked(const CanvasPointer& pointer) override;
    Qt::CursorShape pointedAt(QPointF position) override;
    void pointerLeft() override { state_->hover({}); }
    bool openSelected() override;
    bool goBack() override;
    void fillMenu(QMenu& menu, QPointF position, bool byMouse) override;
    [[nodiscard]] bool keepsKey(const QKeyEvent& event) const override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] QString describeTask(TaskId task) const;
    [[nodiscard]] bool isCrashKey(const QKeyEvent& event) const;

    ViewState* state_;
    bool faultsOffered_ = true;
};

}  // namespace loom
