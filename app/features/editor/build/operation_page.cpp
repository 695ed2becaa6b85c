#include "app/features/editor/build/operation_page.h"

#include <QBoxLayout>
#include <QFileDialog>
#include <QLabel>
#include <QPointer>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>

#include "app/features/editor/build/change_list.h"
#include "app/features/editor/build/operation_sentences.h"
#include "app/features/editor/build/sentence_list.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/features/scaling/autoscaler.h"
#include "core/scenario/setting_text.h"
#include "core/scenario/variation.h"

namespace loom {

namespace {

QBoxLayout* operationButtons(std::initializer_list<QPushButton*> buttons) {
    auto* row = new QHBoxLayout;
    for (QPushButton* button : buttons) row->addWidget(button);
    row->addStretch(1);
    return row;
}

QWidget* operationColumn(QBoxLayout* column) {
    auto* form = new QWidget;
    column->setContentsMargins(16, 12, 12, 12);
    column->addStretch(1);
    form->setLayout(column);
    QScrollArea* scroll = squeezable(form);
    scroll->setFocusPolicy(Qt::NoFocus);
    return scroll;
}

}  // namespace

OperationPage::OperationPage(Studio* studio, QWidget* parent)
    : BuildPage(studio, parent), ruleNote_(mutedLabel()), billNote_(mutedLabel()) {
    billNote_->setObjectName("billNote");
    auto* split = new QSplitter;
    split->setObjectName("operationSplit");
    split->setChildrenCollapsible(false);
    split->addWidget(makeJobsAndBill());
    split->addWidget(makeScaling());
    split->addWidget(addFoldingView("operation-changes", new ChangeList(studio)));
    split->setSizes({4000, 4000, 2000});
    setBody(split);
}

void OperationPage::addList(QBoxLayout* column, Sentences sentences) {
    SentenceList* list = lists_.emplace_back(new SentenceList(&studio()), sentences).first;
    connect(list, &SentenceList::edited, this, [this](const QString& what, const ScenarioChange& change) { edit(what, change); });
    column->addWidget(list);
}

QPushButton* OperationPage::makeAdder(const char* name, const QString& text, const ScenarioChange& change) {
    auto* button = new QPushButton(text);
    button->setObjectName(name);
    connect(button, &QPushButton::clicked, this, [this, text, change] { edit(text, change); });
    return button;
}

QPushButton* OperationPage::makeFileChooser(const char* name, const QString& text, SheetSource Billing::*sheet) {
    auto* button = new QPushButton(text + "…");
    button->setObjectName(name);
    connect(button, &QPushButton::clicked, this, [this, text, sheet] {
        const QPointer<OperationPage> alive(this);
        const QString path = QFileDialog::getOpenFileName(window(), text, toQString(file().baseFolder), "JSON (*.json)");
        if (alive && !path.isEmpty()) edit(text, [&](ScenarioFile& changed) { changed.billing.*sheet = {path.toStdString()}; });
    });
    return button;
}

QPushButton* OperationPage::makeLimitsChooser() {
    const QString text = tr("Limits from Slurm");
    auto* button = new QPushButton(text + "…");
    button->setObjectName("limitsFile");
    button->setToolTip(tr("Reads the output of 'sacctmgr -P show qos' and 'sacctmgr -P show assoc tree', and slurm.conf"));
    connect(button, &QPushButton::clicked, this, [this, text] {
        const QPointer<OperationPage> alive(this);
        std::vector<Setting> settings;
        for (const QString& path : QFileDialog::getOpenFileNames(window(), text, toQString(file().baseFolder)))
            settings.push_back({std::string(kLimitsPath), path.toStdString()});
        if (!alive || settings.empty()) return;
        if (const Result<ScenarioFile> read = ScenarioVariation(file()).with(settings))
            edit(text, [&](ScenarioFile& changed) { changed.batch = read->batch; });
        else
            emit studio().failed(errorText(read.error()));
    });
    return button;
}

QWidget* OperationPage::makeJobsAndBill() {
    auto* column = new QVBoxLayout;
    column->addWidget(headingLabel(tr("Clock")));
    addList(column, clockSentences);
    column->addWidget(mutedLabel(
        tr("For example 2026-03-02 22:00 or Fri 22:00. The timeline, timetables and carbon intensity use this clock.")));
    column->addSpacing(10);
    column->addWidget(headingLabel(tr("Queues and users")));
    addList(column, batchSentences);
    column->addLayout(
        operationButtons({makeAdder("addQueue", tr("Add a queue"),
                                    [this](ScenarioFile& changed) { addQueueRule(changed, scenarioForNames(studio()).get()); }),
                          makeAdder("addUser", tr("Add a user"),
                                    [this](ScenarioFile& changed) { addUserRule(changed, scenarioForNames(studio()).get()); }),
                          makeLimitsChooser()}));
    column->addWidget(mutedLabel(
        tr("Only the schedulers of the family “batch queues” follow them, and only multifactor the shares. The user * stands for "
           "each one who is not listed.")));
    column->addSpacing(10);
    column->addWidget(headingLabel(tr("The bill")));
    addList(column, billingSentences);
    column->addLayout(operationButtons({makeFileChooser("pricesFile", tr("Prices from a file"), &Billing::prices),
                                        makeFileChooser("powerFile", tr("Power from a file"), &Billing::power)}));
    column->addWidget(billNote_);
    return operationColumn(column);
}

QWidget* OperationPage::makeScaling() {
    constexpr double kUsualReclaims = 6 * 3600;  // s
    auto* column = new QVBoxLayout;
    column->addWidget(headingLabel(tr("Autoscaling")));
    addList(column, scalingSentences);
    addPool_ = makeAdder("addPool", tr("Add a pool"), [](ScenarioFile& changed) { changed.autoscaling.pools.push_back({"*"}); });
    column->addLayout(
        operationButtons({makeAdder("addSpot", tr("Add spot nodes"),
                                    [](ScenarioFile& changed) { changed.failures.spot.push_back({.every = kUsualReclaims}); }),
                          addPool_}));
    column->addSpacing(10);
    column->addWidget(ruleNote_);
    addList(column, scalingRuleSentences);
    return operationColumn(column);
}

void OperationPage::showDocument() {
    for (const auto& [list, sentences] : lists_) {
        list->setSentences(sentences(file()), file());
        list->showProblem();
    }
    const std::optional<Spec>& rule = file().autoscaling.rule;
    addPool_->setVisible(rule.has_value());
    ruleNote_->setText(tr("The cluster sets the maximum size. An autoscaler decides which of its nodes are up, and when."));
    for (const RegistryEntry& entry : autoscalerRegistry())
        if (rule && entry.name == rule->name)
            ruleNote_->setText(labelled(toQString(entry.name), registryText(entry.description)));
}

void OperationPage::showResult() {
    for (const auto& each : lists_) each.first->showProblem();
    const RunEntry* now = studio().simulated();
    const bool billed = now != nullptr && now->digest->bill && (now->digest->bill->cost || now->digest->bill->energy);
    billNote_->setText(billed ? tr("The Bill panel in Watch shows what this run costs.")
                              : tr("The built-in values are examples. Put your own in a small JSON file."));
}

}  // namespace loom
