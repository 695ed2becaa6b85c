#include "core/features/services/workload/request_logs.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/hash.h"
#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/services/workload/logged_work.h"
#include "core/io/text/json_value.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

constexpr auto kAbsent = std::string_view::npos;

// --- nginx: the variables of ngx_http_log_module, in the format "combined" with any others behind it ---

// Where "[04/Jan/2027:19:38:34 +0000] " stands before a quoted request.
std::size_t placeOfLocalTime(std::string_view line) {
    constexpr std::size_t kLength = 27;
    const std::size_t end = line.find("] \"");
    return end != kAbsent && end >= kLength && line[end - kLength] == '[' && line[end - kLength + 3] == '/' ? end - kLength + 1
                                                                                                            : kAbsent;
}

class AccessLogReader {
public:
    Result<RequestLog> read(std::string_view text, Messages& warnings) {
        Lines lines(text);
        std::size_t number = 0, skipped = 0, firstSkipped = 0;
        for (std::string_view line; lines.next(line);)
            if (++number; !line.empty() && !readLine(line) && skipped++ == 0) firstSkipped = number;
        if (log_.requests.empty()) return failure("has no requests");
        // nginx logs "-" for the upstream of a request that it has answered itself, as with a file or from its cache.
        if (const std::size_t own = upstreams_.empty() ? 0 : ranges::count(log_.requests, kNoUpstream, &LoggedRequest::instance);
            own > 0) {
            ranges::erase_if(log_.requests, [](const LoggedRequest& each) { return each.instance == kNoUpstream; });
            warnings.push_back(
                Message("%1 %plural{request names no upstream and is|requests name no upstream and are}1 left out", {own}));
        }
        for (LoggedRequest& each : log_.requests) each.instance = upstreams_.empty() ? 0 : each.instance;
        if (skipped > 0)
            warnings.push_back(Message("%1 %plural{line is|lines are}1 skipped, as no request can be read there (first: %2)",
                                       {skipped, firstSkipped}));
        log_.instances = static_cast<std::uint32_t>(upstreams_.size());
        return std::move(log_);
    }

private:
    static constexpr std::uint32_t kNoUpstream = UINT32_MAX;

    // How surely a time with this label is $request_time. The short labels, such as rt and urt, are customary.
    static int rankOfLabel(std::string_view label) {
        if (label.empty()) return 2;
        const std::string name = lowerCase(std::string(label));
        if (name == "rt" || name.starts_with("req")) return 3;
        return name == "urt" || name.contains("response") ? 1 : name.starts_with('u') ? 0 : 2;
    }

    // $request_time is the number with three decimals that has its label, or else the first, and $msec is such a number of a
    // date. Both are of the request's end. ingress-nginx has the same order.
    bool readLine(std::string_view line) {
        const std::size_t at = placeOfLocalTime(line);
        if (at == kAbsent) return false;
        std::string date(line.substr(at, 26));
        date[2] = date[6] = '-';
        date[11] = ' ';
        const Result<double> second = clock_.date(date);
        if (!second) return false;
        std::optional<double> seconds, end;
        std::string_view upstream;
        int rank = -1;  // of the label of `seconds`
        splitWords(behindUserAgent(line.substr(at)), words_);
        for (std::string_view word : words_) {
            const std::string_view label = word.substr(0, word.contains('=') ? word.find('=') : 0);
            word.remove_prefix(word.find('=') + 1);
            word = word.substr(0, word.find_last_not_of("\",") + 1);
            if (word.starts_with('"')) word.remove_prefix(1);
            const std::optional<double> number =
                word.size() > 4 && word[word.size() - 4] == '.' ? finiteNumber(word) : std::nullopt;
            if (number >= 1e9) end = *second + *number - std::floor(number.value_or(0));
            if (number >= 0 && number < 1e9 && rankOfLabel(label) > rank)
                std::tie(seconds, rank) = std::pair(number, rankOfLabel(label));
            if (const std::size_t colon = word.rfind(':');
                word.starts_with("unix:") ||
                (colon != kAbsent && (word.find('.') < colon || word.starts_with('[')) && wholeNumber(word.substr(colon + 1))))
                upstream = word;
        }
        if (log_.requests.empty()) log_.hasTimes = seconds.has_value();
        if (log_.hasTimes && !seconds) return false;
        log_.hasExactArrivals = log_.hasExactArrivals && end;
        if (!end) end = *second + static_cast<double>(mix64(++spread_) >> 11) * 0x1p-53;
        const std::size_t instance =
            upstream.empty() ? kNoUpstream : upstreams_.emplace(upstream, upstreams_.size()).first->second;
        // $status follows the request. nginx logs 499 when the client has given up.
        const std::string_view status = line.substr(std::min(line.find("\" ", at + 29), line.size() - 2) + 2, 3);
        log_.requests.push_back({*end - seconds.value_or(0), seconds.value_or(0), static_cast<std::uint32_t>(instance),
                                 status.starts_with('5') || status == "499"});
        return true;
    }

