#include "app/features/lessons/course/format/answer_sheet.h"

#include <optional>
#include <set>
#include <utility>

#include "app/features/lessons/course/format/lesson_units.h"
#include "core/base/trim.h"
#include "core/io/text/json_fault.h"
#include "core/io/text/json_value.h"
#include "core/io/text/lines.h"
#include "core/io/text/plain_text.h"
#include "core/io/text/text_escape.h"

namespace loom {

namespace {

constexpr std::uint64_t kLargestCount = 1'000'000'000;

// Returns `absent` for a missing key or null, and nothing unless the value is a whole number up to `most`.
std::optional<int> sheetCount(JsonValue value, int absent, std::uint64_t most) {
    if (!value || value.kind() == JsonKind::null) return absent;
    const std::optional<std::uint64_t> count = wholeNumber(trim(value.text()));
    return count && *count <= most ? std::optional(static_cast<int>(*count)) : std::nullopt;
}

Result<SheetAnswer> sheetAnswer(JsonValue value) {
    const std::string ask = validUtf8(value["ask"].text());
    const std::optional<double> number = value["first"].number();
    const Result<double> first = number ? *number : parseGuess(value["first"].text(), "");
    const std::optional<int> sure = sheetCount(value["sure"], 0, kSureAnswer),
                             tries = sheetCount(value["tries"], 1, kLargestCount);
    if (ask.empty()) return failure("'ask' must name a question");
    if (!first) return failure("'first' must be a number");
    if (!sure) return failure("'sure' must be 1, 2 or 3");
    if (!tries) return failure("'tries' must be a whole number");
    return SheetAnswer{ask, *first, *sure, *tries};
}

Result<AnswerSheet> sheetOf(JsonValue root) {
    if (!root["clusterloom-answers"]) return failure("not an answer file: it has no key 'clusterloom-answers'");
    if (sheetCount(root["clusterloom-answers"], 0, 1) != 1) return failureAt("clusterloom-answers", "only version 1 can be read");
    const std::optional<int> revision = sheetCount(root["revision"], 1, kLargestCount);
    if (!revision) return failureAt("revision", "must be a whole number");
    AnswerSheet sheet{validUtf8(root["lesson"].text()), *revision, validUtf8(root["name"].text()),
                      finiteNumber(trim(root["minutes"].text())).value_or(0)};
    if (sheet.lesson.empty()) return failureAt("lesson", "must name a lesson");
    if (root["answers"].kind() != JsonKind::array) return failureAt("answers", "must be a list");
    std::vector<JsonValue> values;
    root["answers"].each([&](JsonValue value) { values.push_back(value); });
    std::set<std::string> asked;
    for (std::size_t i = 0; i < values.size(); ++i) {
        if (values[i]["first"].kind() == JsonKind::null) continue;  // not answered
        Result<SheetAnswer> answer = sheetAnswer(values[i]);
        if (!answer) return failureAt("answers[" + std::to_string(i) + "]", answer.error().cause);
        if (asked.insert(answer->ask).second) sheet.answers.push_back(std::move(*answer));
    }
    return sheet;
}

}  // namespace

Result<AnswerSheet> parseAnswerSheet(std::string bytes, const std::string& file) {
    const Result<std::string> text = plainText(std::move(bytes));
    if (!text || !meansJson(*text)) return Error{file, "", Message("not an answer file: it is not JSON")};
    JsonPicker picker(
        {"clusterloom-answers", "lesson", "revision", "name", "minutes", "answers", "ask", "first", "sure", "tries"}, 32);
    if (picker.read(*text, true) != JsonPicker::Outcome::whole || !trim(std::string_view(*text).substr(picker.end())).empty())
        return grammarFault(*text).value_or(failure(picker.cause())).in(file);
    Result<AnswerSheet> sheet = sheetOf(picker.value());
    if (!sheet) return sheet.error().in(file);
    return sheet;
}

std::string formatAnswerSheet(const AnswerSheet& sheet) {
    std::string json = "{\"clusterloom-answers\": 1, \"lesson\": " + jsonText(sheet.lesson) +
                       ", \"revision\": " + std::to_string(sheet.revision) + ", \"name\": " + jsonText(sheet.name) +
                       ", \"minutes\": " + finiteNumber(sheet.minutes) + ",\n \"answers\": [";
    for (const SheetAnswer& answer : sheet.answers) {
        json += &answer == sheet.answers.data() ? "\n  " : ",\n  ";
        json += "{\"ask\": " + jsonText(answer.ask) + ", \"first\": " + finiteNumber(answer.first) +
                ", \"sure\": " + std::to_string(answer.sure) + ", \"tries\": " + std::to_string(answer.tries) + "}";
    }
    return json + "]}\n";
}

}  // namespace loom
