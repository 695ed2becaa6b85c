// What the live cluster shows, read from its shapes without a window.
#include <QTest>

#include "app/common/picture/cluster_picture.h"
#include "app/features/programs/course/process_shapes.h"
#include "app/session/engine/network_moment.h"
#include "core/base/ranges.h"
#include "sim/session/session.h"
#include "tests/app/support/qt_test.h"

namespace loom::picture {

// A run and its picture, in a font whose letters are 6 pixels wide.
struct Stage {
    // With ' for ", since moc cannot read raw strings.
    static RunPtr runOf(std::string keys) {
        std::ranges::replace(keys, '\'', '"');
        RunControl control;
        return simulate(resolveScenario(parseScenario("{\"clusterloom\": 1, " + keys + "}", "test").value()).value(), control)
            .value();
    }
    explicit Stage(const std::string& keys) : run(runOf(keys)) {}

    void goTo(double seconds) {
        replay.seekTime(Time::fromSeconds(seconds));
        failures.readUntil(replay.position());
        const NetworkMomentPtr loads = makeMoment(run, replay.transfers(), replay.links(), replay.time());
        const auto loadOf = [&](LinkId link) { return LinkLoad{loads->utilisation(link), loads->network.users[link.index()]}; };
        const auto width = [](const std::string& text, bool) { return 6.0 * static_cast<double>(text.size()); };
        shapes = picture.draw({replay, failures, pace, loadOf}, {area}, {15, width}).shapes();
    }
    [[nodiscard]] QString textIn(const Rect& rect) const {
        QStringList texts;
        for (const Shape& shape : shapes)
            if (shape.kind == Shape::Kind::text && rect.contains(shape.rect)) texts << QString::fromStdString(shape.text);
        return texts.join(u'|');
    }
    [[nodiscard]] QString textOf(std::uint32_t node) const { return textIn(picture.layout().box(node)); }
    [[nodiscard]] const ProcessShapes& processes() const {
        return dynamic_cast<const ProcessShapes&>(*picture.history().processes());
    }
    [[nodiscard]] Shape shapeOf(const Selection& thing) const {
        const auto found = ranges::find_if(shapes, [&](const Shape& shape) { return shape.target.thing == thing; });
        return found == shapes.end() ? Shape() : *found;
    }
    [[nodiscard]] Record first(const Function<bool(const Record&)>& matches) const {
        for (std::size_t i = 0; i < run->trace->size(); ++i)
            if (matches((*run->trace)[i])) return (*run->trace)[i];
        return {};
    }

    RunPtr run;
    Replay replay{*run->scenario->graph, *run->scenario->platform, *run->trace};
    FailureHistory failures{run};
    PlaybackPace pace{*run->trace};
    ClusterPicture picture{run};
    Rect area{0, 0, 900, 450};
    std::vector<Shape> shapes;
};

namespace {

const std::string kThreeTasks =
    "'scheduler': 'fifo', 'platform': 'star[nodes=2,speed=1f]', 'workload': {'tasks': [{'id': 'a', 'work': 10}, "
    "{'id': 'b', 'work': 20}, {'id': 'c', 'work': 10}]}";
// Each transfer has half of n2's link from 1 s to 21 s.
const std::string kTwoTransfers =
    "'scheduler': 'fifo', 'network': 'max-min', 'platform': 'star[nodes=3,speed=1f,bandwidth=1MBps,latency=0]', "
    "'workload': {'tasks': [{'id': 'a', 'work': 1, 'on': ['n0']}, {'id': 'b', 'work': 1, 'on': ['n1']}, "
    "{'id': 'c', 'work': 1e4, 'on': ['n2']}], "
    "'edges': [{'from': 'a', 'to': 'c', 'bytes': 1e7}, {'from': 'b', 'to': 'c', 'bytes': 1e7}]}";
const std::string kPartedRaft =
    "'platform': 'star[nodes=5,latency=1ms]', 'until': 20, 'programs': [{'name': 'log', 'run': "
    "'raft[preset=paper,electionTimeout=600ms,electionTimeoutMax=1200ms,heartbeat=150ms]'}], "
    "'failures': {'partitions': [{'at': 5, 'duration': 5, 'groups': [['n0', 'n1'], ['*']]}]}";

}  // namespace

class TestClusterPicture : public QObject {
    Q_OBJECT

private slots:
    void anAbandonedAttemptIsNamedOnItsCore() {
        Stage stage(kThreeTasks + ", 'retry': {'attempts': 2, 'timeout': 15, 'abandoned': 'run', 'then': 'drop'}");
        stage.goTo(17);
        QVERIFY2(stage.textOf(1).contains("abandoned"), qPrintable(stage.textOf(1)));
    }

