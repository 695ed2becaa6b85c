// A window with the editor of schedulers open.
#pragma once

#include <QLabel>
#include <QTemporaryDir>
#include <QtTest>

#include "app/features/editor/script/code_edit.h"
#include "app/session/workspace/script_file.h"
#include "tests/app/support/contended_window.h"

namespace loom::test {

class ScriptTest : public QObject {
protected:
    std::unique_ptr<MainWindow> window_;
    std::unique_ptr<QTemporaryDir> folder_;

    Studio& studio() { return window_->studio(); }
    ScriptFile& script() { return studio().script(); }
    template <class Widget>
    Widget* child(const char* name) {
        return window_->findChild<Widget*>(QLatin1String(name));
    }
    CodeEdit* edit() { return child<CodeEdit>("scriptEdit"); }
    bool waitForRun(const RunPtr& before) {
        return test::waitUntil([&] { return studio().view().run() != before && window_->ready(); });
    }
    // A script saved in the folder and open in the editor.
    QString write(const char* name, const QString& text) {
        QString error;
        script().start(text, {});
        const QString path = folder_->filePath(QLatin1String(name));
        return script().save(path, &error) ? path : error;
    }
    bool settle() {
        return test::waitUntil([&] { return window_->ready(); });
    }
    int labelsSaying(const QString& words) {
        int count = 0;
        for (const QLabel* label : window_->findChildren<QLabel*>())
            count += label->isVisible() && label->text().contains(words) ? 1 : 0;
        return count;
    }

    void openEditor() {
        folder_ = std::make_unique<QTemporaryDir>();
        window_ = test::contendedWindow();
        QVERIFY(window_ != nullptr);
        window_->showView("script");
        QVERIFY(edit()->isVisible());
    }
};

}  // namespace loom::test
