#include "app/features/formats/export_dialog.h"

#include <memory>
#include <tuple>
#include <utility>

#include <QDialogButtonBox>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include "app/frame/panel_bar.h"
#include "app/frame/page_stack.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/save/save_dialog.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr int kWatchPause = 50;  // ms
constexpr int kItemRole = Qt::UserRole;

}  // namespace

ExportDialog::ExportDialog(Studio* studio, PageStack* rooms, ExportChoices* choices)
    : QDialog(rooms->window()),
      studio_(studio),
      rooms_(rooms),
      firstPage_(rooms->current()),
      choices_(choices),
      tree_(new QTreeWidget),
      details_(new ExportForm(studio, rooms, choices)),
      state_(new QLabel),
      progress_(new QProgressBar) {
    setObjectName(QStringLiteral("exportDialog"));
    setWindowTitle(tr("Export"));
    setModal(true);
    resize(QSize(1120, 720).boundedTo(parentWidget()->size() - QSize(24, 48)));
    studio_->playback().setPlaying(false);
    tree_->setObjectName(QStringLiteral("exportTree"));
    tree_->setAccessibleName(tr("What to export"));
    tree_->setHeaderHidden(true);
    tree_->setRootIsDecorated(false);
    tree_->setIndentation(10);
    tree_->setWordWrap(true);
    tree_->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);  // by lines of uneven height the last are out of reach
    tree_->setFixedWidth(width() * 3 / 10);
    auto* across = new QHBoxLayout;
    across->addWidget(tree_, 1);
    across->addWidget(details_, 2);
    state_->setObjectName(QStringLiteral("exportState"));
    state_->setWordWrap(true);
    state_->setTextFormat(Qt::PlainText);
    state_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    progress_->setObjectName(QStringLiteral("exportProgress"));
    auto* layout = new QVBoxLayout(this);
    layout->addLayout(across, 1);
    layout->addWidget(state_);
    layout->addWidget(progress_);
    layout->addWidget(makeButtons());
    connect(tree_, &QTreeWidget::currentItemChanged, this, &ExportDialog::itemChosen);
    connect(&exports_, &Exports::written, this, [this](const QString& path) {
        say(path.isEmpty() ? tr("Copied.") : tr("Saved %1.").arg(path));
        emit written(path);
    });
    connect(&exports_, &Exports::failed, this,
            [this](const QString& path, const Error& error) { say(errorText(error.in(path.toStdString())), true); });
    connect(&exports_, &Exports::stopped, this, [this] { say(tr("Stopped: nothing was written.")); });
    connect(&exports_, &Exports::lossesKnown, details_, &ExportForm::showLosses);
    connect(details_, &ExportForm::changed, this, &ExportDialog::showState);
    connect(&studio_->runs(), &RunList::changed, this, &ExportDialog::follow, Qt::QueuedConnection);
    connect(studio_, &Studio::answersChanged, this, &ExportDialog::follow, Qt::QueuedConnection);
    watch_.start(kWatchPause);
    connect(&watch_, &QTimer::timeout, this, &ExportDialog::showState);
    gathering_.setSingleShot(true);
    connect(&gathering_, &QTimer::timeout, this, &ExportDialog::gather);
    fillTree(exportAtHand(*rooms_));
    itemChosen();
    makeFolds(&firstPage_ + 1);
    tree_->setFocus();
}

QWidget* ExportDialog::makeButtons() {
    auto* buttons = new QDialogButtonBox;
    export_ = buttons->addButton(tr("&Export"), QDialogButtonBox::ActionRole);
    copy_ = buttons->addButton(tr("&Copy"), QDialogButtonBox::ActionRole);
    stop_ = buttons->addButton(tr("S&top"), QDialogButtonBox::ActionRole);
    close_ = buttons->addButton(tr("Close"), QDialogButtonBox::RejectRole);
    export_->setObjectName(QStringLiteral("exportWrite"));
    copy_->setObjectName(QStringLiteral("exportCopy"));
    stop_->setObjectName(QStringLiteral("exportStop"));
    close_->setObjectName(QStringLiteral("exportClose"));
    copy_->setToolTip(tr("Copies the picture or the table to the clipboard"));
    for (QPushButton* button : {copy_, stop_, close_}) button->setAutoDefault(false);
    export_->setDefault(true);
    connect(export_, &QPushButton::clicked, this, [this] { begin(details_->path()); });
    connect(copy_, &QPushButton::clicked, this, [this] { begin({}); });
    connect(stop_, &QPushButton::clicked, this, &ExportDialog::stop);
    connect(close_, &QPushButton::clicked, this, &QDialog::reject);
    return buttons;
}

