#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/privacy/privacy_file.h"
#include "core/features/privacy/residency.h"
#include "core/io/fields/field_renamer.h"
#include "core/systems/system.h"

namespace loom {

namespace {

void declarePrivacyWords(FieldDef field, std::vector<std::string>& words) {
    field.orOne().notEmpty().writtenShortIf(words.size() == 1).list(words, [](FieldDef& each, std::string& word) {
        each.notEmpty(Text("holds an empty text")).text(word);
    });
}

// A task that a pattern selected by its name stays selected when it is renamed.
void declareTaskPatterns(const FieldDef& field, std::vector<std::string>& patterns) {
    declarePrivacyWords(field, patterns);
    if (field.nameChange() == nullptr) return;
    const auto selects = [&](const std::string& name) {
        return ranges::any_of(patterns, [&](const std::string& each) { return matchesNamePattern(name, each); });
    };
    for (const auto& [before, after] : field.nameChange()->tasks)
        if (!after.empty() && selects(before) && !selects(after)) patterns.push_back(after);
}

// An empty list would lift the rule, so its last name stays when it is deleted.
void describePrivacyRule(Fields& f, PrivacyRule& rule) {
    declarePrivacyWords(f.key("data", "names of restricted files; * stands for any text").names(Referent::text), rule.data);
    declareTaskPatterns(f.key("inputsOf", "names or kinds of tasks whose workflow inputs are restricted")
                            .names(Referent::taskPattern, IfDeleted::keep),
                        rule.inputsOf);
    declareTaskPatterns(f.key("tasks", "names or kinds of tasks that are restricted together with their outputs")
                            .names(Referent::taskPattern, IfDeleted::keep),
                        rule.tasks);
    declarePrivacyWords(f.key("regions", "where the data may be: regions, groups, labels or nodes; default: anywhere")
                            .names(Referent::place, IfDeleted::keep),
                        rule.regions);
    f.key("enclave", "the data is processed only in trusted enclaves").boolean(rule.enclave);
    f.schemaNeedsOneOf({"data", "inputsOf", "tasks"});
    if (rule.data.empty() && rule.inputsOf.empty() && rule.tasks.empty()) f.fail(Message("needs 'data', 'inputsOf' or 'tasks'"));
    if (rule.regions.empty() && !rule.enclave) f.fail(Message("restricts nothing; give it 'regions' or 'enclave'"));
}

void describeEnclaves(Fields& f, Enclaves& enclaves) {
    declarePrivacyWords(f.key("on", "the nodes that have an enclave: regions, groups, labels or names; default: all")
                            .names(Referent::place, IfDeleted::keep),
                        enclaves.on);
    f.key("slowdown", "factor of a task's time in an enclave; default 1.25, which is assumed")
        .byDefault(Enclaves().slowdown)
        .slider(Text("Slowdown in an enclave"))
        .number(enclaves.slowdown, 1, 1000);
}

void describePrivacyMembers(Fields& f, Privacy& privacy) {
    f.key("rules", "restricted data and where it may be; derived data inherits the rules of all its sources")
        .required()
        .notEmpty()
        .objects("privacyRule", privacy.rules, describePrivacyRule);
    declareTaskPatterns(
        f.key("anonymisers", "names or kinds of tasks whose outputs inherit no rule").names(Referent::taskPattern),
        privacy.anonymisers);
    f.key("enclaves", "which nodes have a trusted enclave, and how much it slows a task")
        .writtenIf(privacy.enclaves != Enclaves())
        .slidersIf(ranges::any_of(privacy.rules, &PrivacyRule::enclave))
        .object("enclaves", privacy.enclaves, describeEnclaves);
    f.key("enforce", "false: the run ignores the rules, and the report counts their violations")
        .byDefault(1)
        .boolean(privacy.enforce);
}

}  // namespace

void describePrivacy(Fields& f, Privacy& privacy) {
    f.key("privacy", "data residency and trusted enclaves")
        .since(kWithSites)
        .presentIf(privacy != Privacy())
        .object("privacy", privacy, describePrivacyMembers);
}

void addPrivacyUnderSystem(const ScenarioFile& file, Listing<CoordinatorKey>& keys) {
    const auto pinsTasks = [&](const System& row) { return row.pinsTasks && sameWord(row.entry.name, file.system->name); };
    keys.add(kAtFront,
             {{!file.of<Privacy>().rules.empty() && ranges::none_of(systemRegistry(), pinsTasks), "privacy",
               Text("it places tasks and copies data by its own rules, which know no regions; use a scheduler instead")}});
}

}  // namespace loom
