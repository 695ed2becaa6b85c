#include "core/features/programs/exercise/script_reader.h"

#include <cmath>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/features/sentences/typed_failure.h"
#include "core/features/sentences/typed_phrases.h"
#include "core/io/text/lines.h"
#include "core/io/text/text_escape.h"

namespace loom {
namespace {

using SentenceDoes = ExerciseSentence::Does;

constexpr Time kStepTime = Time::fromNanoseconds(1'000'000'000);
constexpr std::size_t kMaxScriptSteps = 200;
constexpr ExerciseSentence kCommonSentences[]{
    {"{at} receives|gets {message} [from {from}] [as {event}]", SentenceDoes::arrival},
    {"{message} [from {from}] [to {at}] arrives|arrive [now|last]", SentenceDoes::arrival},
    {"{at} times out", SentenceDoes::timeout},
    {"{at} crashes|fails", SentenceDoes::crash},
    {"{at} is down", SentenceDoes::crash},
    {"{at} restarts|recovers", SentenceDoes::restart},
    {"network|partition heals", SentenceDoes::heal}};

std::string slotText(const PatternSlots& slots, const char* name) {
    return slots.contains(name) ? joinTexts(slots.at(name), " ") : "";
}

// The one that says more; none if they contradict each other.
std::optional<std::string> narrowerOf(const std::string& first, const std::string& second) {
    if (first == "*" || first.empty() || second.starts_with(first + '(') || first.ends_with('(' + second + ')')) return second;
    if (second == "*" || second.empty() || sameWord(first, second) || first.starts_with(second + '(')) return first;
    return std::nullopt;
}

// The JSON of a clock with so many entries; one entry is a plain number.
Result<std::string> clockOf(const std::string& written, std::size_t entries) {
    constexpr std::uint64_t kMaxClock = 1'000'000'000;
    const bool hasBrackets =
        written.size() > 2 && std::string_view("[(").contains(written.front()) && std::string_view("])").contains(written.back());
    std::vector<std::string> numbers;
    for (const std::string& word : wordsOfLine(hasBrackets ? written.substr(1, written.size() - 2) : written)) {
        const std::optional<std::uint64_t> number = wholeNumber(word);
        numbers.push_back(number && *number <= kMaxClock ? std::to_string(*number) : "");
    }
    if (numbers.size() != entries || ranges::count(numbers, "") > 0)
        return failure("'%1' is no clock; write %select{a whole number|%3 whole numbers in brackets}2 from 0 to %4",
                       {written, entries > 1, entries, kMaxClock});
    return entries > 1 ? '[' + joinTexts(numbers, ",") + ']' : numbers.front();
}

}  // namespace

std::vector<ScriptReader::Said> ScriptReader::sentencesOf(LineWords words) const {
    std::vector<Said> all;
    while (!words.empty()) {
        if (sameWord(words.front(), "then") || sameWord(words.front(), "and")) {
            words.erase(words.begin());
            continue;
        }
        // "B receives 10 and starts the snapshot" keeps its subject.
        if (!all.empty() && all.back().slots.contains("at") && ranges::count(made_.processes, words.front()) == 0)
            words.insert(words.begin(), all.back().slots["at"].front());
        const std::size_t count = all.size();
        for (const std::span<const ExerciseSentence> sentences :
             {std::span(made_.kind->sentences), std::span<const ExerciseSentence>(kCommonSentences)})
            for (const ExerciseSentence& sentence : sentences)
                if (auto match = all.size() == count ? matchPattern(sentence.pattern, words, made_.processes) : std::nullopt) {
                    all.push_back({&sentence, std::move(match->slots)});
                    words.erase(words.begin(), words.begin() + static_cast<std::ptrdiff_t>(match->length));
                }
        if (all.size() == count) return {};
    }
    return all;
}

Error ScriptReader::notUnderstood(const LineWords& words) const {
    // A line that would be understood if one of its words were a process has a wrong name.
    for (std::size_t i = 0; i < words.size() && words.size() < 40; ++i) {
        LineWords other = words;
        other[i] = made_.processes.front();
        if (other != words && !sentencesOf(other).empty())
            return failure("no process is called '%1'; there are %2", {words[i], joinTexts(made_.processes, ", ")});
    }
    std::vector<std::string> examples;
    for (const ExerciseSentence& sentence : made_.kind->sentences)
        if (*sentence.example != 0) examples.push_back("'" + std::string(sentence.example) + "'");
    return failure(
        "this is not understood. Write it like %1. A message 'is lost', 'is late' or 'arrives', and a process "
        "%select{|'times out', }2'crashes' or 'restarts'",
        {joinTexts(examples, ", "), made_.kind->hasTimeouts});
}

std::string ScriptReader::processIn(const PatternSlots& slots, const char* slot) const {
    return slots.contains(slot) ? program().name + '.' + slots.at(slot).front() : "*";
}

ExerciseStep& ScriptReader::addStep(ExerciseStep::Kind kind, bool takesTime) {
    if (takesTime) now_ = now_ + kStepTime;
    return made_.steps.emplace_back(ExerciseStep{kind, line_, now_});
}

Status ScriptReader::useOnce(const std::string& what, const std::string& value) {
    if (value.empty() || used_.insert(what + ' ' + value).second) return Done{};
    return what == "ballot" ? failure("the ballot %1 is used already, and no two proposals may share one", {value})
                            : failure("'%1' occurs in an earlier line, and may occur only once", {value});
}

Status ScriptReader::read(std::string_view line, int number) {
    line_ = number;
    if (made_.steps.size() >= kMaxScriptSteps) return failure("an exercise has at most %1 steps", {kMaxScriptSteps});
    const LineWords words = wordsOfLine(line);
    const std::vector<Said> sentences = sentencesOf(words);
    if (sentences.empty()) return readFailure(words, line);
    for (const Said& said : sentences) {
        if (Status unique = useOnce("name", slotText(said.slots, "event")); !unique) return unique;
        if (Status applied = apply(said); !applied) return applied;
        if (said.slots.contains("event")) made_.steps.back().name = slotText(said.slots, "event");
    }
    return Done{};
}

Status ScriptReader::apply(const Said& said) {
    switch (said.sentence->does) {
        case SentenceDoes::parameter:
            return setParameter(said);
        case SentenceDoes::arrival:
            return addArrival(said.slots);
        case SentenceDoes::crash:
        case SentenceDoes::restart:
            return changeLife(slotText(said.slots, "at"), said.sentence->does == SentenceDoes::restart);
        case SentenceDoes::heal: {
            std::vector<Partition>& partitions = made_.file.failures.partitions;
            if (ranges::none_of(partitions, [](const Partition& each) { return each.duration.isNever(); }))
                return failure("the network is not partitioned");
            addStep(ExerciseStep::Kind::other, true);
            for (Partition& each : partitions) each.duration = std::min(each.duration, now_ - each.at);
            return Done{};
        }
        default:
            return addInput(said);
    }
}

Result<std::string> ScriptReader::bodyOf(const Said& said) {
    const std::string type = said.sentence->type;
    if (said.slots.contains("rest")) {
        LineWords words = said.slots.at("rest");
        std::erase(words, "in");
        return type + (type.empty() ? "" : " ") + joinTexts(words, " ");
    }
    std::string body = R"({"type":)" + jsonText(type) + (said.sentence->does == SentenceDoes::once ? R"(,"txn":1)" : "");
    for (const auto& [slot, words] : said.slots) {
        if (slot == "at" || slot == "event") continue;
        if (slot == "clock" || slot == "vector") {
            Result<std::string> clock = clockOf(words.front(), slot == "vector" ? made_.listed : 1);
            if (!clock) return clock;
            body += R"(,"clock":)" + *clock;
            continue;
        }
        const std::optional<double> number = finiteNumber(words.front());
        const bool isNumber = slot == "ballot" || slot == "amount" || slot == "key";
        if (isNumber && (!number || *number < 0 || *number > 1e12 || (slot == "ballot" && *number == 0)))
            return failure("'%1' is not a number %select{from 0 on|above 0}2", {words.front(), slot == "ballot"});
        if (const std::size_t point = words.front().find('.');
            slot == "ballot" && point != std::string::npos && point + 2 < words.front().size())
            return failure("a ballot such as 3.1 has one digit behind its point");
        const std::string value = isNumber ? formatNumber(*number, 15) : words.front();
        if (slot == "name" || (slot == "ballot" && said.sentence->does == SentenceDoes::input))
            if (const Status unique = useOnce(slot, value); !unique) return unique.error();
        if (slot == "to" && std::set(words.begin(), words.end()).size() < words.size())
            return failure("a process is named twice");
        if (slot == "to" && !made_.kind->hasProposers && ranges::count(words, slotText(said.slots, "at")) > 0)
            return failure("a process sends only to others");
        body += ",\"" + slot + "\":" +
                (slot == "to" ? '[' + joinTexts(words, ",", jsonText) + ']'
                 : isNumber   ? value
                              : jsonText(value));
    }
    return body + '}';
}

// Raft takes a server's log and its term in one input, so the later of two such lines takes over the earlier one's input.
Result<std::string> ScriptReader::startingStateOf(const Said& said) {
    if (now_ > Time::zero()) return failure("the starting state must stand before the first step");
    const std::string own = slotText(said.slots, "at");
    Error repeated = failure("an earlier line already gives %1 this part of its starting state", {own});
    if (!useOnce(said.sentence->pattern, own)) return repeated;
    Result<std::string> word = bodyOf(said);
    const auto earlier = ranges::find(program().inputs, processIn(said.slots, "at"), &ProgramInput::to);
    if (!word || !said.slots.contains("rest") || earlier == program().inputs.end()) return word;
    const auto [log, term] = word->starts_with("log term ") ? std::pair(earlier->word, *word) : std::pair(*word, earlier->word);
    if (saysPhrase(log, "term")) return repeated;
    program().inputs.erase(earlier);
    return log + term.substr(term.find(' '));
}

Status ScriptReader::addInput(const Said& said) {
    const SentenceDoes does = said.sentence->does;
    const bool isTimeout = does == SentenceDoes::timeout;
    const std::string own = slotText(said.slots, "at");
    if (isTimeout && !made_.kind->hasTimeouts) return failure("this algorithm has no timeouts here");
    if (does == SentenceDoes::once && !useOnce("once", said.sentence->type)) return failure("an exercise has one transaction");
    const Result<std::string> word = isTimeout                     ? std::string(kTimeoutInput)
                                     : does == SentenceDoes::start ? startingStateOf(said)
                                                                   : bodyOf(said);
    if (!word) return word.error();
    if (ranges::any_of(made_.file.failures.crashes,
                       [&](const NodeCrash& each) { return each.node == own && each.repair.isNever(); }))
        return failure("%1 is down", {own});
    const Program& code = *names_->population->programs.front().program;
    if (!isTimeout && code.ask != nullptr)
        if (const auto known = code.ask(*word); !known) return failure(known.error().cause);
    ExerciseStep& step =
        addStep(isTimeout ? ExerciseStep::Kind::timeout : ExerciseStep::Kind::input, does != SentenceDoes::start);
    step.process = ProcessId(static_cast<std::size_t>(ranges::find(made_.processes, own) - made_.processes.begin()));
    program().inputs.push_back({now_, processIn(said.slots, "at"), *word});
    return Done{};
}

// The one parameter of several words lists pairs of processes.
Status ScriptReader::setParameter(const Said& said) {
    if (now_ > Time::zero()) return failure("the starting state must stand before the first step");
    if (!useOnce("parameter", said.sentence->type)) return failure("an earlier line says that already");
    LineWords words = said.slots.begin()->second;
    std::erase(words, "and");
    for (std::string& pair : words) {
        if (!said.slots.contains("rest")) break;
        for (const auto& [written, sign] :
             {std::pair<std::string_view, const char*>("<->", "-"), {"->", ">"}, {"→", ">"}, {"–", "-"}})
            if (const std::size_t at = pair.find(written); at != std::string::npos) pair.replace(at, written.size(), sign);
        const std::size_t sign = pair.find_first_of("->");
        if (sign == std::string::npos || ranges::count(made_.processes, pair.substr(0, sign)) == 0 ||
            ranges::count(made_.processes, pair.substr(sign + 1)) == 0)
            return failure("'%1' is no channel between two of the processes, such as A-B or A->B", {pair});
    }
    Spec run = program().run;
    run.set(said.sentence->type, joinTexts(words, "+"));
    if (const Result<Params> checked = checkParams(run, names_->population->programs.front().program->entry); !checked)
        return failure(checked.error().cause);
    program().run = run;
    return Done{};
}

// The messages that were said to be late come first. Without any, the first one that fits is held from its sending on.
Status ScriptReader::addArrival(const PatternSlots& slots) {
    LineWords words = slots.at("message");
    const bool isOfLate = sameWord(words.front(), "late") || sameWord(words.front(), "delayed");
    if (isOfLate) words.erase(words.begin());
    ranges::erase_if(words, [](const std::string& word) { return sameWord(word, "message") || sameWord(word, "messages"); });
    ExerciseStep& step = addStep(ExerciseStep::Kind::arrival, true);
    step.messages = {.from = processIn(slots, "from"),
                     .to = processIn(slots, "at"),
                     .duration = now_,
                     .most = 1,
                     .inOrder = made_.kind->isFifo,
                     .type = joinTexts(words, " "),
                     .heldUntil = now_};
    const std::size_t count = arrivals_.size();
    for (const MessageFault& late : late_) {
        const auto from = narrowerOf(late.from, step.messages.from), to = narrowerOf(late.to, step.messages.to),
                   type = narrowerOf(late.type, step.messages.type);
        if (!from || !to || !type) continue;
        MessageFault& rule = arrivals_.emplace_back(late);
        std::tie(rule.from, rule.to, rule.type, rule.heldUntil) = std::tuple(*from, *to, *type, now_);
    }
    if (arrivals_.size() == count && isOfLate) return failure("no earlier line says that such a message is late");
    if (arrivals_.size() == count) arrivals_.push_back(step.messages);
    return Done{};
}

Status ScriptReader::changeLife(const std::string& node, bool comesUp) {
    std::vector<NodeCrash>& crashes = made_.file.failures.crashes;
    const auto open = ranges::find_if(crashes, [&](const NodeCrash& each) { return each.node == node && each.repair.isNever(); });
    if ((open != crashes.end()) != comesUp)
        return failure(Message(comesUp ? Text("%1 is not down") : Text("%1 is down"), {node}));
    addStep(ExerciseStep::Kind::other, true);
    if (comesUp)
        open->repair = now_ - open->at;
    else
        crashes.push_back({node, now_});
    return Done{};
}

// The sentences of --fail, whose times the place of the line gives.
Status ScriptReader::readFailure(const LineWords& words, std::string_view line) {
    const bool isLate = !words.empty() && (sameWord(words.back(), "late") || sameWord(words.back(), "delayed"));
    const bool isOfMessages = isLate || saysPhrase(line, "lost|twice|dropped|duplicated");
    if (!isOfMessages && !saysPhrase(line, "partition*|cut off|isolated|split*") && line.find('|') == std::string::npos)
        return notUnderstood(words);
    LineWords said = words;
    if (sameWord(said.front(), "then")) said.erase(said.begin());
    // A line with several receivers stands for one line for each.
    const auto first = ranges::find(said, "to") + (ranges::count(said, "to") > 0 ? 1 : 0);
    const auto last = std::find_if(
        first, said.end(), [&](const std::string& word) { return word != "and" && ranges::count(made_.processes, word) == 0; });
    for (auto receiver = first; isOfMessages && last - first > 1 && receiver != last; ++receiver) {
        LineWords one(said.begin(), first);
        one.push_back(*receiver);
        one.insert(one.end(), last, said.end());
        if (Status read = *receiver == "and" ? Done{} : readFailure(one, line); !read || receiver + 1 == last) return read;
    }
    // The name of a message may be one of its values, which only the run can confirm.
    const auto name = std::find_if(said.begin(), said.end(), [](const std::string& word) {
        return saysPhrase(word, "from|to|is|are|arrives|arrive|message|messages");
    });
    const bool isNamed = isOfMessages && !saysPhrase(said.front(), "all|every") && line.find('%') == std::string::npos &&
                         (!finiteNumber(said.front()) || *made_.kind->plainType != 0);
    const std::string type = isNamed ? joinTexts(LineWords(said.begin(), name), " ") : "";
    if (isNamed) said.insert(said.erase(said.begin(), name), "all messages");
    if (isLate) said.back() = "1 s late";
    const std::string seconds = std::to_string(std::lround((now_ + kStepTime).seconds()));
    const Result<TypedFailure> typed =
        readFailureSentence(joinTexts(said, " ") + (isOfMessages ? "" : " at " + seconds + " s"), *names_);
    if (!typed) return typed.error();
    if (!isOfMessages) {
        if (typed->added.partitions.size() != 1 || !typed->added.partitions.front().duration.isNever())
            return notUnderstood(words);
        addStep(ExerciseStep::Kind::other, true);
        made_.file.failures.partitions.push_back(typed->added.partitions.front());
        return Done{};
    }
    if (typed->added.messages.size() != 1) return notUnderstood(words);
    MessageFault fault = typed->added.messages.front();
    if (isNamed) fault.type = type;
    if (fault.at > Time::zero() || !fault.duration.isNever() || fault.jitter > 0 ||
        fault.loss + fault.duplicate + fault.delay != 1)
        return failure("an exercise has no times and no chances; say that a message is lost, is late or arrives twice");
    if (fault.loss > 0 && made_.kind->isFifo)
        return failure("the algorithm assumes that no process crashes and no message is lost");
    std::tie(fault.at, fault.duration) = std::pair(now_, now_ > Time::zero() ? kStepTime : Time::never());
    std::tie(fault.delay, fault.inOrder) = std::pair(0, isLate && made_.kind->isFifo);
    addStep(ExerciseStep::Kind::fault, false).messages = fault;
    (isLate ? late_ : made_.file.failures.messages).push_back(fault);
    return Done{};
}

void ScriptReader::finish() {
    if (made_.kind->assume != nullptr) made_.kind->assume(made_);
    made_.file.until = now_ + kStepTime;
    for (MessageFault& fault : late_) fault.heldUntil = made_.file.until + kStepTime;
    for (const std::vector<MessageFault>* rules : {&arrivals_, &late_})
        made_.file.failures.messages.insert(made_.file.failures.messages.end(), rules->begin(), rules->end());
}

}  // namespace loom
