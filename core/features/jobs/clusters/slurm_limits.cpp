// The titles are those that sacctmgr 22.05 prints; sacctmgr(1) and slurm.conf(5) give their meaning.
#include "core/features/jobs/clusters/slurm_limits.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/features/jobs/clusters/slurm_tables.h"
#include "core/features/jobs/clusters/slurm_words.h"
#include "core/features/jobs/schedule/job_limits.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

void ignoreLimit(BatchRules& rules, std::string_view name) {
    constexpr std::size_t kMaxNamed = 50;
    if (ranges::count(rules.ignoredLimits, name) == 0 && rules.ignoredLimits.size() < kMaxNamed)
        rules.ignoredLimits.emplace_back(name);
}

Status addPartitionRules(SlurmPolicy policy, BatchRules& rules) {
    for (SlurmSettings& partition : policy.partitions) {
        QueueRule& queue = ruleCalled(rules.queues, partition["partitionname"]);
        queue.qos = partition["qos"] == "N/A" ? "" : lowerCase(partition["qos"]);
        const std::string& tier = partition[partition.contains("prioritytier") ? "prioritytier" : "priority"];
        const std::optional<double> priority = tier.empty() ? 1 : finiteNumber(tier);
        if (!priority) return failureAt("PriorityTier", "%1 is not a number", {shown(tier)});
        queue.priority = *priority;
        for (const char* key : {"MaxCPUsPerNode", "MaxNodes", "MaxTime", "OverSubscribe", "PreemptMode", "PriorityJobFactor"})
            if (ranges::count(std::array{"", "no", "off", "infinite", "unlimited"}, lowerCase(partition[lowerCase(key)])) == 0)
                ignoreLimit(rules, key);
    }
    if (policy.general.contains("include")) ignoreLimit(rules, "Include");
    // Slurm itself ignores all limits unless one of these words is set (read_config.c).
    const std::string enforced = lowerCase(policy.general["accountingstorageenforce"]);
    if ((!enforced.empty() || policy.general.contains("clustername")) &&
        ranges::none_of(slurmList(enforced),
                        [](std::string_view word) { return word == "limits" || word == "safe" || word == "all" || word == "2"; }))
        ignoreLimit(rules, "AccountingStorageEnforce=" + (enforced.empty() ? "none" : enforced));
    return Done{};
}

class SacctmgrReader {
public:
    SacctmgrReader(std::string_view content, BatchRules& rules) : lines_(content), rules_(rules) {}

    Status read() {
        for (std::string_view line; status_ && lines_.next(line);) {
            if (trim(line).empty() || line.starts_with("--") || line.find_first_of("#`") == 0 || takeHeading(line) ||
                titles_.empty())
                continue;
            cells_ = cellsOf(line);
            if (cells_.size() < titles_.size()) return lines_.wrong(line, Message("the row has fewer columns than the heading"));
            if (cell(has("Account") ? "Account" : "Name").empty())
                return lines_.wrong(line, Message("the row names no account or QOS"));
            has("Account") ? addAssociation() : addQos();
        }
        if (titles_.empty())
            return failure(
                "expected slurm.conf, or the output of 'sacctmgr -P show qos' or 'sacctmgr -P show assoc tree' with its heading");
        keepLimitedAccounts();
        return status_;
    }

private:
    // The cells keep their blanks, which show the depth of an account in a tree.
    [[nodiscard]] std::vector<std::string_view> cellsOf(std::string_view line) const {
        std::vector<std::string_view> cells;
        const std::string_view marked = dashes_.empty() ? line : dashes_;
        for (std::size_t at = 0, end = 0; at <= marked.size(); at = end + 1) {
            end = std::min(marked.find(dashes_.empty() ? '|' : ' ', at), marked.size());
            cells.push_back(line.substr(std::min(at, line.size()), end - at));
        }
        return cells;
    }

