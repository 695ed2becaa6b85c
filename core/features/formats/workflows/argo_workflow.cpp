#include "core/features/formats/workflows/argo_workflow.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/jobs/clusters/kubernetes.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

constexpr std::size_t kLongestArgoValue = 1 << 20;  // B; values may be made of values

std::vector<TreeValue> containersOfArgoTemplate(TreeValue written) {
    std::vector<TreeValue> containers = written["containerSet"]["containers"].items();
    for (const TreeValue& sidecar : written["sidecars"].items()) containers.push_back(sidecar);
    containers.push_back(written[written["script"] ? "script" : "container"]);
    return containers;
}

// A later patch overrides an earlier one, container by container. A container without requests is given its limits.
TreeValue patchedRequest(TreeValue container, std::string_view name, const std::vector<DocumentTree>& patches,
                         std::string_view key) {
    for (const char* list : {"requests", "limits"}) {
        TreeValue amount = container["resources"][list][key];
        for (const DocumentTree& patch : patches)
            for (const TreeValue& patched : patch.firstDocument()["containers"].items())
                if (patched["name"].text() == name && patched["resources"][list][key]) amount = patched["resources"][list][key];
        if (amount) return amount;
    }
    return {};
}

std::vector<TreeValue> argoObjects(const DocumentTree& tree) {
    std::vector<TreeValue> objects;
    for (const TreeValue& document : tree.documents()) {
        const TreeValue list = document.isList() ? document : document["items"];
        for (const TreeValue& object : list ? list.items() : std::vector{document})
            if (object["kind"].text().find("Workflow") != std::string_view::npos || (!object["kind"] && object["spec"]))
                objects.push_back(object);
    }
    return objects;
}

// "argo get" leaves out apiVersion and kind.
bool looksLikeArgo(std::string_view content) {
    const std::string_view start = content.substr(0, 1 << 20);
    const auto has = [&](const char* part) { return start.find(part) != std::string_view::npos; };
    return (has("argoproj.io/") && hasKeyAtTop(start, "apiVersion")) ||
           (has("entrypoint") && hasKeyAtTop(start, "spec") && hasKeyAtTop(start, "metadata"));
}

Status importArgo(std::string_view content, WorkloadDraft& draft) {
    const Result<DocumentTree> tree = DocumentTree::read(content, draft.limits());
    if (!tree) return tree.error();
    const ArgoWorkflow workflow(*tree);
    if (!workflow.spec()) return failure("the file holds no Workflow, WorkflowTemplate or CronWorkflow with a 'spec'");
    if (workflow.others() > 0)
        draft.tellDropped(Message("the file holds %1 workflows; only the first is read", {workflow.others() + 1}));
    draft.tellRead(Message("left out: artifacts, GPUs, limits of parallelism, and the time that a pod takes to start"));
    for (const std::string& key : workflow.ignoredKeys()) draft.ignoreKey(key);
    const std::string_view phase = workflow.status()["phase"].text();
    const bool over = phase != "Running" && phase != "Pending";
    const bool recorded = !workflow.status()["nodes"].items().empty();
    if (recorded && over) return readArgoStatus(workflow, draft);
    if (workflow.status() && !phase.empty())
        draft.tellDropped(Message("the status holds no finished run and is ignored; the tasks are those of the templates"));
    return expandArgoSpec(workflow, draft);
}

}  // namespace

ArgoWorkflow::ArgoWorkflow(const DocumentTree& tree) {
    const std::vector<TreeValue> objects = argoObjects(tree);
    const auto lends = [](const TreeValue& object) { return object["kind"].text().ends_with("Template"); };
    auto chosen = std::ranges::find_if_not(objects, lends);
    if (chosen != objects.end()) others_ = static_cast<std::size_t>(std::count_if(chosen + 1, objects.end(), std::not_fn(lends)));
    if (chosen == objects.end())
        chosen = ranges::find_if(objects, [](const TreeValue& object) { return !!object["spec"]["entrypoint"]; });
    if (chosen == objects.end()) chosen = objects.begin();
    if (objects.empty()) return;
    spec_ = (*chosen)["spec"]["workflowSpec"] ? (*chosen)["spec"]["workflowSpec"] : (*chosen)["spec"];
    status_ = (*chosen)["status"];
    referred_ = status_["storedWorkflowTemplateSpec"];
    for (const TreeValue& object : objects) {
        const std::string_view name = object["metadata"]["name"].text();
        if (!lends(object) || name.empty()) continue;
        addTemplates(std::string(name), object["spec"]);
        if (name == spec_["workflowTemplateRef"]["name"].text()) referred_ = object["spec"];
    }
    // "namespaced/OWNER/NAME"
    for (const TreeValue& stored : status_["storedTemplates"].items()) {
        const std::string_view path = stored.key().substr(stored.key().find('/') + 1);
        templates_.emplace(std::pair(std::string(path.substr(0, path.find('/'))), std::string(stored["name"].text())), stored);
    }
    for (const TreeValue& spec : {spec_, referred_}) {
        addTemplates("", spec);
        for (const TreeValue& parameter : spec["arguments"]["parameters"].items())
            parameters_.emplace("workflow.parameters." + std::string(parameter["name"].text()), parameter["value"].text());
    }
}

