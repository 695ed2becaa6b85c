// A heading over a grid of cards: as many columns as fit, and the first row until all are asked for.
#pragma once

#include <QList>
#include <QWidget>

#include "core/base/function.h"

class QGridLayout;
class QPushButton;

namespace loom {

class Card;

class CardSection : public QWidget {
    Q_OBJECT

public:
    struct Labels {
        QString title{}, subtitle{}, showAll{};
    };
    // The link calls `showAll`; without one it unfolds the other rows.
    explicit CardSection(const Labels& labels, const Function<void()>& showAll = {});

    // Takes ownership of the cards and deletes the previous ones.
    void setCards(const QList<Card*>& cards);

signals:
    void unfolded();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void arrange();

    QList<Card*> cards_;
    bool unfolds_;
    int columns_ = 0;
    bool all_ = false;
    QGridLayout* grid_;
    QPushButton* showAll_;
};

}  // namespace loom
