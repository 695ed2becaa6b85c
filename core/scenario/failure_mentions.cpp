#include "core/scenario/failure_mentions.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/base/wall_time.h"
#include "core/scenario/fault_targets.h"
#include "core/scenario/typed_phrases.h"

namespace loom {

namespace {

using MentionRole = FailureMention::Role;

constexpr std::string_view kTypedDigits = "0123456789";
constexpr std::string_view kCountedThings = "node*|machine*|server*|rack*|region*|disk*|link*|task*";

bool isInTypedName(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-' || c == '.'; }

// Goes through the sentence once. Each of its readers looks at one place and gives what stands there.
class MentionScanner {
public:
    MentionScanner(std::string_view text, const Scenario& scenario) : text_(text), scenario_(scenario) { collectNames(); }

    std::vector<FailureMention> scan() {
        for (at_ = 0; at_ < text_.size();) {
            std::optional<FailureMention> found;
            if (at_ == 0 || !isInTypedName(text_[at_ - 1]) || !isInTypedName(text_[at_]))
                for (const auto read : {&MentionScanner::title, &MentionScanner::file, &MentionScanner::number,
                                        &MentionScanner::name, &MentionScanner::distribution, &MentionScanner::task})
                    if (!found) found = (this->*read)();
            at_ += found ? found->text.size() : 1;
            if (found) found_.push_back(std::move(*found));
        }
        return std::move(found_);
    }

private:
    using Found = std::optional<FailureMention>;
    struct KnownName {
        std::string typed, meaning;
        MentionRole role;
    };

    // "rack 1" and "机架 1" are rack1.
    void offer(const std::string& name, MentionRole role, std::initializer_list<const char*> nouns = {}) {
        if (name.empty()) return;
        const auto add = [&](const std::string& typed) {
            if (text_.find(typed) != text_.npos && std::ranges::count(names_, typed, &KnownName::typed) == 0)
                names_.push_back({typed, name, role});
        };
        add(name);
        const std::string number = name.substr(name.find_last_not_of(kTypedDigits) + 1);
        if (number.empty() || text_.find(number) == text_.npos) return;
        for (const char* noun : nouns) add(noun + number);
    }

    void collectNames() {
        if (const Platform* platform = scenario_.platform.get()) {
            for (NodeId node(0); node.index() < platform->nodeCount(); ++node.value)
                offer(platform->node(node).name, MentionRole::node, {"node ", "Node ", "节点", "节点 "});
            for (NodeId node(0); node.index() < platform->nodeCount(); ++node.value) {
                offer(regionOf(*platform, node), MentionRole::region, {"region ", "Region ", "区域", "区域 "});
                offer(rackOf(*platform, node), MentionRole::rack, {"rack ", "Rack ", "机架", "机架 "});
                for (const std::string& label : platform->node(node).labels) offer(label, MentionRole::nodes);
            }
            for (LinkId link(0); link.index() < platform->linkCount(); ++link.value)
                offer(platform->link(link).name, MentionRole::link);
        }
        for (const FaultDomain& domain : scenario_.file.failures.domains) offer(domain.name, MentionRole::domain);
        if (const Population* population = scenario_.population.get()) {
            for (const ProgramInstance& program : population->programs) offer(program.name, MentionRole::process);
            for (const ProcessPlace& process : population->processes) offer(process.name, MentionRole::process);
        }
        stableSort(names_, std::greater(), [](const KnownName& name) { return name.typed.size(); });
    }

    [[nodiscard]] std::string_view head() const { return text_.substr(0, at_); }
    [[nodiscard]] FailureMention upTo(std::size_t end, MentionRole role, double value = 0, std::string meaning = {}) const {
        return {role, std::string(text_.substr(at_, end - at_)), value, std::move(meaning), {}, {}, at_};
    }
    [[nodiscard]] std::size_t past(std::size_t from, std::string_view signs) const {
        return std::min(text_.find_first_not_of(signs, from), text_.size());
    }
    [[nodiscard]] bool isDigitAt(std::size_t at) const { return at < text_.size() && past(at, kTypedDigits) > at; }
    // A full stop ends a name unless more of it follows.
    [[nodiscard]] std::size_t endOfToken(std::size_t from, std::string_view besides) const {
        std::size_t end = from;
        while (end < text_.size() && (isInTypedName(text_[end]) || besides.find(text_[end]) != besides.npos)) ++end;
        while (end > from && text_[end - 1] == '.') --end;
        return end;
    }
    [[nodiscard]] std::size_t endOfFigure(std::size_t from) const {
        std::size_t end = past(from, kTypedDigits);
        if (end == from) return from;
        if (text_.substr(end).starts_with('.') && isDigitAt(end + 1)) end = past(end + 1, kTypedDigits);
        if (text_.substr(end).starts_with('e') && isDigitAt(past(end + 1, "+-"))) end = past(past(end + 1, "+-"), kTypedDigits);
        return end;
    }
    [[nodiscard]] double figure(std::size_t from, std::size_t end) const {
        const Result<double> value = parseQuantity(text_.substr(from, end - from), Dimension::number);
        return value ? *value : -1;
    }
    // Behind one of the phrases, where it stands at `from` or a blank later; else 0.
    [[nodiscard]] std::size_t behind(std::size_t from, std::string_view phrases) const {
        const std::size_t length = phraseAt(text_, past(from, " "), phrases);
        return length == 0 ? 0 : past(from, " ") + length;
    }

    // "1 h 30 min", "0:01:30".
    [[nodiscard]] Found span() const {
        constexpr std::string_view kUnits =
            "nanosecond*|microsecond*|millisecond*|second*|minute*|hour*|days|day|weeks|week|years|year|secs|sec|mins|min|hrs|hr|"
            "yrs|yr|"
            "ns|us|µs|μs|ms|s|h|d|w|y|纳秒|微秒|毫秒|秒钟|秒|分钟|分|个小时|小时|天|日|周|星期|年";
        std::size_t end = past(at_, "0123456789:");
        if (std::ranges::count(text_.substr(at_, end - at_), ':') != 2) end = at_;
        for (std::size_t next = end; endOfFigure(next) > next && behind(endOfFigure(next), kUnits) > 0; next = past(end, " "))
            end = behind(endOfFigure(next), kUnits);
        const Result<double> seconds = parseQuantity(text_.substr(at_, end - at_), Dimension::time);
        return seconds ? Found(upTo(end, MentionRole::at, *seconds)) : std::nullopt;
    }

    [[nodiscard]] std::string weekdayBefore() const {
        constexpr std::pair<const char*, const char*> kDays[]{
            {"Mon ", "mon|monday*|周一|星期一"},   {"Tue ", "tue|tuesday*|周二|星期二"}, {"Wed ", "wed|wednesday*|周三|星期三"},
            {"Thu ", "thu|thursday*|周四|星期四"}, {"Fri ", "fri|friday*|周五|星期五"},  {"Sat ", "sat|saturday*|周六|星期六"},
            {"Sun ", "sun|sunday*|周日|星期日"}};
        const std::size_t from = found_.empty() ? 0 : found_.back().begin + found_.back().text.size();
        for (const auto& [day, phrases] : kDays)
            if (saysPhrase(head().substr(from), phrases)) return day;
        return {};
    }

    // "02:00", "2 pm", "下午 2 点 30 分", "2026-03-03 02:00". Its value is the second of the day.
    [[nodiscard]] Found clock() const {
        constexpr std::size_t kDate = 10;  // characters
        const bool dated = past(at_, "0123456789-") == at_ + kDate && text_[at_ + 4] == '-';
        const std::size_t hour = dated ? past(at_ + kDate, " T") : at_;
        std::size_t end = past(hour, kTypedDigits);
        if (dated && end == hour) return upTo(at_ + kDate, MentionRole::at, 0, std::string(text_.substr(at_, kDate)));
        double hours = figure(hour, end), minutes = 0;
        const std::size_t bare = end;
        if (const std::size_t mark = behind(end, ":|点钟|点"); mark > 0) {
            const std::size_t first = past(mark, " "), last = past(first, kTypedDigits);
            const std::size_t unit = text_[mark - 1] == ':' ? (last == first + 2 ? last : 0) : behind(last, "分");
            if (unit == 0 && text_[mark - 1] == ':') return std::nullopt;
            if (unit > 0) minutes = figure(first, last);
            end = unit > 0 ? unit : mark;
        }
        if (behind(end, "pm|p.m.") > 0 || endsInPhrase(head(), "下午|晚上")) hours += hours < 12 ? 12 : 0;
        if (behind(end, "am|a.m.") > 0 && hours == 12) hours = 0;
        end = std::max(end, behind(end, "am|pm|a.m.|p.m.|o'clock"));
        if (end == bare || hours < 0 || hours > 23 || minutes < 0 || minutes > 59) return std::nullopt;
        const double second = hours * 3600 + minutes * 60;
        return upTo(end, MentionRole::at, second,
                    (dated ? std::string(text_.substr(at_, kDate)) + ' ' : weekdayBefore()) + formatTimeOfDay(second));
    }

    [[nodiscard]] Found number() const {
        const std::size_t end = endOfFigure(at_);
        if (end == at_) return std::nullopt;
        if (Found time = span()) return time;
        if (Found time = clock()) return time;
        const double value = figure(at_, end);
        if (const std::size_t sign = behind(end, "%|percent|per cent")) return upTo(sign, MentionRole::share, value / 100);
        if (const std::size_t word = behind(end, "/|in|of"); word > 0 && value == 1 && isDigitAt(past(word, " "))) {
            const std::size_t first = past(word, " "), last = endOfFigure(first);
            if (text_[word - 1] == '/') return upTo(last, MentionRole::factor, figure(first, last));
            return upTo(last, MentionRole::share, 1 / figure(first, last));
        }
        if (behind(end, "times slow*|times as|times long*") > 0) return upTo(behind(end, "times"), MentionRole::factor, value);
        if (const std::size_t sign = behind(end, "x|×|倍")) return upTo(sign, MentionRole::factor, value);
        const std::optional<MentionRole> role = roleOfBareNumber(end);
        return role && endOfToken(end, {}) == end ? Found(upTo(end, *role, value)) : std::nullopt;
    }

    [[nodiscard]] std::optional<MentionRole> roleOfBareNumber(std::size_t end) const {
        if (behind(end, "at a time|at once|nodes at a time|nodes at once|个一批|台一批") > 0 ||
            endsInPhrase(head(), "batches of|每次|每批|每次重启|一次重启"))
            return MentionRole::batch;
        if (behind(end, "times|attempt*|tries|retries|message*|次|条") > 0) return MentionRole::count;
        if (behind(end, "nodes|machines|servers|racks|regions|disks|个|台|块") > 0) return MentionRole::several;
        if (endsInPhrase(head(), "chance|chance of|probability|probability of|概率|概率为")) return MentionRole::share;
        if (endsInPhrase(head(), "×|factor|factor of")) return MentionRole::factor;
        if (!found_.empty() && found_.back().role == MentionRole::distribution) return MentionRole::shape;
        return std::nullopt;
    }

    // A node may go on as a disk, "n2/ssd", or a range, "n2..n5". A node called "a" is not the one in "a node fails".
    [[nodiscard]] Found name() const {
        for (const KnownName& known : names_) {
            if (!text_.substr(at_).starts_with(known.typed)) continue;
            const std::size_t end = at_ + known.typed.size();
            const std::string_view rest = text_.substr(end);
            if (known.typed == "a" && behind(end, kCountedThings) > 0) continue;
            if (known.role == MentionRole::node && (rest.starts_with('/') || rest.starts_with("..")) &&
                endOfToken(end, "/") > end + 1) {
                const std::size_t last = endOfToken(end, "/");
                return upTo(last, rest[0] == '/' ? known.role : MentionRole::nodes, 0,
                            known.meaning + std::string(rest.substr(0, last - end)));
            }
            if (endOfToken(end, {}) == end || !isInTypedName(known.typed.back())) return upTo(end, known.role, 0, known.meaning);
        }
        return std::nullopt;
    }

    [[nodiscard]] Found distribution() const {
        constexpr std::pair<const char*, const char*> kNames[]{{"weibull", "weibull|韦布尔|威布尔|韦伯"},
                                                               {"lognormal", "lognormal*|log-normal*|log normal*|对数正态"},
                                                               {"exponential", "exponential*|指数"},
                                                               {"pareto", "pareto|帕累托"},
                                                               {"fixed", "exactly|恰好|正好"}};
        for (const auto& [name, phrases] : kNames)
            if (const std::size_t length = phraseAt(text_, at_, phrases))
                return upTo(at_ + length, MentionRole::distribution, 0, name);
        if (phraseAt(text_, at_, "fixed") > 0 && behind(at_ + 5, "after|in|at|within") == 0)  // not "fixed after 1 h"
            return upTo(at_ + 5, MentionRole::distribution, 0, "fixed");
        return std::nullopt;
    }

    // A task or a kind whose name could be a word counts only beside the word "task".
    [[nodiscard]] Found task() const {
        const std::size_t end = endOfToken(at_, "*/");
        const std::string token(text_.substr(at_, end - at_));
        const TaskGraph* graph = scenario_.graph.get();
        if (token.empty() || token == "*" || graph == nullptr) return std::nullopt;
        const bool announced = endsInPhrase(head(), "task|tasks|attempts of|任务") || behind(end, "tasks|任务") > 0;
        if (!announced && token.find_first_of("0123456789_/*") == token.npos) return std::nullopt;
        bool known = token.find('*') != token.npos || graph->find(token).has_value();
        for (KindId kind(0); !known && kind.index() < graph->kindCount(); ++kind.value) known = graph->kindName(kind) == token;
        return known ? Found(upTo(end, MentionRole::task, 0, token)) : std::nullopt;
    }

    [[nodiscard]] Found title() const {
        const std::size_t end = endOfToken(at_, {});
        if (end == at_ || !endsInPhrase(head(), "called|named|domain|名为|故障域") || !saysPhrase(head(), kSharingWords))
            return std::nullopt;
        if (phraseAt(text_, at_, "called|named") > 0) return std::nullopt;
        return upTo(end, MentionRole::title, 0, std::string(text_.substr(at_, end - at_)));
    }

    [[nodiscard]] Found file() const {
        const std::size_t end = endOfToken(at_, "/");
        const std::string token(text_.substr(at_, end - at_));
        return token.ends_with(".csv") || token.ends_with(".tsv") ? Found(upTo(end, MentionRole::file, 0, token)) : std::nullopt;
    }

    std::string_view text_;
    const Scenario& scenario_;
    std::vector<KnownName> names_;  // that occur in the text, the longest first
    std::vector<FailureMention> found_;
    std::size_t at_ = 0;
};

// In "n1 crashes at 5 s and restarts at 9 s" a restart is the repair; where nothing `breaks`, it is the failure.
MentionRole roleOfTime(const FailureMention& time, bool breaks) {
    const std::string &before = time.before, &after = time.after;
    const bool isSpan = time.meaning.empty();
    if (isSpan && endsInPhrase(before, "every|each|mttf|mtbf|mttf of|mtbf of|mttf is|mtbf is|每|每隔|间隔时间|间隔时间为"))
        return MentionRole::every;
    if (endsInPhrase(before, "up to|jitter|jitter of|抖动|至多") || beginsInPhrase(after, "jitter|of jitter"))
        return MentionRole::jitter;
    if (endsInPhrase(before, "delay|delayed|delay of|延迟") || (isSpan && endsInPhrase(before, "by")) ||
        beginsInPhrase(after, "late|delay"))
        return MentionRole::delay;
    if (endsInPhrase(before, "notice|notice of|提前") || beginsInPhrase(after, "notice|of notice|warning"))
        return MentionRole::notice;
    if (endsInPhrase(before, "gap|gap of|间隔") || beginsInPhrase(after, "apart|between|gap")) return MentionRole::gap;
    const bool repair = saysPhrase(before,
                                   "back|repair*|recover*|heal*|return*|replace*|restored|fixed|mttr|修复需|恢复需|修复时间|"
                                   "恢复时间|修复用时|恢复用时") ||
                        (breaks && saysPhrase(before, "restart*|reboot*"));
    if (!repair && (endsInPhrase(before, "within") || beginsInPhrase(after, "内|之内"))) return MentionRole::within;
    if (endsInPhrase(before, "until|till|to|到|至") ||
        (repair && endsInPhrase(before, "at") && !endsInPhrase(before, "taken back at")) ||
        beginsInPhrase(after, "时恢复|时修复") || (!isSpan && beginsInPhrase(after, "恢复|修复")))
        return MentionRole::until;
    if (!isSpan || endsInPhrase(before, "at|from")) return MentionRole::at;
    const bool length =
        endsInPhrase(before, "for|lasts|lasting|takes|taking|持续|宕机|停机|中断|暂停|停顿|卡住|耗时|用时") ||
        beginsInPhrase(after, "to repair|to replace|each|恢复|修复|修好|后恢复|后修复|后修好|后更换|后归还|之后恢复|以后恢复") ||
        (breaks && beginsInPhrase(after, "重启|后重启"));
    return repair || length ? MentionRole::length : MentionRole::at;
}

MentionRole roleOfShare(const FailureMention& share) {
    constexpr std::string_view kTwice = "twice|duplicat*|重复|两遍";
    if (endsInPhrase(share.before, "lose|drop|loss|loss of|丢失|丢包|丢包率")) return MentionRole::share;
    const std::size_t twice = findPhrase(share.after, kTwice), lost = findPhrase(share.after, "lost|loss|drop*|丢");
    const bool duplicate = twice < lost || (lost == std::string::npos && saysPhrase(share.before, kTwice));
    return duplicate ? MentionRole::duplicate : MentionRole::share;
}

}  // namespace

MentionedFailure findMentions(std::string_view typed, const Scenario& scenario) {
    MentionedFailure found{{}, withFigures(typed)};
    found.mentions = MentionScanner(found.words, scenario).scan();
    for (const FailureMention& mention : found.mentions)
        found.words.replace(mention.begin, mention.text.size(), mention.text.size(), ' ');
    std::size_t end = 0;
    for (std::size_t i = 0; i < found.mentions.size(); ++i) {
        FailureMention& mention = found.mentions[i];
        mention.before = found.words.substr(end, mention.begin - end);
        if (i > 0 && found.mentions[i - 1].role == MentionRole::distribution)  // "back after exactly 1 h"
            mention.before = found.mentions[i - 1].before + mention.before;
        end = mention.begin + mention.text.size();
        mention.after =
            found.words.substr(end, i + 1 < found.mentions.size() ? found.mentions[i + 1].begin - end : std::string::npos);
        const bool breaks = saysPhrase(std::string_view(found.words).substr(0, mention.begin), kBreakingWords);
        if (mention.role == MentionRole::at) mention.role = roleOfTime(mention, breaks);
        if (mention.role == MentionRole::share) mention.role = roleOfShare(mention);
    }
    return found;
}

}  // namespace loom
