// The selected message, or process: what it carried and what became of it, and what else could have happened.
#pragma once

#include <QWidget>

#include "app/features/programs/program_records.h"
#include "app/session/studio/studio.h"
#include "core/base/function.h"

class QLabel;
class QLineEdit;
class QPushButton;

namespace loom {

// GUI thread.
class FatePanel : public QWidget {
    Q_OBJECT

public:
    FatePanel(Studio* studio, const ProgramRecords* records, QWidget* parent = nullptr);

    // The process is described unless a message is selected. Without either, the panel shows a hint.
    void setProcess(ProcessId process);
    // Lines on the logical clocks of the selected message.
    void setClocks(QStringList clocks);
    // Gives the keyboard to the request of the selected process, with this text to start from.
    void proposeRequest(const QString& text);
    void refresh();

private:
    [[nodiscard]] const Program* requestedProgram() const;
    void sendRequest();
    void showSelection();
    void showMessage(const MessagePath& path);
    void showProcess();
    // Gives the button its text and action. An empty text hides it.
    void offer(QPushButton* button, const QString& text, Function<void()> action = {});
    void offerCrash(ProcessId process);

    Studio* studio_;
    const ProgramRecords* records_;
    ProcessId process_;
    QStringList clocks_;
    QLabel *title_, *text_, *question_;
    QLineEdit* request_;
    QPushButton *send_, *fate_, *crash_;
    Function<void()> onFate_, onCrash_;
};

}  // namespace loom
