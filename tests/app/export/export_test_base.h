// A window, and the steps of a person in its export dialog.
#pragma once

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QTreeWidget>

#include "core/files/export/exporter.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/waiting.h"

namespace loom::test {

class ExportTestBase : public OpeningTest {
protected:
    bool open() {
        if (!activate()) return false;
        QTest::keyClick(window_.get(), Qt::Key_E, Qt::ControlModifier);
        return dialog("exportDialog") != nullptr;
    }
    // The export lists the figures of the pages that have been opened.
    bool openWithComparison() { return window_->pages().page(*findView("compare")) != nullptr && open(); }
    QTreeWidget* tree() { return child<QTreeWidget>("exportTree"); }
    QString said() { return child<QLabel>("exportState")->text(); }
    QString chosen() { return tree()->currentItem()->text(0); }
    QString file(const QString& name) { return folder_->filePath(name); }
    static QByteArray bytesOf(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    QTreeWidgetItem* line(const QString& title) {
        const auto found = tree()->findItems(title, Qt::MatchExactly | Qt::MatchRecursive);
        return found.isEmpty() ? nullptr : found.first();
    }
    bool choose(const QString& title) {
        if (line(title) == nullptr && !waitUntil([&] { return line(title) != nullptr; })) return false;
        QTreeWidgetItem* wanted = line(title);
        tree()->scrollToItem(wanted);
        QTest::mouseClick(tree()->viewport(), Qt::LeftButton, {}, tree()->visualItemRect(wanted).topLeft() + QPoint(5, 5));
        return chosen() == title;
    }
    void setFormat(const char* extension) {
        auto* format = child<QComboBox>("exportFormat");
        format->setCurrentIndex(format->findData(QLatin1String(extension)));
    }
    bool write(const QString& path) {
        child<QLineEdit>("exportFile")->setText(path);
        click("exportWrite");
        return waitUntil([&] { return said().startsWith(QStringLiteral("Saved")) || said().startsWith(QStringLiteral("⚠")); });
    }
    static const Exporter& exporter(const char* name) {
        for (const Exporter& each : exporters())
            if (each.name == name) return each;
        return exporters().front();
    }
    // Answers the question that comes up.
    void whenAsked(QMessageBox::StandardButton answer) {
        auto* look = new QTimer(this);
        connect(look, &QTimer::timeout, this, [look, answer] {
            auto* asking = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
            if (asking == nullptr) return;
            look->deleteLater();
            look->stop();
            QTest::mouseClick(asking->button(answer), Qt::LeftButton);
        });
        look->start(10);
    }
    void type(const char* name, const QString& text) {
        child<QLineEdit>(name)->selectAll();
        QTest::keyClicks(child<QLineEdit>(name), text);
    }
    // What a command line with this build's programs prints as errors, in the test's folder.
    QString shell(const QString& command) {
        QProcess process;
        process.setWorkingDirectory(folder_->path());
        process.start("sh", {"-c", "PATH=$0:$PATH; " + command, QCoreApplication::applicationDirPath()});
        return process.waitForFinished(kHangTimeout) ? QString::fromUtf8(process.readAllStandardError()) : "timed out";
    }
    // Writes the chosen figure, then writes it again by the dialog's command. Empty where both files are equal.
    QString repeat(const QString& name) {
        const auto* command = child<QLineEdit>("figureCommand");
        if (!write(file(name)) || !waitUntil([&] { return command->text().contains(name); })) return said();
        const QByteArray first = bytesOf(file(name));
        QFile::rename(file(name), file("first-" + name));
        const QString errors = shell(command->text());
        return !first.isEmpty() && bytesOf(file(name)) == first ? QString() : errors + "differs: " + command->text();
    }
};

}  // namespace loom::test
