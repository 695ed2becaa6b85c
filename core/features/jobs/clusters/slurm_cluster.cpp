// Keys and titles are those of scontrol(1) and sinfo(1); memory is in MB of 2^20 bytes.
#include "core/features/jobs/clusters/slurm_cluster.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <set>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/jobs/clusters/recorded_platform.h"
#include "core/features/jobs/clusters/slurm_tables.h"
#include "core/features/jobs/clusters/slurm_words.h"
#include "core/features/readers/case_tally.h"
#include "core/features/readers/table/text_table.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"
#include "core/model/graph/job_facts.h"
#include "core/model/platform/topologies.h"

namespace loom {
namespace {

constexpr double kMaxSlurmCores = 1e6, kMaxSlurmGpus = 1e4;  // per node
constexpr std::size_t kMaxSlurmLabels = 64, kLongestSlurmLabel = 100, kMaxSlurmMentions = 20 * kMostNodes;
constexpr std::size_t kMaxSlurmSizes = 1000;  // limits the node sizes that a down node is compared with

// What a record of scontrol or a row of sinfo says of some nodes.
struct SlurmNodes {
    enum Field {
        hosts,
        count,
        cpus,
        usableCpus,
        cpuStates,
        layout,
        memory,
        reserved,
        gres,
        tres,
        partitions,
        features,
        state,
        kFields
    };
    std::array<std::string_view, kFields> fields{};
};

// The keys of each field, with a blank around each key.
constexpr std::string_view kScontrolKeys[SlurmNodes::kFields]{
    " NodeName ", "",          " CPUTot ",     " CPUEfctv ",
    "",           "",          " RealMemory ", " MemSpecLimit ",
    " Gres ",     " CfgTRES ", " Partitions ", " AvailableFeatures Features ",
    " State "};
constexpr std::string_view kSinfoTitles[SlurmNodes::kFields]{" NODELIST HOSTNAMES ",
                                                             " NODES ",
                                                             " CPUS ",
                                                             "",
                                                             " CPUS(A/I/O/T) ",
                                                             " S:C:T ",
                                                             " MEMORY ",
                                                             "",
                                                             " GRES ",
                                                             "",
                                                             " PARTITION ",
                                                             " AVAIL_FEATURES AVAIL_FE FEATURES ACTIVE_FEATURES ",
                                                             " STATE "};

std::size_t slurmFieldOf(const std::string_view (&names)[SlurmNodes::kFields], std::string_view word) {
    const std::string key = " " + std::string(word) + " ";
    const auto* found = ranges::find_if(names, [&](std::string_view list) { return list.find(key) != std::string_view::npos; });
    return static_cast<std::size_t>(found - std::begin(names));
}

// Splits at blanks, unless the user's format has a separator.
void splitSinfoRow(std::string_view line, char separator, std::vector<std::string_view>& cells) {
    if (separator == ' ') return splitWords(line, cells);
    if (separator == ',')
        cells = slurmList(line);
    else
        splitFields(line, separator, cells);
}

struct SinfoHeading {
    std::string_view line;
    char separator = ' ';
    std::vector<std::string_view> titles{};
};

// A prompt, the date (-l) or the cluster's name (-M) may precede the heading. Lists of jobs have a NODELIST as well.
std::optional<SinfoHeading> findSinfoHeading(std::string_view content) {
    for (const std::string_view line : firstLines(content.substr(0, 1 << 16), 5)) {
        const std::size_t mark = line.find_first_of("|;,");
        SinfoHeading heading{line, mark == std::string_view::npos ? ' ' : line[mark]};
        splitSinfoRow(line, heading.separator, heading.titles);
        const auto field = [](std::string_view title) { return slurmFieldOf(kSinfoTitles, title); };
        const auto has = [&](std::size_t wanted) { return ranges::find(heading.titles, wanted, field) != heading.titles.end(); };
        if (line.find("JOBID") != std::string_view::npos) continue;
        if (has(SlurmNodes::hosts) ||
            (has(SlurmNodes::count) && has(SlurmNodes::cpus) && line.find("SUBMIT") == std::string_view::npos &&
             line.find("RUNTIME") == std::string_view::npos))
            return heading;
    }
    return std::nullopt;
}

class SlurmClusterReader {
public:
    SlurmClusterReader(std::string_view content, ModelRevision revision)
        : lines_(content), readsGpuTypes_(revision > ModelRevision::wholeCores) {}

