// Opening: dialogs, dropped files, what was opened before, what went wrong and what an importer did.
#include <QDir>
#include <QDragEnterEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QFrame>
#include <QMenu>
#include <QMimeData>

#include "app/file_filters.h"
#include "app/main_window.h"
#include "app/session/recent_files.h"
#include "app/views/import/import_dialog.h"
#include "app/views/import/open_failure.h"
#include "app/views/script/script_panel.h"

namespace loom {

namespace {

QStringList localFiles(const QMimeData* data) {
    QStringList paths;
    for (const QUrl& url : data->urls())
        if (url.isLocalFile()) paths << url.toLocalFile();
    return paths;
}

}  // namespace

void MainWindow::connectOpening() {
    if (remember_ == Remember::yes) studio_.recent().persist();
    studio_.setMayReplace([this] { return mayDiscard(); });
    connect(&studio_.document(), &Document::modelChanged, this, [this] {
        if (rooms_->current().room == Room::start) showView("watch");
    });
    connect(&studio_, &Studio::opened, this, [this] { messageBar_->hide(); });
    connect(&studio_, &Studio::platformOpened, this, [this] {
        if (std::exchange(oneFileFromStart_, false)) showView("build");
    });
    connect(&studio_, &Studio::openFailed, this, &MainWindow::showOpenFailure);
    connect(&studio_, &Studio::imported, this, [this] {
        const ScenarioPtr scenario = studio_.scenario();
        if (scenario && wantsReading(scenario->report)) showImportReport();
    });
}

void MainWindow::openPaths(const QStringList& paths) {
    if (!paths.isEmpty() && paths.first().endsWith(QLatin1String(".md"), Qt::CaseInsensitive)) return openLesson(paths.first());
    // A scheduler's script is no scenario: it is opened where it is written.
    const bool script = paths.size() == 1 && paths.first().endsWith(QLatin1String(".lua"), Qt::CaseInsensitive);
    oneFileFromStart_ = paths.size() == 1 && rooms_->current().room == Room::start;
    if (!script) return studio_.open(paths);
    showView("script");
    scriptPanel().openFile(paths.first());
    studio_.recent().add(paths.first());
}

void MainWindow::openDialog() {
    openPaths(QFileDialog::getOpenFileNames(this, tr("Open scenario, workload, saved run or platform"), studio_.document().path(),
                                            openFilters()));
}

void MainWindow::openPlatformDialog() {
    if (studio_.document().empty()) return;
    const QString path = QFileDialog::getOpenFileName(this, tr("Open platform"), studio_.document().path(), platformFilters());
    if (!path.isEmpty()) studio_.usePlatform(path);
}

void MainWindow::showImportReport() {
    auto* dialog = findChild<ImportDialog*>();
    if (dialog == nullptr) {
        dialog = new ImportDialog(&studio_, this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
    }
    dialog->show();
    dialog->raise();
    dialog->activateWindow();
}

void MainWindow::showOpenFailure(const QString& path, const Error& error) {
    if (rooms_->current().room == Room::start) return;  // the page says it
    if (studio_.document().empty()) showView("start");
    const QString open = studio_.document().empty() ? QString() : studio_.document().title();
    auto* dialog = new OpenFailure(path, error, open, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    if (!localFiles(event->mimeData()).isEmpty()) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
    const QStringList paths = localFiles(event->mimeData());
    if (paths.isEmpty()) return;
    event->acceptProposedAction();
    openPaths(paths);
}

void MainWindow::fillRecent(QMenu* menu) {
    menu->clear();
    const QStringList recent = studio_.recent().paths();
    for (const QString& path : recent) {
        // Scenarios are often called alike; their folders are not.
        const QFileInfo file(path);
        QAction* action =
            menu->addAction(file.dir().dirName() + QLatin1Char('/') + file.fileName(), this, [this, path] { openPaths({path}); });
        action->setToolTip(path);
    }
    if (recent.isEmpty()) menu->addAction(tr("Nothing opened yet"))->setEnabled(false);
}

}  // namespace loom
