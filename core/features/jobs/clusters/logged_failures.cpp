#include "core/features/jobs/clusters/logged_failures.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/typed_text.h"
#include "core/features/jobs/clusters/failure_log.h"
#include "core/import/importer.h"
#include "core/io/fields/fields.h"
#include "core/io/text/lines.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

namespace {

class LoggedPlan {
public:
    LoggedPlan(const Scenario& scenario, FailureLog& log)
        : platform_(*scenario.platform), targets_(scenario.file.failures, platform_), log_(log), begins_(scenario.begins()) {}

    Result<FailurePlan> make() {
        shiftToClock();
        stableSort(log_.rows, {}, &LoggedFailure::begin);
        for (const LoggedFailure& row : log_.rows) add(row);
        if (unknown_ == log_.rows.size() && unknown_ > 0)
            return failureAt(std::to_string(firstUnknown_->line),
                             "nothing that the log names is on the platform: %1, say; its first node is %2",
                             {shown(firstUnknown_->name), shown(platform_.node(NodeId(0)).name)});
        if (unknown_ > 0)
            log_.notes.push_back(Message("%1 %plural{row is|rows are}1 left out: the platform has no %2%select{|, for one}3",
                                         {unknown_, shown(firstUnknown_->name), unknown_ > 1}));
        if (past_ > 0) log_.notes.push_back(Message("%1 %plural{row is|rows are}1 over before the run begins", {past_}));
        return std::move(plan_);
    }

private:
    using Part = LoggedFailure::Part;
    struct Found {
        Part part;
        std::string name;
        friend auto operator<=>(const Found&, const Found&) = default;
    };

    static FaultScope scopeOf(Part part) {
        return part == Part::disk     ? FaultScope::disk
               : part == Part::rack   ? FaultScope::rack
               : part == Part::region ? FaultScope::region
                                      : FaultScope::node;
    }

    // Dates are those of the scenario's clock where it has a date; else the run begins on the day of the first row.
    void shiftToClock() {
        if (log_.rows.empty() || (!log_.zero && !log_.timesOfDay)) return;
        const double timeOfDay = begins_.value_or(WallTime()).secondsOfDay();
        double shift = -timeOfDay;
        if (log_.zero && begins_ && begins_->dated) {
            shift = log_.zero->seconds - begins_->seconds;
        } else if (log_.zero) {
            const double first = std::ranges::min(log_.rows, {}, &LoggedFailure::begin).begin;
            shift -= std::floor((first - timeOfDay) / kSecondsInDay) * kSecondsInDay;
            log_.notes.push_back(Message("the run begins at %1 of the log; 'begins' with a date chooses another time",
                                         {formatWallTime(log_.zero->plus(-shift))}));
        }
        for (LoggedFailure& row : log_.rows) {
            const double nextDay = !log_.zero && row.begin + shift < 0 ? kSecondsInDay : 0;
            row.begin += shift + nextDay;
            row.end += shift + nextDay;
        }
    }

    // Finds a node by its name, also without its DNS domain or in lower case; a number that is no name counts the nodes from 0.
    [[nodiscard]] NodeId nodeCalled(const std::string& name) const {
        for (const std::string& word : {name, name.substr(0, name.find('.')), lowerCase(name)})
            if (const NodeId node = platform_.find(word); node.valid()) return node;
        const std::optional<std::uint64_t> number = wholeNumber(name);
        return number && *number < platform_.nodeCount() ? NodeId(static_cast<std::size_t>(*number)) : NodeId::none();
    }

    std::optional<Found> lookUp(Part part, const std::string& name) {
        if (name == "*") return std::nullopt;
        if (const NodeId node = nodeCalled(name); node.valid() && (part == Part::node || part == Part::disk))
            return Found{part, platform_.node(node).name};
        if (const NodeId node = nodeCalled(name.substr(0, name.rfind('/')));
            node.valid() && part == Part::disk && platform_.node(node).disks.size() < 2)
            return Found{part, platform_.node(node).name};  // it has one disk, whatever the log calls it
        if (part == Part::link) return targets_.links(name) ? std::optional(Found{part, name}) : std::nullopt;
        if (part == Part::any) {
            if (platform_.find(name).valid()) return Found{Part::node, name};
            const Part place = lowerCase(name).starts_with("region") ? Part::region : Part::rack;
            for (const Part each : {place, Part::link, Part::node, Part::disk})
                if (std::optional<Found> found = lookUp(each, name)) return found;
            return std::nullopt;
        }
        for (const std::string& word : {name, scopeWord(scopeOf(part)) + name})
            if (targets_.find(scopeOf(part), word)) return Found{part, word};
        return std::nullopt;
    }

