// A bar that offers to restore the unsaved work of a crashed window.
#pragma once

#include <memory>

#include <QFrame>

#include "app/session/studio/recovery.h"
#include "app/window/document_saver.h"

class QLabel;
class QPushButton;

namespace loom {

// The bar also backs up this window's unsaved work, and hands it over when the program restarts.
class RecoveryBar : public QFrame {
    Q_OBJECT

public:
    RecoveryBar(const Navigator& navigator, DocumentSaver& saver, Remember remember);

    // Begins to keep and to offer unsaved work, once the bar is in its window.
    void watchUnsaved();
    // Shows a message if there is nothing to restore.
    void lookForUnsaved();
    // Restores the workspace that the previous process handed over.
    void takeOver(
        const QString& folder, const Function<void()>& afterwards = [] {});
    // Starts the program with the document, the runs and the script, and closes this window.
    void handOverTo(const QString& program);
    // Restarts the program with another scale factor.
    void startAgain(double scale);
    // Asks about unsaved work. If the window may close, its recovery data is deleted.
    [[nodiscard]] bool mayClose();

protected:
    void changeEvent(QEvent* event) override;

private:
    void showRecovery();
    void recover();

    const Navigator& navigator_;
    Studio& studio_;
    DocumentSaver& saver_;
    Remember remember_;
    std::unique_ptr<Recovery> recovery_;  // null when nothing is remembered; the bar is then hidden
    bool handedOver_ = false;             // another process has taken over the workspace
    QLabel* text_;
    QPushButton *recover_, *notNow_, *discard_;
};

}  // namespace loom
