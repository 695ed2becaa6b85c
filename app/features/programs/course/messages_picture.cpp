#include "app/features/programs/course/messages_picture.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "app/features/programs/course/message_shapes.h"
#include "app/features/programs/course/program_words.h"
#include "core/base/ranges.h"
#include "core/io/report/number_formats.h"

namespace loom::picture {

namespace {

class MessagesPicture final : public RunPicture {
public:
    MessagesPicture(RunPtr run, bool mayFold) : index_(std::move(run)), folds_(mayFold && foldsAtFirst(index_.population())) {}

    void zoom(Time from, Time to) override {
        if (from < to) zoom_ = {from, to};
    }

    void draw(Drawing& out, Time cursor) override {
        index_.update();
        const double line = out.lineHeight(), rows = static_cast<double>(index_.history().processes());
        const auto [begin, end] = zoom_ ? *zoom_ : spanAt(cursor);
        const Time until = std::min({cursor, end, index_.run().trace->end()});
        Rect plot = out.bounds();
        const Rect legend = plot.takeBottom(1.3 * line), axis = plot.takeBottom(1.3 * line);
        plot.takeLeft(std::min(plot.w / 3, widestName(out) + line));
        plot.takeRight(line);
        if (plot.empty()) return;
        const double pitch = std::min(8 * line, plot.h / rows);
        const MessageDiagram diagram{
            index_, plot,  begin, end, until, plot.centre().y - rows * pitch / 2, pitch, std::min(1.25 * line, 0.6 * pitch),
            line,   folds_};
        drawCuts(out, diagram);
        drawAxis(out, diagram, axis);
        const std::vector<MessagePath> messages =
            begin <= until ? index_.messages(begin, until, folds_, kMaxArrows) : std::vector<MessagePath>();
        std::vector<MessageArrow> arrows;
        for (const MessagePath& message : messages) {
            if (message.from == message.to || message.sent < begin || messages.size() > kMaxArrows) continue;
            drawArrow(out, arrows.emplace_back(diagram.arrowOf(message)), until);
        }
        // Where rows are lower than a pixel, one stands for its neighbours.
        const auto stride = static_cast<std::size_t>(std::ceil(1 / pitch));
        for (std::size_t row = 0; row < index_.history().processes(); row += stride) drawRow(out, diagram, ProcessId(row));
        if (begin <= until) diagram.annotate(out, arrows);
        if (messages.size() > kMaxArrows)
            out.text(legend, Text("There are too many messages to draw each."), {Ink::muted});
        else
            drawLegend(out, legend, diagram, arrows);
    }

    // Every message that has been sent, with the stamps of its two events.
    ReportTable table(Time cursor) override {
        index_.update();
        std::size_t count = 0;
        const Trace& trace = *index_.run().trace;
        for (std::size_t i = index_.momentBefore(cursor + Time::fromNanoseconds(1)); i-- > 0 && count == 0;)
            if (trace[i].kind == RecordKind::messageSent)
                count = std::min(trace[i].subject + std::size_t{1}, index_.paths().numberCount());
        std::vector<ReportColumn> columns{{"from", Text("Sender")},
                                          {"to", Text("Receiver")},
                                          {"type", Text("Message")},
                                          {"sent", Text("Sent at"), nullptr, "s"},
                                          {"arrived", Text("Arrived at"), nullptr, "s"},
                                          {"lost", Text("Lost at"), nullptr, "s"}};
        const std::vector<DeclaredPicture> stamps = declaredPictures(*index_.run().scenario, DrawnVariable::As::stamp);
        for (const auto& [instance, variable] : stamps)
            columns.push_back({instance.name + '.' + variable.name, index_.wordOf(instance.first, variable.name, {})});
        return {std::move(columns), count, [this, cursor, stamps](std::size_t number) { return rowOf(number, cursor, stamps); }};
    }

private:
    static constexpr std::size_t kMaxArrows = 600, kMaxNamedRows = 40;

