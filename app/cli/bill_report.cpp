#include "app/cli/bill_report.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "app/cli/output.h"
#include "core/base/join.h"
#include "core/bill/bill_text.h"
#include "core/scenario/billing_examples.h"
#include "sim/study/scenario_json.h"

namespace loom::cli {

namespace {

constexpr std::size_t kMostPayersPrinted = 10;

std::string originLine(const std::string& what, const SheetOrigin& origin) {
    return what + (origin.example ? " (an example)" : "") + (origin.date.empty() ? "" : " of " + origin.date) +
           (origin.source.empty() ? "" : ": " + oneLine(origin.source));
}

nlohmann::ordered_json payersJson(const Bill& bill, const std::vector<Payer>& payers) {
    nlohmann::ordered_json rows = nlohmann::ordered_json::array();
    for (const Payer& payer : payers) {
        nlohmann::ordered_json row{{"name", payer.name}, {"coreSeconds", payer.coreSeconds}, {"share", payer.share}};
        for (const auto& [key, all] : {std::pair("cost", bill.cost), {"energy", bill.energy}, {"carbon", bill.carbon}})
            if (all) row[key] = *all * payer.share;
        rows.push_back(std::move(row));
    }
    return rows;
}

std::string billItemTitle(const BillItem& item) {
    std::string title = billPartWord(item.part);
    if (item.part == BillPart::nodes)
        title = std::to_string(item.nodes) + (item.nodes == 1 ? " node, " : " nodes, ") + termsWord(item.terms);
    return item.name.empty() ? title : title + ": " + item.name;
}

void printBillItems(const RunMeasures& measures, const Bill& bill) {
    Table table({"bill", "quantity", currencyOf(*measures.run().scenario)});
    for (const BillItem& item : bill.items) table.add({billItemTitle(item), formatQuantityOf(item), formatAmount(item.cost)});
    table.add({"total", seconds(bill.seconds), formatAmount(bill.cost.value_or(0))});
    if (bill.idleCost && bill.costOf(BillPart::nodes) > 0)
        table.add({"of it for idle nodes and cores", "", formatAmount(*bill.idleCost)});
    if (const Result<MeasureValue> each = measures.value("costPerTask")) table.add({"a task", "", formatAmount(each->value)});
    std::printf("\n");
    table.print();
}

void printBillFigures(const RunMeasures& measures, const Bill& bill) {
    Table table({bill.energy ? "nodes and energy" : "nodes", "value"});
    table.add({"nodes up: mean, peak", figure(bill.meanNodes, 4) + ", " + std::to_string(bill.peakNodes)});
    table.add({"node time paid", formatNodeHours(bill.nodeSeconds)});
    if (bill.energy) {
        table.add({"energy", formatEnergy(*bill.energy)});
        if (bill.equipmentEnergy != *bill.energy) table.add({"of it without PUE", formatEnergy(bill.equipmentEnergy)});
        table.add({"power: mean, peak", formatPower(measures.value("meanPower")->value) + ", " + formatPower(bill.peakPower)});
    }
    if (bill.carbon) table.add({"carbon", formatCarbon(*bill.carbon)});
    std::printf("\n");
    table.print();
}

void printPayers(const Bill& bill, const std::vector<Payer>& payers, const char* noun, const std::string& currency) {
    if (payers.size() < 2) return;
    std::vector<std::string> heading{noun, "core time", "share"};
    if (bill.cost) heading.push_back(currency);
    if (bill.energy) heading.emplace_back("energy");
    if (bill.carbon) heading.emplace_back("carbon");
    Table table(heading);
    const auto add = [&](const Payer& payer) {
        std::vector<std::string> cells{payer.name.empty() ? "(none)" : payer.name, formatNodeHours(payer.coreSeconds),
                                       figure(100 * payer.share, 3) + " %"};
        if (bill.cost) cells.push_back(formatAmount(*bill.cost * payer.share));
        if (bill.energy) cells.push_back(formatEnergy(*bill.energy * payer.share));
        if (bill.carbon) cells.push_back(formatCarbon(*bill.carbon * payer.share));
        table.add(std::move(cells));
    };
    const std::size_t shown = std::min(payers.size(), kMostPayersPrinted);
    for (std::size_t i = 0; i < shown; ++i) add(payers[i]);
    Payer rest{std::to_string(payers.size() - shown) + " more (--json has all)"};
    for (std::size_t i = shown; i < payers.size(); ++i) {
        rest.coreSeconds += payers[i].coreSeconds;
        rest.share += payers[i].share;
    }
    if (shown < payers.size()) add(rest);
    std::printf("\n");
    table.print();
}

}  // namespace

Result<std::string> sheetSetting(const std::string& key, const std::string& word) {
    if (word.starts_with('{')) return key + "=" + word;
    if (word == "none") return key + "=null";
    std::string name = word;
    if (word.starts_with(kExamplePrefix)) {
        const Result<const ExampleSheet*> example = findExample(key == "prices" ? examplePrices() : examplePower(), word);
        if (!example) return example.error();
    } else {
        std::error_code failed;
        name = std::filesystem::absolute(word, failed).string();
    }
    return key + "=" + nlohmann::ordered_json(name).dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

std::vector<std::string> originLines(const Scenario& scenario) {
    std::vector<std::string> lines;
    const Tariff* tariff = scenario.tariff.get();
    if (tariff == nullptr) return lines;
    if (tariff->prices) lines.push_back(originLine("prices", tariff->prices->origin));
    if (tariff->power) lines.push_back(originLine("power figures", tariff->power->origin));
    std::erase_if(lines, [](const std::string& line) { return line == "prices" || line == "power figures"; });
    return lines;
}

void addBillJson(const RunMeasures& measures, nlohmann::ordered_json& json) {
    const Scenario& scenario = *measures.run().scenario;
    if (scenario.tariff == nullptr || measures.bill() == nullptr) return;
    const Bill& bill = *measures.bill();
    nlohmann::ordered_json out{{"seconds", bill.seconds}};
    addOriginsJson(scenario, out);
    out["items"] = nlohmann::ordered_json::array();
    for (const BillItem& item : bill.items) {
        nlohmann::ordered_json row{{"part", billPartWord(item.part)}, {"name", item.name}};
        if (item.nodes > 0) row.update({{"nodes", item.nodes}, {"terms", termsWord(item.terms)}});
        row.update({{"quantity", item.quantity}, {"unit", billPartUnit(item.part)}, {"cost", item.cost}});
        out["items"].push_back(std::move(row));
    }
    out["users"] = payersJson(bill, bill.users);
    out["queues"] = payersJson(bill, bill.queues);
    json["bill"] = std::move(out);
}

void printBill(const RunMeasures& measures) {
    const Scenario& scenario = *measures.run().scenario;
    if (!isBilled(scenario)) return;
    const Bill* bill = measures.bill();
    if (bill == nullptr) {
        std::printf("\nthe bill needs --record %s\n", wordOf(detailForBill(scenario)));
        return;
    }
    if (bill->cost) printBillItems(measures, *bill);
    printBillFigures(measures, *bill);
    printPayers(*bill, bill->users, "user", currencyOf(scenario));
    printPayers(*bill, bill->queues, "queue", currencyOf(scenario));
    if (const std::string origins = joinTexts(originLines(scenario), "\n"); !origins.empty())
        std::printf("\n%s\n", origins.c_str());
}

}  // namespace loom::cli