    void aTaskWaitsInTheQueueAndThenMakesProgressOnACore() {
        Stage stage(kThreeTasks);
        stage.goTo(5);
        QCOMPARE(stage.textIn(stage.picture.layout().queue()), "Scheduler|1 task waits|c");
        QCOMPARE(stage.textOf(0), "n0|a|50 %");
        QCOMPARE(stage.textOf(1), "n1|b|25 %");
        stage.goTo(10.2);
        QCOMPARE(stage.textIn(stage.area).split(u'|').count("c"), 2);  // it still glides to its node
        stage.goTo(15);
        QCOMPARE(stage.textIn(stage.picture.layout().queue()), "Scheduler|no task waits");
        QCOMPARE(stage.textOf(0), "n0|1 done|c|50 %");
    }

    void unequalNodesShowTheirSpeedAndTheirAccelerators() {
        Stage stage(
            "'workload': 'chain[tasks=2]', 'platform': {'nodes': [{'id': 'a', 'speed': 1e9}, {'id': 'b', 'speed': 4e9, "
            "'accelerators': [{'kind': 'gpu', 'count': 2, 'speed': 1e12}]}], 'links': {'star': {'bandwidth': 1e9}}}");
        stage.goTo(0);
        QVERIFY2(stage.textOf(0).startsWith("a|1× speed"), qPrintable(stage.textOf(0)));
        QVERIFY2(stage.textOf(1).startsWith("b|4× speed, 2 × gpu"), qPrintable(stage.textOf(1)));
    }

    // Six requests come at once, and a batch holds four.
    void requestsWaitInTheQueueAndAreSeenOnAllNodesOfTheirReplica() {
        Stage stage(
            "'workload': 'llm[count=6,rate=1e6,prompt=100,output=400]', 'system': "
            "'serving[maxNumSeqs=4,tensorParallelSize=2,replicas=1]'");
        stage.goTo(0.3);
        const auto squaresIn = [&](const Rect& box, Ink ink) {
            return ranges::count_if(stage.shapes, [&](const Shape& shape) {
                return shape.kind == Shape::Kind::box && shape.fill.ink == ink && box.contains(shape.rect);
            });
        };
        QVERIFY2(stage.textIn(stage.area).contains("2 requests wait"), qPrintable(stage.textIn(stage.area)));
        QCOMPARE(squaresIn(stage.picture.layout().queue(), Ink::ready), 2);
        for (const std::uint32_t node : {0, 1}) QCOMPARE(squaresIn(stage.picture.layout().box(node), Ink::done), 4);
    }

    void anAttemptThatWillBeLostDoesNotSeemToFinish() {
        Stage stage(kThreeTasks + ", 'failures': {'crashes': [{'node': 'n1', 'at': 6}]}");
        stage.goTo(5);
        QCOMPARE(stage.textOf(1), "n1|b|25 %");
        stage.goTo(7);
        QCOMPARE(stage.textOf(1), "n1|1 task lost|✕ down since 6 s");
        QVERIFY(stage.textIn(stage.picture.layout().queue()).endsWith("c|↻ b"));
    }

    void dataTravelsAlongLinksWhoseWidthIsTheirLoad() {
        Stage stage(kTwoTransfers + ", 'failures': {'crashes': [{'node': 'n0', 'at': 30, 'repair': 1}]}");
        const auto placeAt = [&](double seconds) {
            stage.goTo(seconds);
            return stage.shapeOf(TransferKey{DataId(0), NodeId(0), NodeId(2)}).rect.centre();
        };
        const Point early = placeAt(5), late = placeAt(17);
        QVERIFY(distanceToPath(stage.picture.layout().path(0, 3), early) < 0.1);
        QVERIFY(distanceToPath(stage.picture.layout().path(3, 2), late) < 0.1);
        std::vector<LinkId> route;
        stage.run->scenario->platform->route(NodeId(0), NodeId(2), route);
        QVERIFY(stage.shapeOf(route.back()).stroke.width > stage.shapeOf(route.front()).stroke.width + 2);
        QVERIFY(stage.textIn(stage.area).contains("2 transfers · 100 %"));
        QVERIFY(stage.textOf(0).contains("holds 10 MB"));
        stage.goTo(40);
        QVERIFY(stage.textOf(2).contains("holds 20 MB"));
        QVERIFY(!stage.textOf(0).contains("holds"));
    }

