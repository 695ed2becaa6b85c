#include "app/features/crowd/crowd_answers.h"

#include <algorithm>
#include <cmath>

#include <QBoxLayout>
#include <QFrame>
#include <QLabel>

#include "app/features/crowd/recognition_study.h"
#include "app/features/crowd/run_ledger.h"
#include "app/features/systems/system_cells.h"
#include "app/frame/controls.h"
#include "app/models/table_text.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"

namespace loom {

namespace {

CellTable tableOfRows(const QList<TwinColumn>& columns, const QList<QList<TwinCell>>& rows) {
    return {columns, static_cast<int>(rows.size()), [rows](int row) { return rows[row]; }};
}

QWidget* answersCard(CellTableView* table, QLabel* notes) {
    table->setFrameShape(QFrame::NoFrame);
    table->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    notes->setAlignment(Qt::AlignTop);
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(15, 10, 15, 10);
    column->addWidget(headingLabel(table->accessibleName(), 1.15));
    column->addWidget(table, 1);
    column->addWidget(notes);
    return cardAround(content);
}

}  // namespace

CrowdAnswers::CrowdAnswers(Studio* studio)
    : study_(&studio->part<RecognitionStudy>()),
      laws_(new CellTableView("crowdLaws", tr("The whole job: formula and simulation"))),
      model_(new CellTableView("crowdModel", tr("The model alone: simulation and real run"))),
      lawNotes_(mutedLabel()),
      modelNotes_(mutedLabel()) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(answersCard(laws_, lawNotes_), 3);
    row->addWidget(answersCard(model_, modelNotes_), 2);
    connect(study_, &RecognitionStudy::changed, this, &FeatureAnswers::changed);
}

bool CrowdAnswers::suits(const RunEntry& entry) const { return crowdLedgerIn(*entry.digest) != nullptr; }

void CrowdAnswers::measure(const RunEntry& entry, bool again) {
    if (again || study_->scenario() != entry.run->scenario) study_->measure(entry.run->scenario);
}

bool CrowdAnswers::canMeasureAgain() const {
    const std::optional<Result<RealRecognition>>& result = study_->result();
    return result.has_value() && result->ok();
}

bool CrowdAnswers::busy() const { return study_->busy(); }

FeatureAnswers::Summary CrowdAnswers::showRun(const RunEntry& entry) {
    const SystemFigureCells figures = systemFigureCells(*entry.run, *entry.digest);
    QList<QList<TwinCell>> rows;
    for (int row = 0; row < figures.table.rows; ++row)
        if (const QList<TwinCell> cells = figures.table.row(row); !cells[figureFormulaColumn].text.isEmpty())
            rows << cells.first(figureLawColumn);
    laws_->setTable(tableOfRows(figures.table.columns.mid(0, figureLawColumn), rows));
    lawNotes_->setText(rows.isEmpty() ? tr("No formula applies to this crowd.") : figures.notes.mid(0, 4).join('\n'));

    const std::optional<double> accuracy = figureValue(entry.run->systemFigures, "accuracy");
    const std::optional<double> expected = entry.run->scenario->system->expected("accuracy");
    QString text = tr("The simulation says %1.").arg(briefSeconds(entry.run->trace->end().seconds()));
    if (accuracy && std::isfinite(*accuracy))
        text = expected ? tr("The formula says %1 of the labels are right, the simulation %2.")
                              .arg(percentText(100 * *expected), percentText(100 * *accuracy))
                        : tr("The simulation says %1 of the labels are right.").arg(percentText(100 * *accuracy));
    return {{text, joinedSentences({showRecognition(), tr("People are simulated; only your own answers are real.")})},
            tr("The model classifies the same images in the simulation and on this computer."),
            tr("The formulas give what is expected over all seeds; the simulation is one of them.")};
}

QString CrowdAnswers::showRecognition() {
    const std::optional<Result<RealRecognition>>& result = study_->result();
    if (!result || !*result) {
        model_->setTable({});
        modelNotes_->setText(result ? messageText(result->error().cause) : tr("Running on this computer…"));
        return {};
    }
    const RealRecognition& found = **result;
    const auto counts = [&](const QString& title, std::uint32_t RecognitionCounts::*count) {
        return QList<TwinCell>{{title},
                               numberCell(countText(found.simulated.*count), found.simulated.*count),
                               numberCell(countText(found.real.*count), found.real.*count)};
    };
    const QString total = countText(found.guesses.size());
    const TwinColumn images{.title = tr("Of %1 images").arg(total), .exportTitle = releasedHeading("Of " + total + " pictures")};
    model_->setTable(tableOfRows({images, {tr("Simulation")}, {tr("Real run")}},
                                 {counts(tr("classified correctly"), &RecognitionCounts::right),
                                  counts(tr("model-labelled"), &RecognitionCounts::modelLabelled),
                                  counts(tr("correct among those"), &RecognitionCounts::rightOfThose),
                                  {{tr("time")},
                                   numberCell(briefSeconds(found.simulated.seconds), found.simulated.seconds),
                                   numberCell(briefSeconds(found.real.seconds), found.real.seconds)}}));
    QStringList notes{tr("Threads on this computer: %1.").arg(found.threads)};
    for (const Message& note : found.notes) notes << messageText(note);
    modelNotes_->setText(joinedSentences(notes));
    return found.differing == 0
               ? tr("On this computer the model gave every image the same label as in the simulation.")
               : tr("On this computer the model labelled %1 of the images differently.").arg(countText(found.differing));
}

}  // namespace loom
