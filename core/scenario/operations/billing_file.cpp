#include "core/scenario/operations/billing_file.h"

#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/file.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/extension/core_feature.h"
#include "core/io/fields/json_values.h"
#include "core/io/text/plain_text.h"
#include "core/model/graph/job_facts.h"
#include "core/model/platform/gpu_cluster.h"
#include "core/model/platform/location.h"
#include "core/scenario/json_document.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/operations/billing_examples.h"
#include "core/scenario/operations/billing_sheets.h"
#include "core/scenario/operations/dated_traces.h"
#include "core/scenario/operations/traffic_prices.h"
#include "core/systems/system.h"

namespace loom {

namespace {

constexpr JsonLimits kSheetLimits{.bytes = 16u << 20};
constexpr std::string_view kSpotNodesWord = "spot", kGpuNodesWord = "gpu";

template <class Sheet>
using DescribeSheet = void (*)(Fields&, Sheet&);

// A name, or an object that is checked and kept as it was written.
template <class Sheet>
void declareSheetSource(Fields& f, const char* key, SheetSource& source, const char* definition, DescribeSheet<Sheet> describe) {
    FieldDef field = f.key(key, "a file, example:NAME or an object").since(kWithJobs);
    const bool isObject = field.given() != nullptr && field.given()->is_object();
    if (Sheet sheet; field.takes(isObject, false)) {
        field.object(definition, sheet, describe);
        if (field.given() != nullptr) source.json = compactJson(*field.given());
    }
    const auto readName = [&](const Json& value) -> Status {
        if (value.is_string() && !value.get_ref<const std::string&>().empty()) return readText(value, source.name);
        return failure("expected an object, a file's name or \"example:NAME\", found %1", {kindOf(value)});
    };
    if (field.takes(!isObject, !source.empty()))
        field.orWord("none").readBy(readName).schema(R"({"type": "string", "minLength": 1})").writtenAs(source.name).custom([&] {
            const Result<Json> sheet = parseJson(source.json);
            return sheet ? *sheet : Json();
        });
}

Result<std::string> textOfSheetFile(const std::string& path) {
    Result<std::string> text = readWholeFile(path, kSheetLimits.bytes);
    return text ? plainText(std::move(*text)) : text;
}

// `asRead` gets the object that the source stands for.
template <class Sheet>
Status loadSheet(const char* key, const SheetSource& source, const std::string& folder, const std::vector<ExampleSheet>& examples,
                 DescribeSheet<Sheet> describe, std::optional<Sheet>& out, SheetSource& asRead, Messages& warnings) {
    if (source.empty()) return Done{};
    const std::string file = source.namesFile() ? (std::filesystem::path(folder) / source.name).string() : std::string();
    Result<std::string> text = source.json;
    if (source.namesFile()) {
        text = textOfSheetFile(file);
    } else if (!source.name.empty()) {
        const Result<const ExampleSheet*> example = findExample(examples, source.name);
        if (!example) return failureAt(key, example.error().cause);
        text = (*example)->json;
    }
    if (!text) return text.error().in(file);
    Result<Json> json = parseJson(*text, kSheetLimits);
    if (!json) return json.error().in(file);
    const std::string beside = file.empty() ? folder : std::filesystem::path(file).parent_path().string();
    if (Status traces = inlineTraceFiles(*json, beside); !traces) return traces;
    if (const Status read = readFields(*json, file.empty() ? key : "", [&](Fields& f) { describe(f, engaged(out)); }); !read)
        return read.error().in(file);
    asRead.json = compactJson(*json);
    for (Message& warning : warningsOfDayLists(*json)) warnings.push_back(std::move(warning));
    return Done{};
}

// Belonging to a group does not make the storage node a machine of that kind. A row is for people and clients only if it names
// them.
bool isOfKind(const NodeInfo& node, bool isClient, const SheetNodes& kind) {
    if (node.cores == 0) return ranges::find(kind.on, node.name) != kind.on.end();
    if (!isClient) return kind.on.empty() ? !node.person : !nameAnswering(node, kind.on).empty();
    // A client inherits the region and the continent of its server, so these do not name it.
    const NodeLocation at = locationOf(node);
    return ranges::any_of(kind.on, [&](const std::string& word) {
        const std::string_view name = placeOfLabel(nameAnswering(node, {word}));
        return !name.empty() && (name == at.zone || (name != at.region && name != at.continent));
    });
}

// The nodes selected by "spot", "gpu", a GPU type or "FIRST..LAST", which their own words do not tell. Empty if there are none.
std::vector<bool> nodesOfSets(const Scenario& scenario, const std::vector<std::string>& words) {
    std::vector<bool> named;
    const auto add = [&](const std::string& set) {
        const Result<std::vector<NodeId>> nodes = selectNodes(set, *scenario.platform);
        if (!nodes) return;
        named.resize(scenario.platform->nodeCount());
        for (const NodeId node : *nodes) named[node.index()] = true;
    };
    for (const std::string& word : words) {
        if (word.find("..") != std::string::npos) add(word);
        if (const std::string label = std::string(kGpuTypeLabel) + word; scenario.file.modelRevision > ModelRevision::version18)
            for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n) {
                const NodeInfo& node = scenario.platform->node(NodeId(n));
                if (word == kGpuNodesWord ? !isGpuNode(node) : ranges::count(node.labels, label) == 0) continue;
                named.resize(scenario.platform->nodeCount());
                named[n] = true;
            }
        if (word != kSpotNodesWord) continue;
        for (const SpotReclaims& spot : scenario.file.failures.spot) add(spot.nodes);
    }
    return named;
}

template <class Row>
std::vector<std::uint32_t> rowsOfNodes(const Scenario& scenario, const std::vector<Row>& rows) {
    const Platform& platform = *scenario.platform;
    std::vector<std::uint32_t> rowOf(platform.nodeCount(), Tariff::kNoRow);
    const std::vector<bool> isClient = clientNodes(scenario);
    for (std::uint32_t r = 0; r < rows.size(); ++r) {
        const SheetNodes& kind = rows[r].kind;
        const std::vector<bool> inSets = nodesOfSets(scenario, kind.on);
        std::uint32_t taken = 0;
        for (std::size_t n = 0; n < rowOf.size() && (kind.count == 0 || taken < kind.count); ++n) {
            if (rowOf[n] != Tariff::kNoRow) continue;
            if ((inSets.empty() || !inSets[n]) && !isOfKind(platform.node(NodeId(n)), isClient[n], kind)) continue;
            rowOf[n] = r;
            ++taken;
        }
    }
    // A larger cluster calls the copies of a node NAME_2, NAME_3 and so on. They take the row that names their original.
    for (std::size_t n = 0; n < rowOf.size(); ++n) {
        const std::string& name = platform.node(NodeId(n)).name;
        const std::size_t mark = name.find_last_not_of("0123456789");
        if (mark + 1 >= name.size() || mark == std::string::npos || name[mark] != '_' ||
            (rowOf[n] != Tariff::kNoRow && !rows[rowOf[n]].kind.on.empty()))
            continue;
        const auto row =
            ranges::find_if(rows, [&](const Row& each) { return ranges::count(each.kind.on, name.substr(0, mark)) > 0; });
        if (row != rows.end() && row->kind.count == 0) rowOf[n] = static_cast<std::uint32_t>(row - rows.begin());
    }
    return rowOf;
}

constexpr Text kOfPrices("prices: %1");
constexpr Text kOfPower("power: %1");

void warnOfSheet(Scenario& scenario, const Text& sheet, const Message& warning) {
    scenario.warnings.push_back(Message(sheet, {warning}));
}

void warnOfNodesWithoutRow(Scenario& scenario, const std::vector<std::uint32_t>& rowOf, const Text& sheet,
                           const Message& effect) {
    std::size_t count = 0;
    std::string first;
    const std::vector<bool> isClient = clientNodes(scenario);
    for (std::size_t n = 0; n < rowOf.size(); ++n) {
        const NodeInfo& node = scenario.platform->node(NodeId(n));
        if (rowOf[n] == Tariff::kNoRow && node.cores > 0 && !node.person && !isClient[n] && count++ == 0) first = node.name;
    }
    if (count == 0) return;
    const Message others = count == 1 ? Message() : Message(" and %1 more", {count - 1});
    warnOfSheet(scenario, sheet, Message("no row is for node '%1'%2; such a node %3", {first, others, effect}));
}

// Without this warning, a typo would silently move nodes to a later row.
void warnOfUnknownWords(Scenario& scenario, const Text& sheet, const std::vector<std::string>& words) {
    std::vector<std::string> unknown;
    for (const std::string& word : words) {
        const std::vector<std::string> one{word};
        bool known = word == kSpotNodesWord || !nodesOfSets(scenario, one).empty();
        for (std::size_t n = 0; n < scenario.platform->nodeCount() && !known; ++n)
            known = !nameAnswering(scenario.platform->node(NodeId(n)), one).empty();
        if (!known && unknown.size() < 5 && ranges::find(unknown, word) == unknown.end()) unknown.push_back(word);
    }
    if (!unknown.empty())
        warnOfSheet(scenario, sheet, Message("no node, group, label or device is called '%1'", {joinTexts(unknown, "', '")}));
}

template <class Row>
std::vector<std::string> wordsOfRows(const std::vector<Row>& rows) {
    std::vector<std::string> words;
    for (const Row& row : rows) words.insert(words.end(), row.kind.on.begin(), row.kind.on.end());
    return words;
}

// The price of a whole node includes its devices. A user's price for the one core of a GPU node is that of the GPU.
void warnOfUnpricedParts(Scenario& scenario, const Tariff& tariff, const PriceList& prices) {
    for (std::size_t n = 0; n < tariff.priceRow.size(); ++n) {
        if (tariff.priceRow[n] == Tariff::kNoRow) continue;
        const NodePrice& price = prices.nodes[tariff.priceRow[n]];
        const NodeInfo& node = scenario.platform->node(NodeId(n));
        if (price.perHour + price.purchase > 0) continue;
        const bool hasDevices = !node.accelerators.empty(), isGpu = isGpuNode(node);
        Message lack;
        if (price.perDeviceHour == 0 && (hasDevices || (isGpu && prices.origin.example)))
            lack = Message("node '%1' has no price for its GPUs or other devices, so they cost nothing; state 'perDeviceHour'",
                           {node.name});
        else if (price.perDeviceHour > 0 && !hasDevices && !isGpu && price.perCoreHour + price.perGigabyteHour == 0)
            lack = Message("node '%1' has only a price for devices, and no device, so it costs nothing; state 'perHour'",
                           {node.name});
        else if (isGpu && prices.origin.example && !price.kind.on.empty() && nameAnswering(node, price.kind.on).empty())
            lack = Message("the example has no price for the GPU of node '%1', and assumes %2 %3 an hour",
                           {node.name, formatNumber(price.perDeviceHour), prices.currency});
        if (!lack.empty()) return warnOfSheet(scenario, kOfPrices, lack);
    }
}

// One pair of nodes for each way from a cloud to another provider, the edge or the devices.
std::vector<std::pair<NodeId, NodeId>> egressRoutes(const Platform& platform) {
    std::map<std::pair<NodeTier, std::string_view>, NodeId> firsts;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeLocation at = locationOf(platform.node(NodeId(n)));
        firsts.try_emplace({at.tier, at.provider}, n);
    }
    std::vector<std::pair<NodeId, NodeId>> routes;
    for (const auto& [place, from] : firsts)
        for (const auto& other : firsts)
            if (place.first == NodeTier::cloud && other.second != from) routes.emplace_back(from, other.second);
    return routes;
}

