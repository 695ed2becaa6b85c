// The event log as a table over the trace: no row is copied, a filter keeps only the numbers of the rows it lets through.
#pragma once

#include <vector>

#include <QAbstractTableModel>

#include "core/base/function.h"
#include "core/results/trace/run.h"

namespace loom {

// GUI thread only. A filter is worked off in slices (`continueFilter`), so that a million records freeze nothing.
class EventLogModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { timeColumn, eventColumn, subjectColumn, detailColumn, columns };

    using QAbstractTableModel::QAbstractTableModel;

    void setRun(RunPtr run);
    // Takes in what the trace has published since the last call.
    void grow();
    // Rows whose event, subject or node contains the text (case does not matter); empty shows everything.
    void setFilter(const QString& text);
    // Looks at up to `records` more records; true while some are left.
    bool continueFilter(std::size_t records);

    [[nodiscard]] std::size_t shown() const { return selects() ? rows_.size() : published_; }
    [[nodiscard]] std::size_t total() const { return published_ - figures_; }
    [[nodiscard]] bool filtering() const { return selects() && scanned_ < published_; }
    // The last row of record number < `count`; -1 if there is none.
    [[nodiscard]] int rowBefore(std::size_t count) const;
    [[nodiscard]] Record record(int row) const;
    [[nodiscard]] std::size_t recordNumber(int row) const;
    [[nodiscard]] const RunPtr& run() const { return run_; }
    // The cells of the rows shown now, times as seconds, for another thread.
    [[nodiscard]] Function<QVariant(std::size_t row, int column)> frozen() const;

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    // What is known of a name: not looked at, matches, does not.
    enum class Match : std::uint8_t { unknown, yes, no };
    // Not every record is a row: there is a filter, or a system, some of whose records only hold figures of others.
    [[nodiscard]] bool selects() const { return !filter_.isEmpty() || (run_ && run_->scenario->system); }
    [[nodiscard]] bool isShown(std::size_t number);
    [[nodiscard]] bool matches(const Record& record);
    template <class Id, class Owner>
    bool nameMatches(std::vector<Match>& cache, Id id, QString (*name)(Id, const Owner&), const Owner& owner);
    bool taskMatches(TaskId task);
    bool nodeMatches(NodeId node);
    bool dataMatches(DataId data);
    void resetFilter();
    [[nodiscard]] static QVariant cell(const Run& run, std::size_t number, int column);

    RunPtr run_;
    std::size_t published_ = 0;
    QString filter_;
    std::vector<std::uint32_t> rows_;  // record numbers the filter lets through
    std::size_t scanned_ = 0;
    std::size_t figures_ = 0;  // of those, the records that are never rows
    std::vector<Match> tasks_, nodes_, dataObjects_;
    std::vector<bool> kinds_;
};

}  // namespace loom
