// How long a person waits for the window, offscreen:
//   gui_wait_bench FILE [--view KEY]... [--slider KEY]... [--steps N] [--play]
// Prints the time from the start of the program until the whole run of FILE is drawn, and the time from each step of a dragged
// slider until the new run is drawn. Processor time is that of all threads. gui_wait.py makes large files and runs this.
#include <sys/resource.h>

#include <QCommandLineParser>
#include <QSlider>

#include "app/window/main_window.h"
#include "tests/bench/gui_watched.h"

namespace {

using namespace loom;

double processMilliseconds() { return 1e3 * static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

double peakMegabytes() {
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    return static_cast<double>(usage.ru_maxrss) * 1024 / 1e6;
}

// Returns when a run other than `before` is whole and painted. It waits neither for playback nor for the studies that follow.
void awaitPicture(MainWindow& window, const RunPtr& before) {
    Studio& studio = window.studio();
    const ViewState& view = studio.view();
    waitUntil([&] {
        return view.run() != before && studio.runs().byRun(view.run()) != nullptr && !studio.engine().busy() &&
               (studio.playback().playing() || !view.cursorTravels());
    });
    window.finishRendering();
    QApplication::processEvents();
}

// Drags the handle back and forth over the eight positions beside its own.
void drag(MainWindow& window, QSlider& slider, int steps) {
    std::vector<double> elapsed, processor, simulation;
    const int start = slider.value(), direction = start + 8 <= slider.maximum() ? 1 : -1;
    slider.setSliderDown(true);
    for (int step = 0; step < steps; ++step) {
        const RunPtr before = window.studio().view().run();
        const int position = slider.value();
        const double begun = processMilliseconds();
        QElapsedTimer clock;
        clock.start();
        slider.setValue(start + direction * (8 - std::abs(7 - step % 14)));
        awaitPicture(window, slider.value() == position ? nullptr : before);
        if (window.studio().view().run() == before) continue;
        elapsed.push_back(static_cast<double>(clock.nsecsElapsed()) / 1e6);
        processor.push_back(processMilliseconds() - begun);
        simulation.push_back(1e3 * window.studio().view().run()->cpuSeconds);
    }
    slider.setValue(start);
    slider.setSliderDown(false);
    awaitPicture(window, nullptr);
    if (elapsed.empty()) return;
    printTimes(qPrintable(slider.objectName() + ": processor time"), processor);
    printTimes("  of which the simulation", simulation);
    printTimes("  elapsed time", elapsed);
}

// Moves the cursor through the run in the 600 frames of ten seconds, and paints the whole window for each.
void play(MainWindow& window) {
    constexpr int kFrames = 600;
    ViewState& view = window.studio().view();
    window.studio().playback().setPlaying(false);
    std::vector<double> processor;
    for (int frame = 0; frame < kFrames; ++frame) {
        const double begun = processMilliseconds();
        view.setCursor(Time::fromSeconds(view.end().seconds() * frame / kFrames));
        QApplication::processEvents();
        processor.push_back(processMilliseconds() - begun);
    }
    printTimes("a frame: processor time", processor);
}

[[noreturn]] void giveUp(const QString& sentence) {
    std::fprintf(stderr, "error: %s\n", qPrintable(sentence));
    std::_Exit(2);
}

}  // namespace

int main(int argc, char** argv) {
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
    WatchedApplication app(argc, argv);
    watched().forget();
    QCommandLineParser options;
    options.addOptions({{"view", "a view to show", "KEY"},
                        {"slider", "a slider to drag", "KEY"},
                        {"steps", "steps of a drag", "N", "20"},
                        {"play", "time the frames of playback"}});
    options.process(app);
    if (options.positionalArguments().isEmpty()) options.showHelp(2);

    MainWindow window(Remember::no);
    Studio& studio = window.studio();
    QObject::connect(&studio, &Studio::failed, giveUp);
    QObject::connect(&studio, &Studio::openFailed,
                     [](const QString&, const Error& error) { giveUp(QString::fromStdString(error.text())); });
    window.openPaths(options.positionalArguments());
    window.showView("watch");
    window.resize(1600, 900);
    window.show();
    awaitPicture(window, nullptr);
    std::printf("opening %zu tasks: %.2f processor seconds, of which the simulation %.2f; peak %.0f MB\n",
                studio.scenario()->graph->taskCount(), processMilliseconds() / 1e3, studio.view().run()->cpuSeconds,
                peakMegabytes());
    watched().report("  meanwhile");
    for (const QString& key : options.values("view")) window.showView(key);
    if (options.isSet("play")) play(window);
    if (!options.isSet("slider")) return 0;

    studio.playback().toEnd();
    window.showView("what-if");
    for (const QString& key : options.values("slider")) {
        studio.document().addSlider(key.toStdString());
        awaitPicture(window, nullptr);
        auto* slider = window.findChild<QSlider*>(key + "Slider");
        if (slider == nullptr || !slider->isEnabled()) giveUp("the scenario has no slider " + key);
        drag(window, *slider, options.value("steps").toInt());
    }
    return 0;
}
