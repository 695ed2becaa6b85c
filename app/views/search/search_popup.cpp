#include "app/views/search/search_popup.h"

#include <algorithm>

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QTreeView>
#include <QVBoxLayout>

#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/manual/manual.h"
#include "app/views/manual/manual_viewer.h"
#include "core/base/function.h"

namespace loom {

namespace {
constexpr std::size_t kNamesInSlice = 100'000;
constexpr int kLines = 14;  // rows shown at once
}  // namespace

SearchPopup::SearchPopup(std::vector<SearchCommand> commands, RunPtr run, QWidget* parent)
    : QFrame(parent),
      model_(std::move(commands), std::move(run), &Manual::installed()),
      line_(new QLineEdit(this)),
      list_(new QTreeView(this)),
      count_(new QLabel(this)),
      before_(QApplication::focusWidget()),
      searching_(kNamesInSlice, [this](std::size_t names) {
          const int row = stepped_ ? list_->currentIndex().row() : 0;
          const bool more = model_.continueSearch(names);
          list_->setCurrentIndex(model_.index(std::min(std::max(row, 0), model_.rowCount() - 1), 0));
          showCount();
          return more;
      }) {
    setObjectName(QStringLiteral("searchPopup"));
    setFrameStyle(QFrame::Box | QFrame::Plain);
    QPalette edged = palette();
    edged.setColor(QPalette::WindowText, Theme::instance().colors().edge);
    setPalette(edged);
    setAutoFillBackground(true);
    setAttribute(Qt::WA_DeleteOnClose);
    line_->setObjectName(QStringLiteral("searchLine"));
    line_->setPlaceholderText(tr("Search commands, lessons, the manual, tasks and nodes, or type a time"));
    line_->setAccessibleName(tr("Search"));
    line_->setClearButtonEnabled(true);
    list_->setObjectName(QStringLiteral("searchList"));
    list_->setAccessibleName(tr("Search results"));
    list_->setModel(&model_);
    list_->setRootIsDecorated(false);
    list_->setUniformRowHeights(true);
    list_->setFrameShape(QFrame::NoFrame);
    list_->setFocusPolicy(Qt::NoFocus);
    list_->setTextElideMode(Qt::ElideMiddle);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->header()->hide();
    list_->header()->setStretchLastSection(false);
    list_->header()->setSectionResizeMode(SearchModel::textColumn, QHeaderView::Stretch);
    list_->header()->setSectionResizeMode(SearchModel::hintColumn, QHeaderView::ResizeToContents);
    count_->setObjectName(QStringLiteral("searchCount"));
    count_->setForegroundRole(QPalette::PlaceholderText);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(8, 8, 8, 6);
    layout->setSpacing(6);
    layout->addWidget(line_);
    layout->addWidget(list_, 1);
    layout->addWidget(count_);
    connect(line_, &QLineEdit::textChanged, this, &SearchPopup::search);
    connect(list_, &QTreeView::clicked, this, &SearchPopup::choose);
    line_->installEventFilter(this);
    parent->installEventFilter(this);
    search();
    show();
    raise();
    line_->setFocus(Qt::ShortcutFocusReason);
}

void SearchPopup::place() {
    const QRect area = parentWidget()->rect();
    const int letter = fontMetrics().averageCharWidth();
    const int width = std::min(area.width() - 16, 90 * letter);
    const int row = model_.rowCount() > 0 ? list_->sizeHintForRow(0) : 0;
    const int wanted = line_->sizeHint().height() + count_->sizeHint().height() + 30 + std::min(kLines, model_.rowCount()) * row;
    setGeometry((area.width() - width) / 2, std::min(60, area.height() / 10), width, std::min(area.height() * 4 / 5, wanted));
}

void SearchPopup::search() {
    searching_.stop();
    stepped_ = false;
    model_.search(line_->text());
    searching_.start();
}

void SearchPopup::showCount() {
    const auto listed = static_cast<std::size_t>(model_.rowCount());
    const QString keys = tr("t: tasks   n: nodes   > commands   @ time");
    const QString found =
        listed == 0 ? tr("No results.") : tr("%1 of %2").arg(countText(listed), countText(model_.matches()));
    count_->setText(found + QStringLiteral("   ·   ") + keys);
    place();
}

void SearchPopup::step(int rows) {
    if (model_.rowCount() == 0) return;
    stepped_ = true;
    list_->setCurrentIndex(model_.index(std::clamp(list_->currentIndex().row() + rows, 0, model_.rowCount() - 1), 0));
}

void SearchPopup::choose(const QModelIndex& index) {
    if (!index.isValid()) return;
    const Found found = model_.found(index.row());
    // What is chosen acts on the window as it was before, and may outlive this.
    const Function<void()> run = found.kind == FoundKind::command ? model_.command(found).run : nullptr;
    close();
    if (before_) before_->setFocus(Qt::OtherFocusReason);
    switch (found.kind) {
        case FoundKind::moment:
            emit momentChosen(model_.moment());
            break;
        case FoundKind::command:
            run();
            break;
        case FoundKind::node:
            emit nodeChosen(NodeId(found.index));
            break;
        case FoundKind::task:
            emit taskChosen(TaskId(found.index));
            break;
        case FoundKind::manual:
            ManualViewer::showTopic(parentWidget(), model_.section(found).address);
            break;
    }
}

bool SearchPopup::eventFilter(QObject* object, QEvent* event) {
    if (object == parentWidget() && event->type() == QEvent::Resize) place();
    if (object != line_) return false;
    if (event->type() == QEvent::FocusOut && static_cast<QFocusEvent*>(event)->reason() != Qt::PopupFocusReason) close();
    if (event->type() != QEvent::KeyPress) return false;
    switch (static_cast<QKeyEvent*>(event)->key()) {
        case Qt::Key_Down:
            step(1);
            return true;
        case Qt::Key_Up:
            step(-1);
            return true;
        case Qt::Key_PageDown:
            step(kLines - 1);
            return true;
        case Qt::Key_PageUp:
            step(1 - kLines);
            return true;
        case Qt::Key_Return:
        case Qt::Key_Enter:
            choose(list_->currentIndex());
            return true;
        case Qt::Key_Escape:
            close();
            if (before_) before_->setFocus(Qt::OtherFocusReason);
            return true;
        default:
            return false;
    }
}

}  // namespace loom
