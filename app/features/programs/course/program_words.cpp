#include "app/features/programs/course/program_words.h"

#include <cassert>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/features/programs/protocols/drawn/drawn_values.h"

namespace loom::picture {

namespace {

// The roles, message types and variables of resources/protocols and of the clients.
// clang-format off
constexpr Text kProtocolWords[]{
    Text("abort", "protocol"), Text("accept", "protocol"), Text("accepted", "protocol"), Text("acquire", "protocol"),
    Text("add", "protocol"), Text("answered", "protocol"), Text("append", "protocol"), Text("attack", "protocol"),
    Text("attacker", "protocol"), Text("awaited markers", "protocol"), Text("backup", "protocol"), Text("balance", "protocol"),
    Text("block", "protocol"), Text("broadcast", "protocol"), Text("caller", "protocol"), Text("calls", "protocol"),
    Text("candidate", "protocol"), Text("cas", "protocol"), Text("chain", "protocol"), Text("clock", "protocol"),
    Text("commit", "protocol"), Text("counter", "protocol"), Text("data", "protocol"), Text("decide", "protocol"),
    Text("decided", "protocol"), Text("decision", "protocol"), Text("deferred", "protocol"), Text("delivered", "protocol"),
    Text("delivery", "protocol"), Text("echo", "protocol"), Text("elected", "protocol"), Text("elements", "protocol"),
    Text("error", "protocol"), Text("executed calls", "protocol"), Text("follower", "protocol"), Text("generate", "protocol"),
    Text("get", "protocol"), Text("handover", "protocol"), Text("hash values", "protocol"), Text("heartbeat", "protocol"),
    Text("height", "protocol"), Text("holding", "protocol"), Text("honest", "protocol"), Text("idle", "protocol"),
    Text("in doubt", "protocol"), Text("in_doubt", "protocol"), Text("increment", "protocol"), Text("init", "protocol"),
    Text("inquire", "protocol"), Text("joining", "protocol"), Text("keys", "protocol"), Text("last", "protocol"),
    Text("lead", "protocol"), Text("leader", "protocol"), Text("marker", "protocol"), Text("member", "protocol"),
    Text("merge", "protocol"), Text("mining", "protocol"), Text("minus", "protocol"), Text("note", "protocol"),
    Text("payment", "protocol"), Text("permissions", "protocol"), Text("plus", "protocol"), Text("post", "protocol"),
    Text("prepare", "protocol"), Text("primary", "protocol"), Text("promise", "protocol"), Text("promised", "protocol"),
    Text("proposing", "protocol"), Text("put", "protocol"), Text("quorum", "protocol"), Text("read", "protocol"),
    Text("read quorum", "protocol"), Text("received", "protocol"), Text("recorded", "protocol"), Text("recording", "protocol"),
    Text("reject", "protocol"), Text("relay", "protocol"), Text("release", "protocol"), Text("replicas", "protocol"),
    Text("replicate", "protocol"), Text("request", "protocol"), Text("ring", "protocol"), Text("secret", "protocol"),
    Text("server", "protocol"), Text("slot", "protocol"), Text("snapshot", "protocol"), Text("spare", "protocol"),
    Text("stored", "protocol"), Text("timestamp", "protocol"), Text("tip", "protocol"), Text("topology", "protocol"),
    Text("transact", "protocol"), Text("transactions", "protocol"), Text("transfer", "protocol"), Text("txn", "protocol"),
    Text("uid", "protocol"), Text("value", "protocol"), Text("view", "protocol"), Text("view members", "protocol"),
    Text("view server", "protocol"), Text("vote", "protocol"), Text("waiting", "protocol"), Text("write", "protocol"),
    Text("write quorum", "protocol"), Text("yes votes", "protocol"),
    Text("in_transit", "protocol"), Text("none", "protocol"), Text("yes", "protocol"), Text("no", "protocol"),
    Text("propose", "protocol"), Text("timeout", "protocol"), Text("election", "protocol"), Text("elect", "protocol"),
    Text("answer", "protocol"), Text("coordinator", "protocol"), Text("fingers", "protocol"), Text("find", "protocol"),
    Text("lookup", "protocol"), Text("found", "protocol"), Text("opening", "protocol"), Text("log", "protocol"),
    Text("committed", "protocol"), Text("before the crash", "protocol"), Text("start", "protocol"),
};
// clang-format on

// A family such as "n*" is meant for nodes, and must not catch the word "note".
const std::string* exactAlias(const Aliases& aliases, std::string_view name) {
    for (const auto& [raw, story] : aliases.names)
        if (raw == name) return &story;
    return nullptr;
}

// Texts that differ by 1 to 7 in one digit get different inks.
std::size_t hashOfText(std::string_view text) {
    std::size_t hash = 0;
    for (const char c : text) hash = hash * 31 + static_cast<unsigned char>(c);
    return hash;
}

std::string_view requestTypeOf(std::string_view type) { return type.substr(0, type.size() - (type.ends_with("_ok") ? 3 : 0)); }

std::string registerWords(std::string_view key, const Aliases& aliases) {
    const bool isLetter = exactAlias(aliases, key) == nullptr && (key == "0" || key == "1" || key == "2");
    return valueWords(isLetter ? std::string_view("xyz").substr(key[0] - '0', 1) : key, aliases);
}

Message protocolWord(std::string_view name, const Aliases& aliases, bool translates = true) {
    if (const std::string* alias = exactAlias(aliases, name)) return Message::verbatim(*alias);
    if (constexpr std::string_view kKey = "key "; translates && name.starts_with(kKey))  // as quorum.lua shows a register
        return Message::verbatim(registerWords(name.substr(kKey.size()), aliases));
    const std::string_view request = requestTypeOf(name);
    if (const std::string* alias = exactAlias(aliases, request)) return Message("%1: ok", {*alias});
    for (const Text& word : kProtocolWords)
        if (translates && request == word.english) return request == name ? Message(word) : Message("%1_ok", {word});
    return Message::verbatim(name);
}

}  // namespace

Message programWord(const Population& population, const Program& program, const std::string& name, const Aliases& aliases) {
    if (!program.json && exactAlias(aliases, name) == nullptr) return Message::ofRegistry(name);
    return protocolWord(name, aliases, !hasUsersProgram(population));
}

Wording wordingOf(const Run& run, const Aliases& aliases, Language language) {
    return [&population = *run.scenario->population, aliases, language](std::string_view text) {
        if (population.addressed(text).valid()) return aliases.nameOf(text);
        const Message word = programWord(population, *population.programs.front().program, std::string(text), aliases);
        return (word.render({language}) != text ? word : protocolWord(text, aliases, !hasUsersProgram(population)))
            .render({language});
    };
}

std::string valueWords(std::string_view value, const Aliases& aliases) {
    constexpr std::size_t kMaxBytes = 32;
    std::string text(value);
    std::erase(text, '"');
    const std::string* alias = exactAlias(aliases, text);
    return alias != nullptr ? *alias : elidedTo(text, kMaxBytes);
}

Message requestWords(const ClientOperation& operation, const Aliases& aliases) {
    const ClientOperation listed{operation.function, operation.key, operation.argument};
    if (const std::string* alias = exactAlias(aliases, listed.text())) return Message::verbatim(*alias);
    const std::string key = registerWords(operation.key, aliases);
    const std::vector<std::string_view> pair = jsonElements(operation.argument);
    Message words = protocolWord(operation.function, aliases);
    if (operation.function == "transact") {
        assert(pair.size() == 2);
        if (exactAlias(aliases, operation.function) == nullptr) words = Text("transaction");
        words += Message::verbatim(' ' + valueWords(pair[0], aliases));
        Messages refusing;
        for (const std::string_view node : jsonElements(pair[1]))
            refusing.push_back(Message::verbatim(aliases.nameOf(jsonUnquoted(node))));
        return refusing.empty() ? words : Message("%1, refused by %2", {words, joinAsList(refusing)});
    }
    if (operation.function == "cas") {
        assert(pair.size() == 2);
        if (exactAlias(aliases, operation.function) == nullptr) words = Text("change", "register");
        if (!key.empty()) words += Message::verbatim(' ' + key);
        return Message(Text("%1 from %2 to %3", "register"), {words, valueWords(pair[0], aliases), valueWords(pair[1], aliases)});
    }
    std::string rest = key.empty() ? key : ' ' + key;
    if (operation.argument != "null")
        rest += (key.empty() ? " " : operation.function == "write" ? " = " : " += ") + valueWords(operation.argument, aliases);
    return words += Message::verbatim(rest);
}

Message outcomeWords(const ClientOperation& operation, const Aliases& aliases) {
    if (operation.failed()) return operation.isMismatch() ? Text("another value") : Text("failed", "operation");
    if (!operation.ok()) return operation.end > operation.call ? Text("outcome unknown") : Text("no reply");
    if (!operation.malformed.empty()) return Text("malformed reply");
    if (operation.result == "null") return operation.function == "read" ? Message(Text("no value")) : Message();
    const std::string value = valueWords(operation.result, aliases);
    return operation.function == "transact" ? protocolWord(value, {}) : Message::verbatim(value);
}

Ink inkOfTone(Tone tone) {
    return tone == Tone::active ? Ink::accent : tone == Tone::strong ? Ink::done : tone == Tone::trouble ? Ink::ready : Ink::edge;
}

std::map<std::string, Ink> inksOfValues(const std::set<std::string>& values) {
    std::map<std::string, Ink> inks;
    if (values.size() > kSeriesInks) return inks;
    std::set<Ink> taken;
    for (const std::string& value : values)
        if (taken.insert(seriesInk(hashOfText(value))).second) inks[value] = seriesInk(hashOfText(value));
    for (const std::string& value : values)
        for (std::size_t step = 1; !inks.contains(value); ++step)
            if (taken.insert(seriesInk(hashOfText(value) + step)).second) inks[value] = seriesInk(hashOfText(value) + step);
    return inks;
}

Ink inkOfMessage(const Population& population, const MessagePath& message, const ProgramLabel& type) {
    assert(message.from.valid());
    const Program &sender = *population.programOf(message.from).program, &receiver = *population.programOf(message.to).program;
    if (!sender.json || type.tone == Tone::trouble) return inkOfTone(type.tone);
    if (sender.isFixture || receiver.isFixture) return Ink::muted;  // the colours are kept for the protocol itself
    const std::string_view request = requestTypeOf(type.name);
    for (std::size_t i = 0; sender.script && i < sender.script->messageTypes.size(); ++i)
        if (sender.script->messageTypes[i] == request) return seriesInk(i);
    return seriesInk(hashOfText(request));
}

}  // namespace loom::picture
