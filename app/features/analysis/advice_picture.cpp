#include "app/features/analysis/advice_picture.h"

#include <algorithm>
#include <cmath>

#include "app/common/picture/short_names.h"
#include "core/base/units.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/features/analysis/analysis_report.h"

namespace loom {

namespace {

// The name of the step is shortened, so that the sentence stays whole.
void drawChangeText(picture::Drawing& out, const picture::Rect& room, const Improvement& change) {
    // The other pages spell out the names of some schedulers.
    if (change.what.is(kUseScheduler))
        if (const Message words = schedulerInWords({change.settings.front().value, {}});
            out.text(room, Message(kUseScheduler, {words})) || out.text(room, Message("Use %1", {words})))
            return;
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
    if (const std::string upTo = out.say(Text("up to")); change.isBestCase)
        out.text(room.takeRight(out.widthOf(upTo) + 0.4 * line), upTo, {picture::Ink::muted, 1});
    drawChangeText(out, room, change);
}

void drawLegend(picture::Drawing& out, picture::Rect room, std::initializer_list<std::pair<picture::Fill, Message>> entries) {
    const double line = out.lineHeight();
    for (const auto& [fill, text] : entries) {
        out.box(room.takeLeft(line).inset(0.1 * line, 0.4 * line), fill);
        out.text(room.takeLeft(out.widthOf(out.say(text)) + line).inset(0.25 * line, 0), text, {picture::Ink::muted});
    }
}

// The mean time of a task in the smallest run, and what the largest adds.
void drawSlowedSteps(picture::Drawing& out, picture::Rect room, const RunAnalysis& analysis) {
    const double line = out.lineHeight();
    std::vector<SlowedStep> steps = analysis.slowedSteps;
    out.text(room.takeTop(1.5 * line), steps.empty() ? Text("No step got slower") : Text("Which steps got slower"),
             {picture::Ink::text, 0, true});
    if (steps.empty()) return;
    const std::vector<TaskContention::Record>& runs = analysis.contention().runs;
    const picture::Fill before{picture::Ink::muted, 0.4}, added{picture::Ink::warning, 0.8};
    drawLegend(out, room.takeTop(1.5 * line),
               {{before, Message("a task on %1", {analysis.sizeOfCores(runs.front().cores)})},
                {added, Message("added on %1", {analysis.sizeOfCores(runs.back().cores)})}});
    steps.resize(std::min({steps.size(), std::size_t{12}, static_cast<std::size_t>(std::max(1.0, room.h / (1.7 * line)))}));
    const double pitch = std::min(2.6 * line, room.h / static_cast<double>(steps.size())),
                 longest = std::ranges::max(steps, {}, &SlowedStep::after).after;
    for (const SlowedStep& step : steps) {
        picture::Rect row = room.takeTop(pitch);
        const picture::Rect name = row.takeLeft(0.4 * row.w);
        for (const std::string& form : picture::shorterForms(picture::lastPartOfName(step.name)))
            if (out.text(name, form)) break;
        out.text(row.takeRight(8.5 * line),
                 Message("%1, %2 times", {formatDuration(step.after, 2, longest), formatNumber(step.after / step.before, 2)}),
                 {picture::Ink::text, 1});
        const picture::Rect bar = row.inset(0.3 * line, (pitch - line) / 2);
        out.box({bar.x, bar.y, bar.w * step.after / longest, bar.h}, added);
        out.box({bar.x, bar.y, bar.w * step.before / longest, bar.h}, before);
    }
}

// The numbers of workers stand on a logarithmic axis.
class WorkerChart {
public:
    WorkerChart(picture::Drawing& out, const RunAnalysis& analysis, picture::Rect room)
        : out_(out), analysis_(analysis), recorded_(recordedPointOf(analysis)), line_(out.lineHeight()) {
        constexpr double kMostOfOwn = 4;  // longer times would flatten the part that matters
        for (const WorkerPoint& point : analysis.curve)
            if (point.time <= kMostOfOwn * analysis.own.time) points_.push_back(point);
        for (const WorkerPoint& point : points_)
            longest_ = std::max(longest_, hasRuns() && point.range ? point.range->second : point.time);
        if (hasRuns())
            drawLegend(out, room.takeTop(1.5 * line_),
                       {{kRange, Text("the prediction's range")}, {kLost, Text("lost as tasks slow each other")}});
        else if (recorded_.time > 0)
            drawRecordedLine(room.takeTop(1.3 * line_));
        if (recorded_.time <= kMostOfOwn * analysis.own.time) longest_ = std::max(longest_, recorded_.time);
        labels_ = room.takeBottom(1.3 * line_);
        room.takeTop(1.3 * line_);
        plot_ = room.inset(1.5 * line_, 0);
    }

