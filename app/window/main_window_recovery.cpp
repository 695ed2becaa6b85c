// What a program that ended without a word had not saved: offered beside the work, never in its way. And the program that starts
// itself anew.
#include <QApplication>
#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QMessageBox>
#include <QProcess>
#include <QPushButton>
#include <QSettings>

#include "app/session/lesson/lesson_player.h"
#include "app/window/main_window.h"

namespace loom {

QWidget* MainWindow::makeRecoveryBar() {
    recoveryBar_ = new QFrame;
    recoveryBar_->setObjectName(QStringLiteral("recoveryBar"));
    recoveryBar_->setFrameShape(QFrame::StyledPanel);
    recoveryText_ = new QLabel;
    recoveryText_->setObjectName(QStringLiteral("recoveryText"));
    recoveryText_->setWordWrap(true);
    recoveryText_->setTextFormat(Qt::PlainText);
    auto* line = new QHBoxLayout(recoveryBar_);
    line->setContentsMargins(8, 4, 4, 4);
    line->addWidget(recoveryText_, 1);
    const auto add = [&](const char* name) {
        auto* button = new QPushButton;
        button->setObjectName(QLatin1String(name));
        line->addWidget(button);
        return button;
    };
    recover_ = add("recoveryRestore");
    notNow_ = add("recoveryLater");
    discard_ = add("recoveryDiscard");
    connect(recover_, &QPushButton::clicked, this, &MainWindow::recover);
    connect(notNow_, &QPushButton::clicked, this, [this] {
        recovery_->letGo();
        showRecovery();
    });
    connect(discard_, &QPushButton::clicked, this, [this] {
        const auto sure = QMessageBox::question(this, tr("Discard unsaved work"), tr("It cannot be brought back. Discard it?"),
                                                QMessageBox::Discard | QMessageBox::Cancel, QMessageBox::Cancel);
        if (sure != QMessageBox::Discard || recovery_->found().empty()) return;
        recovery_->discard(recovery_->found().front().folder);
        showRecovery();
    });
    recoveryBar_->hide();
    return recoveryBar_;
}

void MainWindow::watchUnsaved() {
    if (remember_ == Remember::no) return;
    recovery_ = std::make_unique<Recovery>(&studio_);
    connect(recovery_.get(), &Recovery::failed, this, [this](const QString& sentence) {
        showMessage(sentence);
        showRecovery();
    });
    connect(recovery_.get(), &Recovery::restored, this, [this](int missing) {
        messageBar_->hide();
        if (missing > 0) showMessage(tr("%n run(s) could not be read.", nullptr, missing));
        showRecovery();
    });
    connect(recovery_.get(), &Recovery::foundMore, this, &MainWindow::showRecovery);
    recovery_->look();
    showRecovery();
}

void MainWindow::showRecovery() {
    const bool any = recovery_ && !recovery_->found().empty();
    recoveryBar_->setVisible(any);
    if (!any) return;
    const SittingNote& note = recovery_->found().front().note;
    const QString title = note.title.isEmpty() ? tr("Untitled") : note.title;
    QString text =
        tr("The program ended before “%1” was saved (%2).").arg(title, QLocale().toString(note.when, QLocale::ShortFormat));
    text += QLatin1Char(' ') + tr("%n run(s) are there too.", nullptr, note.runs);
    if (note.script) text += QLatin1Char(' ') + tr("So is a script that was being written.");
    if (const auto more = recovery_->found().size() - 1; more > 0)
        text += QLatin1Char(' ') + tr("%n more are waiting.", nullptr, static_cast<int>(more));
    recoveryText_->setText(text);
    recover_->setText(tr("Re&store"));
    notNow_->setText(tr("&Not now"));
    notNow_->setToolTip(tr("It is offered again at the next start, and under File"));
    discard_->setText(tr("D&iscard…"));
}

void MainWindow::recover() {
    if (!recovery_ || recovery_->found().empty() || !mayDiscard()) return;
    // No other page shows a script that was never run.
    const auto showScript = [this] {
        if (studio_.script().modified()) showView("script");
    };
    connect(recovery_.get(), &Recovery::restored, this, showScript, Qt::SingleShotConnection);
    recovery_->take(recovery_->found().front().folder);
}

void MainWindow::lookForUnsaved() {
    if (recovery_) recovery_->look();
    showRecovery();
    if (recovery_ && !recovery_->found().empty()) return;
    const QString other = recovery_ ? recovery_->passedOver() : QString();
    showMessage(other.isEmpty() ? tr("Nothing is left that was not saved.") : other);
}

void MainWindow::takeOver(const QString& folder) {
    if (recovery_) recovery_->take(folder);
}

// Everything that is open goes with it: document, runs and script.
void MainWindow::startAgain(double scale) {
    if (!recovery_) return;
    QString error;
    const QString folder = recovery_->handOver(&error);
    if (folder.isEmpty()) return showMessage(error);
    const QVariant before = QSettings().value(QStringLiteral("scale"));
    QSettings().setValue(QStringLiteral("scale"), scale);
    storeRemembered();
    QStringList arguments{QStringLiteral("--take-over"), folder};
    if (inLesson() && studio_.part<LessonPlayer>().stop()) arguments << "--lesson" << studio_.part<LessonPlayer>().path();
    studio_.part<LessonPlayer>().progress().flush();
    if (!QProcess::startDetached(QApplication::applicationFilePath(), arguments)) {
        QSettings().setValue(QStringLiteral("scale"), before);
        recovery_->takeBack(folder);
        return showMessage(tr("The program cannot be started again."));
    }
    handedOver_ = true;
    close();
}

}  // namespace loom
