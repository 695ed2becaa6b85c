#include "app/pages/start/start_page.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <QAction>
#include <QBoxLayout>
#include <QCoreApplication>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QTimer>

#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/pages/start/card_section.h"
#include "app/pages/start/door_pictures.h"
#include "app/pages/start/example_cards.h"
#include "app/pages/start/own_files.h"
#include "app/session/document/examples.h"
#include "app/session/document/new_scenario.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

void watchImageRecognition(Page& page, Studio& /*studio*/) {
    const QStringList example = exampleFiles().filter("/02-image-recognition/");
    example.isEmpty() ? emit page.viewRequested("watch") : emit page.openRequested(example);
}

std::vector<QuestionInfo> questionsOfDoor(std::string_view door) {
    Listing<QuestionInfo> listing(
        {{"watch", QT_TRANSLATE_NOOP("Views", "Watch a cluster"), "learn", kAtEnd, watchImageRecognition},
         {"answers", QT_TRANSLATE_NOOP("Views", "Does theory match my computer?")}});
    for (const Feature& feature : features())
        for (const QuestionInfo& question : feature.questions) listing.add(question.after, {question});
    std::vector<QuestionInfo> all = listing.ordered([](const QuestionInfo& question) { return question.key; });
    ranges::erase_if(all, [door](const QuestionInfo& question) { return question.door != door; });
    return all;
}

}  // namespace

StartPage::StartPage(Studio* studio, QWidget* parent)
    : Page(studio, parent), job_([this](const CardRun& result) { takeRun(result); }) {
    auto* body = new QWidget;
    auto* both = new QVBoxLayout(body);
    both->setContentsMargins(0, 0, 0, 0);
    both->addWidget(front_ = makeFront());
    both->addWidget(gallery_ = makeGallery());
    setBody(body);
    addView("gallery", gallery_);
    setSentence({tr("What would you like to do?"),
                 tr("Clusterloom shows how work runs on a cluster, why it takes so long, and what would help.")});
    switch_ = addSentenceAction("gallerySwitch", {}, [this] { reveal(gallery_->isHidden() ? "gallery" : ""); });
    StartPage::reveal({});
    const auto unfoldHints = [this, studio] {
        const QString chosen = std::exchange(chosenExample_, {});
        if (!chosen.isEmpty() && !compact() && chosen == exampleOf(studio->document())) emit viewRequested("hints");
    };
    connect(studio, &Studio::opened, this, unfoldHints, Qt::QueuedConnection);  // after the window has changed the tab
}

void StartPage::reveal(const QString& key) {
    const bool showsGallery = key == "gallery";
    (showsGallery ? front_ : gallery_)->hide();
    (showsGallery ? gallery_ : front_)->show();
    switch_->setText(showsGallery ? tr("Back") : tr("Lessons and examples"));
    startCards();
    Page::reveal(key);
}

QWidget* StartPage::makeFront() {
    auto* doors = new QHBoxLayout;
    doors->addWidget(
        makeDoor({"learn", QT_TRANSLATE_NOOP("Views", "Learn and teach"),
                  QT_TRANSLATE_NOOP("Views", "Watch a cluster work, break it, and see what happens."), drawLearningDoor}),
        1);
    for (const Feature& feature : features())
        for (const DoorInfo& door : feature.doors) doors->addWidget(makeDoor(door), 1);
    auto* own = new OwnFiles(&studio());
    connect(own, &OwnFiles::openRequested, this, &Page::openRequested);
    connect(own, &OwnFiles::drawRequested, this, [this] {
        // The cluster is for the user's own work, if that is open.
        const bool isOwn = !studio().document().empty() && exampleOf(studio().document()).isEmpty();
        if (isOwn || studio().openScenario(newScenario())) emit viewRequested("build");
    });
    auto* front = new QWidget;
    auto* column = new QVBoxLayout(front);
    column->addLayout(doors, 2);
    column->addWidget(own, 1);
    QScrollArea* area = squeezable(front);
    area->setFocusPolicy(Qt::NoFocus);
    return area;
}

QWidget* StartPage::makeDoor(const DoorInfo& door) {
    QBoxLayout *buttons = new QHBoxLayout, *links = new QVBoxLayout;
    links->setSpacing(0);
    for (const QuestionInfo& question : questionsOfDoor(door.key)) {
        const bool isMain = buttons->count() == 0;
        (isMain ? buttons : links)->addWidget(makeQuestion(question, isMain), 0, Qt::AlignLeft);
    }
    buttons->addLayout(links, 1);
    buttons->addStrut(3 * fontMetrics().height());  // the pictures of all doors are equally high
    QWidget* picture = drawnIllustration(door.draw);
    picture->setMinimumHeight(100);
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(16, 12, 12, 8);
    column->addWidget(headingLabel(viewText(door.english), 1.6));
    column->addWidget(mutedLabel(viewText(door.hint)));
    column->addWidget(picture, 1);
    column->addLayout(buttons);
    return cardAround(content);
}

