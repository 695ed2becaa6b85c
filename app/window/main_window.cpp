#include "app/window/main_window.h"

#include <cassert>
#include <utility>

#include <QCloseEvent>
#include <QDialog>
#include <QScreen>
#include <QVBoxLayout>

#include "app/frame/feature.h"
#include "app/frame/status_line.h"
#include "app/frame/top_row.h"
#include "app/session/engine/memory_watch.h"
#include "app/session/study/input_watch.h"
#include "app/style/icons.h"
#include "app/style/input_guard.h"
#include "app/text/text.h"
#include "app/views/canvas/task_groups.h"
#include "app/views/cluster/cluster_view.h"
#include "app/window/window_extension.h"
#include "app/window/window_menus.h"

namespace loom {

MainWindow::MainWindow(Remember remember, QWidget* parent) : QMainWindow(parent) {
    InputGuard::install();  // before anything in it is polished
    setObjectName(QStringLiteral("mainWindow"));
    setAcceptDrops(true);
    setWindowIcon(programIcon());
    pages_ = new PageStack(&studio_);
    auto* messages = new MessageBar(this);
    auto* centre = new QWidget;
    auto* column = new QVBoxLayout(centre);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addWidget(pages_, 1);
    setCentralWidget(centre);
    parts_ = std::make_unique<WindowParts>(Navigator(*this, studio_, *pages_, *messages), remember);
    callEach(features(), &Feature::extendWindow, *parts_);
    column->insertWidget(0, &parts_->recovery);
    connect(pages_, &PageStack::pageMade, this, &MainWindow::connectPage);
    connect(pages_, &PageStack::currentChanged, this, &MainWindow::followPage);
    connect(&parts_->preferences, &Preferences::scaleChosen, this, [this](double scale) {
        parts_->preferences.storeSizes();  // the new process reads them before this one closes
        parts_->recovery.startAgain(scale);
    });
    setMinimumSize(QSize(1024, 600).boundedTo(screen()->availableSize()));
    resize(1600, 960);
    studio_.view().setPathShown(true);
    rebuild();
    connectStudio();
    parts_->preferences.restore();
    parts_->recovery.watchUnsaved();
}

// Dialogs and menus refer to the parts, the parts to the pages, and all of them to the studio, which is a member.
MainWindow::~MainWindow() {
    for (const QObject* sender : std::initializer_list<const QObject*>{&studio_, &studio_.view(), &studio_.document(),
                                                                       pages_})
        sender->disconnect(this);
    for (const Page* each : pages_->madePages()) each->disconnect(this);
    qDeleteAll(findChildren<QDialog*>(Qt::FindDirectChildrenOnly));
    menus_.reset();
    qDeleteAll(parts_->navigator.extensions());
    parts_.reset();
    delete takeCentralWidget();
    delete findChild<MessageBar*>();
    delete status_;
}

void MainWindow::rebuild() {
    menus_.reset();
    delete top_;
    delete status_;
    top_ = new TopRow;
    setMenuWidget(top_);
    connect(top_, &TopRow::tabChosen, this, [this](MainTab tab) { parts_->navigator.showTab(tab); });
    connect(top_, &TopRow::searchRequested, this, [this] { runCommand("search"); });
    status_ = new StatusLine(&studio_);
    setStatusBar(status_);
    menus_ = std::make_unique<WindowMenus>(*parts_, *top_->menus());
    pages_->remake();
    followPage();
    showTitle();
    followColors();
}

void MainWindow::connectStudio() {
    Document& document = studio_.document();
    connect(&document, &Document::modelChanged, this, &MainWindow::showTitle);
    connect(&document, &Document::pathChanged, this, &MainWindow::showTitle);
    connect(&document, &Document::modifiedChanged, this, &MainWindow::showTitle);
    connect(&studio_, &Studio::failed, this, [this](const QString& sentence) {
        const bool inTheSentence = pages_->current().tab == MainTab::build && studio_.document().problem();
        if (!inTheSentence) parts_->navigator.say(sentence);
    });
    connect(&MemoryWatch::instance(), &MemoryWatch::exhausted, &studio_, [this] { emit studio_.failed(errorText(MemoryWatch::error())); });
    MessageBar* messages = &parts_->navigator.messages();
    connect(&studio_.view(), &ViewState::ghostChanged, messages, [this, messages] {
        if (const RunPtr& replaced = studio_.view().ghost()) messages->withdraw(messageText(replaced->failure));
    });
    connect(&studio_, &Studio::viewWanted, this, &MainWindow::showView);
    connect(&studio_, &Studio::notice, messages, [this, messages](const QString& sentence) {
        if (!page().sentence().detail.contains(sentence)) messages->say(sentence);
    });
    connect(&studio_.view(), &ViewState::runChanged, this, &MainWindow::followColors);
    for (const WindowExtension* extension : parts_->navigator.extensions())
        connect(extension, &WindowExtension::changed, this, &MainWindow::followPage);
}

void MainWindow::connectPage(Page* added) {
    if (auto* cluster = qobject_cast<ClusterView*>(added->view("cluster"))) cluster->setAddNodeAction(findChild<QAction*>("addNode"));
    added->hideMissingCommands(*this);
    connect(added, &Page::viewRequested, this, &MainWindow::showView);
    connect(added, &Page::commandRequested, this, &MainWindow::runCommand);
    connect(added, &Page::openRequested, this, &MainWindow::openPaths);
    connect(added, &Page::message, &parts_->navigator.messages(), &MessageBar::say);
    connect(added, &Page::noticeChanged, this, [this, added] {
        if (!added->isHidden()) status_->setNotice(added->notice());
    });
}

void MainWindow::followPage() {
    assert(menus_ != nullptr);
    menus_->followPage();
    top_->setTab(pages_->current().tab);
    QString subject;
    for (WindowExtension* extension : parts_->navigator.extensions()) {
        extension->followPage();
        subject += extension->subject();
    }
    status_->setSubject(subject);
    if (pages_->isMade(pages_->current())) status_->setNotice(page().notice());
    const bool pageFillsScreen = onStandalonePage() && isFullScreen();
    top_->setVisible(!pageFillsScreen);
    status_->setVisible(!pageFillsScreen);
}

// Another kind of run gets the colours that suit it, unless the user has chosen kinds or nodes.
void MainWindow::followColors() {
    const RunPtr& run = studio_.view().run();
    if (!run) return;
    const ColorBy suited = suitedColors(*run->scenario), before = std::exchange(suitedColors_, suited), now = colorBy();
    const bool isChosen = now != before && (now == ColorBy::kind || now == ColorBy::node);
    if ((suited != before && !isChosen) || now == ColorBy::workload) setColorBy(suited);
}

void MainWindow::showTitle() {
    const Document& document = studio_.document();
    setWindowTitle(document.empty() ? QStringLiteral("Clusterloom") : document.title() + QStringLiteral("[*] – Clusterloom"));
    setWindowModified(document.modified());
    setWindowFilePath(document.path());
}

void MainWindow::runCommand(const QString& name) { menus_->trigger(name); }

bool MainWindow::ready() {
    if (onStandalonePage()) return page().idle();
    const RunEntry* entry = studio_.runs().byRun(studio_.view().run());
    return entry != nullptr && !studio_.engine().busy() && page().idle();
}

void MainWindow::finishRendering() {
    page().finishRendering();
    status_->refresh();
}

void MainWindow::closeEvent(QCloseEvent* event) {
    if (!parts_->recovery.mayClose()) return event->ignore();
    parts_->preferences.storeSizes();
    studio_.playback().setPlaying(false);
    studio_.engine().cancel();
    event->accept();
}

void MainWindow::resizeEvent(QResizeEvent* event) {
    pages_->setCompact(width() < 1400 || height() < 800);
    QMainWindow::resizeEvent(event);
}

void MainWindow::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) rebuild();
    if (event->type() == QEvent::WindowStateChange) followPage();
    // Also when the window is left: files that were named since the last look become known before they can be edited.
    if (event->type() == QEvent::ActivationChange) studio_.part<InputWatch>().look();
    QMainWindow::changeEvent(event);
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    if (!FileOpener::localFiles(event->mimeData()).isEmpty()) event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
    const QStringList paths = FileOpener::localFiles(event->mimeData());
    if (paths.isEmpty()) return;
    event->acceptProposedAction();
    parts_->opener.openDropped(paths);
}

}  // namespace loom
