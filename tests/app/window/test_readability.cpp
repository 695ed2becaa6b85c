// Every view of the table at 1280 x 720, in both languages and themes. With QT_SCALE_FACTOR=1.5 that is 1920 x 1080 at 150 %.
#include "app/style/theme.h"
#include "app/views/canvas/canvas.h"
#include "tests/app/support/drawn_text.h"
#include "tests/app/support/opening_test.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"
#include "tests/support/sample.h"

using namespace loom;
using namespace loom::test;

class TestReadability : public OpeningTest {
    Q_OBJECT

    bool openExample(const QString& name) {
        QSignalSpy opened(&studio(), &Studio::opened);
        window_->resize(1280, 720);
        window_->openPaths({test::sourceFile("examples/%1/scenario.json").arg(name)});
        if (!opened.wait(kHangTimeout) || !waitForRun()) return false;
        studio().playback().setPlaying(false);
        studio().view().setCursor(Time::fromSeconds(studio().view().end().seconds() * 0.7));
        return true;
    }

    // Calls `look` with each view in sight; fails with all that it found.
    void lookAtEveryView(const std::function<QStringList()>& look) {
        QStringList findings;
        const auto visit = [&](const QString& key) {
            if (!sample_.takesNext() && key != "tournament") return;  // later views show the results of that tournament
            window_->showView(key);
            if (key == "tournament") child<QAction>("startTournament")->trigger();
            QVERIFY2(waitUntil([&] { return window_->ready(); }), qPrintable(key));
            settleLayouts();
            window_->finishRendering();
            QTest::qWait(0);
            QCOMPARE(window_->size(), QSize(1280, 720));
            for (const QString& finding : look()) {
                if (!findings.contains(finding)) qWarning().noquote() << key << finding;
                findings << finding;
            }
        };
        QVERIFY(openExample("05-node-crash"));
        studio().view().select(TaskId(2));
        for (const ViewInfo& view : viewTable()) {
            if (qstrcmp(view.key, "programs") == 0) continue;
            if (pageOf(view).tab == MainTab::watch) window_->pages().reset();
            visit(view.key);
        }
        QVERIFY(openExample("13-raft-partition"));
        window_->pages().reset();
        for (const char* key : {"programs", "cluster", "inspector", "failures"}) visit(key);
        QVERIFY(openExample("01-canonical-graph"));
        for (const char* key : {"graph", "build", "workflow", "answers", "plan"}) visit(key);
        QVERIFY(openExample("18-shared-cluster"));
        for (const char* key : {"timeline", "scheduler"}) visit(key);
        QCOMPARE(findings.size(), 0);
    }

    // Controls and canvases in sight that have no name, cannot be reached with Tab, or have no table for screen readers.
    QStringList inaccessibleControls() {
        QStringList findings;
        for (QWidget* widget : window_->findChildren<QWidget*>()) {
            const bool inner = widget->objectName().startsWith("qt_") || widget->inherits("QHeaderView") ||
                               widget->inherits("QTableCornerButton") || widget->parent()->inherits("QComboBox") ||
                               widget->parent()->inherits("QLineEdit");
            const bool control =
                std::ranges::any_of(std::array{"QAbstractButton", "QSlider", "QComboBox", "QLineEdit", "QAbstractSpinBox",
                                               "QAbstractItemView", "QPlainTextEdit", "loom::Canvas"},
                                    [&](const char* type) { return widget->inherits(type); });
            if (inner || !control || !widget->isVisible() || !widget->isEnabled()) continue;
            QAccessibleInterface* spoken = QAccessible::queryAccessibleInterface(widget);
            if (spoken->text(QAccessible::Name).isEmpty() && widget->accessibleName().isEmpty())
                findings << "no name: " + nameForFinding(widget);
            const auto* button = qobject_cast<QAbstractButton*>(widget);
            const bool byArrows = button != nullptr && button->group() != nullptr;
            if ((widget->focusPolicy() & Qt::TabFocus) == 0 && !byArrows) findings << "no Tab stop: " + nameForFinding(widget);
            if (qobject_cast<Canvas*>(widget) != nullptr &&
                (spoken->tableInterface() == nullptr || spoken->tableInterface()->columnCount() == 0))
                findings << "no table: " + nameForFinding(widget);
        }
        return findings;
    }

    SweepSample sample_;

private slots:
    void init() { Theme::instance().setDark(false); }
    void cleanup() { closeWindow(); }
    void cleanupTestCase() { sample_.print("views, counted in each language"); }

    void theMeasureFindsEachFault() {
        QWidget box;
        box.resize(400, 200);
        (new QLabel("whole", &box))->setGeometry(0, 0, 200, 30);
        (new QLabel("far too long", &box))->setGeometry(0, 30, 30, 30);
        auto* faint = new QLabel("faint", &box);
        faint->setGeometry(0, 60, 200, 30);
        faint->setForegroundRole(QPalette::Mid);
        auto* table = new QTableWidget(1, 1, &box);
        table->setGeometry(0, 90, 300, 100);
        table->setItem(0, 0, new QTableWidgetItem(QString(60, 'x')));
        box.show();
        const QStringList findings = unreadableTexts(box);
        QVERIFY2(findings.size() == 3, qPrintable(findings.join('\n')));
        QVERIFY(findings[0].startsWith("cut: \"far too long\""));
        QVERIFY(findings[1].contains("faint"));
        QVERIFY(findings[2].startsWith("shortened"));
    }

    void everyViewCanBeReadAndReached_data() {
        QTest::addColumn<QString>("language");
        for (const QString& code : languages()) QTest::newRow(qPrintable(code)) << code;
    }

    void everyViewCanBeReadAndReached() {
        QFETCH(QString, language);
        QVERIFY(installLanguage(language));
        QVERIFY(show());
        qputenv("XDG_STATE_HOME", folder_->path().toUtf8());
        std::size_t measured = 0;
        bool isDark = false;
        lookAtEveryView([&] {
            QStringList findings = inaccessibleControls();
            // A change of theme repaints everything, so a view is first measured in the theme that the last one left.
            for (const bool changesTheme : {false, true}) {
                if (changesTheme) {
                    isDark = !isDark;
                    window_->parts().preferences.setDark(isDark);
                }
                QTest::qWait(0);
                window_->finishRendering();
                findings << unreadableTexts(*window_, &measured);
            }
            return findings;
        });
        qInfo() << measured << "texts measured";
        QVERIFY(static_cast<double>(measured) > 3000 * sample_.share());
    }
};

LOOM_QT_TEST(TestReadability)
#include "test_readability.moc"