// A fold's tables exist once it is made: one view an event, up to the next page of the view table.
void ExportDialog::makeFolds(const ViewInfo* view) {
    QTimer::singleShot(0, this, [this, view] {
        if (view == std::to_address(viewTable().end()) || view->kind == ViewKind::page) return follow();
        std::ignore = rooms_->page(*view)->view(view->key);
        makeFolds(view + 1);
    });
}

void ExportDialog::bringIntoSight(const ViewInfo& view) {
    const ViewInfo& info = rooms_->current();
    Page* page = rooms_->page(info);
    if (&view == &info || page->viewsInSight().contains(view.key)) return;
    if (!restoreSight_) {
        restoreSight_ = [this, &info, keys = page->viewsInSight(), fold = page->findChild<PanelBar*>()->opened(),
                         focus = QPointer(parentWidget()->focusWidget())] {
            rooms_->showView(info);
            for (const QString& key : keys) rooms_->page(info)->reveal(key);
            rooms_->page(info)->findChild<PanelBar*>()->open(fold);
            if (focus) focus->setFocus();
        };
    }
    if (&pageOf(view) != &info) makeFolds(&pageOf(view) + 1);
    rooms_->showView(view);
}

void ExportDialog::fillTree(const QString& chosen) {
    items_ = exportItems(*studio_, *rooms_, firstPage_);
    QString wanted = items_.first().key;
    for (const QString& key : {choices_->item, chosen})
        if (ranges::count(items_, key, &ExportItem::key) > 0) wanted = key;
    const QSignalBlocker quiet(tree_);
    tree_->clear();
    QTreeWidgetItem* heading = nullptr;
    for (qsizetype i = 0; i < items_.size(); ++i) {
        if (i == 0 || items_[i].group != items_[i - 1].group) {
            heading = new QTreeWidgetItem(tree_, {exportGroupName(items_[i].group)});
            heading->setFlags(Qt::ItemIsEnabled);
            QFont bold = tree_->font();
            bold.setBold(true);
            heading->setFont(0, bold);
        }
        auto* line = new QTreeWidgetItem(heading, {items_[i].title});
        const QRect room(0, 0, tree_->width() - 44, 0);  // without indentation and scroll bar
        line->setSizeHint(0, tree_->fontMetrics().boundingRect(room, Qt::TextWordWrap, items_[i].title).size() + QSize(0, 4));
        line->setData(0, kItemRole, static_cast<int>(i));
        line->setToolTip(0, items_[i].missing.isEmpty() ? items_[i].title : items_[i].missing);
        if (!items_[i].missing.isEmpty()) line->setForeground(0, Theme::instance().colors().mutedText);
        if (items_[i].key == wanted) tree_->setCurrentItem(line);
    }
    tree_->expandAll();
    tree_->scrollToItem(tree_->currentItem());
}

// Runs come and go while the dialog is open; what is chosen and typed stays.
void ExportDialog::follow() {
    const QString key = item() == nullptr ? QString() : item()->key;
    const bool wasMissing = item() != nullptr && !item()->missing.isEmpty();
    fillTree(key);
    if (item()->key != key) {
        if (gathering_.isActive()) stop();
        return itemChosen();
    }
    if (wasMissing && item()->missing.isEmpty() && item()->view != nullptr) bringIntoSight(*item()->view);
    details_->updateItem(item());
    showState();
}

const ExportItem* ExportDialog::item() const {
    const QTreeWidgetItem* line = tree_->currentItem();
    const QVariant index = line == nullptr ? QVariant() : line->data(0, kItemRole);
    return index.isValid() ? &items_[index.toInt()] : nullptr;
}

