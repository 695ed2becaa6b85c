#include "app/window/recovery_bar.h"

#include <cassert>

#include <QApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QMessageBox>
#include <QProcess>
#include <QPushButton>
#include <QSettings>

#include "app/window/window_extension.h"

namespace loom {

RecoveryBar::RecoveryBar(const Navigator& navigator, DocumentSaver& saver, Remember remember)
    : navigator_(navigator), studio_(navigator.studio()), saver_(saver), remember_(remember), text_(new QLabel) {
    setObjectName(QStringLiteral("recoveryBar"));
    setFrameShape(QFrame::StyledPanel);
    text_->setObjectName(QStringLiteral("recoveryText"));
    text_->setWordWrap(true);
    text_->setTextFormat(Qt::PlainText);
    auto* line = new QHBoxLayout(this);
    line->setContentsMargins(8, 4, 4, 4);
    line->addWidget(text_, 1);
    const auto add = [&](const char* name) {
        auto* button = new QPushButton;
        button->setObjectName(QLatin1String(name));
        line->addWidget(button);
        return button;
    };
    recover_ = add("recoveryRestore");
    notNow_ = add("recoveryLater");
    discard_ = add("recoveryDiscard");
    connect(recover_, &QPushButton::clicked, this, &RecoveryBar::recover);
    connect(notNow_, &QPushButton::clicked, this, [this] {
        recovery_->letGo();
        showRecovery();
    });
    connect(discard_, &QPushButton::clicked, this, [this] {
        const auto sure = QMessageBox::question(navigator_.window(), tr("Discard unsaved work"),
                                                tr("The unsaved work cannot be recovered afterwards. Discard it?"),
                                                QMessageBox::Discard | QMessageBox::Cancel, QMessageBox::Cancel);
        if (sure != QMessageBox::Discard || recovery_->found().empty()) return;
        recovery_->discard(recovery_->found().front().folder);
        showRecovery();
    });
    hide();
}

void RecoveryBar::watchUnsaved() {
    assert(!recovery_ && parentWidget() != nullptr);
    if (remember_ == Remember::no) return;
    recovery_ = std::make_unique<Recovery>(&studio_);
    connect(recovery_.get(), &Recovery::failed, this, [this](const QString& sentence) {
        navigator_.say(sentence);
        showRecovery();
    });
    connect(recovery_.get(), &Recovery::restored, this, [this](int missing) {
        navigator_.messages().hide();
        if (missing > 0) navigator_.say(tr("%n run(s) could not be read.", nullptr, missing));
        showRecovery();
    });
    connect(recovery_.get(), &Recovery::foundMore, this, &RecoveryBar::showRecovery);
    recovery_->look();
    showRecovery();
}

void RecoveryBar::showRecovery() {
    const bool any = recovery_ && !recovery_->found().empty();
    setVisible(any);
    if (!any) return;
    const WorkspaceNote& note = recovery_->found().front().note;
    const QString title = note.title.isEmpty() ? tr("Untitled") : note.title;
    QString text =
        tr("The program ended before “%1” was saved (%2).").arg(title, QLocale().toString(note.when, QLocale::ShortFormat));
    text += QLatin1Char(' ') + tr("%n run(s) can be restored with it.", nullptr, note.runs);
    if (note.script) text += QLatin1Char(' ') + tr("An unsaved script can be restored too.");
    if (const auto more = recovery_->found().size() - 1; more > 0)
        text += QLatin1Char(' ') + tr("%n more are waiting.", nullptr, static_cast<int>(more));
    text_->setText(text);
    recover_->setText(tr("Re&store"));
    notNow_->setText(tr("&Not now"));
    notNow_->setToolTip(tr("It is offered again at the next start, and under File"));
    discard_->setText(tr("D&iscard…"));
}

void RecoveryBar::recover() {
    for (WindowExtension* extension : navigator_.extensions())
        if (!extension->mayRestore()) return;
    if (!recovery_ || recovery_->found().empty() || !saver_.mayDiscard()) return;
    // No other page shows a script that was never run.
    const auto showScript = [this] {
        if (studio_.script().modified()) navigator_.showView("script");
    };
    connect(recovery_.get(), &Recovery::restored, this, showScript, Qt::SingleShotConnection);
    recovery_->take(recovery_->found().front().folder);
}

void RecoveryBar::lookForUnsaved() {
    if (recovery_) recovery_->look();
    showRecovery();
    if (recovery_ && !recovery_->found().empty()) return;
    const QString other = recovery_ ? recovery_->passedOver() : QString();
    navigator_.say(other.isEmpty() ? tr("There is no unsaved work to restore.") : other);
}

void RecoveryBar::takeOver(const QString& folder, const Function<void()>& afterwards) {
    if (!recovery_) return;
    connect(
        recovery_.get(), &Recovery::restored, this, [afterwards] { afterwards(); }, Qt::SingleShotConnection);
    recovery_->take(folder);
}

void RecoveryBar::startAgain(double scale) {
    if (!recovery_) return;
    const QVariant before = QSettings().value(QStringLiteral("scale"));
    QSettings().setValue(QStringLiteral("scale"), scale);
    handOverTo(QApplication::applicationFilePath());
    if (!handedOver_) QSettings().setValue(QStringLiteral("scale"), before);
}

void RecoveryBar::handOverTo(const QString& program) {
    assert(recovery_ && !handedOver_);
    QString error;
    const QString folder = recovery_->handOver(&error);
    if (folder.isEmpty()) return navigator_.say(error);
    QStringList arguments{QStringLiteral("--take-over"), folder};
    for (WindowExtension* extension : navigator_.extensions()) arguments << extension->prepareRestart();
    if (!QProcess::startDetached(program, arguments)) {
        recovery_->takeBack(folder);
        return navigator_.say(tr("The program cannot be restarted."));
    }
    handedOver_ = true;
    navigator_.window()->close();
}

// Asks nothing in tests and pictures, or when another process has taken over the workspace.
bool RecoveryBar::mayClose() {
    if (!recovery_ || handedOver_) return true;
    if (!saver_.mayDiscard()) return false;
    for (WindowExtension* extension : navigator_.extensions())
        if (!extension->mayClose()) return false;
    recovery_->forget();
    return true;
}

void RecoveryBar::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) showRecovery();
    QFrame::changeEvent(event);
}

}  // namespace loom