    Status readRecords() {
        SlurmNodes record;
        std::vector<std::string_view> words;
        for (std::string_view line; lines_.next(line);) {
            splitWords(line, words);
            for (const std::string_view word : words) {
                const std::size_t equals = word.find('=');
                const std::size_t field = equals == std::string_view::npos ? std::size_t{SlurmNodes::kFields}
                                                                           : slurmFieldOf(kScontrolKeys, word.substr(0, equals));
                if (field == SlurmNodes::hosts && word.data() == words[0].data()) {
                    if (Status added = add(record); !added) return added;
                    record = {};
                }
                // The free text of Reason and Comment comes last.
                if (field < SlurmNodes::kFields && record.fields[field].empty()) record.fields[field] = word.substr(equals + 1);
            }
        }
        return add(record);
    }

    Status readRows(const SinfoHeading& heading) {
        std::vector<std::string_view> cells;
        bool below = false;
        for (std::string_view line; lines_.next(line);) {
            splitSinfoRow(line, heading.separator, cells);
            const bool isHeading = cells == heading.titles;
            below = below || isHeading;
            if (!below || isHeading || line.starts_with("CLUSTER:") || withoutLeadingBlanks(line).empty()) continue;
            if (heading.separator == ' ' && cells.size() > heading.titles.size()) joinReason(heading, cells);
            SlurmNodes row;
            for (std::size_t i = 0; i < std::min(cells.size(), heading.titles.size()); ++i)
                if (const std::size_t field = slurmFieldOf(kSinfoTitles, heading.titles[i]);
                    field < SlurmNodes::kFields && row.fields[field].empty())
                    row.fields[field] = cells[i];
            if (row.fields[SlurmNodes::count] == "0") continue;  // a partition without nodes
            if (cells.size() < heading.titles.size())
                return lines_.wrong(
                    line, Message("the row has fewer columns than the heading; run sinfo -N -o '%N|%P|%c|%m|%G|%f|%T'"));
            if (Status added = add(row); !added) return added;
        }
        return Done{};
    }

    Result<Platform> finish(std::string_view system = "Slurm", Messages warnings = {}) {
        if (nodes_.empty()) return failure("the file lists no node");
        CaseTally coreless, leftOut, kept;
        leaveOutWhatIsDown(leftOut, kept);
        for (NodeInfo& node : nodes_) {
            // A type that all GPUs have restricts no job.
            if (gpuTypes_.size() == 1)
                ranges::erase_if(node.labels, [&](const std::string& label) { return gpuTypes_.contains(label); });
            if (node.cores == 0) coreless.add(node.name);
            node.cores = std::max(node.cores, 1u);
        }
        const std::string description =
            std::to_string(nodes_.size()) + (nodes_.size() == 1 ? " node of " : " nodes of ") + std::string(system);
        Result<Platform> platform = usualStar(std::move(nodes_), description);
        if (!platform) return platform;
        warnings.push_back(Message(
            "%1 states neither speeds nor the network: cores of 1 Gflop/s on a star of 10 Gbps and 50 us stand in", {system}));
        const auto tell = [&](const CaseTally& tally, const Text& pattern, const Message& rest = {}) {
            if (tally.count() > 0) warnings.push_back(tally.line(pattern, rest));
        };
        tell(coreless, Text("%1 %plural{node states no cores and has one|nodes state no cores and have one each}1"),
             Message("; 'scontrol show node' states them"));
        tell(leftOut, Text("%1 %plural{node is down or drained and is|nodes are down or drained and are}1 left out"),
             Message("; a list of nodes without their states keeps all"));
        tell(kept, Text("%1 %plural{node is down or drained; it takes|nodes are down or drained; they take}1 part all the same, "
                        "with the label 'down'"));
        tell(least_, Text("%1 %plural{row stands|rows stand}1 for unlike nodes, which all count as the smallest; sinfo -N tells "
                          "them apart"));
        tell(nameless_, Text("%1 %plural{row names|rows name}1 no nodes; those in several partitions count several times"));
        tell(mixedGpus_, Text("%1 %plural{row has|rows have}1 several types of GPU on a node; each GPU counts as any of them"));
        platform->setWarnings(std::move(warnings));
        return platform;
    }

private:
    // A down node is kept if no running node is as large or has its type of GPU: jobs of the log may need it, or the whole
    // cluster may be drained.
    void leaveOutWhatIsDown(CaseTally& leftOut, CaseTally& kept) {
        using Size = std::array<double, 3>;
        const auto sizeOf = [](const NodeInfo& node) {
            return Size{static_cast<double>(node.cores), node.memory,
                        node.accelerators.empty() ? 0.0 : node.accelerators[0].count};
        };
        const auto isDown = [](const NodeInfo& node) { return ranges::count(node.labels, "down") > 0; };
        std::set<Size> up;
        std::set<std::string> labelsUp;
        for (const NodeInfo& node : nodes_) {
            if (isDown(node)) continue;
            if (up.size() < kMaxSlurmSizes) up.insert(sizeOf(node));
            labelsUp.insert(node.labels.begin(), node.labels.end());
        }
        const auto isLostType = [&](const std::string& label) {
            return label.starts_with(kGpuTypeLabel) && !labelsUp.contains(label);
        };
        ranges::erase_if(nodes_, [&](const NodeInfo& node) {
            if (!isDown(node)) return false;
            const bool spare = ranges::none_of(node.labels, isLostType) && ranges::any_of(up, [&](const Size& other) {
                                   return std::ranges::equal(other, sizeOf(node), std::greater_equal<>());
                               });
            (spare ? leftOut : kept).add(node.name);
            return spare;
        });
    }

