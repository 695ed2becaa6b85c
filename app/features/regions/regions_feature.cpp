// Runs across tiers, regions and providers.
#include "app/features/lessons/lesson_hooks.h"
#include "app/frame/feature.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "app/views/cluster/cluster_view.h"
#include "core/base/money_text.h"
#include "core/scenario/operations/billing_tariff.h"

namespace loom {

namespace {

// The live cluster, with a twin that has a row for each route between two sites.
class RegionView : public ClusterView {
    Q_DECLARE_TR_FUNCTIONS(loom::RegionView)

public:
    explicit RegionView(Studio* studio) : ClusterView(&studio->view(), &studio->network()) {
        setObjectName(QStringLiteral("regionView"));
        setAccessibleName(tr("Tiers and regions"));
    }

    [[nodiscard]] QList<TwinColumn> twinColumns() const override {
        const QString currency = state()->run() ? toQString(currencyOf(*state()->run()->scenario)) : QString();
        return {{tr("From")},          {tr("To")}, {tr("Data"), "B"}, {tr("Restricted"), "B"}, {tr("Against the rules"), "B"},
                {tr("Cost"), currency}};
    }
    [[nodiscard]] int twinRowCount() const override {
        return inputs().sites() != nullptr ? static_cast<int>(inputs().sites()->routes.size()) : 0;
    }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override {
        if (row >= twinRowCount()) return {};
        const SiteRoute& route = inputs().sites()->routes[static_cast<std::size_t>(row)];
        if (column < 2) return {messageText(cluster().wiring().sites->sites()[column == 0 ? route.from : route.to].title())};
        const CrossedData crossed = route.until(state()->cursor());
        const double sizes[]{crossed.bytes, crossed.restricted, crossed.forbidden};
        if (column - 2 < std::ssize(sizes)) return {quantityText(sizes[column - 2], Dimension::bytes), sizes[column - 2]};
        return {toQString(formatAmount(crossed.cost)), crossed.cost};
    }
    [[nodiscard]] Selection twinThing(int /*row*/) const override { return {}; }
    [[nodiscard]] int selectedTwinRow() const override { return -1; }
};

}  // namespace

Feature regionsFeature() {
    constexpr const char* kTitle = QT_TRANSLATE_NOOP("Views", "Tiers and regions");
    Feature feature;
    feature.addParts("watch", {{.key = "regions",
                                .english = kTitle,
                                .kind = ViewKind::figure,
                                .make = makeWithStudio<RegionView>,
                                .manual = "explanations/regions-and-clouds.md"}});
    feature.scenes = {{.key = "regions",
                       .english = kTitle,
                       .main = {{"regions", 11000}, {"timeline"}},
                       .side = {{"inspector"}},
                       .opensWith = isAboutSites}};
    feature.of<LessonHooks>().views = {{.key = "regions", .height = 7}};
    return feature;
}

}  // namespace loom
