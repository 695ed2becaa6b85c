#include "app/features/editor/build/failure_details.h"

#include "app/session/document/number_range.h"
#include "app/text/text.h"
#include "core/base/typed_text.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/fault_distribution.h"

namespace loom {

QString FailureDetails::scopeTitle(FaultScope scope) {
    return QStringList{tr("Node"), tr("Disk"), tr("Rack"), tr("Region"), tr("Fault domain")}.value(static_cast<int>(scope));
}

SentenceBlank FailureDetails::subject(const FilePart<std::string>& names, FaultScope scope) {
    const QStringList each{tr("Each node"), tr("Each disk"), tr("Each rack"), tr("Each region"), tr("Each fault domain")};
    return textBlank(names, scopeTitle(scope), NameKind::place, each.value(static_cast<int>(scope)), "*");
}

// The sentence itself tells the scope.
EditableSentence FailureDetails::scope(const FilePart<FaultScope>& part) {
    SentenceBlank blank = part.choice(
        tr("What fails"), {tr("single nodes"), tr("single disks"), tr("whole racks"), tr("whole regions"), tr("fault domains")});
    blank.stated = false;
    return part.sentence({}, tr("The names are those of %1"), {blank});
}

std::vector<EditableSentence> FailureDetails::distributions(const FilePart<FaultDistributions>& part, bool ends) {
    std::vector<EditableSentence> details;
    const auto add = [&](const FilePart<Spec>& spec, const QString& pattern, const QString& title) {
        details.push_back(spec.sentence({}, pattern, {entryBlank(spec, title, faultDistributionRegistry())}));
        details.back().details = parameterSentences(spec, faultDistributionRegistry());
        for (EditableSentence& parameter : details.back().details) parameter.blanks.front().stated = true;
    };
    add(part.at("uptime", &FaultDistributions::up), tr("The uptime is %1"), tr("Distribution of the uptime"));
    if (const FilePart<Spec> down = part.at("downtime", &FaultDistributions::down); ends || down.stated)
        add(down, tr("The downtime is %1"), tr("Distribution of the downtime"));
    return details;
}

EditableSentence FailureDetails::burst(const FilePart<FailureBurst>& part) {
    const SentenceBlank chance = part.number("chance", &FailureBurst::chance);
    if (part->chance == 0) return part.sentence({}, tr("In a burst, %1 of the others fail with it"), {chance});
    return part.sentence(
        {}, tr("In a burst, %1 of the others %2 fail with it, within %3"),
        {chance, part.at({}, &FailureBurst::everywhere).choice(tr("Reach of a burst"), {tr("nearby"), tr("anywhere")}),
         part.number("within")});
}

std::vector<EditableSentence> FailureDetails::attempts(const FilePart<AttemptChoice>& part, bool ofTasks, bool repeats) {
    std::vector<EditableSentence> details;
    if (ofTasks) {
        details.push_back(part.sentence(
            "tasks", tr("It hits the tasks %1"),
            {textBlank(part.at({}, &AttemptChoice::tasks), tr("Affected tasks"), NameKind::task, tr("of any name"), "*")}));
        details.push_back(part.sentence("times", tr("It hits one task %1 times at most"),
                                        {part.number("times", &AttemptChoice::times, tr("any number of"))}));
    }
    details.push_back(part.sentence(
        "nodes", tr("It happens on %1"),
        {textBlank(part.at({}, &AttemptChoice::nodes), tr("Affected nodes"), NameKind::place, tr("any node"), "*")}));
    details.push_back(part.sentence("at", tr("It holds from %1 for %2"),
                                    {start(part), part.number("duration", &AttemptChoice::duration, tr("ever"))}));
    appendSentences(details, moment(part, repeats && !part->duration.isNever()));
    return details;
}

// The field also accepts a time since the start of the run.
SentenceBlank FailureDetails::clock(const FilePart<Time>& at, const FilePart<FaultMoment>& moment) {
    const QString unset = tr("no time of day");
    const auto plain = [](const QString& typed) { return plainTyped(typed.trimmed().toStdString()); };
    SentenceBlank blank{.title = tr("Time of day"),
                        .text = moment->clock.empty() ? unset : toQString(moment->clock),
                        .stated = !moment->clock.empty()};
    blank.set = [plain, findTime = at.reach, findMoment = moment.reach](ScenarioFile& file, const QString& typed) {
        Time* time = findTime(file);
        if (time == nullptr) return;
        const Result<Time> shown = clockMoment(plain(typed), std::nullopt);
        findMoment(file)->clock = shown ? plain(typed) : std::string();
        if (shown)
            *time = *shown;
        else if (const Result<double> seconds = readField(typed, kAnyTime))
            *time = Time::fromSeconds(*seconds);
    };
    blank.check = [plain, unset](const QString& typed) {
        const bool good =
            typed.trimmed().isEmpty() || typed == unset || clockMoment(plain(typed), std::nullopt) || readField(typed, kAnyTime);
        return good ? QString() : tr("Write a time such as 02:00, Tue 02:00 or 90 s.");
    };
    return blank;
}

std::vector<EditableSentence> FailureDetails::momentOf(const FilePart<Time>& at, const FilePart<FaultMoment>& moment) {
    SentenceBlank byTheClock = clock(at, moment);
    byTheClock.stated = false;  // the sentence itself shows it
    return {moment.sentence("clock", tr("By the clock it begins at %1"), {byTheClock}),
            moment.sentence("repeat", moment->repeat > 0 ? tr("It repeats every %1") : tr("Time until it repeats: %1"),
                            {moment.number("repeat", &FaultMoment::repeat, tr("none"))})};
}

}  // namespace loom
