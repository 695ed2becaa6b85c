#include "app/features/studies/tournament_form.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QGridLayout>
#include <QInputDialog>
#include <QLabel>
#include <QMenu>
#include <QPushButton>

#include "app/features/studies/tournament_text.h"
#include "app/frame/controls.h"
#include "app/text/file_filters.h"
#include "app/text/marks.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/form/quantity_edit.h"
#include "core/base/ranges.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/schedule/families.h"
#include "core/workloads/registry.h"

namespace loom {

namespace {

constexpr int kCheckTextWidth = 240;
constexpr std::array kTypedExamples{"heft[insertion=false]", "cholesky[tiles=7]", "star[nodes=16,bandwidth=1Gbps]"};

// A check box does not wrap, and takes & for a shortcut.
QString checkBoxText(const QString& text, const QFontMetrics& metrics) {
    QStringList lines{{}};
    for (const QChar c : text.left(200)) {
        if (!c.isLowSurrogate() && metrics.horizontalAdvance(lines.last() + c) > kCheckTextWidth) lines << QString();
        lines.last() += c;
    }
    return lines.join('\n').replace('&', "&&");
}

}  // namespace

TournamentForm::TournamentForm(TournamentStudy* study)
    : study_(study),
      seeds_(new QuantityEdit({Dimension::number, 1, 100'000, true})),
      firstSeed_(new QuantityEdit({Dimension::number, 0, 1e15, true})),
      count_(mutedLabel()) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 10, 12, 8);
    const QStringList titles{tr("Schedulers"), tr("Workflows"), tr("Clusters")};
    for (const Part part : {schedulers, workflows, clusters}) {
        auto* more = new QPushButton(tr("Add"));
        more->setAccessibleName(labelled(titles[part], more->text()));
        auto* menu = new QMenu(more);
        fillMenu(part, menu);
        connect(more, &QPushButton::clicked, menu, [more, menu] { menu->popup(more->mapToGlobal(more->rect().bottomLeft())); });
        auto* box = new QWidget;
        auto* head = new QHBoxLayout;
        column->addLayout(head);
        head->addWidget(headingLabel(titles[part], 1.15), 1);
        head->addWidget(more);
        lists_[part] = new QGridLayout(box);
        lists_[part]->setContentsMargins(0, 0, 0, 6);
        lists_[part]->setVerticalSpacing(3);
        box->setFocusProxy(more);
        column->addWidget(box);
    }
    auto* row = new QHBoxLayout;
    column->addLayout(row);
    for (const auto& [field, label] : {std::pair(seeds_, tr("Seeds")), {firstSeed_, tr("First seed")}}) {
        field->setAccessibleName(label);
        row->addWidget(new QLabel(label));
        row->addWidget(field);
    }
    seeds_->setObjectName("tournamentSeeds");
    column->addWidget(count_);
    column->addStretch(1);
    connect(seeds_, &QuantityEdit::valueEdited, this, [this](double value) {
        study_->choice().seeds = static_cast<std::uint32_t>(value);
        showCount();
    });
    connect(firstSeed_, &QuantityEdit::valueEdited, this,
            [this](double value) { study_->choice().seed = static_cast<std::uint64_t>(value); });
    connect(study_, &TournamentStudy::choiceReplaced, this, &TournamentForm::rebuild);
}

void TournamentForm::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    rebuild();
}

std::vector<TournamentEntry>& TournamentForm::entries(Part part) const {
    TournamentChoice& choice = study_->choice();
    return part == schedulers ? choice.schedulers : part == workflows ? choice.workflows : choice.clusters;
}

std::size_t TournamentForm::chosen(Part part) const {
    return static_cast<std::size_t>(ranges::count(entries(part), true, &TournamentEntry::chosen));
}

QString TournamentForm::objection() const {
    if (chosen(schedulers) < 2) return tr("Choose at least two schedulers.");
    if (chosen(workflows) == 0) return tr("Choose a workflow.");
    return chosen(clusters) == 0 ? tr("Choose a cluster.") : QString();
}

QString TournamentForm::titleOf(Part part, const TournamentEntry& entry) {
    if (entry.held) return part == workflows ? nameOf(*entry.held) : entry.word;
    if (entry.word.isEmpty()) return tr("the open scenario");
    if (part == clusters)
        if (const auto cluster = parseTournamentCluster(entry.word.toStdString(), {})) return TournamentText::cluster(*cluster);
    if (QDir::isAbsolutePath(entry.word)) return QFileInfo(entry.word).fileName();
    return part == schedulers ? withSchedulerTitles(entry.word.toStdString()) : entry.word;
}

void TournamentForm::fillMenu(Part part, QMenu* menu) {
    const auto offer = [this, part](QMenu* into, const QString& word) {
        into->addAction(titleOf(part, {word}), this, [this, part, word] { add(part, {word}); });
    };
    menu->addAction(part == schedulers ? tr("Lua scripts…") : tr("Files…"), this, [this, part] { askForFiles(part); });
    menu->addAction(tr("With parameters…"), this, [this, part] { askForText(part, kTypedExamples[part]); });
    menu->addSeparator();
    if (part == workflows) {
        for (const RegistryEntry& entry : workloadRegistry()) offer(menu, toQString(entry.name));
    } else if (part == clusters) {
        for (const char* word : {kOwnCluster, "own[nodesFactor=4]", "own[bandwidthFactor=10]"}) offer(menu, word);
        for (const RegistryEntry& entry : platformRegistry()) offer(menu, toQString(entry.name));
        QMenu* stock = menu->addMenu(tr("Stock platforms"));
        for (const StockPlatform& platform : stockPlatforms()) offer(stock, toQString(kStockPrefix + std::string(platform.name)));
    } else {
        for (const SchedulerFamily& family : schedulerFamilies()) {
            QMenu* members = menu->addMenu(registryText(family.title));
            QStringList all;
            for (const std::string& member : family.members) offer(members, all.emplace_back(toQString(member)));
            members->addSeparator();
            members->addAction(tr("All of these"), this, [this, all] { add(schedulers, all); });
        }
    }
}

void TournamentForm::askForFiles(Part part) {
    auto* dialog = new QFileDialog(this, tr("Add"), {},
                                   part == schedulers  ? tr("Scripts (*.lua *.py)")
                                   : part == workflows ? openFilters()
                                                       : platformFilters());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, this, [this, part](const QStringList& paths) { add(part, paths); });
    dialog->open();
}

