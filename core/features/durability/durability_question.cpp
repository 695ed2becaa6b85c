#include "core/features/durability/durability_question.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cmath>
#include <set>
#include <utility>

#include "core/base/param_defs.h"
#include "core/base/ranges.h"
#include "core/base/units.h"

namespace loom {

namespace {

constexpr double kMaxDurableNodes = 100'000;
constexpr double kCopiesOnUsualNode = 10'000;  // as in Cidon et al.
constexpr double kYearOfFailureRates = 365 * 86400.0;
constexpr std::pair<std::string_view, std::string_view> kRivalDurabilityKeys[]{{"mttf", "afr"}, {"blocks", "data"}};

std::optional<Redundancy> readRedundancy(std::string_view text) {
    std::string shape;  // with # for each number
    std::vector<std::uint32_t> numbers;
    for (const char *at = text.data(), *end = at + text.size(); at < end;) {
        std::uint16_t number = 0;
        if (const auto [behind, problem] = std::from_chars(at, end, number); problem == std::errc{}) {
            numbers.push_back(number);
            shape += '#';
            at = behind;
        } else if (const char letter = *at++; letter == '#') {
            return {};
        } else if (letter != ' ') {
            shape += static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
        }
    }
    if (numbers.empty() || numbers[0] == 0) return {};
    if (shape == "#" || shape == "#x") return Redundancy{1, numbers[0] - 1};
    if (shape == "#+#" || shape == "rs(#,#)" || shape == "rs-#-#") return Redundancy{numbers[0], numbers[1]};
    return {};
}

std::optional<double> givenNumber(const Params& params, std::string_view key) {
    return params.has(key) ? std::optional(params.number(key)) : std::nullopt;
}

// A percentage, or a number below 1, is a share of the nodes.
Result<std::uint32_t> nodesOfKey(const Spec& keys, const Params& params, const std::string& key, std::uint32_t nodes) {
    const double given = givenNumber(params, key).value_or(0);
    if (const std::string* text = keys.find(key); given >= 1 && text != nullptr && text->find('%') != std::string::npos) {
        if (given > 1) return failure("'%1' is more than 100 % of the nodes", {key});
        return nodes;
    }
    if (given > nodes) return failure("'%1' is %2, but there are only %3 nodes", {key, formatNumber(given), nodes});
    if (given >= 1 && given != std::floor(given)) return failure("'%1' is a whole number of nodes, or a share such as 1%", {key});
    return static_cast<std::uint32_t>(std::lround(given < 1 ? given * nodes : given));
}

Status readLossEvents(const Spec& keys, const Params& params, DurabilityQuestion& question) {
    const Result<std::uint32_t> cut = nodesOfKey(keys, params, "cut-nodes", question.nodes());
    const Result<std::uint32_t> lost = nodesOfKey(keys, params, "lose-nodes", question.nodes());
    if (!cut) return cut.error();
    if (!lost) return lost.error();
    question.cutNodes = *cut;
    const auto racks = static_cast<std::uint32_t>(givenNumber(params, "lose-racks").value_or(0));
    if (racks > question.racks) return failure("'lose-racks' is %1, but there are only %2 racks", {racks, question.racks});
    if (params.has("lose-nodes") || params.has("lose-racks")) {
        question.events.push_back({racks, *lost});
        return Done{};
    }
    question.events.push_back({0, std::min(question.nodes(), std::max(3U, *cut))});
    if (question.racks > 1) question.events.push_back({1, 1});
    return Done{};
}

}  // namespace

std::string DataLayout::unitsText() const {
    return redundancy.coded() ? std::to_string(redundancy.data) + "+" + std::to_string(redundancy.parity)
                              : std::to_string(redundancy.units());
}

std::string DataLayout::text() const { return unitsText() + "@" + placement.text(); }

Result<DataLayout> parseDataLayout(std::string_view text, const Spec& placement) {
    const std::size_t at = text.find('@');
    const std::optional<Redundancy> redundancy = readRedundancy(text.substr(0, at));
    if (!redundancy)
        return failure(
            "a layout is a number of replicas or an erasure code, and may name a placement: 3, 6+3, 3@copysets[scatter=10]");
    const Result<Spec> written = at == std::string_view::npos ? Result<Spec>(placement) : parseSpec(text.substr(at + 1));
    if (!written) return written.error();
    Result<Spec> known = asRegistered(*written, blockPlacementRegistry(), Message("placement"));
    if (!known) return known.error();
    return DataLayout{*redundancy, std::move(*known)};
}

const RegistryEntry& durabilityEntry() {
    constexpr double kAges = 1e15;
    static const RegistryEntry entry{
        "durability",
        "How likely it is that stored data is lost",
        "",
        {integerParam("nodes", "100", 1, kMaxDurableNodes, "nodes, or disks, that keep data"),
         integerParam("racks", "", 1, 10'000, "number of racks (default: 10)"),
         quantityParam("data", "", Dimension::bytes, 1, 1e21,
                       "amount of user data, before replication (default: 10,000 block replicas per node)"),
         numberParam("blocks", "", 1, 1e15, "amount of user data, in blocks"),
         quantityParam("block", "128MiB", Dimension::bytes, 1, 1e15, "size of a block"),
         quantityParam("period", "1y", Dimension::time, 1, kAges, "period over which the probability of loss is computed"),
         quantityParam("mttf", "", Dimension::time, 1e-3, kAges, "mean time until a node loses its data (default: 5 y)"),
         numberParam("afr", "", 1e-7, 1e4, "annual failure rate of a node, such as 1.5%"),
         quantityParam("rack-mttf", "", Dimension::time, 1e-3, kAges,
                       "mean time until a whole rack loses its data (default: never)"),
         quantityParam("cut-every", "", Dimension::time, 1e-3, kAges, "mean time between power cuts (default: never)"),
         numberParam("cut-nodes", "1%", 0, kMaxDurableNodes, "nodes that do not come back after a power cut, or their share"),
         numberParam("burst", "0", 0, 0.5, "chance that a failing node takes each other node with it"),
         quantityParam("repair", "", Dimension::time, 1e-3, kAges,
                       "time until a dead node's data is re-replicated (default: computed)"),
         booleanParam("serial", false, "dead nodes are repaired one after the other"),
         quantityParam("detection", "630s", Dimension::time, 0, kAges, "time until a node counts as dead"),
         quantityParam("rate", "50MB/s", Dimension::bandwidth, 1, 1e15, "bandwidth of one repair stream"),
         integerParam("streams", "2", 1, 1e6, "concurrent repair streams per node"),
         numberParam("down", "", 0, 1, "share of the time that a node is unavailable (default: while it is repaired)"),
         numberParam("rack-down", "0", 0, 1, "share of the time that a rack is unavailable"),
         numberParam("lose-nodes", "", 0, kMaxDurableNodes, "ask what is lost when this number or share of nodes fails at once"),
         integerParam("lose-racks", "", 0, 10'000,
                      "ask what is lost when this many racks fail at once; can be combined with lose-nodes"),
         integerParam("trials", "", 0, 1e6,
                      "simulated trials per event; 0: formulas only (default: 10,000, fewer for many blocks)"),
         integerParam("place", "10000000", 1, 1e9, "maximum number of blocks that the simulation places"),
         integerParam("seed", "1", 0, 9e15, "random seed of the simulation and the copysets")}};
    return entry;
}

Status checkDurabilityKeys(const Spec& keys) {
    const Result<Params> params = checkParams(keys, durabilityEntry());
    if (!params) return params.error();
    for (const auto& [one, other] : kRivalDurabilityKeys)
        if (params->has(one) && params->has(other))
            return failure("'%1' and '%2' set the same value: give one of them", {one, other});
    return Done{};
}

void setDurabilityKey(Spec& keys, std::string_view key, std::string value) {
    for (const auto& [one, other] : kRivalDurabilityKeys) {
        const std::string_view rival = key == one ? other : key == other ? one : "";
        ranges::erase_if(keys.arguments, [&](const auto& argument) { return argument.first == rival; });
    }
    keys.set(key, std::move(value));
}

Result<DurabilityQuestion> readDurabilityQuestion(const Spec& keys, const BlockPlacer::Nodes& rackOfNode) {
    if (const Status checked = checkDurabilityKeys(keys); !checked) return checked.error();
    const Params params = *checkParams(keys, durabilityEntry());

    DurabilityQuestion question;
    const auto nodes = static_cast<std::uint32_t>(params.integer("nodes"));
    question.racks = static_cast<std::uint32_t>(givenNumber(params, "racks").value_or(std::min(nodes, 10U)));
    if (question.racks > nodes) return failure("%1 nodes do not fill %2 racks", {nodes, question.racks});
    if (rackOfNode.size() == nodes && std::set(rackOfNode.begin(), rackOfNode.end()).size() == question.racks)
        question.rackOfNode = rackOfNode;
    for (std::uint64_t node = question.nodes(); node < nodes; ++node)
        question.rackOfNode.push_back(static_cast<std::uint32_t>(node * question.racks / nodes));

    question.blockBytes = params.number("block");
    question.blocks = std::ceil(params.has("data") ? params.number("data") / question.blockBytes
                                                   : givenNumber(params, "blocks").value_or(nodes * kCopiesOnUsualNode / 3));
    question.period = params.number("period");
    question.nodeMttf =
        params.has("afr") ? kYearOfFailureRates / params.number("afr") : givenNumber(params, "mttf").value_or(5 * 365.25 * 86400);
    question.rackMttf = givenNumber(params, "rack-mttf");
    question.cutEvery = givenNumber(params, "cut-every");
    question.burst = params.number("burst");
    question.repairTime = givenNumber(params, "repair");
    question.detection = params.number("detection");
    question.streamRate = params.number("rate");
    question.streams = static_cast<std::uint32_t>(params.integer("streams"));
    question.repair = params.boolean("serial") ? laws::Repair::serial : laws::Repair::parallel;
    question.nodeDown = givenNumber(params, "down");
    question.rackDown = params.number("rack-down");
    question.simulates = givenNumber(params, "trials") != 0.0;
    question.trials = {static_cast<std::uint64_t>(params.integer("seed")),
                       static_cast<std::uint64_t>(givenNumber(params, "trials").value_or(0)),
                       static_cast<std::uint64_t>(params.integer("place"))};
    if (const Status read = readLossEvents(keys, params, question); !read) return read.error();
    return question;
}

std::vector<DataLayout> usualDataLayouts(const DurabilityQuestion& question, const std::optional<DataLayout>& first) {
    const DataLayout usual[]{{{1, 2}}, {{1, 1}}, {{1, 2}, {"random", {}}}, {{1, 2}, {"copysets", {}}}, {{6, 3}}, {{10, 4}}};
    std::vector<DataLayout> layouts;
    if (first) layouts.push_back(*first);
    for (const DataLayout& layout : usual)
        if (layout != first && layout.redundancy.units() <= question.nodes()) layouts.push_back(layout);
    if (layouts.empty()) layouts.push_back({{1, 0}});
    return layouts;
}

}  // namespace loom
