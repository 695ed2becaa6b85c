#include "app/views/cluster/cluster_view.h"

#include <algorithm>
#include <limits>

#include <QKeyEvent>
#include <QMenu>
#include <QPainter>

#include "app/common/picture/fault_request.h"
#include "app/frame/view_hooks.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/fault_menu.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/trouble_text.h"
#include "app/views/cluster/cluster_text.h"
#include "core/base/ranges.h"

namespace loom {

ClusterView::ClusterView(ViewState* state, NetworkWatch* network, QWidget* parent)
    : RunCanvas(state, parent), inputs_(*state, network) {
    setObjectName(QStringLiteral("clusterView"));
    setAccessibleName(tr("Cluster"));
    setAccessibleDescription(tr("The nodes by rack with their load, queue and transfers at the cursor's time"));
    setZoomable(true);
    connect(state, &ViewState::runChanged, this, [this, state] {
        if (!state->run() || (picture_ && picture_->wiring().homes.size() != state->run()->scenario->platform->nodeCount()))
            camera_ = {};
        picture_.reset();
        drawing_.reset();
        pressed_ = {};
selectedOn_ = {};
        setNotice({});
    });
    for (const auto signal :
         {&ViewState::runGrew, &ViewState::cursorChanged, &ViewState::selectionChanged, &ViewState::hoverChanged})
        connect(state, signal, this, [this] { drawing_.reset(); });
    connect(state, &ViewState::selectionChanged, this, &ClusterView::revealSelection);
    connect(&inputs_, &ClusterInputs::changed, this, &ClusterView::invalidate);
    const auto finish = [this, state] {
        if (state->run() && isVisible()) drawing_ = draw(rect(), Purpose::screenshot);
    };
    ViewHooks::attach(this, {.isBusy = [this] { return inputs_.isBusy(); }, .finish = finish, .fit = [this] { fit(); }});
}

void ClusterView::setAddNodeAction(QAction* action) {
    addNode_ = action;
    connect(action, &QAction::enabledChanged, this, &ClusterView::invalidate);
    invalidate();
}

void ClusterView::invalidate() {
    drawing_.reset();
    contentChanged();
}

bool ClusterView::event(QEvent* event) {
    if (event->type() == QEvent::Hide) inputs_.stopWatching();
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange || event->type() == QEvent::Show) pan({});
    return RunCanvas::event(event);
}

picture::Drawing ClusterView::draw(const QRect& area, Purpose purpose) const {
    const RunPtr& run = state()->run();
    if (!picture_ || picture_->run() != run) picture_ = std::make_unique<picture::ClusterPicture>(run);
    const bool isFigure = purpose == Purpose::figure, waits = purpose != Purpose::screen;
    picture::ClusterMoment moment = inputs_.moment(picture_->wiring().sites.has_value(), waits);
    picture::Viewport viewport{.area = fromQt(area), .showsWiring = showsWiring(), .isFigure = isFigure};
    double size = 0.9;
    if (!isFigure) {
        moment.selected = state()->selection();
moment.selectedOn = selectedOn_;
        moment.hovered = state()->hovered();
        moment.offersFaults = offersFaults() && !picture::isLocalRun(*run->scenario);
        moment.offersCuts = offersCuts();
        moment.offersNode = addNode_ && addNode_->isEnabled() && run->world == WorldKind::simulated;
        viewport.zoom = camera_.scale;
        viewport.pan = {camera_.x, camera_.y};
        // On a large screen the text of a small cluster grows, so that a class can read it.
        const double room = std::min(area.width() / 58.0, area.height() / 26.0) / fontMetrics().height();
        if (run->scenario->platform->nodeCount() <= 12) size = std::clamp(0.9 * room, size, 1.6);
    }
    picture::Drawing made = picture_->draw(moment, viewport, shapes_.useFont(pixelFont(font(), size, false), state()->aliases()));
    if (waits || isVisible()) inputs_.loadImagesOf(made, waits);
    if (!isVisible()) inputs_.stopWatching();
    return made;
}

const picture::Drawing& ClusterView::drawing() const {
    if (!drawing_ || picture_->run() != state()->run()) return drawing_.emplace(draw(rect(), Purpose::screen));
    return *drawing_;
}

const picture::ClusterPicture& ClusterView::cluster() const {
    std::ignore = drawing();
    return *picture_;
}

const ClusterInputs& ClusterView::inputs() const {
    if (state()->run()) std::ignore = drawing();
    return inputs_;
}

