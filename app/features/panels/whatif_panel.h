// The what-if sliders: any number of the scenario can be one. Moving it runs the scenario again.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <QWidget>

#include "app/views/whatif/slider_model.h"
#include "core/results/prediction/save_outlook.h"

class QCompleter;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QStandardItemModel;

namespace loom {

class MarkedSlider;
class QuantityEdit;
class SliderCurve;
class Studio;

// The controls of a row are called KEYSlider, KEYValue, KEYBest, KEYCurve and KEYRemove. The sliders of failureSliderKeys() come first;
// the document has one of them from its first move on.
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
        MarkedSlider* slider = nullptr;
        QuantityEdit* value = nullptr;
        QPushButton* remove = nullptr;
        QPushButton* best = nullptr;
        SliderCurve* curve = nullptr;
    };
    void makeSearch();
    void makeParameterMenu(QPushButton* button, const std::string& prefix);
    void offerNumbers();
    void add(const QString& key);
    [[nodiscard]] std::vector<ChosenSlider> slidersToShow() const;
    void followDocument();
    void makeRows();
    void showBest(Row& row);
    Row makeRow(const ChosenSlider& chosen, std::size_t index);
    void showValues();
    void showDelta();
    void moveTo(std::size_t index, double value);
    [[nodiscard]] double referenceSeconds() const;

    Studio* studio_;
    QLineEdit* search_;
    QStandardItemModel* offered_;
    QCompleter* completer_;
    QLabel* delta_;
    QPushButton* parameters_;
    QPushButton* system_;
    QPushButton* reset_;
    QScrollArea* scroll_;
    std::vector<Row> rows_;
    std::set<std::string> dismissed_;  // offered sliders that were removed
    std::weak_ptr<const Scenario> outlookOf_;
    std::optional<SaveOutlook> outlook_;  // of the last scenario that was resolved
    int drag_ = 0;  // the merge key of the move under way
};

}  // namespace loom
