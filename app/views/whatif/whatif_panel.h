// The what-if sliders: any number of the scenario can be one. Moving it runs the scenario again.
#pragma once

#include <string>
#include <vector>

#include <QWidget>

#include "app/views/whatif/slider_model.h"

class QCompleter;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QSlider;
class QStandardItemModel;

namespace loom {

class QuantityEdit;
class Studio;

// The controls of a row are called KEYSlider, KEYValue and KEYRemove.
class WhatIfPanel : public QWidget {
    Q_OBJECT

public:
    explicit WhatIfPanel(Studio* studio, QWidget* parent = nullptr);

protected:
    bool eventFilter(QObject* object, QEvent* event) override;

private:
    struct Row {
        ChosenSlider chosen{};
        SliderState state{};
        QLabel* name = nullptr;
        QSlider* slider = nullptr;
        QuantityEdit* value = nullptr;
        QPushButton* remove = nullptr;
    };
    void makeSearch();
    void makeParameterMenu();
    void offerNumbers();
    void add(const QString& key);
    void makeRows();
    Row makeRow(const ChosenSlider& chosen, std::size_t index);
    void showValues();
    void showDelta();
    void moveTo(const Row& row, double value);
    [[nodiscard]] double referenceSeconds() const;

    Studio* studio_;
    QLineEdit* search_;
    QStandardItemModel* offered_;
    QCompleter* completer_;
    QLabel* delta_;
    QPushButton* parameters_;
    QPushButton* reset_;
    QScrollArea* scroll_;
    std::vector<Row> rows_;
    int drag_ = 0;  // the merge key of the move under way
};

}  // namespace loom
