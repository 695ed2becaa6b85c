#include "core/features/sentences/failure_roles.h"

#include "core/features/sentences/typed_phrases.h"

namespace loom {

namespace {

using AssignedRole = FailureMention::Role;

constexpr std::string_view kRepairWords =
    "back|repair*|recover*|heal*|return*|replace*|restored|resum*|fixed|mttr|修复需|恢复需|修复时间|恢复时间|修复用时|恢复用时";
constexpr std::string_view kRestartWords = "restart*|reboot*";
constexpr std::string_view kWordsBeforeAnEnd = "back up|come*|brought|online|again|time|stay*|remain*|away|要|需要";
constexpr std::string_view kWordsAfterAnEnd = "恢复|修复|修好|更换|归还|重启|正常|时";
constexpr std::string_view kRoughly = "about|around|roughly|approximately|约|大约|左右";
constexpr std::string_view kOnAverage = "average|mean|平均";

// The words that may stand between a mention of a role and its neighbours. A role may have several rows.
struct WordsOfRole {
    AssignedRole role;
    std::string_view before, after;
};
constexpr WordsOfRole kWordsOfRoles[]{
    {AssignedRole::at, "after|from|once at|start*|begin*|t|time|于|从|自|第|经过",
     "into the run|later|onward*|after the start|时|时候|后|之后|以后|起|开始|一次"},
    {AssignedRole::at, kRoughly, kRoughly},
    {AssignedRole::every, "once|mttf|mtbf|time between|time to|repeat*|每隔|间隔时间|无故障时间", "重复|一次"},
    {AssignedRole::every, kRoughly, kRoughly},
    {AssignedRole::every, kOnAverage, kOnAverage},
    {AssignedRole::length, "after|for|within|last|lasts|lasting|take|takes|taking|持续|停机|耗时|用时",
     "later|long|to repair|to replace|to recover|后|之后|以后|内"},
    {AssignedRole::length, kRepairWords, kWordsAfterAnEnd},
    {AssignedRole::length, kRestartWords, {}},
    {AssignedRole::length, kWordsBeforeAnEnd, {}},
    {AssignedRole::length, kRoughly, kRoughly},
    {AssignedRole::length, kOnAverage, kOnAverage},
    {AssignedRole::until, "until|till|to|到|至|直到|持续", {}},
    {AssignedRole::until, kRepairWords, kWordsAfterAnEnd},
    {AssignedRole::until, kRestartWords, {}},
    {AssignedRole::until, kWordsBeforeAnEnd, {}},
    {AssignedRole::delay, "by|delay*|延迟", "late|delay"},
    {AssignedRole::jitter, "delayed by|plus|up to|jitter|抖动|至多|另加", "jitter"},
    {AssignedRole::notice, "notice|提前", "notice|warning|通知"},
    {AssignedRole::gap, "gap|the next begin after|间隔|批次之间|每次", "apart|between|gap"},
    {AssignedRole::within, "within", "内|之内"},
    {AssignedRole::share, "有", {}},
    {AssignedRole::share, kRoughly, kRoughly},
    {AssignedRole::factor, "by|factor|×", "as"},
    {AssignedRole::count, "up to|at most|first|最多|至多|前", "times|at most|次|条"},
    {AssignedRole::batch, "batches|每次|每批|一次", "at a time|simultaneously|个|台|一批"},
    {AssignedRole::several, "有", "个|台|块"},
    {AssignedRole::shape, "shape|sigma|形状|对数标准差|参数", {}},
    {AssignedRole::distribution, "uptime|downtime|lifetime*|服从|故障间隔|修复时间", "distribut*|lifetime*|分布"},
    {AssignedRole::title, "called|named|as|名为|构成", {}}};

// In "n1 crashes at 5 s and restarts at 9 s" a restart is the repair; where nothing `breaks`, it is the failure.
// In "recovers and crashes again after 9 s" the time is not that of the repair.
bool followsARepair(std::string_view before, bool breaks) {
    std::size_t repair = findPhrase(before, kRepairWords);
    if (repair == std::string_view::npos && breaks) repair = findPhrase(before, kRestartWords);
    return repair != std::string_view::npos && !saysPhrase(before.substr(repair), "fail*|crash*|die*|break*");
}

AssignedRole roleOfTime(const FailureMention& time, bool breaks) {
    const std::string &before = time.before, &after = time.after;
    const bool isSpan = time.meaning.empty();
    const bool hasDay = !isSpan && time.meaning.front() > '9';  // "every Tuesday 2:00" is a beginning
    if (!hasDay && endsInPhrase(before,
                                "every|each|mttf|mtbf|mttf of|mtbf of|mttf is|mtbf is|每|每隔|间隔时间|间隔时间为|"
                                "无故障时间|无故障时间为"))
        return AssignedRole::every;
    // "三天宕机一次" is a rate, and "在 5 秒时宕机一次" is not.
    if (isSpan && saysPhrase(after, "一次") && !saysPhrase(before, "在|从|第") && !beginsInPhrase(after, "时|后|之后|以后"))
        return AssignedRole::every;
    if (endsInPhrase(before, "up to|jitter|jitter of|抖动|至多") || beginsInPhrase(after, "jitter|of jitter"))
        return AssignedRole::jitter;
    if (endsInPhrase(before, "delay|delayed|delay of|延迟") || (isSpan && endsInPhrase(before, "by")) ||
        beginsInPhrase(after, "late|delay"))
        return AssignedRole::delay;
    if (endsInPhrase(before, "notice|notice of|提前") || beginsInPhrase(after, "notice|of notice|warning"))
        return AssignedRole::notice;
    if (endsInPhrase(before, "gap|gap of|back for|online for|up for|间隔") || beginsInPhrase(after, "apart|between|gap"))
        return AssignedRole::gap;
    const bool repair = followsARepair(before, breaks);
    if (!repair && (endsInPhrase(before, "within") || beginsInPhrase(after, "内|之内"))) return AssignedRole::within;
    if (endsInPhrase(before, "until|till|to|到|至") ||
        (repair && endsInPhrase(before, "at") && !endsInPhrase(before, "taken back at")) ||
        beginsInPhrase(after, "时恢复|时修复") || (!isSpan && (repair || beginsInPhrase(after, "恢复|修复"))))
        return AssignedRole::until;
    if (!isSpan || endsInPhrase(before, "at|from") || beginsInPhrase(after, "into the run|after the start"))
        return AssignedRole::at;
    const bool ofAState =
        endsInPhrase(before, "down|offline|slower|pause*|freezes|frozen|hangs") && !beginsInPhrase(after, "later");
    const bool length =
        ofAState ||
        endsInPhrase(
            before,
            "for|lasts|lasting|takes|taking|持续|宕机|停机|断电|停电|离线|中断|断开|隔离|暂停|停顿|卡住|挂起|耗时|用时") ||
        beginsInPhrase(after,
                       "to repair|to replace|to recover|each|long|恢复|修复|修好|后恢复|后修复|后修好|后更换|后归还|"
                       "之后恢复|以后恢复") ||
        (breaks && beginsInPhrase(after, "重启|后重启"));
    return repair || length ? AssignedRole::length : AssignedRole::at;
}

AssignedRole roleOfShare(const FailureMention& share) {
    constexpr std::string_view kTwice = "twice|duplicat*|重复|两遍";
    if (endsInPhrase(share.before, "lose|drop|loss|loss of|丢失|丢包|丢包率")) return AssignedRole::share;
    const std::size_t twice = findPhrase(share.after, kTwice), lost = findPhrase(share.after, "lost|loss|drop*|丢");
    const bool duplicate = twice < lost || (lost == std::string::npos && saysPhrase(share.before, kTwice));
    return duplicate ? AssignedRole::duplicate : AssignedRole::share;
}

}  // namespace

void assignRoles(MentionedFailure& said) {
    const std::string_view words = said.words;
    std::size_t from = 0;
    for (std::size_t i = 0; i < said.mentions.size(); ++i) {
        FailureMention& mention = said.mentions[i];
        const std::size_t end = mention.begin + mention.text.size();
        mention.before = words.substr(from, mention.begin - from);
        mention.after = words.substr(end, i + 1 < said.mentions.size() ? said.mentions[i + 1].begin - end : std::string::npos);
        if (mention.role == AssignedRole::at)
            mention.role = roleOfTime(mention, saysPhrase(words.substr(0, mention.begin), kBreakingWords));
        if (mention.role == AssignedRole::share) mention.role = roleOfShare(mention);
        for (const WordsOfRole& row : kWordsOfRoles) {
            if (row.role != mention.role) continue;
            blankPhrases(mention.before, row.before, std::span(said.unread).subspan(from));
            blankPhrases(mention.after, row.after, std::span(said.unread).subspan(end));
        }
        if (mention.role != AssignedRole::distribution) from = end;  // "back after exactly 1 h"
    }
}

}  // namespace loom
