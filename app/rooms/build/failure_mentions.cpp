#include "app/rooms/build/failure_mentions.h"

#include <algorithm>
#include <utility>

#include <QRegularExpression>

#include "app/rooms/build/editable_sentence.h"
#include "app/words/text.h"
#include "core/base/typed_text.h"

namespace loom {

namespace {

using MentionRole = FailureMention::Role;

// In a pattern NUMBER stands for digits that are no part of a name, SPAN and HANSPAN for the units of time as words.
QRegularExpression phrase(QString pattern) {
    pattern.replace("NUMBER", R"((?<![\w.-])\d+(?:\.\d+)?(?:e[-+]?\d+)?)");
    pattern.replace("HANSPAN", "(?:纳秒|微秒|毫秒|秒钟?|分钟|分(?!之)|个?小时|天|日|周|星期|年)");
    pattern.replace("SPAN", "(?:(?:milli|micro|nano)?second|minute|hour|day|week|year)");
    return QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption);
}

// "二十五" is 25.
int chineseNumber(const QString& word) {
    int sum = 0, digit = 0;
    for (const QChar sign : word) {
        if (sign == u'十' || sign == u'百')
            sum += std::max(1, std::exchange(digit, 0)) * (sign == u'十' ? 10 : 100);
        else
            digit = sign == u'两' ? 2 : static_cast<int>(QStringView(u"零一二三四五六七八九").indexOf(sign));
    }
    return sum + digit;
}

// Numbers that are written as words become digits.
QString withDigits(QString text) {
    int value = 0;
    for (const char* word : {"one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"})
        text.replace(phrase(QString(R"(\b%1(?= (SPAN|times|attempts|percent)))").arg(word)), QString::number(++value));
    text.replace(phrase("百分之([0-9.零一二两三四五六七八九十]+)"), "\\1%");
    const QRegularExpression chinese = phrase("(?!一次)[零一二两三四五六七八九十百]+(?=HANSPAN|倍|次|%|分之一)");
    for (QRegularExpressionMatch match = chinese.match(text); match.hasMatch(); match = chinese.match(text))
        text.replace(match.capturedStart(), match.capturedLength(), ' ' + QString::number(chineseNumber(match.captured())));
    constexpr std::pair<const char*, const char*> kIdioms[]{{R"(\bhalf an? (SPAN))", "0.5 \\1"},
                                                            {R"(\b(?:once an?|once per|every|each) (SPAN)\b)", "every 1 \\1"},
                                                            {R"(\b(after|for|at|in|takes|by) an? (SPAN)\b)", "\\1 1 \\2"},
                                                            {R"(\b(hour|week|year)ly\b)", "every 1 \\1"},
                                                            {R"(\bdaily\b)", "every 1 day"},
                                                            {R"(\btwice as slow|\bhalf as fast)", "2 times slower"},
                                                            {R"(\bretr(?:y|ied) twice)", "retry 2 times"},
                                                            {R"(\ba (node|link|machine|server|task)\b)", "each \\1"},
                                                            {R"((\d+) ?个半小时)", "\\1.5 小时"},
                                                            {"半(HANSPAN)", " 0.5 \\1"},
                                                            {"每(HANSPAN)", "每 1 \\1"},
                                                            {"(\\d+)分之一", "1/\\1"}};
    for (const auto& [idiom, plain] : kIdioms) text.replace(phrase(idiom), plain);
    return text;
}

// Blanks it out, so that it is found once and places stay.
void takeMention(MentionedFailure& found, const QRegularExpressionMatch& match, MentionRole role, double value) {
    found.mentions.push_back({role, match.captured(), value, {}, {}, match.capturedStart()});
    found.words.replace(match.capturedStart(), match.capturedLength(), QString(match.capturedLength(), ' '));
}

void takeNumbers(MentionedFailure& found, const char* pattern, MentionRole role, Dimension dimension) {
    for (const QRegularExpressionMatch& match : phrase(pattern).globalMatch(found.words))
        if (const Result<double> value = parseQuantity(match.captured(1).toStdString(), dimension))
            takeMention(found, match, role, role == MentionRole::loss ? *value / 100 : *value);
}

void takeNames(MentionedFailure& found, const Scenario& scenario) {
    std::vector<std::pair<QString, MentionRole>> names;
    const std::string bytes = found.words.toStdString();
    for (const auto& kind : {std::pair(NameKind::node, MentionRole::node),
                             {NameKind::link, MentionRole::link},
                             {NameKind::process, MentionRole::process}})
        forEachName(scenario, kind.first, [&](const std::string& name) {
            if (!name.empty() && bytes.find(name) != std::string::npos) names.emplace_back(toQString(name), kind.second);
            return true;
        });
    std::ranges::stable_sort(names, std::greater(), [](const auto& name) { return name.first.size(); });
    for (const auto& [name, role] : names) {
        const QRegularExpression whole(R"((?<![\w.-]))" + QRegularExpression::escape(name) + R"((?![\w-]|\.\w))");
        for (const QRegularExpressionMatch& match : whole.globalMatch(found.words)) takeMention(found, match, role, 0);
    }
}

MentionRole roleOfTime(const FailureMention& time) {
    if (says(time.before, R"((every|each|mt[tb]f( of| is)?|每隔?)[\s:=]*$)")) return MentionRole::every;
    if (says(time.before, R"((up to|jitter( of)?|抖动|至多)\s*$)") || says(time.after, R"(^\s*(of )?jitter)"))
        return MentionRole::jitter;
    if (says(time.before, R"((delay(ed)?( of)?|\bby|延迟)\s*$)") || says(time.after, R"(^\s*(late\b|delay))"))
        return MentionRole::delay;
    const bool repair =
        says(time.before, R"(\b(back|repair|recover|heal|return|restart|reboot|mttr)|(修复|恢复)(需要?|时间|用时))");
    if (says(time.before, R"((\buntil|\btill|\bto|到|至)\s*$)") || (repair && says(time.before, R"(\bat\s*$)")) ||
        says(time.after, R"(^\s*时(恢复|修复))"))
        return MentionRole::until;
    const bool length = says(time.before, R"((\bfor|lasts|lasting|持续|宕机|中断)\s*$)") ||
                        says(time.after, R"(^\s*(to repair|[之以]?后?(恢复|修复|修好|重启)))");
    return repair || length ? MentionRole::length : MentionRole::at;
}

MentionRole roleOfShare(const FailureMention& share) {
    constexpr const char* kTwice = "twice|duplicat|重复|两遍";
    if (says(share.before, R"((lose|drop|loss( of)?|丢失|丢包率?)\s*$)")) return MentionRole::loss;
    const qsizetype twice = share.after.indexOf(phrase(kTwice)), lost = share.after.indexOf(phrase("los[ts]|drop|丢"));
    const bool duplicate = lost >= 0 ? twice >= 0 && twice < lost : twice >= 0 || says(share.before, kTwice);
    return duplicate ? MentionRole::duplicate : MentionRole::loss;
}

}  // namespace