    // The reason is free text, and the only column with blanks.
    static void joinReason(const SinfoHeading& heading, std::vector<std::string_view>& cells) {
        const auto reason = ranges::find(heading.titles, "REASON") - heading.titles.begin();
        cells.erase(cells.begin() + reason,
                    cells.begin() + reason + static_cast<std::ptrdiff_t>(cells.size() - heading.titles.size()));
    }

    // Returns 0 where nothing is stated. sinfo writes "32+" for the least of several values.
    Result<double> number(std::string_view text, double most) {
        if (text.empty() || text == "N/A") return 0.0;
        const std::optional<double> value = finiteNumber(text.substr(0, text.find('+')));
        if (!value || *value < 0 || *value > most)
            return lines_.wrong(text, Message("%1 is not a count of cores, nodes or MB", {shown(text)}));
        return *value;
    }

    Result<double> coresOf(const SlurmNodes& row, std::size_t nodes) {
        for (const SlurmNodes::Field field : {SlurmNodes::usableCpus, SlurmNodes::cpus})
            if (!row.fields[field].empty()) return number(row.fields[field], kMaxSlurmCores);
        if (const std::string_view states = row.fields[SlurmNodes::cpuStates]; !states.empty()) {
            const auto count = static_cast<double>(nodes);
            const Result<double> all = number(states.substr(states.rfind('/') + 1), kMaxSlurmCores * count);
            return all ? Result<double>(std::floor(*all / count)) : all;
        }
        std::vector<std::string_view> factors;
        splitFields(row.fields[SlurmNodes::layout], ':', factors);
        double cores = 1;
        for (const std::string_view factor : factors) {
            Result<double> value = number(factor, kMaxSlurmCores / std::max(cores, 1.0));
            if (!value) return value;
            cores *= *value;
        }
        return cores;
    }

    Result<std::vector<std::string>> namesOf(const SlurmNodes& row) {
        if (const std::string_view hosts = row.fields[SlurmNodes::hosts]; !hosts.empty()) {
            Result<std::vector<std::string>> names = expandHostList(hosts, kMostNodes);
            if (!names) return lines_.wrong(hosts, names.error().cause);
            return names;
        }
        const Result<double> count = number(row.fields[SlurmNodes::count], kMostNodes);
        if (!count) return count.error();
        std::vector<std::string> names(static_cast<std::size_t>(*count));
        for (std::size_t i = 0; i < names.size(); ++i) names[i] = "n" + std::to_string(nodes_.size() + i);
        if (!names.empty()) nameless_.add(row.fields[SlurmNodes::partitions]);
        return names;
    }

    // The partitions come first. A trailing star marks the default partition, or on a state an unresponsive node.
    static std::vector<std::string> labelsOf(const SlurmNodes& row) {
        std::vector<std::string> labels;
        for (const SlurmNodes::Field field : {SlurmNodes::partitions, SlurmNodes::features})
            for (const std::string_view label : slurmList(row.fields[field]))
                if (label != "(null)" && label != "*" && labels.size() < kMaxSlurmLabels)
                    labels.emplace_back(label.substr(0, std::min(label.find('*'), kLongestSlurmLabel)));
        std::string state = lowerCase(row.fields[SlurmNodes::state]);
        // A node that sleeps to save power is woken for jobs. DYNAMIC_FUTURE only says how a node joined.
        for (const std::string_view asleep : {"powered_down", "powering_down", "power_down", "dynamic_future"})
            if (const std::size_t at = state.find(asleep); at != std::string::npos) state.erase(at, asleep.size());
        const auto has = [&](const char* part) { return state.find(part) != std::string::npos; };
        if (ranges::any_of(std::array{"down", "drain", "drng", "fail", "inval", "not_resp", "*", "futur", "futr", "unk"}, has))
            labels.emplace_back("down");
        return labels;
    }

