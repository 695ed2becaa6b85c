#include "app/features/lessons/page/stage_marks.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <QLabel>
#include <QPainter>
#include <QRegularExpression>

#include "app/features/lessons/page/text_recorder.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/features/pictures/picture_view.h"
#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/cluster/cluster_view.h"
#include "app/views/timecanvas/time_canvas.h"
#include "app/views/timecanvas/time_scene.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr double kLegibleBoxSide = 6, kLegibleArrowLength = 16, kLegibleFontSize = 11;  // pixels
constexpr std::size_t kMaxSpotsOfMark = 8;
constexpr int kLocatePause = 100;  // ms; finding a text takes as long as painting the stage

std::vector<DrawnText> drawnLinesOf(QWidget& widget) {
    std::vector<DrawnText> lines;
    for (const DrawnText& piece : TextRecorder::textsOf(widget)) {
        const bool follows = !lines.empty() && lines.back().widget == piece.widget;
        const double gap = follows ? QLineF(lines.back().baseline.p2(), piece.baseline.p1()).length() : 0;
        if (!follows || gap > 0.4 * piece.size) {  // more than a blank
            lines.push_back(piece);
            continue;
        }
        lines.back().text += gap > 1 ? ' ' + piece.text : piece.text;
        lines.back().ink |= piece.ink;
        lines.back().baseline = piece.baseline;
    }
    return lines;
}

// It matches the words with any blanks between them, but no part of a longer word or number.
QRegularExpression patternOfWords(const QString& text) {
    const QString edge = QStringLiteral("(?!(?<=\\w)\\w|(?<=\\d)\\.\\d|(?<=\\d\\.)\\d)");
    QStringList words = text.simplified().split(' ');
    for (QString& word : words) word = QRegularExpression::escape(word);
    return QRegularExpression(edge + words.join(" ?") + edge);
}

}  // namespace

StageMarks::StageMarks(LessonPlayer* player, QWidget* stage) : QWidget(stage), player_(player) {
    setAttribute(Qt::WA_TransparentForMouseEvents);
    hide();
    pause_.setInterval(kLocatePause);
    connect(&pause_, &QTimer::timeout, this, &StageMarks::locate);
}

void StageMarks::add(const LessonRemark& note, const StagedRun& run, std::vector<QWidget*> views, const QWidget* label) {
    const NamedThing thing = run.run ? thingNamed(*run.run, note.task) : NamedThing();
    const std::string written = thing.thing.empty() ? note.text : run.aliases.nameOf(note.task);
    marks_.push_back({note, thing, toQString(written), std::move(views), label});
    show();
}

void StageMarks::findShapes(const NamedThing& named, const RunCanvas& canvas, std::vector<Spot>& spots) const {
    const QPointF origin = canvas.mapTo(parentWidget(), QPointF());
    const auto* time = qobject_cast<const TimeCanvas*>(&canvas);
    const QRectF room = time != nullptr ? time->scene().layout.plot : QRectF(canvas.rect());
    const auto addBox = [&](const QRectF& whole) {
        if (const QRectF box = whole & room; !box.isEmpty())
            spots.push_back({std::min(box.width(), box.height()) >= kLegibleBoxSide, box.translated(origin)});
    };
    const auto addArrow = [&](const QPolygonF& path) {
        if (path.isEmpty() || !room.adjusted(-2, -2, 2, 2).contains(path.boundingRect().adjusted(-1, -1, 1, 1))) return;
        spots.push_back({QLineF(path.front(), path.back()).length() >= kLegibleArrowLength, {}, path.translated(origin)});
    };
    if (time != nullptr) {
        const TimeScene& scene = time->scene();
        if (named.thing.task().valid())
            if (const auto bars = scene.place(scene.source.barsOf(named.thing)); !bars.empty()) addBox(bars.back().box);
        for (const PlacedTimeArrow& placed : scene.arrows)
            if (named.thing.empty() && named.has(placed.arrow.thing)) addArrow(QList{placed.line.p1(), placed.line.p2()});
        return;
    }
    const auto* cluster = qobject_cast<const ClusterView*>(&canvas);
    const auto* view = dynamic_cast<const PictureView*>(&canvas);
    if (cluster == nullptr && view == nullptr) return;
    if (named.thing.node().valid()) return addBox(cluster != nullptr ? cluster->placeOf(named.thing) : QRectF());
    QRectF largest;
    for (const picture::Shape& shape : (cluster != nullptr ? cluster->drawing() : view->drawing()).shapes()) {
        if (!named.has(shape.target.thing) || shape.target.command != picture::Command::none) continue;
        if (shape.rect.w * shape.rect.h > largest.width() * largest.height()) largest = toQt(shape.rect);
        QPolygonF path;
        for (const picture::Point point : shape.path) path << toQt(point);
        if (named.thing.empty()) addArrow(path);
    }
    addBox(largest);
}