    // The request, the referrer and the user agent are the client's texts, and may hold any number.
    static std::string_view behindUserAgent(std::string_view rest) {
        for (int text = 0; text < 3; ++text) {
            const std::size_t open = rest.find(" \""), close = open == kAbsent ? kAbsent : rest.find('"', open + 2);
            if (close == kAbsent) break;
            rest.remove_prefix(close + 1);
        }
        return rest;
    }

    RequestLog log_;
    LogClock clock_;
    // Its hash places a request within its second. Draws of a RandomStream would make a plan take the log for a random one.
    std::uint64_t spread_ = 0;
    std::map<std::string_view, std::size_t> upstreams_;
    std::vector<std::string_view> words_;
};

// --- JMeter: the CSV log of its manual's section "Listeners" ---

bool isJmeterHeading(const std::vector<std::string>& titles) {
    return placeOfTitle(titles, {"timeStamp"}) != kAbsent && placeOfTitle(titles, {"elapsed"}) != kAbsent;
}

// With the shipped jmeter.properties, timeStamp is the start of a sample. A transaction controller repeats its samples' time.
// So do sub-results, such as redirects, which follow their parent as LABEL-0, LABEL-1 and so on (SampleResult.storeSubResult).
Result<RequestLog> readJmeterResults(SheetRows rows, Messages& warnings) {
    const std::vector<std::string> titles = rows.cells();
    const std::size_t start = placeOfTitle(titles, {"timeStamp"}), elapsed = placeOfTitle(titles, {"elapsed"}),
                      message = placeOfTitle(titles, {"responseMessage"}), success = placeOfTitle(titles, {"success"});
    RequestLog log;
    LogClock clock;
    const std::size_t label = placeOfTitle(titles, {"label"}), thread = placeOfTitle(titles, {"threadName"});
    std::string parent, parentThread;
    std::size_t subResults = 0, ofParent = 0;
    while (rows.next()) {
        if (rows.cells() == titles || rows.cell(message).starts_with("Number of samples in transaction")) continue;
        if (rows.cell(thread) == parentThread && rows.cell(label).starts_with(parent + "-") &&
            (ofParent > 0 || rows.cell(label) == parent + "-0")) {
            std::tie(subResults, ofParent) = std::pair(subResults + 1, ofParent + 1);
            continue;
        }
        std::tie(parent, parentThread, ofParent) = std::tuple(std::string(rows.cell(label)), std::string(rows.cell(thread)), 0);
        const std::optional<double> millis = finiteNumber(rows.cell(elapsed)), count = finiteNumber(rows.cell(start));
        const double unit = count > 1e17 ? 1e-9 : 1e-3;        // s; some builds write both columns in nanoseconds
        const bool isInSeconds = count > 1e9 && count < 1e10;  // as milliseconds, it would be a date in 1970
        const Result<double> arrival = count ? clock.count(*count, isInSeconds ? 1 : unit) : clock.date(rows.cell(start));
        if (!arrival || !millis || *millis < 0)
            return failureAt(std::to_string(rows.line()),
                             "'timeStamp' must be a date or milliseconds, and 'elapsed' milliseconds");
        log.requests.push_back({*arrival, *millis * unit, 0, lowerCase(rows.cell(success)) == "false"});
    }
    if (log.requests.empty()) return failure("has no requests");
    if (subResults > 0)
        warnings.push_back(
            Message("%1 %plural{sub-result counts|sub-results count}1 only within the time of the parent sample", {subResults}));
    return log;
}

