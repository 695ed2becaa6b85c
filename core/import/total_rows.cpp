#include "core/import/total_rows.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace loom {
namespace {

constexpr double kSumTolerance = 0.005;  // of the sum: a CSV holds the rounded figures that the cells show

bool isJustTotal(const std::string& name) {
    constexpr std::string_view kTotalNames =
        "|total|total:|totals|grand total|subtotal|sub-total|sum|summe|gesamt|zwischensumme|合计|总计|小计|";
    return kTotalNames.find("|" + name + "|") != std::string_view::npos;
}

bool mentionsTotal(std::string name) {
    std::ranges::replace_if(
        name, [](char c) { return c == ':' || c == '-' || c == '_' || c == '(' || c == ')'; }, ' ');
    name = " " + name + " ";
    return std::ranges::any_of(std::array{"total ", "totals ", " sum ", "summe ", "gesamt", "合计", "小计", "总"},
                               [&](const char* word) { return name.find(word) != std::string::npos; });
}

}  // namespace

bool TotalRows::isSumAbove(const Row& row, std::size_t leastRows) const {
    return row.seconds > 0 && std::ranges::any_of(std::array{all_, section_}, [&](const Sum& sum) {
               return sum.rows >= leastRows && std::abs(*row.seconds - sum.seconds) <= kSumTolerance * sum.seconds;
           });
}

void TotalRows::watch(const Row& row) {
    needed_.emplace(row.name, false);
    if (!row.id.empty()) needed_.emplace(row.id, false);
}

void TotalRows::addRow(Row row) {
    closing_.reset();
    doubtful_.reset();
    const bool named = mentionsTotal(row.name), justTotal = named && isJustTotal(row.name);
    if (named) watch(row);
    if (!row.hasParents && all_.rows > 0) {
        if (named && isSumAbove(row, justTotal ? 1 : 2)) {
            totals_.push_back(std::move(row));
            section_ = {};
            return;
        }
        if (named || isSumAbove(row, 2)) (justTotal ? closing_ : doubtful_) = row;
    }
    for (Sum* sum : {&all_, &section_}) *sum = {sum->seconds + row.seconds.value_or(0), sum->rows + 1};
}

void TotalRows::endRows() {
    if (closing_) totals_.push_back(*closing_);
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
