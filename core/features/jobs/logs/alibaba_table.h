// The column layout of an Alibaba table of batch tasks, detected once for all passes over it.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace loom {

// Handles the traces of 2017 and 2018, and derived tables whose heading names the columns.
class AlibabaTable {
public:
    enum Field : std::size_t { task, instances, job, status, start, end, cpu };
    static constexpr std::size_t kFields = 7;

    // Detects the layout from the first heading or task within `lines` lines. The content must outlive the result.
    static std::optional<AlibabaTable> find(std::string_view content, std::size_t lines);

    // Whether the line has the table's columns; then operator[] gives its fields until the next call.
    bool cut(std::string_view line);
    [[nodiscard]] bool isHeading(std::string_view line) const;  // asks about the line last given to cut()
    // The number in a field. A comma is a decimal mark unless it separates the fields.
    [[nodiscard]] std::optional<double> number(Field field) const;
    // Empty where the table lacks the column.
    [[nodiscard]] std::string_view operator[](Field field) const {
        return columns_[field] < cut_.size() ? cut_[columns_[field]] : std::string_view();
    }
    [[nodiscard]] bool has(Field field) const { return columns_[field] != kNone; }
    [[nodiscard]] std::string_view heading() const { return heading_; }
    [[nodiscard]] std::size_t width() const { return width_; }
    // Whether the layout is that of 2017, which may count processors in ones.
    [[nodiscard]] bool isOf2017() const { return of2017_; }

private:
    static constexpr std::size_t kNone = static_cast<std::size_t>(-1);

    bool trimTo(std::size_t width);
    bool takeHeading();
    bool takeTask();

    char separator_ = ',';
    std::string_view heading_;  // empty if the table has no heading
    std::size_t width_ = 0;     // number of columns
    std::array<std::size_t, kFields> columns_{};
    bool of2017_ = false;
    std::vector<std::string_view> cut_;
};

}  // namespace loom
