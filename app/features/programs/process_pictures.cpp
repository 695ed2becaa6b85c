#include "app/features/programs/process_pictures.h"
#include <QBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <cmath>
#include "app/features/lessons/page/lesson_widgets.h"
#include "app/features/lessons/page/run_pane.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/features/programs/moment_sentence.h"
#include "app/features/programs/process_cluster.h"
#include "app/features/programs/programs_view.h"
#include "app/frame/view_hooks.h"
#include "app/pages/start/miniature.h"
#include "app/pages/watch/run_menus.h"
#include "app/session/studio/network_cuts.h"
#include "app/style/theme.h"
#include "app/views/timecanvas/time_canvas.h"
#include "core/base/ranges.h"
#include "core/model/process/json_body.h"

namespace loom {

namespace {

class ProcessMiniature : public MiniatureDrawing {
public:
    explicit ProcessMiniature(const Run& run) : processes_(run.scenario->population->processes.size()) {
        constexpr std::size_t kMaxMessages = 2000;
        const Population& population = *run.scenario->population;
        ProcessHistory history(population.processes.size(), *run.trace);
        history.update();
        for (std::size_t index = 0; index < history.processes(); ++index) {
            const ProcessId process(index);
            const Program* program = population.programOf(process).program;
            const ProgramLabels* labels = program != nullptr ? &labelsOf(*program, run.messages.get()) : nullptr;
            for (const std::uint32_t turn : history.turns(process)) {
                const ProcessHistory::State state = history.stateOf(turn);
                if (!states_.empty() && states_.back().process == process) states_.back().end = state.since;
                const bool named = labels != nullptr && state.state < labels->states.size();
                states_.push_back(
                    {process, state.since, run.trace->end(), named ? labels->states[state.state].tone : Tone::quiet});
            }
        }
        MessagePaths paths(population, *run.trace);
        paths.update();
        paths.find(MessagePaths::Group::shown, 0, run.trace->size(), kMaxMessages, messages_);
        ranges::erase_if(messages_, [](const MessagePath& path) { return !path.from.valid() || path.ended.isNever(); });
    }

    void paint(QPainter& painter, const MiniatureFrame& frame) const override {
        constexpr std::size_t kMaxProcessRows = 16;
        if (processes_ > kMaxProcessRows) return paintGrid(painter, frame);
        paintRows(painter, frame);
    }

private:
    struct StateSpan {
        ProcessId process;
        Time begin, end;
        Tone tone = Tone::quiet;
    };

    void paintRows(QPainter& painter, const MiniatureFrame& frame) const {
        const QRectF& area = frame.area;
        const Theme& theme = Theme::instance();
        const double pitch = area.height() / static_cast<double>(processes_);
        const auto place = [&](ProcessId process, Time time) {
            return QPointF(frame.x(time), area.top() + (process.value + 0.5) * pitch);
        };
        for (const MessagePath& message : messages_) {
            painter.setOpacity(message.sent > frame.now ? 0.15 : 0.8);
            painter.setPen(QPen(message.lost ? theme.colors().down.fill : theme.colors().accent, 0));
            const QLineF way(place(message.from, message.sent), place(message.to, message.ended));
            painter.drawLine(way.p1(), message.lost ? way.center() : way.p2());
        }
        for (const StateSpan& state : states_) {
            painter.setOpacity(state.begin > frame.now ? 0.3 : 1);
            painter.setPen(
                QPen(toneColor(state.tone, false), state.tone == Tone::quiet ? 3 : pitch * 0.4, Qt::SolidLine, Qt::FlatCap));
            painter.drawLine(place(state.process, state.begin), place(state.process, state.end));
        }
        painter.setOpacity(1);
        frame.paintCursor(painter);
    }

    void paintGrid(QPainter& painter, const MiniatureFrame& frame) const {
        const QRectF& area = frame.area;
        const auto count = static_cast<double>(processes_);
        const double columns = std::ceil(std::sqrt(count)), rows = std::ceil(count / columns);
        const auto place = [&](ProcessId process) {
            return area.topLeft() + QPointF((std::fmod(process.value, columns) + 0.5) / columns * area.width(),
                                            (std::floor(process.value / columns) + 0.5) / rows * area.height());
        };
        // A message is under way for far less than a frame, so it fades instead.
        const double afterglow = frame.end.seconds() / 12;
        painter.setPen(QPen(Theme::instance().colors().accent, 0));
        for (const MessagePath& message : messages_) {
            const double age = frame.now.seconds() - message.sent.seconds();
            if (age < 0 || age >= afterglow) continue;
            painter.setOpacity(0.6 * (1 - age / afterglow));
            painter.drawLine(place(message.from), place(message.to));
        }
        painter.setOpacity(1);
        painter.setPen(Qt::NoPen);
        const double radius = 0.36 * area.height() / rows;
        for (const StateSpan& state : states_) {
            if (state.begin > frame.now || state.end < frame.now) continue;
            painter.setBrush(toneColor(state.tone, false));
            painter.drawEllipse(place(state.process), radius, radius);
        }
    }

