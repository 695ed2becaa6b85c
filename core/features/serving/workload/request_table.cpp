// A row for each request. JSON records are first turned into such a table, so that their keys are matched like titles.
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/join.h"
#include "core/base/typed_text.h"
#include "core/features/jobs/import/table/log_table.h"
#include "core/features/serving/workload/request_formats.h"
#include "core/features/serving/workload/request_heading.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

constexpr std::uint32_t kMooncakeBlockTokens = 512;

bool hasRequestColumn(const MatchedColumns& matched, std::size_t column) {
    return matched.columns[column].index != std::string::npos;
}

bool isHeadingWithLengths(const std::vector<std::string>& titles) {
    const MatchedColumns matched = matchColumns(titles, kRequestColumns);
    return hasRequestColumn(matched, RequestColumn::prompt) && hasRequestColumn(matched, RequestColumn::output);
}

bool isHeadingWithArrivals(const std::vector<std::string>& titles) {
    return hasRequestColumn(matchColumns(titles, kRequestColumns), RequestColumn::arrival);
}

// Tables of tasks have an "input" and an "output" too, and a row may name the tasks "prefill" and "decode".
bool isHeadingOfRequestsOnly(const std::vector<std::string>& titles) {
    if (!isHeadingWithLengths(titles)) return false;
    const MatchedColumns matched = matchColumns(titles, kRequestColumns);
    const std::string title = lowerCase(titles[matched.columns[RequestColumn::prompt].index]);
    if (hasRequestColumn(matched, RequestColumn::ofTasks)) return false;
    return fitsPattern("*tok*", title) || fitsPattern("*len*", title) ||
           (hasRequestColumn(matched, RequestColumn::arrival) && !isListedWord(ColumnTitle(title).key(), kAmbiguousPromptTitles));
}

bool beginsAsJsonRecords(std::string_view text) { return withoutLeadingBlanks(text).substr(0, 1).find_first_of("{[") == 0; }

// Below the heading, each row stands on its record's line if that is free.
Result<std::string> tableOfJsonRecords(std::string_view text, std::size_t maxRows) {
    constexpr std::size_t kMaxKeys = 64;
    std::vector<std::string> titles;
    TextTable keys;
    std::vector<std::size_t> columnOfKey;
    std::string rows;
    std::size_t lines = 0, count = 0;
    const Status read = eachJsonObject(text, [&](const JsonValue& record, std::size_t line) {
        std::string_view cells[kMaxKeys + 1];
        const auto take = [&](const JsonValue& value) {
            const std::uint32_t key = keys.number(value.writtenKey());
            if (key == columnOfKey.size()) {
                const bool isKnown = titles.size() < kMaxKeys && ColumnTitle(value.writtenKey()).match(kRequestColumns);
                columnOfKey.push_back(isKnown ? titles.size() : kMaxKeys);
                if (isKnown) titles.emplace_back(value.writtenKey());
            }
            cells[columnOfKey[key]] = value.written() == "{}" ? "null" : value.written();
        };
        record.eachMember(take);
        record["usage"].eachMember(take);  // a response of OpenAI's API
        while (++lines < line) rows += '\n';
        for (std::size_t column = 0; column < titles.size(); ++column) {
            for (const char c : cells[column]) rows += c == '"' || c == '\t' || c == '\n' || c == '\r' ? ' ' : c;
            rows += '\t';
        }
        rows += '\n';
        return ++count <= maxRows;
    });
    if (!read) return read.error();
    return joinTexts(titles, "\t") + "\n" + rows;
}

// Collects what LogTable has to say.
struct RequestTableDraft : WorkloadDraft {
    RequestTableDraft() : WorkloadDraft("", {}, {}) {}
    using ImportContext::error_;
    using ImportContext::warnings_;
};

class RequestTableReader {
public:
    RequestTableReader(const SheetRows& heading, RequestTableDraft& draft, RequestFile& file)
        : table_(heading, draft), file_(file) {
        const MatchedColumns matched = matchColumns(table_.titles(), kRequestColumns);
        for (std::size_t i = 0; i < RequestColumn::kCount; ++i) {
            columns_[i].index = matched.columns[i].index;
            if (i < RequestColumn::prompt)
                columns_[i].setUnit(matched.columns[i].unit, Dimension::time, i < RequestColumn::firstToken);
        }
        file_.hasArrivals = static_cast<bool>(columns_[RequestColumn::arrival]);
    }

    void read(const RequestFileOptions& options) {
        table_.survey({columns_ + RequestColumn::firstToken, columns_ + RequestColumn::hashes},
                      {columns_, columns_ + RequestColumn::firstToken});
        if (const LogTable::Column date = table_.column({"date", "day"});
            date && date.index != columns_[RequestColumn::arrival].index)
            date_ = date;
        while (table_.next()) {
            file_.isCutShort = job_.requests.size() == options.maxRows;
            if (file_.isCutShort) break;
            readRow(options.needsLengths);
        }
        if (!columns_[RequestColumn::firstTokenAt]) table_.setClock();  // warns of a spreadsheet's numbers of days
        job_.distinctPrefixIds = static_cast<std::uint32_t>(prefixes_.size());
        const bool isMooncake =
            table_.column({"input_length"}) && table_.column({"timestamp"}) && columns_[RequestColumn::arrival].unit.empty();
        const bool hasItsBlocks = job_.prefixBlockTokens == kMooncakeBlockTokens;
        if (!isMooncake || !(hasWholeTimes_ || hasItsBlocks) || table_.zero()) return;
        for (ServingRequest& request : job_.requests) request.arrival /= 1000;
        if (!hasWholeTimes_ || !hasItsBlocks)
            file_.warnings.emplace_back(
                Text("the times count as milliseconds, as in Mooncake's traces; the title 'timestamp_s' means seconds"));
    }

private:
    void readRow(bool needsLengths) {
        ServingRequest& request = job_.requests.emplace_back();
        const LogTable::Column& arrival = columns_[RequestColumn::arrival];
        if (arrival) request.arrival = table_.moment(arrival);
        if (!std::isfinite(request.arrival)) table_.refuse(arrival, Message("the request has no arrival time"));
        if (job_.requests.size() == 1) firstDate_ = table_.cell(date_);
        if (table_.hasTimesOfDay() && table_.cell(date_) != firstDate_)
            table_.refuse(date_, Message("the requests span several days; put the date and the time into one column"));
        hasWholeTimes_ = hasWholeTimes_ && request.arrival == std::floor(request.arrival);
        const double firstToken = latency(RequestColumn::firstToken, RequestColumn::firstTokenAt, request.arrival);
        job_.recorded.push_back({firstToken, latency(RequestColumn::endToEnd, RequestColumn::lastTokenAt, request.arrival)});
        if (!needsLengths) return;
        request.promptTokens = tokens(columns_[RequestColumn::prompt]);
        request.outputTokens = tokens(columns_[RequestColumn::output]);
        if (columns_[RequestColumn::hashes] && request.promptTokens > 0) readPrefix(request);
    }