    void aSlowAttemptThatWillBeLostShowsTheWorkThatItHasDone() {
        Stage stage(kThreeTasks +
                    ", 'failures': {'slowdowns': [{'node': 'n1', 'at': 2, 'factor': 4}], 'crashes': [{'node': 'n1', 'at': 50}]}");
        stage.goTo(34);
        QCOMPARE(stage.textOf(1), "n1|4× slower|b|50 %");
    }

    void aTransferAcrossAPartitionLoadsNoLink() {
        const std::string partition =
            kTwoTransfers + ", 'failures': {'partitions': [{'at': 2, 'duration': 5, 'oneWay': true, 'groups': ";
        for (const bool stalls : {true, false}) {
            Stage stage(partition + (stalls ? "[['n0'], ['n2']]}]}" : "[['n2'], ['n0']]}]}"));
            stage.goTo(4);
            QCOMPARE(stage.textIn(stage.area).contains("2 transfers"), !stalls);
        }
    }

    void aNodeShowsTheGaugesOfItsSystem() {
        Stage stage("'workload': 'llm[count=4,output=400]'");
        stage.goTo(stage.run->trace->end().seconds() - 0.1);
        QVERIFY(stage.textOf(0).contains("requests in the batch|"));
    }

    void aCutCableIsSeenAmongHundreds() {
        Stage stage("'platform': 'star[nodes=400]', 'failures': {'cuts': [{'link': 'n77', 'at': 0}]}");
        stage.goTo(0);
        QVERIFY(ranges::any_of(stage.shapes, [&](const Shape& shape) {
            return shape.stroke.ink == Ink::failed && stage.picture.layout().box(77).contains(shape.path.back());
        }));
    }

    void dataWaitsAtACutLink() {
        Stage stage(kTwoTransfers + ", 'failures': {'cuts': [{'link': 'n0', 'at': 2, 'repair': 100}]}");
        stage.goTo(100);
        const Point place = stage.shapeOf(TransferKey{DataId(0), NodeId(0), NodeId(2)}).rect.centre();
        QVERIFY(distanceToPath(stage.picture.layout().path(0, 3), place) < 0.1);
    }

    void anElectionBeginsWhenATimerRunsOutAndHeartbeatsRenewIt() {
        Stage stage(kPartedRaft);
        const Record request = stage.first([](const Record& record) { return record.kind == RecordKind::messageSent; });
        stage.goTo(request.time.seconds() / 2);
        QVERIFY(
            std::abs((stage.processes().countdownOf(ProcessId(request.a), stage.replay.time()).due - request.time).seconds()) <
            0.02);
        stage.goTo(request.time.seconds() + 0.001);
        QVERIFY(stage.textOf(request.a).contains("candidate|term 1"));
        QVERIFY(!stage.shapeOf(MessageKey(request.subject)).rect.empty());
        for (const double seconds : {2.0, 3.0, 4.0}) {
            stage.goTo(seconds);
            const Countdown timer = stage.processes().countdownOf(ProcessId((request.a + 1) % 5), stage.replay.time());
            QVERIFY(timer.begin.seconds() > seconds - 0.16 && (timer.due - timer.begin).seconds() >= 0.6);
        }
    }

    void aSavedRunSaysWhyItShowsNoTimers() {
        Stage stage(kPartedRaft);
        stage.run->messages->timers.reset();
        std::const_pointer_cast<Run>(stage.run)->savedBy = "1.8.0";
        stage.goTo(2);
        QVERIFY(stage.textIn(stage.area).contains("Timers are not saved."));
    }

