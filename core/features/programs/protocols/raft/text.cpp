#include "core/features/programs/protocols/raft/text.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>

#include "core/features/programs/protocols/raft/log.h"
#include "core/features/programs/protocols/raft/membership.h"
#include "core/features/programs/protocols/raft/words.h"
#include "core/model/process/program.h"

namespace loom::raft {

namespace {

constexpr std::array<const char*, 4> kChangeWords{"", "add", "learner", "remove"};
constexpr std::size_t kMaxEntriesShown = 3;

std::string letterOf(std::uint32_t command) {
    return std::string(1, static_cast<char>('a' + std::min(registerOf(command), kRegisters - 1)));
}

std::string changeText(std::uint32_t command) {
    if (leavesJoint(command)) return "leave joint consensus";
    std::string text;
    for (std::uint32_t i = 0; i < kMaxMemberChanges; ++i) {
        if (changeOf(command, i) == Change::none) continue;
        text += (text.empty() ? "" : ", ") + std::string(kChangeWords[static_cast<std::size_t>(changeOf(command, i))]) + " n" +
                std::to_string(memberOf(command, i));
    }
    return text;
}

std::vector<std::string> wordsOf(const std::string& text) {
    std::vector<std::string> words(1);
    for (const char c : text) {
        if (std::isspace(static_cast<unsigned char>(c)) == 0)
            words.back() += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
        else if (!words.back().empty())
            words.emplace_back();
    }
    if (words.back().empty()) words.pop_back();
    return words;
}

// A whole number up to `most`, and nothing else.
bool readNumber(std::string_view text, std::uint32_t most, std::uint32_t& number) {
    const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), number);
    return fault == std::errc() && end == text.data() + text.size() && number <= most;
}

Result<std::uint32_t> readChange(const std::string& text) {
    const std::vector<std::string> words = wordsOf(text);
    std::uint32_t member = 0;
    const auto verb = words.empty() ? kChangeWords.end() : std::find(kChangeWords.begin() + 1, kChangeWords.end(), words[0]);
    if (verb == kChangeWords.end() || words.size() != 2)
        return failure("expected x=7, x, 7, or add, learner or remove and a server as n5, not '%1'", {text});
    const std::string_view name = words[1];
    if (!readNumber(name.substr(name[0] == 'n' ? 1 : 0), kMaxMembers - 1, member))
        return failure("expected a server's number from 0 to %1, as n5, not '%2'", {kMaxMembers - 1, words[1]});
    return static_cast<std::uint32_t>(verb - kChangeWords.begin()) << 6 | member;
}

Result<std::vector<std::uint64_t>> readChanges(const std::string& text) {
    std::uint32_t changes = 0, count = 0;
    for (std::size_t begin = 0; begin <= text.size(); ++count) {
        const std::size_t comma = std::min(text.find(',', begin), text.size());
        if (count == kMaxMemberChanges) return failure("at most %1 changes at once", {kMaxMemberChanges});
        const Result<std::uint32_t> change = readChange(text.substr(begin, comma - begin));
        if (!change) return change.error();
        changes |= *change << 8 * count;
        begin = comma + 1;
    }
    const CommandKind kind = count == 1 ? CommandKind::change : CommandKind::jointChange;
    return std::vector<std::uint64_t>{static_cast<std::uint32_t>(kind) << 29 | changes};
}

// Reads "log 1 1 2" and "log 1 1 2 term 3".
Result<std::vector<std::uint64_t>> readGivenLog(const std::vector<std::string>& words) {
    std::vector<std::uint64_t> input{kGivenLog};
    for (std::size_t i = 1; i < words.size(); ++i) {
        const bool isOwnTerm = words[i] == "term" && i + 2 == words.size();
        std::uint32_t term = 0;
        if (!readNumber(words[i += isOwnTerm ? 1 : 0], kMaxValue, term) || term == 0)
            return failure("expected a term from 1 on, not '%1'", {words[i]});
        if ((kGivenLog | term) < input.front())
            return failure("the terms of a log never fall, and the server's own term is at least the last of them");
        input.front() = kGivenLog | term;
        if (!isOwnTerm) input.push_back(term);
    }
    return input;
}

std::string number(std::uint64_t value) { return std::to_string(value); }