void warnOfFreeEgress(Scenario& scenario, const PriceList& prices) {
    if (scenario.graph->dataCount() == 0 && scenario.system == nullptr) return;
    for (const auto& route : egressRoutes(*scenario.platform)) {
        const NodeInfo &from = scenario.platform->node(route.first), &to = scenario.platform->node(route.second);
        const Boundary crossed = boundaryBetween(locationOf(from), locationOf(to));
        if (ranges::none_of(prices.traffic, [&](const TrafficPrice& row) { return isTrafficOf(row, from, to, crossed); }))
            return warnOfSheet(
                scenario, kOfPrices,
                Message("no row of 'traffic' is for data from '%1' to '%2', so this egress costs nothing", {from.name, to.name}));
    }
}

void fitPrices(Scenario& scenario, Tariff& tariff, const PriceList& prices) {
    tariff.priceRow = rowsOfNodes(scenario, prices.nodes);
    // A list of offers is not meant to price the nodes that are there.
    if (ranges::any_of(prices.nodes, [](const NodePrice& row) { return row.type.cores == 0; }))
        warnOfNodesWithoutRow(scenario, tariff.priceRow, kOfPrices, Message("costs nothing"));
    else if (!prices.nodes.empty() && ranges::count(tariff.priceRow, Tariff::kNoRow) == std::ssize(tariff.priceRow))
        scenario.warnings.push_back(
            Message(kOfPrices, {Message("they are offers of new nodes, so today's nodes are not on the bill")})
                .tagged(MessageTag::unusedSetting));
    const auto isSpot = [&](std::uint32_t row) { return row != Tariff::kNoRow && prices.nodes[row].terms == PriceTerms::spot; };
    if (scenario.file.failures.spot.empty() && ranges::any_of(tariff.priceRow, isSpot))
        warnOfSheet(scenario, kOfPrices,
                    Message("nodes have spot prices and are never reclaimed; 'failures.spot' reclaims them"));
    warnOfUnpricedParts(scenario, tariff, prices);
    warnOfFreeEgress(scenario, prices);
    if (const SystemPlan* system = scenario.system.get();
        system != nullptr && !system->currency.empty() && system->currency != prices.currency)
        warnOfSheet(scenario, kOfPrices,
                    Message("they are in %1 and the system pays in %2, so the bill leaves out system.cost; set system.currency",
                            {prices.currency, system->currency}));
    if (!prices.electricity.empty() && !tariff.power)
        warnOfSheet(scenario, kOfPrices, Message("electricity is not on the bill without the key 'power'"));
    if (prices.origin.example) return;  // examples are not written for this cluster
    std::vector<std::string> words = wordsOfRows(prices.nodes);
    // Instance types are offered even if no node has them.
    for (const NodePrice& row : prices.nodes) std::erase(words, row.type.name);
    for (const TrafficPrice& row : prices.traffic)
        for (const auto* end : {&row.from, &row.to}) words.insert(words.end(), end->begin(), end->end());
    warnOfUnknownWords(scenario, kOfPrices, words);
}

