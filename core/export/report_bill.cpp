// The bill: its items, energy and carbon, their curves, and who pays.
#include <algorithm>
#include <string>
#include <vector>

#include "core/base/units.h"
#include "core/bill/bill_text.h"
#include "core/export/report_parts.h"

namespace loom {

namespace {

constexpr std::size_t kMostPayerRows = 30;

std::string itemText(const ReportView& view, const BillItem& item) {
    constexpr Phrase kOfPart[] = {Phrase::nodes,   Phrase::nodeStarts, Phrase::traffic,
                                  Phrase::storage, Phrase::requests,   Phrase::electricity};
    constexpr Phrase kOfTerms[] = {Phrase::onDemandNodes, Phrase::spotNodes, Phrase::reservedNodes};
    const std::string what =
        item.part == BillPart::nodes
            ? view.say(Phrase::counted, view.say(kOfTerms[static_cast<std::size_t>(item.terms)]), std::to_string(item.nodes))
            : view.say(kOfPart[static_cast<std::size_t>(item.part)]);
    return item.name.empty() ? what : view.say(Phrase::labelled, what, item.name);
}

std::string originParagraph(const ReportView& view, Phrase own, Phrase example, const SheetOrigin& origin) {
    if (!origin.example && origin.date.empty() && origin.source.empty()) return {};
    std::string text = view.say(origin.example ? example : own);
    if (!origin.date.empty()) text = view.say(Phrase::counted, text, origin.date);
    return paragraph(origin.source.empty() ? text : view.say(Phrase::labelled, text, origin.source));
}

std::string billTiles(const ReportView& view, const Bill& bill, const std::string& currency) {
    std::string out = "<div class=\"key\">\n";
    if (bill.cost) out += keyTile(formatMoney(*bill.cost, currency), view.say(Phrase::cost));
    if (bill.cost && view.metrics.committed > 0)
        out += keyTile(formatMoney(*bill.cost / static_cast<double>(view.metrics.committed), currency),
                       view.say(Phrase::costPerTask));
    if (bill.energy)
        out += keyTile(formatEnergy(*bill.energy), view.say(Phrase::energy)) +
               keyTile(formatPower(bill.peakPower), view.say(Phrase::peakPower));
    if (bill.carbon) out += keyTile(formatCarbon(*bill.carbon), view.say(Phrase::carbon));
    return out +
           keyTile(formatNumber(bill.meanNodes, 3) + " / " + std::to_string(bill.peakNodes), view.say(Phrase::meanAndPeakNodes)) +
           "</div>\n";
}

std::string itemTable(const ReportView& view, const Bill& bill, const std::string& currency) {
    if (!bill.cost) return {};
    HtmlTable table({view.say(Phrase::billItem), view.say(Phrase::quantity), currency}, "tnn");
    for (const BillItem& item : bill.items) table.add({itemText(view, item), formatQuantityOf(item), formatAmount(item.cost)});
    table.add({view.say(Phrase::total), secondsText(bill.seconds), formatAmount(*bill.cost)});
    if (bill.idleCost && bill.costOf(BillPart::nodes) > 0)
        table.add({view.say(Phrase::idleCost), "", formatAmount(*bill.idleCost)});
    return table.html();
}

std::string payerTable(const ReportView& view, const Bill& bill, const std::vector<Payer>& payers, Phrase noun,
                       const std::string& currency) {
    if (payers.size() < 2) return {};
    std::vector<std::string> titles{view.say(noun), view.say(Phrase::coreTime), view.say(Phrase::payerShare)};
    if (bill.cost) titles.push_back(currency);
    if (bill.energy) titles.push_back(view.say(Phrase::energy));
    if (bill.carbon) titles.push_back(view.say(Phrase::carbon));
    HtmlTable table(titles, "tnnnnn");
    const std::size_t shown = std::min(payers.size(), kMostPayerRows);
    for (std::size_t i = 0; i < shown; ++i) {
        const Payer& payer = payers[i];
        std::vector<std::string> cells{payer.name.empty() ? "–" : payer.name, formatNodeHours(payer.coreSeconds),
                                       view.percent(payer.share)};
        if (bill.cost) cells.push_back(formatAmount(*bill.cost * payer.share));
        if (bill.energy) cells.push_back(formatEnergy(*bill.energy * payer.share));
        if (bill.carbon) cells.push_back(formatCarbon(*bill.carbon * payer.share));
        table.add(cells);
    }
    return table.html() + leftOut(view, shown, payers.size());
}

template <class Format>
std::string billCurve(const ReportView& view, Phrase title, const Series& series, Format format, const char* color) {
    const double top = series.value.empty() ? 0 : std::ranges::max(series.value);
    return top > 0 && view.end() > 0 ? peakChart(view, view.say(title), series, top, format(top), color) : "";
}

}  // namespace

std::string billSection(const ReportView& view) {
    const Scenario& scenario = *view.run.scenario;
    BillCurves curves;
    const std::optional<Bill> bill = isBilled(scenario) ? billOf(view.run, &curves) : std::nullopt;
    if (!bill) return {};
    const std::string currency = currencyOf(scenario);
    std::string out =
        heading(view.say(scenario.tariff != nullptr ? Phrase::bill : Phrase::nodesCourse)) + billTiles(view, *bill, currency);
    if (const Tariff* tariff = scenario.tariff.get()) {
        if (tariff->prices) out += originParagraph(view, Phrase::ownPrices, Phrase::examplePrices, tariff->prices->origin);
        if (tariff->power) out += originParagraph(view, Phrase::ownPower, Phrase::examplePower, tariff->power->origin);
    }
    out += itemTable(view, *bill, currency);
    const std::string payers = payerTable(view, *bill, bill->users, Phrase::user, currency) +
                               payerTable(view, *bill, bill->queues, Phrase::queue, currency);
    if (!payers.empty()) out += paragraph(view.say(Phrase::payersNote)) + payers;
    out += billCurve(
        view, Phrase::nodesCourse, curves.nodes, [](double nodes) { return formatNumber(nodes); }, "#1f5fa8");
    out += billCurve(
        view, Phrase::moneyCourse, curves.money, [&](double money) { return formatMoney(money, currency); }, "#2e7d32");
    out += billCurve(view, Phrase::powerCourse, curves.power, formatPower, "#984a00");
    return out + billCurve(view, Phrase::carbonCourse, curves.carbon, formatCarbon, "#57606a");
}

}  // namespace loom
