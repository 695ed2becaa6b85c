#include "app/features/editor/drawing/editor_page.h"

#include <numeric>
#include <utility>

#include <QAction>
#include <QBoxLayout>
#include <QClipboard>
#include <QFileDialog>
#include <QGridLayout>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>

#include "app/features/editor/build/change_list.h"
#include "app/features/editor/drawing/live_spec_editor.h"
#include "app/features/editor/drawing/name_typing.h"
#include "app/features/editor/drawing/property_form.h"
#include "app/features/editor/drawing/property_table.h"
#include "app/features/editor/drawing/scenario_name_form.h"
#include "app/features/editor/drawing/transfer_effect.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr int kLongestRefusal = 300;  // characters; a cause may quote names of any length

QWidget* editorRule(Qt::Orientation orientation) {
    auto* rule = new QWidget;
    rule->setAutoFillBackground(true);
    rule->setBackgroundRole(QPalette::Mid);
    orientation == Qt::Horizontal ? rule->setFixedHeight(1) : rule->setFixedWidth(1);
    return rule;
}

}  // namespace

EditorPage::EditorPage(Studio* studio, const EditorSetup& setup)
    : BuildPage(studio),
      plainTool_(setup.tools[1].key),
      palette_(new ToolPalette(setup.tools, setup.starts, setup.hint)),
      canvas_(new DiagramCanvas),
      tables_{new PropertyTable(false)},
      form_(new PropertyForm),
      effect_(new TransferEffect),
      remark_(warningLabel()),
      totalsTitle_(headingLabel()),
      emptyText_(plainLabel()),
      empty_(new QWidget),
      names_(new ScenarioNameForm(&studio->document())),
      totals_(new QGridLayout),
      buttons_(new QHBoxLayout),
      naming_(new NameTyping(canvas_,
                             [this] {
                                 while (queue_.editing()) queue_.waitForOne();
                                 form_->focusFirst();
                             })),
      queue_(studio, setup.makeDraft, setup.blank) {
    addView(setup.drawingKey, canvas_);
    tables_.front()->setObjectName(setup.tableKey);
    auto* middle = new QSplitter(Qt::Vertical);
    middle->setObjectName(setup.drawingKey + "-split");
    middle->setChildrenCollapsible(false);
    middle->addWidget(canvas_);
    middle->addWidget(addFoldingView(setup.tableKey, tables_.front()));
    middle->widget(1)->setContentsMargins(8, 0, 8, 0);
    middle->setSizes({5400, 2500});
    if (!setup.connectionsKey.isEmpty()) {
        tables_.push_back(new PropertyTable(true));
        addPanel(setup.connectionsKey, [this] { return tables_.back(); });
        tables_.back()->setObjectName(setup.connectionsKey);
        tables_.back()->setParent(this);  // until the panel is opened
        tables_.back()->hide();
    }
    QScrollArea *left = squeezable(palette_), *right = squeezable(makeSide(setup));
    auto* body = new QWidget;
    auto* row = new QHBoxLayout(body);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    for (QWidget* part : QWidgetList{left, editorRule(Qt::Vertical), middle, editorRule(Qt::Vertical), right}) {
        part->setFocusPolicy(Qt::NoFocus);
        row->addWidget(part);
    }
    setBody(body);
    const auto fitWidths = [this, left, right] {
        palette_->setCompact(compact());
        left->setVerticalScrollBarPolicy(compact() ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
        left->setFixedWidth(compact() ? 52 : qRound(172 * diagramUnit(font())));
        right->setFixedWidth(qRound((compact() ? 300 : 352) * diagramUnit(font())));
    };
    fitWidths();
    makeEmptyState(setup);
    addCommands(setup);
    connectCanvas(setup);
    connect(this, &Page::compactChanged, this, fitWidths);
    connect(palette_, &ToolPalette::toolChanged, this, [this] { canvas_->setMode(palette_->tool().mode); });
    connect(palette_, &ToolPalette::toolTaken, canvas_, qOverload<>(&QWidget::setFocus));
    connect(palette_, &ToolPalette::startChosen, this, &EditorPage::startFrom);
    connect(names_, &ScenarioNameForm::edited, this,
            [this](const QString& what, const ScenarioNameForm::Change& change) { edit(what, change); });
    connect(form_, &PropertyForm::edited, this, &EditorPage::setValue);
    for (PropertyTable* table : tables_) connectTable(table);
    connect(&queue_, &EditQueue::takesLong, this,
            [this] { setNotice(queue_.editing() ? tr("Applying the change…") : tr("Drawing…")); });
    connect(&queue_, &EditQueue::delivered, this, &EditorPage::showOutcome);
    // Undo shows a known run before the history says which change is the last.
    connect(&studio->document(), &Document::historyChanged, this, [this] {
        if (isVisible()) showResult();
    });
}

// A field that loses the focus commits, and by then the queue is gone.
EditorPage::~EditorPage() {
    form_->disconnect(this);
    for (PropertyTable* table : tables_) table->disconnect(this);
    names_->disconnect(this);
}

QWidget* EditorPage::makeSide(const EditorSetup& setup) {
    auto* side = new QWidget;
    auto* column = new QVBoxLayout(side);
    column->setContentsMargins(16, 12, 16, 8);
    column->setSpacing(10);
    remark_->setObjectName("editorRemark");
    remark_->hide();
    auto* changes = new ChangeList(&studio());
    changes->layout()->setContentsMargins(0, 6, 0, 0);
    buttons_->addStretch();
    column->addWidget(names_);
    column->addWidget(form_);
    column->addLayout(buttons_);
    column->addWidget(remark_);
    column->addWidget(editorRule(Qt::Horizontal));
    column->addWidget(effect_);
    totalsTitle_->setContentsMargins(0, 6, 0, 0);
    column->addWidget(totalsTitle_);
    column->addLayout(totals_);
    QWidget* history = addFoldingView(setup.changesKey, changes);
    history->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    history->setMinimumHeight(110);
    column->addWidget(history, 1);
    column->addStretch();
    QLabel* hint = mutedLabel(setup.hint);  // the compact palette has no room for it
    column->addWidget(hint);
    hint->hide();
    const auto offerHint = [this, hint] { hint->setVisible(compact() && canvas_->selection().empty()); };
    connect(this, &Page::compactChanged, hint, offerHint);
    connect(canvas_, &Canvas::twinChanged, hint, offerHint);
    return side;
}

void EditorPage::makeEmptyState(const EditorSetup& setup) {
    auto* grid = new QGridLayout(empty_);
    constexpr int kColumns = 5;
    emptyText_->setAlignment(Qt::AlignCenter);
    grid->addWidget(emptyText_, 0, 0, 1, kColumns);
    int cell = kColumns;
    for (const NamedSpec& start : setup.starts) {
        auto* button = new QPushButton(start.title);
        button->setObjectName("first_" + toQString(start.spec.name));
        button->setMinimumHeight(56);
        connect(button, &QPushButton::clicked, this, [this, start] { startFrom(start); });
        grid->addWidget(button, cell / kColumns, cell % kColumns);
        ++cell;
    }
    (new QVBoxLayout(canvas_))->addWidget(empty_, 0, Qt::AlignCenter);
    empty_->hide();
}

QAction* EditorPage::addCommand(const QString& name, const QString& text, const QKeySequence& key,
                                const Function<void()>& action) {
    auto* command = new QAction(text, this);
    command->setObjectName(name);
    command->setShortcut(key);
    command->setShortcutContext(Qt::WidgetShortcut);
    connect(command, &QAction::triggered, this, [this, action] {
        if (draft_) action();
    });
    canvas_->addAction(command);
    return command;
}

void EditorPage::addButton(QAction* action) {
    auto* button = new QPushButton(action->text());
    button->setObjectName(action->objectName() + "Button");
    buttons_->insertWidget(buttons_->count() - 1, button);
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
    connect(action, &QAction::changed, button, [action, button] { button->setVisible(action->isEnabled()); });
    action->setEnabled(false);
}

void EditorPage::addCommands(const EditorSetup& setup) {
    addCommand("addItem", tr("Add: %1").arg(setup.tools[1].title), Qt::Key_N, [this] {
        palette_->reset();
        canvas_->placeByKey();
        naming_->setAwaited(false);
    });
    connect_ = addCommand("connectItems", tr("Connect"), Qt::Key_L, [this] {
        if (selected(false).size() == 2) return connectItems(selected(false), {});
        canvas_->beginConnection();
    });
    rename_ = addCommand("editItems", tr("Edit in the form"), Qt::Key_F2, [this] { form_->focusFirst(); });
    copy_ = addCommand("copyToClipboard", tr("Copy"), Qt::CTRL | Qt::Key_C, [this] { copySelection(); });
    cut_ = addCommand("cutToClipboard", tr("Cut"), Qt::CTRL | Qt::Key_X, [this] {
        copySelection();
        submit({tr("cut %1", "to the clipboard").arg(draft_->titleOf(selected(false))), selected(false), deleting()});
    });
    duplicate_ = addCommand("copyItems", tr("Duplicate"), Qt::CTRL | Qt::Key_D, [this] {
        submit({tr("duplicate %1").arg(draft_->titleOf(selected(false))), selected(false), duplicating()});
    });
    delete_ = addCommand("deleteItems", tr("Delete"), Qt::Key_Delete, [this] {
        submit({tr("delete %1").arg(draft_->titleOf(canvas_->selection())), canvas_->selection(), deleting()});
    });
    addCommand("selectAllItems", tr("Select all"), Qt::CTRL | Qt::Key_A, [this] {
        ItemList all(draft_->tableRows);
        std::iota(all.begin(), all.end(), 0u);
        canvas_->select(std::move(all));
    });
    for (QAction* action : {delete_, duplicate_, connect_}) addButton(action);
}

void EditorPage::copySelection() {
    auto* data = new CopiedPartsData({draft_, draft_->partsOf(selected(false))});
    data->setText(tables_.front()->textOf(selected(false)));
    QGuiApplication::clipboard()->setMimeData(data);
}

void EditorPage::paste(const CopiedParts& copied) {
    submit({tr("paste %1").arg(copied.from->titleOf(copied.from->itemsNamed(copied.parts))), {}, pasting(copied)});
}

void EditorPage::connectTable(PropertyTable* table) {
    table->addActions({copy_, cut_, duplicate_, delete_});
    connect(table, &PropertyTable::edited, this, &EditorPage::setValue);
    connect(table, &PropertyTable::refused, this, &EditorPage::showRefusal);
    connect(table, &PropertyTable::pasted, this,
            [this](const DraftPtr& seen, const DraftEdit& cells) { queue_.submit(cells, seen); });
    connect(table, &PropertyTable::rowsMarked, this, [this](const ItemList& items) {
        canvas_->select(items);
        canvas_->scrollToSelection();
    });
}

void EditorPage::connectCanvas(const EditorSetup& setup) {
    connect(canvas_, &DiagramCanvas::selectionChanged, this, [this] {
        setObjection(draft_->warning);
        showSelection();
    });
    connect(canvas_, &DiagramCanvas::placeRequested, this, &EditorPage::placeWithTool);
    connect(canvas_, &DiagramCanvas::connectRequested, this, [this](std::size_t from, std::size_t to, QPointF at) {
        ItemList ends = canvas_->diagram().boxes[from].items;
        if (to != kNoBox) ends.push_back(canvas_->diagram().boxes[to].items.front());
        connectItems(ends, at);
        naming_->setAwaited(to == kNoBox);
    });
    connect(canvas_, &DiagramCanvas::openRequested, form_, &PropertyForm::focusFirst);
    connect(canvas_, &DiagramCanvas::unfoldRequested, this, [this, key = setup.tableKey] { reveal(key); });
    connect(canvas_, &DiagramCanvas::modeCancelled, palette_, &ToolPalette::reset);
}

void EditorPage::placeWithTool(QPointF at, std::size_t frame) {
    const DrawingTool& tool = palette_->tool();
    place(tool.mode == DiagramCanvas::Mode::place ? tool.key : plainTool_, at,
          frame != kNoBox ? canvas_->diagram().boxes[frame].items : ItemList());
    palette_->reset();
    naming_->setAwaited(true);
}

ItemList EditorPage::selected(bool connections) const {
    ItemList items = canvas_->selection();
    ranges::erase_if(items, [&](std::uint32_t item) { return draft_->items[item].isConnection() != connections; });
    return items;
}

void EditorPage::setValue(const DraftPtr& seen, const DraftProperty& property, const ItemList& items, const QVariant& value) {
    ItemList subjects = items;
    ranges::erase_if(subjects, [&](std::uint32_t item) { return !property.get(seen->items[item]).isValid(); });
    const QString text = shortName(property.textOf(value).toStdString());
    const QString label = property.title.left(1).toLower() + property.title.mid(1);
    const QString what = property.unique ? tr("rename %1 to %2").arg(seen->titleOf(subjects), text)
                                         : tr("%1: %2 %3").arg(seen->titleOf(subjects), label, text);
    const auto change = [set = property.set, value](ScenarioFile& edited, const Draft&, const NamedParts& parts) {
        return set(edited, parts, value);
    };
    queue_.submit({what, std::move(subjects), change}, seen);
}

void EditorPage::chooseFile(const QString& filters, const Function<void(const QString&)>& use) {
    auto* dialog = new QFileDialog(this, tr("Use a file"), {}, filters);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, use);
    dialog->open();
}