    bool takeHeading(std::string_view line) {
        const auto says = [&](const char* word) { return line.find(word) != std::string_view::npos; };
        if (!(says("Name") || says("Account")) || !(says("Grp") || says("Max")) || says("=") || says("JobID")) return false;
        std::string_view next;
        dashes_ = Lines(lines_).next(next) && next.starts_with("--") ? next : "";
        titles_ = cellsOf(line);
        showsIndents_ = ranges::any_of(titles_, [](std::string_view title) { return title.starts_with("Account"); });
        for (std::string_view& title : titles_) title = trim(title);
        if (!has("Name") && !has("Account")) titles_.clear();
        return true;
    }

    [[nodiscard]] bool has(std::string_view title) const { return ranges::count(titles_, title) > 0; }
    [[nodiscard]] std::string_view paddedCell(std::string_view title) const {
        return has(title) ? cells_[static_cast<std::size_t>(ranges::find(titles_, title) - titles_.begin())] : "";
    }
    std::string_view cell(std::string_view title) {
        const std::string_view text = trim(paddedCell(title));
        if (text.ends_with('+')) refuse(text, Message("%1 is cut off; run sacctmgr with -P", {shown(text)}));
        return text;
    }
    void refuse(std::string_view word, Message cause) {
        if (status_) status_ = lines_.wrong(word, std::move(cause));
    }

    // A limit of 0 forbids jobs, which then are in no log. Of two limits on the same thing, the lower counts.
    void lower(std::uint32_t& most, std::string_view text, const std::string& name) {
        const double amount = slurmAmount(text).value_or(-1);
        if (amount < 0) return refuse(text, Message("%1 is not a number", {shown(text)}));
        if (amount < 1) return ignoreLimit(rules_, name + "=0");
        most = static_cast<std::uint32_t>(std::min(amount, most > 0 ? most : 1e9));
    }

    void addResources(RunningLimit& most, std::string_view title) {
        for (const std::string_view entry : slurmList(cell(title))) {
            const std::string_view key = entry.substr(0, entry.find('=')), amount = entry.substr(entry.find('=') + 1);
            const std::string name = std::string(title).append("=").append(key);
            if (key == "cpu" || key == "gres/gpu")
                lower(key == "cpu" ? most.cores : most.gpus, amount, name);
            else if (key.starts_with("gres/gpu:"))
                lower(most.gpuTypes.emplace_back(lowerCase(key.substr(9)), 0).second, amount, name);
            else
                ignoreLimit(rules_, name);
        }
        ranges::erase_if(most.gpuTypes, [](const auto& each) { return each.second == 0; });
    }

    // The titles have the form Grp|Max, TRES|CPUs|Jobs, PU|PA. `perAccount` is null for an association.
    void addLimits(RunningLimit& group, RunningLimit& perUser, RunningLimit* perAccount) {
        for (const std::string_view title : titles_) {
            const std::string_view text = trim(paddedCell(title));
            if (text.empty()) continue;
            const auto targetOf = [&](const std::string& what) {
                if (title == "Grp" + what) return &group;
                if (title == "Max" + what + "PU" || (title == "MaxJobs" && what == "Jobs")) return &perUser;
                return title == "Max" + what + "PA" ? perAccount : nullptr;
            };
            if (RunningLimit* ofAll = targetOf("TRES"))
                addResources(*ofAll, title);
            else if (RunningLimit* ofCores = targetOf("CPUs"))
                lower(ofCores->cores, text, std::string(title));
            else if (RunningLimit* ofJobs = targetOf("Jobs"))
                lower(ofJobs->jobs, text, std::string(title));
            else if (title.starts_with("Grp") || title.starts_with("Max") || title.starts_with("Min") || title == "Preempt" ||
                     title == "LimitFactor" || (title == "Priority" && text != "0") || (title == "Share" && text != "1"))
                ignoreLimit(rules_, title);
        }
    }

