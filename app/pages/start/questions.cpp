#include "app/pages/start/questions.h"

#include <array>
#include <vector>

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include "app/frame/controls.h"
#include "app/pages/start/tile.h"
#include "app/style/theme.h"

namespace loom {

namespace {

void paintAnswersEmblem(QPainter& painter, const QRectF& area) {
    const ThemeColors& colors = Theme::instance().colors();
    paintEmblemBars(painter, area, {{1, colors.ghost}, {0.5, colors.accent}, {0.75, colors.text}});
}

std::vector<QuestionInfo> allQuestions() {
    Listing<QuestionInfo> listing;
    listing.add(kAtEnd, {{"answers", QT_TRANSLATE_NOOP("Views", "Does theory match my computer?"),
                          QT_TRANSLATE_NOOP("Views", "formula, simulation, real run"), paintAnswersEmblem}});
    for (const Feature& feature : features())
        for (const QuestionInfo& question : feature.questions) listing.add(question.after, {question});
    return listing.ordered([](const QuestionInfo& question) { return question.key; });
}

Tile* questionTile(const QString& question, const QString& hint, const Illustration::Paint& paint) {
    QLabel* ask = headingLabel(Questions::tr("Ask ›"));
    ask->setForegroundRole(QPalette::Link);
    auto* words = new QVBoxLayout;
    words->addWidget(headingLabel(question, 1.15));
    words->addWidget(mutedLabel(hint));
    words->addStretch();
    words->addWidget(ask);
    auto* emblem = new Illustration(paint);
    emblem->setObjectName("emblem");
    emblem->setFixedSize(72, 80);
    auto* tile = new Tile(question);
    tile->setAccessibleDescription(hint);
    auto* row = new QHBoxLayout(tile);
    row->setContentsMargins(16, 20, 18, 20);
    row->addLayout(words, 1);
    row->addWidget(emblem);
    return tile;
}

}  // namespace

void paintEmblemBars(QPainter& painter, const QRectF& area, const QList<std::pair<double, QColor>>& bars) {
    const double pitch = area.height() / static_cast<double>(bars.size());
    double top = 0;
    for (const auto& [length, color] : bars) {
        painter.fillRect(QRectF(0, top, area.width() * length, pitch * 0.72), color);
        top += pitch;
    }
}

Questions::Questions(QWidget* parent) : QWidget(parent), links_(new QWidget), tiles_(new QWidget) {
    QLabel* heading = headingLabel(tr("Answer a question"), 1.3);
    heading->setWordWrap(false);
    heading_ = heading;
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* links = new QHBoxLayout(links_);
    const std::array linkRows{new QHBoxLayout, new QHBoxLayout};  // one below the other in a narrow window
    for (QHBoxLayout* row : linkRows) links->addLayout(row);
    auto* tiles = new QHBoxLayout(tiles_);
    auto* whole = new QVBoxLayout(this);
    for (QWidget* each : {links_, tiles_, static_cast<QWidget*>(this)}) each->layout()->setContentsMargins(0, 0, 0, 0);
    for (QWidget* each : {heading_, links_, tiles_}) whole->addWidget(each);
    whole->setSpacing(10);
    tiles->setSpacing(16);
    for (const QuestionInfo& question : allQuestions()) {
        QAbstractButton* link = linkButton(viewText(question.english));
        QAbstractButton* tile = questionTile(viewText(question.english), viewText(question.hint), question.paintEmblem);
        link->setObjectName(QLatin1String(question.key) + "Link");
        tile->setObjectName(QLatin1String(question.key) + "Tile");
        linkRows[tiles->count() < 3 ? 0 : 1]->addWidget(link);
        tiles->addWidget(tile, 1);
        for (QAbstractButton* button : {link, tile})
            connect(button, &QAbstractButton::clicked, this, [this, question] { emit asked(question); });
    }
    for (QHBoxLayout* row : linkRows) row->setAlignment(Qt::AlignLeft);
    links->addStretch();
    setCompact(false);
}

void Questions::setCompact(bool compact) {
    links_->setVisible(compact);
    tiles_->setVisible(!compact);
    arrange();
}

void Questions::resizeEvent(QResizeEvent*) { arrange(); }

void Questions::arrange() {
    constexpr int kNarrowestTileWithEmblem = 240;
    const QList<QWidget*> emblems = tiles_->findChildren<QWidget*>("emblem");
    for (QWidget* emblem : emblems) emblem->setVisible(width() >= emblems.size() * kNarrowestTileWithEmblem);
    auto* links = static_cast<QBoxLayout*>(links_->layout());
    const int inOneRow = links->itemAt(0)->sizeHint().width() + links->spacing() + links->itemAt(1)->sizeHint().width();
    links->setDirection(inOneRow <= width() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    const bool oneLine =
        tiles_->isHidden() && heading_->sizeHint().width() + layout()->spacing() + links_->sizeHint().width() <= width();
    static_cast<QBoxLayout*>(layout())->setDirection(oneLine ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

}  // namespace loom