bool says(const QString& words, const char* pattern) { return words.contains(phrase(pattern)); }

MentionedFailure findMentions(const QString& typed, const Scenario* scenario) {
    MentionedFailure found{{}, withDigits(toQString(plainTyped(typed.toStdString())).simplified())};
    takeNumbers(found,
                R"((NUMBER(?::\d\d:\d\d|( ?(?:(?:SPANs?|secs?|mins?|hrs?|[nuµμm]?s|[hdwy])(?![a-z])|HANSPAN))(?: ?\d+(?2))*)))",
                MentionRole::at, Dimension::time);
    takeNumbers(found, "(NUMBER) ?(?:%|percent)", MentionRole::loss, Dimension::number);
    takeNumbers(found, R"((?|(NUMBER) ?(?:times(?= (?:slow|as|long))|x\b|×|倍)|(?:\b1/|×|factor(?: of)?) ?(NUMBER)))",
                MentionRole::factor, Dimension::number);
    takeNumbers(found, "(NUMBER)(?= ?(?:times|attempts?|tries|retries|messages?|次|条))", MentionRole::count, Dimension::number);
    if (scenario != nullptr) takeNames(found, *scenario);
    std::ranges::sort(found.mentions, {}, &FailureMention::begin);
    qsizetype end = 0;
    for (std::size_t i = 0; i < found.mentions.size(); ++i) {
        FailureMention& mention = found.mentions[i];
        mention.before = found.words.mid(end, mention.begin - end);
        end = mention.begin + mention.text.size();
        mention.after = found.words.mid(end, i + 1 < found.mentions.size() ? found.mentions[i + 1].begin - end : -1);
        if (mention.role == MentionRole::at) mention.role = roleOfTime(mention);
        if (mention.role == MentionRole::loss) mention.role = roleOfShare(mention);
    }
    return found;
}

}  // namespace loom
