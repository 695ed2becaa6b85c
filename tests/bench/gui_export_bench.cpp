// Exports of 100,000 tasks through the dialog, offscreen:
//   gui_export_bench [TASKS]
// The budget: four panes in under 5 MB and 2 s, and no event over 50 ms.
#include <memory>

#include <QFileInfo>
#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTreeWidget>

#include "app/features/formats/export_dialog.h"
#include "app/features/studies/compare/comparison.h"
#include "app/window/main_window.h"
#include "tests/bench/gui_watched.h"

namespace {

using namespace loom;

void settle(MainWindow& window) {
    const QDeadlineTimer pause(700);
    waitUntil([&] { return pause.hasExpired() && window.ready(); });
}

void writeFile(const ExportDialog& dialog, const QString& path) {
    auto* button = dialog.findChild<QPushButton*>("exportWrite");
    dialog.findChild<QLineEdit*>("exportFile")->setText(path);
    waitUntil([&] { return button->isEnabled(); });
    watched().forget();
    inAnEvent([&] { button->click(); });
    waitUntil([&] { return button->isEnabled(); });
    const QFileInfo file(path);
    watched().report(qPrintable(QStringLiteral("  %1, %2 kB").arg(file.fileName()).arg(file.size() / 1000)));
}

void measure(MainWindow& window, const QString& key, const QTemporaryDir& folder) {
    window.showView(key);
    settle(window);
    window.finishRendering();
    watched().forget();
    inAnEvent([&] { window.runCommand("export"); });
    settle(window);
    watched().report(qPrintable(key + ": dialog and preview"));
    const std::unique_ptr<ExportDialog> dialog(window.findChild<ExportDialog*>());
    for (const char* ending : {".pdf", ".svg", ".png"}) writeFile(*dialog, folder.filePath(key + ending));
    if (key != "timeline") return;
    auto* tree = dialog->findChild<QTreeWidget*>();
    tree->setCurrentItem(tree->findItems("Timeline", Qt::MatchRecursive).last());
    writeFile(*dialog, folder.filePath("twin.csv"));
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an exception should end the benchmark
int main(int argc, char** argv) {
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
    WatchedApplication app(argc, argv);
    const QTemporaryDir folder;
    ScenarioFile file;
    file.scheduler = Spec{"heft", {}};
    file.workload = Spec{"layered", {{"tasks", argc > 1 ? argv[1] : "100000"}, {"deps", "3"}}};
    file.platform = Spec{"star", {{"nodes", "16"}, {"bandwidth", "10Gbps"}}};
    MainWindow window(Remember::no);
    window.resize(1600, 1000);
    window.show();
    window.studio().adopt(std::make_shared<const ScenarioFile>(file), {});
    settle(window);
    if (QString error; !window.studio().document().save(folder.filePath("scenario.json"), &error))
        qFatal("%s", qPrintable(error));
    for (const char* key : {"timeline", "graph"}) measure(window, key, folder);
    window.showView("compare");
    window.studio().part<Comparison>().add({{"min-min", {}}});
    window.studio().part<Comparison>().add({{"round-robin", {}}});
    measure(window, "compare", folder);
}
