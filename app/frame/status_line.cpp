#include "app/frame/status_line.h"

#include <QEvent>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

// Empty unless one built-in scheduler places all tasks.
QStringList schedulerFact(const Scenario& scenario) {
    if (scenario.system || !scenario.members.empty() || scenario.graph->taskCount() == 0) return {};
    for (const RegistryEntry& entry : schedulerRegistry())
        if (entry.name == scenario.file.scheduler.name)
            return {StatusLine::tr("scheduler %1 (%2)").arg(withSchedulerTitles(entry.name), registryText(entry.description))};
    return {};
}

}  // namespace

StatusLine::StatusLine(Studio* studio, QWidget* parent)
    : QStatusBar(parent),
      studio_(studio),
      facts_(mutedLabel()),
      notice_(mutedLabel()),
      progress_(new QProgressBar),
      cancel_(linkButton(tr("Cancel"))),
      details_(linkButton(tr("Details"))) {
    setSizeGripEnabled(false);
    facts_->setObjectName("statusText");
    facts_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    notice_->setObjectName("hiddenNotice");
    for (QLabel* label : {facts_, notice_}) {
        label->setWordWrap(false);
        label->setContentsMargins(8, 0, 8, 0);
        label->setMinimumSize(1, cancel_->sizeHint().height());
    }
    progress_->setObjectName("progress");
    progress_->setAccessibleName(tr("Progress"));
    progress_->setTextVisible(false);
    progress_->setFixedSize(120, 10);
    cancel_->setObjectName("cancelButton");
    details_->setObjectName("statusDetails");
    details_->setToolTip(tr("Show the random seed, the number of events and the speed of the simulator"));
    details_->setCheckable(true);
    details_->setFocusPolicy(Qt::TabFocus);
    facts_->installEventFilter(this);
    addPermanentWidget(facts_, 1);
    addPermanentWidget(notice_);
    addPermanentWidget(progress_);
    addPermanentWidget(cancel_);
    addPermanentWidget(details_);

    connect(cancel_, &QPushButton::clicked, &studio->engine(), &Engine::cancel);
    connect(&studio->engine(), &Engine::busyChanged, this, &StatusLine::refresh);
    connect(&studio->document(), &Document::modifiedChanged, this, &StatusLine::refresh);
    connect(details_, &QPushButton::toggled, this, &StatusLine::refresh);
    pause_.setSingleShot(true);
    pause_.setInterval(100);
    connect(&pause_, &QTimer::timeout, this, &StatusLine::refresh);
    const auto soon = [this] {
        if (!pause_.isActive()) pause_.start();
    };
    connect(studio, &Studio::answersChanged, this, soon);
    connect(&studio->view(), &ViewState::cursorChanged, this, soon);
    connect(&studio->document(), &Document::pathChanged, this, soon);
    for (const ScriptFile* script : {&studio->script(), &studio->programScript()}) {
        connect(script, &ScriptFile::modifiedChanged, this, soon);
        connect(script, &ScriptFile::pathChanged, this, soon);
    }
    refresh();
}

bool StatusLine::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) refresh();
    return QStatusBar::eventFilter(watched, event);
}

void StatusLine::setSubject(const QString& subject) {
    subject_ = subject;
    refresh();
}

void StatusLine::setNotice(const QString& notice) {
    notice_->setText(notice);
    notice_->setToolTip(plainTip(notice));
}

// The facts are ordered by importance, because the last ones are dropped first.
QStringList StatusLine::facts() const {
    if (!subject_.isEmpty()) return {subject_};
    const Document& document = studio_->document();
    if (document.empty()) return {studio_->engine().busy() ? tr("Loading …") : tr("Ready")};
    const QString origin = studio_->cameOfARun() ? tr("saved run") : tr("unchanged");
    QStringList parts{document.title()};
    const bool scriptUnsaved = studio_->script().modified() || studio_->programScript().modified();
    if (document.modified())
        parts << tr("not saved");
    else if (!scriptUnsaved)
        parts << (document.path().isEmpty() && studio_->programScript().path().isEmpty() ? origin : tr("saved"));
    if (scriptUnsaved) parts << tr("script not saved");
    const ViewState& view = studio_->view();
    if (!details_->isChecked()) return view.run() ? parts + schedulerFact(*view.run()->scenario) : parts;
    parts << tr("random seed %1").arg(document.model().file->seed);
    if (view.replay() == nullptr) return parts;
    const std::size_t events = view.run()->trace->size();
    parts << tr("event %1 of %2").arg(countText(view.replay()->position()), countText(events));
    const RunEntry* entry = studio_->runs().byRun(view.run());
    if (entry != nullptr && entry->run->world == WorldKind::simulated && entry->run->wallSeconds > 0)
        parts << tr("simulated at %1 events per second")
                     .arg(quantityText(static_cast<double>(events) / entry->run->wallSeconds, Dimension::number));
    return parts;
}

void StatusLine::refresh() {
    // A fact that does not fit is left out whole.
    QString line;
    for (const QString& fact : facts()) {
        const QString longer = line.isEmpty() ? fact : line + QStringLiteral("  ·  ") + fact;
        if (facts_->fontMetrics().horizontalAdvance(longer) <= facts_->contentsRect().width()) line = longer;
    }
    facts_->setText(line);

    const bool busy = studio_->engine().busy();
    const auto [done, total] = studio_->engine().progress();
    progress_->setVisible(busy);
    cancel_->setVisible(busy);
    details_->setVisible(subject_.isEmpty() && !studio_->document().empty());
    if (busy) pause_.start();
    progress_->setValue(total > 0 ? static_cast<int>(100 * done / total) : 0);
}

}  // namespace loom
