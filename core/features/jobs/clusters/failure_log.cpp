#include "core/features/jobs/clusters/failure_log.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/readers/column_matcher.h"
#include "core/features/readers/table/log_table.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

constexpr std::size_t kMaxLoggedFailures = 200'000;
constexpr double kNeverRepaired = std::numeric_limits<double>::infinity();

struct OutageHeading {
    // The first six fields match LoggedFailure's parts. The most specific one that a row fills is used.
    enum Field : std::uint8_t { name, node, disk, rack, region, link, begin, end, length, day, kind, factor, kFields };

    explicit OutageHeading(const std::vector<std::string>& titles);
    [[nodiscard]] bool isComplete() const {
        return columns[begin] &&
               std::any_of(columns.begin(), columns.begin() + begin, [](const auto& each) { return bool(each); });
    }

    std::array<LogTable::Column, kFields> columns{};
    std::vector<LogTable::Column> kinds;
};

// Indexed by field. NodeName, TimeStart and TimeEnd are those of Slurm's `sacctmgr show event`.
constexpr ColumnDef kOutageColumns[OutageHeading::kFields]{
    {" component target entity device equipment unit asset name what where 组件 对象 设备 名称 gerät komponente ",
     UnitSuffix::word},
    {" node nodename nodeid nodenum nodenumber host hostname machine machineid server worker instance 节点 主机 机器 服务器"
     " knoten rechner ",
     UnitSuffix::word},
    {" disk drive 磁盘 硬盘 platte festplatte ", UnitSuffix::word},
    {" rack rackid cabinet 机架 机柜 ", UnitSuffix::word},
    {" region zone site datacenter datacentre 区域 地域 standort ", UnitSuffix::word},
    {" link cable switch 链路 交换机 ", UnitSuffix::word},
    {" start starttime timestart started startedat startdate begin began from failed failedat failure failuretime"
     " faileddate down downat downsince since probstarted outagestart at time timestamp datetime when t 开始时间 开始"
     " 故障时间 时间 beginn von zeit uhrzeit début ",
     UnitSuffix::word},
    {" end endtime timeend ended endedat enddate until to repaired repairedat restored restoredat recovered recoveredat"
     " resolved resolvedat fixed fixedat probfixed up upat back outageend 结束时间 结束 恢复时间 修复时间 ende bis fin ",
     UnitSuffix::word},
    {" duration downtime downfor outage length repair repairtime timetorepair ttr mttr for minutes hours seconds 时长"
     " 持续时间 停机时间 dauer durée ",
     UnitSuffix::word},
    {" date day 日期 datum ", UnitSuffix::word},
    {" kind type event eventtype failuretype state status action scope 类型 事件 状态 art typ ", UnitSuffix::word},
    {" factor slowdown slowdownfactor 倍数 faktor ", UnitSuffix::word}};

OutageHeading::OutageHeading(const std::vector<std::string>& titles) {
    const MatchedColumns matched = matchColumns(titles, kOutageColumns);
    for (std::size_t field = 0; field < kFields; ++field) {
        columns[field].index = matched.columns[field].index;
        columns[field].setUnit(matched.columns[field].unit, Dimension::time, field != length);
    }
    if (!columns[begin]) std::swap(columns[begin], columns[day]);
    for (std::size_t index = 0; index < titles.size(); ++index)
        if (ColumnTitle(titles[index]).match(kOutageColumns[kind])) kinds.push_back({index});
}

bool isOutageHeading(const std::vector<std::string>& titles) { return OutageHeading(titles).isComplete(); }

class FailureLogReader {
public:
    FailureLogReader(const SheetRows& heading, WorkloadDraft& draft) : table_(heading, draft), heading_(heading.cells()) {}

    FailureLog read() {
        table_.survey({column(Field::length), column(Field::factor)},
                      {column(Field::begin), column(Field::end), column(Field::day)});
        while (table_.next()) addRow();
        if (table_.hasDayNumbers())
            table_.refuse(column(Field::begin), Message("the times look like a spreadsheet's numbers of days; format those cells "
                                                        "as dates, or put '(s)' into the heading"));
        endByRepairs();
        log_.zero = table_.zero();
        log_.timesOfDay = table_.hasTimesOfDay();
        if (bareLengths_) {
            const std::string& title = table_.titles()[column(Field::length).index];
            log_.notes.push_back(
                Message("numbers under %1 have no unit and count as seconds; a heading such as %2 gives them one",
                        {shown(title), shown(title + " (min)")}));
        }
        if (skipped_ > 0)
            log_.notes.push_back(
                Message("%1 %plural{row has|rows have}1 no name or no time (first: line %2)", {skipped_, firstSkipped_}));
        if (firstUnusedFactor_ > 0)
            log_.notes.push_back(
                Message("a factor is ignored unless the row's 'type' is 'slow' (first: line %1)", {firstUnusedFactor_}));
        return std::move(log_);
    }

private:
    using Field = OutageHeading::Field;
    using Part = LoggedFailure::Part;

    [[nodiscard]] const LogTable::Column& column(Field field) const { return heading_.columns[field]; }

    // Whether the row's column "kind" has one of these words.
    [[nodiscard]] bool says(std::string_view known) const {
        return ranges::any_of(kindWords_, [&](const std::string& word) { return isListedWord(word, known); });
    }

