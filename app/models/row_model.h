// The base of a read-only table that is described by its headings and by one function for a row.
#pragma once

#include <QAbstractTableModel>

namespace loom {

// GUI thread only. Answers the roles for display, tooltips, alignment and export (kBareRole).
class RowModel : public QAbstractTableModel {
public:
    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : rows_; }
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override { return parent.isValid() ? 0 : columns_; }
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

protected:
    struct Heading {
        QString title{};
        QString unit{};  // of the exported numbers
        QString tip{};
        QString exportTitle{};  // replaces the title in exports, unless it is empty
    };
    struct Cell {
        QString text{};
        QVariant bare{};  // what is exported: a number in SI base units, or a text, which is also aligned left
    };
    struct Row {
        QList<Cell> cells{};
        QString tip{};
    };

    RowModel(int columns, QObject* parent) : QAbstractTableModel(parent), columns_(columns) {}
    [[nodiscard]] virtual QList<Heading> headings() const = 0;
    [[nodiscard]] virtual Row rowAt(std::size_t index) const = 0;
    // Follows beginResetModel() and the change of the data.
    void endReset(std::size_t rows);
    static Cell textCell(const QString& text) { return {text, text}; }

private:
    int columns_, rows_ = 0;
    mutable int cachedIndex_ = -1;
    mutable Row cached_;
};

}  // namespace loom