Status fitRentals(const Scenario& scenario, Tariff& tariff) {
    for (std::size_t n = 0; n < tariff.priceRow.size(); ++n) {
        const NodePrice* price = tariff.priceOf(NodeId(n));
        if (price == nullptr || !price->rented) continue;
        if (!scenario.platform->computes(NodeId(n)))
            return failureAt("prices", "node '%1' runs no tasks, so it cannot be rented for them; give its row \"rented\": false",
                             {scenario.platform->node(NodeId(n)).name});
        tariff.rentsNodes = true;
        if (price->startup == Time::zero()) continue;
        tariff.startups.resize(tariff.priceRow.size());
        tariff.startups[n] = price->startup;
    }
    const ScenarioFile& file = scenario.file;
    if (tariff.rentsNodes && (file.system || file.autoscaling.rule || !file.programs.empty()))
        return failureAt(
            "prices", "\"rented\" lets a scheduler of tasks choose the nodes, so it goes with no system, program or autoscaler");
    return Done{};
}

void fitPower(Scenario& scenario, Tariff& tariff, const PowerSheet& power) {
    tariff.powerRow = rowsOfNodes(scenario, power.nodes);
    warnOfNodesWithoutRow(scenario, tariff.powerRow, kOfPower, Message("draws nothing"));
    const std::vector<bool> isClient = clientNodes(scenario);
    for (std::size_t n = 0; n < isClient.size() && namedClients(scenario.file).empty(); ++n) {
        if (!isClient[n] || tariff.powerRow[n] != Tariff::kNoRow) continue;
        warnOfSheet(scenario, kOfPower,
                    Message("devices such as '%1' draw nothing, unless a row or 'edgeDevices' names them",
                            {scenario.platform->node(NodeId(n)).name}));
        break;
    }
    warnOfUnknownWords(scenario, kOfPower, wordsOfRows(power.nodes));
    // A user's watts for the one core of a GPU node are those of the GPU.
    for (std::size_t n = 0; n < tariff.powerRow.size(); ++n) {
        if (tariff.powerRow[n] == Tariff::kNoRow || power.nodes[tariff.powerRow[n]].devicePeak > 0) continue;
        const NodeInfo& node = scenario.platform->node(NodeId(n));
        if (!node.accelerators.empty() || (isGpuNode(node) && power.origin.example))
            return warnOfSheet(
                scenario, kOfPower,
                Message("node '%1' has no watts for its GPUs or other devices, so they draw nothing; state 'devicePeak'",
                        {node.name}));
    }
}

}  // namespace

