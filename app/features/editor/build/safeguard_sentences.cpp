#include "app/features/editor/build/safeguard_sentences.h"

#include <utility>

#include <QCoreApplication>

#include "app/features/editor/editor_hooks.h"
#include "app/frame/feature.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/scenario/failures/attempts_file.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

constexpr double kUsualSaveInterval = 3600;  // s

class SafeguardPhrases {
    Q_DECLARE_TR_FUNCTIONS(SafeguardWords)

public:
    static std::vector<EditableSentence> retry(const FilePart<RetryPolicy>& policy) {
        using Retry = RetryPolicy;
        EditableSentence said = policy.sentence(
            {}, tr("A task that fails gets %1 attempts; the first retry waits %2, each further one %3 times as long"),
            {policy.number("attempts"), policy.number("backoff"), policy.number("multiplier")});
        said.note = tr("An attempt that is lost with its node is not counted.");
        const SentenceBlank jitter = policy.at({}, &Retry::jitter)
                                         .choice(tr("Jitter"), {tr("no jitter"), tr("full jitter"), tr("equal jitter"),
                                                                tr("decorrelated jitter"), tr("proportional jitter")});
        const SentenceBlank timeout = policy.number("timeout", &Retry::timeout, tr("any time"));
        said.details = {
            policy.sentence("preset", tr("Preset: %1"), {preset(policy)}),
            policy.sentence("cap", tr("The longest backoff is %1"), {policy.number("cap", &Retry::cap, tr("not limited"))}),
            policy->jitter == Jitter::proportional
                ? policy.sentence("jitter", tr("The waits have %1 of %2"), {jitter, policy.number("spread")})
                : policy.sentence("jitter", tr("The waits have %1"), {jitter}),
            policy->timeout == 0
                ? policy.sentence("timeout", tr("An attempt may take %1"), {timeout})
                : policy.sentence("timeout", tr("An attempt may take %1; then it %2"),
                                  {timeout, policy.at({}, &Retry::abandonedRuns)
                                                .choice(tr("After a timeout"), {tr("is stopped"), tr("keeps running, unused")})}),
            policy.sentence("then", tr("A task that fails permanently %1"),
                            {policy.at({}, &Retry::dropsFailed)
                                 .choice(tr("After the last attempt"), {tr("ends the run"), tr("is dropped")})}),
            budget(policy.at("budget", &Retry::budget)),
            breaker(policy.at("breaker", &Retry::breaker))};
        return {said};
    }

    static EditableSentence copies(const FilePart<TaskReplication>& part) {
        if (part->count == 1) return part.sentence({}, tr("A task runs as %1 replica"), {part.number("count")});
        EditableSentence said = part.sentence({}, tr("A task runs as %1 replicas, of which %2 must agree"),
                                              {part.number("count"), part.number("agree")});
        said.details = {part.sentence(
            "wrongAgree", tr("Corrupt results %1"),
            {part.at({}, &TaskReplication::wrongAgree)
                 .choice(tr("Corrupt results in a vote"), {tr("differ from each other"), tr("agree, and can win")})})};
        return said;
    }

    static EditableSentence backup(const FilePart<SpeculationPolicy>& part, const QString& unsetWord) {
        using Second = SpeculationPolicy;
        const QString pattern = part->after == 0       ? tr("Speculative attempts of a slow task: %1")
                                : part->percentile > 0 ? tr("A speculative attempt starts after %1 times the percentile")
                                : part->delay > 0      ? tr("A speculative attempt starts after %1 times the fixed time")
                                                       : tr("A speculative attempt starts after %1 times the expected runtime");
        EditableSentence said = part.sentence({}, pattern, {part.number("after", unsetWord)});
        const SentenceBlank percentile = part.number("percentile", &Second::percentile, tr("none"));
        said.details = {
            part->percentile > 0 ? part.sentence("percentile", tr("Percentile of measured runtimes: %1, once there are %2"),
                                                 {percentile, part.number("samples")})
                                 : part.sentence("percentile", tr("Percentile of measured runtimes: %1"), {percentile}),
            part.sentence("delay", tr("Fixed time for all tasks: %1"), {part.number("delay", &Second::delay, tr("none"))})};
        return said;
    }

    static EditableSentence checksums(const FilePart<std::optional<Checksums>>& part) {
        EditableSentence said = part.sentence({}, tr("Results are %1"),
                                              {part.presence(tr("Checksums"), tr("not checked"), tr("checked by a checksum"))});
        if (!*part.now) return said;
        const FilePart<Checksums> sums = part.value();
        said.details = {
            sums.sentence("cost", tr("That takes %1, and %2 of the computing"),
                          {sums.number("cost", &Checksums::cost), sums.number("share", &Checksums::share)}),
            sums.sentence("rate", tr("Outputs are read for it at %1"), {sums.number("rate", &Checksums::rate, tr("any speed"))}),
            sums.sentence("catches", tr("It catches %1 of the corrupt results"), {sums.number("catches", &Checksums::catches)})};
        return said;
    }

