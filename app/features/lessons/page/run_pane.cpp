#include "app/features/lessons/page/run_pane.h"

#include <algorithm>

#include <QBoxLayout>
#include <QLabel>
#include <QMouseEvent>
#include <QPushButton>

#include "app/features/lessons/lesson_hooks.h"
#include "app/features/lessons/page/lesson_widgets.h"
#include "app/features/lessons/page/pane_overlay.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/style/widget_style.h"
#include "app/text/text.h"
#include "app/views/timeline/schedule_canvas.h"

namespace loom {

RunPane::RunPane(LessonPlayer* player, std::size_t index, bool selectable, QWidget* parent)
    : QWidget(parent),
      player_(player),
      stage_(&player->stage()),
      index_(index),
      noteRow_(new QHBoxLayout),
      title_(plainLabel()),
      remark_(mutedLabel()) {
    const StagedRun& staged = stage_->runs()[index];
    if (!askFeatures(&LessonHooks::fillPane, *this, *player)) picture_.widget = picture_.canvas = makeSchedule();
    picture_.widget->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    canvas()->setEmptyText({});
    canvas()->setMarksMovable(!stage_->studio().document().locked());
    title_->setFont(boldLessonFont(font(), 1.1));
    title_->setWordWrap(QFontMetrics(title_->font()).horizontalAdvance(title()) > 24 * fontMetrics().height());

    auto* head = new QHBoxLayout;
    head->setContentsMargins(16, 6, 12, 0);
    head->setSpacing(16);
    head->addWidget(title_, title_->wordWrap() ? 3 : 0);
    head->addWidget(remark_, 1);
    if (selectable && index != stage_->focus() && staged.run && staged.sight != RunSight::hidden) {
        QPushButton* focus = lessonButton("lessonFocus", tr("Details"), [stage = stage_, index] {
            QMetaObject::invokeMethod(
                stage, [stage, index] { stage->setFocus(index); }, Qt::QueuedConnection);
        });
        focus->setToolTip(tr("Show this run in the other views"));
        setButtonLook(focus, ButtonLook::link);
        head->addWidget(focus);
    }
    noteRow_->setContentsMargins(16, 0, 12, 0);
    noteRow_->setSpacing(8);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addLayout(head);
    column->addLayout(noteRow_);
    column->addWidget(picture_.widget, 1);
    overlay_ = new PaneOverlay(player, this);

    connect(canvas()->state(), &ViewState::cursorChanged, this, &RunPane::refresh);
    connect(canvas()->state(), &ViewState::rangeChanged, this, &RunPane::refresh);
    connect(player, &LessonPlayer::stateChanged, this, &RunPane::refresh);
    refresh();
}

TimeCanvas* RunPane::makeSchedule() {
    auto* schedule = new ScheduleCanvas(&stage_->stateOf(index_));
    ViewHooks::attach(schedule, {.finish = [schedule] { schedule->finishRendering(); }});
    connect(schedule, &TimeCanvas::markMoved, &stage_->studio().faults(), &FaultEditor::moveCrash);
    return schedule;
}

int RunPane::weight() const {
    const int rows = std::clamp(static_cast<int>(canvas()->source().outline().rows.size()), 3, 12);
    return rows + (canvas()->source().outline().hasMarks ? 3 : 2);
}

void RunPane::addNote(const LessonRemark& note) {
    QLabel* label = phraseLabel(note.words);
    label->setAttribute(Qt::WA_TransparentForMouseEvents);
    label->setContentsMargins(10, 5, 10, 5);
    QSizePolicy policy = label->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    label->setSizePolicy(policy);
    label->setWordWrap(fontMetrics().horizontalAdvance(plainLessonText(note.words)) > 20 * fontMetrics().height());
    noteRow_->addWidget(label, 0, label->wordWrap() ? Qt::Alignment() : Qt::AlignHCenter);
    notes_.push_back({label, note.task});
    refresh();
}

QString RunPane::title() const {
    const StagedRun& staged = stage_->runs()[index_];
    if (!staged.label.isEmpty()) return plainLessonText(staged.label.toStdString());
    return staged.sight == RunSight::hidden ? tr("What will happen?") : tr("Your run");
}

QString RunPane::remark() const {
    const StagedRun& staged = stage_->runs()[index_];
    if (staged.sight == RunSight::hidden) return tr("Hidden until you have guessed.");
    if (!staged.run) return tr("Not measured yet.");
    if (picture_.remark) return picture_.remark();
    if (staged.run->world == WorldKind::real) return tr("Measured on this computer.");
    if (stage_->watched())
        if (QString own = askFeatures(&LessonHooks::remark, *staged.run, staged.repeat > 1); !own.isEmpty()) return own;
    if (staged.mean && stage_->watched())
        return tr("One of %1 runs. Their mean: %2").arg(staged.repeat).arg(lessonSeconds(*staged.mean));
    return staged.repeat > 1 ? tr("One of %1 runs.").arg(staged.repeat) : QString();
}

void RunPane::refresh() {
    title_->setText(title());
    remark_->setText(remark());
    for (const Note& note : notes_) note.label->setVisible(stage_->watched());
    overlay_->update();
}

void RunPane::mousePressEvent(QMouseEvent* event) {
    for (const Note& note : notes_)
        if (note.label->isVisible() && note.label->geometry().contains(event->pos())) stage_->select(note.task);
}

void RunPane::resizeEvent(QResizeEvent* /*event*/) { overlay_->setGeometry(rect()); }

}  // namespace loom
