#include "app/features/editor/build/operation_sentences.h"

#include <algorithm>

#include <QCoreApplication>

#include "app/features/editor/build/failure_sentences.h"
#include "app/features/editor/build/file_part.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/features/scaling/autoscaler.h"
#include "core/io/fields/number_walk.h"
#include "core/scenario/operations/billing_examples.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRuleSentences = 40;  // of queues, users, pools and spot nodes each

template <class Rule>
bool hasRuleCalled(const std::vector<Rule>& rules, std::string_view name) {
    return ranges::any_of(rules, [&](const Rule& rule) { return rule.name == name; });
}

template <class Rule>
std::string unusedRuleName(const std::vector<Rule>& rules, const std::string& stem) {
    std::size_t number = 1;
    while (hasRuleCalled(rules, stem + std::to_string(number))) ++number;
    return stem + std::to_string(number);
}

class OperationPhrases {
    Q_DECLARE_TR_FUNCTIONS(OperationWords)

public:
    static EditableSentence begins(const ScenarioFile& file) {
        const QString unset = tr("as the log says");
        const SentenceBlank blank{.title = tr("Beginning"),
                                  .text = file.begins ? toQString(formatWallTime(*file.begins)) : unset,
                                  .set =
                                      [](ScenarioFile& changed, const QString& typed) {
                                          const Result<WallTime> time = parseWallTime(typed.trimmed().toStdString());
                                          changed.begins = time ? std::optional(*time) : std::nullopt;
                                      },
                                  .check =
                                      [unset](const QString& typed) {
                                          const QString text = typed.trimmed();
                                          const bool good = text.isEmpty() || text == unset || parseWallTime(text.toStdString());
                                          return good ? QString() : tr("Write a time such as 2026-03-02 22:00 or Fri 22:00.");
                                      }};
        return {"begins", tr("The scenario begins %1"), {blank}};
    }

    static EditableSentence queue(const ScenarioFile& file, std::size_t i) {
        const auto list = [](ScenarioFile & changed) -> auto& { return changed.batch.queues; };
        const std::string key = "queues." + std::to_string(i);
        return {key,
                tr("Queue %1 has priority %2 and admits jobs of up to %3 and %4 cores. It runs %5 jobs on %6 cores at once."),
                {text(tr("Name of the queue"), file.batch.queues[i].name, list, i, &QueueRule::name),
                 {key + ".priority"},
                 {key + ".longest", tr("any time")},
                 {key + ".widest", tr("any number of")},
                 {key + ".jobs", tr("any number of")},
                 {key + ".cores", tr("any number of")}},
                removal(list, i),
                tr("queue removed")};
    }

    static EditableSentence user(const ScenarioFile& file, std::size_t i) {
        const auto list = [](ScenarioFile & changed) -> auto& { return changed.batch.users; };
        const std::string key = "users." + std::to_string(i);
        return {key,
                tr("User %1 has a share of %2 and runs %3 jobs on %4 cores and %5 GPUs at once."),
                {text(tr("Name of the user"), file.batch.users[i].name, list, i, &UserRule::name),
                 {key + ".share"},
                 {key + ".jobs", tr("any number of")},
                 {key + ".cores", tr("any number of")},
                 {key + ".gpus", tr("any number of")}},
                removal(list, i),
                tr("user removed")};
    }

    static EditableSentence account(const ScenarioFile& file, std::size_t i) {
        const auto list = [](ScenarioFile & changed) -> auto& { return changed.batch.accounts; };
        const std::string key = "accounts." + std::to_string(i);
        const QString any = tr("any number of");
        return {key,
                tr("Account %1 runs %2 jobs on %3 cores and %4 GPUs at once."),
                {text(tr("Name of the account"), file.batch.accounts[i].name, list, i, &AccountRule::name),
                 {key + ".jobs", any},
                 {key + ".cores", any},
                 {key + ".gpus", any}},
                removal(list, i),
                tr("account removed")};
    }

    static EditableSentence qos(const ScenarioFile& file, std::size_t i) {
        const auto list = [](ScenarioFile & changed) -> auto& { return changed.batch.qos; };
        const std::string key = "qos." + std::to_string(i);
        const QString any = tr("any number of");
        return {key,
                tr("QOS %1 runs %2 jobs on %3 cores and %4 GPUs at once, and each user in it %5 jobs on %6 cores and %7 GPUs."),
                {text(tr("Name of the QOS"), file.batch.qos[i].name, list, i, &QosRule::name),
                 {key + ".jobs", any},
                 {key + ".cores", any},
                 {key + ".gpus", any},
                 {key + ".perUser.jobs", any},
                 {key + ".perUser.cores", any},
                 {key + ".perUser.gpus", any}},
                removal(list, i),
                tr("QOS removed")};
    }