    // A node is listed once for each of its partitions.
    Status add(const SlurmNodes& row) {
        const Result<std::vector<std::string>> names = namesOf(row);
        if (!names) return names.error();
        if (names->empty()) return Done{};
        const Result<double> cores = coresOf(row, names->size()), megabytes = number(row.fields[SlurmNodes::memory], 1e12);
        if (!cores) return cores.error();
        if (!megabytes) return megabytes.error();
        // Jobs do not get the memory that is reserved for the system (select/cons_tres, job_test.c).
        const Result<double> reserved = number(row.fields[SlurmNodes::reserved], std::max(*megabytes - 1, 0.0));
        if (!reserved) return reserved.error();
        if (row.fields[SlurmNodes::cpus].ends_with('+') || row.fields[SlurmNodes::memory].ends_with('+'))
            least_.add(row.fields[SlurmNodes::hosts]);
        const double gpus =
            std::min(std::max(slurmGpus(row.fields[SlurmNodes::gres]), slurmGpus(row.fields[SlurmNodes::tres])), kMaxSlurmGpus);
        std::vector<std::string> labels = labelsOf(row);
        const std::vector<std::string> types = slurmGpuTypes(readsGpuTypes_ ? row.fields[SlurmNodes::gres] : "");
        for (const std::string& type : types) labels.push_back(*gpuTypes_.insert(std::string(kGpuTypeLabel) + type).first);
        if (gpus >= 1 && types.empty()) gpuTypes_.emplace();
        if (types.size() > 1) mixedGpus_.add(row.fields[SlurmNodes::hosts]);
        mentions_ += names->size() * (1 + labels.size() / 4);
        for (const std::string& name : *names) {
            const std::uint32_t index = names_.number(name);
            if (index >= kMostNodes || mentions_ > kMaxSlurmMentions) return failure("more than %1 machines", {kMostNodes});
            if (index == nodes_.size()) nodes_.push_back({.name = name, .cores = 0});
            NodeInfo& node = nodes_[index];
            node.cores = std::max(node.cores, static_cast<std::uint32_t>(*cores));
            // 1 is what Slurm has for a node whose memory was not configured.
            if (*megabytes > 1) node.memory = std::max(node.memory, std::ldexp(*megabytes - *reserved, 20));
            if (gpus >= 1) node.accelerators = {{"gpu", static_cast<std::uint32_t>(gpus), kUsualGpuSpeed}};
            if (node.group.empty() && !row.fields[SlurmNodes::partitions].empty() && !labels.empty()) node.group = labels[0];
            for (const std::string& label : labels)
                if (node.labels.size() <= kMaxSlurmLabels && ranges::find(node.labels, label) == node.labels.end())
                    node.labels.push_back(label);
        }
        return Done{};
    }

    Lines lines_;
    bool readsGpuTypes_;
    TextTable names_;
    std::vector<NodeInfo> nodes_;     // by number in `names_`; 0 cores: not stated yet
    std::set<std::string> gpuTypes_;  // as labels; the empty one stands for GPUs without a type
    std::size_t mentions_ = 0;
    CaseTally least_, nameless_, mixedGpus_;
};

bool isScontrolOutput(std::string_view content) {
    const std::string_view start = content.substr(0, 1 << 16);
    const auto namesNode = [](std::string_view line) { return withoutLeadingBlanks(line).starts_with("NodeName="); };
    return ranges::any_of(firstLines(start, 5), namesNode) && start.find("CPUTot=") != std::string_view::npos;
}

}  // namespace

std::string slurmClusterKind(std::string_view content) {
    if (const NodeListFormat* format = nodeListFormatOf(content)) return std::string(format->name);
    if (withoutLeadingBlanks(content).substr(0, 1).find_first_of("{<") == 0) return "";
    if (isScontrolOutput(content)) return "Slurm scontrol show node";
    return findSinfoHeading(content) ? "Slurm sinfo" : "";
}

Result<Platform> readSlurmCluster(std::string_view content, ModelRevision revision) {
    if (const NodeListFormat* format = nodeListFormatOf(content)) {
        Result<NodeTable> table = format->read(content);
        if (!table) return table.error();
        SlurmClusterReader reader(table->text, revision);
        SinfoHeading heading{kNodeTableHeading, '|'};
        splitFields(heading.line, heading.separator, heading.titles);
        // The error's place refers to the converted table and not to the file, so it is dropped.
        if (const Status read = reader.readRows(heading); !read) return failure(read.error().cause);
        return reader.finish(format->system, std::move(table->warnings));
    }
    SlurmClusterReader reader(content, revision);
    const std::optional<SinfoHeading> heading = findSinfoHeading(content);
    if (const Status read = heading ? reader.readRows(*heading) : reader.readRecords(); !read) return read.error();
    return reader.finish();
}

}  // namespace loom
