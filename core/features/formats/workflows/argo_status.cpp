// A recorded run of Argo. Its nodes form one graph through `children`: a dag or a group of steps leads to what begins with it,
// and a pod to what waits for it. Nodes that are no pods only hand on what they wait for.
#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/formats/workflows/argo_workflow.h"
#include "core/features/readers/table/log_clock.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

constexpr std::uint64_t kMaxHandedOn = 40'000'000;

class ArgoStatusReader {
public:
    ArgoStatusReader(const ArgoWorkflow& workflow, WorkloadDraft& draft) : workflow_(workflow), draft_(draft) {}

    Status read() {
        for (const TreeValue& written : workflow_.status()["nodes"].items())
            if (ids_.number(written.key()) == nodes_.size()) nodes_.push_back({written});
        for (std::uint32_t node = 0; node < nodes_.size(); ++node) link(node);
        // The exit handler is a second root, which begins when all else has ended.
        std::vector<std::uint32_t> roots, handlers;
        for (std::uint32_t node = 0; node < nodes_.size(); ++node)
            if (nodes_[node].waiting == 0)
                (nodes_[node].written["name"].text().ends_with(".onExit") ? handlers : roots).push_back(node);
        walk(roots);
        for (const std::uint32_t handler : handlers)
            for (std::uint32_t task = 0; task < followed_.size(); ++task)
                if (!followed_[task] && ++handedOn_ < kMaxHandedOn) nodes_[handler].before.push_back(task);
        walk(handlers);
        if (draft_.failed()) return Done{};
        if (const auto stuck = ranges::find_if(nodes_, [](const Node& node) { return node.waiting > 0; }); stuck != nodes_.end())
            return stuck->written.wrong(Message("not a DAG: task %1 waits for a cycle", {shown(stuck->written.key())}));
        if (draft_.taskCount() == 0) return failure("no pod of the recorded run has ended");
        const double span = moment(workflow_.status()["finishedAt"]) - moment(workflow_.status()["startedAt"]);
        if (span >= 0) draft_.declareMakespan(span);
        draft_.tellRead(Message("the tasks are the pods of the recorded run"));
        ArgoWorkflow::tellUnreadRequests(unread_, draft_);
        draft_.tellDropped(retried_, Text("%1 %plural{attempt was interrupted and is left out; the job's last one|attempts were "
                                          "interrupted and are left out; the last one of each job}1 counts"));
        draft_.tellAssumed(
            failed_,
            Text("%1 %plural{job failed or was cancelled and counts|jobs failed or were cancelled and count}1 as any other"));
        return Done{};
    }

private:
    struct Node {
        TreeValue written;
        std::vector<std::uint32_t> children{};
        std::vector<std::uint32_t> before{};  // the tasks that this node waits for
        std::size_t waiting = 0;              // the number of unfinished parents
        bool retried = false;
    };

    // The attempts of a node of type Retry are called "NAME(0)", "NAME(1)"; its other children wait for the last.
    void link(std::uint32_t node) {
        const bool retries = nodes_[node].written["type"].text() == "Retry";
        const std::string attempt = std::string(nodes_[node].written["name"].text()) + "(";
        std::uint32_t last = node;
        for (const TreeValue& id : nodes_[node].written["children"].items()) {
            const std::uint32_t child = ids_.find(id.text());
            if (child == TextTable::kNone) continue;
            ++nodes_[child].waiting;
            const bool isAttempt = retries && nodes_[child].written["name"].text().starts_with(attempt);
            nodes_[isAttempt ? node : last].children.push_back(child);
            if (isAttempt && last != node) nodes_[last].retried = true;
            if (isAttempt) last = child;
        }
    }

    void walk(std::vector<std::uint32_t> ready) {
        for (std::size_t next = 0; next < ready.size() && !draft_.failed(); ++next) {
            Node& node = nodes_[ready[next]];
            std::vector<std::uint32_t> tasks = std::move(node.before);
            stableSort(tasks);
            tasks.erase(std::unique(tasks.begin(), tasks.end()), tasks.end());
            if (const std::optional<std::uint32_t> task = addPod(node)) {
                for (const std::uint32_t before : tasks) {
                    draft_.addEdge(before, *task);
                    followed_[before] = true;
                }
                tasks = {*task};
            }
            if ((handedOn_ += tasks.size() * node.children.size()) > kMaxHandedOn)
                return draft_.fail("", Message("the templates make more tasks and dependencies than are accepted"));
            for (const std::uint32_t child : node.children) {
                nodes_[child].before.insert(nodes_[child].before.end(), tasks.begin(), tasks.end());
                if (--nodes_[child].waiting == 0) ready.push_back(child);
            }
        }
    }

    double moment(TreeValue written) {
        if (!written) return RecordedRun::kUnknown;
        const Result<double> date = clock_.date(written.text());
        if (!date) draft_.fail(written.wrong(Message()).place, date.error().cause);
        return date ? *date : RecordedRun::kUnknown;
    }

    std::optional<std::uint32_t> addPod(const Node& node) {
        const TreeValue pod = node.written;
        const std::string_view type = pod["type"].text(), phase = pod["phase"].text();
        if ((type != "Pod" && type != "Suspend" && type != "HTTP" && type != "Plugin") || phase == "Skipped" ||
            phase == "Omitted")
            return std::nullopt;
        const std::string label(pod["displayName"] ? pod["displayName"].text() : pod.key());
        if (node.retried) {
            retried_.add(label);
            return std::nullopt;
        }
        const std::string name = names_.take(label);
        if (phase == "Failed" || phase == "Error") failed_.add(name);
        // "namespaced/OWNER" for a template of a WorkflowTemplate, "local/NAME" for the workflow's own.
        const std::string_view scope = pod["templateScope"].text();
        const ArgoTemplate callee = workflow_.calledBy(pod, scope.starts_with("local") ? "" : scope.substr(scope.find('/') + 1));
        ArgoValues values;
        for (const TreeValue& parameter : pod["inputs"]["parameters"].items())
            values.emplace("inputs.parameters." + std::string(parameter["name"].text()), parameter["value"].text());
        TaskRecord record{.start = moment(pod["startedAt"]), .finish = moment(pod["finishedAt"])};
        DraftTask task{name, callee.name, {}, {}, {}};
        if (record.finish >= record.start) task.runtime = record.finish - record.start;
        workflow_.addRequests(callee.written, values, task, unread_);
        if (const std::string_view host = pod["hostNodeName"].text(); !host.empty()) {
            draft_.machine(host);
            record.machine = draft_.machineNumber(host);
        }
        const std::uint32_t number = draft_.addTask(task);
        draft_.record(number, record);
        followed_.resize(number + 1);
        return number;
    }

    const ArgoWorkflow& workflow_;
    WorkloadDraft& draft_;
    TextTable ids_;
    std::vector<Node> nodes_;     // by number in `ids_`
    std::vector<bool> followed_;  // by task: whether another task depends on it
    UniqueNames names_;
    LogClock clock_;
    std::uint64_t handedOn_ = 0;
    CaseTally retried_, failed_, unread_;
};

}  // namespace

Status readArgoStatus(const ArgoWorkflow& workflow, WorkloadDraft& draft) { return ArgoStatusReader(workflow, draft).read(); }

}  // namespace loom
