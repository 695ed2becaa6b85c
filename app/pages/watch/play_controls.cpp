#include "app/pages/watch/play_controls.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSlider>
#include <QToolButton>

#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/style/icons.h"
#include "app/text/job_messages.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/canvas/time_axis.h"
#include "core/base/function.h"

namespace loom {

PlayControls::PlayControls(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      time_(new QLineEdit),
      end_(mutedLabel()),
      speed_(new QSlider(Qt::Horizontal)),
      speedText_(new QLabel(tr("Speed"))) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(5);
    Playback* playback = &studio->playback();
    addButton("to-start", tr("To the start (Home)"), [playback] { playback->toStart(); });
    addButton("step-back", tr("Previous event (Left)"), [playback] { playback->stepEvent(-1); });
    play_ = addButton("play", {}, [playback] { playback->toggle(); });
    addButton("step-forward", tr("Next event (Right)"), [playback] { playback->stepEvent(1); });
    addButton("to-end", tr("To the end (End)"), [playback] { playback->toEnd(); });

    time_->setObjectName("timeField");
    time_->setAccessibleName(tr("Time"));
    end_->setWordWrap(false);
    speed_->setObjectName("speedSlider");
    speed_->setAccessibleName(tr("Playback speed"));
    speed_->setFocusPolicy(Qt::TabFocus);
    speed_->setRange(Playback::kSlowest, Playback::kMax);
    speed_->setFixedWidth(80);
    row->addWidget(time_);
    row->addWidget(end_);
    row->addSpacing(8);
    row->addWidget(speedText_);
    row->addWidget(speed_);

    connect(time_, &QLineEdit::editingFinished, this, &PlayControls::takeTime);
    connect(time_, &QLineEdit::returnPressed, this, &PlayControls::timeEntered);
    connect(speed_, &QSlider::valueChanged, playback, &Playback::setGear);
    connect(playback, &Playback::speedChanged, this, &PlayControls::showSpeed);
    connect(playback, &Playback::playingChanged, this, &PlayControls::showPlaying);
    connect(&studio->view(), &ViewState::cursorChanged, this, &PlayControls::showTime);
    connect(&studio->view(), &ViewState::runChanged, this, &PlayControls::showTime);
    connect(&studio->view(), &ViewState::runGrew, this, &PlayControls::showTime);
    connect(&studio->view(), &ViewState::rangeChanged, this, &PlayControls::showTime);  // a longer baseline moves the end
    showTime();
    showSpeed();
    showPlaying();
}

QToolButton* PlayControls::addButton(const QString& icon, const QString& name, const Function<void()>& action) {
    auto* button = new QToolButton;
    button->setObjectName(icon + "Button");
    button->setIcon(themedIcon(icon));
    button->setIconSize({20, 20});
    button->setAccessibleName(name);
    button->setToolTip(name);
    button->setAutoRaise(true);
    connect(button, &QToolButton::clicked, this, action);
    layout()->addWidget(button);
    return button;
}

// The text of a lesson grows with the window, and the field with it.
void PlayControls::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange) showTime();
}

void PlayControls::editTime() {
    studio_->playback().setPlaying(false);
    time_->setFocus(Qt::ShortcutFocusReason);
    time_->selectAll();
}

void PlayControls::showEssentials() {
    end_->hide();
    speedText_->hide();
}

void PlayControls::takeTime() {
    if (!time_->isModified()) return;
    time_->setModified(false);
    ViewState& view = studio_->view();
    const QString typed = time_->text().trimmed();
    const std::optional<WallTime> begins = typed.contains(u':') && view.run() ? view.run()->scenario->begins() : std::nullopt;
    const Result<double> seconds = parseQuantity(typed.toStdString(), Dimension::time);
    const std::optional<Time> moment = begins    ? momentOfClockText(typed, *begins, view.cursor(), view.end())
                                       : seconds ? std::optional(Time::fromSeconds(*seconds))
                                                 : std::nullopt;
    if (moment) {
        studio_->playback().setPlaying(false);
        view.setCursor(*moment);
    } else if (begins) {
        emit message(tr("The run lasts from %1 to %2.").arg(clockText(Time::zero(), begins), clockText(view.end(), begins)));
    } else {
        emit message(errorText(seconds.error()));
    }
    showTime();
}

void PlayControls::showTime() {
    const ViewState& view = studio_->view();
    const Time visible = view.rangeEnd() - view.rangeBegin();
    // Like the axis, the field shows a time of day only if whole seconds are precise enough.
    const std::optional<WallTime> begins = view.run() && visible.seconds() >= 3 ? view.run()->scenario->begins() : std::nullopt;
    const QString last = clockText(view.end(), begins);
    const QString widest = !begins ? "00 h 00 min" : last + (last.count(u':') == 1 ? ":000" : "0");
    time_->setFixedWidth(fontMetrics().horizontalAdvance(widest) + 12);
    time_->setToolTip(begins ? tr("Type a time of day such as 6:00, or a time since the beginning such as 90 min (G)")
                             : tr("Type a time, for instance 12.5 s or 300 ms (G)"));
    if (!time_->hasFocus()) time_->setText(begins ? clockText(view.cursor(), begins) : momentOnAxis(view.cursor(), visible));
    // The width does not follow the number, so that the controls beside it stay in place.
    end_->setMinimumWidth(
        fontMetrics().horizontalAdvance(begins ? tr("%1 in total").arg("00.0 days") : tr("of %1").arg("00.00 min")));
    end_->setText(begins ? tr("%1 in total").arg(briefSeconds(view.end().seconds())) : tr("of %1").arg(momentText(view.end())));
}

void PlayControls::showSpeed() {
    const Playback& playback = studio_->playback();
    const QSignalBlocker quiet(speed_);
    speed_->setValue(playback.gear());
    const double twoDigits = QString::number(playback.speed(), 'g', 2).toDouble();
    speed_->setToolTip(playback.gear() >= Playback::kMax
                           ? tr("Playback is as fast as possible.")
                           : tr("One second of playback shows %1 of the run.").arg(secondsText(twoDigits)));
}

void PlayControls::showPlaying() {
    const bool playing = studio_->playback().playing();
    play_->setIcon(themedIcon(playing ? "pause" : "play"));
    play_->setToolTip(playing ? tr("Pause (Space)") : tr("Play (Space)"));
    play_->setAccessibleName(play_->toolTip());
}

}  // namespace loom
