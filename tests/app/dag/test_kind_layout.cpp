// The graph of kinds and the names in it, without a widget.
#include <random>

#include "app/common/picture/short_names.h"
#include "app/views/dag/kind_picture.h"
#include "core/base/ranges.h"
#include "tests/app/support/qt_test.h"
#include "tests/app/support/sample_run.h"

namespace loom {

class TestKindLayout : public QObject {
    Q_OBJECT

    // A letter is a task of that kind with as many seconds of work as its place in the alphabet.
    static std::shared_ptr<const TaskGraph> graphOf(const std::string& tasks, const std::vector<std::pair<int, int>>& edges) {
        GraphBuilder builder;
        for (int number = 0; const char kind : tasks)
            builder.addTask({.name = kind + std::to_string(number++), .kind = {kind}, .work = 1e9 * (kind - 'a' + 1)});
        for (const auto& [from, to] : edges)
            builder.addEdge(TaskId(static_cast<std::size_t>(from)), TaskId(static_cast<std::size_t>(to)));
        return std::make_shared<const TaskGraph>(std::move(builder.build()).value());
    }
    static KindLayout layoutOf(const std::shared_ptr<const TaskGraph>& graph, const picture::Rect& area) {
        const LimitingPath path = limitingPathOf(*test::sampleRun(graph, test::rackPlatform(8, 1, 8)));
        const auto width = [](const std::string& text, bool) { return 8.0 * static_cast<double>(text.size()); };
        return placeKinds(*buildScene(graph, nullptr), &path, area, {.width = width});
    }
    // Such as "a=c a-b": the critical edges have a double stroke.
    static QStringList edgesOf(const std::shared_ptr<const TaskGraph>& graph) {
        const KindLayout layout = layoutOf(graph, {0, 0, 1200, 300});
        const auto name = [&](std::size_t box) { return QChar(graph->kindName(layout.boxes[box].kinds.front()).front()); };
        QStringList edges;
        for (const KindEdge& edge : layout.edges)
            edges << QString(name(edge.from)) + (edge.isCritical ? '=' : '-') + name(edge.to);
        edges.sort();
        return edges;
    }

private slots:
    void impliedEdgesAreLeftOutAndThePathIsMarked() {
        QCOMPARE(edgesOf(graphOf("abcd", {{0, 1}, {0, 2}, {1, 3}, {2, 3}, {0, 3}})), QStringList({"a-b", "a=c", "b-d", "c=d"}));
    }

    void aKindThatComesTwiceHasAnEdgeBack() {
        QCOMPARE(edgesOf(graphOf("abab", {{0, 1}, {1, 2}, {2, 3}})), QStringList({"a=b", "b=a"}));
    }

    void aLongChainKeepsItsLongestKinds() {
        std::vector<std::pair<int, int>> chain;
        for (int task = 1; task < 26; ++task) chain.emplace_back(task - 1, task);
        const auto graph = graphOf("abcdefghijklmnopqrstuvwxyz", chain);
        const KindLayout layout = layoutOf(graph, {0, 0, 400, 300});
        QCOMPARE(layout.boxes.size(), std::size_t{5});
        QCOMPARE(graph->kindName(layout.boxes.front().kinds.at(0)), "z");
        QCOMPARE(layout.boxes.back().kinds.size(), std::size_t{22});
        QCOMPARE(ranges::count(layout.edges, true, &KindEdge::isCritical), 3);
    }

    void randomGraphsKeepEveryTaskAndNoBoxCoversAnother() {
        std::minstd_rand dice(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): every run draws the same graphs
        for (int round = 0; round < 200; ++round) {
            std::string tasks;
            std::vector<std::pair<int, int>> edges;
            for (int task = 0, count = 2 + round / 2; task < count; ++task) {
                tasks += static_cast<char>('a' + dice() % (2 + round % 25));
                for (int parent = 0; parent < task; ++parent)
                    if (dice() % static_cast<unsigned>(count) < round % 4U) edges.emplace_back(parent, task);
            }
            const picture::Rect area{10, 20, 300.0 + 5 * round, 120.0 + round % 7 * 50};
            const KindLayout layout = layoutOf(graphOf(tasks, edges), area);
            std::size_t shown = 0;
            for (const KindBox& box : layout.boxes) {
                shown += box.tasks;
                QVERIFY2(area.inset(-1, -1).contains(box.rect), qPrintable(QString::number(round)));
                QCOMPARE(ranges::count_if(layout.boxes, [&](const KindBox& other) { return other.rect.meets(box.rect); }), 1);
                for (const KindEdge& edge : layout.edges)
                    QVERIFY(
                        ranges::none_of(edge.path, [&](picture::Point point) { return box.rect.inset(1, 0).contains(point); }));
            }
            QCOMPARE(shown, tasks.size());
        }
    }

    void namesLoseTheirFolders() {
        for (const auto& [name, part] : {std::pair("src/core/main.c.o", "main.c.o"),
                                         {"main.cpp.obj", "main.cpp.obj"},
                                         {"RNASEQ.ALIGN_STAR.STAR_ALIGN_54", "STAR_ALIGN_54"},
                                         {"FLOW:QC:FASTQC (a/b)", "FASTQC (a/b)"},
                                         {"test.shop.not_null_id.f80fb20aad", "not_null_id"},
                                         {"C_COMPILER____idf_lwip_", "idf_lwip (compile)"},
                                         {"CXX_EXECUTABLE_LINKER__shop.2eelf_Release", "shop.elf (link)"},
                                         {"read I/O", "read I/O"},
                                         {"map/3", "map/3"}})
            QCOMPARE(picture::lastPartOfName(name), part);
    }

    void namesLoseTheWordsThatAllShare() {
        GraphBuilder builder;
        for (const char* name : {"shop_nightly_load_1", "shop_nightly_lint"}) builder.addTask({.name = name});
        QCOMPARE(picture::ShortNames(builder.build().value()).of("shop_nightly_load_1"), "load_1");
        QCOMPARE(picture::ShortNames(*test::layeredGraph(2, 2, 1)).of("task_3"), "task_3");
        QCOMPARE(picture::ShortNames().of("ID00039", "Inspiral"), "Inspiral_ID00039");
        QCOMPARE(picture::ShortNames().of("map_map_HEP2_MSP1_Digests_s_1_sequence_2_ID0000024"), "map 2");
        QCOMPARE(picture::ShortNames().of("pileup_pileup_ID0000032"), "pileup");
    }

    void aLongNameIsShortenedAndNeverANumber() {
        const std::vector<std::string> forms = picture::shorterForms("mBackground_ID0001135");
        QCOMPARE(forms.at(1), "mBackground");
        QCOMPARE(forms.back(), "mBa…");
        QCOMPARE(picture::shorterForms("读取全部的输入文件").back(), "读取全…");
    }
};

LOOM_QT_TEST(TestKindLayout)

}  // namespace loom

#include "test_kind_layout.moc"
