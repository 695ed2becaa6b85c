#include "core/results/bill/bill_report.h"

#include <string>
#include <utility>
#include <vector>

#include "core/results/bill/bill_text.h"
#include "core/scenario/operations/dated_traces.h"

namespace loom {

namespace {

constexpr std::size_t kMaxPayersOnTerminal = 10, kMaxPayersOnPage = 30;

ReportValue sheetOriginData(const SheetOrigin& origin) {
    return ReportValue::object({{"date", origin.date}, {"source", origin.source}, {"example", origin.example}});
}

ReportTable billItemTable(const Bill& bill, const std::string& currency) {
    ReportTable table({{"", Text("bill")},
                       {"part"},
                       {"name"},
                       {"nodes"},
                       {"terms"},
                       {"quantity", Text("quantity")},
                       {"unit"},
                       {"cost", Message::verbatim(currency), formatAmount}});
    for (const BillItem& item : bill.items) {
        const auto ofNodes = [&](const ReportCell& cell) { return item.nodes > 0 ? cell : ReportCell::absent(); };
        table.add({billItemTitle(item), billPartWord(item.part), item.name, ofNodes(item.nodes), ofNodes(termsWord(item.terms)),
                   ReportCell(item.quantity, formatQuantityOf(item)), billPartUnit(item.part), item.cost});
    }
    return table;
}

ReportTable withBillTotals(ReportTable items, const Bill& bill, std::optional<double> costPerTask) {
    const auto add = [&](Text what, const std::string& quantity, double cost) {
        items.add({what, {}, {}, {}, {}, quantity, {}, cost});
    };
    add(Text("total"), seconds(bill.seconds), bill.cost.value_or(0));
    if (bill.idleCost && bill.costOf(BillPart::nodes) > 0) add(Text("of it for idle nodes and cores"), "", *bill.idleCost);
    if (costPerTask) add(Text("a task", "bill"), "", *costPerTask);
    return items;
}

ReportTable billFigureTable(const Bill& bill) {
    ReportTable table = ReportTable::ofFacts(bill.energy ? Text("nodes and energy") : Text("nodes", "bill"), Text("value"));
    table.add({Text("nodes up: mean, peak"), figure(bill.meanNodes, 4) + ", " + std::to_string(bill.peakNodes)});
    table.add({Text("node time paid"), formatNodeHours(bill.nodeSeconds)});
    if (bill.energy) {
        const double energy = *bill.energy;
        table.add({Text("energy"), formatEnergy(energy)});
        if (bill.equipmentEnergy != energy) table.add({Text("of it without PUE"), formatEnergy(bill.equipmentEnergy)});
        table.add({Text("power: mean, peak"),
                   formatPower(bill.seconds > 0 ? energy / bill.seconds : 0) + ", " + formatPower(bill.peakPower)});
    }
    if (bill.carbon) table.add({Text("carbon"), formatCarbon(*bill.carbon)});
    return table;
}

// Payers after the first `maxRows` share one row.
ReportTable billPayerTable(const Bill& bill, const std::vector<Payer>& payers, Text noun, const std::string& currency,
                           std::size_t maxRows) {
    ReportTable table({{"name", noun}, {"coreSeconds", Text("core time"), formatNodeHours}, {"share", Text("share"), percentOf}});
    std::vector<double> totals;
    const auto divide = [&](const std::optional<double>& total, ReportColumn column) {
        if (!total) return;
        totals.push_back(*total);
        table.columns.push_back(std::move(column));
    };
    divide(bill.cost, {"cost", Message::verbatim(currency), formatAmount});
    divide(bill.energy, {"energy", Text("energy"), formatEnergy});
    divide(bill.carbon, {"carbon", Text("carbon"), formatCarbon});
    const auto add = [&](const Payer& payer, const Message& title) {
        ReportRow row{ReportCell(payer.name, title), payer.coreSeconds, payer.share};
        for (const double total : totals) row.emplace_back(total * payer.share);
        table.add(std::move(row));
    };
    Payer rest;
    for (const Payer& payer : payers) {
        if (table.size() < maxRows) {
            add(payer, payer.name.empty() ? Message("(none)") : Message::verbatim(payer.name));
            continue;
        }
        rest.coreSeconds += payer.coreSeconds;
        rest.share += payer.share;
    }
    if (payers.size() > maxRows) add(rest, Message("%1 more (--json has all)", {payers.size() - maxRows}));
    return table;
}

}  // namespace

Message billItemTitle(const BillItem& item) {
    const Message title =
        item.part == BillPart::nodes
            ? Message("%1 %plural{node|nodes}1, %select{on-demand|spot|reserved|purchased}2",
                      {item.nodes, item.isBought ? 3 : static_cast<int>(item.terms)})
            : Message("%select{|starts|traffic|storage|requests|electricity|paid by the system}1", {static_cast<int>(item.part)});
    return item.name.empty() ? title : Message("%1: %2", {title, item.name});
}

Messages billOriginLines(const Tariff* tariff, bool withSources) {
    Messages lines;
    const auto add = [&](Text what, const SheetOrigin& origin) {
        const bool hasSource = withSources && !origin.source.empty();
        Message line = origin.example ? Message("%1 (an example)", {what}) : what;
        if (!origin.date.empty()) line = Message(Text("%1 of %2", "date"), {line, origin.date});
        if (hasSource) line = Message("%1: %2", {line, origin.source});
        if (origin.example || !origin.date.empty() || hasSource) lines.push_back(line);
    };
    if (tariff != nullptr && tariff->prices) add(Text("prices"), tariff->prices->origin);
    if (tariff != nullptr && tariff->power) add(Text("power data"), tariff->power->origin);
    return lines;
}

ReportValue billOriginData(const Tariff* tariff) {
    ReportValue data;
    if (tariff == nullptr) return data;
    if (tariff->prices) {
        data["prices"] = sheetOriginData(tariff->prices->origin);
        data["prices"]["currency"] = tariff->prices->currency;
    }
    if (tariff->power) data["power"] = sheetOriginData(tariff->power->origin);
    return data;
}

ReportSection billSection(const Scenario& scenario, const Bill& bill, std::optional<double> costPerTask,
                          ReportAudience audience) {
    const Tariff* tariff = scenario.tariff.get();
    const std::string currency = currencyOf(scenario);
    ReportSection section(tariff != nullptr ? Text("Money, energy, carbon") : Text("Nodes that are up"));
    const ReportTable items = billItemTable(bill, currency);
    if (bill.cost) section.table(withBillTotals(items, bill, costPerTask));
    section.table(billFigureTable(bill));
    if (tariff != nullptr && tariff->tracesEnd && bill.seconds > *tariff->tracesEnd)
        section.line(traceRepeatsText(*tariff->tracesEnd));
    const bool isPage = audience == ReportAudience::page;
    if (isPage && (bill.users.size() > 1 || bill.queues.size() > 1))
        section.paragraph(
            Text("Who pays: the whole bill, idle nodes included, is divided by the price of the cores and "
                 "devices that each held."));
    const std::size_t maxPayers = audience == ReportAudience::program ? SIZE_MAX
                                  : isPage                            ? kMaxPayersOnPage
                                                                      : kMaxPayersOnTerminal;
    const ReportTable users = billPayerTable(bill, bill.users, Text("user"), currency, maxPayers),
                      queues = billPayerTable(bill, bill.queues, Text("queue"), currency, maxPayers);
    for (const ReportTable* payers : {&users, &queues})
        if (payers->size() > 1) section.table(*payers);
    section.paragraphOfLines(billOriginLines(tariff));
    if (tariff == nullptr) return section;
    ReportValue& data = section.data["bill"];
    data["seconds"] = bill.seconds;
    data.merge(billOriginData(tariff));
    data.merge(ReportValue::object({{"items", items.data()}, {"users", users.data()}, {"queues", queues.data()}}));
    return section;
}

}  // namespace loom
