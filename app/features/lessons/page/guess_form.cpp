#include "app/features/lessons/page/guess_form.h"

#include <utility>

#include <QBoxLayout>
#include <QButtonGroup>
#include <QCheckBox>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>

#include "app/features/lessons/course/format/lesson_units.h"
#include "app/features/lessons/page/lesson_widgets.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/frame/controls.h"
#include "app/style/widget_style.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

GuessForm::GuessForm(LessonPlayer* player, const QFont& base, QWidget* parent)
    : QWidget(parent),
      player_(player),
      ask_(*player->stop()->ask),
      sureTitle_(new QLabel(tr("How sure?"))),
      handsHelp_(mutedLabel()),
      remark_(warningLabel()) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    QLabel* question = phraseLabel(ask_.question);
    question->setFont(boldLessonFont(base, ask_.question.size() > 90 ? 1.07 : 1.2));
    column->addWidget(question);
    for (const AskChoice& choice : ask_.choices) {
        const int key = static_cast<int>(choices_.size()) + 1;
        CardButton* card = choices_.emplace_back(new CardButton(choice.words, key));
        card->setObjectName(QStringLiteral("lessonChoice%1").arg(key));
        connect(card, &CardButton::clicked, this, [this, key] { pressDigit(key); });
        column->addWidget(card);
    }
    if (ask_.number) column->addLayout(makeNumberRow());
    column->addLayout(makeSureRow());
    column->addWidget(remark_);
    column->addLayout(makeHandsRow());
    column->addWidget(handsHelp_);
    restart_ = lessonButton("lessonClearHands", tr("Clear all hands and start again…"), [this] { emit restartRequested(); });
    setButtonLook(restart_, ButtonLook::link);
    column->addWidget(restart_, 0, Qt::AlignLeft);
    remark_->hide();
    connect(player, &LessonPlayer::guessChecked, this, [this](bool right, const QString& reply) {
        say(right             ? tr("That is right. Now watch it happen.")
            : reply.isEmpty() ? tr("Not yet. Try another number, or see what happens.")
                              : plainLessonText(reply.toStdString()));
    });
}

QLayout* GuessForm::makeNumberRow() {
    field_ = new QLineEdit;
    field_->setObjectName("lessonNumber");
    field_->setAccessibleName(plainLessonText(ask_.question));
    field_->setPlaceholderText(tr("Your guess"));
    field_->setMaxLength(60);
    field_->installEventFilter(this);
    setFocusPolicy(Qt::ClickFocus);  // typing goes on after a click on any of the buttons
    setFocusProxy(field_);
    if (player_->guess().value && !player_->countsHands()) field_->setText(toQString(formatNumber(*player_->guess().value)));
    field_->selectAll();
    connect(field_, &QLineEdit::textEdited, this, &GuessForm::takeTyped);
    connect(field_, &QLineEdit::returnPressed, this, [this] {
        if (player_->countsHands())
            countTyped();
        else
            emit entered();
    });
    check_ = lessonButton("lessonCheck", tr("Am I close?"), [this] {
        if (confirm()) player_->checkGuess();
        field_->selectAll();
    });
    QLabel* unit = plainLabel(toQString(ask_.number->unit));
    unit->setWordWrap(false);
    auto* row = new QHBoxLayout;
    row->addWidget(field_, 1);
    row->addWidget(unit);
    row->addSpacing(12);
    row->addWidget(check_);
    return row;
}

QLayout* GuessForm::makeSureRow() {
    sure_ = new Segments({tr("Not at all"), tr("Fairly"), tr("Very")});
    sure_->button(0)->group()->setExclusive(false);  // none is chosen at first
    for (int i = 0; i < kSureAnswer; ++i) {
        sure_->button(i)->setObjectName(QStringLiteral("lessonSure%1").arg(i + 1));
        sure_->button(i)->setFocusPolicy(Qt::TabFocus);
        sure_->button(i)->setAccessibleDescription(sureTitle_->text());
    }
    connect(sure_, &Segments::chosen, this, [this](int index) { player_->setSure(index + 1); });
    auto* row = new QHBoxLayout;
    row->addWidget(sureTitle_, 1);
    row->addWidget(sure_);
    return row;
}

