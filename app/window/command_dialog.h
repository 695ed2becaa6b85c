// Measures the user's command on a sample of a folder's files. Only this file starts such a command in the window.
#pragma once

#include <QDialog>
#include <optional>

#include "app/session/engine/background_job.h"
#include "app/session/engine/real_answer.h"

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QSpinBox;

namespace loom {

class Navigator;

class CommandDialog : public QDialog {
    Q_OBJECT

public:
    // `whyNotOpened` says why the folder is nothing that the window can open.
    CommandDialog(const Navigator& navigator, const QString& folder, const QString& whyNotOpened);

    // Asks whether the document's command may run on all its inputs, and then starts that.
    static void confirmRun(const Navigator& navigator);

private:
    void planSample();
    void measure();
    void showResult(const QString& text, std::optional<ScenarioFile> job);
    void openJob(const QString& view);

    const Navigator& navigator_;
    QLineEdit *inputs_, *command_;
    QSpinBox *workers_, *sample_, *planned_;
    QLabel *announcement_, *result_;
    QProgressBar* progress_;
    QPushButton *measure_ = nullptr, *answers_ = nullptr, *plan_ = nullptr;
    std::optional<ScenarioFile> measured_;
    BackgroundJob listing_, measuring_;
};

}  // namespace loom