void describeBilling(Fields& f, Billing& billing) {
    declareSheetSource(f, "prices", billing.prices, "priceList", describePriceList);
    declareSheetSource(f, "power", billing.power, "powerSheet", describePowerSheet);
}

Result<LoadedPrices> loadPrices(const ScenarioFile& file, bool withEgress) {
    LoadedPrices loaded;
    SheetSource source = file.billing.prices;
    const std::string path = source.namesFile() ? (std::filesystem::path(file.baseFolder) / source.name).string() : std::string();
    const Result<std::string> text = path.empty() ? std::string() : textOfSheetFile(path);
    const bool isTable = text && !trim(*text).empty() && trim(*text).find_first_of("{[/") != 0;
    for (const CoreFeature& feature : coreFeatures()) {
        if (!isTable || feature.pricesOfSheet == nullptr) continue;
        const Result<std::string> json = feature.pricesOfSheet(*text, loaded.warnings);
        if (!json) return json.error().in(path);
        source = {.json = *json};
    }
    const Status read =
        loadSheet("prices", source, file.baseFolder, withEgress ? examplePricesWithEgress() : examplePrices(),
                  source.namesFile() ? describePriceFile : describePriceList, loaded.list, loaded.asRead, loaded.warnings);
    if (!read) return isTable ? read.error().in(path) : read.error();
    return loaded;
}

