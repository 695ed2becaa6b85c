// A row for each request, or for the totals of an interval.
#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/typed_text.h"
#include "core/base/wall_time.h"
#include "core/features/readers/table/log_table.h"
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

// Flattened records have titles such as "usage.prompt_tokens".
std::vector<std::string> withoutTitlePaths(std::vector<std::string> titles) {
    for (std::string& title : titles)
        if (fitsPattern("*.*_tokens", title) || title.ends_with(".model")) title.erase(0, title.rfind('.') + 1);
    return titles;
}

bool isHeadingWithLengths(const std::vector<std::string>& titles) {
    const MatchedColumns matched = matchColumns(withoutTitlePaths(titles), kRequestColumns);
    return hasRequestColumn(matched, RequestColumn::prompt) && hasRequestColumn(matched, RequestColumn::output);
}

bool isHeadingWithArrivals(const std::vector<std::string>& titles) {
    return hasRequestColumn(matchColumns(withoutTitlePaths(titles), kRequestColumns), RequestColumn::arrival);
}

// Tables of tasks have an "input" and an "output" too, and a row may name the tasks "prefill" and "decode".
bool isHeadingOfRequestsOnly(const std::vector<std::string>& titles) {
    const MatchedColumns matched = matchColumns(withoutTitlePaths(titles), kRequestColumns);
    const auto has = [&](std::size_t column) { return hasRequestColumn(matched, column); };
    if (!has(RequestColumn::prompt) || has(RequestColumn::ofTasks)) return false;
    const std::string title = lowerCase(titles[matched.columns[RequestColumn::prompt].index]);
    if (!has(RequestColumn::output))  // such a usage export is refused with its reason
        return fitsPattern("*tok*", title) && has(RequestColumn::arrival) &&
               (has(RequestColumn::count) || has(RequestColumn::cached));
    return fitsPattern("*tok*", title) || fitsPattern("*len*", title) ||
           (has(RequestColumn::arrival) && !isListedWord(ColumnTitle(title).key(), kAmbiguousPromptTitles));
}

bool beginsAsJsonRecords(std::string_view text) { return withoutLeadingBlanks(text).substr(0, 1).find_first_of("{[") == 0; }

// Collects what LogTable has to say.
struct RequestTableDraft : WorkloadDraft {
    RequestTableDraft() : WorkloadDraft("", {}, {}) {}
    using ImportContext::error_;
    using ImportContext::warnings_;
};

class RequestTableReader {
public:
    RequestTableReader(const SheetRows& heading, RequestTableDraft& draft, const RequestFileOptions& options, RequestFile& file)
        : table_(heading, draft), options_(options), file_(file) {
        const std::vector<std::string> titles = withoutTitlePaths(table_.titles());
        const auto defs = options.usesFormerRules ? kFormerRequestColumns : std::span<const ColumnDef>(kRequestColumns);
        const MatchedColumns matched = matchColumns(titles, defs);
        for (std::size_t i = 0; i < defs.size(); ++i) {
            columns_[i].index = matched.columns[i].index;
            if (i < RequestColumn::prompt)
                columns_[i].setUnit(matched.columns[i].unit, Dimension::time, i < RequestColumn::firstToken);
        }
        for (std::size_t i = 0; i < titles.size(); ++i) {
            const ColumnTitle title(titles[i]);
            const std::optional<TitleMatch> match = title.match(defs);
            keys_.push_back(title.key());
            if (match && (fitsPattern("*tok*", title.key()) || match->def == RequestColumn::model) && !options.usesFormerRules)
                synonyms_[match->def].push_back({i});
            if (!match && mayChangeRequestLoad(titles[i])) unread_.push_back({i});
        }
        file_.hasArrivals = static_cast<bool>(columns_[RequestColumn::arrival]);
    }

    Status read() {
        table_.survey({columns_ + RequestColumn::firstToken, columns_ + RequestColumn::hashes},
                      {columns_, columns_ + RequestColumn::firstToken});
        if (const LogTable::Column date = table_.column({"date", "day"});
            date && date.index != columns_[RequestColumn::arrival].index)
            date_ = date;
        // Under the title "minute", a time of day or a Unix time is no number of minutes.
        if (LogTable::Column& time = columns_[RequestColumn::arrival];
            isListedWord(keyOf(time), " minute hour ") && table_.next() && finiteNumber(table_.cell(time)).value_or(1e9) >= 1e9)
            time = {time.index};
        table_.rewind();
        hasTotals_ = !options_.usesFormerRules && statesTotals();
        table_.rewind();
        if (hasTotals_ && !columns_[RequestColumn::count] && options_.meanPrompt == 0)
            return failure(
                "the rows are totals of intervals without a number of requests; add the column 'requests', or give the mean "
                "tokens of a prompt as the parameter 'prompt'");
        file_.usesMeanPrompt = hasTotals_ && !columns_[RequestColumn::count];
        while (table_.next()) {
            file_.isCutShort = job_.requests.size() == options_.maxRows;
            if (file_.isCutShort) break;
            readRow();
        }
        if (Status chosen = settleModel(); !chosen) return chosen;
        if (hasTotals_) return spreadRequestTotals(std::move(totals_), options_, file_);
        settleClock();
        return Done{};
    }

private:
    void warnOnce(Message warning) { addOnce(file_.warnings, std::move(warning)); }
    [[nodiscard]] std::string_view keyOf(const LogTable::Column& column) const {
        return column ? keys_[column.index] : std::string_view();
    }