    static EditableSentence pool(const ScenarioFile& file, std::size_t i) {
        const auto list = [](ScenarioFile & changed) -> auto& { return changed.autoscaling.pools; };
        const std::string key = "autoscaler.pools." + std::to_string(i);
        return {key,
                tr("The pool of the nodes %1 keeps from %2 to %3 up and has priority %4. Start-up: %5."),
                {text(tr("Nodes of the pool"), file.autoscaling.pools[i].nodes, list, i, &NodePool::nodes, NameKind::node),
                 {key + ".min"},
                 {key + ".max", tr("all of them")},
                 {key + ".priority"},
                 {key + ".startup", tr("as above")}},
                removal(list, i),
                tr("pool removed")};
    }

    static EditableSentence rule(const ScenarioFile& file) {
        const std::optional<Spec>& now = file.autoscaling.rule;
        SentenceBlank blank{.title = tr("Autoscaler"),
                            .text = now ? toQString(now->name) : tr("none"),
                            .set = chooseRule,
                            .choices = {tr("none")}};
        for (const RegistryEntry& entry : autoscalerRegistry()) blank.choices << toQString(entry.name);
        return {"autoscaler", tr("The autoscaler is %1"), {blank}};
    }

    static std::vector<EditableSentence> limits(const FilePart<Spec>& rule, const RegistryEntry& entry) {
        SentenceBlank nodes = parameterBlank(rule, *ranges::find(entry.params, "nodes", &ParamDef::name));
        nodes.names = NameKind::node;
        return {{"autoscaler.min",
                 tr("Of the nodes %1 it keeps from %2 to %3 up."),
                 {nodes, {"autoscaler.min"}, {"autoscaler.max", tr("all of them")}}},
                {"autoscaler.startup", tr("A node takes %1 to start."), {SentenceBlank{"autoscaler.startup"}}}};
    }

    static std::vector<EditableSentence> sheets(const Billing& billing) {
        return {{"prices", tr("Prices: %1"), {sheet(billing, &Billing::prices, tr("Prices"), examplePrices())}},
                {"power", tr("Power and carbon: %1"), {sheet(billing, &Billing::power, tr("Power"), examplePower())}}};
    }

private:
    // The limits and the start-up time outlast a change of the rule.
    static void chooseRule(ScenarioFile& file, const QString& chosen) {
        std::optional<Spec>& rule = file.autoscaling.rule;
        if (chosen == tr("none")) {
            file.autoscaling = {};
            return;
        }
        if (rule && toQString(rule->name) == chosen) return;
        Spec next{chosen.toStdString(), {}};
        for (const char* kept : {"nodes", "min", "max", "initial", "startup"})
            if (const std::string* value = rule ? rule->find(kept) : nullptr) next.set(kept, *value);
        rule = std::move(next);
    }

    static SentenceBlank sheet(const Billing& billing, SheetSource Billing::*member, const QString& title,
                               const std::vector<ExampleSheet>& examples) {
        const SheetSource& now = billing.*member;
        const QString own = tr("as written in the scenario");
        SentenceBlank blank{.title = title,
                            .text = now.empty()        ? tr("none")
                                    : now.name.empty() ? own
                                                       : toQString(now.name),
                            .choices = {tr("none")}};
        blank.set = [member, own](ScenarioFile& changed, const QString& chosen) {
            if (chosen != own) changed.billing.*member = {chosen == tr("none") ? std::string() : chosen.toStdString()};
        };
        for (const ExampleSheet& example : examples) blank.choices << toQString(example.name);
        if (!blank.choices.contains(blank.text)) blank.choices << blank.text;
        return blank;
    }

    template <class List, class Rule>
    static SentenceBlank text(const QString& title, const std::string& now, List list, std::size_t i, std::string Rule::*member,
                              NameKind names = NameKind::none) {
        return {.title = title,
                .text = toQString(now),
                .set =
                    [list, i, member](ScenarioFile& changed, const QString& typed) {
                        if (i < list(changed).size()) list(changed)[i].*member = typed.trimmed().toStdString();
                    },
                .names = names,
                .check = [](const QString& typed) { return typed.trimmed().isEmpty() ? tr("Write a name.") : QString(); }};
    }

