// The nodes and partitions of slurm.conf(5).
#include <map>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/features/jobs/clusters/slurm_limits.h"
#include "core/features/jobs/clusters/slurm_tables.h"
#include "core/features/jobs/clusters/slurm_words.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

constexpr std::size_t kLongestNodeTable = 1 << 26;  // B; each "Nodes=ALL" repeats all names

class SlurmConfReader {
public:
    Status read(std::string_view content) {
        Lines lines(content);
        std::string whole;
        for (std::string_view line; lines.next(line);) {
            whole += trim(line.substr(0, line.find('#')));
            // A copy from a web page has no-break spaces.
            for (std::size_t at = 0; (at = whole.find("\xC2\xA0", at)) != std::string::npos;) whole.replace(at, 2, "  ");
            if (whole.ends_with('\\')) {
                whole.back() = ' ';
                continue;
            }
            if (const Status taken = take(whole); !taken) return lines.wrong(line, taken.error().cause);
            whole.clear();
        }
        return Done{};
    }

    SlurmPolicy takePolicy() { return std::move(policy_); }

    Result<NodeTable> takeTable() {
        if (all_.empty())
            return failure(
                "this slurm.conf lists no node; give the file that it includes, or the output of 'scontrol show node'");
        for (SlurmSettings& partition : policy_.partitions)
            for (const std::string_view hosts : slurmList(partition["nodes"])) {
                const auto set = nodeSets_.find(std::string(hosts));
                appendSlurmRow(table_.text, {hosts == "ALL"           ? all_
                                             : set != nodeSets_.end() ? set->second
                                                                      : hosts,
                                             partition["partitionname"], "", "", "", "", ""});
                if (table_.text.size() > kLongestNodeTable) return failure("the partitions name too many nodes");
            }
        table_.warnings.push_back(
            Message("only nodes and partitions are read from slurm.conf; 'scontrol show node' also tells which nodes are down"));
        const auto hasRules = [](const SlurmSettings& each) { return each.contains("qos") || each.contains("prioritytier"); };
        if (ranges::any_of(policy_.partitions, hasRules)) table_.warnings.emplace_back(kUnreadPartitionRules);
        return std::move(table_);
    }

private:
    Status take(std::string_view line) {
        std::vector<std::string_view> words;
        splitWords(line, words);
        if (words.empty()) return Done{};
        const std::string first = lowerCase(words[0].substr(0, words[0].find('=')));
        if (first == "include" && words.size() > 1)
            table_.warnings.push_back(Message("the included file %1 is not read", {shown(words[1])}));
        SlurmSettings settings = defaults_[first];
        for (const std::string_view word : words) {
            std::string& value = settings[lowerCase(word.substr(0, word.find('=')))] = word.substr(word.find('=') + 1);
            std::erase(value, '"');
        }
        const std::string name = settings[first];
        if (lowerCase(name) == "default") {
            constexpr std::size_t kMaxDefaults = 100;
            if (settings.size() > kMaxDefaults) return failure("too many defaults");
            defaults_[first] = settings;
        } else if (first == "nodename") {
            return addNodes(name, settings);
        } else if (first == "partitionname") {
            policy_.partitions.push_back(std::move(settings));
        } else if (first == "nodeset") {
            nodeSets_[name] = settings["nodes"] + withFeature_[settings["feature"]];
        } else if (first == "downnodes") {
            appendSlurmRow(table_.text, {name, "", "", "", "", "", "down"});
        } else {
            policy_.general[first] = name;
        }
        return Done{};
    }

    Status addNodes(const std::string& hosts, SlurmSettings& settings) {
        Status status = Done{};
        const auto number = [&](const char* key, double otherwise) {
            const std::optional<double> value = settings[key].empty() ? otherwise : finiteNumber(settings[key]);
            if (!value) status = failure("%1 is not a count of cores, nodes or MB", {shown(settings[key])});
            return value.value_or(0);
        };
        const double sockets = number("sockets", number("boards", 1) * number("socketsperboard", 1));
        const double cores = number("cpus", number("procs", sockets * number("corespersocket", 1) * number("threadspercore", 1)));
        const std::string& features = settings[settings["features"].empty() ? "feature" : "features"];
        appendSlurmRow(table_.text,
                       {hosts, "", formatNumber(cores, 15), formatNumber(number("realmemory", 1) - number("memspeclimit", 0), 15),
                        settings["gres"], features, lowerCase(settings["state"]) == "unknown" ? "" : settings["state"]});
        all_ += hosts + ",";
        for (const std::string_view feature : slurmList(features)) withFeature_[std::string(feature)] += "," + hosts;
        return status;
    }

    NodeTable table_;
    std::map<std::string, SlurmSettings> defaults_;  // by the first key of a line
    std::map<std::string, std::string> nodeSets_, withFeature_;
    SlurmPolicy policy_;
    std::string all_;
};

}  // namespace

// scontrol prints "NodeName=" as well, and "CPUTot=" with it.
bool isSlurmConf(std::string_view content) {
    const auto isSetting = [](std::string_view line) {
        const std::string key = lowerCase(withoutLeadingBlanks(line).substr(0, 20));
        return key.starts_with("nodename=") || key.starts_with("slurmctldhost=") || key.starts_with("controlmachine=");
    };
    return ranges::any_of(firstLines(content, 1000), isSetting) && content.find("CPUTot=") == std::string_view::npos;
}

Result<NodeTable> slurmConfAsTable(std::string_view content) {
    SlurmConfReader reader;
    if (const Status read = reader.read(content); !read) return read.error();
    return reader.takeTable();
}

Result<SlurmPolicy> slurmConfPolicy(std::string_view content) {
    SlurmConfReader reader;
    if (const Status read = reader.read(content); !read) return read.error();
    return reader.takePolicy();
}

}  // namespace loom
