// Tells the totals and subtotals of a table from its tasks.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace loom {

// Whether a name in lower case is "total" or a word like it.
bool isJustTotal(const std::string& name);

// A total has a name that says so, no dependencies either way, and the sum of the durations above it: of all, or of those since
// the total before. A row called just "Total" needs no such sum.
class TotalRows {
public:
    // Names and ids are in lower case.
    struct Row {
        std::size_t line = 0;
        std::string name{}, id{};
        std::optional<double> seconds{};
        bool hasParents = false;
    };

    // Call this for every row in order, and then endRows().
    void addRow(Row row);
    void endRows();
    // Whether any row might be a total. If none is, addParents() can be skipped.
    [[nodiscard]] bool hasCandidates() const { return !totals_.empty() || doubtful_; }
    // An entry of a row's dependencies: one name, or several with blanks between them.
    void addParents(const std::string& names);

    // The line numbers of the totals, ascending.
    [[nodiscard]] std::vector<std::size_t> lines() const;
    // A last row that stays a task, though it has either the name or the sum of a total.
    [[nodiscard]] std::optional<std::size_t> doubtfulLine() const;

private:
    struct Sum {
        double seconds = 0;
        std::size_t rows = 0;
    };
    [[nodiscard]] bool isSumAbove(const Row& row) const;
    [[nodiscard]] bool isNeeded(const Row& row) const;
    void watch(const Row& row);

    Sum all_, section_;
    std::vector<Row> totals_;
    std::optional<Row> doubtful_;                   // the newest row, in case it is the last
    std::unordered_map<std::string, bool> needed_;  // whether some row depends on this name or id
};

}  // namespace loom
