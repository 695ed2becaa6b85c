#include "app/features/analysis/advice_picture.h"

#include <algorithm>
#include <cmath>

#include "app/common/picture/short_names.h"
#include "core/base/units.h"
#include "sim/features/analysis/analysis_report.h"

namespace loom {

namespace {

// The name of the step is shortened, so that the sentence stays whole.
void drawChangeText(picture::Drawing& out, const picture::Rect& room, const Improvement& change) {
    for (const std::string& form :
         picture::shorterForms(change.step.empty() ? out.say(change.what) : picture::lastPartOfName(change.step)))
        if (out.text(room, change.step.empty() ? form : out.say(Message(change.what.pattern(), {form})))) return;
}

void drawChange(picture::Drawing& out, const picture::Rect& row, const Improvement& change, double now) {
    const double line = out.lineHeight();
    out.box(row, {picture::Ink::panel}, {picture::Ink::border}, 0.3 * line);
    picture::Rect room = row.inset(0.45 * line, 0);
    const std::string gain = "−" + formatDuration(now - change.time, 3, now);
    out.text(room.takeRight(out.widthOf(gain, true) + 0.4 * line), gain, {picture::Ink::done, 1, true});
    drawChangeText(out, room, change);
}

// The numbers of workers stand on a logarithmic axis.
class WorkerChart {
public:
    WorkerChart(picture::Drawing& out, const RunAnalysis& analysis, picture::Rect room)
        : out_(out), analysis_(analysis), recorded_(recordedPointOf(analysis)), line_(out.lineHeight()) {
        constexpr double kMostOfOwn = 4;  // longer times would flatten the part that matters
        for (const WorkerPoint& point : analysis.curve)
            if (point.time <= kMostOfOwn * analysis.own.time) points_.push_back(point);
        for (const WorkerPoint& point : points_) longest_ = std::max(longest_, point.time);
        if (recorded_.time > 0) drawRecordedLine(room.takeTop(1.3 * line_));
        if (recorded_.time <= kMostOfOwn * analysis.own.time) longest_ = std::max(longest_, recorded_.time);
        labels_ = room.takeBottom(1.3 * line_);
        room.takeTop(1.3 * line_);
        plot_ = room.inset(1.5 * line_, 0);
    }

    // Returns the place of each size of the curve other than the present one.
    std::vector<picture::Rect> draw() {
        if (plot_.h < line_ || !(longest_ > 0)) return {};
        out_.line({{labels_.x, plot_.bottom()}, {labels_.right(), plot_.bottom()}}, {picture::Ink::border});
        picture::Path curve;
        for (const WorkerPoint& point : points_) curve.push_back(placeOf(point.workers, point.time));
        out_.line(curve, {picture::Ink::accent, 2});
        const picture::Point own = placeOf(analysis_.own.workers, analysis_.own.time);
        out_.line({own, {own.x, plot_.bottom()}}, {picture::Ink::accent, 1, true});
        out_.box(picture::Rect::around(own, 0.7 * line_, 0.7 * line_), {picture::Ink::accent}, {}, line_);
        markRecorded();
        drawCentred(own.x, labels_.centre().y, out_.say(workersPhrase(analysis_.own.workers, analysis_.unit)),
                    {picture::Ink::accent, 0.5, true});
        drawTime(own, analysis_.own.time, {picture::Ink::accent, 0.5, true});
        std::vector<picture::Rect> places;
        for (const WorkerPoint& point : analysis_.curve)
            if (point.workers != analysis_.own.workers)
                places.push_back(point.time <= longest_ ? drawOther(point) : picture::Rect());
        return places;
    }

private:
    [[nodiscard]] picture::Point placeOf(double workers, double time) const {
        const double span = std::log(1.0 * points_.back().workers / points_.front().workers);
        const double share = span > 0 ? std::log(workers / points_.front().workers) / span : 0.5;
        return {plot_.x + share * plot_.w, plot_.bottom() - plot_.h * time / longest_};
    }

