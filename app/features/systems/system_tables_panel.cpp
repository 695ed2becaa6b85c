#include "app/features/systems/system_tables_panel.h"

#include <algorithm>
#include <utility>

#include <QLabel>
#include <QTabBar>
#include <QVBoxLayout>

#include "app/features/systems/system_cells.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/system_text.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {

struct SystemTablesOnShow {
    DigestPtr digest{};
    QStringList titles{};
    std::vector<CellTable> tables{};  // the stages come first, except in a run of ranks
};

SystemTablesPanel::SystemTablesPanel(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      tabs_(new QTabBar),
      table_(new CellTableView(QStringLiteral("systemTable"), tr("Table of the system"))),
      empty_(mutedLabel(tr("Tables appear here when a system such as Spark runs the job."))),
      job_([this](Shown tables) {
          if (tables->digest == studio_->digest()) take(std::move(tables));
      }) {
    tabs_->setObjectName(QStringLiteral("systemTableTabs"));
    tabs_->setAccessibleName(tr("Which table"));
    tabs_->setExpanding(false);
    tabs_->setDrawBase(false);
    tabs_->setElideMode(Qt::ElideNone);
    table_->setFrameShape(QFrame::NoFrame);
    empty_->setAlignment(Qt::AlignCenter);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 2, 0, 0);
    column->setSpacing(0);
    column->addWidget(tabs_);
    column->addWidget(table_, 1);
    column->addWidget(empty_, 1);
    connect(tabs_, &QTabBar::currentChanged, this, &SystemTablesPanel::showTable);
    connect(table_, &CellTableView::rowSelected, this, &SystemTablesPanel::goToStage);
    connect(studio, &Studio::digestChanged, this, [this] {
        if (isVisible()) read();
    });
    take(nullptr);
}

void SystemTablesPanel::showEvent(QShowEvent* /*event*/) { read(); }

void SystemTablesPanel::read() {
    const RunPtr& run = studio_->view().run();
    const DigestPtr digest = studio_->digest();
    if (!run || !run->scenario->system) return take(nullptr);
    if (!digest || !digest->system || (shown_ && shown_->digest == digest)) return;
    job_.request(
        [run, digest](const Progress*) {
            auto made = std::make_shared<SystemTablesOnShow>(SystemTablesOnShow{digest});
            for (ReportTable& table : systemTables(*run->scenario->system, *digest->system)) {
                made->titles << messageText(table.title);
                made->tables.push_back(systemCellTable(std::move(table)));
            }
            made->titles << tr("Metrics and formulas");
            made->tables.push_back(systemFigureCells(*run, *digest).table);
            return Shown(made);
        },
        true);
}

void SystemTablesPanel::take(Shown tables) {
    shown_ = std::move(tables);
    const QString chosen = tabs_->tabText(tabs_->currentIndex());
    const QStringList titles = shown_ ? shown_->titles : QStringList();
    const QSignalBlocker quiet(tabs_);
    while (tabs_->count() > 0) tabs_->removeTab(0);
    for (const QString& title : titles) tabs_->addTab(title);
    tabs_->setCurrentIndex(std::max(0, static_cast<int>(titles.indexOf(chosen))));
    tabs_->setVisible(shown_ != nullptr);
    table_->setVisible(shown_ != nullptr);
    empty_->setVisible(shown_ == nullptr);
    showTable();
}

void SystemTablesPanel::showTable() {
    table_->setTable(shown_ ? shown_->tables[static_cast<std::size_t>(tabs_->currentIndex())] : CellTable());
}

void SystemTablesPanel::goToStage(int row) {
    if (tabs_->currentIndex() != 0 || shown_->digest->feature) return;
    const StageTotals& stage = shown_->digest->system->stages[static_cast<std::size_t>(row)];
    if (stage.firstBegin.isNever()) return;
    studio_->playback().setPlaying(false);
    studio_->view().setCursor(stage.firstBegin);
    if (!stage.lastCommit.isNever()) studio_->view().setInterval(TimeInterval{stage.firstBegin, stage.lastCommit});
}

}  // namespace loom
