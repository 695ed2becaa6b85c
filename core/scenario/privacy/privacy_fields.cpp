#include "core/base/ranges.h"
#include "core/scenario/privacy/privacy_file.h"

namespace loom {

namespace {

void declarePrivacyWords(FieldDef field, std::vector<std::string>& words) {
    field.orOne().notEmpty().writtenShortIf(words.size() == 1).list(words, [](FieldDef& each, std::string& word) {
        each.notEmpty(Text("holds an empty text")).text(word);
    });
}

void describePrivacyRule(Fields& f, PrivacyRule& rule) {
    declarePrivacyWords(f.key("data", "names of restricted files; * stands for any text"), rule.data);
    declarePrivacyWords(f.key("inputsOf", "names or kinds of tasks whose workflow inputs are restricted"), rule.inputsOf);
    declarePrivacyWords(f.key("tasks", "names or kinds of tasks that are restricted together with their outputs"), rule.tasks);
    declarePrivacyWords(f.key("regions", "where the data may be: regions, groups, labels or nodes; default: anywhere"),
                        rule.regions);
    f.key("enclave", "the data is processed only in trusted enclaves").boolean(rule.enclave);
    f.schemaNeedsOneOf({"data", "inputsOf", "tasks"});
    if (rule.data.empty() && rule.inputsOf.empty() && rule.tasks.empty()) f.fail(Message("needs 'data', 'inputsOf' or 'tasks'"));
    if (rule.regions.empty() && !rule.enclave) f.fail(Message("restricts nothing; give it 'regions' or 'enclave'"));
}

void describeEnclaves(Fields& f, Enclaves& enclaves) {
    declarePrivacyWords(f.key("on", "the nodes that have an enclave: regions, groups, labels or names; default: all"),
                        enclaves.on);
    f.key("slowdown", "factor of a task's time in an enclave; default 1.25, which is assumed")
        .byDefault(Enclaves().slowdown)
        .slider(Text("Slowdown in an enclave"))
        .number(enclaves.slowdown, 1, 1000);
}

}  // namespace

void describePrivacy(Fields& f, Privacy& privacy) {
    f.key("rules", "restricted data and where it may be; derived data inherits the rules of all its sources")
        .required()
        .notEmpty()
        .objects("privacyRule", privacy.rules, describePrivacyRule);
    declarePrivacyWords(f.key("anonymisers", "names or kinds of tasks whose outputs inherit no rule"), privacy.anonymisers);
    f.key("enclaves")
        .writtenIf(privacy.enclaves != Enclaves())
        .slidersIf(ranges::any_of(privacy.rules, &PrivacyRule::enclave))
        .object("enclaves", privacy.enclaves, describeEnclaves);
    f.key("enforce", "false: the run ignores the rules, and the report counts their violations")
        .byDefault(1)
        .boolean(privacy.enforce);
}

}  // namespace loom
