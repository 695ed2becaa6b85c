// The edits alone, without a window.
#include <QtTest>

#include "app/features/editor/drawing/cluster_draft.h"
#include "app/features/editor/drawing/workflow_draft.h"
#include "app/features/editor/edits/cluster_edits.h"
#include "app/features/editor/edits/references.h"
#include "app/features/editor/edits/workflow_edits.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "core/features/privacy/privacy.h"
#include "core/features/storage/storage.h"
#include "core/files/runfile/load_scenario.h"
#include "core/scenario/failures/failure_lists.h"
#include "sim/session/session.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/reference_files.h"

namespace loom {

class TestEdits : public QObject {
    Q_OBJECT

    static ScenarioFile read(const std::string& members) {
        const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, )" + members + "}", "");
        if (!file) qFatal("%s", file.error().text().c_str());
        return *file;
    }
    static ScenarioFile withDrawnCluster(const ScenarioFile& file) {
        return ClusterDraft(std::make_shared<ScenarioFile>(file)).file;
    }
    static ScenarioFile withDrawnWorkflow(const ScenarioFile& file) {
        return WorkflowDraft(std::make_shared<ScenarioFile>(file), 0).file;
    }
    // Saved, opened again and resolved.
    static ScenarioPtr reopened(const ScenarioFile& file) {
        Result<ScenarioFile> again = parseScenario(formatScenario(file), "");
        if (again) again->baseFolder = file.baseFolder;
        const Result<ScenarioPtr> scenario = again ? resolveScenario(*again) : again.error();
        if (!scenario) qFatal("%s", scenario.error().text().c_str());
        return *scenario;
    }
    static double makespan(const ScenarioFile& file) {
        RunControl control;
        return makespanOf(reopened(file), control).value();
    }
    static QString edgesOf(const ScenarioFile& file) {
        const std::shared_ptr<const TaskGraph> graph = reopened(file)->graph;
        QStringList edges;
        for (EdgeId edge(0); edge.index() < graph->edgeCount(); ++edge.value)
            edges << QStringLiteral("%1>%2:%3")
                         .arg(shortName(graph->name(graph->source(edge))), shortName(graph->name(graph->target(edge))))
                         .arg(graph->edgeBytes(edge));
        return edges.join(u' ');
    }
    // Everything that can name a node names `node`.
    static ScenarioFile naming(const QString& node) {
        return withDrawnCluster(read(
            QString(R"("platform": {"nodes": [{"id": "a"}, {"id": "%1"}, {"id": "c"}], "links": {"star": {"bandwidth": 1e6}}},
            "scheduler": {"use": "fifo", "on": "%1"},
            "workload": {"tasks": [{"id": "t", "runtimes": {"a": 1, "%1": 2, "c": 3}, "on": "%1", "save": {"every": 1, "to": "%1"}}]},
            "programs": [{"name": "log", "run": "raft", "on": ["a", "%1", "c"], "inputs": [{"at": 1, "to": "log.%1", "word": "x=7"}]}],
            "failures": {"crashes": [{"node": "%1", "at": 5}], "slowdowns": [{"node": "%1", "factor": 2}],
                "random": [{"nodes": "%1", "mttf": 9}], "cuts": [{"link": "%1.down", "at": 1}], "messages": [{"from": "log.%1", "loss": 0.1}],
                "partitions": [{"at": 1, "groups": [["a"], ["%1"]]}]})")
                .arg(node)
                .toStdString()));
    }
    static ScenarioFile growing() {
        return read(
            R"("workload": {"tasks": [{"id": "a", "work": 1}, {"id": "b", "work": 1, "near": "f"}, {"id": "c", "work": 1}],
            "edges": [{"from": "b", "to": "c", "bytes": 5}], "files": [{"id": "f", "bytes": 8, "producer": "a", "consumers": ["b"]}]},
            "additions": [{"after": "a", "workload": {"tasks": [{"id": "d", "work": 1}], "files": [{"id": "f", "consumers": ["d"]}]}}])");
    }

