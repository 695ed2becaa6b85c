// GUI-thread CPU a frame of the canvases at 1600 x 900 while playing, panning and zooming, on synthetic runs.
#include <QBuffer>
#include <QPainter>
#include <QSvgGenerator>

#include "app/style/theme.h"
#include "app/views/cluster/cluster_view.h"
#include "app/views/dag/dag_view.h"
#include "app/views/timeline/gantt_model.h"
#include "app/views/timeline/timeline_view.h"
#include "tests/app/support/sample_run.h"
#include "tests/bench/gui_measure.h"

namespace {

using namespace loom;

Time share(const ViewState& state, double part) {
    return Time::fromNanoseconds(static_cast<std::int64_t>(part * static_cast<double>(state.end().nanoseconds())));
}

void benchCanvasFigure(const char* what, Canvas& canvas) {
    QBuffer file;
    QSvgGenerator svg;
    svg.setOutputDevice(&file);
    const double before = threadMilliseconds();
    QPainter painter(&svg);
    canvas.paintVector(painter, {0, 0, 1600, 900});
    painter.end();
    std::printf("%s: %lld kB of SVG in %.1f ms\n", what, file.size() / 1000, threadMilliseconds() - before);
}

// Tasks are on all cores and data on most links.
void benchCluster(std::size_t nodes, std::uint32_t cores, std::size_t rack) {
    ViewState state;
    NetworkWatch network(&state);
    state.setRun(test::sampleRun(test::layeredGraph(4, nodes * cores, 2), test::rackPlatform(nodes, cores, rack)));
    ClusterView view(&state, &network);
    view.resize(1600, 900);
    view.show();
    const std::string name = "cluster, " + std::to_string(nodes) + " nodes";
    measureFrames((name + ": play").c_str(), view, 200, [&](int i) { state.setCursor(share(state, 0.2 + i * 0.002)); });
    benchCanvasFigure(name.c_str(), view);
}

void benchDag(ViewState& state) {
    DagView view(&state);
    view.resize(1600, 900);
    view.show();
    const double before = threadMilliseconds();
    const auto started = std::clock();
    view.finishRendering();
    std::printf("layout, grid and groups: %.0f ms of CPU in workers, GUI thread %.2f ms\n",
                1e3 * static_cast<double>(std::clock() - started) / CLOCKS_PER_SEC, threadMilliseconds() - before);
    view.setFocus();  // for the wheel
    measureFrames("dag, groups: play", view, 120, [&](int i) { state.setCursor(share(state, 0.2 + i * 0.002)); });
    measureFrames("dag, groups: lay out again", view, 20, [&](int) { view.fit(); });
    benchCanvasFigure("dag, groups", view);
    view.setMode(GraphMode::tasks);
    view.finishRendering();
    benchCanvasFigure("dag, whole graph", view);
    measureFrames("dag, whole graph: seek alone + paint (play)", view, 120,
                  [&](int i) { state.setCursor(share(state, 0.2 + i * 0.002)); });
    measureFrames("dag, whole graph: paint alone", view, 60, [](int) {});
    measurePanning(view, "dag, whole graph: pan");
    measureFrames("dag: zoom in and out", view, 120, [&](int i) { turnWheel(view, {700, 400}, (i / 20) % 2 == 0 ? 60 : -60); });
    for (int i = 0; i < 6; ++i) turnWheel(view, {800, 450}, 120);
    view.finishRendering();
    measurePanning(view, "dag, part of the graph: pan");
    measureFrames("dag, part of the graph: play", view, 120, [&](int i) { state.setCursor(share(state, 0.2 + i * 0.002)); });
    if (!view.notice().isEmpty()) std::printf("notice: %s\n", qPrintable(view.notice()));
}

void benchTimeline(ViewState& state) {
    const double before = threadMilliseconds();
    TimelineView view(&state);
    view.resize(1600, 900);
    view.show();
    view.finishRendering();
    view.repaint();
    std::printf("timeline: %zu bars, built and first painted in %.1f ms\n", view.canvas()->model()->bars().size(),
                threadMilliseconds() - before);
    measureFrames("timeline, whole range: play", *view.canvas(), 120,
                  [&](int i) { state.setCursor(share(state, 0.2 + i * 0.002)); });
    measureFrames("timeline, whole range: paint alone", *view.canvas(), 60, [](int) {});
    measureFrames("timeline: zoom in and out", *view.canvas(), 120, [&](int i) {
        view.canvas()->zoomAt({700, 400}, (i / 20) % 2 == 0 ? 1.25 : 0.8);
    });
    state.setRange(share(state, 0.45), share(state, 0.55));
    measurePanning(*view.canvas(), "timeline, a tenth: pan");
}

}  // namespace

int main(int argc, char** argv) {
    QApplication app(argc, argv);
    Theme::instance().setDark(true);
    benchCluster(30, 4, 10);
    benchCluster(10000, 1, 40);
    {
        ViewState state;
        state.setRun(test::sampleRun(test::layeredGraph(390, 256, 4), test::rackPlatform(64, 4, 16)));
        std::printf("100 k tasks, %zu edges, 64 nodes, %zu records\n", state.run()->scenario->graph->edgeCount(),
                    state.run()->trace->size());
        benchDag(state);
        ClusterView cluster(&state);
        cluster.resize(400, 300);
        cluster.show();
        measureFrames("cluster, 64 nodes: play", cluster, 60, [&](int i) { state.setCursor(share(state, 0.2 + i * 0.002)); });
    }
    ViewState state;
    test::SampleOptions options;
    options.transfers = false;
    state.setRun(test::sampleRun(test::layeredGraph(3900, 256, 1), test::rackPlatform(64, 4, 16), options));
    benchTimeline(state);
    std::printf("10,000 nodes\n");
    state.setRun(test::sampleRun(test::layeredGraph(20, 10000, 1), test::rackPlatform(10000, 1, 40), options));
    benchTimeline(state);
    return 0;
}
