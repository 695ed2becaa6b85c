// Turns JSON records into a table, so that their keys are matched like titles.
#include <algorithm>
#include <array>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/serving/workload/request_formats.h"
#include "core/features/serving/workload/request_heading.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

// The objects in which the APIs of OpenAI, Anthropic, Gemini and Bedrock, and LiteLLM, Langfuse, LangChain and AIPerf describe
// a request.
constexpr std::string_view kRequestParts =
    " usage usageMetadata usage_metadata usageDetails usage_object additional_usage_values prompt_tokens_details "
    "input_tokens_details completion_tokens_details output_tokens_details cache_creation metadata metrics response body message "
    "input output input_token_details ";
// A page of an API lists records, and a bucket of a usage report lists the totals of its interval.
constexpr const char* kRequestLists[]{"data", "results"};

void addKeysOfRequest(std::string_view text, int depth, std::vector<std::string>& keys) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n\":["), text.size()));
    eachTopLevelKey(text, [&](std::string_view key) {
        keys.emplace_back(key);
        if (depth < 4 && (isListedWord(key, kRequestParts) || ranges::count(kRequestLists, key) > 0))
            addKeysOfRequest(text.substr(key.data() + key.size() - text.data()), depth + 1, keys);
        return keys.size() < 300;
    });
}

class RequestRecordTable {
public:
    explicit RequestRecordTable(const RequestFileOptions& options) : options_(options) {}

    Result<std::string> read(std::string_view text) {
        const Status read = eachJsonObject(text, [&](const JsonValue& record, std::size_t line) {
            addRows(record, {}, line);
            return count_ <= options_.maxRows;
        });
        if (!read) return read.error();
        return joinTexts(titles_, "\t") + "\n" + rows_;
    }

private:
    static constexpr std::size_t kMaxTitles = 96;
    using Cells = std::array<std::string_view, kMaxTitles + 1>;  // the last takes the keys that are not kept

    std::size_t columnOf(std::string_view title) {
        const std::uint32_t key = keys_.number(title);
        if (key == columnOfKey_.size()) {
            const bool isKept =
                titles_.size() < kMaxTitles && (ColumnTitle(title).match(kRequestColumns) || mayChangeRequestLoad(title));
            columnOfKey_.push_back(isKept ? titles_.size() : kMaxTitles);
            if (isKept) titles_.emplace_back(title);
        }
        return columnOfKey_[key];
    }

    // Bedrock logs the provider's answer, or the list of its events. The record itself has the model and the other counts.
    void takeCachedTokens(const JsonValue& body, Cells& cells) {
        body.each([&](const JsonValue& event) { takeCachedTokens(event, cells); });
        body.eachMember([&](const JsonValue& member) {
            const std::string_view key = member.writtenKey();
            if (key.starts_with("cache") && member.number() > 0.0) cells[columnOf(key)] = member.written();
            if (isListedWord(key, " usage message metadata prompt_tokens_details amazon-bedrock-invocationMetrics "))
                takeCachedTokens(member, cells);
        });
    }

    // The record's own keys win over those of its parts, except over its usage.
    void take(const JsonValue& object, bool overrides, Cells& cells) {
        object.eachMember([&](const JsonValue& member) {
            if (member.kind() == JsonKind::object && isListedWord(member.writtenKey(), kRequestParts)) return;
            const bool hasUnit = member["value"] && member["unit"];  // a metric of AIPerf
            const std::string_view value = (hasUnit ? member["value"] : member).written();
            std::string_view& cell =
                cells[hasUnit ? columnOf(member.key() + " (" + member["unit"].text() + ")") : columnOf(member.writtenKey())];
            if (overrides || cell.empty() || cell == "null") cell = value == "{}" ? "null" : value;
        });
        object.eachMember([&](const JsonValue& part) {
            const std::string_view key = part.writtenKey();
            if (key == "outputBodyJson") takeCachedTokens(part, cells);
            if (part.kind() == JsonKind::object && isListedWord(key, options_.usesFormerRules ? " usage " : kRequestParts))
                take(part, key.starts_with("usage"), cells);
        });
    }

    // Below the heading, each row stands on its record's line if that is free.
    void addRows(const JsonValue& record, Cells cells, std::size_t line) {
        take(record, true, cells);
        for (const char* list : kRequestLists)
            if (record[list].firstElement().kind() == JsonKind::object && !record["usage"] && !record["prompt_tokens"] &&
                !record["input_tokens"])
                return record[list].each([&](const JsonValue& inner) { addRows(inner, cells, line); });
        while (++lines_ < line) rows_ += '\n';
        for (std::size_t column = 0; column < titles_.size(); ++column) {
            for (const char c : cells[column]) rows_ += c == '"' || c == '\t' || c == '\n' || c == '\r' ? ' ' : c;
            rows_ += '\t';
        }
        rows_ += '\n';
        ++count_;
    }

    const RequestFileOptions& options_;
    std::vector<std::string> titles_;
    TextTable keys_;
    std::vector<std::size_t> columnOfKey_;
    std::string rows_;
    std::size_t lines_ = 0, count_ = 0;
};

}  // namespace

std::vector<std::string> keysOfRequestRecord(std::string_view beginning) {
    std::vector<std::string> keys;
    addKeysOfRequest(beginning, 0, keys);
    return keys;
}

Result<std::string> tableOfRequestRecords(std::string_view text, const RequestFileOptions& options) {
    return RequestRecordTable(options).read(text);
}

}  // namespace loom
