#include "core/features/sentences/typed_phrases.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/trim.h"
#include "core/base/typed_text.h"

namespace loom {

namespace {

constexpr std::string_view kSpokenSpans =
    "nanosecond*|microsecond*|millisecond*|second*|minute*|hour*|day|days|week|weeks|year|years";
constexpr std::string_view kChineseSpans = "纳秒|微秒|毫秒|秒|分钟|个小时|小时|天|日|周|星期|年";
constexpr std::string_view kChineseDigits = "零一二三四五六七八九";
constexpr std::size_t kChineseSign = 3;  // bytes of a Chinese character in UTF-8

bool isLatinLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

std::size_t onePhraseAt(std::string_view text, std::size_t at, std::string_view phrase) {
    const bool open = phrase.ends_with('*');
    if (open) phrase.remove_suffix(1);
    const auto same = [](char typed, char lower) {
        return (isLatinLetter(typed) ? static_cast<char>(typed | ' ') : typed) == lower;
    };
    if (!std::ranges::equal(text.substr(at, phrase.size()), phrase, same)) return 0;
    if (isLatinLetter(phrase.front()) && at > 0 && isLatinLetter(text[at - 1])) return 0;
    std::size_t end = at + phrase.size();
    while (isLatinLetter(phrase.back()) && end < text.size() && isLatinLetter(text[end])) ++end;
    return open || end == at + phrase.size() ? end - at : 0;
}

// Calls `found` with each phrase until it returns true.
template <class Found>
bool anyPhrase(std::string_view phrases, Found found) {
    for (std::size_t begin = 0; begin < phrases.size();) {
        const std::size_t end = std::min(phrases.find('|', begin), phrases.size());
        if (found(phrases.substr(begin, end - begin))) return true;
        begin = end + 1;
    }
    return false;
}

// Replaces a phrase only if one of `before` follows it, or if `before` is empty.
void replacePhrase(std::string& text, std::string_view phrases, const std::string& plain, std::string_view before = {}) {
    for (std::size_t at = 0; at < text.size(); ++at) {
        const std::size_t length = phraseAt(text, at, phrases);
        if (length == 0 || (!before.empty() && !beginsInPhrase(std::string_view(text).substr(at + length), before))) continue;
        text.replace(at, length, plain);
        at += plain.size() - 1;
    }
}

// "twenty-five minutes", "one in a hundred". A number word counts only before what it can count, so "one by one" stays.
void replaceEnglishNumbers(std::string& text) {
    const std::string counted = std::string(kSpokenSpans) +
                                "|min|times|attempts|percent|at a time|at once|in|out of|and a half|"
                                "node*|machine*|server*|rack*|region*|zone*|site*|disk*";
    constexpr std::array kOnes{"one",     "two",     "three",     "four",     "five",    "six",      "seven",
                               "eight",   "nine",    "ten",       "eleven",   "twelve",  "thirteen", "fourteen",
                               "fifteen", "sixteen", "seventeen", "eighteen", "nineteen"};
    constexpr std::array kTens{"twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety"};
    for (std::size_t ten = 0; ten < kTens.size(); ++ten) {
        for (std::size_t one = 0; one < 9 && saysPhrase(text, kTens[ten]); ++one)
            for (const char* between : {"-", " "})
                replacePhrase(text, std::string(kTens[ten]) + between + kOnes[one], std::to_string(10 * ten + one + 21), counted);
        replacePhrase(text, kTens[ten], std::to_string(10 * ten + 20), counted);
    }
    for (std::size_t one = 0; one < kOnes.size(); ++one) replacePhrase(text, kOnes[one], std::to_string(one + 1), counted);
    replacePhrase(text, "in ten", "in 10");
    replacePhrase(text, "in a hundred", "in 100");
    replacePhrase(text, "in a thousand", "in 1000");
    replacePhrase(text, "in a million", "in 1000000");
}

// "二十五" is 25 and "一百五" 150. "两三" is two or three, and gives -1. Moves `at` behind it.
int readChineseNumber(std::string_view text, std::size_t& at) {
    int sum = 0, digit = 0;
    bool vague = false;
    for (; phraseAt(text, at, "零|一|二|两|三|四|五|六|七|八|九|十|百") > 0 && text.substr(at, 2 * kChineseSign) != "百分";
         at += kChineseSign) {
        const std::string_view sign = text.substr(at, kChineseSign);
        if (sign == "十" || sign == "百") {
            sum += std::max(1, std::exchange(digit, 0)) * (sign == "十" ? 10 : 100);
        } else {
            vague = vague || digit > 0;
            digit = sign == "两" ? 2 : static_cast<int>(kChineseDigits.find(sign) / kChineseSign);
        }
    }
    const bool tens = digit > 0 && text.substr(0, at - kChineseSign).ends_with("百");
    return vague ? -1 : sum + digit * (tens ? 10 : 1);
}

// "故障一次" counts nothing, "一个节点" names no number, and "周二" is a day.
void replaceChineseNumbers(std::string& text) {
    for (std::size_t at = 0; at < text.size(); ++at) {
        std::size_t end = at;
        const int value = readChineseNumber(text, end);
        if (end == at) continue;
        const std::string_view head = std::string_view(text).substr(0, at), tail = std::string_view(text).substr(end);
        const bool counts = beginsInPhrase(tail, kChineseSpans) || beginsInPhrase(tail, "倍|点|分|%|个半") ||
                            head.ends_with("百分之") ||
                            ((value != 1 || endsInPhrase(head, "每次|每批|重试")) && beginsInPhrase(tail, "次|个|台|块"));
        const std::string digits = ' ' + std::to_string(value);
        if (head.ends_with("周") || head.ends_with("星期"))
            at += kChineseSign - 1;
        else if (counts && value >= 0)
            text.replace(at, end - at, digits);
        else
            at = end - 1;
    }
}

// "百分之 5", "4分之一" and "2个半小时" put the number in another place.
void turnChineseFractions(std::string& text) {
    constexpr std::string_view kFigure = " 0123456789.";
    for (std::size_t at = 0; (at = text.find("百分之")) != text.npos;) {
        text.erase(at, 3 * kChineseSign);
        text.insert(std::min(text.find_first_not_of(kFigure, at), text.size()), "%");
    }
    for (std::size_t at = 0; (at = text.find("分之一")) != text.npos;) {
        text.erase(at, 3 * kChineseSign);
        const std::string_view head = trim(std::string_view(text).substr(0, at));
        text.insert(static_cast<std::size_t>(head.data() - text.data()) + head.find_last_not_of(kFigure.substr(1)) + 1, "1/");
    }
    replacePhrase(text, " 个半|个半", ".5 ", kChineseSpans);
}

}  // namespace

std::size_t phraseAt(std::string_view text, std::size_t at, std::string_view phrases) {
    std::size_t length = 0;
    if (at < text.size())
        anyPhrase(phrases, [&](std::string_view phrase) { return (length = onePhraseAt(text, at, phrase)) > 0; });
    return length;
}

std::size_t findPhrase(std::string_view text, std::string_view phrases) {
    for (std::size_t at = 0; at < text.size(); ++at)
        if (phraseAt(text, at, phrases) > 0) return at;
    return text.npos;
}

bool beginsInPhrase(std::string_view text, std::string_view phrases) {
    return phraseAt(text, text.find_first_not_of(" :="), phrases) > 0;
}

bool endsInPhrase(std::string_view text, std::string_view phrases) {
    text = text.substr(0, text.find_last_not_of(" :=") + 1);
    return anyPhrase(phrases, [&](std::string_view phrase) {
        for (std::size_t at = 0; at < text.size(); ++at)
            if (onePhraseAt(text, at, phrase) == text.size() - at) return true;
        return false;
    });
}

void blankPhrases(std::string_view text, std::string_view phrases, std::span<char> copy) {
    anyPhrase(phrases, [&](std::string_view phrase) {
        for (std::size_t at = 0; at < text.size(); ++at) std::ranges::fill(copy.subspan(at, onePhraseAt(text, at, phrase)), ' ');
        return false;
    });
}

std::string withNumerals(std::string_view typed) {
    std::string text;
    for (const char c : plainTyped(typed))
        if (const bool blank = static_cast<unsigned char>(c) <= ' '; !blank || !text.ends_with(' ')) text += blank ? ' ' : c;
    replaceEnglishNumbers(text);
    constexpr std::string_view kPartsOfADay = "morning|afternoon|evening|night|凌晨|早上|上午|中午|下午|晚上|夜里";
    for (const std::string_view what :
         {kSpokenSpans, kPartsOfADay, std::string_view("node|rack|disk|task|attempt|message|mon*|tue*|wed*|thu*|fri*|sat*|sun*")})
        replacePhrase(text, "every second", "every other", what);
    replacePhrase(text, "every other", "every 2", kSpokenSpans);
    replacePhrase(text, "every|each|每个|每", " every 1 day ", kPartsOfADay);
    replacePhrase(text, "every|each", "every 1 day at", "noon|midnight");
    replacePhrase(text, "three quarters of an hour", "45 min");
    replacePhrase(text, "a quarter of an hour|a quarter hour|quarter of an hour|quarter hour|一刻钟", " 15 min ");
    for (const std::string span : {"minute", "hour", "day", "week", "year"})
        replacePhrase(text, std::string("a ").append(span).append(" and a half|an ").append(span).append(" and a half"),
                      "1.5 " + span);
    replacePhrase(text, " and a half", ".5", kSpokenSpans);
    replacePhrase(text, "half an|half a", "0.5", kSpokenSpans);
    replacePhrase(text, "twice an|twice a|twice per", "2 times per", kSpokenSpans);
    replacePhrase(text, "times an|times a", "times per", kSpokenSpans);
    replacePhrase(text, "at once", "simultaneously");  // so that "once" is not read as a count
    replacePhrase(text, "once an|once a|once per|once every|every|each|per", "every 1", kSpokenSpans);
    replacePhrase(text, "an|a", "1", kSpokenSpans);
    constexpr std::pair<const char*, const char*> kIdioms[]{{"hourly", "every 1 hour"},
                                                            {"mean time to failure|mean time between failures", "mttf"},
                                                            {"mean time to repair|mean time to recovery", "mttr"},
                                                            {"平均故障间隔时间|平均故障间隔", " mttf "},
                                                            {"fail-stop*|crash-stop*", "crashes"},
                                                            {"daily", "every 1 day"},
                                                            {"nightly", "every 1 day night"},
                                                            {"tonight|今晚", " today night "},
                                                            {"immediately|instantly|right away", "after 1 ns"},
                                                            {"立即|立刻|马上", " 1 纳秒后"},
                                                            {"for the first", "from 0 s for"},
                                                            {"once in", "every"},
                                                            {"both nodes", "2 nodes"},
                                                            {"both racks", "2 racks"},
                                                            {"both regions|both zones|both sites", "2 regions"},
                                                            {"retry once|retried once", "retry 1 times"},
                                                            {"no retries|不重试", " retry 0 times "},
                                                            {"慢一倍|慢了一倍", "慢 2 倍"},
                                                            {"千分之一", " 0.1 % "},
                                                            {"万分之一", " 0.01 % "},
                                                            {"weekly", "every 1 week"},
                                                            {"yearly|annually", "every 1 year"},
                                                            {"twice as slow|half as fast|twice as long", "2 times slower"},
                                                            {"retry twice|retried twice", "retry 2 times"},
                                                            {"at half speed|速度减半", " 2 times slower "},
                                                            {"half of|half the|一半", " 50 % "},
                                                            {"a third of", "1 in 3"},
                                                            {"a quarter of", "25 %"},
                                                            {"a tenth of", "10 %"},
                                                            {"fails twice", "fails 2 times"},
                                                            {"one by one|one after another|逐个|逐台", " 1 at a time "},
                                                            {"midnight|午夜", " 00:00"},
                                                            {"noon", "12:00"},
                                                            {"每晚", "每天晚上"},
                                                            {"点半", "点30分"}};
    for (const auto& [idiom, plain] : kIdioms) replacePhrase(text, idiom, plain);
    replacePhrase(text, "每周", "每 1 周 ", "一次|两次|三次|四次|五次|六次");
    replacePhrase(text, "每周|每星期|每个星期", "每 1 周 周", "一|二|三|四|五|六|日|天");
    replaceChineseNumbers(text);
    turnChineseFractions(text);
    replacePhrase(text, "半个|半", " 0.5 ", kChineseSpans);
    replacePhrase(text, "每", "每 1 ", kChineseSpans);
    return std::string(trim(text));
}

}  // namespace loom
