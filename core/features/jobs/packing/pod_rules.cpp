#include "core/features/jobs/packing/pod_rules.h"

#include <cmath>

#include "core/base/ranges.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

std::string textOfTree(TreeValue value) {
    std::string text = std::string(value.key()) + '{' + std::string(value.text());
    for (const TreeValue& item : value.items()) text += textOfTree(item);
    return text + '}';
}

// As Requirement.Matches in k8s.io/apimachinery/pkg/labels.
bool meetsRequirement(const KubernetesLabels& labels, TreeValue requirement) {
    const auto label = labels.find(requirement["key"].text());
    const std::string_view relation = requirement["operator"].text();
    if (label == labels.end()) return relation == "NotIn" || relation == "DoesNotExist";
    const std::vector<TreeValue> values = requirement["values"].items();
    if (relation == "In" || relation == "NotIn")
        return (ranges::count(values, label->second, &TreeValue::text) > 0) == (relation == "In");
    const double own = finiteNumber(label->second).value_or(NAN),
                 limit = values.size() == 1 ? values[0].number().value_or(NAN) : NAN;
    return relation == "Exists" || (relation == "Gt" && own > limit) || (relation == "Lt" && own < limit);
}

bool meetsAll(const KubernetesLabels& labels, TreeValue wantedLabels, TreeValue requirements) {
    const auto has = [&](TreeValue wanted) { return labels.contains(wanted.key()) && labels.at(wanted.key()) == wanted.text(); };
    return ranges::all_of(wantedLabels.items(), has) &&
           ranges::all_of(requirements.items(), [&](TreeValue each) { return meetsRequirement(labels, each); });
}

std::vector<TreeValue> requirementsOfTerm(TreeValue term) {
    std::vector<TreeValue> all = term["matchExpressions"].items();
    for (const TreeValue& field : term["matchFields"].items()) all.push_back(field);
    return all;
}

}  // namespace

// ReplaceDaemonSetPodNodeNameNodeAffinity in pkg/controller/daemon/util overwrites the terms of a DaemonSet.
NodeRule::NodeRule(TreeValue spec, bool ofDaemon)
    : selector(spec["nodeSelector"]),
      terms(spec["affinity"]["nodeAffinity"][kRequiredTerms]["nodeSelectorTerms"]),
      tolerations(spec["tolerations"]) {
    if (ofDaemon && ranges::any_of(terms.items(), [](TreeValue term) { return term["matchFields"].isList(); })) terms = {};
}

std::string NodeRule::text() const { return textOfTree(selector) + textOfTree(terms) + textOfTree(tolerations); }

// As k8s.io/component-helpers/scheduling/corev1/nodeaffinity: one term must match, and an empty one matches nothing.
bool NodeRule::selects(const KubernetesLabels& node) const {
    const auto matches = [&](TreeValue term) {
        const std::vector<TreeValue> all = requirementsOfTerm(term);
        return !all.empty() && ranges::all_of(all, [&](TreeValue each) { return meetsRequirement(node, each); });
    };
    return meetsAll(node, selector, {}) && (!terms || ranges::any_of(terms.items(), matches));
}

// As Toleration.ToleratesTaint in k8s.io/api/core/v1.
bool NodeRule::tolerates(const std::vector<TreeValue>& taints) const {
    return ranges::all_of(taints, [&](TreeValue taint) {
        return ranges::any_of(tolerations.items(), [&](TreeValue own) {
            const auto agrees = [&](const char* key) { return own[key].text().empty() || own[key].text() == taint[key].text(); };
            return agrees("effect") && agrees("key") &&
                   (own["operator"].text() == "Exists" || own["value"].text() == taint["value"].text());
        });
    });
}

void NodeRule::addLabelKeys(std::set<std::string_view>& keys) const {
    for (const TreeValue& label : selector.items()) keys.insert(label.key());
    for (const TreeValue& term : terms.items())
        for (const TreeValue& requirement : requirementsOfTerm(term)) keys.insert(requirement["key"].text());
}

std::vector<TreeValue> requiredSpreadsOf(TreeValue spec) {
    std::vector<TreeValue> all = spec["topologySpreadConstraints"].items();
    ranges::erase_if(all, [](TreeValue each) { return each["whenUnsatisfiable"].text() == "ScheduleAnyway"; });
    return all;
}

