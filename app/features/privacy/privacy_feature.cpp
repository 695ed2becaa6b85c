// The panel with a run's privacy rules, the checker's verdict and what the rules cost.
#include <QTextBrowser>

#include "app/features/privacy/restricted_bars.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/canvas/latest_job.h"
#include "core/features/privacy/privacy_section.h"
#include "core/features/privacy/residency.h"
#include "core/io/report/write_html.h"

namespace loom {

namespace {

// Empty until a run with rules has ended.
QString privacyPageOf(const RunPtr& run, Language language) {
    if (!run || run->scenario->part<Residency>() == nullptr || run->trace->empty()) return {};
    if ((*run->trace)[run->trace->size() - 1].kind != RecordKind::runEnd) return {};
    const RunMeasures measures(*run);
    return toQString(writeHtml(privacySection({measures, ReportAudience::page}), language));
}

class PrivacyPanel : public QTextBrowser {
public:
    explicit PrivacyPanel(ViewState& state) : state_(state), reader_([this](const QString& page) { setHtml(page); }) {
        setObjectName(QStringLiteral("privacyPanel"));
        setAccessibleName(messageText(Message("Privacy")));
        document()->setDefaultStyleSheet(QStringLiteral("p { margin: 2px 0 } td, th { padding-right: 16px }"));
        for (const auto signal : {&ViewState::runChanged, &ViewState::runGrew}) connect(&state, signal, this, [this] { read(); });
        ViewHooks::attach(this, {.isBusy = [this] { return reader_.busy(); }, .finish = [this] { reader_.wait(); }});
        read();
    }

private:
    void read() {
        reader_.request(
            [run = state_.run(), language = windowLanguage()](const Progress*) { return privacyPageOf(run, language); }, true);
    }

    ViewState& state_;
    LatestJob<QString> reader_;
};

}  // namespace

Feature privacyFeature() {
    Feature feature;
    feature.makeAttemptStyle = makeRestrictedBars;
    feature.addParts("watch", {{.key = "privacy",
                                .english = QT_TRANSLATE_NOOP("Views", "Privacy"),
                                .slot = ViewSlot::fold,
                                .make = [](Studio& studio) -> QWidget* { return new PrivacyPanel(studio.view()); },
                                .manual = "explanations/privacy.md"}});
    return feature;
}

}  // namespace loom
