#include "core/features/services/workload/request_rows.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/typed_text.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/readers/table/log_table.h"
#include "core/features/readers/table/total_rows.h"
#include "core/features/services/workload/request_logs.h"

namespace loom {

namespace {

constexpr std::size_t kMaxPauses = 9;
enum RequestColumn : std::uint8_t { arrival, user, think, firstPause, firstStep = firstPause + kMaxPauses };

// A step's column has its name, or else that of its tier.
class RequestTable {
public:
    RequestTable(ServiceJob& job, Messages& warnings) : job_(job), warnings_(warnings) {
        titles_ = {" arrival arrivaltime ", " user ", " think thinktime "};
        for (std::size_t retry = 1; retry <= kMaxPauses; ++retry) titles_.push_back(" pause" + std::to_string(retry) + " ");
        for (ServiceTier& tier : job.tiers)
            for (ServiceStep& step : tier.steps) {
                if (!step.calls.empty()) continue;
                titles_.push_back(" " + ColumnTitle(step.name.empty() ? tier.name : step.name).key() +
                                  (steps_.empty() ? " work time " : " "));
                steps_.push_back(&step);
            }
    }

    Status read(std::string_view text) {
        const std::optional<SheetRows> heading = findHeadingRow(text, [](const std::vector<std::string>& titles) {
            return ranges::any_of(titles, [](const std::string& title) {
                return ColumnTitle(title).match({" arrival arrivaltime user ", UnitSuffix::word}).has_value();
            });
        });
        if (!heading) return failure("a table of requests needs a column 'arrival' or 'user', and at least one more");
        std::vector<ColumnDef> defs;
        defs.reserve(titles_.size());
        for (const std::string& synonyms : titles_) defs.push_back({synonyms, UnitSuffix::word});
        MatchedColumns matched = matchColumns(heading->cells(), defs);
        const auto has = [&](RequestColumn column) { return matched.columns[column].index != std::string::npos; };
        const auto ignore = [&](RequestColumn column) {
            if (has(column))
                matched.ignored.push_back(heading->cells()[std::exchange(matched.columns[column].index, std::string::npos)]);
        };
        // Users who think send when they have their answer, so their arrivals are outcomes.
        ignore(!has(arrival) || (has(user) && has(think)) ? arrival : user);
        if (!has(user)) ignore(think);
        if (!matched.ignored.empty())
            warnings_.push_back(Message("these columns are ignored: %1", {joinTexts(matched.ignored, ", ")}));
        if (const Status cells = readCells(*heading, matched.columns); !cells) return cells.error();
        if (order_.empty()) return failure("has no requests");
        keepRows();
        return Done{};
    }

private:
    Status readCells(SheetRows rows, const std::vector<MatchedColumn>& columns) {
        const std::vector<std::string> titles = rows.cells();
        SheetNumbers numbers(rows.separator());
        for (SheetRows survey = rows; survey.next();)
            for (const MatchedColumn& column : columns) numbers.learn(survey.cell(column.index));
        values_.resize(columns.size());
        std::map<std::string, double, std::less<>> users;
        while (rows.next()) {
            if (!rows.cells().empty() && isJustTotal(lowerCase(rows.cells().front()))) {
                warnings_.push_back(Message("line %1 is taken for a total, not a request", {std::to_string(rows.line())}));
                continue;
            }
            order_.push_back(static_cast<std::uint32_t>(order_.size()));
            for (std::size_t c = 0; c < columns.size(); ++c) {
                if (columns[c].index == std::string::npos) continue;
                const std::string_view cell = rows.cell(columns[c].index);
                if (cell.empty())
                    return failureAt(std::to_string(rows.line()), "%1: %2", {titles[columns[c].index], Message("is empty")});
                const Result<double> value = c == user ? users.emplace(cell, users.size()).first->second
                                                       : numbers.read(cell, columns[c].unit, Dimension::time);
                if (!value || *value < 0)
                    return failureAt(
                        std::to_string(rows.line()), "%1: %2",
                        {titles[columns[c].index], value ? Message("a time cannot be negative") : value.error().cause});
                values_[c].push_back(*value);
            }
        }
        job_.rows.ofUsers.resize(users.size());
        return Done{};
    }

