// The planning of a transformer's training. Its runs are runs of ranks.
#include <QPainter>

#include "app/features/training/training_page.h"
#include "app/features/training/training_plan_study.h"
#include "app/frame/feature.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"

namespace loom {

namespace {

// The passes of a pipeline of four stages.
void paintTrainingEmblem(QPainter& painter, const QRectF& area) {
    const ThemeColors& colors = Theme::instance().colors();
    const QSizeF pass(area.width() / 7, area.height() / 4);
    for (int stage = 0; stage < 4; ++stage)
        for (int batch = 0; batch < 4; ++batch)
            painter.fillRect(QRectF(QPointF((stage + batch) * pass.width(), stage * pass.height()), pass).adjusted(0, 0, -2, -6),
                             batch == 0 ? colors.accent : colors.border);
}

}  // namespace

Feature trainingFeature() {
    Feature feature;
    feature.addPage(MainTab::plan,
                    {.key = "training",
                     .english = QT_TRANSLATE_NOOP("Views", "Training"),
                     .make = makeWithStudio<TrainingPage>,
                     .suitsDocument = [](Studio& studio) { return studio.part<TrainingPlanStudy>().isOfDocument(); },
                     .manual = "how-to/plan-training.md"},
                    {figureRow("training-chart", QT_TRANSLATE_NOOP("Views", "Training time")),
                     figureRow("training-terms", QT_TRANSLATE_NOOP("Views", "Memory and time breakdown")),
                     panelRow("training-sizes", QT_TRANSLATE_NOOP("Views", "Table")),
                     panelRow("training-levers", QT_TRANSLATE_NOOP("Views", "Sensitivity")),
                     panelRow("training-spares", QT_TRANSLATE_NOOP("Views", "Spare servers")),
                     panelRow("training-command", QT_TRANSLATE_NOOP("Views", "Command line"))});
    feature.questions = {{.key = "training",
                          .english = QT_TRANSLATE_NOOP("Views", "How many GPUs to train?"),
                          .hint = QT_TRANSLATE_NOOP("Views", "model, tokens, deadline, failures"),
                          .paintEmblem = paintTrainingEmblem,
                          .after = "plan"}};
    return feature;
}

}  // namespace loom
