// Mouse and keys of the diagram canvas.
#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include <QContextMenuEvent>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QMenu>

#include "app/views/diagram/diagram_canvas.h"

namespace loom {

namespace {

constexpr double kGrip = 6;  // pixels around an edge or a line that count as on it
constexpr double kButtonZoom = 1.25;

// Null for a key that is no arrow.
QPointF arrowDirection(int key) {
    return QPoint((key == Qt::Key_Right) - (key == Qt::Key_Left), (key == Qt::Key_Down) - (key == Qt::Key_Up));
}

bool extendsSelection(Qt::KeyboardModifiers modifiers) { return modifiers.testAnyFlags(Qt::ShiftModifier | Qt::ControlModifier); }

}  // namespace

void DiagramCanvas::setMode(Mode mode) {
    mode_ = mode;
    dragCancelled();
}

std::size_t DiagramCanvas::boxAt(QPointF position) const {
    const double grip = kGrip / 2 * std::min(1.0, camera_.scale);
    for (std::size_t b = diagram_->boxes.size(); b-- > 0;)
        if (camera_.toScreen(diagram_->boxes[b].rect).adjusted(-grip, -grip, grip, grip).contains(position)) return b;
    return kNoBox;
}

std::size_t DiagramCanvas::frameAt(QPointF position) const {
    for (std::size_t b = diagram_->boxes.size(); b-- > 0;)
        if (!diagram_->boxes[b].dropHint.isEmpty() && diagram_->boxes[b].rect.contains(camera_.toWorld(position))) return b;
    return kNoBox;
}

int DiagramCanvas::shapeAt(QPointF position) const {
    const std::size_t box = boxAt(position), boxes = diagram_->boxes.size();
    if (box != kNoBox && diagram_->boxes[box].look != DiagramBox::Look::frame) return static_cast<int>(box);
    for (const DiagramHotspot& spot : hotspots_)
        if (spot.kind == DiagramHotspot::Kind::lineLabel && spot.rect.contains(position))
            return static_cast<int>(boxes + spot.shape);
    int nearest = box != kNoBox ? static_cast<int>(box) : -1;
    double least = kGrip / camera_.scale;
    for (std::size_t l = 0; l < diagram_->lines.size(); ++l) {
        const DiagramLine& line = diagram_->lines[l];
        if (box != kNoBox && diagram_->boxes[line.from].frame == kNoBox && diagram_->boxes[line.to].frame == kNoBox) continue;
        const double distance = distanceToPath(camera_.toWorld(position), diagram_->path(line));
        if (distance >= least) continue;
        least = distance;
        nearest = static_cast<int>(boxes + l);
    }
    return nearest;
}

std::optional<DiagramHotspot> DiagramCanvas::buttonAt(QPointF position) const {
    for (auto spot = hotspots_.rbegin(); spot != hotspots_.rend(); ++spot) {
        if (spot->kind == DiagramHotspot::Kind::lineLabel || !spot->rect.contains(position)) continue;
        if (spot->kind == DiagramHotspot::Kind::zoom || boxAt(position) == spot->shape) return *spot;
    }
    return std::nullopt;
}

bool DiagramCanvas::startsLine(std::size_t box, QPointF position) const {
    if (box == kNoBox || diagram_->boxes[box].items.size() != 1) return false;
    const QRectF shown = camera_.toScreen(diagram_->boxes[box].rect);
    const double grip = std::min(kGrip, shown.height() / 6);
    return mode_ == Mode::connect || !diagram_->movable || !shown.adjusted(grip, grip, -grip, -grip).contains(position);
}

QPointF DiagramCanvas::dragOffset() const { return snappedToGrid((dragged_->position - dragged_->origin) / camera_.scale); }

void DiagramCanvas::choose(int shape, bool toggle) {
    ItemList items = toggle ? selection_ : ItemList();
    if (shape >= 0 && toggle && isMarked(shape))
        std::erase_if(items, [&](std::uint32_t item) { return std::ranges::binary_search(itemsOf(shape), item); });
    else if (shape >= 0)
        items.insert(items.end(), itemsOf(shape).begin(), itemsOf(shape).end());
    select(std::move(items));
    if (shape >= 0 && !toggle) current_ = shape;
}

bool DiagramCanvas::pressed(const CanvasPointer& pointer) {
    dragged_.reset();
    gesture_ = Gesture::none;
    if (buttonAt(pointer.position) || mode_ == Mode::place) return false;
    pressedBox_ = boxAt(pointer.position);
    if (extendsSelection(pointer.modifiers))
        gesture_ = Gesture::band;  // NOLINT(bugprone-branch-clone): the order of the conditions decides
    else if (startsLine(pressedBox_, pointer.position))
        gesture_ = Gesture::connect;
    else if (pressedBox_ != kNoBox && diagram_->movable)
        gesture_ = Gesture::move;
    else if (fitted_)  // everything is in sight, so there is nothing to pan to
        gesture_ = Gesture::band;
    return gesture_ != Gesture::none;
}

void DiagramCanvas::dragMoved(const CanvasPointer& pointer) {
    if (gesture_ == Gesture::none) return;
    dragged_ = pointer;
    hovered_ = gesture_ == Gesture::connect ? boxAt(pointer.position) : kNoBox;
    lineStart_ = gesture_ == Gesture::connect ? pressedBox_ : kNoBox;
    lineEnd_ = pointer.position;
    update();
    if (gesture_ != Gesture::move) return;
    const DiagramBox& box = diagram_->boxes[pressedBox_];
    const std::size_t frame = frameAt(pointer.position);
    marks_.dropTarget = box.fitsFrames && frame != box.frame ? frame : kNoBox;
    if (!marks_.boxes[pressedBox_]) choose(static_cast<int>(pressedBox_), false);
}

void DiagramCanvas::dragEnded(const CanvasPointer& pointer) {
    if (gesture_ == Gesture::none) return;
    dragged_ = pointer;
    if (gesture_ == Gesture::connect) return endConnection(boxAt(pointer.position), pointer.position);
    if (gesture_ == Gesture::move) {
        emit dropRequested(dragOffset(), diagram_->boxes[pressedBox_].fitsFrames ? frameAt(pointer.position) : kNoBox);
        return dragCancelled();
    }
    const QRectF band = QRectF(pointer.origin, pointer.position).normalized();
    const bool extend = extendsSelection(pointer.modifiers);
    ItemList items = extend ? selection_ : ItemList();
    for (int shape = 0; boxOf(shape) != kNoBox; ++shape)
        if (band.contains(twinRect(shape)) && !(extend && isMarked(shape)))
            items.insert(items.end(), itemsOf(shape).begin(), itemsOf(shape).end());
    dragCancelled();
    select(std::move(items));
}

void DiagramCanvas::dragCancelled() {
    gesture_ = Gesture::none;
    dragged_.reset();
    lineStart_ = pressedBox_ = marks_.dropTarget = kNoBox;
    update();
}

void DiagramCanvas::beginConnection() {
    if (boxOf(current_) == kNoBox || itemsOf(current_).size() != 1) return;
    dragCancelled();
    lineStart_ = boxOf(current_);
    lineEnd_ = twinRect(current_).center();
    setFocus();
}

void DiagramCanvas::endConnection(std::size_t to, QPointF position) {
    const std::size_t from = lineStart_;
    dragCancelled();
    if (from != kNoBox && from != to && (to == kNoBox || diagram_->boxes[to].items.size() == 1))
        emit connectRequested(from, to, camera_.toWorld(position));
}

void DiagramCanvas::placeByKey() {
    const std::size_t box = boxOf(current_);
    const QPointF at = camera_.toWorld(keyAnchor());
    emit placeRequested(at, box == kNoBox || !diagram_->boxes[box].dropHint.isEmpty() ? box : diagram_->boxes[box].frame);
}

void DiagramCanvas::trigger(const DiagramHotspot& button) {
    if (button.kind == DiagramHotspot::Kind::frameCommand) {
        emit frameCommandRequested(button.shape, button.command);
    } else if (button.kind == DiagramHotspot::Kind::frameMenu) {
        const QPoint at = button.rect.center().toPoint();
        QContextMenuEvent request(QContextMenuEvent::Mouse, at, mapToGlobal(at));
        QCoreApplication::sendEvent(this, &request);
    } else {
        const QList<double> factors{1 / kButtonZoom, diagramUnit(font()) / camera_.scale, kButtonZoom};
        if (button.command >= factors.size()) return fit();
        zoomAt(keyAnchor(), factors[button.command]);
    }
}

void DiagramCanvas::clicked(const CanvasPointer& pointer) {
    clickActed_ = mode_ != Mode::select || lineStart_ != kNoBox;
    if (const std::optional<DiagramHotspot> button = buttonAt(pointer.position)) {
        clickActed_ = true;
        return trigger(*button);
    }
    if (lineStart_ != kNoBox)
        return boxAt(pointer.position) != kNoBox ? endConnection(boxAt(pointer.position), pointer.position) : dragCancelled();
    if (mode_ == Mode::place) {
        emit placeRequested(camera_.toWorld(pointer.position), frameAt(pointer.position));
        return;
    }
    choose(shapeAt(pointer.position), extendsSelection(pointer.modifiers));
    if (mode_ == Mode::connect) beginConnection();
}

void DiagramCanvas::doubleClicked(const CanvasPointer& pointer) {
    if (const std::optional<DiagramHotspot> button = buttonAt(pointer.position)) return trigger(*button);
    if (std::exchange(clickActed_, false)) return;
    const int shape = shapeAt(pointer.position);
    const std::size_t box = boxOf(shape);
    const QPointF at = camera_.toWorld(pointer.position);
    const bool inFrame = box != kNoBox && diagram_->boxes[box].look == DiagramBox::Look::frame &&
                         at.y() > diagram_->boxes[box].rect.top() + kFrameHead / 2;
    if (shape < 0 || inFrame) {
        emit placeRequested(at, box);
        return;
    }
    choose(shape, false);
    openSelected();
}

Qt::CursorShape DiagramCanvas::pointedAt(QPointF position) {
    const std::size_t box = boxAt(position);
    lineEnd_ = position;
    if (std::exchange(hovered_, box) != box || lineStart_ != kNoBox) update();
    if (buttonAt(position)) return Qt::PointingHandCursor;
    if (mode_ != Mode::select || startsLine(box, position)) return Qt::CrossCursor;
    return box != kNoBox && diagram_->movable ? Qt::SizeAllCursor : Qt::ArrowCursor;
}

void DiagramCanvas::pointerLeft() {
    hovered_ = kNoBox;
    update();
}

bool DiagramCanvas::openSelected() {
    const std::size_t box = boxOf(current_);
    if (lineStart_ != kNoBox) {
        if (box != kNoBox) endConnection(box, {});
    } else if (mode_ == Mode::place) {
        placeByKey();
    } else if (mode_ == Mode::connect) {
        beginConnection();
    } else if (box != kNoBox && !diagram_->boxes[box].folded.empty()) {
        select(diagram_->boxes[box].folded);
        emit unfoldRequested();
    } else {
        emit openRequested();
    }
    return true;
}

bool DiagramCanvas::goBack() {
    if (lineStart_ != kNoBox || mode_ != Mode::select) {
        dragCancelled();
        emit modeCancelled();
        return true;
    }
    const bool any = !selection_.empty();
    select({});
    return any;
}

void DiagramCanvas::fillMenu(QMenu& menu, QPointF position, bool byMouse) {
    if (const int shape = shapeAt(position); byMouse && (shape < 0 || !isMarked(shape))) choose(shape, false);
    for (QAction* action : actions())
        if (action->isEnabled()) menu.addAction(action);
    const std::vector<DiagramBox>& boxes = diagram_->boxes;
    const int shape = byMouse ? shapeAt(position) : current_;
    if (const std::size_t box = shape >= 0 ? boxOf(shape) : frameAt(position); box != kNoBox) {
        emit menuFilled(&menu, {boxes[box].title});
    } else if (shape >= 0) {
        const DiagramLine& line = diagram_->lines[static_cast<std::size_t>(shape) - boxes.size()];
        emit menuFilled(&menu, {boxes[line.from].title, boxes[line.to].title});
    }
}

// To the nearest box that lies in this direction.
void DiagramCanvas::walk(QPointF direction, bool extend) {
    if (current_ < 0) return selectTwinRow(twinRowCount() > 0 ? 0 : -1);
    const auto anchor = [&](int shape) { return QPointF(twinRect(shape).center().x(), twinRect(shape).top()); };
    int nearest = -1;
    double least = std::numeric_limits<double>::max();
    for (int shape = 0; boxOf(shape) != kNoBox; ++shape) {
        const QPointF way = anchor(shape) - anchor(current_);
        const double ahead = QPointF::dotProduct(way, direction), cost = ahead + 2 * (way.manhattanLength() - ahead);
        if (ahead < 1 || cost >= least || (extend && isMarked(shape))) continue;
        least = cost;
        nearest = shape;
    }
    if (nearest < 0) return;
    choose(nearest, extend);
    scrollToSelection();
    lineEnd_ = twinRect(nearest).center();
}

bool DiagramCanvas::keepsKey(const QKeyEvent& event) const {
    const auto isOwn = [&](const QAction* action) { return action->shortcuts().contains(QKeySequence(event.keyCombination())); };
    return !arrowDirection(event.key()).isNull() || std::ranges::any_of(actions(), isOwn) || Canvas::keepsKey(event) ||
           (event.key() == Qt::Key_Escape && (mode_ != Mode::select || !selection_.empty()));
}

void DiagramCanvas::keyPressEvent(QKeyEvent* event) {
    // Triggered here, so that a shortcut of the window with the same key does not make them ambiguous.
    for (QAction* action : actions())
        if (action->shortcuts().contains(QKeySequence(event->keyCombination()))) return action->trigger();
    const int rows = twinRowCount();
    if (rows > 0 && event->key() == Qt::Key_PageDown) return selectTwinRow((current_ + 1) % rows);
    if (rows > 0 && event->key() == Qt::Key_PageUp) return selectTwinRow((std::max(current_, 0) + rows - 1) % rows);
    const QPointF direction = arrowDirection(event->key());
    if (direction.isNull()) return Canvas::keyPressEvent(event);
    const bool loose = diagram_->movable && boxOf(current_) != kNoBox && diagram_->boxes[boxOf(current_)].frame == kNoBox;
    if (loose && lineStart_ == kNoBox && mode_ == Mode::select &&
        !event->modifiers().testAnyFlags(Qt::AltModifier | Qt::ShiftModifier))
        emit nudgeRequested(direction * 2 * kDiagramGrid);
    else
        walk(direction, event->modifiers().testFlag(Qt::ShiftModifier));
}

}  // namespace loom