void ExportDialog::itemChosen() {
    const ExportItem* chosen = item();
    said_.clear();
    details_->setItem(chosen);
    if (chosen == nullptr) return;
    if (chosen->exporter != nullptr && chosen->missing.isEmpty())
        exports_.askLosses(*chosen->exporter, exportSourceFor(*studio_, chosen->exporter->subject));
    if (chosen->view != nullptr && chosen->missing.isEmpty()) bringIntoSight(*chosen->view);
}

void ExportDialog::say(const QString& sentence, bool wrong) {
    said_ = wrong ? QStringLiteral("⚠ ") + sentence : sentence;
    showState();
}

void ExportDialog::showState() {
    const ExportItem* chosen = item();
    const QString missing = chosen != nullptr && !busy() ? chosen->whyMissing() : QString();
    state_->setText(missing.isEmpty() ? said_ : missing);
    state_->setVisible(!state_->text().isEmpty());
    progress_->setVisible(busy());
    const auto [done, total] = exports_.progress();
    progress_->setMaximum(total == 0 ? 0 : 1000);
    progress_->setValue(total == 0 ? 0 : static_cast<int>(done * 1000 / total));
    stop_->setVisible(busy());
    const bool possible = chosen != nullptr && missing.isEmpty() && !busy();
    export_->setEnabled(possible && !details_->path().isEmpty());
    copy_->setEnabled(possible && chosen->exporter == nullptr);
    tree_->setEnabled(!busy());
    details_->setBusy(busy());
}

// Closing while something is written gives it up first.
void ExportDialog::reject() {
    if (busy()) return stop();
    if (restoreSight_) restoreSight_();
    QDialog::reject();
}

bool ExportDialog::mayWrite(QStringList files) {
    files.removeIf([](const QString& file) { return !QFileInfo::exists(file); });
    for (const QString& file : files) {
        const QString kept = studio_->whyKept(file);
        if (kept.isEmpty()) continue;
        say(kept, true);
        return false;
    }
    if (files.size() < 2) return mayReplaceFile(files.value(0), tr("Export"), this);
    QMessageBox question(QMessageBox::Question, tr("Export"), tr("These files already exist. Replace them?") + "\n\n" + files.join('\n'),
                         QMessageBox::Yes | QMessageBox::No, this);
    question.setTextFormat(Qt::PlainText);
    question.setDefaultButton(QMessageBox::No);
    return question.exec() == QMessageBox::Yes;
}

void ExportDialog::begin(const QString& target) {
    if (item() == nullptr || busy() || !item()->whyMissing().isEmpty()) return;
    target_ = target;
    studio_->playback().setPlaying(false);  // a table that follows the cursor would never be read to its end
    if (details_->chosenIs(ExportGroup::tables)) reader_ = std::make_unique<ModelReader>(item()->model());
    say(target.isEmpty() ? tr("Copying…") : tr("Writing %1 …").arg(target));
    gather();
}

void ExportDialog::gather() {
    constexpr int kSlice = 15, kPause = 50;  // ms
    // Asking a canvas for its model again would refresh it, and the reader would start over.
    if (item() == nullptr || (reader_ && reader_->model() == nullptr)) return stop();
    if (reader_ && !reader_->read(QDeadlineTimer(kSlice))) {
        gathering_.start(0);
    } else if (details_->chosenIs(ExportGroup::figures) && !details_->figureIsReady()) {
        gathering_.start(kPause);
    } else {
        QStringList files(target_);
        Result<Exports::Write> job = details_->makeJob(target_, reader_.get(), files);
        reader_.reset();
        details_->keepChoices(target_);
        const QString doing = std::exchange(said_, {});
        if (!job) {
            say(errorText(job.error()), true);
        } else if (mayWrite(files)) {
            said_ = doing;
            exports_.write(target_, std::move(*job));
        }
    }
    showState();
}

void ExportDialog::stop() {
    gathering_.stop();
    reader_.reset();
    exports_.stop();
    say(exports_.busy() ? tr("Stopping …") : tr("Stopped: nothing was written."));
}

}  // namespace loom