void PodTerms::add(TreeValue pod, std::string_view space, PodShape& shape) {
    const auto isNew = [&](const std::string& text, std::string_view topologyKey, PodSpread spread = {}) {
        const auto [known, added] = numbers_.try_emplace(text, static_cast<std::uint32_t>(numbers_.size()));
        if (added) topologyKeys_.push_back(topologyKey);
        if (added) spreads_.push_back(spread);
        (spread.maxSkew > 0 ? shape.spreadMarks : shape.marks).push_back(2 * known->second);
        return added;
    };
    const TreeValue spec = pod["spec"];
    const auto addTerm = [&](TreeValue term, PodSpread spread) {
        std::string text = std::string(space) + textOfTree(term) + (spread.maxSkew > 0 ? NodeRule(spec, false).text() : "");
        KubernetesLabels same;
        for (const TreeValue& key : term["matchLabelKeys"].items())
            if (const TreeValue own = pod["metadata"]["labels"][key.text()])
                text += ' ' + std::string(same[key.text()] = own.text());
        if (!isNew(text, term["topologyKey"].text(), spread)) return;
        const std::vector<TreeValue> labels = term["labelSelector"]["matchLabels"].items();
        terms_.emplace(labels.empty() ? "" : labels.back().text(), Term{numbers_[text], term, spec, space, same});
    };
    for (const TreeValue& term : spec["affinity"]["podAntiAffinity"][kRequiredTerms].items())
        if (term["labelSelector"]) addTerm(term, {});
    for (const TreeValue& term : requiredSpreadsOf(spec)) {
        const auto whole = [&](const char* key) { return std::clamp(term[key].number().value_or(1), 1.0, 1e9); };
        if (knowsLabels_ || term["topologyKey"].text() == kHostnameLabel)
            addTerm(term, {static_cast<int>(whole("maxSkew")), static_cast<std::size_t>(whole("minDomains")),
                           term["nodeTaintsPolicy"].text() == "Honor"});
    }
    // The plugin NodePorts lets pods share a port on different addresses. Here they do not.
    for (const char* list : {"containers", "initContainers"})
        for (const TreeValue& container : pod["spec"][list].items())
            for (const TreeValue& port : container["ports"].items()) {
                if (port["hostPort"].number().value_or(0) == 0) continue;
                isNew(std::string(port["hostPort"].text()) + std::string(port["protocol"] ? port["protocol"].text() : "TCP"),
                      kHostnameLabel);
                shape.marks.push_back(shape.marks.back() + 1);
            }
}

// A node needs the labels of all of the pod's constraints. By default the pod's node affinity counts, and taints do not.
std::vector<bool> PodTerms::spreadsCounting(const KubernetesLabels& node, const std::vector<TreeValue>& taints) const {
    std::vector<bool> counts(spreads_.size());
    for (const auto& [value, term] : terms_) {
        if (spreads_[term.number].maxSkew == 0) continue;
        const NodeRule rule(term.spec, false);
        const auto hasKey = [&](TreeValue each) { return node.contains(each["topologyKey"].text()); };
        counts[term.number] = !knowsLabels_ || (ranges::all_of(requiredSpreadsOf(term.spec), hasKey) &&
                                                (term.stated["nodeAffinityPolicy"].text() == "Ignore" || rule.selects(node)) &&
                                                (!spreads_[term.number].honoursTaints || rule.tolerates(taints)));
    }
    return counts;
}

// As pkg/scheduler/framework/plugins/interpodaffinity. A list of pods lacks the labels of namespaces, so any namespaceSelector
// selects all.
void PodTerms::markSelected(TreeValue pod, std::string_view space, PodShape& shape) const {
    const KubernetesLabels labels = terms_.empty() ? KubernetesLabels() : kubernetesLabelsOf(pod);
    std::set<std::string_view> values{""};
    for (const auto& [key, value] : labels) values.insert(value);
    for (const std::string_view value : values)
        for (auto [at, end] = terms_.equal_range(value); at != end; ++at) {
            const auto& [number, term, spec, ownNamespace, same] = at->second;
            const std::vector<TreeValue> named = term["namespaces"].items();
            const bool isInScope = term["namespaceSelector"] ||
                                   (named.empty() ? space == ownNamespace : ranges::count(named, space, &TreeValue::text) > 0);
            const TreeValue selector = term["labelSelector"];
            if (isInScope && selector && std::ranges::includes(labels, same) &&
                meetsAll(labels, selector["matchLabels"], selector["matchExpressions"]))
                (spreads_[number].maxSkew > 0 ? shape.spreadMarks : shape.marks).push_back(2 * number + 1);
        }
    for (PodMarks* marks : {&shape.marks, &shape.spreadMarks}) {
        std::ranges::sort(*marks);
        marks->erase(std::unique(marks->begin(), marks->end()), marks->end());
    }
}

}  // namespace loom