    void drawCentred(double x, double y, const std::string& text, const picture::TextStyle& style) {
        const double width = out_.widthOf(text, style.bold) + 0.5 * line_;
        const picture::Rect room{std::max(labels_.x, std::min(x - width / 2, labels_.right() - width)), y - line_ / 2, width,
                                 line_};
        if (out_.text(room, text, style)) out_.occupy(room.inset(0, 0.2 * line_));
    }

    // The curve falls, so the room above a point is to its right.
    void drawTime(picture::Point place, double time, const picture::TextStyle& style) {
        const std::string text = analysis_.timeText(time);
        drawCentred(place.x + 0.45 * out_.widthOf(text), place.y - 0.85 * line_, text, style);
    }

    picture::Rect drawOther(const WorkerPoint& point) {
        const picture::Point place = placeOf(point.workers, point.time);
        out_.box(picture::Rect::around(place, 0.4 * line_, 0.4 * line_), {picture::Ink::accent}, {}, line_);
        drawCentred(place.x, labels_.centre().y, std::to_string(point.workers), {picture::Ink::muted, 0.5});
        drawTime(place, point.time, {picture::Ink::muted, 0.5});
        return picture::Rect::around(place, line_, line_);
    }

    void drawDiamond(picture::Point centre) {
        const double arm = 0.3 * line_;
        out_.occupy(picture::Rect::around(centre, 2 * arm, 2 * arm));
        out_.line({centre + picture::Point{0, -arm}, centre + picture::Point{arm, 0}, centre + picture::Point{0, arm},
                   centre + picture::Point{-arm, 0}, centre + picture::Point{0, -arm}, centre + picture::Point{arm, 0}},
                  {picture::Ink::text, 2});
    }

    void drawRecordedLine(picture::Rect room) {
        drawDiamond(room.takeLeft(1.3 * line_).centre());
        out_.text(room, Message("recorded: %1%select{| on %3}2",
                                {analysis_.timeText(recorded_.time), recorded_.cores > 0, recorded_.size}));
    }

    // The mark is left out if it lies beyond the axes.
    void markRecorded() {
        const double time = recorded_.time;
        const double workers = 1.0 * recorded_.cores * analysis_.own.workers / analysis_.run->scenario->platform->totalCores();
        if (time > 0 && time <= longest_ && workers >= points_.front().workers && workers <= points_.back().workers)
            drawDiamond(placeOf(workers, time));
    }

    picture::Drawing& out_;
    const RunAnalysis& analysis_;
    RecordedPoint recorded_;
    double line_, longest_ = 0;
    std::vector<WorkerPoint> points_;  // those on show, with the present size
    picture::Rect plot_, labels_;
};

}  // namespace

std::vector<Improvement> changesToTry(const RunAnalysis& analysis) {
    std::vector<Improvement> changes = analysis.changes;
    for (const WorkerPoint& point : analysis.curve)
        if (point.workers != analysis.own.workers) changes.push_back(changeOfWorkers(point, analysis.unit));
    return changes;
}

std::vector<picture::Rect> drawAdvice(picture::Drawing& out, const RunAnalysis& analysis) {
    const double line = out.lineHeight(), pitch = std::clamp(out.bounds().h / 8, 1.6 * line, 2.6 * line);
    picture::Rect room = out.bounds().inset(0.6 * line, 0.3 * line);
    picture::Rect rows =
        room.takeBottom(std::min(room.h, pitch * static_cast<double>(std::max<std::size_t>(1, analysis.changes.size()))));
    std::vector<picture::Rect> places;
    if (analysis.changes.empty()) out.text(rows, Text("No change that was tried helps."), {picture::Ink::muted, 0.5});
    for (const Improvement& change : analysis.changes) {
        places.push_back(rows.takeTop(pitch).inset(0, 0.1 * line));
        drawChange(out, places.back(), change, analysis.own.time);
    }
    if (const Message kept = keptNodesSentence(analysis); !kept.empty())
        out.text(room.takeBottom(std::min(room.h, 1.2 * line)), kept, {picture::Ink::muted});
    for (const picture::Rect& place : WorkerChart(out, analysis, room).draw()) places.push_back(place);
    places.resize(analysis.changes.size() + analysis.curve.size() - 1);
    return places;
}

}  // namespace loom