    [[nodiscard]] ReportRow rowOf(std::size_t number, Time cursor, const std::vector<DeclaredPicture>& stamps) const {
        MessagePath path;
        if (!index_.paths().pathOf(static_cast<std::uint32_t>(number), path)) return ReportRow(6 + stamps.size());
        const Time ended = path.ended <= cursor ? path.ended : Time::never(), arrived = path.lost ? Time::never() : ended;
        ReportRow row{path.from.valid() ? index_.shortNameOf(path.from) : std::string(),
                      index_.shortNameOf(path.to),
                      index_.typeOf(path, {}),
                      path.sent,
                      arrived,
                      path.lost ? ended : Time::never()};
        for (const DeclaredPicture& stamp : stamps) {
            const auto at = [&](ProcessId process, Time time) {
                if (!stamp.instance.has(process) || time.isNever()) return std::string();
                const auto changes = index_.drawn().changes(process, stamp.variable.name, time);
                return changes.empty() ? std::string() : index_.drawn().stampOf(changes.back());
            };
            const std::string received = at(path.to, arrived);
            row.emplace_back(Message::verbatim(at(path.from, path.sent) + (received.empty() ? "" : " → ") + received));
        }
        return row;
    }

    [[nodiscard]] double widestName(const Drawing& out) const {
        const std::size_t rows = index_.history().processes();
        double widest = 0;
        for (std::size_t row = rows - std::min(rows, kMaxNamedRows); row < rows; ++row)
            widest = std::max(widest, out.widthOf(out.nameOf(index_.shortNameOf(ProcessId(row))), true));
        return widest;
    }

    // Without a zoom, a long run of few processes shows its last messages.
    [[nodiscard]] MessageIndex::Span spanAt(Time cursor) const {
        constexpr std::size_t kLegible = 200;
        const Time last = endOfActivity(*index_.run().trace);
        const MessageIndex::Span whole{Time::zero(), last > Time::zero() ? last : Time::fromSeconds(1)};
        const auto exceeds = [&](Time from, Time to, std::size_t most) {
            return index_.messages(from, to, folds_, most).size() > most;
        };
        Time begin = Time::zero(), end = std::min(cursor, last);
        if (index_.history().processes() > kMaxNamedRows || !exceeds(begin, end, kLegible)) return whole;
        while (exceeds(begin, end, kLegible)) {
            const Time middle = begin + Time::fromNanoseconds((end - begin).nanoseconds() / 2);
            const bool endsQuietly = !exceeds(middle, end, 0);
            if (middle == begin || (endsQuietly && !exceeds(Time::zero(), end, kMaxArrows))) return whole;
            (endsQuietly ? end : begin) = middle;
        }
        return {begin, end};
    }

    static void drawAxis(Drawing& out, const MessageDiagram& diagram, const Rect& axis) {
        const double least = (diagram.end - diagram.begin).seconds() * 5 * out.lineHeight() / diagram.plot.w;
        const TimeUnit unit = timeUnitFor(std::max(1.0, diagram.end.seconds()));
        const double step = unit.seconds * roundTickStep(least / unit.seconds, unit);
        for (auto tick = std::llround(std::ceil(diagram.begin.seconds() / step));; ++tick) {
            const double seconds = static_cast<double>(tick) * step, x = diagram.x(Time::fromSeconds(seconds));
            if (x > diagram.plot.right() + 0.5) return;
            out.box({x, diagram.plot.y, 1, diagram.plot.h}, {Ink::border, 0.5});
            out.text(Rect::around({x, axis.centre().y}, axis.w, axis.h), unit.text(seconds, 9), {Ink::muted, 0.5});
        }
    }

    void drawCuts(Drawing& out, const MessageDiagram& diagram) const {
        for (const MessageIndex::Cut& cut : index_.cuts()) {
            const Rect span = diagram.bar(ProcessId(0), cut.begin, cut.end, 1);
            if (span.empty()) continue;
            out.box({span.x, diagram.plot.y, span.w, diagram.plot.h}, {Ink::failed, 0.07});
            for (std::size_t row = 1; row < cut.sides.size(); ++row)
                if (const double y = diagram.y(ProcessId(row)) - diagram.pitch / 2; cut.sides[row] != cut.sides[row - 1])
                    out.line({{span.x, y}, {span.right(), y}}, {Ink::failed, 1.5, true});
        }
    }

    void drawArrow(Drawing& out, const MessageArrow& arrow, Time until) const {
        const auto& [message, tail, tip] = arrow;
        const bool isLost = message.lost && message.ended <= until, hasHeads = index_.history().processes() <= kMaxNamedRows;
        const Target target{MessageKey(message.number)};
        const double width = !hasHeads ? 0.5 : index_.isMinor(message) ? kMinorMessageWidth : kMessageWidth;
        const Stroke stroke{isLost ? Ink::failed : index_.inkOf(message), width};
        out.line({tail, tip}, stroke, target);
        if (isLost)
            out.cross(tip, hasHeads ? 7 : 3, target);
        else if (hasHeads)
            out.arrow({tip + (tail - tip) * 0.01, tip}, stroke);
    }

