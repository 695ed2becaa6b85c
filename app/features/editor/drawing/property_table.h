// All nodes or tasks, a row each. What is typed into a cell goes to every marked row.
#pragma once

#include <QTableView>

#include "app/features/editor/drawing/draft.h"

namespace loom {

class PropertyModel;

class PropertyTable : public QTableView {
    Q_OBJECT

public:
    explicit PropertyTable(QWidget* parent = nullptr);

    // Neither emits rowsMarked.
    void showDraft(DraftPtr draft);
    void markItems(const ItemList& items);
    // Sends what is typed in an open cell. False if it cannot be read.
    bool commitCell();

signals:
    void rowsMarked(const loom::ItemList& items);
    void edited(const loom::DraftPtr& draft, const loom::DraftProperty& property, const loom::ItemList& items,
                const QVariant& value);
    void refused(const QString& cause);

protected:
    void selectionChanged(const QItemSelection& selected, const QItemSelection& deselected) override;
    void resizeEvent(QResizeEvent* event) override;
    bool event(QEvent* event) override;

private:
    friend class PropertyDelegate;
    [[nodiscard]] ItemList markedItems() const;
    void send(const QModelIndex& cell, const ItemList& marked, const QString& typed);
    void fitColumns();

    PropertyModel* model_;
    bool following_ = false;  // the selection is being set by the page
    bool readable_ = true;    // whether the last value sent could be parsed
};

}  // namespace loom