    void add(const LoggedFailure& row) {
        const auto [known, isNew] = found_.try_emplace({row.part, row.name});
        if (isNew) known->second = lookUp(row.part, row.name);
        const std::optional<Found>& found = known->second;
        if (!found) {
            if (unknown_++ == 0) firstUnknown_ = &row;
            return;
        }
        if (row.end < 0 || (row.end == 0 && row.begin < 0)) {
            ++past_;
            return;
        }
        const Time at = Time::fromSeconds(row.begin), length = Time::fromSeconds(row.end) - at;
        if (at.isNever()) return;
        const FaultScope scope = scopeOf(found->part);
        const bool ofNodes = found->part != Part::link && found->part != Part::disk;
        if (ofNodes && row.does == LoggedFailure::Does::pause && !length.isNever()) {
            if (length > Time::zero()) plan_.pauses.push_back({found->name, at, length, scope});
        } else if (ofNodes && row.does == LoggedFailure::Does::slowdown) {
            plan_.slowdowns.push_back({found->name, at, length, row.factor, scope});
        } else if (found->part == Part::link) {
            addOutage(plan_.cuts, *found, LinkCut{found->name, at, length});
        } else {
            addOutage(plan_.crashes, *found, NodeCrash{found->name, at, length, scope});
        }
    }

    // Rows that overlap are one outage.
    template <class Entry>
    void addOutage(std::vector<Entry>& entries, const Found& found, Entry entry) {
        const auto [last, isFirst] = last_.try_emplace(found, entries.size());
        if (!isFirst) {
            Entry& before = entries[last->second];
            if (entry.at < before.at + before.repair) {
                before.repair = std::max(before.repair, entry.at + entry.repair - before.at);
                return;
            }
        }
        last->second = entries.size();
        entries.push_back(std::move(entry));
    }

    const Platform& platform_;
    FaultTargets targets_;
    FailureLog& log_;
    std::optional<WallTime> begins_;
    FailurePlan plan_;
    std::map<Found, std::optional<Found>> found_;  // what each name of the log resolves to
    std::map<Found, std::size_t> last_;            // the latest plan entry of each component
    std::size_t unknown_ = 0, past_ = 0;           // numbers of rows with an unknown name, and that end before the run
    const LoggedFailure* firstUnknown_ = nullptr;
};

}  // namespace

void describeFailureLog(Fields& f, FailurePlan& plan) {
    f.key("log", "path of a table of recorded failures, relative to the scenario file").since(kWithFailures).text(plan.log);
}

void reuseLoggedFailures(Scenario& scenario, const Scenario& like) {
    const ScenarioFile& file = scenario.file;
    if (!file.failures.log.empty() && like.platform == scenario.platform && like.graph == scenario.graph &&
        like.file.failures.log == file.failures.log && like.file.failures.domains == file.failures.domains &&
        like.file.baseFolder == file.baseFolder && like.begins() == scenario.begins())
        scenario.loggedFailures = like.loggedFailures;
}

Status readLoggedFailures(Scenario& scenario) {
    const std::string& name = scenario.file.failures.log;
    if (name.empty() || scenario.loggedFailures != nullptr) return Done{};
    const std::string path = (std::filesystem::path(scenario.file.baseFolder) / name).string();
    const Result<std::string> content = readContent(path, {.bytes = 64ull << 20});
    if (!content) return content.error();
    Result<FailureLog> log = readFailureLog(*content);
    if (!log) return log.error().in(path);
    Result<FailurePlan> plan = LoggedPlan(scenario, *log).make();
    if (!plan) return plan.error().in(path);
    scenario.loggedFailures = std::make_shared<const FailurePlan>(std::move(*plan));
    constexpr Text kOfLog("the log of failures: %1");
    ranges::erase_if(scenario.warnings, [&](const Message& warning) { return warning.is(kOfLog); });
    for (const Message& note : log->notes) scenario.warnings.push_back(Message(kOfLog, {note}));
    return Done{};
}

}  // namespace loom