std::string entriesText(Words words) {
    const std::size_t count = words.size() / kEntryWords;
    if (count == 0) return "nothing new";
    std::string text;
    for (std::size_t i = 0; i < std::min(count, kMaxEntriesShown); ++i)
        text += (i == 0 ? "" : ", ") + commandText(Entry::from(words[i * kEntryWords], 0).command);
    return count > kMaxEntriesShown ? text + " and " + number(count - kMaxEntriesShown) + " more" : text;
}

std::string answerText(Words words) {
    const auto command = static_cast<std::uint32_t>(words[0]);
    if (words[3] == refused) return "not a command";
    if (words[3] == notLeader) return words[5] == 0 ? "no leader known" : "ask n" + number(words[5] - 1);
    return kindOf(command) == CommandKind::read ? letterOf(command) + " is " + number(words[4]) : commandText(command) + " done";
}

}  // namespace

std::string commandText(std::uint32_t command) {
    switch (kindOf(command)) {
        case CommandKind::noOp:
            return valueOf(command) == 0 ? "no-op" : "term-" + std::to_string(valueOf(command)) + " entry";
        case CommandKind::write:
            return letterOf(command) + "=" + number(valueOf(command));
        case CommandKind::read:
            return "read " + letterOf(command);
        case CommandKind::change:
        case CommandKind::jointChange:
            return changeText(command);
    }
    return number(command);
}

Result<std::vector<std::uint64_t>> readInput(const std::string& text) {
    if (text.starts_with("log ")) return readGivenLog(wordsOf(text));
    std::string word;
    for (const std::string& each : wordsOf(text)) word += each;
    if (word.size() == 5 && word.starts_with("read")) word.erase(0, 4);
    std::uint32_t value = 0;
    if (readNumber(word, kMaxValue, value)) return std::vector<std::uint64_t>{writeCommand(kPlainRegister, value)};
    const bool letter = !word.empty() && word[0] >= 'a' && word[0] <= 'z';
    const auto which = static_cast<std::uint32_t>(letter ? word[0] - 'a' : 0);
    if (letter && word.size() == 1) return std::vector<std::uint64_t>{readCommand(which)};
    if (word.find('=') != std::string::npos || (!word.empty() && std::isdigit(static_cast<unsigned char>(word[0])) != 0)) {
        if (letter && word.size() > 2 && word[1] == '=' && readNumber(std::string_view(word).substr(2), kMaxValue, value))
            return std::vector<std::uint64_t>{writeCommand(which, value)};
        return failure("expected a register from a to z and a whole number up to %1, as x=7, not '%2'",
                       {number(kMaxValue), text});
    }
    return readChanges(text);
}

std::string messageText(std::uint16_t kind, Words words) {
    // The minimum number of words in a message, by MessageKind.
    constexpr std::array<std::size_t, 11> kFewest{4, 2, 3, 2, 3, 2, 3, 2, 8, 3, 6};
    if (kind == kInput && !words.empty() && words[0] >= kGivenLog) return "a log of " + number(words.size() - 1) + " entries";
    if (kind == kInput) return words.empty() ? "" : commandText(static_cast<std::uint32_t>(words[0]));
    if (kind >= kFewest.size() || words.size() < kFewest[kind]) return "";
    std::string term = "term " + number(words[0]);
    switch (static_cast<MessageKind>(kind)) {
        case append:
            return term + ", after " + number(words[1]) + ": " + entriesText(words.subspan(4)) + "; committed " +
                   number(words[3]);
        case appended:
            return words.size() < 5 ? term + ", has all up to " + number(words[1])
                                    : term + ", lacks " + number(words[1]) + ", try " + number(words[3]);
        case requestVote:
        case preVote:
            return term + ", log ends at " + number(words[1]) + " of term " + number(words[2]);
        case voted:
        case preVoted:
            return term + (words[1] == 0 ? ", yes" : ", no");
        case heartbeat:
            return term + ", committed " + number(words[1]);
        case heartbeatSeen:
            return term;
        case snapshot:
            return term + ", all up to " + number(words[1]);
        case request:
            return commandText(static_cast<std::uint32_t>(words[0]));
        case answer:
            return answerText(words);
    }
    return "";
}

}  // namespace loom::raft