// --- Summaries ---

struct LoadSummary {
    double rate = 0, median = 0, tail = 0, shareOfTail = 0.99;  // requests/s; s; s
    double longest = 0, failed = 0;                             // s, 0 if it is not stated; the share of the requests
    bool isOfQuietest = false;
    double mean = 0;  // s, 0 if it is not stated
};

bool isLocustHeading(const std::vector<std::string>& titles) {
    return ranges::all_of(std::array{"Name", "Requests/s", "50%", "99%"},
                          [&](const char* title) { return placeOfTitle(titles, {title}) != kAbsent; });
}

// locust/stats.py: NAME_stats.csv has one row "Aggregated", and NAME_stats_history.csv has one for each second.
Result<LoadSummary> readLocustStatistics(SheetRows rows) {
    const std::vector<std::string> titles = rows.cells();
    SheetNumbers numbers(rows.separator());
    for (SheetRows survey = rows; survey.next();) numbers.learn(survey.cell(placeOfTitle(titles, {"Requests/s"})));
    std::optional<Error> unreadable;
    // Locust writes times in milliseconds, and N/A while it has no requests.
    const auto number = [&](const char* title, Dimension dimension = Dimension::time) {
        const std::string_view cell = rows.cell(placeOfTitle(titles, {title}));
        if (statesNothing(cell)) return 0.0;
        const Result<double> value = numbers.read(cell, dimension == Dimension::time ? "ms" : "", dimension);
        if (!value) unreadable = failureAt(std::to_string(rows.line()), "%1: %2", {title, value.error().message()});
        return value ? *value : 0.0;
    };
    std::vector<LoadSummary> all;
    while (rows.next()) {
        if (rows.cell(placeOfTitle(titles, {"Name"})) != "Aggregated") continue;
        const double rate = number("Requests/s", Dimension::number), failures = number("Failures/s", Dimension::number);
        const double median = number("50%"), tail = number("99%"), longest = number("100%");
        const double mean = number("Average Response Time");
        if (unreadable) return *unreadable;
        if (rate > 0 && median > 0 && tail > 0) all.push_back({rate, median, tail, 0.99, longest, failures / rate, false, mean});
    }
    if (all.empty()) return failure("has no row 'Aggregated' with requests; the test may have made none");
    std::ranges::sort(all, {}, [](const LoadSummary& each) { return std::tuple(each.rate, each.median, each.tail); });
    // The very quietest second has too few requests for a percentile.
    const LoadSummary& quiet = all[all.size() / 10];
    return LoadSummary{
        all.back().rate,   quiet.median,   quiet.tail, 0.99, std::ranges::max(all, {}, &LoadSummary::longest).longest,
        all.back().failed, all.size() > 1, quiet.mean};
}

bool isK6Summary(std::string_view text) {
    return text.find("\"metrics\"") != kAbsent && text.find("\"http_req") != kAbsent &&
           text.find("\"type\":\"Point\"") == kAbsent;
}

// k6 writes the values of a metric directly under --summary-export, and within "values" for handleSummary().
Result<LoadSummary> readK6Summary(std::string_view text) {
    constexpr std::uint32_t kMaxDepth = 200;
    JsonPicker picker(kMaxDepth);
    if (picker.read(text, true) != JsonPicker::Outcome::whole)
        return failureAt(placeOf(text, picker.end()), "this is no complete JSON");
    const auto number = [&](const std::string& metric, const std::string& name) {
        const JsonValue values = picker.value()["metrics"][metric];
        return (values["values"] ? values["values"] : values)[name].number().value_or(0);
    };
    LoadSummary found{number("http_reqs", "rate"), number("http_req_duration", "med") / 1000};
    found.longest = number("http_req_duration", "max") / 1000;
    found.mean = number("http_req_duration", "avg") / 1000;
    found.failed = std::max(number("http_req_failed", "rate"), number("http_req_failed", "value"));
    for (const int percent : {90, 95, 99})
        if (const double millis = number("http_req_duration", "p(" + std::to_string(percent) + ")"); millis > 0)
            std::tie(found.tail, found.shareOfTail) = std::pair(millis / 1000, percent / 100.0);
    if (!(found.rate > 0 && found.median > 0 && found.tail > 0))
        return failure("a summary of k6 needs the rate of http_reqs, and the median and a percentile of http_req_duration");
    return found;
}