    // Totals have a number of requests, the titles of Anthropic's reports, or intervals that begin and end on the minute.
    bool statesTotals() {
        const LogTable::Column &begin = columns_[RequestColumn::arrival], &end = columns_[RequestColumn::lastTokenAt];
        if (isListedWord(keyOf(begin), " startingat usagedateutc bucketstart windowstart ")) return true;
        bool isOnMinutes = begin && end;
        while ((isOnMinutes || columns_[RequestColumn::count]) && table_.next()) {
            if (amount(columns_[RequestColumn::count]) > 1) return true;
            isOnMinutes = isOnMinutes && std::fmod(table_.moment(begin), 60) == 0 && std::fmod(table_.moment(end), 60) == 0 &&
                          table_.cell(begin) != table_.cell(end);
        }
        return isOnMinutes && table_.zero();
    }

    Status settleModel() {
        std::vector<std::pair<std::string, double>> models(models_.begin(), models_.end());
        stableSort(models, [](const auto& a, const auto& b) { return a.second > b.second; });
        models.resize(std::min<std::size_t>(models.size(), 8));
        const std::string names =
            joinTexts(models, ", ", [](const auto& model) { return model.first + " (" + formatNumber(model.second, 12) + ")"; });
        if (!options_.only.empty() && !models_.contains(options_.only))
            return failure("no request is for the model '%1'; the file names %select{%3|no model}2",
                           {options_.only, models.empty(), names});
        job_.engine.model = options_.only.empty() && !models.empty() ? models.front().first : options_.only;
        if (options_.only.empty() && models.size() > 1)
            warnOnce(Message("the requests to %1 models are taken together; the parameter 'only' chooses one, such as %2",
                             {models_.size(), names}));
        return Done{};
    }

