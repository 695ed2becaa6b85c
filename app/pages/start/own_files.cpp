#include "app/pages/start/own_files.h"

#include <algorithm>
#include <array>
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
#include "app/pages/start/door_pictures.h"
#include "app/pages/start/recent_list.h"
#include "app/pages/start/tile.h"
#include "app/session/engine/open_files.h"
#include "app/session/studio/recent_files.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/file_filters.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/base/function.h"

namespace loom {

// The window takes a drop, wherever it lands.
OwnFiles::OwnFiles(Studio* studio) : studio_(studio), failure_(warningLabel()), recent_(new RecentList(&studio->recent())) {
    failure_->setObjectName("startFailure");
    failure_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    failure_->hide();
    auto* drop = new Illustration([](QPainter& painter, const QRectF& rect) {
        painter.setPen(QPen(Theme::instance().colors().accent, 1.5, Qt::DashLine));
        painter.setBrush(Theme::instance().colors().panel);
        painter.drawRoundedRect(rect.adjusted(1, 1, -1, -1), 6, 6);
    });
    QLabel* heading = headingLabel(tr("Open your own run: a workflow, a build, a test report, a job log"), 1.3);
    for (QLabel* label : {heading, failure_}) label->setAlignment(Qt::AlignCenter);
    auto* column = new QVBoxLayout(drop);
    column->setContentsMargins(14, 12, 14, 10);
    column->addWidget(heading);
    column->addLayout(makeChoices());
    column->addWidget(failure_);
    column->addLayout(makeFormats(), 1);

    auto* recent = new QWidget;
    recent->setBackgroundRole(QPalette::Base);
    auto* list = new QVBoxLayout(recent);
    list->addWidget(headingLabel(tr("Recent"), 1.15));
    list->addWidget(recent_);
    QScrollArea* area = scrolled(recent);
    area->setFocusPolicy(Qt::NoFocus);
    area->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(drop, 2);
    row->addWidget(cardAround(area), 1);

    connect(recent_, &RecentList::chosen, this, [this](const QString& path) { emit openRequested({path}); });
    connect(recent_, &RecentList::searchRequested, this, [this](const QString& path) { choose(false, path); });
    connect(recent_, &RecentList::rowsChanged, this, [this, drop] {
        QWidget* previous = drop->findChildren<QPushButton*>().last();
        for (QAbstractButton* button : recent_->findChildren<QAbstractButton*>())
            setTabOrder(std::exchange(previous, button), button);
    });
    connect(studio_, &Studio::openFailed, this, &OwnFiles::showFailure);
    connect(studio_, &Studio::opened, this, &OwnFiles::clearFailure);
}

QBoxLayout* OwnFiles::makeChoices() {
    auto* row = new QHBoxLayout;
    QLabel* hint = mutedLabel(tr("Drop it here, or"));
    hint->setWordWrap(false);
    row->addStretch();
    row->addWidget(hint);
    const auto add = [&](const char* name, QPushButton* button, const Function<void()>& action) {
        button->setObjectName(name);
        connect(button, &QPushButton::clicked, this, action);
        row->addWidget(button);
    };
    add("openWorkflow", new QPushButton(tr("Choose a file…")), [this] { choose(false); });
    add("openFolder", new QPushButton(tr("Choose a folder…")), [this] { choose(true); });
    if (findView("build") != nullptr)
        add("drawCluster", new QPushButton(tr("Draw your own scenario")), [this] { emit drawRequested(); });
    for (const Feature& feature : features())
        for (const OpenMenu& own : feature.openMenus) {
            QPushButton* button = linkButton(viewText(own.english) + u'…');
            add(own.name, button, [this, button, &own, menu = new QMenu(this)] {
                if (menu->isEmpty()) own.fill(*menu, *studio_);
                menu->popup(button->mapToGlobal(button->rect().bottomLeft()));
            });
        }
    row->addStretch();
    return row;
}

QBoxLayout* OwnFiles::makeFormats() {
    auto* row = new QHBoxLayout;
    const auto add = [row](const QString& title, const QStringList& formats, std::array<std::string_view, 3> bars) {
        QWidget* emblem = drawnIllustration([bars](picture::Drawing& out) {
            const double line = out.lineHeight();
            drawBarRows(out, picture::Rect::around(out.bounds().centre(), 7 * line, std::min(out.bounds().h, 4 * line)),
                        {bars[0], bars[1], bars[2]});
        });
        emblem->setMinimumHeight(36);
        auto* column = new QVBoxLayout;
        column->setSpacing(2);
        column->addWidget(emblem, 1);
        for (QLabel* label : {headingLabel(title), mutedLabel(listed(formats))}) {
            label->setAlignment(Qt::AlignHCenter | Qt::AlignTop);
            column->addWidget(label);
        }
        row->addLayout(column, 1);
    };
    add(tr("Workflow"), {"Nextflow", "Airflow", "dbt"}, {"   666   ", "11 rrr 44", "   666   "});
    add(tr("Build", "of software"), {"Ninja", "GitHub Actions"}, {"ggGGgg", "rRRRRR", "gggG  rrr"});
    add(tr("Test report"), {"JUnit XML", "pytest"}, {"ddddddddd", "fffff", "ddd"});
    add(tr("Job log"), {"Slurm", "PBS", "SWF"}, {"11155gggg", "11155 111", "ggg55 111"});
    add(tr("Model and images"), {"ONNX", "JPEG", "PNG"}, {"1 5 g r 6", "g r 6 1 5", "6 1 5 g r"});
    return row;
}

void OwnFiles::choose(bool isFolder, const QString& missing) {
    const QFileInfo near(missing.isEmpty() ? studio_->recent().paths().value(0) : missing);
    auto* dialog = new QFileDialog(this, missing.isEmpty() ? tr("Open your own") : tr("Locate %1").arg(near.fileName()),
                                   near.path(), isFolder ? QString() : openFilters());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(isFolder ? QFileDialog::Directory : QFileDialog::ExistingFiles);
    connect(dialog, &QDialog::accepted, this, [this, dialog, missing] {
        if (!missing.isEmpty()) studio_->recent().remove(missing);
        emit openRequested(dialog->selectedFiles());
    });
    dialog->open();
}

void OwnFiles::showFailure(const QString& path, const Error& error) {
    if (!isVisible() || mayBeFolderOfInputs(path, error)) return;  // a dialog says why, and asks for a command
    const QString name = QFileInfo(path).fileName(), faulty = QFileInfo(toQString(error.file)).fileName();
    QStringList where;
    if (!faulty.isEmpty() && faulty != name) where << faulty;
    if (!error.place.empty()) where << toQString(error.place);
    const QString what =
        where.isEmpty() ? tr("%1 cannot be opened").arg(name) : tr("%1 cannot be opened (at %2)").arg(name, listed(where));
    failure_->setText(withBreakPoints(labelled(what, messageText(error.cause))));
    failure_->setVisible(!recent_->showFailure(path, failure_->text()));
}

void OwnFiles::clearFailure() {
    failure_->hide();
    recent_->showFailure({}, {});
}

void OwnFiles::hideEvent(QHideEvent*) { clearFailure(); }

}  // namespace loom
