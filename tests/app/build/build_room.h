// The window, and what a person does in its room Build.
#pragma once

#include <QtTest>
#include <QtWidgets>

#include "app/features/editor/script/json_edit.h"
#include "app/frame/controls.h"
#include "app/window/main_window.h"
#include "core/features/storage/storage.h"
#include "tests/app/support/waiting.h"

namespace loom::test {

class BuildRoom : public QObject {
protected:
    std::unique_ptr<MainWindow> window_;

    Studio& studio() { return window_->studio(); }
    Document& document() { return studio().document(); }
    const ScenarioFile& file() { return *document().effective(); }
    template <class Widget>
    Widget* child(const QString& name) {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return window_->page().findChild<Widget*>(name);
    }
    bool settle() {
        return waitUntil([&] {
            return window_->page().idle() && !studio().engine().busy() &&
                   (studio().simulated() != nullptr || document().problem());
        });
    }
    QString sentence() { return settle() ? window_->page().sentence().text : "not settled"; }
    double makespan() {
        return settle() && studio().simulated() != nullptr ? studio().simulated()->digest->metrics.makespan : -1;
    }
    void show(const QString& key) {
        window_->showView(key);
        QVERIFY(settle());
    }
    void enter(const QString& name, const QString& text) {
        auto* field = child<QLineEdit>(name);
        QVERIFY2(field != nullptr, qPrintable(name));
        field->setFocus();
        field->selectAll();
        QTest::keyClicks(field, text);
        QTest::keyClick(field, Qt::Key_Return);
    }
    void click(const QString& name) { QTest::mouseClick(child<QAbstractButton>(name), Qt::LeftButton); }
    static void undo() { QTest::keyClick(QApplication::focusWidget(), Qt::Key_Z, Qt::ControlModifier); }
    JsonEdit* editor() { return child<JsonEdit>("scenarioText"); }
    void retype(const QString& old, const QString& text) {
        editor()->setFocus();
        editor()->moveCursor(QTextCursor::Start);
        QVERIFY(editor()->find(old));
        QTest::keyClicks(editor(), text);
        QVERIFY(settle());
    }
    // With the arrow keys.
    void choose(const QString& name, const QString& word) {
        const int wanted = child<QComboBox>(name) != nullptr ? child<QComboBox>(name)->findText(word) : -1;
        QVERIFY2(wanted >= 0, qPrintable(name + ": " + word));
        for (int step = 0; step < 9 && child<QComboBox>(name)->currentIndex() != wanted; ++step) {
            auto* box = child<QComboBox>(name);
            box->setFocus();
            QTest::keyClick(box, box->currentIndex() < wanted ? Qt::Key_Down : Qt::Key_Up);
        }
    }
    void turnTo(int form) { QTest::mouseClick(child<Segments>("failureForms")->button(form), Qt::LeftButton); }
};

}  // namespace loom::test
