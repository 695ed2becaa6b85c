#include "app/rooms/build/failures_page.h"

#include <algorithm>

#include <QBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSplitter>
#include <QTimer>

#include "app/frame/controls.h"
#include "app/rooms/build/change_list.h"
#include "app/rooms/build/failure_counts.h"
#include "app/rooms/build/failure_picture.h"
#include "app/rooms/build/sentence_list.h"
#include "app/session/studio/studio.h"
#include "app/views/form/scrolled.h"
#include "app/words/text.h"

namespace loom {

namespace {
constexpr std::size_t kFailuresAtOnce = 10;
constexpr int kLongestTypedFailure = 400;  // characters

std::size_t failuresUpTo(const FailurePlan& plan, FailureKind last) {
    std::size_t count = 0;
    for (const FailureKind kind : kFailureKinds) count += kind <= last ? failureCount(plan, kind) : 0;
    return count;
}
}  // namespace

FailuresPage::FailuresPage(Studio* studio, QWidget* parent)
    : BuildPage(studio, parent),
      typed_(new QLineEdit),
      understood_(mutedLabel()),
      count_(headingLabel()),
      stale_(warningLabel(tr("This is the last run that was possible, not the scenario as it stands."))),
      earlier_(linkButton(tr("Previous"))),
      later_(linkButton(tr("Next"))),
      failures_(new SentenceList(studio)),
      recovery_(new SentenceList(studio)),
      picture_(new FailurePicture(studio)),
      counts_(new FailureCounts) {
    QMenu* kinds = makeKindMenu();
    addTool("addFailure", tr("Add a failure"), [this, kinds] { kinds->popup(typed_->mapToGlobal(QPoint())); })->setMenu(kinds);
    addTool("removeFailures", tr("Remove all"), [this] {
        edit(tr("all failures removed"),
             [](ScenarioFile& changed) { changed.failures.stallTimeout = std::exchange(changed.failures, {}).stallTimeout; });
    });
    auto* split = new QSplitter;
    split->setObjectName("failuresSplit");
    split->setChildrenCollapsible(false);
    split->addWidget(makeSentences());
    split->addWidget(makeEffects());
    split->setSizes({4800, 5200});
    split->setFocusProxy(typed_);
    setBody(split);
    for (const SentenceList* list : {failures_, recovery_})
        connect(list, &SentenceList::edited, this,
                [this](const QString& what, const ScenarioChange& change) { edit(what, change); });
    for (const QPushButton* turn : {earlier_, later_})
        connect(turn, &QPushButton::clicked, this, [this, turn] {
            first_ = turn == later_ ? first_ + kFailuresAtOnce : first_ - kFailuresAtOnce;
            showDocument();
        });
}

QWidget* FailuresPage::makeSentences() {
    typed_->setObjectName("typedFailure");
    typed_->setAccessibleName(tr("Say what goes wrong"));
    typed_->setPlaceholderText(tr("a node fails every 3 days, back after 30 min"));
    typed_->setMaxLength(kLongestTypedFailure);
    typed_->setTextMargins(4, 3, 4, 3);
    understood_->setObjectName("understoodFailure");
    understood_->setMinimumWidth(100);
    later_->setObjectName("laterFailures");
    auto* add = new QPushButton(tr("Add"));
    connect(typed_, &QLineEdit::textChanged, this, &FailuresPage::showUnderstood);
    connect(typed_, &QLineEdit::returnPressed, this, &FailuresPage::addTyped);
    connect(add, &QPushButton::clicked, this, &FailuresPage::addTyped);
    auto* line = new QHBoxLayout;
    line->addWidget(typed_, 1);
    line->addWidget(add);
    auto* heading = new QHBoxLayout;
    heading->addWidget(count_, 1);
    heading->addWidget(earlier_);
    heading->addWidget(later_);
    auto* form = new QWidget;
    auto* column = new QVBoxLayout(form);
    column->setContentsMargins(16, 12, 12, 12);
    column->addWidget(headingLabel(tr("Say what goes wrong")));
    column->addLayout(line);
    column->addWidget(understood_);
    column->addSpacing(10);
    column->addLayout(heading);
    column->addWidget(failures_);
    column->addSpacing(10);
    column->addWidget(headingLabel(tr("After a failure")));
    column->addWidget(recovery_);
    column->addWidget(mutedLabel(tr("An attempt that is lost with its node is not counted.")));
    column->addStretch(1);
    scroll_ = squeezable(form);
    scroll_->setFocusPolicy(Qt::NoFocus);
    scroll_->setMinimumWidth(440);
    return scroll_;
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
    for (const FailureKind kind : kFailureKinds) {
        QAction* action = menu->addAction(failureTitle(kind), this, [this, kind] { addTypical(kind); });
        connect(menu, &QMenu::aboutToShow, this, [this, action, kind] {
            const ScenarioPtr scenario = scenarioForNames(studio());
            action->setEnabled(scenario && canFail(*scenario, kind));
        });
    }
    return menu;
}

bool FailuresPage::idle() const { return counts_->idle(); }

void FailuresPage::finishRendering() { picture_->finishRendering(); }

void FailuresPage::showDocument() {
    const FailurePlan& plan = file().failures;
    const std::size_t all = failuresUpTo(plan, kFailureKinds.back());
    first_ = all == 0 ? 0 : std::min(first_, all - 1) / kFailuresAtOnce * kFailuresAtOnce;
    std::vector<EditableSentence> sentences;
    std::size_t skip = first_;
    for (const FailureKind kind : kFailureKinds) {
        const std::size_t count = failureCount(plan, kind);
        for (std::size_t i = skip; i < count && sentences.size() < kFailuresAtOnce; ++i)
            sentences.push_back(failureSentence(plan, kind, i));
        skip -= std::min(skip, count);
    }
    const std::size_t last = first_ + sentences.size();
    if (all > kFailuresAtOnce)
        count_->setText(tr("Failures %1 to %2 of %3").arg(countText(first_ + 1), countText(last), countText(all)));
    else
        count_->setText(all == 0 ? tr("No failures are planned") : tr("%n failure(s)", nullptr, static_cast<int>(all)));
    earlier_->setVisible(first_ > 0);
    later_->setVisible(last < all);
    failures_->setSentences(std::move(sentences), file());
    failures_->showProblem();
    recovery_->setSentences(recoverySentences(), file());
}

void FailuresPage::showResult() {
    failures_->showProblem();
    showUnderstood();
    stale_->setVisible(studio().document().problem() && studio().view().run());
    const RunEntry* shown = studio().view().run() ? studio().runs().byRun(studio().view().run()) : nullptr;
    counts_->setRun(shown != nullptr ? shown->run : nullptr, shown != nullptr ? shown->digest : nullptr);
    // This page has no player: it shows the whole run.
    if (shown == nullptr) return;
    studio().playback().setPlaying(false);
    studio().view().setCursor(studio().view().end());
}

Result<TypedFailure> FailuresPage::readTyped() const {
    return readFailureSentence(typed_->text(), scenarioForNames(studio()).get(), file().retry);
}

void FailuresPage::showUnderstood() {
    understood_->setForegroundRole(QPalette::PlaceholderText);
    if (typed_->text().trimmed().isEmpty()) {
        const ScenarioPtr scenario = scenarioForNames(studio());
        const QString node = scenario ? toQString(scenario->platform->node(NodeId(0)).name).left(40) : "n0";
        understood_->setText(
            tr("Or: “%1 crashes at 10 s”, “%1 is 4 times slower for 1 min”, “%1 is cut off from 5 s to 8 s”, “retry 3 times”.")
                .arg(node));
    } else if (const Result<TypedFailure> read = readTyped()) {
        understood_->setText(tr("Enter adds: %1").arg(read->understood.left(kLongestTypedFailure)));
    } else {
        understood_->setText(toQString(read.error().cause));
    }
    typed_->setAccessibleDescription(understood_->text());
}

void FailuresPage::addTyped() {
    if (typed_->text().trimmed().isEmpty()) return typed_->setText(typed_->placeholderText());
    const Result<TypedFailure> read = readTyped();
    if (!read) return understood_->setForegroundRole(QPalette::BrightText);
    edit(typed_->text().simplified(), read->change);
    typed_->setText({});  // clear() would leave a step for Ctrl+Z, which belongs to the document
    if (read->kind) showLast(*read->kind);
}

void FailuresPage::addTypical(FailureKind kind) {
    const ScenarioPtr scenario = scenarioForNames(studio());
    if (!scenario || !canFail(*scenario, kind)) return;
    const double seconds = studio().view().run() ? studio().view().run()->trace->end().seconds() : 0;
    edit(failureTitle(kind),
         [&](ScenarioFile& changed) { addTypicalFailure(changed.failures, kind, *scenario, seconds > 0 ? seconds : 60); });
    if (QWidget* field = showLast(kind)) {
        field->setFocus(Qt::TabFocusReason);
        QTimer::singleShot(0, field, [this, field] { scroll_->ensureWidgetVisible(field); });  // once it is laid out
    }
}

QWidget* FailuresPage::showLast(FailureKind kind) {
    const std::size_t count = failureCount(file().failures, kind);
    if (count == 0) return nullptr;
    first_ = failuresUpTo(file().failures, kind) - 1;
    showDocument();
    return failures_->firstField(failureSentence(file().failures, kind, count - 1).key);
}

}  // namespace loom
