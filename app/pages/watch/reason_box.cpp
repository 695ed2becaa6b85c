#include "app/pages/watch/reason_box.h"

#include <QLabel>
#include <QVBoxLayout>

#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/change_explainer.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/timeline/timeline_view.h"

namespace loom {

QWidget* withReasonAbove(QWidget* inspector, WatchPage& page, QObject* listener) {
    QLabel* sentence = headingLabel();
    sentence->setObjectName("changeReason");
    sentence->setMinimumWidth(1);
    auto* box = new QWidget;
    auto* lines = new QVBoxLayout(box);
    lines->setContentsMargins(12, 10, 8, 0);
    lines->addWidget(sentence);
    QObject::connect(&page, &WatchPage::sentenceShown, listener, [&page, box, sentence] {
        const bool wasAsked = page.sideColumn().hasInspectorButton && !page.sceneHasOwnSentence();
        const ChangeReason reason = page.sceneHasOwnSentence() ? ChangeReason() : page.studio().part<ChangeExplainer>().reason();
        sentence->setText(wasAsked ? messageText(reason.sentence) : QString());
        box->setVisible(wasAsked && !reason.sentence.empty());
        const bool isSaid = wasAsked || page.sentence().detail.contains(messageText(reason.sentence));
        static_cast<TimelineView*>(page.view("timeline"))->canvas()->setCause(isSaid ? reason.cause : GapCause());
    });
    callEach(features(), &Feature::extendReason, page, *box, listener);
    auto* whole = new QWidget;
    auto* column = new QVBoxLayout(whole);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(box);
    column->addWidget(inspector, 1);
    return whole;
}

}  // namespace loom