    static EditableSentence saving(const FilePart<CheckpointPolicy>& part) {
        const FilePart<CheckpointSpec> save = part.at({}, &CheckpointPolicy::save);
        if (!save->isOn()) return part.sentence({}, tr("Tasks write %1"), {saveRule(part)});
        EditableSentence said =
            save->rule == SaveRule::fixed
                ? part.sentence({}, tr("Tasks write %1 of %3; each takes %2"),
                                {saveRule(part), part.number("cost"), part.number("every")})
                : part.sentence({}, tr("Tasks write %1; each takes %2"), {saveRule(part), part.number("cost")});
        SentenceBlank size = part.at({}, &CheckpointPolicy::ofMemory)
                                 .choice(tr("Size of a checkpoint"), {tr("a stated size"), tr("the size of the task's memory")});
        size.set = [choose = size.set](ScenarioFile& file, const QString& chosen) {
            choose(file, chosen);
            if (file.savePoints.ofMemory) file.savePoints.save.bytes = 0;
        };
        said.details = {
            part->ofMemory
                ? part.sentence("bytes", tr("A checkpoint has %1"), {size})
                : part.sentence("bytes", tr("A checkpoint has %1: %2"), {size, save.number("bytes", &CheckpointSpec::bytes)}),
            part.sentence("to", tr("It is kept on %1"),
                          {textBlank(save.at({}, &CheckpointSpec::to), tr("Node of the checkpoints"), NameKind::node,
                                     tr("the storage node"))}),
            part.sentence("restart", tr("Restoring it takes %1"), {save.number("restart", &CheckpointSpec::restart)}),
            part.sentence("coordinated", tr("Tasks save %1"),
                          {part.at({}, &CheckpointPolicy::coordinated)
                               .choice(tr("Coordination"), {tr("each on its own"), tr("together, and roll back together")})}),
            part.sentence(
                "last", tr("At its end a task %1"),
                {save.at({}, &CheckpointSpec::last).choice(tr("Last checkpoint"), {tr("does not save"), tr("saves, too")})})};
        if (save->rule != SaveRule::fixed || part->mtbf > 0)
            said.details.push_back(part.sentence("mtbf", tr("Time between failures in the formula: %1"),
                                                 {part.number("mtbf", &CheckpointPolicy::mtbf, tr("as planned"))}));
        return said;
    }

    static EditableSentence lineage(const FilePart<bool>& part) {
        return part.sentence(
            {}, tr("When a result is lost, %1"),
            {part.choice(tr("Lineage"), {tr("its workload starts again"), tr("it is recomputed from its lineage")})});
    }

    static EditableSentence detection(const FilePart<FailureDetection>& part, const std::vector<RegistryEntry>& detectors) {
        const auto use = part.at({}, &FailureDetection::use);
        SentenceBlank kind = entryBlank(use, tr("Failure detector"), detectors, tr("none"));
        kind.set = [choose = kind.set](ScenarioFile& file, const QString& chosen) {
            choose(file, chosen);
            FailureDetection& changed = file.detection;
            changed = changed.use ? FailureDetection{changed.use, changed.on, changed.hasty && changed.use->name == "swim"}
                                  : FailureDetection();
        };
        EditableSentence said = part.sentence({}, tr("The failure detector is %1"), {kind});
        if (!part->use) {
            said.note = tr("Schedulers know of a crash at once.");
            return said;
        }
        said.details = parameterSentences(use.value(), detectors);
        ranges::erase_if(said.details,
                         [](const EditableSentence& detail) { return detail.key == "detection.to" && !detail.stated(); });
        said.details.push_back(part.sentence(
            "on", tr("Schedulers rely on the detector on %1"),
            {textBlank(part.at({}, &FailureDetection::on), tr("Node of the detector"), NameKind::node, tr("the default node"))}));
        if (part->use->name == "swim" || part->hasty)
            said.details.push_back(part.sentence(
                "actOn", tr("They act when a node is %1"),
                {part.at({}, &FailureDetection::hasty).choice(tr("Verdict"), {tr("declared dead"), tr("merely suspected")})}));
        return said;
    }