    std::size_t processes_;
    std::vector<StateSpan> states_;
    std::vector<MessagePath> messages_;
};

// A base class, so that records and rows outlive the widget that reads them.
struct ProcessSource {
    explicit ProcessSource(ViewState* state) : programRecords(state), processRows(&programRecords) {}

    void feed(TimeCanvas* canvas) {
        const auto follow = [this, canvas] {
            processRows.refresh();
            canvas->refresh();
        };
        canvas->setAccessibleName(ProgramsView::tr("Processes and their messages over time"));
        QObject::connect(&programRecords, &ProgramRecords::replaced, canvas, follow);
        QObject::connect(&programRecords, &ProgramRecords::grew, canvas, follow);
        ViewHooks::attach(canvas, {.finish = [this] { programRecords.finishReading(); }});
        follow();
    }

    ProgramRecords programRecords;
    ProcessRows processRows;
};

struct ProcessCanvas : ProcessSource, TimeCanvas {
    explicit ProcessCanvas(ViewState* state) : ProcessSource(state), TimeCanvas(state, &processRows) { feed(this); }
};

struct ProcessPane : ProcessSource, QWidget {
    using ProcessSource::ProcessSource;
};

void addCutControls(QBoxLayout& row, Studio& studio) {
    QPushButton* cut = lessonButton("lessonCut", ProgramsView::tr("Cut…"), [] {});
    cut->setMenu(makeCutMenu(&studio, cut));
    row.addWidget(cut);
    row.addWidget(lessonButton("lessonHeal", ProgramsView::tr("Heal"), [&studio] {
        if (networkIsCut(studio)) healNetwork(studio);
    }));
}

}  // namespace

std::shared_ptr<const MiniatureDrawing> makeProcessMiniature(const Run& run) {
    if (run.scenario->graph->taskCount() > 0 || !run.scenario->population) return nullptr;
    return std::make_shared<ProcessMiniature>(run);
}

TimeCanvas* makeProcessCanvas(ViewState& state) { return new ProcessCanvas(&state); }

bool fillPaneWithProcesses(RunPane& pane, LessonPlayer& player) {
    LessonStage& stage = player.stage();
    const std::size_t index = pane.index();
    const RunPtr& run = stage.runs()[index].run;
    if (!run || !run->scenario->population) return false;
    if (run->scenario->graph->taskCount() > 0 && !player.stop()->views.contains("programs")) return false;
    auto* picture = new ProcessPane(&stage.stateOf(index));
    ProgramRecords* records = &picture->programRecords;
    auto* row = new QHBoxLayout(picture);
    row->setContentsMargins(0, 0, 0, 0);
    TimeCanvas* canvas = nullptr;
    if (pane.hasRoomForDetails()) {
        auto* view = new ProgramsView(&stage.studio());
        view->showSide(false, ProgramsView::ClusterPlace::none);
        canvas = view->canvas();
        row->addWidget(ViewHooks::attach(view, {.finish = [view] { view->finishRendering(); }}), 1);
    } else {
        canvas = new TimeCanvas(&stage.stateOf(index), &picture->processRows);
        picture->feed(canvas);
        row->addWidget(canvas, 1);
    }
    const auto makeCluster = [records, &stage, index]() -> ClusterView* {
        auto* ring = new ProcessCluster(records);
        QObject::connect(ring, &ProcessCluster::cutRequested, ring, [&stage, index](const ProcessCluster::Cut& cut) {
            stage.change(index, [cut](Studio& studio) { cutNetwork(studio, cut.one, cut.other); });
        });
        return ring;
    };
    QObject::connect(records, &ProgramRecords::grew, &pane, &RunPane::refresh);
    pane.setPicture({.widget = picture,
                     .canvas = canvas,
                     .marksEnd = false,
                     .remark = [records] { return momentSentence(*records); },
                     .addControls = addCutControls,
                     .makeCluster = makeCluster});
    return true;
}

}  // namespace loom
