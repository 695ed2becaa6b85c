// Everything that is open, as files for other programs: what to write, as what, what that leaves out, and where to.
#pragma once

#include <QDialog>

#include "app/features/formats/export_form.h"
#include "core/base/function.h"

class QProgressBar;
class QTreeWidget;

namespace loom {

// GUI thread, modal to its window. Hidden views compute nothing, so what is chosen comes into sight behind the dialog until it
// closes. `studio`, `rooms` and `choices`, which it reads and changes, outlive it.
class ExportDialog : public QDialog {
    Q_OBJECT

public:
    // Pauses the run. It opens on exportAtHand(), else on the last choice.
    ExportDialog(Studio* studio, PageStack* rooms, ExportChoices* choices);

    void reject() override;

signals:
    void written(const QString& path);

private:
    QWidget* makeButtons();
    void makeFolds(const ViewInfo* view);
    void bringIntoSight(const ViewInfo& view);
    void fillTree(const QString& chosen);
    void follow();
    [[nodiscard]] const ExportItem* item() const;
    [[nodiscard]] bool busy() const { return exports_.busy() || gathering_.isActive(); }
    void itemChosen();
    void say(const QString& sentence, bool wrong = false);
    void showState();
    [[nodiscard]] bool mayWrite(QStringList files);
    void begin(const QString& target);
    // One step of what the GUI thread must do; the last starts the job.
    void gather();
    void stop();

    Studio* studio_;
    PageStack* rooms_;
    const ViewInfo& firstPage_;  // in sight when it opened
    ExportChoices* choices_;
    Exports exports_;
    QList<ExportItem> items_;
    QTreeWidget* tree_;
    ExportForm* details_;
    QLabel* state_;
    QPushButton *export_, *copy_, *stop_, *close_;
    QProgressBar* progress_;
    QTimer watch_, gathering_;
    QString said_;
    QString target_;  // of the export under way; empty: the clipboard
    std::unique_ptr<ModelReader> reader_;
    Function<void()> restoreSight_;  // null while the window shows what it did at first
};

}  // namespace loom