    // A standby and a plain takeover exclude each other, and both need the scheduler on a node.
    static std::vector<EditableSentence> host(const FilePart<SchedulerHost>& part) {
        const QString nowhere = tr("no node");
        SentenceBlank node = part.blank(tr("Node of the scheduler"), part->on.empty() ? nowhere : toQString(part->on),
                                        [nowhere](SchedulerHost& moved, const QString& typed) {
                                            moved.on = typed == nowhere ? std::string() : typed.toStdString();
                                            if (!moved.on.empty()) return;
                                            moved.takeover = 0;
                                            moved.standby = {};
                                        });
        node.names = NameKind::node;
        std::vector<EditableSentence> all{part.sentence("on", tr("The scheduler runs on %1"), {node})};
        if (part->on.empty() && part->standby.kind == Standby::Kind::none) {
            all.front().note = tr("On a node it can fail, and have a standby.");
            return all;
        }
        all.push_back(standby(part));
        if (!part->on.empty() && (part->standby.kind == Standby::Kind::none || part->takeover > 0))
            all.push_back(part.sentence(
                "takeover", part->takeover > 0 ? tr("A successor takes over after %1") : tr("A successor takes over %1"),
                {part.number("takeover", tr("at no time"))}));
        return all;
    }

    static EditableSentence shedding(const FilePart<Shedding>& part) {
        EditableSentence said = part.sentence({}, tr("The queue holds %1 tasks, and each may wait %2"),
                                              {part.number("queue", tr("any number of")), part.number("wait", tr("any time"))});
        if (*part.now == Shedding{}) return said;
        said.details = {
            part.sentence("drop", tr("A full queue sheds %1"),
                          {part.at({}, &Shedding::drop)
                               .choice(tr("Order of shedding"),
                                       {tr("the newest task"), tr("the oldest task"), tr("the lowest priority")})}),
            part.sentence("retry", tr("A task that is shed %1"),
                          {part.at({}, &Shedding::retried).choice(tr("After shedding"), {tr("is dropped"), tr("is retried")})})};
        return said;
    }

    static EditableSentence givingUp(const FilePart<GivingUp>& part) {
        const SentenceBlank when = part.at({}, &GivingUp::when)
                                       .choice(tr("Giving up"), {tr("never given up"), tr("given up at its deadline"),
                                                                 tr("given up once it cannot meet its deadline")});
        EditableSentence said = part.sentence({}, tr("A task is %1"), {when});
        if (*part.now == GivingUp{}) return said;
        said.details = {part.sentence("deadline", tr("Tasks without a deadline have %1 from their release"),
                                      {part.number("deadline", tr("any time"))})};
        said.details.front().blanks.front().stated = true;
        return said;
    }

private:
    static SentenceBlank preset(const FilePart<RetryPolicy>& policy) {
        const QString none = tr("none");
        SentenceBlank blank =
            policy.blank(tr("Preset"), policy->preset.empty() ? none : toQString(policy->preset),
                         [none](RetryPolicy& changed, const QString& chosen) {
                             if (chosen == none) changed.preset.clear();
                             const auto model = ranges::find(retryPresets(), chosen.toStdString(), &RetryPolicy::preset);
                             if (model == retryPresets().end() || model->preset == changed.preset) return;
                             const auto take = [&](auto... member) { ((changed.*member = (*model).*member), ...); };
                             using Retry = RetryPolicy;
                             take(&Retry::preset, &Retry::maxAttempts, &Retry::backoff, &Retry::multiplier, &Retry::cap,
                                  &Retry::jitter, &Retry::spread);
                         });
        blank.choices = {none};
        for (const RetryPolicy& each : retryPresets()) blank.choices << toQString(each.preset);
        blank.stated = !policy->preset.empty();
        return blank;
    }

    static EditableSentence budget(const FilePart<std::optional<RetryBudget>>& part) {
        const SentenceBlank has = part.presence(tr("Retry budget"), tr("no budget"), tr("a budget"));
        if (!*part.now) return part.sentence({}, tr("Retries have %1"), {has});
        return part.sentence({}, tr("Retries have %1: %2 plus %3 of the first attempts within %4"),
                             {has, part.number("least"), part.number("share"), part.number("window", tr("the whole run"))});
    }

    static EditableSentence breaker(const FilePart<std::optional<CircuitBreaker>>& part) {
        const SentenceBlank has = part.presence(tr("Circuit breaker"), tr("no circuit breaker"), tr("a circuit breaker"));
        if (!*part.now) return part.sentence({}, tr("There is %1"), {has});
        return part.sentence({}, tr("There is %1. It opens after %2 failures within %3, for %4; meanwhile attempts %5"),
                             {has, part.number("failures"), part.number("window"), part.number("pause"),
                              part.value()
                                  .at({}, &CircuitBreaker::holds)
                                  .choice(tr("While it is open"), {tr("fail at once"), tr("wait for it")})});
    }