    template <class List>
    static ScenarioChange removal(List list, std::size_t i) {
        return [list, i](ScenarioFile& changed) {
            if (auto& all = list(changed); i < all.size()) all.erase(all.begin() + static_cast<std::ptrdiff_t>(i));
        };
    }
};

void addRuleSentences(std::vector<EditableSentence>& sentences, const ScenarioFile& file, std::size_t count,
                      EditableSentence (*sentence)(const ScenarioFile&, std::size_t)) {
    for (std::size_t i = 0; i < std::min(count, kMaxRuleSentences); ++i) sentences.push_back(sentence(file, i));
}

FilePart<Spec> autoscalerPart(const ScenarioFile& file) {
    return wholeFile(file).at("autoscaler", &ScenarioFile::autoscaling).at({}, &Autoscaling::rule).value();
}

const RegistryEntry* autoscalerEntryOf(const ScenarioFile& file) {
    if (!file.autoscaling.rule) return nullptr;
    const Result<const RegistryEntry*> entry =
        findEntry(autoscalerRegistry(), file.autoscaling.rule->name, Message("autoscaler"));
    return entry ? *entry : nullptr;
}

}  // namespace

std::vector<EditableSentence> clockSentences(const ScenarioFile& file) { return {OperationPhrases::begins(file)}; }

std::vector<EditableSentence> batchSentences(const ScenarioFile& file) {
    std::vector<EditableSentence> sentences;
    addRuleSentences(sentences, file, file.batch.queues.size(), OperationPhrases::queue);
    addRuleSentences(sentences, file, file.batch.users.size(), OperationPhrases::user);
    addRuleSentences(sentences, file, file.batch.qos.size(), OperationPhrases::qos);
    addRuleSentences(sentences, file, file.batch.accounts.size(), OperationPhrases::account);
    return sentences;
}

std::vector<EditableSentence> scalingSentences(const ScenarioFile& file) {
    std::vector<EditableSentence> sentences{OperationPhrases::rule(file)};
    if (const RegistryEntry* entry = autoscalerEntryOf(file))
        for (EditableSentence& limit : OperationPhrases::limits(autoscalerPart(file), *entry))
            sentences.push_back(std::move(limit));
    addRuleSentences(sentences, file, file.autoscaling.pools.size(), OperationPhrases::pool);
    addRuleSentences(sentences, file, file.failures.spot.size(), spotSentence);
    return sentences;
}

std::vector<EditableSentence> scalingRuleSentences(const ScenarioFile& file) {
    std::vector<EditableSentence> sentences;
    const RegistryEntry* entry = autoscalerEntryOf(file);
    if (entry == nullptr) return sentences;
    for (const ParamDef& param : entry->params)
        if (param.name != "nodes" && param.name != "min" && param.name != "max" && param.name != "startup")
            sentences.push_back({"autoscaler." + entry->name + "." + param.name,
                                 messageText(parameterTitle(param.name)) + " %1 " + registryText(param.help),
                                 {parameterBlank(autoscalerPart(file), param)}});
    return sentences;
}

std::vector<EditableSentence> billingSentences(const ScenarioFile& file) { return OperationPhrases::sheets(file.billing); }

void addQueueRule(ScenarioFile& file, const Scenario* scenario) {
    std::vector<QueueRule>& queues = file.batch.queues;
    for (std::uint32_t queue = 1; scenario != nullptr && queue <= scenario->graph->queueCount(); ++queue)
        if (const std::string_view name = scenario->graph->queueName(queue); !hasRuleCalled(queues, name))
            return queues.push_back({std::string(name)});
    queues.push_back({unusedRuleName(queues, "queue")});
}

void addUserRule(ScenarioFile& file, const Scenario* scenario) {
    std::vector<UserRule>& users = file.batch.users;
    if (!hasRuleCalled(users, "*")) return users.push_back({"*"});
    for (std::uint32_t user = 1; scenario != nullptr && user <= scenario->graph->userCount(); ++user)
        if (const std::string_view name = scenario->graph->userName(user); !hasRuleCalled(users, name))
            return users.push_back({std::string(name)});
    users.push_back({unusedRuleName(users, "user")});
}

}  // namespace loom
