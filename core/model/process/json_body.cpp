#include "core/model/process/json_body.h"

#include <algorithm>

#include "core/io/text/json_value.h"
#include "core/io/text/text_escape.h"
#include "core/model/process/shown_log.h"

namespace loom {

namespace {

std::string checkedBodyType(std::string_view json) {
    constexpr std::uint32_t kDepth = 100;
    JsonPicker picker({"type"}, kDepth);
    if (picker.read(json, true) != JsonPicker::Outcome::whole) return {};
    return json.find_first_not_of(" \t\r\n", picker.end()) == std::string_view::npos ? picker.value()["type"].text() : "";
}

// A plain word is short for a body that has only this type.
Result<std::vector<std::uint64_t>> parseBodyInput(const std::string& text) {
    const std::string json = text.find('{') != std::string::npos ? text : "{\"type\":" + jsonText(text) + "}";
    if (checkedBodyType(json).empty()) return failure("'%1' is neither a message type nor a JSON object with a 'type'", {text});
    return packBody(json);
}

}  // namespace

std::vector<std::uint64_t> packBody(std::string_view json) {
    std::vector<std::uint64_t> words((json.size() + 7) / 8);
    std::copy(json.begin(), json.end(), reinterpret_cast<char*>(words.data()));
    return words;
}

std::string_view bodyText(Words words) {
    std::string_view text(reinterpret_cast<const char*>(words.data()), words.size_bytes());
    while (text.ends_with('\0')) text.remove_suffix(1);
    return text;
}

std::string bodyType(std::string_view json) {
    constexpr std::string_view kOpening = R"({"type":")";
    if (json.starts_with(kOpening)) {
        const std::string_view type = json.substr(kOpening.size(), json.find('"', kOpening.size()) - kOpening.size());
        if (type.find('\\') == std::string_view::npos) return std::string(type);
    }
    return checkedBodyType(json);
}

void sendBody(ProcessContext& context, ProcessId to, std::string_view json) {
    context.send(to, 0, packBody(json), static_cast<double>(json.size()));
}

Program jsonProgram(RegistryEntry entry) {
    Program program;
    program.entry = std::move(entry);
    program.json = true;
    program.tell = [](std::uint16_t, Words words) { return std::string(bodyText(words)); };
    program.ask = parseBodyInput;
    return program;
}

const ProgramLabels& labelsOf(const Program& program, const MessageLog* log) {
    return program.json && log != nullptr && log->shown != nullptr ? log->shown->labels() : program.words;
}

std::string valueText(const Program& program, const MessageLog* log, std::uint64_t value) {
    return program.json && log != nullptr && log->shown != nullptr ? log->shown->textOf(value) : std::to_string(value);
}

}  // namespace loom