    // Returns the place of each size of the curve other than the present one.
    std::vector<picture::Rect> draw() {
        if (plot_.h < line_ || !(longest_ > 0)) return {};
        out_.line({{labels_.x, plot_.bottom()}, {labels_.right(), plot_.bottom()}}, {picture::Ink::border});
        if (hasRuns()) drawBands();
        picture::Path curve;
        for (const WorkerPoint& point : points_) curve.push_back(placeOf(point.workers, point.time));
        out_.line(curve, {picture::Ink::accent, 2});
        const picture::Point own = placeOf(analysis_.own.workers, analysis_.own.time);
        out_.line({own, {own.x, plot_.bottom()}}, {picture::Ink::accent, 1, true});
        out_.box(picture::Rect::around(own, 0.7 * line_, 0.7 * line_), {picture::Ink::accent}, {}, line_);
        markRecorded();
        drawCentred(own.x, labels_.centre().y, out_.say(workersPhrase(analysis_.own.workers, analysis_.unit)),
                    {picture::Ink::accent, 0.5, true});
        drawTime(own, analysis_.own, {picture::Ink::accent, 0.5, true});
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

    [[nodiscard]] bool hasRuns() const { return !analysis_.contention().runs.empty(); }

    // The range of the prediction, and what is lost below it. A band consists of thin boxes.
    void drawBands() {
        const auto band = [&](const auto& low, const auto& high, picture::Fill fill) {
            for (std::size_t i = 1; i < points_.size(); ++i) {
                const WorkerPoint &a = points_[i - 1], &b = points_[i];
                const picture::Point top = placeOf(a.workers, high(a)), bottom = placeOf(a.workers, low(a));
                const picture::Point toTop = placeOf(b.workers, high(b)) - top, toBottom = placeOf(b.workers, low(b)) - bottom;
                for (int x = 0; x < toTop.x; ++x) {
                    const picture::Point upper = top + toTop * (x / toTop.x), lower = bottom + toBottom * (x / toTop.x);
                    out_.box({std::floor(upper.x), upper.y, 2, std::max(0.0, lower.y - upper.y)}, fill);
                }
            }
        };
        const auto best = [](const WorkerPoint& point) { return point.timeWithoutSlowdown.value_or(point.time); };
        band(
            best, [](const WorkerPoint& point) { return point.time; }, kLost);
        band([](const WorkerPoint& point) { return point.range ? point.range->first : point.time; },
             [](const WorkerPoint& point) { return point.range ? point.range->second : point.time; }, kRange);
        picture::Path ideal;
        for (const WorkerPoint& point : points_) ideal.push_back(placeOf(point.workers, best(point)));
        out_.line(ideal, {picture::Ink::muted, 1.5, true});
        if (const WorkerPoint& last = points_.back(); best(last) < 0.9 * last.time) {
            const std::string text = out_.say(Message("%1 if tasks did not slow each other", {analysis_.timeText(best(last))}));
            drawCentred(plot_.right(), std::min(ideal.back().y + 0.9 * line_, plot_.bottom() - 0.6 * line_), text,
                        {picture::Ink::muted, 0.5});
        }
    }

    void drawCentred(double x, double y, const std::string& text, const picture::TextStyle& style) {
        const double width = out_.widthOf(text, style.bold) + 0.5 * line_;
        const picture::Rect room{std::max(labels_.x, std::min(x - width / 2, labels_.right() - width)), y - line_ / 2, width,
                                 line_};
        if (out_.text(room, text, style)) out_.occupy(room.inset(0, 0.2 * line_));
    }

    // The curve falls, so the room above a point is to its right. The words "at best" would not fit between the points.
    void drawTime(picture::Point place, const WorkerPoint& point, const picture::TextStyle& style) {
        const std::string text = (point.isBestCase ? "≥ " : "") + analysis_.timeText(point.time);
        drawCentred(place.x + 0.45 * out_.widthOf(text), place.y - 0.85 * line_, text, style);
    }

    picture::Rect drawOther(const WorkerPoint& point) {
        const picture::Point place = placeOf(point.workers, point.time);
        out_.box(picture::Rect::around(place, 0.4 * line_, 0.4 * line_), {picture::Ink::accent}, {}, line_);
        drawCentred(place.x, labels_.centre().y, std::to_string(point.workers), {picture::Ink::muted, 0.5});
        drawTime(place, point, {hasRuns() ? picture::Ink::text : picture::Ink::muted, 0.5});
        if (hasRuns() && analysis_.coresOf(point.workers) > analysis_.contention().runs.back().cores)
            drawCentred(place.x, place.y + 0.9 * line_, out_.say(rangeText(analysis_, point)), {picture::Ink::accent, 0.5});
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
        for (const auto& [cores, time, simulated, leastScale] :
             hasRuns() ? analysis_.contention().runs : std::vector<TaskContention::Record>{{recorded_.cores, recorded_.time}})
            if (const double workers = cores / analysis_.coresOf(1);
                time > 0 && time <= longest_ && workers >= points_.front().workers && workers <= points_.back().workers) {
                const picture::Point place = placeOf(workers, time);
                drawDiamond(place);
                if (!hasRuns()) continue;
                const std::string text = out_.say(Message("your run: %1", {analysis_.timeText(time)}));
                drawCentred(place.x + 0.5 * out_.widthOf(text, true) + 0.8 * line_, place.y - 0.5 * line_, text,
                            {picture::Ink::text, 0.5, true});
            }
    }

    static constexpr picture::Fill kRange{picture::Ink::accent, 0.18}, kLost{picture::Ink::warning, 0.18};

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
        if (point.workers != analysis.own.workers) changes.push_back(changeOfWorkers(point, analysis));
    return changes;
}

std::vector<picture::Rect> drawAdvice(picture::Drawing& out, const RunAnalysis& analysis) {
    const double line = out.lineHeight(), pitch = std::clamp(out.bounds().h / 8, 1.6 * line, 2.6 * line);
    picture::Rect room = out.bounds().inset(0.6 * line, 0.3 * line);
    // Several runs get a second column where there is room.
    const bool hasColumn = !analysis.contention().runs.empty() && room.w > 50 * line && room.h > 18 * line;
    picture::Rect column = hasColumn ? room.takeRight(0.42 * room.w).inset(0.6 * line, 0) : picture::Rect();
    picture::Rect rows =
        (hasColumn ? column : room)
            .takeBottom(std::min(room.h, pitch * static_cast<double>(std::max<std::size_t>(1, analysis.changes.size()))));
    if (hasColumn) {
        out.text(column.takeBottom(1.6 * line), Message("What would help, against %1", {analysis.timeText(analysis.own.time)}),
                 {picture::Ink::text, 0, true});
        drawSlowedSteps(out, column, analysis);
    }
    std::vector<picture::Rect> places;
    if (analysis.changes.empty()) out.text(rows, Text("No change that was tried helps."), {picture::Ink::muted, 0.5});
    for (const Improvement& change : analysis.changes) {
        places.push_back(rows.takeTop(pitch).inset(0, 0.1 * line));
        drawChange(out, places.back(), change, analysis.own.time);
    }
    for (const Message& note : {movedFailuresSentence(analysis), keptNodesSentence(analysis)})
        if (!note.empty()) out.text(room.takeBottom(std::min(room.h, 1.2 * line)), note, {picture::Ink::muted});
    for (const picture::Rect& place : WorkerChart(out, analysis, room).draw()) places.push_back(place);
    places.resize(analysis.changes.size() + analysis.curve.size() - 1);
    return places;
}

}  // namespace loom