    bool readName(LoggedFailure& row) const {
        for (const Field field : {Field::link, Field::disk, Field::node, Field::name, Field::rack, Field::region}) {
            const std::string_view name = table_.text(column(field));
            if (statesNothing(name)) continue;
            row.part = static_cast<Part>(field);
            row.name = plainTyped(name);
            const std::string_view node = table_.text(column(Field::node));
            if (field == Field::disk && !node.empty()) row.name = plainTyped(node) + "/" + row.name;
            if (field != Field::node && field != Field::name) return true;
            if (says(" disk drive hdd ssd 磁盘 硬盘 "))
                row.part = Part::disk;
            else if (says(" link cable switch 链路 "))
                row.part = Part::link;
            else if (field == Field::name && says(" rack 机架 "))
                row.part = Part::rack;
            else if (field == Field::name && says(" region 区域 "))
                row.part = Part::region;
            return true;
        }
        return false;
    }

    // A date and a time of day may stand in two columns.
    double moment(Field field) {
        const std::string_view cell = table_.text(column(field));
        const Result<double> timeOfDay = parseTimeOfDay(cell);
        if (!timeOfDay || table_.text(column(Field::day)).empty()) return table_.moment(column(field));
        return table_.moment(column(Field::day)) + *timeOfDay;
    }

    double endOf(double begin) {
        if (isUnrepaired(Field::end) || isUnrepaired(Field::length)) return kNeverRepaired;
        double end = column(Field::end) ? moment(Field::end) : RecordedRun::kUnknown;
        if (end < begin && parseTimeOfDay(table_.text(column(Field::end)))) end += kSecondsInDay;
        if (end < begin) table_.refuse(column(Field::end), Message("it ends before it begins"));
        if (!std::isnan(end)) return end;
        const LogTable::Column& length = column(Field::length);
        if (!length) return kNeverRepaired;
        const double seconds = table_.quantity(length, Dimension::time);
        bareLengths_ = bareLengths_ || (length.unit.empty() && seconds > 0 && isBareNumber(table_.text(length)));
        return std::isnan(seconds) ? kNeverRepaired : begin + seconds;
    }

    [[nodiscard]] bool isUnrepaired(Field field) const {
        return isListedWord(lowerCase(table_.text(column(field))), " never permanent forever ongoing open 永久 ");
    }

    void addRow() {
        kindWords_.clear();
        for (const LogTable::Column& kind : heading_.kinds)
            for (std::string& word : wordsOfTitle(table_.text(kind))) kindWords_.push_back(std::move(word));
        LoggedFailure row{table_.line()};
        const bool named = table_.cells().size() > 1 && readName(row);
        row.begin = named ? moment(Field::begin) : RecordedRun::kUnknown;
        if (std::isnan(row.begin)) {
            if (skipped_++ == 0) firstSkipped_ = row.line;
            return;
        }
        if (log_.rows.size() + repairs_.size() == kMaxLoggedFailures)
            return table_.refuse(column(Field::begin), Message("a log has at most %1 rows", {kMaxLoggedFailures}));
        const bool ofEvents = !column(Field::end) && !column(Field::length);
        if (ofEvents &&
            says(" up repair repaired recover recovered recovery restored resume resumed online ok back add 恢复 修复 "))
            return repairs_.push_back(std::move(row));
        row.end = endOf(row.begin);
        if (says(" pause paused hang hung freeze frozen stall stalled suspend suspended gc 暂停 "))
            row.does = LoggedFailure::Does::pause;
        if (says(" slow slowdown slowed straggler degraded throttled throttling 变慢 减速 ")) {
            row.does = LoggedFailure::Does::slowdown;
            row.factor = column(Field::factor) ? table_.quantity(column(Field::factor), Dimension::number) : 0;
            if (!(row.factor >= 1 && row.factor <= 1e9))
                table_.refuse(heading_.kinds.front(),
                              Message("a slow-down needs a 'factor' of at least 1: how many times slower"));
        } else if (firstUnusedFactor_ == 0 && !statesNothing(table_.text(column(Field::factor)))) {
            firstUnusedFactor_ = row.line;
        }
        log_.rows.push_back(std::move(row));
    }

    // An outage ends at the next row that reports the same component as up.
    void endByRepairs() {
        std::map<std::string, std::vector<double>> times;
        for (const LoggedFailure& repair : repairs_) times[repair.name].push_back(repair.begin);
        for (auto& [name, each] : times) std::ranges::sort(each);
        for (LoggedFailure& row : log_.rows) {
            const auto own = times.find(row.name);
            if (own == times.end()) continue;
            if (const auto next = ranges::lower_bound(own->second, row.begin); next != own->second.end()) row.end = *next;
        }
    }

    LogTable table_;
    OutageHeading heading_;
    FailureLog log_;
    std::vector<LoggedFailure> repairs_;
    std::vector<std::string> kindWords_;  // the words in the current row's column "kind"
    std::size_t skipped_ = 0, firstSkipped_ = 0;
    std::size_t firstUnusedFactor_ = 0;  // a line; 0 if there is none
    bool bareLengths_ = false;
};

}  // namespace

Result<FailureLog> readFailureLog(std::string_view content) {
    WorkloadDraft draft("log of failures", {}, {});  // only collects the table's errors
    FailureLog log;
    const Status read = withSheetText(content, draft, [&](std::string_view text) -> Status {
        const std::optional<SheetRows> heading = findHeadingRow(text, &isOutageHeading);
        if (!heading)
            return failure(
                "a log of failures needs a heading with what failed and when, such as 'node,start,end' or 'node,time,duration'");
        log = FailureLogReader(*heading, draft).read();
        return Done{};
    });
    if (!read) return read.error();
    if (draft.failed()) return draft.build().error();
    return log;
}

}  // namespace loom
