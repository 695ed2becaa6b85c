#include "app/features/durability/durability_page.h"

#include <string>
#include <vector>

#include <QAction>
#include <QLabel>

#include "app/features/durability/durability_study.h"
#include "app/features/durability/nines_chart.h"
#include "app/features/studies/study_figure.h"
#include "app/features/studies/study_form.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "core/io/text/shell_text.h"

namespace loom {

namespace {

QString durabilityCommandLine(const DurabilityResult& result) {
    std::vector<std::string> words{"clusterloom", "durability"};
    for (const auto& [key, value] : result.keys.arguments) words.insert(words.end(), {"--" + key, value});
    for (const DurabilityAnswer& answer : result.comparison.answers)
        words.insert(words.end(), {"--layout", answer.layout.text()});
    return toQString(shellLine(words));
}

}  // namespace

DurabilityPage::DurabilityPage(Studio* studio)
    : StudyPage(studio, &studio->part<DurabilityStudy>(), "durability", tr("Computing the probability of data loss…")),
      study_(&studio->part<DurabilityStudy>()),
      form_(new StudyForm(study_, "durability")),
      notes_(mutedLabel()),
      chart_(new StudyFigure<NinesChart, DurabilityStudy>(study_)) {
    reset_ = addTool("durabilityReset", tr("Reset to the scenario's values"), [this] { study_->setOptions({}); });
    const auto table = [this](const char* name, const QString& title, ReportTable (*make)(const LayoutComparison&)) {
        return makeTable(name, title, [this, make] { return cellTableOf(make(study_->result()->comparison)); });
    };
    CellTableView* layouts = table("durabilityLayouts", tr("Layouts compared"), layoutOverviewTable);
    addView("durability-chart", chart_);
    addView("durability-layouts", layouts);
    fillForm();
    setColumns(form_, {{scrolledBothWays(chart_), 1}, {layouts, 1}});
    addPanel("durability-events", [table] { return table("durabilityEvents", tr("Simultaneous failures"), lossEventTable); });
    addPanel("durability-causes", [table] { return table("durabilityCauses", tr("Causes of loss"), lossCauseTable); });
    addCommandFold([this] { return study_->hasAnswer() ? durabilityCommandLine(*study_->result()) : QString(); });
}

void DurabilityPage::fillForm() {
    form_->addField("nodes", tr("Nodes"), "100");
    form_->addField("racks", tr("Racks"), "10");
    form_->addField("data", tr("Data"));
    form_->addField("mttf", tr("A node is lost every"), "5 y");
    form_->addField("rack-mttf", tr("A rack is lost every"), tr("never"));
    form_->addField("cut-every", tr("A power cut every"), tr("never"));
    form_->addField("cut-nodes", tr("Nodes lost in a cut"), "1%");
    form_->addField("repair", tr("Repair takes"), tr("computed"));
    form_->addField("period", tr("Time horizon"), "1 y");
    form_->addField(DurabilityStudy::kLayouts, tr("Layouts"), "3 2 3@random 6+3 …");
    notes_->setObjectName("durabilityNotes");
    form_->addRow(notes_);
}

NinesFigure DurabilityPage::ninesFigure(const LayoutComparison& comparison) {
    NinesFigure figure{{tr("Nines of durability of the whole cluster"),
                        tr("Bar: formula. Dot and line: simulation, 95 % interval. Three nines are a chance of 0.1 %.")},
                       {},
                       cellTableOf(layoutOverviewTable(comparison))};
    for (const DurabilityAnswer& answer : comparison.answers) {
        NinesRow row{messageText(dataLayoutName(answer.layout, comparison.medium)),
                     tr("%1 in %2× the space")
                         .arg(messageText(lossChanceMessage(answer.chance)), toQString(formatNumber(answer.space, 3))),
                     ninesOf(answer.chance)};
        if (const std::optional<TrialEstimate>& tried = answer.triedChance;
            tried && !answer.triedTooFewBlocks && !tried->isOnlyBound())
            row.tried = NinesRow::Simulated{ninesOf(tried->value), ninesOf(tried->high), ninesOf(tried->low)};
        row.marked = figure.rows.empty();
        figure.rows.push_back(row);
    }
    return figure;
}

Report DurabilityPage::report() const {
    const LayoutComparison& comparison = study_->result()->comparison;
    ReportSection section;
    section.lines({durabilityHeadline(comparison), durabilityDetail(comparison)});
    return {section};
}

void DurabilityPage::showAnswer() {
    reset_->setEnabled(!study_->options().isEmpty());
    form_->showValues();
    const DurabilityResultPtr result = study_->result();
    if (!result) return;
    const LayoutComparison& comparison = result->comparison;
    const bool answered = study_->hasAnswer();
    if (answered)
        form_->setUnset("data", quantityText(comparison.question.blocks * comparison.question.blockBytes, Dimension::bytes));
    notes_->setText(messageTexts(answered ? durabilityNotes(comparison) : result->scenario.notes).join('\n'));
    chart_->setFigure(answered ? ninesFigure(comparison) : NinesFigure{});
}

}  // namespace loom
