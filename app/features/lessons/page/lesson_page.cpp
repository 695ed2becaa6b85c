#include "app/features/lessons/page/lesson_page.h"

#include <algorithm>
#include <utility>

#include <QAction>
#include <QBoxLayout>
#include <QFrame>
#include <QShortcut>

#include "app/features/lessons/page/lesson_column.h"
#include "app/features/lessons/page/stage_view.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/frame/controls.h"
#include "app/frame/sentence_bar.h"
#include "app/frame/view_hooks.h"
#include "app/pages/watch/play_controls.h"
#include "app/text/text.h"
#include "core/base/function.h"

namespace loom {

LessonPage::LessonPage(Studio* studio, QWidget* parent)
    : Page(studio, parent),
      player_(&studio->part<LessonPlayer>()),
      body_(new QWidget),
      stagePlace_(new QWidget),
      column_(new LessonColumn(player_)) {
    auto* row = new QHBoxLayout(body_);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    row->addWidget(column_);
    row->addWidget(cardAround(stagePlace_), 1);
    stagePlace_->installEventFilter(this);
    setBody(body_);
    addView("lesson-text", column_);
    addView("lesson-runs", stagePlace_);
    addSentenceAction("chooseLesson", tr("Open lesson…"), [this] { emit commandRequested("openLesson"); });
    addSentenceAction("allLessons", tr("All lessons"), [this] { emit commandRequested("leaveLesson"); });
    addKeys();
    connect(column_, &LessonColumn::commandRequested, this, &Page::commandRequested, Qt::QueuedConnection);
    connect(player_, &LessonPlayer::stopChanged, this, &LessonPage::showStop);
    connect(player_, &LessonPlayer::stateChanged, this, &LessonPage::showKeys);
    connect(&player_->stage(), &LessonStage::aboutToChange, this, [this] { delete std::exchange(stage_, nullptr); });
    connect(&player_->stage(), &LessonStage::changed, this, &LessonPage::showStage);
    connect(this, &Page::compactChanged, this, &LessonPage::showStage);
    showStop();
}

void LessonPage::addKey(const QString& text, const QList<QKeySequence>& keys, const Function<void()>& action) {
    auto* key = new QAction(text, this);
    key->setShortcuts(keys);
    connect(key, &QAction::triggered, this, [this, action] {
        if (player_->stop()) action();
    });
    addAction(key);
}

void LessonPage::addKeys() {
    Playback* playback = &player_->stage().studio().playback();
    QUndoStack* undo = &player_->stage().studio().document().undoStack();
    addKey(tr("Continue"), {Qt::Key_PageDown}, [this] { column_->turnPage(1); });
    addKey(tr("Go back"), {Qt::Key_PageUp}, [this] { column_->turnPage(-1); });
    addKey(tr("Show the answer, play or continue"), {Qt::Key_Space}, [this] { pressSpace(); });
    addKey(tr("A hint"), {Qt::Key_F2}, [this] { column_->showHint(); });
    addKey(tr("How sure?"), {Qt::Key_F3}, [this] { player_->setSure(player_->guess().sure % kSureAnswer + 1); });
    addKey(tr("Count hands"), {Qt::Key_F4}, [this] { player_->setCountsHands(!player_->countsHands()); });
    addKey(tr("Take back a hand or a change"), {Qt::Key_Backspace, QKeySequence::Undo},
           [this, undo] { player_->stop()->ask ? player_->undoHand() : undo->undo(); });
    addKey(tr("Redo the change"), {Qt::CTRL | Qt::SHIFT | Qt::Key_Z, Qt::CTRL | Qt::Key_Y}, [undo] { undo->redo(); });
    addKey(tr("Play or pause"), {Qt::Key_Period}, [playback] { playback->toggle(); });
    addKey(tr("To the start"), {Qt::Key_Home}, [playback] { playback->toStart(); });
    addKey(tr("To the end"), {Qt::Key_End}, [this] { player_->stage().finish(); });
    addKey(tr("Event back"), {Qt::Key_Left}, [playback] { playback->stepEvent(-1); });
    addKey(tr("Event forward"), {Qt::Key_Right}, [playback] { playback->stepEvent(1); });
    addKey(tr("To a time"), {Qt::Key_G}, [this] {
        if (auto* controls = findChild<PlayControls*>()) controls->editTime();
    });
    for (int digit = 0; digit <= 9; ++digit) {
        auto* key = new QShortcut(QKeySequence(QString::number(digit)), column_, [this, digit] { column_->pressDigit(digit); });
        key->setAutoRepeat(false);
    }
}

void LessonPage::pressSpace() {
    Playback& playback = player_->stage().studio().playback();
    const bool requested = player_->stop()->request && !player_->settled();
    if (requested || playback.playing() || (player_->stop()->reveal && !player_->settled())) return playback.toggle();
    column_->turnPage(1);
}

void LessonPage::showStop() {
    const bool ready = player_->stop() != nullptr;
    if (player_->path().isEmpty())
        setSentence({tr("No lesson is open.")});
    else if (!player_->problem().isEmpty())
        setSentence({tr("This lesson cannot be played. It opens as soon as its file is corrected."), player_->problem()});
    else
        setSentence({ready ? toQString(player_->played().lesson().title) : tr("Opening the lesson…")});
    findChild<SentenceBar*>()->setVisible(!ready);
    column_->setVisible(ready);
    column_->rebuild();
    showKeys();
}

void LessonPage::showStage() {
    delete std::exchange(stage_, nullptr);
    if (!player_->stop() || player_->stage().runs().empty()) return;
    stage_ = new StageView(player_, compact(), stagePlace_);
    stage_->setGeometry(stagePlace_->rect());
    stage_->show();
}

void LessonPage::showKeys() {
    const PreparedStopPtr& stop = player_->stop();
    if (!stop) return setNotice({});
    const bool typed = stop->ask && stop->ask->number && !player_->countsHands();
    const QString next = typed                ? tr("Enter shows the answer")
                         : stop->ask          ? tr("Space shows the answer")
                         : player_->settled() ? tr("Space continues")
                                              : tr("Space plays or pauses");
    setNotice(QStringList{next, tr("F11 fills the screen"), tr("Esc leaves the lesson")}.join("  ·  "));
}

// The text grows with the window, from 15 px at 1280 x 720 to 21 px at 1920 x 1080.
void LessonPage::resizeEvent(QResizeEvent* event) {
    Page::resizeEvent(event);
    const int usual = QFontInfo(font()).pixelSize();
    const int pixels = std::max({15, usual, std::min(window()->width() / 90, window()->height() / 50)});
    column_->setFixedWidth(std::min(pixels * 29, width() * 2 / 5));
    if (std::exchange(textPixels_, pixels) == pixels) return;
    const auto sized = [this](int size) {
        QFont result = font();
        result.setPointSizeF(size * 72.0 / logicalDpiY());
        return result;
    };
    column_->setFont(sized(pixels));
    stagePlace_->setFont(sized(std::max(15, pixels * 9 / 10)));
    column_->rebuild();
    showStage();
}

// The pictures fill their place; a layout would let their wrapped titles ask for a larger window.
bool LessonPage::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() == QEvent::Resize && stage_ != nullptr) stage_->setGeometry(stagePlace_->rect());
    return false;
}

void LessonPage::hideEvent(QHideEvent* /*event*/) { player_->stage().studio().playback().setPlaying(false); }

void LessonPage::reveal(const QString& key) {
    if (key == "lesson-runs") return Page::reveal(key);
    column_->takeKeys();
}

bool LessonPage::idle() const {
    Studio& own = player_->stage().studio();
    return !player_->busy() && !own.engine().busy() && !own.display().explaining() && own.network().idle() &&
           !ViewHooks::anyBusy(*this);
}

void LessonPage::finishRendering() {
    if (stage_ != nullptr) stage_->finishRendering();
}

}  // namespace loom