void ArgoWorkflow::addTemplates(const std::string& owner, TreeValue spec) {
    for (const TreeValue& written : spec["templates"].items())
        templates_.emplace(std::pair(owner, std::string(written["name"].text())), written);
}

ArgoTemplate ArgoWorkflow::entrypoint() const { return named("", setting("entrypoint").text()); }

ArgoTemplate ArgoWorkflow::named(std::string_view owner, std::string_view name) const {
    ArgoTemplate found{{}, std::string(owner), std::string(name)};
    if (const auto known = templates_.find({found.owner, found.name}); known != templates_.end()) found.written = known->second;
    return found;
}

ArgoTemplate ArgoWorkflow::calledBy(TreeValue call, std::string_view owner) const {
    if (call["inline"]) return {call["inline"], std::string(owner), std::string(call["name"].text())};
    if (const TreeValue reference = call["templateRef"]) return named(reference["name"].text(), reference["template"].text());
    return named(owner, call[call["template"] ? "template" : "templateName"].text());
}

std::string ArgoWorkflow::filled(std::string_view text, const ArgoValues& values) const {
    std::string result;
    for (std::size_t open = text.find("{{"); open != std::string_view::npos && result.size() < kLongestArgoValue;
         open = text.find("{{")) {
        const std::size_t close = text.find("}}", open);
        if (close == std::string_view::npos) break;
        const std::string_view tag = trim(text.substr(open + 2, close - open - 2));
        const ArgoValues& source = tag.starts_with("workflow.") ? parameters_ : values;
        const auto value = source.find(tag);
        result += text.substr(0, value == source.end() ? close + 2 : open);
        if (value != source.end()) result += value->second;
        text.remove_prefix(close + 2);
    }
    return result.append(text);
}

std::size_t ArgoWorkflow::addRequests(TreeValue written, const ArgoValues& values, DraftTask& task, CaseTally& unread) const {
    std::vector<DocumentTree> patches;
    std::size_t parsed = 0;
    bool understood = true;
    for (const TreeValue& patch : {setting("podSpecPatch"), written["podSpecPatch"]}) {
        const std::string text = filled(patch.text(), values);
        if (text.find("resources") == std::string::npos && !text.starts_with("{{")) continue;
        parsed += text.size();
        Result<DocumentTree> tree = DocumentTree::read("---\n" + text, {});  // YAML, also where it begins with a brace
        understood = understood && tree && !text.starts_with("{{");
        if (tree) patches.push_back(std::move(*tree));
    }
    const std::vector<TreeValue> containers = containersOfArgoTemplate(written);
    const auto sum = [&](std::string_view key) {
        double amount = 0;
        for (const TreeValue& container : containers) {
            const bool isMain = &container == &containers.back() && !written["containerSet"];
            const TreeValue request = patchedRequest(container, isMain ? "main" : container["name"].text(), patches, key);
            const std::optional<double> quantity = request ? kubernetesQuantity(filled(request.text(), values)) : 0.0;
            understood = understood && quantity;
            amount += quantity.value_or(0);
        }
        return amount;
    };
    if (const double cores = sum("cpu"); cores > 0) task.cores = task.exact.cores = cores;
    task.memory = sum("memory");
    if (!understood) unread.add(task.name);
    return parsed;
}

void ArgoWorkflow::tellUnreadRequests(const CaseTally& unread, WorkloadDraft& draft) {
    draft.tellDropped(unread,
                      Text("%1 %plural{pod has a request or podSpecPatch whose value is not known before the run, and is|pods "
                           "have requests or podSpecPatches whose values are not known before the run, and are}1 ignored"));
}

std::vector<std::string> ArgoWorkflow::ignoredKeys() const {
    std::set<std::string> found;
    std::vector<TreeValue> owners{spec_, referred_};
    for (const auto& [name, written] : templates_) owners.push_back(written);
    for (const TreeValue& owner : owners) {
        for (const char* key : {"parallelism", "synchronization", "daemon", "memoize", "nodeSelector", "affinity", "priority",
                                "activeDeadlineSeconds", "timeout", "initContainers", "templateDefaults"})
            if (owner[key] && owner[key].text() != "false" && !(owner[key].isMap() && owner[key].items().empty()))
                found.insert(key);
        for (const TreeValue& container : containersOfArgoTemplate(owner))
            for (const char* list : {"requests", "limits"})
                for (const TreeValue& resource : container["resources"][list].items())
                    if (resource.key().ends_with("gpu") && found.size() < 20) found.emplace(resource.key().substr(0, 60));
        if (owner["podSpecPatch"].text().find("/gpu") != std::string_view::npos) found.insert("podSpecPatch (gpu)");
    }
    return {found.begin(), found.end()};
}

const WorkloadImporter kArgoImporter{"Argo workflow", looksLikeArgo, byDraft<importArgo>};

}  // namespace loom
