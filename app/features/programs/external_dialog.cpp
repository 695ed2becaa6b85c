#include "app/features/programs/external_dialog.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include "app/text/text.h"
#include "core/features/programs/protocols/checkers/client_workloads.h"
#include "core/features/programs/scenario/protocol_scenario.h"
#include "core/io/text/shell_text.h"
#include "sim/features/programs/external/external_run.h"
#include "sim/features/programs/external/external_scenario.h"

namespace loom {

namespace {

// Runs in the open scenario if there is one, and else on the workload.
Result<ExternalRun> runTypedCommand(const std::string& line, const FilePtr& open, const std::string& workload,
                                    RunControl& control) {
    const Result<std::vector<std::string>> command = splitCommand(line);
    if (!command) return command.error();
    const Result<ScenarioFile> file = open ? *open : protocolScenario(externalProtocolText(workload));
    const Result<ScenarioPtr> scenario = file ? resolveScenario(*file) : file.error();
    return scenario ? runExternal(**scenario, {*command}, control) : scenario.error();
}

}  // namespace

void ExternalDialog::ask(Studio& studio, QWidget* window) {
    auto* dialog = window->findChild<ExternalDialog*>();
    const bool hasOtherLanguage = dialog != nullptr && dialog->windowTitle() != tr("Run an external program");
    if (hasOtherLanguage) delete std::exchange(dialog, nullptr);
    if (dialog == nullptr) dialog = new ExternalDialog(studio, window);
    dialog->offerWorkloads();
    dialog->showStatus({});
    dialog->open();
}

ExternalDialog::ExternalDialog(Studio& studio, QWidget* window)
    : QDialog(window), studio_(studio), command_(new QLineEdit), workload_(new QComboBox), status_(new QLabel) {
    setWindowTitle(tr("Run an external program"));
    auto* warning =
        new QLabel(tr("The program must speak Maelstrom's protocol. It is started once for each node, with full access "
                      "to your files and network. Start only a program that you trust."));
    warning->setWordWrap(true);
    command_->setObjectName(QStringLiteral("externalCommand"));
    command_->setPlaceholderText(QStringLiteral("python3 echo.py"));
    command_->setMinimumWidth(60 * fontMetrics().averageCharWidth());
    workload_->setEditable(true);
    status_->setObjectName(QStringLiteral("externalStatus"));
    status_->setTextFormat(Qt::PlainText);
    status_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    status_->setWordWrap(true);
    auto* buttons = new QDialogButtonBox;
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    start_ = buttons->addButton(tr("Start the program"), QDialogButtonBox::AcceptRole);
    start_->setObjectName(QStringLiteral("startExternal"));
    connect(buttons->addButton(tr("Choose a file…"), QDialogButtonBox::ActionRole), &QPushButton::clicked, this, [this] {
        if (const QString path = QFileDialog::getOpenFileName(this, windowTitle()); !path.isEmpty())
            command_->setText(toQString(shellWord(path.toStdString())));
    });
    connect(buttons, &QDialogButtonBox::accepted, this, &ExternalDialog::start);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(this, &QDialog::rejected, &job_, &BackgroundJob::cancel);

    auto* form = new QFormLayout(this);
    form->addRow(warning);
    form->addRow(tr("Command"), command_);
    form->addRow(tr("Workload"), workload_);
    form->addRow(status_);
    form->addRow(buttons);
}

void ExternalDialog::offerWorkloads() {
    workload_->clear();
    if (const ScenarioPtr open = studio_.scenario(); open && replaceableProgram(*open))
        workload_->addItem(tr("The open scenario"));
    for (const std::string& name : clientWorkloadNames()) workload_->addItem(toQString(name + "[nodes=3]"));
}

void ExternalDialog::start() {
    const bool usesDocument = workload_->currentText() == tr("The open scenario");
    const FilePtr open = usesDocument ? studio_.document().effective() : nullptr;
    const Model model = usesDocument ? studio_.document().model() : Model();
    job_.compute([this, open, model, line = command_->text().toStdString(), workload = workload_->currentText().toStdString()](
                     RunControl& control, const BackgroundJob::Post&) {
        const Result<ExternalRun> result = runTypedCommand(line, open, workload, control);
        const DigestPtr digest = result ? makeDigest(*result->run, WithFormulas::no) : nullptr;
        return [this, result, digest, model] { take(result, digest, model); };
    });
    showStatus(tr("The program is running in real time…"));
}

// After a failure the dialog stays open, so that the user can mend the program and start it again.
void ExternalDialog::take(const Result<ExternalRun>& result, const DigestPtr& digest, const Model& model) {
    if (!result) return showStatus(errorText(result.error()));
    const RunPtr& run = result->run;
    showStatus(messageText(run->failure) + QStringLiteral("\n\n") + toQString(result->lastErrors));
    if (run->complete()) accept();
    if (run->trace->end() == Time::zero()) return;
    if (model.file) {
        RunEntry entry;
        entry.title = tr("real run");
        entry.model = model;
        entry.run = run;
        entry.digest = digest;
        studio_.display().show(RunEntry(*studio_.runs().bySerial(studio_.runs().add(std::move(entry)))), nullptr);
    } else {
        const auto file = std::make_shared<const ScenarioFile>(run->scenario->file);
        if (!studio_.openScenario(file)) return;
        studio_.adoptRun(file, run, digest);
    }
    emit studio_.viewWanted(QStringLiteral("programs"));
}

void ExternalDialog::showStatus(const QString& text) {
    status_->setText(text.trimmed());
    start_->setEnabled(!job_.busy());
    adjustSize();
}

}  // namespace loom
