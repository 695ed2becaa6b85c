#include "app/features/crowd/participant_panel.h"

#include <QApplication>
#include <QBoxLayout>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QTimer>

#include <algorithm>
#include <cmath>
#include "app/features/crowd/item_picture.h"
#include "app/features/crowd/participant.h"
#include "app/features/lessons/page/lesson_widgets.h"
#include "app/features/studies/cell_table.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/function.h"
#include "core/base/money_text.h"

namespace loom {

namespace {

// The feedback on the participant's answers.
// `index` refers to the answers that the participant has given.
class ParticipantText {
    Q_DECLARE_TR_FUNCTIONS(ParticipantText)

public:
    static QString question(const Participant& participant);
    static QString score(const ParticipantReport& report);
    static QString verdict(const ParticipantReport& report, std::size_t index);
    static QString opinions(const ParticipantReport& report, std::size_t index);
    static CellTable answers(const ParticipantReportPtr& report);
};

QString participantClassText(const LabelJob& job, Label label) { return label == kNoLabel ? "–" : toQString(job.classes[label]); }

QString ParticipantText::question(const Participant& participant) {
    const ParticipantReportPtr& report = participant.report();
    if (!report) return tr("Waiting for your next item…");
    if (report->state.waiting) return tr("Which digit is this?");
    return report->state.banned ? tr("You have been banned.") : tr("Nothing is left for you.");
}

QString ParticipantText::score(const ParticipantReport& report) {
    const ParticipantState& state = report.state;
    const auto line = [](const QString& who, const ParticipantScore& score) {
        return labelled(who, tr("%1 of %2 right").arg(countText(score.right), countText(score.judged)));
    };
    QStringList lines{line(tr("You"), state.you), line(tr("Others"), state.others)};
    if (!report.job->models.empty()) lines << line(tr("Model"), state.model);
    lines << QString() << labelled(tr("Earned"), toQString(formatMoney(state.you.paid, report.currency)));
    if (state.you.answers > 0) lines << tr("%1 per answer").arg(briefSeconds(state.you.seconds / state.you.answers));
    return lines.join('\n');
}

QString ParticipantText::verdict(const ParticipantReport& report, std::size_t index) {
    const ParticipantAnswer& given = report.state.given[index];
    const Label truth = report.job->items[given.turn.item].truth;
    const QString said = participantClassText(*report.job, given.label), known = participantClassText(*report.job, truth);
    if (given.late) return tr("Your time had run out. It is %1.").arg(known);
    if (given.label == kNoLabel) return tr("You handed it back. It is %1.").arg(known);
    return given.label == truth ? tr("✓ You said %1: right.").arg(said) : tr("✗ You said %1, but it is %2.").arg(said, known);
}

QString ParticipantText::opinions(const ParticipantReport& report, std::size_t index) {
    constexpr std::size_t kMaxNamed = 9;
    const auto& [model, others] = report.opinions[index];
    QStringList said, lines;
    for (std::size_t i = 0; i < std::min(others.size(), kMaxNamed); ++i) said << participantClassText(*report.job, others[i]);
    if (others.size() > kMaxNamed) said << "…";
    if (model.label != kNoLabel)
        lines << tr("Model-labelled: %1, %2 sure.")
                     .arg(participantClassText(*report.job, model.label), percentText(std::floor(100 * model.confidence), 0));
    lines << (said.isEmpty() ? tr("Nobody else has answered it.") : tr("The others said %1.").arg(listed(said)));
    return lines.join('\n');
}

CellTable ParticipantText::answers(const ParticipantReportPtr& report) {
    const int count = static_cast<int>(report->state.given.size());
    return {{{tr("Item")}, {tr("You")}, {tr("Truth")}, {tr("Time"), "s"}},
            count,
            [report](int row) {
                const ParticipantAnswer& given = report->state.given[static_cast<std::size_t>(row)];
                const LabelItem& item = report->job->items[given.turn.item];
                const QString said = participantClassText(*report->job, given.label);
                const double seconds = given.ended.isNever() ? NAN : given.ended.seconds() - given.turn.shown.seconds();
                return QList<TwinCell>{{toQString(item.name)},
                                       {given.label == item.truth || given.label == kNoLabel ? said : "✗ " + said, said},
                                       {participantClassText(*report->job, item.truth)},
                                       numberCell(briefSeconds(seconds), seconds)};
            },
            count - 1};
}

// Tells the Participant when the current item has been painted. Blank while the next item is computed.
class ParticipantPicture : public QWidget {
public:
    explicit ParticipantPicture(Participant* participant) : participant_(participant) {
        setFixedSize(156, 156);
        setFocusPolicy(Qt::StrongFocus);
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override {
        const ThemeColors& colors = Theme::instance().colors();
        QPainter painter(this);
        painter.fillRect(rect(), colors.panel);
        if (const std::optional<ParticipantTurn> turn = participant_->turn()) {
            paintItemPicture(painter, rect().adjusted(16, 16, -16, -16), *participant_->report()->job, turn->item);
            participant_->painted();
        }
        painter.setPen(QPen(hasFocus() ? colors.accent : colors.border, 2));
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }

private:
    Participant* participant_;
};

// The notice stays for some seconds, because the next digit may refresh the panel just after keys were dropped.
QLabel* droppedKeysNotice(const Participant* participant) {
    QLabel* notice = headingLabel(ParticipantPanel::tr("Your key was ignored because no digit was shown yet."));
    notice->setObjectName("seatDropped");
    notice->hide();
    auto* stay = new QTimer(notice);
    stay->setSingleShot(true);
    stay->setInterval(std::chrono::seconds(5));
    QObject::connect(stay, &QTimer::timeout, notice, &QWidget::hide);
    QObject::connect(participant, &Participant::keysDropped, notice, [notice, stay] {
        notice->show();
        stay->start();
    });
    return notice;
}

}  // namespace

ParticipantPanel::ParticipantPanel(Studio* studio, QWidget* parent)
    : QWidget(parent), participant_(&studio->part<Participant>()) {
    setObjectName("seatPanel");
    invitation_ = makeInvitation();
    workArea_ = squeezable(makeWorkArea());
    workArea_->setFocusPolicy(Qt::NoFocus);
    makeClassButtons(QString("0123456789").split(QString(), Qt::SkipEmptyParts));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(invitation_);
    column->addWidget(workArea_);
    connect(participant_, &Participant::changed, this, &ParticipantPanel::refresh);
    refresh();
}

ParticipantPanel::~ParticipantPanel() { participant_->setWatched(false); }

QWidget* ParticipantPanel::makeInvitation() {
    join_ = lessonButton("seatSit", tr("Join the crowd"), [this] { participant_->join(); });
    openDigits_ = lessonButton("seatOpenDigits", tr("Open a crowd that reads digits"), [this] { participant_->openDigits(); });
    auto* invitation = new QWidget;
    auto* column = new QVBoxLayout(invitation);
    column->addWidget(headingLabel(tr("Be one of the workers"), 1.15));
    column->addWidget(mutedLabel(
        tr("Digits appear and you answer with the keys 0 to 9. The run goes on with your answers and your times, and the "
           "scenario keeps them.")));
    for (QPushButton* button : {join_, openDigits_}) {
        makePrimary(button);
        column->addWidget(button, 0, Qt::AlignLeft);
    }
    column->addStretch();
    return invitation;
}

QWidget* ParticipantPanel::makeWorkArea() {
    question_ = headingLabel({}, 1.15);
    QPushButton* leave = linkButton(tr("Leave (Esc)"));
    leave->setObjectName("seatLeave");
    connect(leave, &QPushButton::clicked, participant_, &Participant::leave);
    auto* head = new QHBoxLayout;
    head->addWidget(question_, 1);
    head->addWidget(leave);

    picture_ = new ParticipantPicture(participant_);
    picture_->setObjectName("seatPicture");
    picture_->setAccessibleName(tr("The image to label"));
    score_ = plainLabel();
    score_->setObjectName("seatScore");
    auto* middle = new QHBoxLayout;
    middle->setSpacing(12);
    middle->addWidget(picture_);
    middle->addWidget(score_, 1);

    classRow_ = new QHBoxLayout;
    classRow_->setSpacing(2);
    auto* others = new QHBoxLayout;
    others->addWidget(lessonButton("seatHandBack", tr("Hand back (H)"), [this] { participant_->answer(kNoLabel); }));
    others->addWidget(lessonButton("seatTakeBack", tr("Undo (Backspace)"), [this] { participant_->takeBack(); }));

    verdict_ = headingLabel();
    verdict_->setObjectName("seatVerdict");
    opinions_ = mutedLabel();
    opinions_->setObjectName("seatOpinions");
    opinions_->setAlignment(Qt::AlignTop);
    opinions_->setMinimumHeight(2 * fontMetrics().lineSpacing());
    answers_ = new CellTableView("seatAnswers", tr("Your answers"));
    answers_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    answers_->setMinimumHeight(5 * fontMetrics().height());
    connect(answers_, &CellTableView::rowSelected, this, &ParticipantPanel::showAnswer);

    auto* workArea = new QWidget;
    auto* column = new QVBoxLayout(workArea);
    column->setContentsMargins(12, 8, 12, 8);
    for (QLayout* row : {head, middle, classRow_, others}) column->addLayout(row);
    column->addWidget(droppedKeysNotice(participant_));
    column->addWidget(verdict_);
    column->addWidget(opinions_);
    column->addWidget(answers_, 1);
    column->addWidget(makeForkRow());
    return workArea;
}

QWidget* ParticipantPanel::makeForkRow() {
    again_ = lessonButton("seatAgain", tr("Continue from here"),
                          [this] { participant_->answerAgainFrom(static_cast<std::size_t>(chosen_)); });
    again_->setToolTip(
        tr("Forks the run: this digit is shown again and your later answers are removed. The earlier run is kept."));
    change_ = lessonButton("seatChange", tr("Change it to"), [] {});
    change_->setToolTip(tr("Forks the run with another answer to this digit. The earlier run is kept."));
    change_->setMenu(new QMenu(change_));
    auto* forks = new QWidget;
    auto* row = new QHBoxLayout(forks);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(again_);
    row->addWidget(change_);
    return forks;
}

void ParticipantPanel::makeClassButtons(const QStringList& classes) {
    if (std::exchange(classes_, classes) == classes) return;
    while (classRow_->count() > 0) delete classRow_->itemAt(0)->widget();
    change_->menu()->clear();
    QWidget* before = picture_;
    for (qsizetype index = 0; index < classes.size(); ++index) {
        const auto label = static_cast<Label>(index);
        QPushButton* button =
            lessonButton("seatKey" + classes[label], classes[label], [this, label] { participant_->answer(label); });
        button->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        classRow_->addWidget(button);
        setTabOrder(std::exchange(before, button), button);
        change_->menu()->addAction(u'&' + classes[label], this,
                                   [this, label] { participant_->changeAnswer(static_cast<std::size_t>(chosen_), label); });
    }
}

void ParticipantPanel::refresh() {
    const bool hasJoined = participant_->isTakingPart() && workArea_->isHidden();
    invitation_->setVisible(!participant_->isTakingPart());
    workArea_->setVisible(participant_->isTakingPart());
    join_->setVisible(participant_->possible());
    openDigits_->setVisible(!participant_->possible());
    setFocusProxy(participant_->isTakingPart() ? picture_ : nullptr);
    if (hasJoined) picture_->setFocus();
    followSight();
    picture_->update();
    question_->setText(ParticipantText::question(*participant_));
    const ParticipantReportPtr& report = participant_->report();
    if (std::exchange(listed_, report.get()) == report.get()) return;
    score_->setText(report ? ParticipantText::score(*report) : QString());
    answers_->setTable(report ? ParticipantText::answers(report) : CellTable{});
    answers_->scrollToBottom();
    if (!report) return showAnswer(-1);
    QStringList classes;
    for (const std::string& name : report->job->classes) classes << toQString(name);
    makeClassButtons(classes);
    showAnswer(static_cast<int>(report->state.given.size()) - 1);
}

void ParticipantPanel::showAnswer(int index) {
    chosen_ = index;
    const auto at = static_cast<std::size_t>(index);
    verdict_->setText(index < 0 ? tr("Answer with the keys 0 to 9.") : ParticipantText::verdict(*participant_->report(), at));
    opinions_->setText(index < 0 ? tr("What the model and the others said follows each answer.")
                                 : ParticipantText::opinions(*participant_->report(), at));
    again_->setEnabled(index >= 0);
    change_->setEnabled(index >= 0);
}

void ParticipantPanel::followSight() {
    const bool inSight = participant_->isTakingPart() && isVisible();
    participant_->setWatched(inSight && isActiveWindow());
    if (inSight)
        qApp->installEventFilter(this);
    else
        qApp->removeEventFilter(this);
}

bool ParticipantPanel::event(QEvent* event) {
    const bool handled = QWidget::event(event);
    const QEvent::Type type = event->type();
    if (type == QEvent::Show || type == QEvent::Hide || type == QEvent::ActivationChange) followSight();
    return handled;
}

// By the text of the key: some layouts need Shift for digits.
Function<void()> ParticipantPanel::actionOf(const QKeyEvent& key) const {
    Participant* participant = participant_;
    if (key.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) return {};
    if (key.key() == Qt::Key_Escape) return [participant] { participant->leave(); };
    if (key.key() == Qt::Key_Backspace) return [participant] { participant->takeBack(); };
    if (key.key() == Qt::Key_H) return [participant] { participant->answer(kNoLabel); };
    const qsizetype label = classes_.indexOf(key.text());
    if (label < 0) return {};
    return [participant, label] { participant->answer(static_cast<Label>(label)); };
}

// X11 repeats a held key as a release and a press at the same moment. On a busy computer Qt does not mark all of these.
bool ParticipantPanel::isRepeat(const QKeyEvent& press) {
    constexpr quint64 kShortestHold = 150;  // ms
    const bool unmarked =
        press.key() == held_.key && press.timestamp() <= held_.released + 1 && held_.released >= held_.pressed + kShortestHold;
    if (press.isAutoRepeat() || unmarked) return true;
    held_ = {press.key(), press.timestamp(), 0};
    return false;
}

bool ParticipantPanel::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    if (type != QEvent::ShortcutOverride && type != QEvent::KeyPress && type != QEvent::KeyRelease) return false;
    const auto* target = qobject_cast<const QWidget*>(watched);
    const QWidget* focused = window()->focusWidget();
    const bool typesText = focused != nullptr && (focused->inherits("QLineEdit") || focused->inherits("QAbstractSpinBox") ||
                                                  focused->inherits("QPlainTextEdit"));
    if (target == nullptr || target->window() != window() || typesText) return false;
    const auto& key = *static_cast<QKeyEvent*>(event);
    const Function<void()> action = actionOf(key);
    if (!action) return false;
    event->accept();
    if (type == QEvent::KeyRelease) held_.released = key.timestamp();
    if (type == QEvent::KeyPress && !isRepeat(key)) action();
    return true;
}

}  // namespace loom
