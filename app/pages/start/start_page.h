// Where to begin: a door for each use and the user's own files, and behind a click the gallery of lessons and examples.
#pragma once

#include <deque>
#include <memory>
#include <vector>

#include <QPointer>

#include "app/frame/page.h"
#include "app/pages/start/card.h"
#include "app/views/canvas/latest_job.h"
#include "core/base/result.h"

class QBoxLayout;
class QPushButton;

namespace loom {

class CardSection;
struct DoorInfo;
struct ExampleCard;
struct QuestionInfo;

class StartPage : public Page {
    Q_OBJECT

public:
    explicit StartPage(Studio* studio, QWidget* parent = nullptr);

    [[nodiscard]] bool idle() const override { return !gallery_->isVisible() || waiting_.empty(); }
    // The key "gallery" shows that, and any other the doors.
    void reveal(const QString& key) override;

    // The rest is for Feature::extendStart.
    using Page::studio;
    // The page takes ownership.
    void addSection(CardSection* section);
    // Calls `make` on another thread, while the gallery is visible.
    void requestMiniature(Card* card, const Function<std::shared_ptr<Miniature>(const Progress&)>& make);

signals:
    // The gallery has come into view.
    void shown();

protected:
    void showEvent(QShowEvent* event) override;

private:
    struct CardRun {
        std::shared_ptr<Miniature> miniature{};
        Error error{};  // why an example has no miniature
        bool example = false;
    };
    struct WaitingCard {
        QPointer<Card> card{};
        LatestJob<CardRun>::Work work{};
    };
    QWidget* makeFront();
    QWidget* makeDoor(const DoorInfo& door);
    QWidget* makeGallery();
    QPushButton* makeQuestion(const QuestionInfo& question, bool isMain);
    // In `showAll`, %1 is the number of cards.
    CardSection* makeSection(const std::vector<ExampleCard>& examples, const QString& title, const QString& subtitle,
                             const QString& showAll);
    void startCards();
    void runNextCard();
    void takeRun(const CardRun& result);

    QWidget *front_ = nullptr, *gallery_ = nullptr;  // one of them is hidden
    QAction* switch_ = nullptr;
    QBoxLayout* sections_ = nullptr;
    QString chosenExample_;            // the folder of the example that is being opened
    std::deque<WaitingCard> waiting_;  // cards without a miniature yet; the job works on the first
    LatestJob<CardRun> job_;
};

}  // namespace loom
