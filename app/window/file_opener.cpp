#include "app/window/file_opener.h"

#include <utility>

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>

#include "app/frame/feature.h"
#include "app/pages/start/example_cards.h"
#include "app/session/document/examples.h"
#include "app/session/engine/open_files.h"
#include "app/session/studio/recent_files.h"
#include "app/session/study/input_watch.h"
#include "app/text/file_filters.h"
#include "app/text/text.h"
#include "app/window/command_dialog.h"
#include "app/window/open_failure.h"
#include "core/base/ranges.h"
#include "core/files/runfile/revised_models.h"

namespace loom {

FileOpener::FileOpener(const Navigator& navigator, DocumentSaver& saver, Remember remember)
    : navigator_(navigator), studio_(navigator.studio()), saver_(saver) {
    if (remember == Remember::yes) studio_.recent().persist();
    studio_.part<InputWatch>().look();  // from now on it hears of what is opened
    studio_.setMayReplace([this] { return saver_.mayDiscard(); });
    connect(&studio_.document(), &Document::modelChanged, this, [this] {
        if (navigator_.tab() == MainTab::start) navigator_.showView("watch");
    });
    connect(&studio_, &Studio::opened, this, [this] {
        navigator_.messages().hide();
        const auto& runs = studio_.runs().entries();
        if (runs.empty() || !runs.front().run || !hasFormerModels(*runs.front().run->scenario)) return;
        emit studio_.notice(tr("This run was saved under earlier models. Changes and plans use today's, so their results may "
                               "differ for that reason alone."));
    });
    connect(&studio_, &Studio::platformOpened, this, [this] {
        navigator_.messages().hide();
        if (std::exchange(oneFileFromStart_, false) && findView("build") != nullptr) navigator_.showView("build");
    });
    connect(&studio_, &Studio::openFailed, this, &FileOpener::showOpenFailure);
    connect(&studio_, &Studio::ambiguous, this, &FileOpener::askWhatItIs);
    connect(&studio_.real(), &RealRunner::commandUnconfirmed, this, [this] { CommandDialog::confirmRun(navigator_); });
}

void FileOpener::askWhatItIs(const QString& path) {
    auto* box =
        new QMessageBox(QMessageBox::Question, tr("Workflow or cluster?"),
                        tr("%1 holds a workflow and the machines it ran on. Which do you want?").arg(QFileInfo(path).fileName()),
                        QMessageBox::Cancel, navigator_.window());
    box->setObjectName(QStringLiteral("whatItIs"));
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton* workflow = box->addButton(tr("Open the workflow"), QMessageBox::AcceptRole);
    QPushButton* cluster = box->addButton(tr("Use the machines as the cluster"), QMessageBox::ActionRole);
    cluster->setObjectName(QStringLiteral("useMachines"));
    box->setDefaultButton(workflow);
    connect(workflow, &QPushButton::clicked, this, [this, path] { openPaths({path}); });
    connect(cluster, &QPushButton::clicked, this, [this, path] { studio_.usePlatform(path); });
    box->open();
}

void FileOpener::openPaths(const QStringList& paths) {
    for (const FeatureFiles& files : featureFiles())
        if (!paths.isEmpty() && files.open(navigator_, paths)) return;
    if (ranges::any_of(paths, isOnnxFile) && ranges::none_of(paths, [](const QString& path) { return QFileInfo(path).isDir(); }))
        return askForImages(paths);
    oneFileFromStart_ = paths.size() == 1 && navigator_.tab() == MainTab::start;
    studio_.open(paths);
}

void FileOpener::askForImages(const QStringList& paths) {
    auto* dialog = new QFileDialog(navigator_.window(), tr("Choose the folder of images for the model"), QFileInfo(paths.first()).path());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QDialog::accepted, this, [this, dialog, paths] { studio_.open(paths + dialog->selectedFiles()); });
    dialog->open();
}

void FileOpener::openDialog() {
    openPaths(QFileDialog::getOpenFileNames(navigator_.window(), tr("Open scenario, workload, saved run or platform"),
                                            studio_.document().path(), openFilters()));
}

void FileOpener::openPlatformDialog() {
    if (studio_.document().empty()) return;
    const QString path =
        QFileDialog::getOpenFileName(navigator_.window(), tr("Open platform"), studio_.document().path(), platformFilters());
    if (!path.isEmpty()) studio_.usePlatform(path);
}

void FileOpener::showOpenFailure(const QString& path, const Error& error) {
    if (mayBeFolderOfInputs(path, error))
        return (new CommandDialog(navigator_, path, messageText(error.message())))->open();
    if (navigator_.tab() == MainTab::start) return;  // the page says it
    if (studio_.document().empty()) navigator_.showView("start");
    const QString open = studio_.document().empty() ? QString() : studio_.document().title();
    auto* dialog = new OpenFailure(path, error, open, navigator_.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

QStringList FileOpener::localFiles(const QMimeData* data) {
    QStringList paths;
    for (const QUrl& url : data->urls())
        if (url.isLocalFile()) paths << url.toLocalFile();
    return paths;
}

void FileOpener::openDropped(const QStringList& paths) {
    openPaths(paths);
    if (paths.size() == 1 && !oneFileFromStart_) studio_.askIfAmbiguous();
}

void FileOpener::fillExamples(QMenu* menu) {
    menu->clear();
    const std::vector<ExampleCard> cards = exampleCards();
    for (const QString& path : exampleFiles()) {
        // Only a card with a sentence has a title of its own; that of any other was read from its file.
        const ExampleCard& card = *std::ranges::find(cards, path, &ExampleCard::path);
        QAction* action = menu->addAction(card.sentence.isEmpty() ? card.title : exampleTitle(path), this, [this, path] { openPaths({path}); });
        action->setWhatsThis(card.sentence);  // the search finds it by these words, too
    }
    menu->addSeparator();
    for (const ExampleCard& card : galleryCards()) menu->addAction(card.title, this, [this, path = card.path] { openPaths({path}); });
    if (exampleFiles().isEmpty()) menu->addAction(QStringLiteral("Cholesky"), this, [this] { studio_.openFirstExample(); });
}

void FileOpener::fillRecent(QMenu* menu) {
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