// Lines that say exactly the text win over those that contain it. The title, remark and notes of a pane do not count.
void StageMarks::findText(const Mark& mark, const std::vector<DrawnText>& lines, std::vector<Spot>& spots) const {
    const QRegularExpression pattern = patternOfWords(mark.written);
    std::vector<Spot> exact, containing;
    for (const DrawnText& line : lines) {
        if (ranges::none_of(mark.views, [&](const QWidget* view) { return view->isAncestorOf(line.widget); })) continue;
        if (qobject_cast<const QLabel*>(line.widget) != nullptr && line.widget->parentWidget() == mark.views.front()) continue;
        const QString text = line.text.simplified();
        const qsizetype length = pattern.match(text).capturedLength();
        const QRectF room = line.clip & QRectF(line.widget->visibleRegion().boundingRect());
        if (length == 0 || !room.adjusted(-1, -1, 1, 1).contains(line.ink)) continue;
        const QRectF box = line.ink.translated(line.widget->mapTo(parentWidget(), QPointF()));
        if (ranges::any_of(spots, [&](const Spot& spot) { return spot.box.contains(box); })) continue;
        (length == text.size() ? exact : containing).push_back({line.size >= kLegibleFontSize, box.adjusted(-2, -2, 2, 2)});
    }
    const std::vector<Spot>& found = exact.empty() && spots.empty() && !mark.thing.thing.task().valid() ? containing : exact;
    spots.insert(spots.end(), found.begin(), found.end());
}

void StageMarks::locate() {
    const bool isDue = isVisible() && player_->stage().watched() && player_->showsOwnRuns();
    std::vector<DrawnText> lines;
    for (Mark& mark : marks_) {
        std::vector<Spot> spots;
        for (const RunCanvas* canvas : parentWidget()->findChildren<RunCanvas*>())
            if (isDue && !mark.thing.empty() && canvas->isVisible() &&
                ranges::any_of(mark.views, [&](const QWidget* view) { return view->isAncestorOf(canvas); }))
                findShapes(mark.thing, *canvas, spots);
        // A row stands for a node by its name, but a name does not make up for a bar that is too small.
        if (isDue && !mark.written.isEmpty() && (spots.empty() || !mark.thing.thing.task().valid())) {
            if (lines.empty()) lines = drawnLinesOf(*parentWidget());
            findText(mark, lines, spots);
        }
        if (ranges::count(spots, true, &Spot::isLegible) > 0)
            ranges::erase_if(spots, [](const Spot& spot) { return !spot.isLegible; });
        spots.resize(std::min(spots.size(), kMaxSpotsOfMark));
        if (std::exchange(mark.spots, spots) != spots) update();
    }
    pause_.stop();  // only now, because recording the texts paints this widget too
}

bool StageMarks::shows(const LessonRemark& note) const {
    return ranges::any_of(
        marks_, [&](const Mark& mark) { return mark.note == note && !mark.spots.empty() && mark.spots.front().isLegible; });
}

void StageMarks::paintEvent(QPaintEvent* /*event*/) {
    if (!pause_.isActive()) pause_.start();
    const QColor color = Theme::instance().colors().warning;
    const QPen outline(color, 2), glow(QColor(color.red(), color.green(), color.blue(), 90), 6, Qt::SolidLine, Qt::RoundCap);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Mark& mark : marks_) {
        painter.setPen(glow);
        for (const Spot& spot : mark.spots) painter.drawPolyline(spot.path);
        painter.setPen(outline);
        for (const Spot& spot : mark.spots)
            if (spot.path.isEmpty()) painter.drawRoundedRect(spot.box.adjusted(-2, -2, 2, 2), 3, 3);
        if (mark.label == nullptr || mark.label->isHidden()) continue;
        const QRectF frame(mark.label->mapTo(parentWidget(), QPointF()), QSizeF(mark.label->size()));
        painter.drawRoundedRect(frame, 4, 4);
        if (mark.spots.empty()) continue;
        const Spot& spot = mark.spots.front();
        const QPointF tip = spot.path.isEmpty() ? spot.box.topLeft() - QPointF(0, 2) : spot.path.front();
        painter.drawLine(
            QPointF(std::clamp(tip.x(), frame.left(), frame.right()), std::clamp(tip.y(), frame.top(), frame.bottom())), tip);
    }
}

}  // namespace loom
