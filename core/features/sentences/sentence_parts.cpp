#include "core/features/sentences/sentence_parts.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <sstream>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/sentences/typed_phrases.h"
#include "core/scenario/failures/failures_file.h"

namespace loom {

namespace {

// Filler words, which are accepted anywhere.
constexpr std::string_view kWordsWithoutEffect =
    "a|an|the|this|that|which|it|its|they|their|them|'s|is|are|be|being|get|gets|go|goes|will|has|have|and|then|of|on|in|at|with|"
    "do|does|all|each|every|whole|entire|suddenly|unexpectedly|completely|happen*|occur*|suffer*|experienc*|let|please|"
    "的|了|会|将|被|是|为|和|与|及|都|各|各自|并|并且|然后|就|在|上|中|它|进行|把|让|请|发生|出现|突然|"
    "每|每个|每台|每块|每条|所有|全部|整个|一个|一台|一块|一条|、|。";

}  // namespace

SentenceParts::SentenceParts(std::string_view typed, const Scenario& scenario)
    : said_(findMentions(typed, scenario)), begins_(scenario.begins()) {
    if (about("month*|个月|每月")) complain(Message("Months differ in length. Write days, such as “30 days”."));
    std::string latin = said_.words;
    std::ranges::replace_if(
        latin,
        [](char c) {
            return static_cast<unsigned char>(c) > 'z' || std::string_view(",;'\"()[]=").find(c) != std::string_view::npos;
        },
        ' ');
    std::istringstream words(latin);
    for (std::string word; words >> word;)
        if (word.find_first_of("0123456789") != word.npos)
            complain(Message("'%1' is neither a name in this scenario nor a number with a unit.", {word}));
    unreadable_ = !complaint_.empty();
}

bool SentenceParts::about(std::string_view phrases) const { return saysPhrase(said_.words, phrases); }

bool SentenceParts::accept(std::string_view phrases) {
    blankPhrases(said_.words, phrases, said_.unread);
    return about(phrases);
}

const FailureMention* SentenceParts::peek(Role role) const {
    const auto found = ranges::find(said_.mentions, role, &FailureMention::role);
    return found == said_.mentions.end() ? nullptr : &*found;
}

std::optional<FailureMention> SentenceParts::take(Role role) {
    const auto found = ranges::find(said_.mentions, role, &FailureMention::role);
    if (found == said_.mentions.end()) return std::nullopt;
    FailureMention mention = *found;
    said_.mentions.erase(found);
    return mention;
}

std::optional<double> SentenceParts::number(Role role, const Range& range) {
    const std::optional<FailureMention> mention = take(role);
    if (!mention) return std::nullopt;
    if (!mention->meaning.empty()) complainOf(*mention);  // a time of day
    if (mention->value < range.low || mention->value > range.high ||
        (range.whole && mention->value != std::floor(mention->value)))
        complain(Message("'%1' is out of range.", {mention->text}));
    return std::clamp(mention->value, range.low, range.high);
}

std::vector<FailureMention> SentenceParts::takeAll(std::initializer_list<Role> roles) {
    const auto wanted = [&](const FailureMention& mention) { return ranges::count(roles, mention.role) > 0; };
    std::vector<FailureMention> taken;
    std::ranges::copy_if(said_.mentions, std::back_inserter(taken), wanted);
    ranges::erase_if(said_.mentions, wanted);
    return taken;
}

std::vector<FailureMention> SentenceParts::takeList(std::initializer_list<Role> roles) {
    std::vector<FailureMention> names = takeAll(roles);
    for (std::size_t i = 1; i < names.size(); ++i) {
        std::string between = names[i].before;
        blankPhrases(names[i].before,
                     "and|the|of|node*|rack*|region*|zone*|site*|disk*|link*|task*|和|与|及|、|的|节点|区域|站点|磁盘|链路|任务",
                     between);
        const bool adjacent = names[i].begin == names[i - 1].begin + names[i - 1].text.size() + between.size();
        // "n1 of rack0" and "rack0 node n1" name one node.
        const bool joined = saysPhrase(names[i].before, "and|,|&|和|与|及|、") || names[i].role == names[i - 1].role ||
                            names[i].before.find_first_not_of(' ') == std::string::npos;
        if (!adjacent || !joined || between.find_first_not_of(" ,&") != std::string::npos) complainOf(names[i]);
    }
    return names;
}

std::string SentenceParts::names(std::initializer_list<Role> roles, const std::string& otherwise) {
    std::string words;
    for (const FailureMention& name : takeList(roles)) words += (words.empty() ? "" : " ") + name.meaning;
    return words.empty() ? otherwise : words;
}

Time SentenceParts::start(FaultMoment& moment, bool repeats) {
    if (repeats) moment.repeat = number(Role::every, kSpan).value_or(0);
    const FailureMention* at = peek(Role::at);
    if (at == nullptr || at->meaning.empty()) return Time::fromSeconds(number(Role::at).value_or(0));
    moment.clock = at->meaning;
    take(Role::at);
    if (const Result<Time> inRun = clockMoment(moment.clock, begins_); !inRun) complain(inRun.error().cause);
    const Result<Time> undated = clockMoment(moment.clock, std::nullopt);
    return undated ? *undated : Time::zero();
}

double SentenceParts::repairTime() {
    if (!has(Role::length))
        accept(
            "for good|for ever|forever|permanently|stays|stay|remains|never back|never comes back|never come back|never recover*|"
            "never return*|never repaired|never replaced|永久|永远|不再恢复|不再 恢复|永不恢复|不恢复|持续 到最后");
    return number(Role::length, kSpan).value_or(0);
}

Time SentenceParts::lengthFrom(Time at, const FaultMoment& moment) {
    const FailureMention* until = peek(Role::until);
    if (until == nullptr || has(Role::length)) {
        const double length = repairTime();
        return length > 0 ? Time::fromSeconds(length) : Time::never();
    }
    if (until->meaning.empty() != moment.clock.empty())
        complain(Message("Say both the beginning and the end by the clock, or neither."));
    Time length = Time::zero();
    if (until->meaning.empty()) {
        length = Time::fromSeconds(number(Role::until).value_or(0)) - at;
    } else {
        const Result<Time> first = clockMoment(moment.clock, begins_);
        const Result<Time> later =
            first ? clockMoment(until->meaning, begins_.value_or(WallTime()).plus(first->seconds())) : first;
        if (later) length = *later;
        take(Role::until);
    }
    if (length <= Time::zero()) complain(Message("It must end after it begins."));
    return length;
}

std::optional<Spec> SentenceParts::distribution() {
    const auto named = ranges::find(said_.mentions, Role::distribution, &FailureMention::role);
    if (named == said_.mentions.end()) return std::nullopt;
    Spec spec{named->meaning, {}};
    const bool hasShape = named + 1 != said_.mentions.end() && named[1].role == Role::shape;
    said_.mentions.erase(named);
    if (hasShape && spec.name != "exponential" && spec.name != "fixed")
        spec.set(spec.name == "lognormal" ? "sigma" : "shape", exactNumber(number(Role::shape, kSpan).value_or(1)));
    return spec;
}

// A distribution belongs to the time that it follows, unless the words before it name one. Weibull's is that of lifetimes.
FaultDistributions SentenceParts::distributions() {
    FaultDistributions both;
    while (const FailureMention* named = peek(Role::distribution)) {
        const auto length = ranges::find(said_.mentions, Role::length, &FailureMention::role);
        const bool followsRepair = length != said_.mentions.end() && length->begin < named->begin && named->meaning != "weibull";
        const bool down = !saysPhrase(named->before, "uptime|until it|故障间隔") &&
                          (followsRepair || saysPhrase(named->before, "repair*|downtime|back|over|for|修复|持续") ||
                           beginsInPhrase(named->after, "repair*"));
        if (down && length != said_.mentions.end()) accept("repair*");
        (down ? both.down : both.up) = distribution().value_or(Spec());
    }
    return both;
}

void SentenceParts::complain(const Message& sentence) {
    if (complaint_.empty()) complaint_ = sentence;
}

void SentenceParts::complainOf(const FailureMention& mention) {
    complain(Message("It is not clear what '%1' means here.", {mention.text}));
}

Message SentenceParts::complaint() {
    accept(kWordsWithoutEffect);
    std::ranges::replace_if(
        said_.unread, [](char sign) { return std::string_view(".,;:=!@&-*|'\"()[]").find(sign) != std::string_view::npos; }, ' ');
    if (const std::size_t first = said_.unread.find_first_not_of(' '); first != std::string::npos && !unreadable_) {
        // From the first such word to the last before the next mention or comma.
        const std::size_t end = std::min(said_.words.find("  ", first), said_.words.find_first_of(",;", first));
        const std::size_t last = std::string_view(said_.unread).substr(0, end).find_last_not_of(' ');
        complaint_ = {};
        complainOf({.text = said_.words.substr(first, last + 1 - first)});
    }
    if (!said_.mentions.empty()) complainOf(said_.mentions.front());
    return complaint_;
}

}  // namespace loom
