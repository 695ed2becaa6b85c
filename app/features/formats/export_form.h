// The settings for one item of the export dialog, and the job that writes it.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/features/formats/export_items.h"
#include "app/features/formats/figure_order.h"
#include "app/models/table_text.h"
#include "app/session/engine/exports.h"

class QCheckBox;
class QComboBox;
class QDoubleSpinBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace loom {

class FigureForm;

// What was chosen last.
struct ExportChoices {
    QString folder;
    QString item;  // the key of the item; empty before the first export
    QString picture = QStringLiteral("pdf"), table = QStringLiteral("csv");
    double scale = 2;
    bool anonymise = false;
    FigureStyle figure{};
};

class ExportForm : public QWidget {
    Q_OBJECT

public:
    ExportForm(Studio* studio, PageStack* pages, ExportChoices* choices);
    [[nodiscard]] bool chosenIs(ExportGroup group) const { return item_ && item_->group == group; }
    void setItem(const ExportItem* chosen);
    // Unlike setItem(), it keeps what was chosen and typed.
    void updateItem(const ExportItem* chosen);
    void setBusy(bool busy);
    void showLosses(const QStringList& sentences);
    [[nodiscard]] QString path() const;
    [[nodiscard]] bool figureIsReady() const;
    // `files` holds the target, and becomes all that the job writes. Only a table has a `reader`.
    Result<Exports::Write> makeJob(const QString& target, ModelReader* reader, QStringList& files);
    void keepChoices(const QString& target);

signals:
    void changed();

private:
    struct ChosenFigure;
    [[nodiscard]] const ExportItem* item() const { return item_ ? &*item_ : nullptr; }
    void formatChosen();
    [[nodiscard]] QString extension() const;
    [[nodiscard]] QStringList endings() const;
    void suggest();
    void chooseFile();
    [[nodiscard]] ScenarioPtr scenarioWithUsers() const;
    Result<ChosenFigure> recordChosenFigure(const QString& output);
    void showPreview();

    Studio* studio_;
    PageStack* pages_;
    ExportChoices* choices_;
    std::optional<ExportItem> item_;
    QFormLayout* form_;
    QComboBox *format_, *language_, *table_;
    QDoubleSpinBox* scale_;
    QCheckBox* anonymise_;
    FigureForm* figure_;
    QLabel* losses_;
    QLineEdit* file_;
    QPushButton* browse_;
    QTimer previewPause_;
};

}  // namespace loom
