#include "app/views/inspector/rule_section.h"

#include <algorithm>
#include <utility>

#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/job_traits.h"
#include "app/text/run_messages.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/systems/system_reasons.h"

namespace loom {

RuleSection::RuleSection(Studio* studio, QWidget* parent)
    : QLabel(parent), studio_(studio), job_([this](Decisions decisions) {
          found_ = std::move(decisions);
          showDecisions();
      }) {
    setObjectName(QStringLiteral("systemReasons"));
    setTextFormat(Qt::RichText);
    setWordWrap(true);
    setMinimumWidth(1);
    setTextInteractionFlags(Qt::TextBrowserInteraction);
    connect(this, &QLabel::linkActivated, this, [this](const QString& nanoseconds) {
        studio_->playback().setPlaying(false);
        studio_->view().setCursor(Time::fromNanoseconds(nanoseconds.toLongLong()));
    });
}

RuleSection::Decisions RuleSection::find(const Asked& asked) {
    const Trace& trace = *asked.run->trace;
    if (asked.about.task().valid()) return {asked, rulesAbout(*asked.run->scenario->system, trace, asked.about.task())};
    Decisions decisions{asked};
    for (std::size_t i = 0; i < asked.records; ++i) {
        const Record& record = trace[i];
        if (record.kind == RecordKind::ruleApplied && record.subject == Record::kNone &&
            (asked.about.empty() || record.node() == asked.about.node()))
            decisions.indices.push_back(i);
    }
    return decisions;
}

void RuleSection::refresh() {
    const ViewState& view = studio_->view();
    const Selection& about = view.selection();
    const bool applies =
        view.run() && view.run()->scenario->system && (about.empty() || about.task().valid() || about.node().valid());
    const Asked wanted = applies ? Asked{view.run(), about, view.run()->trace->size()} : Asked();
    if (wanted.run != asked_.run || wanted.about != asked_.about) found_ = {};
    if (std::exchange(asked_, wanted) != wanted && applies)
        job_.request([wanted](const Progress*) { return find(wanted); }, false);
    showDecisions();
}

void RuleSection::showDecisions() {
    constexpr std::size_t kMaxDecisions = 12;
    const bool isKnown = asked_.run && found_.asked.run == asked_.run && found_.asked.about == asked_.about;
    setVisible(isKnown && (asked_.about.task().valid() || !found_.indices.empty()));
    if (!isKnown) return;
    const Run& run = *asked_.run;
    const std::vector<std::size_t>& all = found_.indices;
    const auto timeOf = [&](std::size_t index) { return (*run.trace)[index].time; };
    const auto passed = static_cast<std::size_t>(ranges::upper_bound(all, studio_->view().cursor(), {}, timeOf) - all.begin());
    const std::size_t count = std::min(all.size(), kMaxDecisions);
    const std::size_t first = std::min(passed - std::min(passed, kMaxDecisions / 2), all.size() - count);
    QString title =
        asked_.about.task().valid() ? tr("Why?") : tr("What %1 decided").arg(toQString(run.scenario->file.system->name));
    if (count < all.size())
        title = tr("%1 (%2 to %3 of %4)").arg(title, countText(first + 1), countText(first + count), countText(all.size()));
    QString html = QStringLiteral("<b>%1</b> ").arg(title.toHtmlEscaped());
    if (all.empty()) html += jobTraitsOf(*run.scenario).noDecision().toHtmlEscaped();
    const ThemeColors& colors = Theme::instance().colors();
    for (std::size_t i = first; i < first + count; ++i)
        html += QStringLiteral(
                    "<p style='margin:5px 0 0 0;color:%1'><a href='%2' style='color:%3;text-decoration:none'>%4</a>&nbsp; %5</p>")
                    .arg((i < passed ? colors.text : colors.mutedText).name(), QString::number(timeOf(all[i]).nanoseconds()),
                         colors.accent.name(), secondsTextBeside(timeOf(all[i]).seconds(), run.trace->end().seconds()),
                         ruleText(run, all[i]).toHtmlEscaped());
    setText(html);
}

}  // namespace loom