void ClusterView::paintDrawing(QPainter& painter, const picture::Drawing& drawing) {
    painter.fillRect(toQt(drawing.bounds()), Theme::instance().colors().panel);
    shapes_.paint(painter, drawing, colors_.of(*state()->run()->scenario, colorBy()),
                  [this](std::uint32_t item) { return inputs_.image(item); });
}

void ClusterView::paintCanvas(QPainter& painter) {
    if (!state()->run()) return paintEmptyCanvas(painter, rect(), tr("The nodes appear here once a scenario is open."));
    paintDrawing(painter, drawing());
    setNotice(messageText(picture_->notice()));
}

int ClusterView::figureHeight(int width) const {
    return state()->run() && state()->run()->scenario->platform->nodeCount() <= 10 ? std::min(width, 21 * fontMetrics().height())
                                                                                   : 0;
}

void ClusterView::paintVector(QPainter& painter, const QRect& target) {
    if (!state()->run()) return paintEmptyCanvas(painter, target, {});
    paintDrawing(painter, draw(target, Purpose::figure));
    drawing_.reset();  // the layout and the font are now those of the figure
}

void ClusterView::fit() {
    camera_ = {};
    invalidate();
}

void ClusterView::zoomAt(QPointF position, double factor) {
    camera_.zoomAt(position, factor, 1, 1 + std::sqrt(ClusterView::twinRowCount()));
    pan({});
}

// The view never leaves the cluster.
void ClusterView::pan(QPointF pixels) {
    camera_.pan(pixels);
    const double hidden = 1 - 1 / camera_.scale;
    camera_.x = std::clamp(camera_.x, 0.0, width() * hidden);
    camera_.y = std::clamp(camera_.y, 0.0, height() * hidden);
    invalidate();
}

void ClusterView::revealSelection() {
selectedOn_ = {};
    const QRectF place = camera_.scale > 1 ? placeOf(state()->nodeOf(state()->selection())) : QRectF();
    if (!place.isEmpty() && !place.intersects(rect())) pan(QRectF(rect()).center() - place.center());
}

QRectF ClusterView::placeOf(const Selection& thing) const {
    if (!state()->run()) return {};
    const picture::ClusterLayout& layout = cluster().layout();
    if (const NodeId node = state()->nodeOf(thing); node.valid()) return toQt(layout.box(node.value));
    const picture::Wiring::Cable* cable = cluster().wiring().cableOf(thing.link());
    if (cable == nullptr || layout.request().isRing) return {};
    return toQt(picture::Rect::around(picture::pathUntil(layout.path(cable->a, cable->b), 0.5).back(), 6, 6));
}

picture::Target ClusterView::targetAt(QPointF position) const {
    return state()->run() ? drawing().targetAt(fromQt(position)) : picture::Target();
}

// The wiring knows switches and cables also of a platform that names none.
FaultRequest ClusterView::faultOf(const picture::Target& target) const {
    FaultRequest fault = faultTargetOf(*state(), target.thing);
    if (target.empty()) return fault;
    const picture::Wiring& wiring = cluster().wiring();
    if (target.node.valid()) fault.node = target.node;
    if (const picture::Wiring::Cable* cable = wiring.cableOf(target.thing.link())) fault.links = cable->links;
    if (target.vertex != kNoVertex) {
        fault.switchName = wiring.topology.vertices[target.vertex].name;
        fault.links = wiring.linksAt(target.vertex);
    }
    if (!target.node.valid() || !target.thing.empty()) return fault;
    for (const FaultRequest::Reach reach : {FaultRequest::Reach::rack, FaultRequest::Reach::region})
        if (!nameInReach(*wiring.platform, target.node, fault.reach = reach).empty()) return fault;
    return {};
}

FaultRequest ClusterView::faultTargetAt(QPointF position) const { return faultOf(targetAt(position)); }

bool ClusterView::pressed(const CanvasPointer& pointer) {
    pressed_ = targetAt(pointer.position);
    return false;
}

void ClusterView::clicked(const CanvasPointer&) {
    using enum picture::Command;
    const picture::Target target = std::exchange(pressed_, {});
    if (target.command == none) {
state()->select(target.thing);
if (target.thing.task().valid()) selectedOn_ = target.node;
return invalidate();
}
    if (target.command == addNode) return addNode_ ? addNode_->trigger() : void();
    requestFault(faultOf(target), target.command);
}

Qt::CursorShape ClusterView::pointedAt(QPointF position) {
    const bool isButton = targetAt(position).command != picture::Command::none;
    const Qt::CursorShape shape = RunCanvas::pointedAt(position);
    return isButton ? Qt::PointingHandCursor : shape;
}

