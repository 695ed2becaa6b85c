#include "app/features/regions/region_view.h"

#include <utility>

#include <QPainter>

#include "app/style/theme.h"
#include "app/views/canvas/paint_helpers.h"
#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/results/edge/device_meter.h"
#include "core/scenario/operations/billing_tariff.h"

namespace loom {

RegionView::RegionView(ViewState* state, QWidget* parent)
    : RunCanvas(state, parent), reader_([this, state](RegionData fresh) {
          if (fresh.run == state->run()) data_ = std::move(fresh);
          contentChanged();
      }) {
    setObjectName(QStringLiteral("regionView"));
    setAccessibleName(tr("Tiers and regions"));
    setMinimumHeight(9 * fontMetrics().height());
    for (const auto signal : {&ViewState::runChanged, &ViewState::runGrew})
        connect(state, signal, this, [this, state] {
            if (data_ && data_->run != state->run()) data_.reset();
            isStale_ = true;
            if (isVisible()) read();
        });
}

void RegionView::read() {
    const RunPtr& run = state()->run();
    if (!std::exchange(isStale_, false) || !run || !hasSeveralSites(*run->scenario)) return;
    const bool isNew = !data_;
    if (!data_) data_ = RegionData{run, SiteMap(*run->scenario->platform)};
    reader_.request(
        [run, map = data_->map](const Progress*) {
            const bool hasDevices = run->scenario->platform->edgeDevices() != nullptr;
            return RegionData{run, map, siteRoutesOf(*run, map), hasDevices ? batteryLevels(*run) : std::vector<Series>()};
        },
        isNew);
}

void RegionView::finishReading() {
    read();
    reader_.wait();
}

RegionLayout RegionView::layoutIn(const RegionData& shown, const QRect& target) const {
    const double line = fontMetrics().height();
    return {shown.map, shown.run->scenario->platform->nodeCount(), state()->cursor(),
            QRectF(target).adjusted(8, 4, -8, -line - 4), line};
}

void RegionView::paintVector(QPainter& painter, const QRect& target) {
    finishReading();
    paintInto(painter, target);
}

void RegionView::paintInto(QPainter& painter, const QRect& target) {
    painter.fillRect(target, Theme::instance().colors().panel);
    if (!data_) return setNotice({});
    const RegionData& shown = *data_;
    const RegionLayout places = layoutIn(shown, target);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(pixelFont(font(), 0.9, false));
    RegionPainter(painter, *state(), shown, places)
        .paint(QRectF(target).adjusted(8, target.height() - fontMetrics().height() - 2, -8, -2));
    painter.restore();
    const bool isPartial = shown.routes.size() > RegionPainter::kMaxArrows || ranges::any_of(places.boxes(), &QRectF::isNull);
    setNotice(isPartial ? tr("Not all sites and routes are drawn. Press T for a table of all routes.") : QString());
}

Selection RegionView::at(QPointF position) const {
    if (!data_) return {};
    const RegionLayout places = layoutIn(*data_, rect());
    for (std::size_t n = 0; n < places.chips().size(); ++n)
        if (places.chips()[n].contains(position)) return NodeId(n);
    return {};
}

QString RegionView::describe(const Selection& thing) const {
    QStringList lines{RunCanvas::describe(thing)};
    if (const NodeId node = thing.node(); data_ && node.valid()) {
        const SiteMap& map = data_->map;
        if (const std::optional<double> charge = data_->chargeOf(node, state()->cursor()))
            lines << tr("Battery: %1 %").arg(qRound(100 * *charge));
        if (const std::uint32_t site = map.siteOf(node, state()->cursor()); site != map.homeOf(node))
            lines << tr("Handed over to %1; it began at %2")
                         .arg(toQString(map.sites()[site].name), toQString(map.sites()[map.homeOf(node)].name));
    }
    return lines.join(u'\n');
}

QList<TwinColumn> RegionView::twinColumns() const {
    const QString currency = data_ ? toQString(currencyOf(*data_->run->scenario)) : QString();
    return {{tr("From")},          {tr("To")}, {tr("Data"), "B"}, {tr("Restricted"), "B"}, {tr("Against the rules"), "B"},
            {tr("Cost"), currency}};
}

TwinCell RegionView::twinCell(int row, int column) const {
    if (!data_ || row >= std::ssize(data_->routes)) return {};
    const SiteRoute& route = data_->routes[static_cast<std::size_t>(row)];
    if (column < 2) return {messageText(data_->map.sites()[column == 0 ? route.from : route.to].title())};
    const CrossedData crossed = route.until(state()->cursor());
    const double sizes[]{crossed.bytes, crossed.restricted, crossed.forbidden};
    if (column - 2 < std::ssize(sizes)) return {quantityText(sizes[column - 2], Dimension::bytes), sizes[column - 2]};
    return {toQString(formatAmount(crossed.cost)), crossed.cost};
}

}  // namespace loom
