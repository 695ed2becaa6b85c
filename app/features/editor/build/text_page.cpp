#include "app/features/editor/build/text_page.h"

#include <algorithm>

#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QSplitter>
#include <QTextBlock>

#include "app/features/editor/build/change_list.h"
#include "app/features/editor/script/json_edit.h"
#include "app/frame/controls.h"
#include "app/session/document/scenario_numbers.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/scenario/editing/unfinished.h"

namespace loom {

namespace {
constexpr int kTypingPause = 500;  // ms
}  // namespace

TextPage::TextPage(Studio* studio, QWidget* parent)
    : BuildPage(studio, parent),
      edit_(new JsonEdit),
      note_(mutedLabel()),
      goThere_(addSentenceAction("goToMistake", tr("Go there"), [this] { edit_->goToPosition(wrong_.begin); })),
      applyAnyway_(addSentenceAction("applyText", tr("Apply anyway"), [this] { applyEdits(); })),
      discard_(addSentenceAction("discardText", tr("Discard what I typed"), [this] { discard(); })),
      listing_([this](const ScenarioListing& listing) { takeListing(listing); }),
      checking_([this](const Verdict& verdict) { takeVerdict(verdict); }) {
    for (QAction* action : {goThere_, applyAnyway_, discard_}) action->setVisible(false);
    auto* find = new QLineEdit;
    find->setObjectName("findInText");
    addToolField(tr("Find"), find);
    connect(find, &QLineEdit::returnPressed, this, [this, find] {
        if (edit_->find(find->text())) return;
        const QTextCursor first = edit_->document()->find(find->text());
        if (first.isNull()) return emit message(tr("“%1” is not in the text.").arg(find->text()));
        edit_->setTextCursor(first);
    });
    addTool("makeSlider", tr("Make a slider"), [this] { makeSlider(pathAtPosition(seen_, edit_->textCursor().position())); });
    setBody(makeBody());
    pause_.setSingleShot(true);
    pause_.setInterval(kTypingPause);
    connect(&pause_, &QTimer::timeout, this, &TextPage::check);
    connect(edit_, &JsonEdit::textChanged, this, &TextPage::textEdited);
    connect(edit_, &JsonEdit::customContextMenuRequested, this, &TextPage::showMenu);
    connect(edit_, &JsonEdit::pasteTooLong, this,
            [this] { emit message(tr("That is too long for this editor. Save it as a file and open it.")); });
}

QWidget* TextPage::makeBody() {
    edit_->setObjectName("scenarioText");
    edit_->setAccessibleName(tr("The scenario as JSON"));
    edit_->setContextMenuPolicy(Qt::CustomContextMenu);
    edit_->setReadOnly(true);  // until there is a text
    note_->setObjectName("textNote");
    note_->setMargin(6);
    auto* text = new QWidget;
    auto* column = new QVBoxLayout(text);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(edit_, 1);
    column->addWidget(note_);
    auto* split = new QSplitter;
    split->setObjectName("textSplit");
    split->setChildrenCollapsible(false);
    split->addWidget(text);
    split->addWidget(addFoldingView("text-changes", new ChangeList(&studio())));
    split->setSizes({7800, 2200});
    split->setFocusProxy(edit_);
    return split;
}

FilePtr TextPage::current() const { return studio().document().empty() ? Document::blank() : studio().document().effective(); }

void TextPage::setText(const QString& text) {
    seen_ = text;
    edit_->replaceText(text);
    edit_->setReadOnly(clean_.cut);
}

void TextPage::showDocument() {
    if (const std::optional<TypedScenario>& typed = studio().document().typed()) {
        if (typed->base != clean_.file) clean_ = {typed->base};
        if (typed->text != seen_ || edit_->isReadOnly()) setText(typed->text);
        check();
    } else if (clean_.file != current() || clean_.text.isNull() || clean_.text != seen_) {
        listing_.request([shown = current()](const Progress*) { return listScenario(shown); }, true);
    }
    showResult();
}

void TextPage::takeListing(const ScenarioListing& listing) {
    if (studio().document().typed() || listing.file != current()) return;
    clean_ = listing;
    setText(listing.text);
    showResult();
}

void TextPage::showResult() {
    const Document& document = studio().document();
    if (document.typed() && clean_.file != current() && *clean_.file != *current())
        note_->setText(
            tr("The scenario was changed elsewhere since you began to type. Both changes are kept; where they touch the same "
               "part, this text wins."));
    else if (clean_.cut)
        note_->setText(tr("This scenario is too long to edit as text; this is its beginning. The other pages can edit it."));
    else if (clean_.abridged)
        note_->setText(tr("“not-shown” stands for a long list of tasks or nodes. It stays part of the scenario."));
    else
        note_->setText(
            tr("Valid text is applied as you type. Right-click a number to make it a slider. Ctrl+Tab leaves the editor."));
    if (document.typed()) return;
    const std::optional<Error> problem = clean_.file == current() ? document.problem() : std::nullopt;
    mark(problem, problem ? spanOfError(seen_, *problem) : TextSpan());
    for (QAction* action : {applyAnyway_, discard_}) action->setVisible(false);
    setObjection({});
}

void TextPage::textEdited() {
    const QString text = edit_->toPlainText();
    if (text == seen_ || !clean_.file) return;
    seen_ = text;
    mark(std::nullopt, {});
    if (studio().document().empty()) studio().adopt(Document::blank(), {});
    if (!clean_.text.isNull() && text == clean_.text) return discard();
    studio().document().setTyped(TypedScenario{text, clean_.file});
    pause_.start();
}

void TextPage::discard() {
    pause_.stop();
    studio().document().setTyped(std::nullopt);
    showDocument();
}

TextPage::Verdict TextPage::judge(const TypedScenario& typed, const FilePtr& current, const ScenarioPtr& like, bool resolve) {
    Verdict verdict{typed, current};
    Result<ScenarioFile> read = readTypedScenario(typed, *current);
    if (!read) {
        verdict.error = read.error();
    } else if (*read == *current) {
        verdict.file = current;
    } else {
        verdict.file = std::make_shared<const ScenarioFile>(std::move(*read));
        if (!resolve || !checkFinished(*verdict.file)) return verdict;
        const Result<ScenarioPtr> resolved = like ? resolveScenario(*verdict.file, *like) : resolveScenario(*verdict.file);
        if (!resolved) verdict.error = resolved.error();
    }
    if (verdict.error) verdict.span = spanOfError(typed.text, *verdict.error);
    return verdict;
}

// If the scenario already cannot run, any parsable text is accepted, because a repair may take several steps.
void TextPage::check() {
    const Document& document = studio().document();
    if (!document.typed()) return;
    checking_.request([typed = *document.typed(), now = current(), like = studio().scenario(),
                       resolve = !document.problem()](const Progress*) { return judge(typed, now, like, resolve); },
                      true);
}

void TextPage::takeVerdict(const Verdict& verdict) {
    Document& document = studio().document();
    if (!document.typed() || document.typed()->text != verdict.typed.text) return;
    if (verdict.current != current()) return check();
    if (verdict.error) {
        applyAnyway_->setVisible(verdict.file != nullptr);
        discard_->setVisible(true);
        return setObjection({tr("This text is not applied yet."), mark(verdict.error, verdict.span)});
    }
    const QString& text = verdict.typed.text;
    const auto line = 1 + std::count(text.begin(), std::ranges::mismatch(text, std::as_const(clean_.text)).in1, '\n');
    const QString what = clean_.text.isNull() ? tr("text") : tr("text, line %1").arg(line);
    // The text stays as it was typed, unless it does not say all that the document now holds.
    if (verdict.typed.base == verdict.current && !clean_.abridged && !clean_.text.isNull()) clean_ = {verdict.file, text};
    pause_.stop();
    edit_->document()->clearUndoRedoStacks();
    document.setTyped(std::nullopt);
    if (verdict.file != verdict.current) studio().edit({verdict.file, {}}, what, -1);
    showDocument();
}

bool TextPage::applyEdits() {
    const std::optional<TypedScenario>& typed = studio().document().typed();
    if (typed && typed->text != seen_) showDocument();
    if (typed) takeVerdict(judge(*typed, current(), nullptr, false));
    return !typed;
}

QString TextPage::mark(const std::optional<Error>& error, TextSpan span) {
    wrong_ = span;
    goThere_->setVisible(error.has_value());
    if (!error) {
        edit_->markWrong(0, {});
        return {};
    }
    const QTextBlock block = edit_->document()->findBlock(span.begin);
    const int line = block.blockNumber() + 1, column = span.begin - block.position() + 1;
    const QString cause = messageText(error->file.empty() ? error->cause : error->message()).left(400);
    edit_->markWrong(line, cause, column, span.end - span.begin);
    return tr("Line %1, column %2: %3").arg(line).arg(column).arg(cause);
}

void TextPage::showMenu(const QPoint& where) {
    QMenu* menu = edit_->createStandardContextMenu(where);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (const std::optional<ScenarioNumber> number =
            findNumber(file(), pathAtPosition(seen_, edit_->cursorForPosition(where).position()))) {
        auto* slider = new QAction(tr("Make a slider of “%1”").arg(number->name.left(80)).replace('&', "&&"), menu);
        connect(slider, &QAction::triggered, this, [this, path = number->path] { makeSlider(path); });
        menu->insertAction(menu->insertSeparator(menu->actions().value(0)), slider);
    }
    menu->popup(edit_->viewport()->mapToGlobal(where));
}

void TextPage::makeSlider(const std::string& path) {
    if (!applyEdits()) return;
    const std::optional<ScenarioNumber> number = findNumber(file(), path);
    if (!number) return emit message(tr("Put the caret on a number first."));
    studio().document().addSlider(number->path);
    emit viewRequested("what-if");
}

}  // namespace loom
