#include <nlohmann/json.hpp>

#include "core/scenario/job_description.h"
#include "core/scenario/scenario_parts.h"

namespace loom {

namespace {

void putText(Json& object, const char* key, const std::string& value) {
    if (!value.empty()) object[key] = value;
}

void putProfile(Json& object, const char* key, const Profile& profile, Dimension dimension) {
    if (profile.empty()) return;
    Json& out = object[key] = Json::object();
    for (const Profile::Point& point : profile.points)
        out["points"].push_back(Json::array({quantityJson(point.time, Dimension::time), quantityJson(point.value, dimension)}));
    if (profile.loopAfter >= 0) out["loopAfter"] = quantityJson(profile.loopAfter, Dimension::time);
}

Json linkProfilesJson(const InlineLinkProfiles& profiles) {
    Json out = Json::object();
    out["link"] = profiles.link;
    putProfile(out, "bandwidth", profiles.bandwidth, Dimension::bandwidth);
    putProfile(out, "latency", profiles.latency, Dimension::time);
    putProfile(out, "state", profiles.state, Dimension::number);
    return out;
}

Json nodeJson(const InlineNode& node) {
    const InlineNode absent;
    Json out = Json::object();
    out["id"] = node.id;
    putQuantity(out, "speed", node.speed, absent.speed, Dimension::speed);
    if (node.cores != (node.storage ? 0 : absent.cores)) out["cores"] = node.cores;
    putQuantity(out, "memory", node.memory, absent.memory, Dimension::memory);
    for (const AcceleratorInfo& device : node.accelerators) {
        Json entry = Json::object();
        entry["kind"] = device.kind;
        if (device.count != 1) entry["count"] = device.count;
        entry["speed"] = quantityJson(device.speed, Dimension::speed);
        putQuantity(entry, "bandwidth", device.bandwidth, 0, Dimension::bandwidth);
        putQuantity(entry, "setup", device.setup, 0, Dimension::time);
        out["accelerators"].push_back(std::move(entry));
    }
    putText(out, "group", node.group);
    if (!node.labels.empty()) out["labels"] = node.labels;
    if (node.storage) out["storage"] = true;
    for (const DiskInfo& disk : node.disks) {
        Json entry = Json::object();
        putText(entry, "name", disk.name);
        entry["read"] = quantityJson(disk.readBandwidth, Dimension::bandwidth);
        entry["write"] = quantityJson(disk.writeBandwidth, Dimension::bandwidth);
        putQuantity(entry, "penalty", disk.penalty, 0, Dimension::number);
        out["disks"].push_back(std::move(entry));
    }
    putProfile(out, "speedProfile", node.speedProfile, Dimension::number);
    putProfile(out, "stateProfile", node.stateProfile, Dimension::number);
    if (node.person) out["person"] = node.person->text();
    return out;
}

// The inverse of what a reader makes of a value for all, a row, or a matrix.
Json valuesJson(const std::vector<double>& values, Dimension dimension, std::size_t nodes, bool star) {
    if (values.size() == 1) return quantityJson(values[0], dimension);
    Json out = Json::array();
    if (star)
        for (double value : values) out.push_back(quantityJson(value, dimension));
    for (std::size_t i = 0; !star && i < nodes; ++i) {
        Json row = Json::array();
        for (std::size_t j = 0; j < nodes; ++j) row.push_back(quantityJson(values[i * nodes + j], dimension));
        out.push_back(std::move(row));
    }
    return out;
}

Json linkGraphJson(const InlineLinkGraph& graph) {
    Json out = Json::object();
    for (const InlineSwitch& each : graph.switches) {
        Json entry = Json::object();
        entry["id"] = each.id;
        putText(entry, "group", each.group);
        out["switches"].push_back(std::move(entry));
    }
    for (const InlineCable& cable : graph.cables) {
        Json entry = Json::object();
        putText(entry, "id", cable.id);
        entry["from"] = cable.from;
        entry["to"] = cable.to;
        entry["bandwidth"] = quantityJson(cable.bandwidth, Dimension::bandwidth);
        putQuantity(entry, "backBandwidth", cable.backBandwidth, 0, Dimension::bandwidth);
        putQuantity(entry, "latency", cable.latency, 0, Dimension::time);
        if (cable.halfDuplex) entry["halfDuplex"] = true;
        if (cable.sharing == Sharing::fatpipe) entry["sharing"] = "fatpipe";
        out["cables"].push_back(std::move(entry));
    }
    return out;
}

Json linksJson(const InlinePlatform& platform) {
    Json out = Json::object();
    if (platform.graph) {
        out["graph"] = linkGraphJson(*platform.graph);
    } else {
        const std::size_t n = platform.nodes.size();
        Json& network = out[platform.star ? "star" : "full"];
        if (platform.latency != std::vector<double>{0} && !platform.latency.empty())
            network["latency"] = valuesJson(platform.latency, Dimension::time, n, platform.star);
        network["bandwidth"] = valuesJson(platform.bandwidth, Dimension::bandwidth, n, platform.star);
    }
    for (const InlineLinkProfiles& profiles : platform.profiles) out["profiles"].push_back(linkProfilesJson(profiles));
    return out;
}

Json inlinePlatformJson(const InlinePlatform& platform) {
    Json out = Json::object();
    out["nodes"] = Json::array();
    for (const InlineNode& node : platform.nodes) out["nodes"].push_back(nodeJson(node));
    if (platform.graph || !platform.bandwidth.empty()) out["links"] = linksJson(platform);
    for (const InlinePosition& position : platform.positions) {
        Json entry = Json::object();
        entry["id"] = position.id;
        entry["x"] = position.x;
        entry["y"] = position.y;
        out["positions"].push_back(std::move(entry));
    }
    return out;
}

Json referenceJson(const FileReference& file) {
    Json out = Json::object();
    out["file"] = file.path;
    return out;
}

Json assumptionsJson(const Assumptions& assume) {
    Json out = Json::object();
    if (assume.runtime) {
        const std::string word = wordOf(*assume.runtime);
        out["runtime"] = word.empty() ? quantityJson(assume.runtime->seconds, Dimension::time) : Json(word);
    }
    if (assume.size) out["size"] = quantityJson(*assume.size, Dimension::bytes);
    if (assume.cores) out["cores"] = *assume.cores;
    putQuantity(out, "sizeFactor", assume.sizeFactor, 1, Dimension::number);
    for (const DemandKey& key : kDemandKeys) putQuantity(out, key.name, assume.demand.*key.value, Assumptions::Demand{}.*key.value, Dimension::number);
    if (assume.deadline) out["deadline"] = quantityJson(*assume.deadline, Dimension::time);
    return out;
}

}  // namespace

Json inlineTaskJson(const InlineTask& task) {
    Json out = Json::object();
    out.get_ref<Json::object_t&>().reserve(4);
    out["id"] = task.id;
    putText(out, "kind", task.kind);
    if (task.runtimes.empty()) out["work"] = quantityJson(task.work, Dimension::work);
    if (!task.runtimes.empty()) {
        Json& runtimes = out["runtimes"] = Json::object();
        auto& members = runtimes.get_ref<Json::object_t&>();
        for (const auto& [node, seconds] : task.runtimes) members.emplace_back(node, quantityJson(seconds, Dimension::time));
    }
    if (task.cores != 1) out["cores"] = task.cores;
    if (task.serialFraction) out["serialFraction"] = quantityJson(*task.serialFraction, Dimension::number);
    for (double efficiency : task.efficiency) out["efficiency"].push_back(quantityJson(efficiency, Dimension::number));
    putQuantity(out, "memory", task.memory, 0, Dimension::memory);
    putText(out, "accelerator", task.accelerator);
    if (task.firstItem != 0) out["firstItem"] = task.firstItem;
    if (task.itemCount != 0) out["itemCount"] = task.itemCount;
    putQuantity(out, "release", task.release, 0, Dimension::time);
    if (task.priority != 0) out["priority"] = task.priority;
    putTerms(out, task.terms);
    putQuantity(out, "estimate", task.job.estimate, 0, Dimension::time);
    putQuantity(out, "deadline", task.job.deadline, 0, Dimension::time);
    putText(out, "user", task.job.user);
    putText(out, "queue", task.job.queue);
    return out;
}

Json inlineFileJson(const InlineFile& file) {
    Json out = Json::object();
    out.get_ref<Json::object_t&>().reserve(4);
    out["id"] = file.id;
    putQuantity(out, "bytes", file.bytes, 0, Dimension::bytes);
    putText(out, "producer", file.producer);
    if (!file.consumers.empty()) out["consumers"] = file.consumers;
    return out;
}

Json workloadJson(const WorkloadSource& source) {
    if (const auto* spec = std::get_if<Spec>(&source)) return spec->text();
    if (const auto* file = std::get_if<FileReference>(&source)) {
        Json out = referenceJson(*file);
        if (!file->assume.empty()) out["assume"] = assumptionsJson(file->assume);
        return out;
    }
    if (const auto* described = std::get_if<DescribedJob>(&source)) return described->job->json();
    return Json(Json::value_t::discarded);
}

Json platformJson(const PlatformSource& source) {
    if (const auto* spec = std::get_if<Spec>(&source)) return spec->text();
    if (const auto* file = std::get_if<FileReference>(&source)) return referenceJson(*file);
    return inlinePlatformJson(std::get<InlinePlatform>(source));
}

}  // namespace loom
