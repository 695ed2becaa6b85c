#include "core/features/readers/table/total_rows.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/trim.h"

namespace loom {
namespace {

constexpr double kSumTolerance = 0.005;  // relative; a CSV holds the rounded values that the cells show

// "Total runtime", or "Align total" as spreadsheets call their subtotals; not "Compute order totals".
bool mentionsTotal(std::string name) {
    std::ranges::replace_if(
        name, [](char c) { return c == ':' || c == '-' || c == '_' || c == '(' || c == ')'; }, ' ');
    name = " " + std::string(trim(name)) + " ";
    constexpr std::array kBeginnings{" total ", " subtotal ", " sum ", " summe ", " zwischensumme ", " gesamt",
                                     " 合计",   " 小计",      " 总计", " 总共",   " 总时",           " 总耗时"};
    constexpr std::array kEnds{" total ", " subtotal ", " 汇总 ", "合计 ", "小计 "};
    return ranges::any_of(kBeginnings, [&](const char* word) { return name.starts_with(word); }) ||
           ranges::any_of(kEnds, [&](const char* word) { return name.ends_with(word); });
}

}  // namespace

bool isJustTotal(const std::string& name) {
    constexpr std::string_view kTotalNames =
        "|total|total:|totals|grand total|subtotal|sub-total|summe|gesamt|zwischensumme|合计|总计|小计|";
    return kTotalNames.find("|" + name + "|") != std::string_view::npos;
}

bool TotalRows::isSumAbove(const Row& row) const {
    return row.seconds > 0 && ranges::any_of(std::array{all_, section_}, [&](const Sum& sum) {
               return sum.rows >= 2 && std::abs(*row.seconds - sum.seconds) <= kSumTolerance * sum.seconds;
           });
}

void TotalRows::watch(const Row& row) {
    needed_.emplace(row.name, false);
    if (!row.id.empty()) needed_.emplace(row.id, false);
}

void TotalRows::addRow(Row row) {
    doubtful_.reset();
    const bool justTotal = isJustTotal(row.name), named = justTotal || mentionsTotal(row.name);
    if (named) watch(row);
    if (!row.hasParents && all_.rows > 0) {
        if (justTotal || (named && isSumAbove(row))) {
            totals_.push_back(std::move(row));
            section_ = {};
            return;
        }
        if (named || isSumAbove(row)) doubtful_ = row;
    }
    for (Sum* sum : {&all_, &section_}) *sum = {sum->seconds + row.seconds.value_or(0), sum->rows + 1};
}

void TotalRows::endRows() {
    if (doubtful_) watch(*doubtful_);
}

void TotalRows::addParents(const std::string& names) {
    const auto need = [this](const std::string& name) {
        const auto found = needed_.find(name);
        if (found != needed_.end()) found->second = true;
        return found != needed_.end();
    };
    if (need(names)) return;
    for (std::size_t at = 0, end = 0; at < names.size(); at = end + 1) {
        end = std::min(names.find(' ', at), names.size());
        need(names.substr(at, end - at));
    }
}

bool TotalRows::isNeeded(const Row& row) const { return needed_.at(row.name) || (!row.id.empty() && needed_.at(row.id)); }

std::vector<std::size_t> TotalRows::lines() const {
    std::vector<std::size_t> lines;
    for (const Row& row : totals_)
        if (!isNeeded(row)) lines.push_back(row.line);
    return lines;
}

std::optional<std::size_t> TotalRows::doubtfulLine() const {
    return doubtful_ && !isNeeded(*doubtful_) ? std::optional(doubtful_->line) : std::nullopt;
}

}  // namespace loom
