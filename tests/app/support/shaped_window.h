// A window on a scenario that a test writes itself, and what the tests of growing graphs and shared clusters ask of it.
#pragma once

#include <memory>

#include <QLabel>
#include <QToolTip>
#include <QTreeWidget>
#include <QtTest>

#include "app/views/timeline/schedule_canvas.h"
#include "app/views/timeline/timeline_view.h"
#include "app/window/main_window.h"
#include "tests/app/support/network_studio.h"
#include "tests/app/support/waiting.h"

namespace loom::test {

class ShapedWindow : public MainWindow {
public:
    ShapedWindow() : MainWindow(Remember::no) {
        resize(1400, 900);
        show();
    }

    // `keys` of a scenario on the nodes n0, n1 and n2, where a task's work is its time in seconds.
    [[nodiscard]] bool open(const std::string& keys) {
        const Result<ScenarioFile> file = parseScenario(
            R"({"clusterloom": 1, "platform": {"nodes": [{"id": "n0", "speed": 1}, {"id": "n1", "speed": 1},
                {"id": "n2", "speed": 1}], "links": {"full": {"bandwidth": 1e12}}}, )" +
                keys + "}",
            "test");
        if (!file) return QTest::qVerify(false, "file", file.error().text().c_str(), __FILE__, __LINE__);
        studio().adopt(std::make_shared<const ScenarioFile>(*file), {});
        return settle();
    }
    // Waits for the run and puts the cursor at its end.
    [[nodiscard]] bool settle() {
        if (!waitForRun(studio())) return false;
        studio().playback().setPlaying(false);
        studio().view().fitRange();
        studio().view().setCursor(studio().view().end());
        finishRendering();
        return true;
    }

    ScheduleCanvas* gantt() { return findChild<TimelineView*>()->canvas(); }
    QPoint onBar(std::uint32_t node, double seconds) {
        return gantt()->position(NodeId(node), 0, Time::fromSeconds(seconds)).toPoint();
    }
    // In the first row beneath the nodes.
    QPoint onNote(double seconds) { return gantt()->position(3, Time::fromSeconds(seconds)).toPoint(); }
    void click(QPoint at) { QTest::mouseClick(gantt(), Qt::LeftButton, Qt::NoModifier, at); }
    QString tipAt(QPoint at) {
        QHelpEvent event(QEvent::ToolTip, at, gantt()->mapToGlobal(at));
        QApplication::sendEvent(gantt(), &event);
        return QToolTip::text();
    }
    QString label(const char* name) { return findChild<QLabel*>(QLatin1String(name))->text(); }
    QTreeWidget* tree() { return findChild<QTreeWidget*>(QStringLiteral("scenarioTree")); }
    QTreeWidgetItem* line(const char* text) {
        return tree()->findItems(QString::fromUtf8(text), Qt::MatchExactly | Qt::MatchRecursive).value(0);
    }
};

}  // namespace loom::test

#define LOOM_TRY_CONTAINS(text, part) QTRY_VERIFY2((text).contains(QString::fromUtf8(part)), qPrintable(text))
