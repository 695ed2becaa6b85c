#include "app/features/editor/drawing/property_form.h"

#include <algorithm>
#include <utility>

#include <QComboBox>
#include <QFormLayout>
#include <QLabel>

#include "app/frame/controls.h"
#include "app/views/form/quantity_edit.h"
#include "core/base/ranges.h"

namespace loom {

PropertyForm::PropertyForm(QWidget* parent) : QWidget(parent), caption_(mutedLabel()), title_(headingLabel({}, 1.3)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(4);
    column->addWidget(caption_);
    column->addWidget(title_);
    title_->setObjectName("selectionTitle");
    title_->setMinimumWidth(1);
}

std::vector<PropertyForm::Row> PropertyForm::rowsOf(const Draft& draft, const ItemList& items) {
    std::vector<Row> rows;
    for (const DraftProperty& property : draft.properties) {
        if (property.unique && items.size() != 1) continue;
        QVariant first;
        const bool differ = ranges::any_of(items, [&](std::uint32_t item) {
            const QVariant value = property.get(draft.items[item]);
            if (!first.isValid()) first = value;
            return value.isValid() &&
                   (value.typeId() == QMetaType::Double ? value.toDouble() != first.toDouble() : value != first);
        });
        if (first.isValid()) rows.push_back({&property, differ ? QVariant() : first});
    }
    return rows;
}

void PropertyForm::showItems(DraftPtr draft, ItemList items) {
    std::vector<Row> rows = rowsOf(*draft, items);
    const bool same = items == items_ && std::ranges::equal(rows, rows_, [](const Row& a, const Row& b) {
                          return a.property->key == b.property->key && a.property->choices == b.property->choices;
                      });
    if (!same)
        for (QWidget* field : fields_)
            if (auto* line = qobject_cast<FieldEdit*>(field)) line->commit();
    draft_ = std::move(draft);
    items_ = std::move(items);
    rows_ = std::move(rows);
    if (!same) rebuild();
    for (std::size_t row = 0; row < rows_.size(); ++row) showValue(row);
    const QStringList captions{tr("Selected node"), tr("Selected switch"), tr("Selected rack, with the links of its nodes"),
                               tr("Selected link"), tr("Selected task"),   tr("Selected edge")};
    caption_->setText(items_.empty()      ? tr("Select something in the drawing or the table to change it.")
                      : items_.size() > 1 ? tr("Selected")
                                          : captions[static_cast<int>(draft_->items[items_.front()].kind)]);
    const QString title = draft_->titleOf(items_);
    // A long name without blanks wraps between any two letters.
    const bool fits = title_->fontMetrics().horizontalAdvance(title) <= width() ||
                      ranges::any_of(title, [](QChar c) { return c.isSurrogate(); });
    title_->setText(fits ? title : title.split(QString(), Qt::SkipEmptyParts).join(QChar(0x200B)));
    title_->setVisible(!items_.empty());
}

QWidget* PropertyForm::makeField(std::size_t row) {
    const DraftProperty& shown = *rows_[row].property;
    const auto send = [this, row](const QVariant& value) { emit edited(draft_, *rows_[row].property, items_, value); };
    if (shown.range) {
        auto* field = new QuantityEdit(*shown.range);
        if (!shown.none.isEmpty()) field->setSpecial(0, shown.none);
        connect(field, &QuantityEdit::valueEdited, this, [send](double value) { send(value); });
        return field;
    }
    if (shown.choices.isEmpty()) {
        auto* field = new FieldEdit;
        connect(field, &FieldEdit::committed, this, [send](const QString& text) { send(text.trimmed()); });
        return field;
    }
    auto* field = new QComboBox;
    field->setPlaceholderText(tr("different"));
    field->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (const QString& choice : shown.choices) field->addItem(shown.textOf(choice));
    connect(field, &QComboBox::activated, this, [send, choices = shown.choices](int index) { send(choices.value(index)); });
    return field;
}

void PropertyForm::rebuild() {
    QString focused;
    for (QWidget* field : std::exchange(fields_, {})) {
        if (field->hasFocus()) focused = field->objectName();
        field->disconnect(this);
        field->setObjectName({});
    }
    if (body_ != nullptr) {
        body_->hide();
        body_->deleteLater();
    }
    body_ = new QWidget(this);
    auto* form = new QFormLayout(body_);
    form->setContentsMargins(0, 4, 0, 0);
    form->setSpacing(8);
    form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    for (std::size_t row = 0; row < rows_.size(); ++row) {
        QWidget* field = fields_.emplace_back(makeField(row));
        field->setObjectName("field_" + rows_[row].property->key);
        field->setAccessibleName(rows_[row].property->title);
        QLabel* label = mutedLabel(rows_[row].property->title);
        label->setWordWrap(false);
        form->addRow(label, field);
    }
    layout()->addWidget(body_);
    body_->show();
    // New widgets join the end of the window's tab order; only a focusable widget can anchor them here.
    caption_->setFocusPolicy(Qt::TabFocus);
    QWidget* previous = caption_;
    for (QWidget* field : fields_) {
        setTabOrder(std::exchange(previous, field), field);
        if (field->objectName() == focused) field->setFocus();
    }
    caption_->setFocusPolicy(Qt::NoFocus);
}

void PropertyForm::showValue(std::size_t row) {
    const QVariant& value = rows_[row].value;
    if (auto* number = qobject_cast<QuantityEdit*>(fields_[row]))
        return value.isValid() ? number->setValue(value.toDouble()) : number->setDifferent();
    if (auto* choice = qobject_cast<QComboBox*>(fields_[row]))
        return choice->setCurrentIndex(value.isValid() ? static_cast<int>(rows_[row].property->choices.indexOf(value.toString()))
                                                       : -1);
    auto* text = static_cast<FieldEdit*>(fields_[row]);
    text->setPlaceholderText(value.isValid() ? rows_[row].property->none : tr("different"));
    text->setShown(value.toString());
}

void PropertyForm::focusFirst() {
    if (!fields_.empty()) fields_.front()->setFocus(Qt::TabFocusReason);
}

}  // namespace loom