    void settleClock() {
        if ((table_.zero() || table_.hasTimesOfDay()) && job_.requests.size() > 2 &&
            ranges::all_of(job_.requests, [](const ServingRequest& request) { return std::fmod(request.arrival, 60) == 0; }))
            warnOnce(
                Message("all times are whole minutes, and each row counts as one request at that moment; totals need the column "
                        "'requests'"));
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

    // Times of day begin again at midnight, and a log may list its newest request first.
    double arrivalOfRow() {
        const LogTable::Column& column = columns_[RequestColumn::arrival];
        const double time = column ? table_.moment(column) : 0, step = time - std::exchange(lastTime_, time);
        if (!std::isfinite(time)) table_.refuse(column, Message("the request has no arrival time"));
        if (std::isnan(step)) firstDate_ = table_.cell(date_);
        if (table_.hasTimesOfDay() && table_.cell(date_) != firstDate_)
            table_.refuse(date_, Message("the requests span several days; put the date and the time into one column"));
        if (table_.hasTimesOfDay() && !date_ && !options_.usesFormerRules &&
            (step < -kSecondsInDay / 2 || step > kSecondsInDay - 3600)) {
            dayBegin_ += step < 0 ? kSecondsInDay : -kSecondsInDay;
            warnOnce(Message("the times have no date, and are taken to pass midnight"));
        }
        hasWholeTimes_ = hasWholeTimes_ && time == std::floor(time);
        return std::isfinite(time) ? dayBegin_ + time : 0;
    }

    void readRow() {
        RequestTotals row{.count = hasTotals_ ? amount(columns_[RequestColumn::count]) : 1, .line = table_.line()};
        row.prompt = row.output = row.count;
        if (options_.needsLengths) readTokens(row);
        if (file_.usesMeanPrompt) row.count = std::ceil(row.prompt / options_.meanPrompt);
        if (row.count == 0 && row.output > 0 && !file_.usesMeanPrompt)
            table_.refuse(columns_[RequestColumn::count], Message("the row has tokens but no number of requests"));
        const std::string_view model = table_.cell(filled(RequestColumn::model)).substr(0, 200);
        if (!statesNothing(model) && row.output > 0) models_[std::string(model)] += row.count;
        if (statesNothing(model) && row.output > 0 && !options_.only.empty()) warnOnce(Text("rows without a model are left out"));
        // The record of an error often has no time.
        if (row.output > 0 || !table_.cell(columns_[RequestColumn::arrival]).empty()) row.begin = arrivalOfRow();
        if ((!options_.only.empty() && model != options_.only) || !wasServed(row)) row.count = 0;
        if (row.count > 0) warnOfUnreadCells();
        const double time = row.begin - dayBegin_;
        if (hasTotals_) {
            row.seconds = file_.hasArrivals ? table_.moment(columns_[RequestColumn::lastTokenAt]) - time : 0;
            return totals_.push_back(row);
        }
        if (row.count == 0) return;
        const auto whole = [](double tokens) { return static_cast<std::uint32_t>(std::min<double>(tokens, kMaxRequestTokens)); };
        job_.requests.push_back({row.begin, whole(row.prompt), whole(row.output)});
        file_.cachedTokens.push_back(whole(row.cached));
        const double firstToken = latency(RequestColumn::firstToken, RequestColumn::firstTokenAt, time),
                     endToEnd = latency(RequestColumn::endToEnd, RequestColumn::lastTokenAt, time);
        // LiteLLM gives an answer that was not streamed its end as the first token's time.
        job_.recorded.push_back({firstToken == endToEnd && row.output > 1 ? 0 : firstToken, endToEnd});
        if (options_.needsLengths && columns_[RequestColumn::hashes] && row.prompt > 0) readPrefix(job_.requests.back());
    }

    // LiteLLM's `cache_hit` is an answer from the gateway's own cache; beside cached tokens it may mean the engine's.
    bool wasServed(const RequestTotals& row) {
        for (const std::size_t which : {RequestColumn::outcome, RequestColumn::isUnserved}) {
            if (!columns_[which]) continue;
            const std::string cell = lowerCase(table_.cell(columns_[which]));
            const bool isLeftOut = which == RequestColumn::isUnserved ? isListedWord(cell, " true t 1 ") && row.cached == 0
                                                                      : isListedWord(cell, " warmup failure failed error ") ||
                                                                            (cell.size() == 3 && wholeNumber(cell) >= 400U);
            if (!isLeftOut) continue;
            warnOnce(Message("the rows in which '%1' is '%2' are left out", {table_.titles()[columns_[which].index], cell}));
            return false;
        }
        return true;
    }

    void warnOfUnreadCells() {
        ranges::erase_if(unread_, [&](const LogTable::Column& column) {
            const std::string_view cell = table_.cell(column);
            if (statesNothing(cell) || sameWord(cell, "false") ||
                finiteNumber(cell) == (isListedWord(keyOf(column), " n bestof count ") ? 1.0 : 0.0))
                return false;
            warnOnce(Message(kUnreadRequestKey, {table_.titles()[column.index]}));
            return true;
        });
        if (const std::string_view id = table_.cell(columns_[RequestColumn::id]);
            !statesNothing(id) && std::exchange(lastId_, id) == id)
            warnOnce(Message("some rows repeat the id of a request, and each counts as a request of its own"));
    }

    // A gateway's log may mix the titles of several APIs.
    [[nodiscard]] const LogTable::Column& filled(std::size_t which) const {
        if (synonyms_[which].size() > 1 && statesNothing(table_.cell(columns_[which])))
            for (const LogTable::Column& other : synonyms_[which])
                if (which == RequestColumn::model ? !statesNothing(table_.cell(other))
                                                  : finiteNumber(table_.cell(other)).has_value())
                    return other;
        return columns_[which];
    }

    // OpenAI and LiteLLM count cached tokens as a part of the prompt. Anthropic's and Bedrock's input is only what was neither
    // read from the cache nor written to it. Gemini counts thoughts apart from the answer.
    void readTokens(RequestTotals& row) {
        const LogTable::Column &prompt = filled(RequestColumn::prompt), &read = filled(RequestColumn::cached),
                               &write = filled(RequestColumn::cacheWrite), &reasoning = filled(RequestColumn::reasoning);
        row.prompt = tokens(prompt);
        row.output = tokens(filled(RequestColumn::output));
        row.cached = amount(read);
        const bool isWriteSplit = keyOf(write).find("5m") != std::string_view::npos;
        const double inCache = row.cached + amount(write) + (isWriteSplit ? amount(columns_[RequestColumn::longCacheWrite]) : 0);
        const double rest = amount(filled(RequestColumn::total)) - row.prompt - row.output, thoughts = amount(reasoning);
        if (inCache > 0) {
            const std::string_view title = keyOf(prompt), cache = keyOf(read ? read : write);
            const bool isAnthropic =
                title.starts_with("input") && cache.starts_with("cache") && !cache.starts_with("cached") && rest != 0;
            if (isAnthropic || title.find("cache") != std::string_view::npos || inCache > row.prompt || rest == inCache)
                row.prompt += inCache;
        }
        if (keyOf(reasoning).starts_with("thoughts") ? rest != 0 : rest == thoughts || thoughts > row.output)
            row.output += thoughts;
        // LiteLLM's table of spend logs keeps the provider's usage as JSON in one cell.
        const std::string_view usage = table_.cell(columns_[RequestColumn::usageText]);
        for (const std::string_view key : {"cached_tokens", "cache_read_input_tokens"})
            if (const std::size_t at = usage.find(key); at != std::string_view::npos && row.cached == 0) {
                const std::string_view value =
                    usage.substr(std::min(usage.find_first_not_of("\"'\\: ", at + key.size()), usage.size()));
                row.cached = std::clamp(finiteNumber(value.substr(0, value.find_first_of(",} "))).value_or(0), 0.0, row.prompt);
            }
    }

    double latency(std::size_t duration, std::size_t end, double arrival) {
        const double seconds = columns_[duration]                   ? table_.quantity(columns_[duration], Dimension::time)
                               : columns_[end] && file_.hasArrivals ? table_.moment(columns_[end]) - arrival
                                                                    : 0;
        return seconds > 0 ? seconds : 0;  // also for NaN
    }

    // An optional count. Under the same title, some logs have a flag or a list.
    double amount(const LogTable::Column& column) {
        if (!column || table_.cell(column).substr(0, 1).find_first_of("tTfF[{") == 0) return 0;
        return std::fmin(std::fmax(0, std::round(table_.quantity(column, Dimension::number))), 1e15);
    }

    double tokens(const LogTable::Column& column) {
        const double count = table_.quantity(column, Dimension::number);
        if (count >= 0 && count <= (hasTotals_ ? 1e15 : kMaxRequestTokens) && count == std::floor(count)) return count;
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
    const RequestFileOptions& options_;
    RequestFile& file_;
    ServingJob& job_ = file_.job;
    LogTable::Column columns_[RequestColumn::kCount], date_;
    std::vector<LogTable::Column> synonyms_[RequestColumn::kCount], unread_;
    std::vector<std::string> keys_;         // of the titles
    std::map<std::string, double> models_;  // their numbers of requests
    std::vector<RequestTotals> totals_;
    std::string firstDate_, lastId_;
    double lastTime_ = NAN, dayBegin_ = 0;  // s
    TextTable prefixes_;
    bool hasWholeTimes_ = true, hasTotals_ = false;
};

}  // namespace

bool mayChangeRequestLoad(std::string_view title) {
    const std::vector<std::string> parts = wordsOfTitle(title.substr(0, kLongestColumnTitle));
    const auto has = [&](std::string_view list) {
        return ranges::any_of(parts, [&](const std::string& word) { return isListedWord(word, list); });
    };
    return isListedWord(lowerCase(title), " n best_of count has_more ") ||
           ((has(" tokens cache cached prefix image images audio video lora adapter requests ") ||
             (has(" token ") && has(" count "))) &&
            !has(" total max cost price per text uncached miss key details diff latency time "));
}

bool isRequestTable(std::string_view beginning) {
    if (!beginsAsJsonRecords(beginning)) return findHeadingRow(startOfSheet(beginning), isHeadingOfRequestsOnly).has_value();
    const auto isRecord = [](std::string_view text) {
        std::vector<std::string> keys = keysOfRequestRecord(text);
        const auto has = [&](const char* key) { return ranges::count(keys, key) > 0; };
        if (has("usage")) ranges::erase_if(keys, [](const std::string& key) { return key.starts_with("duration"); });
        // The first bucket of a usage report may be empty.
        return isHeadingOfRequestsOnly(keys) || has("completionStartTime") ||
               (has("data") && has("results") && isHeadingWithArrivals(keys));
    };
    // The first lines of a log may be errors.
    return isRecord(beginning) || ranges::any_of(firstLines(beginning, 20), [&](std::string_view line) {
               return line.starts_with('{') && line.ends_with('}') && isRecord(line);
           });
}

Status readRequestTable(std::string_view text, const RequestFileOptions& options, RequestFile& file) {
    const bool isJson = beginsAsJsonRecords(text);
    const Result<std::string> records = isJson ? tableOfRequestRecords(text, options) : std::string();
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
                                    return RequestTableReader(*heading, draft, options, file).read();
                                });
    if (draft.error_) return *draft.error_;
    file.isCutShort = file.isCutShort || isCut;
    file.warnings.insert(file.warnings.end(), draft.warnings_.begin(), draft.warnings_.end());
    return read;
}

}  // namespace loom
