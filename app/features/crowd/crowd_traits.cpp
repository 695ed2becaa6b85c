#include "app/features/crowd/crowd_traits.h"

#include "app/features/editor/drawing/cluster_draft.h"
#include "app/features/editor/edits/cluster_edits.h"
#include "app/text/job_traits.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/features/crowd/model/person.h"
#include "core/scenario/own_system.h"
#include "core/systems/system.h"
#include "sim/features/studies/study/system_comparison.h"

namespace loom {

namespace {

class CrowdTraits final : public JobTraits {
    Q_DECLARE_TR_FUNCTIONS(CrowdTraits)

public:
    CrowdTraits() { movesData = false; }

    [[nodiscard]] QString whyFixed(const SystemJob&) const override {
        return tr("The items of this job go to people under the system %1. Change it by its parameters.");
    }
    [[nodiscard]] QString whyNoTournament() const override {
        return tr("Schedulers cannot run crowd jobs, so tick another workflow. The page Compare ranks labelling strategies.");
    }
    [[nodiscard]] std::vector<std::string> sliderKeys(const ScenarioFile& file) const override;
};

std::vector<std::string> CrowdTraits::sliderKeys(const ScenarioFile& file) const {
    if (!file.system) return {};
    std::vector<std::string> keys{"platform.people", "workload.items", "system.gold", "system.batch"};
    for (const auto& [name, value] : file.system->arguments)
        if (ranges::count(keys, "system." + name) == 0) keys.push_back("system." + name);
    if (file.system->find("redundancy") == nullptr && file.system->find("answers") == nullptr)
        keys.emplace_back("system.answers");
    if (const auto* people = std::get_if<Spec>(&file.platform); people != nullptr && people->find("accuracy") != nullptr)
        keys.insert(keys.begin() + 1, "platform.accuracy");
    return keys;
}

// An empty text makes machines of the nodes.
EditResult setPersonOfNodes(ScenarioFile& edited, const NamedParts& parts, const QVariant& value) {
    std::optional<Spec> person;
    if (const std::string text = value.toString().trimmed().toStdString(); !text.empty()) {
        const Result<Spec> spec = parseSpec(text);
        if (!spec) return spec.error();
        if (const Result<Person> traits = makePerson({}, *spec); !traits) return traits.error();
        person = *spec;
    }
    const NameSet wanted = nameSet(parts.vertices);
    for (InlineNode& node : clusterOf(edited).nodes) {
        if (!wanted.contains(node.id) || node.cores == 0) continue;
        node.person = person;
        if (person) node.cores = 1;
    }
    return NamedParts{};
}

}  // namespace

const JobTraits* crowdJobTraits(const System& system) {
    static const CrowdTraits traits;
    return employsPeople(system.family) ? &traits : nullptr;
}

void addPersonProperty(const ClusterDraft& draft, std::vector<DraftProperty>& properties) {
    if (!employsPeople(ownFamilyOf(draft.file.workload)) &&
        ranges::none_of(draft.cluster().nodes, [](const InlineNode& node) { return node.person.has_value(); }))
        return;
    DraftProperty person{.key = "person",
                         .title = ClusterDraft::tr("Person"),
                         .none = ClusterDraft::tr("a machine"),
                         .set = setPersonOfNodes,
                         .inTable = true};
    person.get = [&draft](const DraftItem& item) -> QVariant {
        if (item.kind != DraftKind::node || draft.cluster().nodes[item.index].cores == 0) return {};
        const std::optional<Spec>& traits = draft.cluster().nodes[item.index].person;
        return traits ? toQString(traits->text()) : QString();
    };
    properties.insert(properties.begin() + 1, std::move(person));
}

}  // namespace loom
