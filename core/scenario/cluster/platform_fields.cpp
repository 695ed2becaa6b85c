// The key "platform".
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/io/fields/json_values.h"
#include "core/io/fields/number_walk.h"
#include "core/model/platform/check_profile.h"
#include "core/model/platform/topologies.h"
#include "core/scenario/cluster/link_graph.h"
#include "core/scenario/cluster/stock_platforms.h"
#include "core/scenario/scenario_parts.h"
#include "core/scenario/sites/sites.h"

namespace loom {

namespace {

constexpr double kBandwidthOfPeople = 1.25e9;  // B/s of the default star that connects people
constexpr NumberRange kSpeedRange{Dimension::speed, 1e-9};
constexpr NumberRange kStateRange{Dimension::number, 0, 1, true};
constexpr const char* kSchemaWithoutMaxItems = R"({"maxItems": null})";

void describeProcessorRates(Fields& f, ProcessorRates& rates) {
    f.key("rates", "speed of one core or device by class of operation; 0: it cannot run the class; other classes run at 'speed'")
        .since(kWithSites)
        .map(rates.byClass,
             [](FieldDef& each, double& rate) { each.slider(Text("speed for %1")).quantity(rate, Dimension::speed); });
    f.key("memoryBandwidth", "memory bandwidth of one core or device, for the roofline; 0 or absent: no limit")
        .since(kWithSites)
        .slider(Text("memory bandwidth"), kRateRange)
        .slidersIf(rates.memoryBandwidth > 0)
        .quantity(rates.memoryBandwidth, Dimension::bandwidth);
    f.key("smoothRoofline", "a kernel takes sqrt(compute^2 + memory^2) instead of the greater of the two times")
        .since(kWithSites)
        .boolean(rates.smoothRoofline);
}

void describeAccelerator(Fields& f, AcceleratorInfo& device) {
    f.title(Text("%1"), {device.kind});
    f.key("kind", "name by which tasks ask for the device, such as gpu").required().text(device.kind);
    f.key("count", "number of such devices in the node")
        .byDefault(1)
        .slider(Text("devices"))
        .whole(device.count, 1, kMostDevices);
    f.key("speed", "speed of one device; without it, the device runs only the classes in 'rates'")
        .slider(Text("speed"), kSpeedRange)
        .slidersIf(device.speed > 0)
        .writtenIf(device.speed > 0 || device.rates.byClass.empty())
        .quantity(device.speed, Dimension::speed);
    f.schemaPatch(R"({"anyOf": [{"required": ["speed"]}, {"required": ["rates"]}]})");
    if (!f.has("rates")) f.require("speed");
    f.key("bandwidth", "bandwidth between the node and one device; 0 or absent: transfers are free")
        .slider(Text("bandwidth"), kRateRange)
        .quantity(device.bandwidth, Dimension::bandwidth);
    f.key("setup", "time that a device needs to switch to another kind of task").slider(Text("setup time")).seconds(device.setup);
    describeProcessorRates(f, device.rates);
    f.key("memory", "memory of one device; 0 or absent: unlimited")
        .since(kWithSites)
        .slider(Text("memory"), kMemoryRange)
        .quantity(device.memory, Dimension::memory);
    f.key("launch", "time added to every kernel").since(kWithSites).slider(Text("launch overhead")).seconds(device.launch);
    f.key("streams", "tasks that a device holds at once; their copies overlap with a kernel")
        .since(kWithSites)
        .byDefault(1)
        .slider(Text("streams", "of a device"))
        .whole(device.streams, 1, 128);
    f.key("bitstream", "size of the configuration that an FPGA loads at every setup")
        .since(kWithSites)
        .slider(Text("bitstream"))
        .slidersIf(device.bitstream > 0)
        .quantity(device.bitstream, Dimension::bytes);
    f.key("reconfigurationBandwidth", "rate at which the bitstream is loaded; default 400 MB/s")
        .since(kWithSites)
        .byDefault(AcceleratorInfo().reconfigurationBandwidth)
        .notZero()
        .slider(Text("reconfiguration bandwidth"), kRateRange)
        .slidersIf(device.bitstream > 0)
        .quantity(device.reconfigurationBandwidth, Dimension::bandwidth);
}

void describeNodeDisk(Fields& f, DiskInfo& disk) {
    f.title(Text("disk %1"));
    f.key("name", "name of the disk, as in NODE/DISK of a failure").text(disk.name);
    f.key("read", "read bandwidth")
        .required()
        .slider(Text("read bandwidth"), kRateRange)
        .quantity(disk.readBandwidth, Dimension::bandwidth);
    f.key("write", "write bandwidth")
        .required()
        .slider(Text("write bandwidth"), kRateRange)
        .quantity(disk.writeBandwidth, Dimension::bandwidth);
    f.key("penalty", "n concurrent accesses share 1 / (1 + penalty (n - 1)) of the bandwidth; the network 'unshared' ignores it")
        .slider(Text("penalty for concurrent access"))
        .quantity(disk.penalty, Dimension::number);
}

// A point is [time, value].
void declareProfilePoint(FieldDef& field, Profile::Point& point, const NumberRange& values) {
    const auto read = [&](const Json& pair) -> Status {
        if (!pair.is_array() || pair.size() != 2) return failure("expected [time, value], found %1", {kindOf(pair)});
        if (const Status time = readQuantity(pair[0], Dimension::time, point.time); !time) return errorBelow("[0]", time.error());
        if (const Status value = readQuantity(pair[1], values.dimension, point.value); !value)
            return errorBelow("[1]", value.error());
        return Done{};
    };
    const auto walk = [&](const NumberWalk& at) {
        at.in("0").number(Message("time of point %1", {field.index() + 1}), kAnyTime, point.time);
        at.in("1").number(Message("value of point %1", {field.index() + 1}), values, point.value);
    };
    field.readBy(read)
        .slidersBy(walk)
        .schema(R"({"type": "array", "minItems": 2, "maxItems": 2, "items": {"$ref": "#/$defs/number"}})")
        .custom([&] {
            return Json::array({quantityJson(point.time, Dimension::time), quantityJson(point.value, values.dimension)});
        });
}

void declareProfile(FieldDef field, const Text& title, Profile& profile, const NumberRange& values) {
    field.writtenIf(!profile.empty()).title(title).object("profile", [&](Fields& f) {
        f.key("points", "[time, value] pairs; a value holds until the next point, and the nominal value before the first")
            .required()
            .notEmpty(Text("names no point"))
            .atMost(kMostProfilePoints, Text("more than %1 points"))
            .schemaPatch(kSchemaWithoutMaxItems)
            .list(profile.points, [&](FieldDef& each, Profile::Point& point) { declareProfilePoint(each, point, values); });
        f.key("loopAfter", "time from the last point until the profile repeats; absent: it does not repeat")
            .presentIf(profile.loopAfter >= 0)
            .slider(Text("repeats after"))
            .seconds(profile.loopAfter);
    });
}

void describeInlineNode(Fields& f, InlineNode& node) {
    // The key "storage" is written after "cores", whose default and range it decides.
    const bool isStorage = node.storage || (f.has("storage") && *f.find("storage") != false);
    f.title(Text("Node %1"), {node.id});
    f.key("id", "unique name").required().text(node.id);
    f.key("speed", "speed of one core; default 1 Gf")
        .byDefault(InlineNode().speed)
        .notZero()
        .slider(Text("speed"), kSpeedRange)
        .quantity(node.speed, Dimension::speed);
    f.key("cores", "number of cores; only the storage node may have 0")
        .byDefault(isStorage ? 0.0 : 1.0)
        .schemaPatch(R"({"minimum": 0})")
        .slider(Text("cores", "slider"))
        .whole(node.cores, isStorage ? 0 : 1, kMostTaskCores);
    describeNodeEquipment(f, node);
    f.key("group", "rack, zone or region").text(node.group);
    f.key("labels", "words by which tasks may ask for the node")
        .since(kWithShapes)
        .list(node.labels, [](FieldDef& each, std::string& label) { each.notEmpty(Text("holds an empty text")).text(label); });
    f.key("storage", "whether the node holds the workflow's inputs").boolean(node.storage);
    f.key("disks", "disks of the node; the first holds its data").objects("disk", node.disks, describeNodeDisk);
    declareProfile(f.key("speedProfile", "factor of the node's speed over time"), Text("speed"), node.speedProfile, {});
    declareProfile(f.key("stateProfile", "state over time; at 0 the node is off and its running tasks are lost"), Text("state"),
                   node.stateProfile, kStateRange);
    callEach(coreFeatures(), &CoreFeature::describeNodeKeys, f, node);
}

// The latencies or the bandwidths of a star or a full network: one value for all, one a node, or a square matrix.
class LinkValueFields {
public:
    LinkValueFields(const std::vector<InlineNode>& nodes, bool isStar, std::vector<double>& values, const Text& title,
                    const NumberRange& range)
        : nodes_(nodes), isStar_(isStar), values_(values), title_(title), range_(range) {}

    void declare(FieldDef field) {
        const std::string one =
            range_.dimension == Dimension::time ? R"({"$ref": "#/$defs/time"})" : R"({"$ref": "#/$defs/bandwidth"})";
        const auto arrayOf = [](const std::string& items) { return R"({"type": "array", "items": )" + items + "}"; };
        const std::string schema = R"({"anyOf": [)" + one + ", " + arrayOf(isStar_ ? one : arrayOf(one)) + "]}";
        field.readBy([&](const Json& value) { return read(value); })
            .slidersBy([&](const NumberWalk& at) { walk(at); })
            .schema(schema.c_str())
            .custom([&] { return json(); });
    }

private:
    Status readRow(const Json& row) {
        if (!row.is_array() || row.size() != nodes_.size())
            return failure("expected an array of %1 values, one a node", {nodes_.size()});
        for (std::size_t i = 0; i < row.size(); ++i)
            if (const Status status = readQuantity(row[i], range_.dimension, values_.emplace_back()); !status)
                return errorBelow(i, status.error());
        return Done{};
    }

    Status read(const Json& value) {
        values_.clear();
        if (!value.is_array()) return readQuantity(value, range_.dimension, values_.emplace_back());
        if (isStar_) return readRow(value);
        if (value.size() != nodes_.size())
            return failure("expected a matrix of %1 rows, one a node, found %2", {nodes_.size(), value.size()});
        for (std::size_t i = 0; i < value.size(); ++i)
            if (const Status status = readRow(value[i]); !status) return errorBelow(i, status.error());
        return Done{};
    }

    [[nodiscard]] Json rowJson(std::size_t first, std::size_t count) const {
        Json row = Json::array();
        for (std::size_t i = first; i < first + count; ++i) row.push_back(quantityJson(values_[i], range_.dimension));
        return row;
    }

    [[nodiscard]] Json json() const {
        if (values_.size() == 1) return quantityJson(values_[0], range_.dimension);
        if (isStar_) return rowJson(0, values_.size());
        Json matrix = Json::array();
        for (std::size_t i = 0; i < nodes_.size(); ++i) matrix.push_back(rowJson(i * nodes_.size(), nodes_.size()));
        return matrix;
    }

    void walk(const NumberWalk& at) {
        const std::size_t count = nodes_.size();
        if (values_.size() == 1) at.in({}, Text("All links")).number(title_, range_, values_[0]);
        if (values_.size() == 1 || values_.size() != (isStar_ ? count : count * count)) return;
        at.each(count, [&](const NumberWalk& row, std::size_t i) {
            if (isStar_) row.in({}, Message("Link %1", {nodes_[i].id})).number(title_, range_, values_[i]);
            row.each(isStar_ ? 0 : count, [&](const NumberWalk& cell, std::size_t j) {
                if (i != j)
                    cell.in({}, Message("Link %1", {nodes_[i].id + "-" + nodes_[j].id}))
                        .number(title_, range_, values_[i * count + j]);
            });
        });
    }

    const std::vector<InlineNode>& nodes_;
    bool isStar_;
    std::vector<double>& values_;
    Text title_;
    NumberRange range_;
};

void describeRegularNetwork(Fields& f, InlinePlatform& platform, bool isStar) {
    constexpr const char* kOfStar = "one value for all nodes, or one a node";
    if (f.reads()) {
        platform.star = isStar;
        platform.latency = {0};
    }
    LinkValueFields(platform.nodes, isStar, platform.latency, Text("latency"), kAnyTime)
        .declare(f.key("latency", isStar ? kOfStar : "one value for all pairs, or a matrix by source and destination")
                     .writtenIf(platform.latency != std::vector<double>{0} && !platform.latency.empty()));
    LinkValueFields(platform.nodes, isStar, platform.bandwidth, Text("bandwidth"), kRateRange)
        .declare(
            f.key("bandwidth", isStar ? kOfStar : "one value for all pairs, or a matrix by source and destination; 0 = no route")
                .required());
}

void describeInlineSwitch(Fields& f, InlineSwitch& each) {
    f.key("id", "name by which cables refer to the switch").required().notEmpty(Text("a switch needs a name")).text(each.id);
    f.key("group", "the editor draws such a switch as a rack, and gives this group to the nodes put into it")
        .mayHaveNoEffect("only the editor reads it")
        .text(each.group);
}

void describeInlineCable(Fields& f, InlineCable& cable) {
    f.title(Text("Link %1"), {cable.id.empty() ? cable.from + "-" + cable.to : cable.id});
    f.key("id", "its links are ID.up and ID.down; absent: FROM-TO and TO-FROM").text(cable.id);
    f.key("from", "a node or a switch").required().text(cable.from);
    f.key("to", "a node or a switch; the same as 'from' for a loopback or a backplane").required().text(cable.to);
    f.key("bandwidth", "bandwidth from 'from' to 'to'")
        .required()
        .notZero()
        .slider(Text("bandwidth"), kRateRange)
        .quantity(cable.bandwidth, Dimension::bandwidth);
    f.key("backBandwidth", "bandwidth from 'to' to 'from'; absent: the same as 'bandwidth'")
        .notZero()
        .slider(Text("bandwidth back"), kRateRange)
        .slidersIf(cable.backBandwidth > 0)
        .quantity(cable.backBandwidth, Dimension::bandwidth);
    f.key("latency", "latency in each direction; default 0").slider(Text("latency")).seconds(cable.latency);
    f.key("halfDuplex", "both directions share one link").boolean(cable.halfDuplex);
    f.key("sharing", "fatpipe: every transfer gets the whole bandwidth").choice(cable.sharing, {"shared", "fatpipe"});
}

void describeLinkGraph(Fields& f, InlineLinkGraph& graph) {
    f.key("switches", "the switches, which forward data and run no tasks")
        .atMost(kMostNodes, Text("more than %1 switches"))
        .schemaPatch(kSchemaWithoutMaxItems)
        .objects("switch", graph.switches, describeInlineSwitch);
    f.key("cables", "the cables between nodes and switches").objects("cable", graph.cables, describeInlineCable);
}

void describeLinkProfiles(Fields& f, InlineLinkProfiles& profiles) {
    f.title(Text("Link %1"), {profiles.link});
    f.key("link", "name of the link: a-b in a full network, a.up or a.down in a star")
        .names(Referent::link, IfDeleted::dropEntry)
        .required()
        .text(profiles.link);
    declareProfile(f.key("bandwidth", "the link's bandwidth over time"), Text("bandwidth"), profiles.bandwidth,
                   {Dimension::bandwidth});
    declareProfile(f.key("latency", "the link's latency over time"), Text("latency"), profiles.latency, kAnyTime);
    declareProfile(f.key("state", "state over time; at 0 the link is off and transfers stall"), Text("state"), profiles.state,
                   kStateRange);
}

void describeInlineLinks(Fields& f, InlinePlatform& platform) {
    f.schemaNeedsOneOf({"full", "star", "graph"});
    if (int{f.has("full")} + int{f.has("star")} + int{f.has("graph")} != 1)
        f.fail(Message("needs either 'full' or 'star' or 'graph'"));
    for (const bool isStar : {false, true}) {
        const char* key = isStar ? "star" : "full";
        const char* help = isStar ? "every node has a link to one switch" : "every pair of nodes has its own link";
        f.key(key, help).presentIf(!platform.graph.has_value() && platform.star == isStar).object(key, [&](Fields& network) {
            describeRegularNetwork(network, platform, isStar);
        });
    }
    f.key("graph", "a network of switches and cables").since(kWithJobs).object("linkGraph", platform.graph, describeLinkGraph);
    f.key("profiles", "how links change over time").objects("linkProfiles", platform.profiles, describeLinkProfiles);
}

void describeInlinePosition(Fields& f, InlinePosition& position) {
    f.key("id", "the node or switch that the editor draws here; positions do not affect a run").required().text(position.id);
    f.key("x", "horizontal coordinate in the editor").required().number(position.x, -kMaxCoordinate, kMaxCoordinate);
    f.key("y", "vertical coordinate in the editor").required().number(position.y, -kMaxCoordinate, kMaxCoordinate);
}

Status readPlatformText(const Json& value, PlatformSource& source) {
    if (!value.is_string())
        return failure("expected name[key=value], {\"file\": ...} or {\"nodes\": ...}, found %1", {kindOf(value)});
    std::string text;
    if (Status read = readText(value, text); !read) return read;
    Result<PlatformSource> named = parsePlatformSource(text);
    if (!named) return failure(named.error().cause);
    source = std::move(*named);
    return Done{};
}

// A stock platform has the parameters of its builder, and becomes the builder's text when one is set.
void walkBuiltPlatform(const NumberWalk& at, Spec& spec) {
    const Result<Spec> builder = withoutPreset(spec);
    if (!builder) return;
    Spec varied = *builder;
    at.in({}, Text("Cluster")).parameters(varied, platformRegistry());
    if (varied != *builder) spec = std::move(varied);
}

}  // namespace

void describeNodeEquipment(Fields& f, InlineNode& node) {
    f.key("memory", "memory of the node; 0 or absent: unlimited")
        .slider(Text("memory"), kMemoryRange)
        .quantity(node.memory, Dimension::memory);
    describeProcessorRates(f, node.rates);
    f.key("accelerators", "devices of a node, such as GPUs or FPGAs")
        .objects("accelerator", node.accelerators, describeAccelerator);
}

void describeInlinePlatform(Fields& f, InlinePlatform& platform) {
    // An editor may hold a platform without nodes, so checkFinished() refuses that, and not the reader.
    f.key("nodes", "the computers of the cluster")
        .required()
        .atMost(kMostNodes, Text("more than %1 nodes"))
        .schemaPatch(R"({"minItems": 1})")
        .objects("node", platform.nodes, describeInlineNode);
    if (f.reads() && platform.nodes.size() > 1 && !f.has("links")) {
        if (ranges::none_of(platform.nodes, [](const InlineNode& node) { return node.person.has_value(); })) f.require("links");
        platform.star = true;
        platform.bandwidth = {kBandwidthOfPeople};
        platform.latency = {0};
    }
    f.key("links", "the network; required with several nodes, unless one of them is a crowd worker")
        .writtenIf(platform.graph.has_value() || !platform.bandwidth.empty())
        .object("links", platform, describeInlineLinks);
    f.key("positions", "where the editor draws nodes and switches")
        .since(kWithJobs)
        .mayHaveNoEffect("only the editor reads them")
        .objects("position", platform.positions, describeInlinePosition);
}

void declarePlatformSource(FieldDef field, PlatformSource& source) {
    const bool isObject = field.given() != nullptr && field.given()->is_object();
    const bool isFile = isObject && field.given()->contains("file");
    const bool hasSites = isObject && !isFile && field.given()->contains("sites");
    if (Spec* builder = sourceForm<Spec>(field, source, !isObject))
        FieldDef(field)
            .readBy([&](const Json& value) { return readPlatformText(value, source); })
            .schema(R"({"type": "string"})")
            .registry(platformRegistry)
            .slidersBy([&](const NumberWalk& at) { walkBuiltPlatform(at, *builder); })
            .spec(*builder);
    if (auto* file = sourceForm<FileReference>(field, source, isFile))
        field.object("fileReference", *file, describeFileReference);
    if (auto* listed = sourceForm<InlinePlatform>(field, source, isObject && !isFile && !hasSites))
        field.object("inlinePlatform", *listed, describeInlinePlatform);
    if (auto* sites = sourceForm<SitePlatform>(field, source, hasSites))
        field.object("sitePlatform", *sites, describeSitePlatform);
}

}  // namespace loom