QPushButton* StartPage::makeQuestion(const QuestionInfo& question, bool isMain) {
    QPushButton* button = isMain ? new QPushButton(viewText(question.english)) : linkButton(viewText(question.english));
    if (isMain) makePrimary(button);
    button->setObjectName(QLatin1String(question.key) + "Link");
    connect(button, &QPushButton::clicked, this, [this, question] {
        if (question.ask != nullptr) return question.ask(*this, studio());
        emit viewRequested(question.key);
    });
    return button;
}

QWidget* StartPage::makeGallery() {
    auto* offers = new QWidget;
    sections_ = new QVBoxLayout(offers);
    sections_->setContentsMargins(20, 12, 20, 14);
    sections_->setSpacing(16);
    callEach(features(), &Feature::extendStart, *this);
    CardSection* applications =
        makeSection(galleryCards(), tr("Applications"), tr("A question from each field, and a slider that answers it."),
                    tr("All %1 applications ›"));
    applications->setObjectName("gallerySection");
    CardSection* examples = makeSection(exampleCards(), tr("Examples"), tr("Open, play, change anything: you work on a copy."),
                                        tr("All %1 examples ›"));
    examples->setObjectName("exampleSection");
    QScrollArea* area = squeezable(offers);
    for (CardSection* section : {applications, examples}) {
        addSection(section);
        connect(section, &CardSection::unfolded, this, [area, section] {
            // The new rows reach the scroll bar through three levels of layouts.
            for (int level = 0; level < 3; ++level) QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
            area->verticalScrollBar()->setValue(section->y());
        });
    }
    auto* questions = new QHBoxLayout;
    for (const QuestionInfo& question : questionsOfDoor({})) questions->addWidget(makeQuestion(question, false));
    questions->addStretch();
    sections_->addLayout(questions);
    area->setAccessibleName(findView("gallery")->title());
    return area;
}

CardSection* StartPage::makeSection(const std::vector<ExampleCard>& examples, const QString& title, const QString& subtitle,
                                    const QString& showAll) {
    QList<Card*> cards;
    for (const ExampleCard& example : examples) {
        auto* card = new Card(example.title, example.sentence);
        card->setObjectName(exampleName(example.path));
        connect(card, &Card::clicked, this, [this, path = example.path] {
            chosenExample_ = exampleFiles().contains(path) ? exampleName(path) : QString();
            emit openRequested({path});
        });
        const auto work = [example](const Progress* progress) {
            const Result<RunPtr> run = simulateExample(example.path, *progress);
            if (progress->cancelled()) return CardRun{};
            return run ? CardRun{std::make_shared<Miniature>(*run, example.kind), {}, true} : CardRun{nullptr, run.error()};
        };
        waiting_.push_back({card, work});
        cards << card;
    }
    auto* section = new CardSection({title, subtitle, showAll.arg(cards.size())});
    section->setCards(cards);
    return section;
}

void StartPage::addSection(CardSection* section) { sections_->addWidget(section, 1); }

void StartPage::requestMiniature(Card* card, const Function<std::shared_ptr<Miniature>(const Progress&)>& make) {
    waiting_.push_back({card, [make](const Progress* progress) { return CardRun{make(*progress)}; }});
}

void StartPage::showEvent(QShowEvent*) { startCards(); }

void StartPage::startCards() {
    constexpr int kFirstPictureMs = 30;
    if (!gallery_->isVisible()) return;
    emit shown();
    QTimer::singleShot(kFirstPictureMs, this, &StartPage::runNextCard);
}

void StartPage::runNextCard() {
    if (job_.busy()) return;
    ranges::erase_if(waiting_, [](const WaitingCard& each) { return each.card.isNull(); });
    std::stable_partition(waiting_.begin(), waiting_.end(), [](const WaitingCard& each) { return each.card->isVisible(); });
    if (!idle()) job_.request(waiting_.front().work, false);
}

void StartPage::takeRun(const CardRun& result) {
    QString facts = result.example ? factsOfRun(*result.miniature) : withBreakPoints(messageText(result.error.cause));
    if (const QString why = askFeatures(&Feature::explainFailedCard); !result.miniature && !why.isEmpty()) facts = why;
    if (Card* card = waiting_.front().card) card->setRun(result.miniature, facts);
    waiting_.pop_front();
    runNextCard();
}

}  // namespace loom
