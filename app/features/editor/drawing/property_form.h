// The properties of the selected items as fields; "different" where they differ.
#pragma once

#include <vector>

#include <QWidget>

#include "app/features/editor/drawing/draft.h"

class QLabel;

namespace loom {

class PropertyForm : public QWidget {
    Q_OBJECT

public:
    explicit PropertyForm(QWidget* parent = nullptr);

    // Fields keep the focus and what is typed in them while the same items have the same properties.
    void showItems(DraftPtr draft, ItemList items);
    void focusFirst();

signals:
    // `items` are those of `draft` that were selected when the value was typed.
    void edited(const loom::DraftPtr& draft, const loom::DraftProperty& property, const loom::ItemList& items,
                const QVariant& value);

private:
    struct Row {
        const DraftProperty* property = nullptr;
        QVariant value{};  // invalid if the items differ
    };
    static std::vector<Row> rowsOf(const Draft& draft, const ItemList& items);
    QWidget* makeField(std::size_t row);
    void rebuild();
    void showValue(std::size_t row);

    DraftPtr draft_;
    ItemList items_;
    std::vector<Row> rows_;
    std::vector<QWidget*> fields_;
    QLabel *caption_, *title_;
    QWidget* body_ = nullptr;
};

}  // namespace loom