Status takeSummary(const Result<LoadSummary>& summary, ServiceJob& job, ServiceStep& step, Messages& warnings) {
    constexpr double kMostOverFittedMean = 1.25;
    if (!summary) return summary.error();
    if (!job.rate && job.users == 0) job.rate = summary->rate;
    if (summary->failed > 0)
        warnings.push_back(Message("%1 % of the test's requests failed; the simulation answers them like the others",
                                   {formatNumber(100 * std::min(1.0, summary->failed), 3)}));
    if (step.time || step.p50) {
        warnings.push_back(Message("the stated time replaces the times of the file"));
        return Done{};
    }
    step.p50 = summary->median;
    const double power = inverseNormal(0.99) / inverseNormal(summary->shareOfTail);
    step.p99 = std::max(summary->median, portable(summary->median * std::pow(summary->tail / summary->median, power)));
    if (summary->longest >= summary->tail) step.longest = summary->longest;
    warnings.push_back(Message(
        "the test had %select{|up to }1%2 requests a second, and%select{| in a quiet period}1 a median of %3 and a p%4 of "
        "%5; the work is drawn lognormal with these times, which include queueing, so latencies may come out too long",
        {summary->isOfQuietest, formatNumber(summary->rate, 3), formatDuration(summary->median),
         formatNumber(100 * summary->shareOfTail), formatDuration(summary->tail)}));
    if (Status settled = step.settleTime(); !settled || summary->mean <= kMostOverFittedMean * step.mean) return settled;
    // The mean of a lognormal distribution is its median times exp(sigma² / 2).
    const double sigma = std::sqrt(2 * portableLog(summary->mean / summary->median));
    step.p99 = portable(summary->median * portableExp(sigma * inverseNormal(0.99)));
    warnings.back() = Message(
        "the test's mean of %1 is far above its median of %2, so a few requests were very slow; the work is drawn "
        "lognormal with these two times, and high percentiles are uncertain",
        {formatDuration(summary->mean), formatDuration(summary->median)});
    return step.settleTime();
}

bool isAccessLog(std::string_view text) {
    Lines lines(text);
    std::string_view line;
    for (int tried = 0; tried < 3 && lines.next(line); ++tried)
        if (placeOfLocalTime(line) != kAbsent) return true;
    return false;
}

}  // namespace

bool isRequestLog(std::string_view beginning) {
    return isAccessLog(beginning) || isK6Summary(beginning) || findHeadingRow(beginning, isJmeterHeading) ||
           findHeadingRow(beginning, isLocustHeading);
}

Status readRequestLog(std::string_view text, ServiceJob& job, Messages& warnings) {
    ServiceStep& step = job.tiers.front().steps.front();
    if (!step.calls.empty()) return failure("a log gives its times to the first step, which therefore cannot be a call");
    if (job.tiers.size() > 1 && !step.time && !step.p50)
        return failure("a logged time includes the calls of other tiers; state the time of the first step, or leave them out");
    if (const std::optional<SheetRows> heading = findHeadingRow(text, isLocustHeading))
        return takeSummary(readLocustStatistics(*heading), job, step, warnings);
    const std::optional<SheetRows> heading = findHeadingRow(text, isJmeterHeading);
    if (!heading && !isAccessLog(text)) return takeSummary(readK6Summary(text), job, step, warnings);
    Result<RequestLog> log = heading ? readJmeterResults(*heading, warnings) : AccessLogReader().read(text, warnings);
    if (!log) return log.error();
    if (!log->hasTimes && !step.time && !step.p50)
        return failure(
            "the log lacks $request_time; add it to the log_format, or state a time, as in service[requests=FILE,time=200ms]");
    takeLoggedRequests(std::move(*log), job, step, warnings);
    return Done{};
}

}  // namespace loom
