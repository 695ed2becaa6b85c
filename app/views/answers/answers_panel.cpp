#include "app/views/answers/answers_panel.h"

#include <QHeaderView>
#include <QLabel>
#include <QTableView>
#include <QVBoxLayout>
#include <cmath>

#include "app/frame/controls.h"
#include "app/models/answers_model.h"
#include "app/session/engine/real_answer.h"
#include "app/session/studio/studio.h"
#include "app/views/answers/plain_table.h"
#include "app/views/form/scrolled.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"

namespace loom {

namespace {

void addMetrics(AnswerRow& row, const Metrics& m) {
    row.makespan = m.makespan;
    row.throughput = m.throughput;
    row.speedup = m.speedup;
    row.efficiency = m.efficiency;
    row.utilisation = m.utilisation;
    if (!std::isnan(m.slr)) row.slr = m.slr;
    row.bytesMoved = m.bytesMoved;
    row.wasted = m.wastedSeconds;
}

// What happened in reality, as the workload's file says.
AnswerRow recordedRow(const Scenario& scenario) {
    AnswerRow row;
    row.name = AnswersPanel::tr("Recorded");
    row.makespan = scenario.recordedMakespan;
    const std::size_t timed = scenario.recorded ? scenario.recorded->timedTasks() : 0;
    if (timed == 0)
        row.note = AnswersPanel::tr("the workload file records only the makespan");
    else
        row.note = AnswersPanel::tr("the workload file records when %1 of %2 tasks ran")
                       .arg(countText(timed), countText(scenario.graph->taskCount()));
    return row;
}

// The rows of formula and simulation.
void addModelledRows(std::vector<AnswerRow>& rows, const Run& run, const Digest& digest) {
    AnswerRow formula, simulation;
    addMetrics(simulation, digest.metrics);
    if (!run.complete()) simulation.note = messageText(run.failure);
    else if (digest.planned) simulation.note = AnswersPanel::tr("planned %1, took %2").arg(secondsText(*digest.planned), secondsText(digest.metrics.makespan));
    if (digest.formulas) {
        const FormulaMakespan& makespan = digest.formulas->makespan;
        formula.makespan = makespan.serialTotal;
        formula.note = AnswersPanel::tr("one worker does every task in turn. With a worker for every task and no dependencies: %1. Lower bound on this cluster, with dependencies: %2.")
                               .arg(secondsText(makespan.parallelForm), secondsText(makespan.lowerBound));
    }
    const bool first = rows.empty();
    formula.name = first ? AnswersPanel::tr("Formula") : AnswersPanel::tr("Formula for the cluster");
    simulation.name = first ? AnswersPanel::tr("Simulation") : AnswersPanel::tr("Simulation of the cluster");
    formula.otherJob = simulation.otherJob = !first;
    rows.insert(rows.end(), {formula, simulation});
}

AnswerRow measuredRow(const RunEntry* entry) {
    AnswerRow row;
    row.name = AnswersPanel::tr("Real run");
    if (entry == nullptr) return row;
    addMetrics(row, entry->digest->metrics);
    row.otherJob = !entry->real;
    if (!entry->real) return row;
    const RealReport& report = entry->real->job.real;
    QStringList lines;
    if (report.predicted)
        lines << AnswersPanel::tr("predicted from its own task times: %1 (%2)").arg(secondsText(report.predictedMakespan), changeText(report.predictedMakespan, report.measuredMakespan));
    if (!report.results.answers.empty()) lines << messageText(report.results.summary);
    for (const Message& note : report.notes) lines << messageText(note);
    row.note = lines.join('\n');
    return row;
}

}  // namespace

AnswersPanel::AnswersPanel(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      model_(new AnswersModel(this)),
      table_(plainTable(this, model_, QStringLiteral("answersTable"))),
      note_(plainLabel()) {
    table_->setAccessibleName(tr("The three answers"));
    table_->horizontalHeader()->setStretchLastSection(false);
    table_->horizontalHeader()->setMinimumSectionSize(6 * fontMetrics().height());
    note_->setContentsMargins(6, 2, 6, 2);
    note_->setObjectName(QStringLiteral("answersNote"));
    auto* content = new QWidget;
    auto* layout = new QVBoxLayout(content);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(2);
    layout->addWidget(table_, 0);
    layout->addWidget(note_, 0);
    layout->addStretch(1);
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(squeezable(content));
    connect(studio_, &Studio::answersChanged, this, &AnswersPanel::refresh);
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& index) {
        if (index.isValid()) sayOf(index.row());
    });
    refresh();
}

void AnswersPanel::fitTable(int rows) {
    const int lines = table_->verticalHeader()->defaultSectionSize() * rows + table_->horizontalHeader()->sizeHint().height() + 4;
    table_->setFixedHeight(lines + table_->style()->pixelMetric(QStyle::PM_ScrollBarExtent));
}

// The sentence of a row; of the formula's where it has none.
void AnswersPanel::sayOf(int row) {
    const AnswerRow& chosen = model_->rows()[static_cast<std::size_t>(row)];
    const AnswerRow& said = chosen.note.isEmpty() ? model_->rows().front() : chosen;
    note_->setText(said.note.isEmpty() ? QString() : labelled(said.name, said.note));
    note_->setVisible(!said.note.isEmpty());
}

void AnswersPanel::refresh() {
    const RunEntry *simulated = studio_->simulated(), *measured = studio_->real().measured();
    std::vector<AnswerRow> rows;
    if (simulated != nullptr) {
        const RealAnswer* real = measured != nullptr ? measured->real.get() : nullptr;
        if (real != nullptr) addModelledRows(rows, *real->job.simulated, *real->simulatedDigest);
        addModelledRows(rows, *simulated->run, *simulated->digest);
        rows.insert(rows.begin() + 2, measuredRow(measured));
        if (simulated->run->scenario->recordedMakespan.value_or(0) > 0) {
            rows.push_back(recordedRow(*simulated->run->scenario));
            rows.back().otherJob = real != nullptr;
        }
    }
    fitTable(static_cast<int>(rows.size()));
    model_->setRows(std::move(rows), 1);
    table_->resizeColumnsToContents();
    note_->hide();
    if (simulated != nullptr) sayOf(0);
}

}  // namespace loom
