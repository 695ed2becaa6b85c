#include "app/pages/start/open_column.h"

#include <utility>

#include <QBoxLayout>
#include <QFileDialog>
#include <QFileInfo>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QPushButton>

#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/pages/start/recent_list.h"
#include "app/pages/start/tile.h"
#include "app/session/studio/recent_files.h"
#include "app/session/studio/studio.h"
#include "app/style/icons.h"
#include "app/style/theme.h"
#include "app/text/file_filters.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/function.h"

namespace loom {

namespace {

// The window takes the drop, wherever it lands.
QWidget* dropHint() {
    auto* area = new Illustration([](QPainter& painter, const QRectF& rect) {
        painter.setPen(QPen(Theme::instance().colors().edge, 1, Qt::DashLine));
        painter.drawRoundedRect(rect.adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    });
    auto* column = new QVBoxLayout(area);
    for (const QString& line :
         {OpenColumn::tr("or drop a file anywhere here"), OpenColumn::tr("Opening never changes your file.")}) {
        QLabel* label = mutedLabel(line);
        label->setAlignment(Qt::AlignCenter);
        column->addWidget(label);
    }
    return area;
}

}  // namespace

OpenColumn::OpenColumn(Studio* studio) : studio_(studio), failure_(warningLabel()), recent_(new RecentList(&studio->recent())) {
    setBackgroundRole(QPalette::Base);
    failure_->setObjectName("startFailure");
    failure_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    failure_->hide();
    QPushButton* draw = linkButton(tr("No cluster file? Draw one ›"));
    draw->setObjectName("drawCluster");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 16, 16, 12);
    column->setSpacing(8);
    column->addWidget(headingLabel(tr("Open your own"), 1.3));
    const auto chooser = [this](QString (*filters)()) { return [this, filters](QWidget*) { chooseFiles(filters()); }; };
    column->addWidget(openTile("openWorkflow", "open", tr("Workflow or scenario…"), tr("WfFormat, DAX, DOT, STG, saved runs"),
                               chooser(openFilters)));
    column->addWidget(openTile("openJobLog", "parameters", tr("Job log…"), tr("Slurm, SWF, CSV, Nextflow, Spark, Dask"),
                               chooser(jobLogFilters)));
    column->addWidget(
        openTile("openCluster", "real", tr("Cluster…"), tr("SimGrid XML, Clusterloom JSON"), chooser(platformFilters)));
    for (const Feature& feature : features())
        for (const OpenMenu& row : feature.openMenus)
            column->addWidget(openTile(row.name, row.icon, viewText(row.english) + u'…', viewText(row.hint),
                                       [studio, &row, menu = new QMenu(this)](QWidget* tile) {
                                           if (menu->isEmpty()) row.fill(*menu, *studio);
                                           menu->popup(tile->mapToGlobal(tile->rect().topRight()));
                                       }));
    column->addWidget(failure_);
    column->addWidget(draw);
    if (findView("build") == nullptr) draw->hide();
    column->addWidget(dropHint());
    column->addSpacing(8);
    column->addWidget(headingLabel(tr("Recent"), 1.3));
    column->addWidget(recent_);
    column->addStretch(1);

    connect(draw, &QPushButton::clicked, this, &OpenColumn::drawRequested);
    connect(recent_, &RecentList::chosen, this, [this](const QString& path) { emit openRequested({path}); });
    connect(recent_, &RecentList::searchRequested, this, [this](const QString& path) { chooseFiles(openFilters(), path); });
    connect(recent_, &RecentList::rowsChanged, this, [this, draw] {
        QWidget* previous = draw;
        for (QAbstractButton* button : recent_->findChildren<QAbstractButton*>())
            setTabOrder(std::exchange(previous, button), button);
    });
    connect(studio_, &Studio::openFailed, this, &OpenColumn::showFailure);
    connect(studio_, &Studio::opened, this, &OpenColumn::clearFailure);
}

void OpenColumn::setCompact(bool compact) {
    for (QLabel* label : formats_) label->setVisible(!compact);
}

QWidget* OpenColumn::openTile(const QString& name, const QString& icon, const QString& title, const QString& formats,
                              const Function<void(QWidget* tile)>& open) {
    auto* picture =
        new Illustration([icon](QPainter& painter, const QRectF& area) { themedIcon(icon).paint(&painter, area.toRect()); });
    picture->setFixedSize(24, 24);
    formats_ << mutedLabel(formats);
    auto* words = new QVBoxLayout;
    words->setSpacing(3);
    words->addWidget(headingLabel(title, 1.1));
    words->addWidget(formats_.last());
    auto* tile = new Tile(title);
    tile->setObjectName(name);
    tile->setToolTip(formats);
    auto* row = new QHBoxLayout(tile);
    row->setContentsMargins(13, 11, 8, 11);
    row->setSpacing(13);
    row->addWidget(picture);
    row->addLayout(words, 1);
    connect(tile, &Tile::clicked, this, [open, tile] { open(tile); });
    return tile;
}

void OpenColumn::chooseFiles(const QString& filters, const QString& missing) {
    const QFileInfo near(missing.isEmpty() ? studio_->recent().paths().value(0) : missing);
    auto* dialog = new QFileDialog(this, missing.isEmpty() ? tr("Open your own") : tr("Locate %1").arg(near.fileName()),
                                   near.path(), filters);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    connect(dialog, &QDialog::accepted, this, [this, dialog, missing] {
        if (!missing.isEmpty()) studio_->recent().remove(missing);
        emit openRequested(dialog->selectedFiles());
    });
    dialog->open();
}

void OpenColumn::showFailure(const QString& path, const Error& error) {
    if (!isVisible()) return;
    const QString name = QFileInfo(path).fileName(), faulty = QFileInfo(toQString(error.file)).fileName();
    QStringList where;
    if (!faulty.isEmpty() && faulty != name) where << faulty;
    if (!error.place.empty()) where << toQString(error.place);
    const QString what =
        where.isEmpty() ? tr("%1 cannot be opened").arg(name) : tr("%1 cannot be opened (at %2)").arg(name, listed(where));
    failure_->setText(withBreakPoints(labelled(what, messageText(error.cause))));
    failure_->setVisible(!recent_->showFailure(path, failure_->text()));
}

void OpenColumn::clearFailure() {
    failure_->hide();
    recent_->showFailure({}, {});
}

void OpenColumn::hideEvent(QHideEvent*) { clearFailure(); }

}  // namespace loom