    [[nodiscard]] std::vector<double> inOrder(std::size_t column) const {
        std::vector<double> values;
        values.reserve(values_[column].size());
        for (std::size_t row = 0; row < values_[column].size(); ++row) values.push_back(values_[column][order_[row]]);
        return values;
    }

    void keepRows() {
        constexpr double kLatestStart = 86'400;  // s; later arrivals are dates
        if (!values_[arrival].empty()) stableSort(order_, {}, [&](std::uint32_t row) { return values_[arrival][row]; });
        RequestRows& rows = job_.rows;
        rows.arrivals = inOrder(arrival);
        if (const double first = rows.arrivals.empty() ? 0 : rows.arrivals.front(); first > kLatestStart)
            for (double& each : rows.arrivals) each -= first;
        for (std::uint32_t row = 0; row < values_[user].size(); ++row)
            rows.ofUsers[static_cast<std::size_t>(values_[user][row])].push_back(row);
        rows.thinking = inOrder(think);
        for (std::size_t pause = firstPause; pause < firstStep && !values_[pause].empty(); ++pause)
            rows.pauses.push_back(inOrder(pause));
        for (std::size_t i = 0; i < steps_.size(); ++i) {
            ServiceStep& step = *steps_[i];
            step.setSamples(inOrder(firstStep + i));
            if (!step.samples.empty() && (step.time || step.p50))
                addOnce(warnings_, Message("the times of the table replace those that are stated"));
        }
    }

    ServiceJob& job_;
    Messages& warnings_;
    std::vector<std::string> titles_;  // by RequestColumn, as ColumnDef::synonyms
    std::vector<ServiceStep*> steps_;
    std::vector<std::vector<double>> values_;  // by RequestColumn, in the order of the file
    std::vector<std::uint32_t> order_;         // the rows by arrival
};

}  // namespace

Status readRequestFile(ServiceJob& job, const JobSources& sources, Messages& warnings) {
    if (!sources.read || !namesJobFile(job.requests)) return failureAt("requests", "must be a path, such as requests.csv");
    const Result<std::string> text = sources.read(job.requests);
    if (!text) return text.error();
    job.isLogged = isRequestLog(*text);
    const Status read = job.isLogged ? readRequestLog(*text, job, warnings) : RequestTable(job, warnings).read(*text);
    if (!read) return read.error().in(job.requests);
    if (job.rows.arrivals.empty() && job.rows.ofUsers.empty()) return Done{};
    if (!job.changes.empty() || job.users > 0 || job.backlog > 0 || (job.rate && job.rows.arrivals.empty()))
        return failureAt("requests", "the file states the load, so it cannot have changes, users or a backlog beside it");
    if (job.rows.arrivals.empty()) return Done{};
    // A rate makes the same requests arrive faster or more slowly.
    if (const double span = job.rows.arrivals.back(); job.rate) {
        if (!(span > 0 && *job.rate > 0)) return failureAt("rate", "needs requests that arrive over some time");
        for (double& arrival : job.rows.arrivals) arrival *= static_cast<double>(job.rows.arrivals.size()) / span / *job.rate;
    }
    if (job.duration > 1.1 * job.rows.arrivals.back() + 1)
        warnings.push_back(Message("'duration' has no effect, because the file's requests end after %1",
                                   {formatDuration(job.rows.arrivals.back())}));
    if (job.duration) std::erase_if(job.rows.arrivals, [&](double arrival) { return arrival > job.duration; });
    if (job.rows.arrivals.empty()) return failure("no request arrives in the chosen time");
    return job.rows.arrivals.back() > kMaxServiceSeconds
               ? Status(failure("the requests span more than three years; state the unit in the title, as in 'arrival_ms'")
                            .in(job.requests))
               : Done{};
}

}  // namespace loom
