// The chance of losing stored data.
#include "app/features/durability/durability_page.h"
#include "app/frame/feature.h"

namespace loom {

Feature durabilityFeature() {
    Feature feature;
    feature.addPage(MainTab::plan,
                    {.key = "durability",
                     .english = QT_TRANSLATE_NOOP("Views", "Data loss"),
                     .make = makeWithStudio<DurabilityPage>,
                     .manual = "explanations/durability.md"},
                    {figureRow("durability-chart", QT_TRANSLATE_NOOP("Views", "Nines of durability")),
                     panelRow("durability-layouts", QT_TRANSLATE_NOOP("Views", "Layouts compared")),
                     panelRow("durability-events", QT_TRANSLATE_NOOP("Views", "Simultaneous failures")),
                     panelRow("durability-causes", QT_TRANSLATE_NOOP("Views", "Causes of loss")),
                     panelRow("durability-command", QT_TRANSLATE_NOOP("Views", "Command line"))});
    return feature;
}

}  // namespace loom