void ClusterView::fillMenu(QMenu& menu, QPointF position, bool byMouse) {
    RunCanvas::fillMenu(menu, position, byMouse);
    menu.addSeparator();
    if (addNode_) menu.addAction(addNode_);
    if (state()->run() && !state()->replay()->transfers().empty())
        menu.addAction(tr("Select the busiest link"), this, &ClusterView::selectBusiest);
}

void ClusterView::selectBusiest() {
    if (!state()->run()) return;
    const picture::ClusterMoment moment = inputs_.moment(false, true);
    LinkId best;
    for (std::size_t link = 0; moment.loadOf && link < state()->run()->scenario->platform->linkCount(); ++link)
        if (const picture::LinkLoad load = moment.loadOf(LinkId(link));
            load.utilisation > 0 && (!best.valid() || load > moment.loadOf(best)))
            best = LinkId(link);
    if (best.valid()) state()->select(best);
}

QString ClusterView::summary() const {
    const QString blocks = state()->run() ? TroubleText::blocks(*state()) : QString();
    return blocks.isEmpty() ? RunCanvas::summary() : RunCanvas::summary() + u'\n' + blocks;
}

QString ClusterView::describe(const Selection& thing) const {
    if (!state()->run() || thing.empty()) return {};
    const ClusterText text(*state(), cluster(), inputs_);
    if (thing.link().valid()) return text.ofLink(thing.link()).join(u'\n');
    return (QStringList(RunCanvas::describe(thing)) + (thing.node().valid() ? text.ofNode(thing.node()) : QStringList()))
        .join(u'\n');
}

QList<TwinColumn> ClusterView::twinColumns() const { return ClusterText::nodeColumns(); }

int ClusterView::twinRowCount() const {
    return state()->run() ? static_cast<int>(state()->run()->scenario->platform->nodeCount()) : 0;
}

TwinCell ClusterView::twinCell(int row, int column) const {
    return ClusterText(*state(), cluster(), inputs_).nodeCell(twinThing(row).node(), column);
}

int ClusterView::selectedTwinRow() const {
    const NodeId node = state()->nodeOf(state()->selection());
    return node.valid() ? static_cast<int>(node.value) : -1;
}

// To the nearest box in a direction.
void ClusterView::step(QPointF direction) {
    if (!state()->run()) return;
    NodeId best = state()->nodeOf(state()->selection());
    if (!best.valid()) return state()->select(NodeId(0));
    const QRectF here = placeOf(best);
    double nearest = std::numeric_limits<double>::max();
    for (std::size_t node = 0; node < state()->replay()->nodes().size(); ++node) {
        const QPointF way = placeOf(NodeId(node)).center() - here.center();
        const double along = QPointF::dotProduct(way, direction);
        const double distance = along + 3 * std::abs(QPointF::dotProduct(way, direction.transposed()));
        if (along <= here.height() / 4 || distance >= nearest) continue;
        nearest = distance;
        best = NodeId(node);
    }
    state()->select(best);
}

void ClusterView::selectNextLink() {
    if (!state()->run() || cluster().wiring().cables.empty()) return;
    const picture::Wiring& wiring = cluster().wiring();
    const picture::Wiring::Cable* present = wiring.cableOf(state()->selection().link());
    const std::uint32_t node = state()->nodeOf(state()->selection()).value;
    const auto isOwn = [node](const picture::Wiring::Cable& cable) { return cable.a == node || cable.b == node; };
    const std::ptrdiff_t next =
        present != nullptr ? present - wiring.cables.data() + 1 : ranges::find_if(wiring.cables, isOwn) - wiring.cables.begin();
    state()->select(wiring.cables[next % std::ssize(wiring.cables)].links.front());
}

bool ClusterView::keepsKey(const QKeyEvent& event) const {
    return event.keyCombination() == QKeyCombination(Qt::Key_L) || RunCanvas::keepsKey(event);
}

void ClusterView::keyPressEvent(QKeyEvent* event) {
    if (event->keyCombination() == QKeyCombination(Qt::Key_L)) return selectNextLink();
    switch (event->modifiers().testFlag(Qt::AltModifier) ? event->key() : 0) {
        case Qt::Key_Left:
            return step({-1, 0});
        case Qt::Key_Right:
            return step({1, 0});
        case Qt::Key_Up:
            return step({0, -1});
        case Qt::Key_Down:
            return step({0, 1});
        default:
            RunCanvas::keyPressEvent(event);
    }
}

}  // namespace loom