    static SentenceBlank saveRule(const FilePart<CheckpointPolicy>& part) {
        const QStringList words{tr("checkpoints at a fixed interval"), tr("checkpoints at Young's interval"),
                                tr("checkpoints at Daly's interval"), tr("no checkpoints")};
        const QString now = part->save.isOn() ? words[static_cast<int>(part->save.rule)] : words.last();
        SentenceBlank blank = part.blank(tr("Checkpoints"), now, [words](CheckpointPolicy& changed, const QString& chosen) {
            if (chosen == words.last()) {
                changed = {};
                return;
            }
            CheckpointSpec& save = changed.save;
            save.rule = static_cast<SaveRule>(words.indexOf(chosen));
            save.every = save.rule != SaveRule::fixed ? 0 : save.every > 0 ? save.every : kUsualSaveInterval;
        });
        blank.choices = QStringList{words.last()} + words.first(3);
        return blank;
    }

    static EditableSentence standby(const FilePart<SchedulerHost>& host) {
        const FilePart<Standby> part = host.at("standby", &SchedulerHost::standby);
        const QStringList words{tr("no standby"), tr("a cold standby"), tr("a warm standby"), tr("a hot standby")};
        SentenceBlank kind = host.blank(tr("Standby"), words[static_cast<int>(part->kind)],
                                        [words](SchedulerHost& changed, const QString& chosen) {
                                            changed.standby.kind = static_cast<Standby::Kind>(words.indexOf(chosen));
                                            if (changed.standby.kind == Standby::Kind::none)
                                                changed.standby = {};
                                            else
                                                changed.takeover = 0;
                                        });
        kind.choices = words;
        if (part->kind == Standby::Kind::none) return part.sentence({}, tr("It has %1"), {kind});
        EditableSentence said = part.sentence(
            {}, tr("It has %1 on %2"),
            {kind, textBlank(part.at({}, &Standby::on), tr("Node of the standby"), NameKind::node, tr("any node"))});
        said.details = {
            part.sentence("detect", tr("It detects the failure after %1 and is elected after %2"),
                          {part.number("detect", &Standby::detect), part.number("elect", &Standby::elect)}),
            part.sentence("boot", tr("A cold one starts in %1; unless it is hot, it loads for %2"),
                          {part.number("boot", &Standby::boot), part.number("load", &Standby::load)}),
            part.sentence("redirect", tr("The nodes find it after %1"), {part.number("redirect", &Standby::redirect)})};
        return said;
    }
};

}  // namespace

std::vector<EditableSentence> retrySentences(const ScenarioFile& file) {
    return SafeguardPhrases::retry(wholeFile(file).at("retry", &ScenarioFile::retry));
}

std::vector<EditableSentence> redundancySentences(const ScenarioFile& file) {
    const FilePart<ScenarioFile> whole = wholeFile(file);
    return {SafeguardPhrases::copies(whole.at("copies", &ScenarioFile::copies)),
            speculationSentence(whole.at("secondAttempts", &ScenarioFile::secondAttempts), SafeguardPhrases::tr("none")),
            SafeguardPhrases::checksums(whole.at("checksums", &ScenarioFile::checksums))};
}

std::vector<EditableSentence> savingSentences(const ScenarioFile& file) {
    const FilePart<ScenarioFile> whole = wholeFile(file);
    return {SafeguardPhrases::saving(whole.at("savePoints", &ScenarioFile::savePoints)),
            SafeguardPhrases::lineage(whole.at("lineage", &ScenarioFile::lineage))};
}

std::vector<EditableSentence> takeoverSentences(const ScenarioFile& file) {
    const FilePart<ScenarioFile> whole = wholeFile(file);
    std::vector<EditableSentence> all;
    if (const std::vector<RegistryEntry>* detectors = askFeatures(&EditorHooks::detectors))
        all.push_back(SafeguardPhrases::detection(whole.at("detection", &ScenarioFile::detection), *detectors));
    if (usesOwnScheduler(file)) appendSentences(all, schedulerHostSentences(whole.at("scheduler", &ScenarioFile::schedulerHost)));
    return all;
}

std::vector<EditableSentence> sheddingSentences(const ScenarioFile& file) {
    const FilePart<ScenarioFile> whole = wholeFile(file);
    return {SafeguardPhrases::shedding(whole.at("shedding", &ScenarioFile::shedding)),
            SafeguardPhrases::givingUp(whole.at("giveUp", &ScenarioFile::giveUp))};
}

EditableSentence speculationSentence(const FilePart<SpeculationPolicy>& part, const QString& unsetWord) {
    return SafeguardPhrases::backup(part, unsetWord);
}

std::vector<EditableSentence> schedulerHostSentences(const FilePart<SchedulerHost>& host) { return SafeguardPhrases::host(host); }

}  // namespace loom
