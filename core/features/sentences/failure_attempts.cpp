#include "core/features/sentences/failure_attempts.h"

#include "core/base/units.h"
#include "core/features/sentences/failure_subjects.h"
#include "core/features/sentences/typed_phrases.h"
#include "core/scenario/failures/fault_distribution.h"

namespace loom {

namespace {

// The probability is 1 if the sentence gives none but names its tasks or says "all".
double saidChance(SentenceParts& said) {
    said.accept(kChanceWords);
    // "5 % always fail" and "5 % fail on the first attempt" say more than a chance does.
    said.accept(said.has(SentenceParts::Role::share) ? "times|of the time"
                                                     : "always|every time|first attempt|first try|总是|第一次");
    const bool certain =
        said.has(SentenceParts::Role::task) || said.has(SentenceParts::Role::distribution) || said.about(kAllOfThem);
    if (!said.has(SentenceParts::Role::share) && !certain) said.complain(Message("Say how many, such as “5 %”."));
    if (!said.has(SentenceParts::Role::task) && said.about("of task") && !said.about("of task attempts|of task results"))
        said.complain(Message("Say which task, by its name or kind."));
    return said.number(SentenceParts::Role::share, SentenceParts::kChance).value_or(1);
}

AttemptChoice saidAttempts(SentenceParts& said) {
    AttemptChoice of;
    said.accept(kTaskNouns);
    said.accept("affects|hits|holds|one task|running on|at most once|涉及|每次|执行");
    const bool once = said.accept("once|一次") || said.about("first attempt|first try");
    const FailureMention* count = said.peek(SentenceParts::Role::count);
    if (count != nullptr && endsInPhrase(count->before, "every|每")) said.complainOf(*count);
    if (count != nullptr || once) said.accept("succeed*|成功");
    of.tasks = said.names({SentenceParts::Role::task});
    of.nodes = selectedNodes(said);
    of.at = said.start(of.moment, true);
    of.duration = said.lengthFrom(of.at, of.moment);
    of.times = static_cast<std::uint32_t>(said.number(SentenceParts::Role::count, SentenceParts::kCount).value_or(once ? 1 : 0));
    return of;
}

}  // namespace

TaskErrors saidTaskErrors(SentenceParts& said) {
    TaskErrors entry;
    entry.chance = saidChance(said);
    entry.permanent = said.accept("permanent*|for good|永久|永久性");
    if (!entry.permanent) said.accept("transient*|瞬时");
    said.accept("fail*|error*|crash*|失败|出错|错误");
    entry.of = saidAttempts(said);
    return entry;
}

Stragglers saidStragglers(SentenceParts& said) {
    Stragglers entry;
    said.accept("run*|take*|long*|their time|multiplied by|draw from|用时|耗时|倍数|变");
    entry.chance = saidChance(said);
    if (const std::optional<Spec> drawn = said.distribution()) entry.factor = *drawn;
    if (const std::optional<double> factor = said.number(SentenceParts::Role::factor, SentenceParts::kFactor))
        entry.factor = {"fixed", {{"factor", exactNumber(*factor)}}};
    if (const Result<Spec> known = asRegistered(entry.factor, stragglerRegistry(), Message("distribution")); !known)
        said.complain(known.error().cause);
    entry.of = saidAttempts(said);
    return entry;
}

Corruption saidCorruption(SentenceParts& said) {
    Corruption entry;
    said.accept("silent*|data|bit|result*|损坏|错误|出错|结果|数据");
    if (said.accept("disk*|drive*|rot|rots|磁盘|硬盘|位衰减")) {
        entry.what = Corruption::Of::disks;
        if (!said.has(SentenceParts::Role::every)) said.complain(Message("Say how often, such as “every 30 days”."));
        entry.every = said.number(SentenceParts::Role::every, SentenceParts::kSpan).value_or(0);
    } else {
        if (said.accept("transfer*|传输")) entry.what = Corruption::Of::transfers;
        entry.chance = saidChance(said);
    }
    if (entry.what != Corruption::Of::results && said.has(SentenceParts::Role::task))
        said.complainOf(*said.peek(SentenceParts::Role::task));
    entry.of = saidAttempts(said);
    if (entry.what != Corruption::Of::results) entry.of.times = 0;  // "损坏一次" is not a count
    return entry;
}

}  // namespace loom