    void addQos() {
        QosRule qos{std::string(cell("Name"))};
        const std::vector<std::string_view> flags = slurmList(cell("Flags"));
        if (ranges::count(flags, "Relative") > 0) return ignoreLimit(rules_, "Flags=Relative");  // its numbers are percentages
        qos.overridesQueue = ranges::count(flags, "OverPartQOS") > 0;
        addLimits(qos.most, qos.perUser, &qos.perAccount);
        ruleCalled(rules_.qos, qos.name) = qos;
    }

    void addAssociation() {
        const std::string_view cluster = cell("Cluster");
        if (cluster_.empty()) cluster_ = cluster;
        if (!cluster.empty() && cluster != cluster_)
            return refuse(cluster, Message("the table has several clusters; give sacctmgr 'where cluster=NAME'"));
        const std::string name(cell("Account"));
        AccountRule& account = accounts_.try_emplace(name, AccountRule{name}).first->second;
        UserRule user{cell("User").empty() ? "*" : std::string(cell("User"))};
        if (user.name == "*") findParent(account);
        addLimits(user.name == "*" ? account.most : user.most, user.most, nullptr);
        if (user.most == RunningLimit()) return;
        if (!cell("Partition").empty()) return ignoreLimit(rules_, "Partition=" + std::string(cell("Partition")));
        // sacctmgr repeats an account's MaxJobs for each of its users.
        if (account.users.empty() || account.users[0] != UserRule{"*", 1, user.most}) ruleCalled(account.users, user.name) = user;
    }

    void findParent(AccountRule& account) {
        const std::size_t depth = showsIndents_ ? paddedCell("Account").find_first_not_of(' ') : 0;
        branch_.resize(std::min(depth, branch_.size()));
        account.parent = branch_.empty() ? cell(has("Par Name") ? "Par Name" : "ParentName") : branch_.back();
        branch_.emplace_back(account.name);
        knowsParents_ = knowsParents_ || !account.parent.empty();
        if (account.parent.empty() && account.name != "root") account.parent = "root";
    }

    void keepLimitedAccounts() {
        for (const auto& [name, account] : accounts_) {
            if (!knowsParents_ && name != "root" && account.most != RunningLimit() && accounts_.size() > 2)
                ignoreLimit(rules_, "ParentName (sacctmgr show assoc tree)");
            AccountRule kept = account;
            if (!isLimited(kept.parent)) kept.parent.clear();
            if (kept != AccountRule{name} || ranges::count(rules_.accounts, name, &AccountRule::name) > 0)
                ruleCalled(rules_.accounts, name) = std::move(kept);
        }
    }

    // Whether the account or one above it has a limit.
    [[nodiscard]] bool isLimited(const std::string& name) const {
        auto at = accounts_.find(name);
        for (std::size_t depth = 0; depth < kDeepestAccount && at != accounts_.end();
             ++depth, at = accounts_.find(at->second.parent))
            if (at->second.most != RunningLimit()) return true;
        return false;
    }

    Lines lines_;
    BatchRules& rules_;
    Status status_ = Done{};             // the first error
    std::string_view dashes_, cluster_;  // `dashes_` marks fixed widths, and is empty where cells stand between bars
    std::vector<std::string_view> titles_, cells_;
    std::map<std::string, AccountRule> accounts_;
    std::vector<std::string_view> branch_;  // the accounts from the root to the latest
    bool showsIndents_ = false, knowsParents_ = false;
};

}  // namespace

Status readSlurmLimits(std::string_view content, BatchRules& rules) {
    if (lowerCase(content).find("partitionname=") == std::string::npos && !isSlurmConf(content))
        return SacctmgrReader(content, rules).read();
    if (content.find("TotalCPUs=") != std::string_view::npos && content.find("\n   AllowGroups=") != std::string_view::npos)
        return failure("run 'scontrol -o show partition', which prints a partition on one line");
    Result<SlurmPolicy> policy = slurmConfPolicy(content);
    return policy ? addPartitionRules(std::move(*policy), rules) : Status(policy.error());
}

}  // namespace loom
