// The drawn network: what stands where, what its colours say, and what clicking does.
#include <QSignalSpy>
#include <QTest>

#include "app/style/theme.h"
#include "app/views/cluster/network_view.h"
#include "core/model/platform/platform.h"
#include "tests/app/support/network_studio.h"
#include "tests/app/support/qt_test.h"

namespace loom {

class TestNetworkView : public QObject {
    Q_OBJECT

private:
    std::unique_ptr<Studio> studio_;
    std::unique_ptr<NetworkView> view_;

private slots:
    void init() {
        Theme::instance().setDark(false);
        studio_ = std::make_unique<Studio>();
        view_ = std::make_unique<NetworkView>(&studio_->view(), &studio_->network());
        view_->resize(900, 500);
        view_->show();
        QVERIFY(QTest::qWaitForWindowExposed(view_.get()));
        studio_->network().setWanted(this, true);  // the view computes the loads of so small a network by itself
        QVERIFY(test::openContended(*studio_));
        QVERIFY(test::waitForNetwork(*studio_));
    }
    void cleanup() {
        view_.reset();
        studio_.reset();
    }

    // A route walks along cables from its first node to its last: true of what builders suggest and of what is guessed.
    void routesFollowTheDrawing_data() {
        QTest::addColumn<QString>("platform");
        QTest::addColumn<bool>("guessed");
        for (const bool guessed : {false, true}) {
            for (const char* text : {"star[nodes=5]", "star[nodes=60,backboneBandwidth=1Gbps]", "two-tier[racks=3,nodes=4]",
                                     "two-tier[racks=2,nodes=40,storage=true]", "full[nodes=6]"})
                QTest::addRow("%s%s", text, guessed ? ", guessed" : "") << QString::fromLatin1(text) << guessed;
        }
    }
    void routesFollowTheDrawing() {
        QFETCH(QString, platform);
        QFETCH(bool, guessed);
        Platform drawn = buildPlatform(parseSpec(platform.toStdString()).value(), 1).value();
        if (guessed) drawn.setTopology({});
        Scenario scenario;
        scenario.platform = std::make_shared<const Platform>(drawn);
        const picture::Wiring wiring(scenario);
        std::vector<LinkId> route;
        for (std::size_t a = 0; a < drawn.nodeCount(); ++a) {
            for (std::size_t b = 0; b < drawn.nodeCount(); ++b) {
                route.clear();
                if (a == b || !drawn.route(NodeId(a), NodeId(b), route)) continue;
                std::size_t at = a;
                for (const LinkId link : route) {
                    const auto [from, to] = wiring.topology.ends[link.index()];
                    QCOMPARE(from, at);
                    QCOMPARE(wiring.cableOf(link) == nullptr, from == to);
                    at = to;
                }
                QCOMPARE(at, b);
            }
        }
    }

    void aClickOnALinkSelectsThatDirection() {
        const LinkId link = test::busiestLink(*studio_);
        QTest::mouseMove(view_.get(), view_->placeOf(link).center().toPoint());
        QTRY_COMPARE(studio_->view().hovered().link(), link);
        QTest::mouseClick(view_.get(), Qt::LeftButton, {}, view_->placeOf(link).center().toPoint());
        QCOMPARE(studio_->view().selection().link(), link);
        QVERIFY(view_->summary().contains(QString::fromStdString(studio_->view().run()->scenario->platform->link(link).name)));
    }

    void aClickOnANodeSelectsItAndLetsGoOfTheLink() {
        studio_->view().select(LinkId(0));
        QTest::mouseClick(view_.get(), Qt::LeftButton, {}, view_->placeOf(NodeId(3)).topLeft().toPoint() + QPoint(8, 8));
        QCOMPARE(studio_->view().selection().node(), NodeId(3));
        QVERIFY(!studio_->view().selection().link().valid());
        QTest::mouseClick(view_.get(), Qt::LeftButton, {}, QPoint(view_->width() - 3, 3));
        QVERIFY(!studio_->view().selection().node().valid());
    }

    // The picture itself: along the busiest direction lies the colour of its load, and not before loads are known.
    void linksTakeTheColourOfTheirLoad() {
        const LinkId link = test::busiestLink(*studio_);
        const double load = studio_->network().moment()->utilisation(link);
        QVERIFY(load > 0.9);
        const QColor expected = studio_->network().moment()->network.users[link.index()] > 1
                                    ? Theme::instance().colors().warning
                                    : Theme::instance().style(TaskState::transfer).outline;
        const auto near = [&](const QImage& image) {
            const picture::Wiring::Cable& cable = *view_->cluster().wiring().cableOf(link);  // its middle has a label
            const QPoint at = toQt(pathUntil(view_->cluster().layout().path(cable.a, cable.b), 0.25).back()).toPoint();
            int found = 0;
            for (int y = at.y() - 12; y <= at.y() + 12; ++y) {
                for (int x = at.x() - 12; x <= at.x() + 12; ++x) {
                    const QColor pixel = image.pixelColor(x, y);
                    found += std::abs(pixel.red() - expected.red()) + std::abs(pixel.green() - expected.green()) +
                                 std::abs(pixel.blue() - expected.blue()) <
                             24;
                }
            }
            return found;
        };
        const int loaded = near(view_->grab().toImage());
        studio_->view().setCursor(Time::zero());
        QVERIFY(test::waitForNetwork(*studio_));
        QVERIFY(loaded > 10);
        QVERIFY(near(view_->grab().toImage()) * 4 < loaded);
    }

    void theBusiestLinkIsFound() {
        const double most = studio_->network().moment()->utilisation(test::busiestLink(*studio_));
        view_->selectBusiest();
        QCOMPARE(studio_->network().moment()->utilisation(studio_->view().selection().link()), most);
    }

    void zoomAndPanMoveAndFitGoesBack() {
        const QPointF before = view_->placeOf(NodeId(0)).center();
        QTest::keyClick(view_.get(), Qt::Key_W);
        QTest::keyClick(view_.get(), Qt::Key_A);
        QVERIFY(view_->placeOf(NodeId(0)).center() != before);
        QTest::keyClick(view_.get(), Qt::Key_Z);
        QCOMPARE(view_->placeOf(NodeId(0)).center(), before);
    }

    void hiddenItAsksForNothing() {
        studio_->network().setWanted(this, false);
        studio_->document().editFile({}, [](ScenarioFile& file) { file.platform = parseSpec("star[nodes=600]").value(); });
        QTRY_COMPARE(studio_->view().run()->scenario->platform->nodeCount(), 600U);
        QVERIFY(test::waitForRun(*studio_));
        studio_->playback().toStart();
        QTRY_VERIFY(studio_->network().moment() && studio_->network().idle());
        view_->hide();
        const NetworkMomentPtr before = studio_->network().moment();
        studio_->view().setCursor(Time::fromNanoseconds(studio_->view().end().nanoseconds() / 3));
        QTest::qWait(150);
        QCOMPARE(studio_->network().moment(), before);
    }
};

LOOM_QT_TEST(TestNetworkView)

}  // namespace loom

#include "test_network_view.moc"
