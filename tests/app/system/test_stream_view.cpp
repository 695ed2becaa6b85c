// The picture of a stream job.
#include <QPainter>

#include "app/features/streams/stream_view.h"
#include "app/pages/start/miniature.h"
#include "app/state/view_state.h"
#include "app/style/theme.h"
#include "app/views/study/figure_text.h"
#include "sim/session/session.h"
#include "tests/app/support/qt_test.h"

using namespace loom;

class TestStreamView : public QObject {
    Q_OBJECT

    static RunPtr runOf(const std::string& workload) {
        RunControl control;
        ScenarioFile file = parseScenario("{\"clusterloom\": 1, \"workload\": \"" + workload + "\"}", "test").value();
        if (file.system) file.system->set("slotSharing", "false");
        return simulate(resolveScenario(file).value(), control).value();
    }

private slots:
    void theMiniatureShowsWhenTheJobLags() {
        QImage image(200, 100, QImage::Format_RGB32);
        image.fill(Qt::white);
        QPainter painter(&image);
        Miniature(runOf("stream[rate=8000,swing=0.5,parallelism=1]"), Miniature::Kind::schedule).paint(painter, image.rect(), 0);
        QCOMPARE(image.pixelColor(20, 90), QColor(Qt::white));
        QCOMPARE(image.pixel(130, 90), lateColor().rgb());
    }

    void onlyOperatorsBeforeTheBottleneckAreColoured() {
        ViewState state;
        StreamView view(&state);
        view.resize(800, 500);
        state.setRun(runOf("stream[rate=8000,swing=0.5,parallelism=1]"));
        const auto isColoured = [&](int op) {
            const QPoint corner = view.twinRect(op).topLeft().toPoint() + QPoint(5, 8);
            return view.grab().toImage().pixel(corner) != Theme::instance().colors().panel.rgb();
        };
        state.setCursor(Time::fromSeconds(60));
        QVERIFY(!isColoured(0));
        QVERIFY(view.summary().startsWith("Lag: 0 events"));
        QTest::mouseClick(&view, Qt::LeftButton, {}, {430, 430});
        QVERIFY(state.cursor() > Time::fromSeconds(1500) && state.cursor() < Time::fromSeconds(2100));
        QVERIFY(isColoured(0) && !isColoured(1) && !isColoured(2));
        QVERIFY(view.tipAt(view.twinRect(1).center()).contains("Events per second: 10000"));
        state.setRun(runOf("chain"));
        QCOMPARE(view.twinRowCount(), 0);
    }
};

LOOM_QT_TEST(TestStreamView)
#include "test_stream_view.moc"
