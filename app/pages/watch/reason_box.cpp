#include "app/pages/watch/reason_box.h"

#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include "app/features/lessons/course/catalogue/catalogue.h"
#include "app/frame/controls.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/change_explainer.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"

namespace loom {

QWidget* withReasonAbove(QWidget* inspector, WatchPage& page, QObject* listener) {
    QLabel* sentence = headingLabel();
    sentence->setObjectName("changeReason");
    sentence->setMinimumWidth(1);
    QPushButton* lesson = linkButton(WatchPage::tr("Lesson 1 explains rounds"));
    lesson->setObjectName("reasonLesson");
    auto* box = new QWidget;
    auto* lines = new QVBoxLayout(box);
    lines->setContentsMargins(12, 10, 8, 0);
    lines->addWidget(sentence);
    lines->addWidget(lesson);
    auto* whole = new QWidget;
    auto* column = new QVBoxLayout(whole);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(box);
    column->addWidget(inspector, 1);
    QObject::connect(lesson, &QPushButton::clicked, listener, [&page] {
        if (const Result<std::string> path = findLesson("1", windowLanguage() == Language::chinese ? "zh" : "en"))
            emit page.openRequested({toQString(*path)});
    });
    QObject::connect(&page, &WatchPage::sentenceShown, listener, [&page, box, sentence, lesson] {
        const bool wasAsked = page.sideColumn().hasInspectorButton && !page.sceneHasOwnSentence();
        const ChangeReason reason = wasAsked ? page.studio().part<ChangeExplainer>().reason() : ChangeReason();
        sentence->setText(messageText(reason.sentence));
        lesson->setVisible(reason.isAboutRounds);
        box->setVisible(!reason.sentence.empty());
    });
    return whole;
}

}  // namespace loom
