#include "app/features/editor/build/failures_page.h"

#include <algorithm>
#include <utility>

#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QTimer>

#include "app/features/editor/build/change_list.h"
#include "app/features/editor/build/failure_counts.h"
#include "app/features/editor/build/failure_picture.h"
#include "app/features/editor/build/failure_sentences.h"
#include "app/features/editor/build/safeguard_sentences.h"
#include "app/features/editor/build/sentence_list.h"
#include "app/features/editor/build/typical_failures.h"
#include "app/features/editor/editor_hooks.h"
#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/function.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/failures/failure_keys_readable.h"
#include "core/scenario/failures/failure_lists.h"

namespace loom {

namespace {
constexpr std::size_t kFailuresAtOnce = 10;
constexpr int kLongestTypedLine = 400;  // characters
}  // namespace

FailuresPage::FailuresPage(Studio* studio, QWidget* parent)
    : BuildPage(studio, parent),
      forms_(new QStackedWidget),
      typed_(new QLineEdit),
      understood_(mutedLabel()),
      count_(headingLabel()),
      stale_(warningLabel(tr("The current scenario cannot run. This is the last version that could."))),
      earlier_(linkButton(tr("Previous"))),
      later_(linkButton(tr("Next"))),
      picture_(new FailurePicture(studio)),
      counts_(new FailureCounts) {
    QMenu* kinds = makeKindMenu();
    addTool("addFailure", tr("Add a failure"), [this, kinds] { kinds->popup(forms_->mapToGlobal(QPoint())); })->setMenu(kinds);
    addTool("removeFailures", tr("Remove all"), [this] {
        edit(tr("all failures removed"), [](ScenarioFile& changed) {
            forEachFailureList([&](const char*, auto list) { (changed.failures.*list).clear(); });
            changed.failures.log.clear();
        });
    });
    auto* split = new QSplitter;
    split->setObjectName("failuresSplit");
    split->setChildrenCollapsible(false);
    split->addWidget(makeForms());
    split->addWidget(makeEffects());
    split->setSizes({4800, 5200});
    split->setFocusProxy(typed_);
    setBody(split);
}

std::string FailuresPage::exampleNode() const {
    const ScenarioPtr scenario = scenarioForNames(studio());
    const std::vector<std::string> names = scenario ? computingNames(*scenario->platform) : std::vector<std::string>();
    return names.empty() ? "n0" : names.front();
}

QWidget* FailuresPage::makeForms() {
    makeFailureForm(addForm("failures", tr("Faults")));
    QBoxLayout* safeguards = addForm("safeguards", tr("Fault tolerance"));
    QLabel* ownMeasures =
        warningLabel(tr("A system has its own retries, speculative execution and checkpoints. Set them as its parameters on the "
                        "Scheduler page; the settings below cannot be used with it."));
    const auto followSystem = [ownMeasures, &document = studio().document()] {
        ownMeasures->setVisible(!document.empty() && document.model().file->system.has_value());
    };
    safeguards->addWidget(ownMeasures);
    connect(&studio().document(), &Document::modelChanged, ownMeasures, followSystem);
    followSystem();
    addSection(safeguards, tr("Retries"), retrySentences);
    addSection(safeguards, tr("Replication and speculative execution"), redundancySentences);
    addSection(safeguards, tr("Checkpoints and lineage"), savingSentences);
    addSection(safeguards, tr("Failure detection and failover"), takeoverSentences);
    addSection(safeguards, tr("Load shedding"), sheddingSentences);
    callEach(typedHooks<EditorHooks, features>(), &EditorHooks::addFailureForm, *this);

    switch_ = new Segments(formTitles_);
    switch_->setObjectName("failureForms");
    connect(switch_, &Segments::chosen, this, &FailuresPage::showForm);
    auto* side = new QWidget;
    auto* whole = new QVBoxLayout(side);
    auto* top = new QHBoxLayout;
    whole->setContentsMargins(0, 0, 0, 0);
    whole->setSpacing(0);
    top->setContentsMargins(16, 10, 12, 0);
    top->addWidget(switch_);
    top->addStretch(1);
    whole->addLayout(top);
    whole->addWidget(forms_, 1);
    side->setMinimumWidth(440);
    return side;
}

QBoxLayout* FailuresPage::addForm(const char* key, const QString& title) {
    auto* form = new QWidget;
    auto* padded = new QVBoxLayout(form);
    auto* column = new QVBoxLayout;
    padded->setContentsMargins(16, 12, 12, 12);
    padded->addLayout(column);
    padded->addStretch(1);
    formKeys_ << key;
    formTitles_ << title;
    QScrollArea* scroll = squeezable(form);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setAccessibleName(title);
    if (forms_->addWidget(scroll) > 0) addView(key, scroll);
    return column;
}

SentenceList* FailuresPage::addSection(QBoxLayout* column, const QString& heading, Sentences sentences) {
    auto* list = new SentenceList(&studio());
    if (!heading.isEmpty()) column->addWidget(headingLabel(heading));
    column->addWidget(list);
    column->addSpacing(10);
    connect(list, &SentenceList::edited, this, &FailuresPage::change);
    sections_.push_back({column->parentWidget(), list, std::move(sentences)});
    return list;
}

void FailuresPage::addTypingLine(QBoxLayout* column, const QString& heading, QLineEdit* line, QLabel* answer,
                                 const Function<void()>& add) {
    line->setAccessibleName(heading);
    line->setMaxLength(kLongestTypedLine);
    line->setTextMargins(4, 3, 4, 3);
    answer->setMinimumWidth(100);
    auto* button = new QPushButton(tr("Add"));
    connect(line, &QLineEdit::returnPressed, this, add);
    connect(button, &QPushButton::clicked, this, add);
    auto* row = new QHBoxLayout;
    row->addWidget(line, 1);
    row->addWidget(button);
    column->addWidget(headingLabel(heading));
    column->addLayout(row);
    column->addWidget(answer);
    column->addSpacing(10);
}

void FailuresPage::makeFailureForm(QBoxLayout* column) {
    typed_->setObjectName("typedFailure");
    typed_->setPlaceholderText(tr("a node fails every 3 days, back after 30 min"));
    understood_->setObjectName("understoodFailure");
    later_->setObjectName("laterFailures");
    addTypingLine(column, tr("Describe a failure"), typed_, understood_, [this] { addTyped(); });
    connect(typed_, &QLineEdit::textChanged, this, &FailuresPage::showUnderstood);
    auto* heading = new QHBoxLayout;
    heading->addWidget(count_, 1);
    for (QPushButton* turn : {earlier_, later_}) {
        heading->addWidget(turn);
        connect(turn, &QPushButton::clicked, this, [this, turn] {
            first_ = turn == later_ ? first_ + kFailuresAtOnce : first_ - kFailuresAtOnce;
            showDocument();
        });
    }
    column->addLayout(heading);
    failures_ = addSection(column, {}, [this](const ScenarioFile&) { return failuresOnShow(); });
    addSection(column, tr("For all failures"),
               [](const ScenarioFile& shown) { return std::vector{failureSettingsSentence(shown)}; });
}

QWidget* FailuresPage::makeEffects() {
    addView("failure-timeline", picture_);
    stale_->setMargin(6);
    auto* foot = new QWidget;
    auto* row = new QHBoxLayout(foot);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(counts_, 1);
    row->addWidget(addFoldingView("failure-changes", new ChangeList(&studio())), 1);
    foot->setMaximumHeight(10 * (fontMetrics().height() + 9));
    auto* effects = new QWidget;
    auto* column = new QVBoxLayout(effects);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(1);
    column->addWidget(stale_);
    column->addWidget(picture_, 2);
    column->addWidget(foot, 1);
    return effects;
}

QMenu* FailuresPage::makeKindMenu() {
    auto* menu = new QMenu(this);
    for (const TypicalFailure& kind : typicalFailures()) {
        if (kind.beginsGroup) menu->addSeparator();
        QAction* action = menu->addAction(kind.title, this, [this, kind] { addTypical(kind); });
        connect(menu, &QMenu::aboutToShow, this, [this, action, kind] {
            const ScenarioPtr scenario = scenarioForNames(studio());
            FailurePlan trial;
            action->setEnabled(scenario && kind.add(trial, *scenario, 1));
        });
    }
    return menu;
}

void FailuresPage::reveal(const QString& key) {
    const auto form = static_cast<int>(formKeys_.indexOf(key));
    if (form > 0) showForm(form);
    // The page itself opens at the form that was left.
    BuildPage::reveal(form == 0 ? formKeys_[forms_->currentIndex()] : key);
}

void FailuresPage::showForm(int index) {
    switch_->setCurrent(index);
    forms_->setCurrentIndex(index);
    showDocument();
}

bool FailuresPage::change(const QString& what, const ScenarioChange& how) {
    Status readable = Done{};
    edit(what, [&](ScenarioFile& changed) {
        how(changed);
        readable = checkFailureKeysReadable(changed);
        if (!readable) changed = file();
    });
    if (readable) return true;
    showDocument();
    for (const Section& section : sections_) section.list->showProblem(readable.error());
    emit message(tr("Not changed: %1").arg(errorText(readable.error())));
    return false;
}

bool FailuresPage::idle() const { return counts_->idle(); }

void FailuresPage::finishRendering() { picture_->finishRendering(); }

std::vector<EditableSentence> FailuresPage::failuresOnShow() {
    const std::size_t all = failureEntryCount(file().failures);
    first_ = all == 0 ? 0 : std::min(first_, all - 1) / kFailuresAtOnce * kFailuresAtOnce;
    const std::size_t last = std::min(all, first_ + kFailuresAtOnce);
    if (all > kFailuresAtOnce)
        count_->setText(tr("Failures %1 to %2 of %3").arg(countText(first_ + 1), countText(last), countText(all)));
    else
        count_->setText(all == 0 ? tr("No failures are planned") : tr("%n failure(s)", nullptr, static_cast<int>(all)));
    earlier_->setVisible(first_ > 0);
    later_->setVisible(last < all);
    return failureSentences(file(), first_, kFailuresAtOnce);
}

void FailuresPage::showDocument() {
    for (const Section& section : sections_) {
        if (!forms_->currentWidget()->isAncestorOf(section.form)) continue;
        section.list->setSentences(section.sentences(file()), file());
        section.list->showProblem();
    }
}

void FailuresPage::showResult() {
    for (const Section& section : sections_) section.list->showProblem();
    showUnderstood();
    stale_->setVisible(studio().document().problem() && studio().view().run());
    const RunEntry* shown = studio().view().run() ? studio().runs().byRun(studio().view().run()) : nullptr;
    counts_->setRun(shown != nullptr ? shown->run : nullptr, shown != nullptr ? shown->digest : nullptr);
    // This page has no player: it shows the whole run.
    if (shown == nullptr) return;
    studio().playback().setPlaying(false);
    studio().view().setCursor(studio().view().end());
}

// Names come from the last scenario that could be resolved, all else from the document.
Result<TypedFailure> FailuresPage::readTyped() const {
    Scenario names;
    if (const ScenarioPtr resolved = scenarioForNames(studio())) {
        names.platform = resolved->platform;
        names.graph = resolved->graph;
        names.population = resolved->population;
        names.recordedBegin = resolved->recordedBegin;
    }
    names.file.failures.domains = file().failures.domains;
    names.file.retry = file().retry;
    names.file.begins = file().begins;
    return readFailureSentence(typed_->text().toStdString(), names);
}

void FailuresPage::showUnderstood() {
    understood_->setForegroundRole(QPalette::PlaceholderText);
    if (typed_->text().trimmed().isEmpty())
        understood_->setText(
            tr("Or: “%1 crashes at 10 s”, “the rack's power at 02:00”, “%1 pauses for 20 s at 5 min”, “a disk fails "
               "every 2 years, Weibull”, “1 % of attempts fail”.")
                .arg(toQString(exampleNode()).left(40)));
    else if (const Result<TypedFailure> read = readTyped())
        understood_->setText(tr("Enter adds: %1").arg(typedFailureText(*read).left(kLongestTypedLine)));
    else
        understood_->setText(messageText(read.error().cause));
    typed_->setAccessibleDescription(understood_->text());
}

void FailuresPage::addTyped() {
    if (typed_->text().trimmed().isEmpty()) return typed_->setText(typed_->placeholderText());
    const Result<TypedFailure> read = readTyped();
    if (!read) return understood_->setForegroundRole(QPalette::BrightText);
    const FailurePlan before = file().failures;
    if (!change(typed_->text().simplified(), [&](ScenarioFile& changed) { read->addTo(changed); })) return;
    typed_->setText({});  // clear() would leave a step for Ctrl+Z, which belongs to the document
    if (read->retry)
        reveal("safeguards");
    else
        showNew(before);
}

void FailuresPage::addTypical(const TypicalFailure& kind) {
    const ScenarioPtr scenario = scenarioForNames(studio());
    const double seconds = studio().view().run() ? studio().view().run()->trace->end().seconds() : 0;
    const FailurePlan before = file().failures;
    FailurePlan after = before;
    if (!scenario || !kind.add(after, *scenario, seconds > 0 ? seconds : 60)) return;
    edit(kind.title, [&](ScenarioFile& changed) { changed.failures = after; });
    if (QWidget* field = showNew(before)) {
        field->setFocus(Qt::TabFocusReason);
        auto* scroll = static_cast<QScrollArea*>(forms_->currentWidget());
        QTimer::singleShot(0, field, [scroll, field] { scroll->ensureWidgetVisible(field); });  // once it is laid out
    }
}

QWidget* FailuresPage::showNew(const FailurePlan& before) {
    first_ = placeOfNewFailure(before, file().failures);
    const std::vector<EditableSentence> added = failureSentences(file(), first_, 1);
    showForm(0);
    return added.empty() ? nullptr : failures_->firstField(added.front().key);
}

}  // namespace loom
