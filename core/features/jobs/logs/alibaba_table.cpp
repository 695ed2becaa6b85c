#include "core/features/jobs/logs/alibaba_table.h"

#include <algorithm>
#include <cctype>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

using Field = AlibabaTable::Field;

constexpr std::string_view kStates[] = {"Terminated", "Failed", "Running", "Waiting", "Ready", "Cancelled", "Interrupted"};

// Names of columns in small letters without anything else: as in schema.txt of cluster-trace-v2018, trace_201708.md and
// schema.csv of cluster-trace-v2017 and pai_task_table.header of cluster-trace-gpu-v2020 (github.com/alibaba/clusterdata).
constexpr std::pair<std::string_view, Field> kNames[] = {
    {"taskname", Field::task},         {"taskid", Field::task},       {"task", Field::task},
    {"instancenum", Field::instances}, {"instnum", Field::instances}, {"numberofinstances", Field::instances},
    {"jobname", Field::job},           {"jobid", Field::job},         {"job", Field::job},
    {"status", Field::status},         {"starttime", Field::start},   {"createtimestamp", Field::start},
    {"taskcreatetime", Field::start},  {"endtime", Field::end},       {"modifytimestamp", Field::end},
    {"taskendtime", Field::end},       {"plancpu", Field::cpu},       {"numberofcpusrequestedperinstanceinthetask", Field::cpu}};
constexpr std::size_t kFewestNames = 4;  // known titles needed to recognise the heading

std::string lettersOf(std::string_view name) {
    std::string letters;
    for (const unsigned char c : name)
        if (std::isalnum(c) != 0) letters += static_cast<char>(std::tolower(c));
    return letters;
}

bool isState(std::string_view word) { return std::find(std::begin(kStates), std::end(kStates), word) != std::end(kStates); }

}  // namespace

// Spreadsheets put empty fields at the end of every line.
bool AlibabaTable::trimTo(std::size_t width) {
    while (cut_.size() > width && cut_.back().empty()) cut_.pop_back();
    return cut_.size() == width;
}

bool AlibabaTable::takeHeading() {
    columns_.fill(kNone);
    std::size_t known = 0;
    bool created = false;
    for (std::size_t column = 0; column < cut_.size(); ++column) {
        const std::string letters = lettersOf(cut_[column]);
        if (letters == "instancename") return false;  // a table of instances, many a task
        const auto* const name =
            std::find_if(std::begin(kNames), std::end(kNames), [&](const auto& pair) { return pair.first == letters; });
        if (name == std::end(kNames) || columns_[name->second] != kNone) continue;
        columns_[name->second] = column;
        created = created || letters == "createtimestamp" || letters == "taskcreatetime";
        ++known;
    }
    if (known < kFewestNames || columns_[task] == kNone) return false;
    while (cut_.back().empty()) cut_.pop_back();
    width_ = cut_.size();
    of2017_ = created;
    return true;
}

// Without a heading the order is that of the trace: nine columns in 2018, eight in 2017.
bool AlibabaTable::takeTask() {
    width_ = 9;
    columns_ = {0, 1, 2, 4, 5, 6, 7};
    if (trimTo(width_) && isState(cut_[4])) return true;
    width_ = 8;
    columns_ = {3, 4, 2, 5, 0, 1, 6};
    of2017_ = true;
    return trimTo(width_) && isState(cut_[5]);
}

std::optional<AlibabaTable> AlibabaTable::find(std::string_view content, std::size_t lines) {
    Lines all(content);
    for (std::string_view line; lines > 0 && all.next(line);) {
        if (line.find_first_not_of(" \t,;") == std::string_view::npos) continue;
        --lines;
        if (line.starts_with("{\"")) continue;  // a line of JSON, which may have megabytes
        for (const char separator : {',', ';', '\t', '|'}) {
            AlibabaTable table;
            table.separator_ = separator;
            splitFields(line, separator, table.cut_);
            if (table.takeHeading()) table.heading_ = line;
            if (!table.heading_.empty() || table.takeTask()) return table;
        }
    }
    return {};
}

bool AlibabaTable::cut(std::string_view line) {
    splitFields(line, separator_, cut_);
    return trimTo(width_);
}

std::optional<double> AlibabaTable::number(Field field) const {
    std::string text((*this)[field].substr(0, 100));
    if (separator_ != ',' && ranges::count(text, ',') == 1) std::replace(text.begin(), text.end(), ',', '.');
    return finiteNumber(text);
}

// Concatenated tables repeat their heading.
bool AlibabaTable::isHeading(std::string_view line) const { return line == heading_ || (*this)[task] == "task_name"; }

}  // namespace loom
