#include "app/features/editor/build/scheduler_sentences.h"

#include <QCoreApplication>

#include "app/features/editor/build/safeguard_sentences.h"
#include "app/session/document/scenario_numbers.h"
#include "app/text/text.h"
#include "core/scenario/information_modes.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

class SchedulerPhrases {
    Q_DECLARE_TR_FUNCTIONS(SchedulerWords)

public:
    std::vector<EditableSentence> sentences;

    // The seed is edited as text, because it has more digits than a double keeps.
    void seed(const ScenarioFile& file) {
        const SentenceBlank blank{.title = tr("Seed"),
                                  .text = QString::number(file.seed),
                                  .set = [](ScenarioFile& changed, const QString& typed) { changed.seed = typed.toULongLong(); },
                                  .check =
                                      [](const QString& typed) {
                                          bool whole = false;
                                          typed.toULongLong(&whole);
                                          return whole ? QString() : tr("Write a whole number.");
                                      }};
        sentences.push_back({"seed", tr("Random choices start from seed %1"), {blank}});
    }

    void knowledge(const ScenarioFile& file) {
        SentenceBlank mode{.title = tr("Estimates"),
                           .text = toQString(file.information.name),
                           .set = [](ScenarioFile& changed, const QString& chosen) {
                               if (toQString(changed.information.name) != chosen)
                                   changed.information = {chosen.toStdString(), {}};
                           }};
        for (const RegistryEntry& entry : informationRegistry()) mode.choices << toQString(entry.name);
        sentences.push_back({"information", tr("Its estimates of task times are %1"), {mode}});
        if (const Result<const RegistryEntry*> entry = findEntry(informationRegistry(), file.information.name, Message("mode")))
            for (const ParamDef& param : (*entry)->params)
                if (const std::optional<ScenarioNumber> found = findNumber(file, "information." + param.name))
                    number(found->path, found->name + " %1");
        number("viewDelay", tr("It sees the cluster as it was %1 ago"));
        choice("fetch", tr("Inputs are fetched %1"), tr("Fetching"), {tr("on assignment"), tr("ahead")}, file.fetchAhead,
               [](ScenarioFile& changed, bool ahead) { changed.fetchAhead = ahead; });
        if (file.workloads.size() < 2) return;
        choice("sharing", tr("Equal workloads get cores %1"), tr("Sharing of cores"), {tr("in fair shares"), tr("in list order")},
               file.sharing == GraphSharing::order,
               [](ScenarioFile& changed, bool order) { changed.sharing = order ? GraphSharing::order : GraphSharing::fair; });
    }

    void share(const std::string& prefix) {
        number(prefix + "submit", tr("The workload is submitted at %1"));
        number(prefix + "priority", tr("Its priority is %1"));
        number(prefix + "most", tr("It may use %1 cores at a time"), tr("all"));
    }

    void host(const FilePart<SchedulerHost>& part) {
        appendSentences(sentences, schedulerHostSentences(part));
        const std::string prefix = part.key + ".";
        number(prefix + "perTask", tr("A decision takes %1"));
        number(prefix + "tell", tr("A command to a node takes %1"));
        number(prefix + "hear", tr("A report from a node takes %1"));
        number(prefix + "start", tr("Starting a task takes %1"));
        number(prefix + "transfer", tr("Starting a transfer takes %1"));
    }

private:
    void number(const std::string& path, const QString& pattern, const QString& unsetWord = {}) {
        sentences.push_back({path, pattern, {SentenceBlank{path, unsetWord}}});
    }
    void choice(const std::string& key, const QString& pattern, const QString& title, const QStringList& two, bool second,
                void (*set)(ScenarioFile&, bool)) {
        const auto choose = [two, set](ScenarioFile& changed, const QString& chosen) { set(changed, chosen == two[1]); };
        sentences.push_back({key, pattern, {{.title = title, .text = two[second ? 1 : 0], .set = choose, .choices = two}}});
    }
};

}  // namespace

std::vector<EditableSentence> schedulerSentences(const ScenarioFile& file, std::optional<std::size_t> workload) {
    SchedulerPhrases words;
    const FilePart<ScenarioFile> whole = wholeFile(file);
    if (file.system) {
        words.seed(file);
    } else if (workload) {
        const FilePart<WorkloadSpec> one = whole.at("workloads", &ScenarioFile::workloads).element(*workload);
        words.share(one.key + ".");
        if (one->scheduler) words.host(one.at("scheduler", &WorkloadSpec::host));
        words.sentences.push_back(
            speculationSentence(one.at("secondAttempts", &WorkloadSpec::secondAttempts), SchedulerPhrases::tr("as for all")));
    } else {
        words.seed(file);
        if (usesOwnScheduler(file)) words.host(whole.at("scheduler", &ScenarioFile::schedulerHost));
        words.knowledge(file);
        words.sentences.push_back(
            speculationSentence(whole.at("secondAttempts", &ScenarioFile::secondAttempts), SchedulerPhrases::tr("never")));
    }
    return std::move(words.sentences);
}

}  // namespace loom