QLayout* GuessForm::makeHandsRow() {
    counts_ = new QCheckBox(tr("In class: count hands (F4)"));
    counts_->setObjectName("lessonHands");
    counts_->setFocusPolicy(Qt::TabFocus);
    connect(counts_, &QCheckBox::clicked, player_, &LessonPlayer::setCountsHands);
    undo_ = lessonButton("lessonUndoHand", tr("One less"), [this] { player_->undoHand(); });
    setButtonLook(undo_, ButtonLook::link);
    auto* row = new QHBoxLayout;
    row->addWidget(counts_, 1);
    row->addWidget(undo_);
    return row;
}

void GuessForm::refresh() {
    const StudentGuess& guess = player_->guess();
    const bool inClass = player_->countsHands();
    const std::vector<double> favourites = player_->favourites();
    for (std::size_t i = 0; i < choices_.size(); ++i) {
        const auto value = static_cast<double>(i + 1);
        choices_[i]->setChecked(ranges::count(favourites, value) > 0);
        choices_[i]->setHands(static_cast<int>(ranges::count(guess.hands, value)));
    }
    for (int i = 0; i < kSureAnswer; ++i) sure_->button(i)->setChecked(guess.sure == i + 1);
    sure_->setEnabled(!guess.first);
    for (QWidget* alone : std::initializer_list<QWidget*>{sure_, sureTitle_, check_})
        if (alone != nullptr) alone->setVisible(!inClass);
    counts_->setChecked(inClass);
    for (QPushButton* button : {undo_, restart_}) button->setVisible(!guess.hands.empty());
    handsHelp_->setVisible(inClass);
    handsHelp_->setText((ask_.number ? tr("Enter counts a hand; “12 x 5” counts five for 12.")
                                     : tr("Each press of 1 to %1 counts a hand.").arg(choices_.size())) +
                        '\n' + tr("Backspace takes one back. So far: %1.").arg(guess.hands.size()));
    remark_->hide();
}

void GuessForm::pressDigit(int digit) {
    if (field_ != nullptr) {
        field_->setFocus();
        field_->setText(QString::number(digit));
        return takeTyped();
    }
    if (digit == 0 || std::cmp_greater(digit, choices_.size())) return;
    if (player_->countsHands()) return player_->addHands(digit);
    player_->setGuess(digit);
    emit pointedAt(sure_);
}

void GuessForm::takeTyped() {
    emit pointedAt(player_->countsHands() ? static_cast<QWidget*>(field_) : sure_);
    if (player_->countsHands()) return;
    const Result<double> value = parseGuess(field_->text().toStdString(), ask_.number->unit);
    player_->setGuess(value ? std::optional(*value) : std::nullopt);
}

bool GuessForm::countTyped() {
    static const QRegularExpression times(QStringLiteral("[xX×*]\\s*([0-9]{1,4})\\s*$"));
    if (field_->text().trimmed().isEmpty()) return true;
    const QRegularExpressionMatch several = times.match(field_->text());
    const Result<double> value = parseGuess(field_->text().remove(times).toStdString(), ask_.number->unit);
    if (!value) {
        say(tr("Type a number, such as %1.").arg(guessText(ask_, 2.5)));
        return false;
    }
    field_->setText({});
    player_->addHands(*value, several.hasMatch() ? several.captured(1).toUInt() : 1);
    return true;
}

bool GuessForm::confirm() {
    if (field_ != nullptr && player_->countsHands() && !countTyped()) return false;
    const StudentGuess& guess = player_->guess();
    if (!guess.value) {
        say(field_ != nullptr ? tr("Type a number, such as %1.").arg(guessText(ask_, 2.5)) : tr("Choose an answer first."));
        if (field_ != nullptr) field_->setFocus();
        return false;
    }
    if (guess.sure > 0 || guess.first || player_->countsHands() || std::exchange(askedHowSure_, true)) return true;
    say(tr("Say how sure you are (F3), or press again to go on without."));
    return false;
}

void GuessForm::say(const QString& sentence) {
    remark_->setText(sentence);
    remark_->show();
    emit pointedAt(remark_);
}

// An empty field leaves Space and Backspace to the lesson.
bool GuessForm::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() != QEvent::ShortcutOverride || !field_->text().isEmpty()) return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    return key == Qt::Key_Space || key == Qt::Key_Backspace;
}

}  // namespace loom
