// All nodes, tasks or edges, a row each. What is typed into a cell goes to every marked row.
#pragma once

#include <QTableView>

#include "app/features/editor/drawing/edit_queue.h"

namespace loom {

class PropertyModel;

class PropertyTable : public QTableView {
    Q_OBJECT

public:
    explicit PropertyTable(bool ofConnections);

    // Neither emits rowsMarked.
    void showDraft(DraftPtr draft);
    void markItems(const ItemList& items);
    // Sends what is typed in an open cell. False if it cannot be read.
    bool commitCell();
    // The rows of these items, as a spreadsheet takes them.
    [[nodiscard]] QString textOf(const ItemList& items) const;

signals:
    void rowsMarked(const loom::ItemList& items);
    void edited(const loom::DraftPtr& draft, const loom::DraftProperty& property, const loom::ItemList& items,
                const QVariant& value);
    void pasted(const loom::DraftPtr& draft, const loom::DraftEdit& cells);
    void refused(const QString& cause);

protected:
    void selectionChanged(const QItemSelection& selected, const QItemSelection& deselected) override;
    void resizeEvent(QResizeEvent* event) override;
    bool event(QEvent* event) override;
    void closeEditor(QWidget* editor, QAbstractItemDelegate::EndEditHint hint) override;

private:
    friend class PropertyDelegate;
    [[nodiscard]] ItemList markedItems() const;
    // Invalid, and refused with its cause, if it cannot be read.
    QVariant valueOf(const QModelIndex& cell, const QString& typed, const QString& place);
    void pasteCells(const QString& text);
    void goDown();
    void send(const QModelIndex& cell, const ItemList& marked, const QString& typed);
    void fitColumns();

    PropertyModel* model_;
    bool following_ = false;  // the selection is being set by the page
    bool readable_ = true;    // whether the last value sent could be parsed
};

}  // namespace loom