std::vector<std::string> traceFilesOf(const SheetSource& source, const std::string& folder) {
    const std::string file = (std::filesystem::path(folder) / source.name).string();
    const Result<std::string> text = source.namesFile() ? textOfSheetFile(file) : source.json;
    const Result<Json> json = text && !text->empty() ? parseJson(*text, kSheetLimits) : Json();
    return json ? traceFilesOf(*json, source.namesFile() ? folderOf(file) : folder) : std::vector<std::string>();
}

Status resolveBilling(Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    // A scenario that shares its graph with another has that one's warnings.
    ranges::erase_if(scenario.warnings, [](const Message& warning) { return warning.is(kOfPrices) || warning.is(kOfPower); });
    if (file.billing == Billing{}) return Done{};
    Tariff tariff;
    Result<LoadedPrices> loaded = loadPrices(file, !egressRoutes(*scenario.platform).empty());
    if (!loaded) return loaded.error();
    tariff.prices = std::move(loaded->list);
    tariff.asRead.prices = std::move(loaded->asRead);
    for (const Message& warning : loaded->warnings) warnOfSheet(scenario, kOfPrices, warning);
    Messages ofPower;
    if (Status read = loadSheet("power", file.billing.power, file.baseFolder, examplePower(), describePowerSheet, tariff.power,
                                tariff.asRead.power, ofPower);
        !read)
        return read;
    for (const Message& warning : ofPower) warnOfSheet(scenario, kOfPower, warning);
    if (Status aligned = alignTraces(tariff, scenario.begins()); !aligned) return aligned;
    if (tariff.tracesEnd && !file.begins && scenario.recordedBegin)
        warnOfSheet(scenario, tariff.power ? kOfPower : kOfPrices,
                    Message("the log starts at %1 on its own clock, and the trace is read from that time, in UTC if it has "
                            "offsets; set 'begins' if the two clocks differ",
                            {formatWallTime(*scenario.recordedBegin)}));
    // A saved run that is being restored has no graph yet.
    const auto isAfterTraces = [&](double release) { return release >= tariff.tracesEnd; };
    if (tariff.tracesEnd && scenario.graph != nullptr && ranges::any_of(scenario.graph->releases(), isAfterTraces))
        warnOfSheet(scenario, tariff.power ? kOfPower : kOfPrices, traceRepeatsText(*tariff.tracesEnd));
    if (tariff.prices) fitPrices(scenario, tariff, *tariff.prices);
    if (Status rented = fitRentals(scenario, tariff); !rented) return rented;
    if (tariff.power) fitPower(scenario, tariff, *tariff.power);
    scenario.tariff = std::make_shared<const Tariff>(std::move(tariff));
    return Done{};
}

}  // namespace loom
