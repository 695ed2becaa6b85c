// An Argo workflow (argoproj.io/v1alpha1, docs/fields.md of argoproj/argo-workflows) and its templates.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/readers/document_tree.h"
#include "core/features/readers/workload_draft.h"

namespace loom {

// What "{{inputs.parameters.size}}" and "{{item}}" stand for, by the words between the braces.
using ArgoValues = std::map<std::string, std::string, std::less<>>;

struct ArgoTemplate {
    TreeValue written;  // empty if the template is not in the file
    std::string owner;  // the WorkflowTemplate in which the templates that it calls are found; empty: the workflow
    std::string name;
};

class ArgoWorkflow {
public:
    // Uses the first runnable object of a file. The other objects only supply templates.
    explicit ArgoWorkflow(const DocumentTree& tree);

    [[nodiscard]] TreeValue spec() const { return spec_; }
    // A setting of the spec, or else of the template that it refers to.
    [[nodiscard]] TreeValue setting(std::string_view key) const { return spec_[key] ? spec_[key] : referred_[key]; }
    [[nodiscard]] TreeValue status() const { return status_; }
    [[nodiscard]] std::size_t others() const { return others_; }
    [[nodiscard]] ArgoTemplate entrypoint() const;
    [[nodiscard]] ArgoTemplate named(std::string_view owner, std::string_view name) const;
    // The template that a task, a step or a recorded node runs.
    [[nodiscard]] ArgoTemplate calledBy(TreeValue call, std::string_view owner) const;

    // The text with the workflow's parameters and these values in place of their tags; unknown tags stay.
    [[nodiscard]] std::string filled(std::string_view text, const ArgoValues& values) const;
    // Puts in the cores and the memory that a template's containers ask for, also by podSpecPatch. A task with a request that
    // cannot be read is added to `unread`. Gives the bytes of patches that were parsed.
    std::size_t addRequests(TreeValue written, const ArgoValues& values, DraftTask& task, CaseTally& unread) const;
    static void tellUnreadRequests(const CaseTally& unread, WorkloadDraft& draft);
    // The keys that change what a pod needs or when it runs, and are not modelled.
    [[nodiscard]] std::vector<std::string> ignoredKeys() const;

private:
    void addTemplates(const std::string& owner, TreeValue spec);

    TreeValue spec_, status_, referred_;  // `referred_` is the spec of the template that the workflow refers to
    std::size_t others_ = 0;
    std::map<std::pair<std::string, std::string>, TreeValue> templates_;  // by owner and name
    ArgoValues parameters_;
};

// Adds the tasks that the templates would make.
Status expandArgoSpec(const ArgoWorkflow& workflow, WorkloadDraft& draft);
// Adds the pods that ran, from status.nodes.
Status readArgoStatus(const ArgoWorkflow& workflow, WorkloadDraft& draft);

}  // namespace loom