    double latency(std::size_t duration, std::size_t end, double arrival) {
        const double seconds = columns_[duration]                   ? table_.quantity(columns_[duration], Dimension::time)
                               : columns_[end] && file_.hasArrivals ? table_.moment(columns_[end]) - arrival
                                                                    : 0;
        return seconds > 0 ? seconds : 0;  // also for NaN
    }

    std::uint32_t tokens(const LogTable::Column& column) {
        const double count = table_.quantity(column, Dimension::number);
        if (count >= 0 && count <= kMaxRequestTokens && count == std::floor(count)) return static_cast<std::uint32_t>(count);
        if (!std::isnan(count)) table_.refuse(column, Message("must be a whole number from 0 to 16777216"));
        return 0;
    }

    // A hash may cover only its own block, so the id also depends on the block before. No file states the size of a block: it is
    // Mooncake's, halved until no request has more blocks than its prompt fills.
    void readPrefix(ServingRequest& request) {
        std::string list(table_.cell(columns_[RequestColumn::hashes])), parent;
        for (char& c : list) c = c == '[' || c == ']' || c == ',' || c == ';' ? ' ' : c;
        request.firstPrefixId = static_cast<std::uint32_t>(job_.prefixIds.size());
        for (const std::string_view hash : words(statesNothing(list) ? std::string_view() : list, request.promptTokens)) {
            job_.prefixIds.push_back(prefixes_.number(parent.append(" ").append(hash)));
            parent = std::to_string(job_.prefixIds.back());
            if (job_.prefixBlockTokens == 0) job_.prefixBlockTokens = kMooncakeBlockTokens;
            while (request.prefixIdCount * job_.prefixBlockTokens > request.promptTokens) job_.prefixBlockTokens /= 2;
            ++request.prefixIdCount;
        }
    }

    LogTable table_;
    RequestFile& file_;
    ServingJob& job_ = file_.job;
    LogTable::Column columns_[RequestColumn::kCount], date_;
    std::string firstDate_;
    TextTable prefixes_;
    bool hasWholeTimes_ = true;
};

}  // namespace

bool isRequestTable(std::string_view beginning) {
    if (!beginsAsJsonRecords(beginning)) return findHeadingRow(startOfSheet(beginning), isHeadingOfRequestsOnly).has_value();
    std::vector<std::string> keys;
    eachTopLevelKey(beginning.substr(std::min(beginning.find('{'), beginning.size())), [&](std::string_view key) {
        keys.emplace_back(key);
        return keys.size() < 100;
    });
    return isHeadingOfRequestsOnly(keys);
}

Status readRequestTable(std::string_view text, const RequestFileOptions& options, RequestFile& file) {
    const bool isJson = beginsAsJsonRecords(text);
    const Result<std::string> records = isJson ? tableOfJsonRecords(text, options.maxRows) : std::string();
    if (!records) return records.error();
    // A week of Azure's requests takes a gigabyte. Without quotation marks, a table can be cut behind any line.
    std::size_t end = 0;
    for (std::size_t line = 0; line < options.maxRows + std::size_t{100} && end != std::string_view::npos; ++line)
        end = text.find('\n', end + 1);
    const bool isCut = !isJson && end != std::string_view::npos && text.substr(0, end).find('"') == std::string_view::npos;
    RequestTableDraft draft;
    Status read = withSheetText(isJson  ? *records
                                : isCut ? text.substr(0, end)
                                        : text,
                                draft, [&](std::string_view sheet) -> Status {
                                    const HeadingTest isHeading =
                                        options.needsLengths ? isHeadingWithLengths : isHeadingWithArrivals;
                                    std::optional<SheetRows> heading = findHeadingRow(sheet, isHeading);
                                    if (SheetRows single(sheet, '\t'); !heading && single.next() && isHeading(single.cells()))
                                        heading = single;
                                    if (!heading)
                                        return failureAt("1",
                                                         "requests need %select{a column or key such as 'arrival'|columns or "
                                                         "keys such as 'arrival', 'prompt_tokens' and 'output_tokens'}1",
                                                         {options.needsLengths});
                                    if (isJson) heading->restartLines();
                                    RequestTableReader(*heading, draft, file).read(options);
                                    return Done{};
                                });
    if (draft.error_) return *draft.error_;
    file.isCutShort = file.isCutShort || isCut;
    file.warnings.insert(file.warnings.end(), draft.warnings_.begin(), draft.warnings_.end());
    return read;
}

}  // namespace loom
