// The pages of the course, and the ways into a lesson.
#include <algorithm>
#include <cassert>
#include <memory>
#include <utility>
#include <vector>

#include <QCommandLineParser>
#include <QLayout>
#include <QPushButton>
#include <QRegularExpression>

#include "app/features/lessons/lesson_hooks.h"
#include "app/features/lessons/page/course_page.h"
#include "app/features/lessons/page/lesson_cards.h"
#include "app/features/lessons/page/lesson_commands.h"
#include "app/features/lessons/page/lesson_page.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/features/panels/charts_panel.h"
#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/pages/start/card_section.h"
#include "app/pages/start/start_page.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/change_explainer.h"
#include "app/text/text.h"
#include "app/views/answers/laws_panel.h"
#include "app/window/main_window.h"

namespace loom {

namespace {

QWidget* makeChartsInLesson(LessonPlayer& player) {
    Studio& studio = player.stage().studio();
    auto* charts = new ChartsPanel(&studio);
    charts->setQueueShown(!studio.view().run()->scenario->graph->releases().empty());
    return charts;
}

// `shown` holds the titles and facts of the present cards, to detect a change.
void showLessonCards(StartPage& page, CardSection& section, QStringList& shown) {
    constexpr std::size_t kMaxCards = 8;
    const LessonProgress& progress = page.studio().part<LessonPlayer>().progress();
    std::vector<LessonCard> lessons;
    QStringList labels;
    for (const CourseEntry& entry : suggestedLessons(shownCourse(), progress)) {
        if (lessons.size() == kMaxCards) break;
        const LessonCard& lesson = lessons.emplace_back(entry, progress);
        labels << lesson.title << lesson.facts;
    }
    if (std::exchange(shown, labels) == labels) return;
    QList<Card*> cards;
    for (const LessonCard& lesson : lessons) {
        auto* card = new Card(lesson.title, lesson.sentence, lesson.action, lesson.conceptName);
        card->addCurtain();
        card->setRun(nullptr, lesson.facts);
        card->setObjectName("lessonCard");
        QObject::connect(card, &Card::clicked, &page, [&page, path = lesson.path] { emit page.openRequested({path}); });
        page.requestMiniature(card, [path = lesson.path](const Progress& watched) { return lessonMiniature(path, watched); });
        cards << card;
    }
    section.setCards(cards);
}

void addLessonSection(StartPage& page) {
    const std::size_t written = suggestedLessons(shownCourse(), page.studio().part<LessonPlayer>().progress()).size();
    auto* section = new CardSection({StartPage::tr("Lessons"), StartPage::tr("Guess first, then watch what happens."),
                                     StartPage::tr("All %1 lessons ›").arg(written)},
                                    [&page] { emit page.viewRequested("course"); });
    page.addSection(section);
    QObject::connect(&page, &StartPage::shown, section,
                     [&page, section, shown = std::make_shared<QStringList>()] { showLessonCards(page, *section, *shown); });
}

void addLessonAboutRounds(WatchPage& page, QWidget& box, QObject* owner) {
    QPushButton* lesson = linkButton(WatchPage::tr("Lesson 1 explains rounds"));
    lesson->setObjectName("reasonLesson");
    box.layout()->addWidget(lesson);
    QObject::connect(lesson, &QPushButton::clicked, owner, [&page] {
        if (const Result<std::string> path = findLesson("1", windowLanguage() == Language::chinese ? "zh" : "en"))
            emit page.openRequested({toQString(*path)});
    });
    QObject::connect(&page, &WatchPage::sentenceShown, owner, [&page, &box, lesson] {
        lesson->setVisible(!box.isHidden() && page.studio().part<ChangeExplainer>().reason().isAboutRounds);
    });
}

// --lesson, or --step with the lesson that was named as a file.
Status openOrderedLesson(MainWindow& window, const QCommandLineParser& parser, const QString& language) {
    auto* lessons = window.findChild<LessonCommands*>();
    assert(lessons != nullptr);
    if (!parser.isSet("lesson") && !lessons->inLesson())
        return parser.isSet("step") ? failure("--step needs a lesson") : Status(Done{});
    if (parser.optionNames().contains("figure")) return failure("--figure needs a scenario; --screenshot pictures a lesson");
    if (!parser.positionalArguments().isEmpty() && parser.isSet("lesson")) return failure("give either --lesson or a file");
    const Result<std::string> path = parser.isSet("lesson")
                                         ? findLesson(parser.value("lesson").toStdString(), language.toStdString())
                                         : window.studio().part<LessonPlayer>().path().toStdString();
    if (!path) return failure("--lesson: %1", {path.error().message()});
    const QRegularExpressionMatch step = QRegularExpression("^([1-9][0-9]{0,5})(?:\\.([1-9]))?$").match(parser.value("step"));
    if (parser.isSet("step") && !step.hasMatch())
        return failure("--step: expected a number such as 3 or 3.2, got '%1'", {parser.value("step").toStdString()});
    const LessonPlace place{step.captured(1).toUInt(), std::max(1u, step.captured(2).toUInt())};
    lessons->open(toQString(*path), step.hasMatch() ? &place : nullptr);
    return Done{};
}

}  // namespace

Feature lessonsFeature() {
    Feature feature;
    feature.addPage(MainTab::start, {.key = "course",
                                     .english = QT_TRANSLATE_NOOP("Views", "All lessons"),
                                     .make = makeWithStudio<CoursePage>,
                                     .needsDocument = false,
                                     .manual = "how-to/give-a-lesson.md"});
    feature.addPage(MainTab::watch,
                    {.key = "lesson",
                     .english = QT_TRANSLATE_NOOP("Views", "Lesson"),
                     .make = makeWithStudio<LessonPage>,
                     .needsDocument = false,
                     .isClosed = [](Studio& studio) { return studio.part<LessonPlayer>().path().isEmpty(); },
                     .isStandalone = true,
                     .manual = "how-to/give-a-lesson.md"},
                    {panelRow("lesson-text", QT_TRANSLATE_NOOP("Views", "Text of the lesson")),
                     panelRow("lesson-runs", QT_TRANSLATE_NOOP("Views", "Runs of the lesson"))});
    feature.of<LessonHooks>().views = {
        {.key = "graph", .sight = LessonSight::fewRuns},
        {.key = "network", .height = 5},
        {.key = "charts", .sight = LessonSight::begun, .height = 5, .make = makeChartsInLesson},
        {.key = "tables"},
        {.key = "log"},
        {.key = "laws",
         .sight = LessonSight::answered,
         .make = [](LessonPlayer& player) -> QWidget* { return new LawsPanel(&player.stage().studio()); }},
        {"inspector", LessonSight::answered, LessonSlot::side},
        {"summary", LessonSight::answered, LessonSlot::side},
        {"what-if", LessonSight::editable, LessonSlot::side},
        {"runs", LessonSight::editable, LessonSlot::side},
    };
    feature.options = {{.names = {"lesson", "step"}, .open = openOrderedLesson}};
    // It comes first, because a lesson may hold a table of any kind.
    feature.addFiles = [](Listing<FeatureFiles>& files) { files.add(kAtFront, {{"lesson", LessonCommands::openFiles}}); };
    feature.extendWindow = [](WindowParts& parts) { new LessonCommands(parts.navigator, parts.opener, parts.remember); };
    feature.questions = {{.key = "course", .english = QT_TRANSLATE_NOOP("Views", "Choose a lesson"), .door = "learn"}};
    feature.extendStart = addLessonSection;
    feature.extendReason = addLessonAboutRounds;
    return feature;
}

}  // namespace loom