private slots:
    void drawnPlatformsKeepTheMakespan() {
        const std::string nodes = R"({"nodes": [{"id": "a"}, {"id": "b", "speed": 3e9}, {"id": "c"}], "links": )";
        for (const std::string& platform :
             NameList{R"("star[nodes=5,storage=true]")", R"("two-tier[oversubscription=4,storage=true,heterogeneity=uniform]")",
                      R"("full[nodes=4]")", R"("wan")", R"("dumbbell")", R"("stock:backbone-cluster")",
                      nodes + R"({"star": {"bandwidth": [1e7, 2e7, 3e7], "latency": 0.01}}})",
                      nodes + R"({"full": {"bandwidth": [[0, 1e7, 2e7], [3e7, 0, 4e7], [5e7, 6e7, 0]], "latency": 0.01}}})"})
            for (const char* scheduler : {"heft", "round-robin"}) {
                ScenarioFile file = read(R"("network": "max-min", "workload": "map-reduce", "platform": )" + platform);
                file.scheduler.name = scheduler;
                const ClusterDraft draft(std::make_shared<ScenarioFile>(file));
                QVERIFY2(draft.caveat.isEmpty() && clusterOf(draft.file).graph, platform.c_str());
                QCOMPARE(makespan(draft.file), makespan(file));
            }
    }

    void drawnExamplesAndImportsKeepTheMakespan() {
        QStringList paths{test::sourceFile("tests/fuzz/corpus/dax/two.dax"), test::sourceFile("tests/fuzz/corpus/dot/all.dot")};
        for (const QFileInfo& folder : QDir(test::sourceFile("examples")).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot))
            if (const QString path = folder.filePath() + "/scenario.json"; QFile::exists(path)) paths << path;
        for (const QString& path : paths) {
            const ScenarioFile file = loadScenarioFile(path.toStdString()).value(),
                               drawn = withDrawnWorkflow(withDrawnCluster(file));
            // The job of a system is drawn as its stages, which refuse edits.
            if (!WorkflowDraft(std::make_shared<ScenarioFile>(file), 0).whyFixed.isEmpty()) {
                QVERIFY2(file.system.has_value(), qPrintable(path));
                continue;
            }
            QVERIFY2(std::holds_alternative<InlineWorkload>(workloadSourceOf(drawn, 0)), qPrintable(path));
            QVERIFY2(makespan(drawn) == makespan(file), qPrintable(path));
        }
    }

    void whatNamesANodeFollowsIt() {
        ScenarioFile file = naming("b");
        QVERIFY(!renameInCluster(file, "b", "switch") && !renameInCluster(file, "b", "*"));
        QVERIFY(renameInCluster(file, "b", "z").ok());
        QVERIFY(reopened(file)->file == naming("z"));
        QVERIFY(deleteFromCluster(file, {{"z"}}).ok());
        QVERIFY(file.failures.empty() && file.schedulerHost.on.empty() && file.programs[0].inputs.empty());
        QCOMPARE(file.programs[0].on, (NameList{"a", "c"}));
        QVERIFY(reopened(file)->graph->terms(TaskId(0)).on.empty());
        QVERIFY(copyInCluster(file, {"c"}, {}).ok());
        QCOMPARE(reopened(file)->graph->runtimes(TaskId(0))[2], 3.0);
        QCOMPARE(deleteFromCluster(file, {{"a", "c"}}).error().cause, "The program log would have no node left.");
    }

    void recoveryStorageAndAlertsFollowNodesAndRacks() {
        const auto keysNaming = [](const QString& node, const QString& rack) {
            return read(QString(R"("platform": "two-tier[nodes=3]", "workload": "chain", "detection": {"use": "phi", "on": "%1"},
                "scheduler": {"use": "fifo", "on": "n0", "standby": {"on": "%1"}}, "savePoints": {"every": 5, "to": "%1"},
                "failures": {"crashes": [{"disk": "%1/0", "at": 1}, {"rack": "%2", "at": 2}, {"domain": "feed", "at": 3}],
                    "random": [{"disks": "%2", "mttf": 9}], "pauses": [{"node": "%1", "duration": 1}], "cuts": [{"link": "%2", "at": 1}],
                    "restarts": [{"nodes": "%1 %2"}], "taskErrors": [{"nodes": "%1"}], "stragglers": [{"nodes": "%2"}],
                    "corruption": [{"chance": 0.1, "nodes": "%1"}], "partitions": [{"groups": [["%2"], ["*"]]}],
                    "domains": [{"name": "feed", "nodes": "%1"}], "messages": [{"from": "detection.%1", "loss": 0.1}]},
                "storage": {"use": "hdfs[replicas=1]", "on": "n0 %1 %2", "nameServers": ["n0", "%1"],
                    "files": [{"name": "f", "size": 1, "at": 1, "from": "%1"}], "reads": [{"file": "f", "by": "%1"}]},
                "monitoring": {"on": "%1", "rules": ["up{node=%3%1%3,rack != %3%2%3} == 0 then drain[node=%1]"]})")
                            .arg(node, rack, "\\\"")
                            .toStdString());
        };
        ScenarioFile file = withDrawnCluster(keysNaming("n1", "rack1"));
        QVERIFY(renameInCluster(file, "n1", "zed").ok() && renameInCluster(file, "rack1", "cage").ok());
        ScenarioFile renamed = keysNaming("zed", "cage");
        renamed.platform = file.platform;
        QCOMPARE(formatScenario(reopened(file)->file), formatScenario(renamed));
        QVERIFY(deleteFromCluster(file, {{"zed", "cage"}}).ok());
        QCOMPARE(failureEntryCount(reopened(file)->file.failures), 0u);
        QVERIFY(file.of<Storage>().on == "n0" && file.of<Storage>().reads.empty() &&
                file.of<MonitoringSettings>()->rules[0].actions.empty());
    }

    void rangesKeepTheirZeros() {
        const auto after = [](std::string words, const NameList& deleted) {
            return followSelection(words, deletionOf(deleted)) ? words : "-";
        };
        QCOMPARE(after("node01..node09", {"node01", "node02", "node09"}), "node03..node08");
        QCOMPARE(after("node009..node100 n8..n11", {"node009", "node100", "n11", "n10"}), "node010..node099 n8..n9");
        QCOMPARE(after("node01..node02", {"node01", "node02"}), "-");
    }

    void failuresFollowTheirTasks() {
        ScenarioFile file = growing();
        file.failures.taskErrors = {{.of = {"a map*"}}, {.of = {"c"}}};
        WorkflowEdits edits(file, 0);
        QVERIFY(edits.rename("a", "x").ok() && edits.remove({{"c"}}).ok());
        QVERIFY((file.failures.taskErrors == std::vector<TaskErrors>{{.of = {"x map*"}}}));
    }

    void anEditLiftsNoPrivacyRule() {
        ScenarioFile file = growing();
        file.of<Privacy>().rules = {{.tasks = {"a*"}, .enclave = true}, {.tasks = {"c"}, .enclave = true}};
        WorkflowEdits edits(file, 0);
        QVERIFY(edits.rename("a", "x").ok() && edits.rename("c", "y").ok());
        QCOMPARE(file.of<Privacy>().rules[0].tasks.back(), "x");
        QCOMPARE(file.of<Privacy>().rules[1].tasks, NameList{"y"});
    }

    void aRateInTheTableKeepsWhatElseTheRulesSay() {
        ScenarioFile file = withDrawnCluster(read(
            R"("platform": "star[nodes=2]", "failures": {"random": [{"mttf": 100, "uptime": "weibull"}, {"disks": "*", "mttf": 5}]})"));
        std::vector<RandomFailures> expected = file.failures.random;
        expected[0].meanTimeToFailure = 20;
        setNodeFailures(file, {"n1"}, 50);
        setNodeFailures(file, {"n0", "n1"}, 20);
        QVERIFY(file.failures.random == expected);
    }

    void anotherPlatformTakesOverByPlace() {
        ScenarioFile file = naming("b");
        QVERIFY(replacePlatform(file, Spec{"star", {{"nodes", "4"}}}).ok());
        QCOMPARE(file.failures.crashes[0].node, "n1");
        QVERIFY(std::ranges::equal(reopened(file)->graph->runtimes(TaskId(0)), std::vector{1.0, 2.0, 3.0, 1.0}));
    }

    void racksAreCopiedJoinedAndDeletedWithTheirNodes() {
        ScenarioFile file =
            withDrawnCluster(read(R"("platform": "two-tier[nodes=2]", "failures": {"cuts": [{"link": "n0.up", "at": 1}]})"));
        QCOMPARE(copyInCluster(file, {"rack0"}, {})->vertices, NameList{"rack2"});
        changeCables(file, {"n4-rack2"}, [](InlineCable& cable) { cable.bandwidth = 77; });
        QVERIFY(moveToRack(file, {"n0"}, "rack2").ok());
        QCOMPARE(reopened(file)->platform->pathCost(NodeId(0), NodeId(1)).bandwidth, 77.0);
        QCOMPARE(clusterOf(file).nodes[0].group, "rack2");
        QCOMPARE(file.failures.cuts.size(), 1u);
        QVERIFY(deleteFromCluster(file, {{"rack2"}}).ok());
        QCOMPARE(reopened(file)->platform->nodeCount(), 3u);
    }

    void aRuleForAllNodesIsSplitAndJoined() {
        ScenarioFile file =
            withDrawnCluster(read(R"("platform": "star[nodes=2]", "failures": {"random": [{"mttf": 100, "mttr": 7}]})"));
        setNodeFailures(file, {"n1"}, 50);
        QVERIFY((file.failures.random == std::vector<RandomFailures>{{"n0", 100, 7}, {"n1", 50, 7}}));
        setNodeFailures(file, {"n0", "n1"}, 20);
        QVERIFY((file.failures.random == std::vector<RandomFailures>{{"*", 20, 7}}));
    }

    void edgesAndFilesFollowTheirTasks() {
        ScenarioFile file = growing();
        WorkflowEdits edits(file, 0);
        QCOMPARE(edits.addEdge("c", "a").error().cause, "That would make a cycle: c → a → b → c.");
        QVERIFY(!edits.addEdge("a", "a") && !edits.addEdge("a", "b") && !edits.rename("a", "d"));
        QCOMPARE(edits.addEdge("d", "c").error().cause, "d joins the run later than c, so c cannot wait for it.");
        QVERIFY(edits.rename("a", "x").ok());
        QCOMPARE(file.additions[0].after, "x");
        edits.setBytes({edgeName("x", "d")}, 4);
        QCOMPARE(edgesOf(file), "x>b:4 x>d:4 b>c:5");
        QCOMPARE(edits.copy({"x", "b"})->vertices, (NameList{"x2", "b2"}));
        QCOMPARE(edgesOf(file), "x>b:4 x>d:4 b>c:5 x2>b2:4 x2>d:4 b2>c:5");
        QVERIFY(edits.remove({{"x"}, {edgeName("x2", "b2")}}).ok());
        QCOMPARE(edgesOf(file), "b>c:5 x2>d:4 b2>c:5");
        QVERIFY(edits.remove({{"d"}}).ok());
        QVERIFY(file.additions.empty());
    }
};

LOOM_QT_TEST(TestEdits)

}  // namespace loom

#include "test_edits.moc"