void TournamentForm::askForText(Part part, const QString& text, const QString& refusal) {
    auto* dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Add"));
    const QString request = tr("Names with parameters, separated by commas as on the command line:");
    dialog->setLabelText(refusal.isEmpty() ? request : "⚠ " + refusal + '\n' + request);
    dialog->setTextValue(text);
    for (QLabel* label : dialog->findChildren<QLabel*>()) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setMinimumWidth(2 * kCheckTextWidth);
    }
    connect(dialog, &QInputDialog::textValueSelected, this, [this, part](const QString& typed) {
        const Result<QStringList> words = part == schedulers  ? typedSchedulers(typed, study_->openScenario())
                                          : part == workflows ? typedWorkflows(typed)
                                                              : typedClusters(typed);
        if (words) return add(part, *words);
        askForText(part, typed, registryText(words.error().text()));
    });
    dialog->open();
}

void TournamentForm::add(Part part, const QStringList& words) {
    std::vector<TournamentEntry>& list = entries(part);
    for (const QString& word : words) {
        const auto found = ranges::find(list, word, &TournamentEntry::word);
        (found == list.end() ? list.emplace_back(TournamentEntry{word}) : *found).chosen = true;
    }
    rebuild();
}

void TournamentForm::rebuild() {
    if (!isVisible()) return;
    for (const Part part : {schedulers, workflows, clusters}) {
        QWidget* box = lists_[part]->parentWidget();
        qDeleteAll(box->findChildren<QCheckBox*>());
        QWidget* before = box->focusProxy();
        int place = 0;  // two to a row
        for (std::size_t i = 0; i < entries(part).size(); ++i) {
            const TournamentEntry& entry = entries(part)[i];
            const QString title = titleOf(part, entry);
            auto* check = new QCheckBox(checkBoxText(title, fontMetrics()));
            check->setChecked(entry.chosen);
            if (title != entry.word && !entry.word.isEmpty()) check->setToolTip(plainTip(entry.word));
            const int span = part == schedulers && fontMetrics().horizontalAdvance(title) < kCheckTextWidth / 2 - 15 ? 1 : 2;
            place += place % span;
            lists_[part]->addWidget(check, place / 2, place % 2, 1, span);
            place += span;
            setTabOrder(std::exchange(before, check), check);
            connect(check, &QCheckBox::toggled, this, [this, part, i](bool on) {
                if (i < entries(part).size()) entries(part)[i].chosen = on;
                showCount();
            });
        }
    }
    seeds_->setValue(study_->choice().seeds);
    firstSeed_->setValue(static_cast<double>(study_->choice().seed));
    showCount();
}

void TournamentForm::showCount() {
    const std::size_t runs = chosen(schedulers) * chosen(workflows) * chosen(clusters) * study_->choice().seeds;
    count_->setText(objection().isEmpty() ? tr("%1 runs, on all cores.").arg(countText(runs)) : objection());
    emit edited();
}

}  // namespace loom