void EditorPage::showDocument() { queue_.refresh(); }

void EditorPage::showResult() {
    const RunEntry* now = studio().simulated();
    if (now == nullptr && studio().engine().busy() && !studio().document().problem()) return;
    const std::vector<DocumentChange> changes = studio().document().changes();
    const RunEntry* before = changes.empty() ? nullptr : studio().runs().byModel(changes.back().before);
    effect_->showRuns(before != nullptr ? before->run : nullptr, now != nullptr ? now->run : nullptr);
}

void EditorPage::showOutcome(const EditOutcome& outcome) {
    if (outcome.draft != draft_) {
        ItemList selection = outcome.made;
        if (selection.empty() && draft_ && draft_->workload == outcome.draft->workload)
            selection = outcome.draft->counterparts(*draft_, canvas_->selection());
        draft_ = outcome.draft;
        canvas_->setDiagram({draft_, &draft_->diagram}, std::move(selection), outcome.changed);
        if (!outcome.made.empty()) canvas_->scrollToSelection();
        for (PropertyTable* table : tables_) table->showDraft(draft_);
        showTotals();
    }
    showSelection();
    setNotice(draft_->diagram.omitted);
    remark_->setText((outcome.remarks + QStringList{draft_->caveat + draft_->whyFixed}).join(u' ').trimmed());
    remark_->setVisible(!remark_->text().isEmpty());
    emptyText_->setText(draft_->problem.isEmpty() ? tr("Start from one of these, or double-click an empty place.")
                                                  : tr("This cannot be drawn: %1").arg(draft_->problem.left(kLongestRefusal)));
    empty_->setVisible(draft_->items.empty());
    if (outcome.refusal.isEmpty())
        setObjection(draft_->warning);
    else
        showRefusal(outcome.refusal);
    if (!queue_.busy()) showSource();
}

