#include "app/pages/start/start_page.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <QBoxLayout>
#include <QCoreApplication>
#include <QFontInfo>
#include <QScrollBar>
#include <QTimer>

#include "app/frame/feature.h"
#include "app/pages/start/card_section.h"
#include "app/pages/start/example_cards.h"
#include "app/pages/start/open_column.h"
#include "app/pages/start/questions.h"
#include "app/session/document/examples.h"
#include "app/session/document/new_scenario.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/ranges.h"

namespace loom {

StartPage::StartPage(Studio* studio, QWidget* parent)
    : Page(studio, parent), job_([this](const CardRun& result) { takeRun(result); }) {
    auto* own = new OpenColumn(studio);
    auto* questions = new Questions;
    auto* offers = new QWidget;
    sections_ = new QVBoxLayout(offers);
    sections_->setContentsMargins(20, 12, 20, 14);
    callEach(features(), &Feature::extendStart, *this);
    CardSection* gallery =
        makeSection(galleryCards(), tr("Applications"), tr("A question from each field, and a slider that answers it."),
                    tr("All %1 applications ›"));
    gallery->setObjectName("gallerySection");
    addSection(gallery);
    CardSection* examples = makeSection(exampleCards(), tr("Examples"), tr("Open, play, change anything: you work on a copy."),
                                        tr("All %1 examples ›"));
    examples->setObjectName("exampleSection");
    examples->hideFirstRow();  // a third row of cards would push the questions off the screen
    sections_->addWidget(examples);
    sections_->addWidget(questions);

    QScrollArea* left = squeezable(own);
    QScrollArea* right = squeezable(offers);
    auto* body = new QWidget;
    auto* row = new QHBoxLayout(body);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(0);
    for (QScrollArea* area : {left, right}) {
        area->setFocusPolicy(Qt::NoFocus);
        row->addWidget(area);
    }
    setBody(body);
    for (const CardSection* section : {gallery, examples})
        connect(section, &CardSection::unfolded, this, [right, section] {
            // The new rows reach the scroll bar through three levels of layouts.
            for (int level = 0; level < 3; ++level) QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
            right->verticalScrollBar()->setValue(section->y());
        });

    const auto adapt = [=, this] {
        left->setFixedWidth(QFontInfo(font()).pixelSize() * (compact() ? 24 : 27));
        sections_->setSpacing(compact() ? 10 : 24);
        own->setCompact(compact());
        questions->setCompact(compact());
    };
    adapt();
    connect(this, &Page::compactChanged, this, adapt);
    connect(own, &OpenColumn::openRequested, this, &Page::openRequested);
    connect(own, &OpenColumn::drawRequested, this, [this, studio] {
        // The cluster is for the user's own work, if that is open.
        const bool isOwn = !studio->document().empty() && exampleOf(studio->document()).isEmpty();
        if (isOwn || studio->openScenario(newScenario())) emit viewRequested("build");
    });
    connect(questions, &Questions::asked, this, [this, studio](const QuestionInfo& question) {
        if (question.ask != nullptr) return question.ask(*this, *studio);
        emit viewRequested(question.key);
    });
    const auto unfoldHints = [this, studio] {
        const QString chosen = std::exchange(chosenExample_, {});
        if (!chosen.isEmpty() && !compact() && chosen == exampleOf(studio->document())) emit viewRequested("hints");
    };
    connect(studio, &Studio::opened, this, unfoldHints, Qt::QueuedConnection);  // after the window has changed the tab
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

void StartPage::showEvent(QShowEvent*) {
    constexpr int kFirstPictureMs = 30;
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