    void aLostMessageEndsInACrossOnThePartition() {
        Stage stage(kPartedRaft);
        const Record lost = stage.first([](const Record& record) { return record.kind == RecordKind::messageLost; });
        stage.goTo(lost.time.seconds() + 1e-6);
        const Shape arm = stage.shapeOf(MessageKey(lost.subject));
        QVERIFY(arm.kind == Shape::Kind::line && arm.stroke.ink == Ink::failed);
        QVERIFY(ranges::any_of(stage.shapes, [&](const Shape& shape) {
            return shape.stroke.dashed && shape.stroke.width > 2 &&
                   distanceToPath(shape.path, pathUntil(arm.path, 0.5).back()) < 0.1;
        }));
        QVERIFY(stage.textIn(stage.area).contains("partition"));
        stage.goTo(15);
        QVERIFY(!stage.textIn(stage.area).contains("partition"));
    }

    // At even speed a request for a vote would be seen for 2 ms, and the transfer for 32 ms.
    void playbackLingersOnWhatIsShortAndRare() {
        for (const auto& [keys, seconds] : {std::pair(kPartedRaft, 0.002), {kTwoTransfers, 20}}) {
            const Stage stage(keys);
            const Time begin =
                stage.first([](const Record& each) { return each.kind == RecordKind::messageSent || beginsTransfer(each); }).time;
            const double shown = stage.pace.playedAt(begin + Time::fromSeconds(seconds)) - stage.pace.playedAt(begin);
            QVERIFY(shown > 0.5 && shown < 1);
            QVERIFY(std::abs((stage.pace.after(begin, shown) - begin).seconds() - seconds) < 1e-6);
            QVERIFY(stage.pace.playedAt(stage.run->trace->end()) < 40);
        }
        const Stage late(
            "'scheduler': 'fifo', 'platform': 'star[speed=1f]', 'workload': {'tasks': [{'id': 'a', 'work': 8, 'release': 8}]}");
        QCOMPARE(late.pace.speedAt(Time::fromSeconds(4)), 3.0);
        QCOMPARE(late.pace.speedAt(Time::fromSeconds(12)), 1.0);
    }

    void thePictureDoesNotDependOnWhereTheCursorHasBeen() {
        const std::string crash = ", 'failures': {'crashes': [{'node': 'n1', 'at': 3, 'repair': 2}]}";
        for (const std::string& keys :
             {kPartedRaft, kThreeTasks + crash, "'system': 'spark', 'workload': 'word-count'" + crash}) {
            Stage forth(keys), back(keys);
            const double end = forth.run->trace->end().seconds();
            for (int step = 0; step < 20; ++step) {
                back.goTo(end);
                back.goTo(end * step / 20);
                forth.goTo(end * step / 20);
                QVERIFY(std::ranges::equal(forth.shapes, back.shapes,
                                           [](const Shape& a, const Shape& b) { return a.rect == b.rect && a.text == b.text; }));
            }
        }
    }

    void boxesStayInSightAndApartOnEveryPlatform() {
        std::vector<std::string> platforms{"star[nodes=1]", "star[nodes=30,storage=true]", "two-tier[racks=25,nodes=16]",
                                           "full[nodes=20]"};
        for (const RegistryEntry& entry : platformRegistry()) platforms.emplace_back(entry.name);
        for (const std::string& platform : platforms) {
            Stage stage("'scheduler': 'fifo', 'platform': '" + platform + "'");
            for (const Rect& area : {Rect{0, 0, 340, 260}, {0, 0, 900, 200}, {0, 0, 140, 500}, {0, 0, 2000, 1000}}) {
                stage.area = area;
                stage.goTo(0);
                const ClusterLayout& layout = stage.picture.layout();
                for (std::uint32_t a = 0; a < stage.picture.wiring().topology.vertices.size(); ++a) {
                    QVERIFY2(!layout.box(a).empty() && area.contains(layout.box(a)) && !layout.box(a).meets(layout.queue()),
                             platform.c_str());
                    for (std::uint32_t b = 0; b < a; ++b) QVERIFY2(!layout.box(a).meets(layout.box(b)), platform.c_str());
                }
                for (const ClusterLayout::Group& rack : layout.groups())
                    for (const NodeId node : rack.nodes)
                        QVERIFY(rack.caption.empty() || rack.box.contains(layout.box(node.value)));
            }
        }
    }
};

}  // namespace loom::picture

using loom::picture::TestClusterPicture;
LOOM_QT_TEST(TestClusterPicture)
#include "test_cluster_picture.moc"