void EditorPage::showRefusal(const QString& cause) { setObjection({tr("Nothing was changed."), cause.left(kLongestRefusal)}); }

void EditorPage::showSelection() {
    const ItemList& items = canvas_->selection();
    const std::size_t vertices = selected(false).size();
    names_->setVisible(items.empty());
    form_->showItems(draft_, items);
    for (PropertyTable* table : tables_) table->markItems(items);
    connect_->setEnabled(vertices == items.size() &&
                         (vertices == 2 || (vertices == 1 && draft_->items[items.front()].box != kNoBox)));
    for (QAction* action : {copy_, cut_, duplicate_}) action->setEnabled(vertices > 0);
    delete_->setEnabled(!items.empty());
    rename_->setEnabled(!items.empty());
}

void EditorPage::showTotals() {
    totalsTitle_->setText(draft_->diagram.title);
    while (totals_->count() > 0) delete totals_->itemAt(0)->widget();
    int row = 0;
    for (const auto& [name, value] : draft_->totals) {
        QLabel* number = plainLabel(value);
        number->setWordWrap(false);
        totals_->addWidget(mutedLabel(name), row, 0);
        totals_->addWidget(number, row++, 1, Qt::AlignRight);
    }
    totals_->setColumnStretch(0, 1);
}

void EditorPage::flushParameters() {
    for (LiveSpecEditor* editor : findChildren<LiveSpecEditor*>()) editor->flush();
}

bool EditorPage::applyEdits() {
    bool applied = BuildPage::applyEdits() && ranges::all_of(tables_, &PropertyTable::commitCell);
    flushParameters();
    const QObject listener;
    connect(&queue_, &EditQueue::delivered, &listener,
            [&](const EditOutcome& outcome) { applied = applied && outcome.refusal.isEmpty(); });
    while (queue_.editing()) queue_.waitForOne();
    return applied;
}

// Undo means the edit that is still being applied, not the one before it.
bool EditorPage::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->matches(QKeySequence::Undo))
        while (queue_.editing()) queue_.waitForOne();
    return BuildPage::event(event);
}

bool EditorPage::idle() const {
    return !queue_.busy() && !effect_->busy() && ranges::none_of(findChildren<LiveSpecEditor*>(), &LiveSpecEditor::pending);
}

void EditorPage::finishRendering() {
    queue_.refresh();
    while (queue_.busy()) queue_.waitForOne();
    effect_->wait();
}

}  // namespace loom