    void drawRow(Drawing& out, const MessageDiagram& diagram, ProcessId process) const {
        const double line = out.lineHeight(), left = out.bounds().x;
        out.text({left, diagram.y(process) - line / 2, diagram.plot.x - left - 0.8 * line, line},
                 out.nameOf(index_.shortNameOf(process)), {Ink::text, 1, true});
        if (diagram.pitch > 4)
            out.box({diagram.plot.x, diagram.y(process) - 0.5, diagram.plot.w, 1}, {Ink::border}, {}, 0, {process});
        const std::span<const std::uint32_t> turns = index_.history().turns(process);
        const auto timeOf = [&](std::uint32_t turn) { return (*index_.run().trace)[turn].time; };
        for (Time time = diagram.begin; time < diagram.until;) {
            const auto next = ranges::upper_bound(turns, time, {}, timeOf);
            const Time end = next == turns.end() ? Time::never() : std::max(timeOf(*next), diagram.timeAt(diagram.x(time) + 1));
            if (next != turns.begin()) {
                const ProcessHistory::State state = index_.history().stateOf(*(next - 1));
                const ProgramLabel* role = index_.roleOf(process, state);
                const Tone tone = role != nullptr ? role->tone : Tone::quiet;
                const bool isSlim = state.up && tone == Tone::quiet;
                const Fill fill = !state.up ? Fill{Ink::failed, 0.2} : Fill{inkOfTone(tone), isSlim ? 0.6 : 1};
                const Rect bar =
                    diagram.bar(process, time, end, isSlim ? diagram.barHeight / 4 : std::max(1.0, diagram.barHeight));
                out.box(bar, fill, {}, 0, {process});
                if (!isSlim)
                    out.text(bar.inset(2, 0), state.up ? index_.wordOf(process, role->name, out.aliases()) : Text("✕ down"),
                             {Ink::none, 0.5, false, fill});
            }
            time = end;
        }
    }

    void drawLegend(Drawing& out, Rect room, const MessageDiagram& diagram, const std::vector<MessageArrow>& arrows) const {
        const Time until = diagram.until;
        std::vector<std::string> named;
        const auto add = [&](const Message& words, Ink ink, Stroke sample) {
            const std::string text = out.say(words);
            const double line = out.lineHeight(), width = out.widthOf(text) + line;
            if (text.empty() || ranges::count(named, text) > 0 || width + line > room.w) return;
            named.push_back(text);
            const Point start{room.x, room.centre().y};
            if (sample.ink != Ink::none) out.line({start, start + Point{room.takeLeft(1.3 * line).w - 4, 0}}, sample);
            out.text(room.takeLeft(width), text, {ink});
        };
        add(stampLegend(index_, out.aliases()), Ink::accent, {});
        if (ranges::any_of(arrows, [&](const MessageArrow& each) { return each.message.lost && each.message.ended <= until; }))
            add(Text("✕ lost"), Ink::failed, {});
        if (!index_.cuts().empty() && index_.cuts().front().begin < until)
            add(Text("network partition"), Ink::muted, {Ink::failed, 1.5, true});
        if (folds_ && diagram.hasRoomBetweenRows()) add(Text("ticks: folded messages"), Ink::muted, {});
        for (const bool minor : {false, true})
            for (const auto& [key, first] : index_.types())
                if (first.sent <= until && index_.isMinor(first) == minor && !(minor && folds_))
                    add(index_.typeOf(first, out.aliases()), Ink::muted, {index_.inkOf(first), minor ? kMinorMessageWidth : 2.5});
    }

    MessageIndex index_;
    bool folds_;
    std::optional<MessageIndex::Span> zoom_;
};

bool hasProcessRows(const Run& run) { return run.scenario->population && !run.scenario->population->empty(); }

}  // namespace

PictureKind messagesPictureKind() {
    return {"messages", Text("Message diagram"), hasProcessRows,
            [](RunPtr run) -> std::unique_ptr<RunPicture> { return std::make_unique<MessagesPicture>(std::move(run), true); }};
}

PictureKind heartbeatsPictureKind() {
    return {"heartbeats", Text("Message diagram with heartbeats"),
            [](const Run& run) { return hasProcessRows(run) && foldsAtFirst(*run.scenario->population); },
            [](RunPtr run) -> std::unique_ptr<RunPicture> { return std::make_unique<MessagesPicture>(std::move(run), false); }};
}

}  // namespace loom::picture
