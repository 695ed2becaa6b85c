#include "app/window/command_dialog.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>
#include <QTimer>
#include <climits>

#include "app/frame/controls.h"
#include "app/frame/view_table.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/window/navigator.h"

namespace loom {

namespace {

QString findingsText(const SampledCommand& sampled, const ItemPrediction& predicted) {
    constexpr std::size_t kNamedFailures = 3;
    QStringList lines = QStringList(messageText(predicted.sentence())) + messageTexts(sampled.job.warnings);
    const KernelResults& results = sampled.results;
    for (const UnreadableImage& each : std::span(results.unreadable).first(std::min(kNamedFailures, results.unreadable.size())))
        lines << labelled(toQString(results.fileOf(each.item)), messageText(each.cause));
    return lines.join('\n') + "\n\n" + messageTexts(sampled.job.findings).join('\n');
}

QSpinBox* countField(const char* name, int most, const QString& usual) {
    auto* field = new QSpinBox;
    field->setObjectName(name);
    field->setRange(0, most);
    field->setSpecialValueText(usual);
    return field;
}

}  // namespace

CommandDialog::CommandDialog(const Navigator& navigator, const QString& folder, const QString& whyNotOpened)
    : QDialog(navigator.window()),
      navigator_(navigator),
      inputs_(new QLineEdit(QDir(folder).absolutePath())),
      command_(new QLineEdit),
      workers_(countField("commandWorkers", 256, tr("one for each core"))),
      sample_(countField("commandSample", 2000, tr("automatic"))),
      planned_(countField("commandPlanned", INT_MAX, tr("those of the folder"))),
      announcement_(mutedLabel()),
      result_(new QLabel),
      progress_(new QProgressBar) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Measure a command on these files"));
    inputs_->setToolTip(tr("A folder, or a folder with a pattern such as /*.png"));
    command_->setObjectName("commandLine");
    command_->setPlaceholderText("cwebp {} -o /dev/null");
    command_->setMinimumWidth(70 * fontMetrics().averageCharWidth());
    result_->setObjectName("commandResult");
    result_->setTextFormat(Qt::PlainText);
    result_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    result_->setWordWrap(true);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    const auto addButton = [&](const char* name, const QString& text, const Function<void()>& action) {
        QPushButton* button = buttons->addButton(text, QDialogButtonBox::ActionRole);
        button->setObjectName(name);
        connect(button, &QPushButton::clicked, this, action);
        return button;
    };
    measure_ = addButton("measureCommand", {}, [this] { measuring_.busy() ? measuring_.stop() : measure(); });
    answers_ = addButton("commandAnswers", findView("answers")->title(), [this] { openJob("answers"); });
    plan_ = addButton("commandPlan", tr("Plan"), [this] { openJob("plan"); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto* form = new QFormLayout(this);
    form->addRow(tr("Inputs"), inputs_);
    form->addRow(tr("Command"), command_);
    form->addRow(QString(), mutedLabel(tr("{} stands for a file. The command runs in %1.").arg(QDir::currentPath())));
    form->addRow(tr("Workers"), workers_);
    form->addRow(tr("Sample"), sample_);
    for (QWidget* row : std::initializer_list<QWidget*>{announcement_, progress_, result_}) form->addRow(row);
    form->addRow(tr("Inputs to plan for"), planned_);
    form->addRow(buttons);

    auto* tick = new QTimer(this);
    connect(tick, &QTimer::timeout, this, [this] {
        const auto [done, all] = measuring_.progress();
        progress_->setMaximum(static_cast<int>(all));
        progress_->setValue(static_cast<int>(done));
    });
    tick->start(100);
    connect(inputs_, &QLineEdit::textChanged, this, &CommandDialog::planSample);
    for (QSpinBox* field : {workers_, sample_}) connect(field, &QSpinBox::valueChanged, this, &CommandDialog::planSample);
    connect(command_, &QLineEdit::textChanged, this,
            [this] { showResult(measured_ ? QString() : result_->text(), std::nullopt); });
    planSample();
    showResult(tr("Type a command to learn how long it takes for all these files."), std::nullopt);
    result_->setToolTip(plainTip(whyNotOpened));
    command_->setFocus();
}

// The numbers of the announcement do not depend on the command.
void CommandDialog::planSample() {
    showResult({}, std::nullopt);
    const RealSpec real{
        .workers = static_cast<std::uint32_t>(workers_->value()), .command = "true", .inputs = inputs_->text().toStdString()};
    listing_.compute([this, real, size = static_cast<std::size_t>(sample_->value())](RunControl&, const BackgroundJob::Post&) {
        const Result<CommandSample> sample = planCommandSample(real, size, 1);
        return [this, text = sample ? sample->announcement() : sample.error().message()] {
            announcement_->setText(messageText(text));
        };
    });
}

void CommandDialog::measure() {
    const RealSpec real{.workers = static_cast<std::uint32_t>(workers_->value()),
                        .command = command_->text().toStdString(),
                        .inputs = QDir().absoluteFilePath(inputs_->text()).toStdString()};
    measuring_.compute([this, real, size = static_cast<std::size_t>(sample_->value())](
                           RunControl& control, const BackgroundJob::Post&) -> BackgroundJob::Action {
        const Result<CommandSample> sample = planCommandSample(real, size, ScenarioFile().seed);
        const Result<SampledCommand> sampled = sample ? measureCommandSample(*sample, control) : sample.error();
        const Result<ItemPrediction> predicted =
            sampled ? predictItems(sampled->job.file, sampled->job.file.real.workers) : sampled.error();
        if (!predicted) return [this, error = predicted.error()] { showResult(errorText(error), std::nullopt); };
        return [this, sampled, predicted] { showResult(findingsText(*sampled, *predicted), sampled->job.file); };
    });
    showResult({}, std::nullopt);
}

void CommandDialog::showResult(const QString& text, std::optional<ScenarioFile> job) {
    const bool isBusy = measuring_.busy();
    measured_ = std::move(job);
    result_->setText(text);
    result_->setToolTip({});
    progress_->setVisible(isBusy);
    for (QWidget* field : std::initializer_list<QWidget*>{inputs_, command_, workers_, sample_}) field->setEnabled(!isBusy);
    measure_->setText(isBusy ? tr("Stop") : measured_ ? tr("Measure again") : tr("Run the sample"));
    measure_->setEnabled(!command_->text().trimmed().isEmpty());
    answers_->setVisible(measured_.has_value());
    plan_->setVisible(measured_ && findView("plan") != nullptr);
    static_cast<QFormLayout*>(layout())->setRowVisible(planned_, !plan_->isHidden());
    (measured_ ? answers_ : measure_)->setDefault(true);
    if (measured_) answers_->setFocus();
    layout()->activate();
    resize(width(), layout()->totalHeightForWidth(std::max(width(), sizeHint().width())));
}

void CommandDialog::openJob(const QString& view) {
    if (!measured_) return;
    const auto file = std::make_shared<ScenarioFile>(*measured_);
    if (view == "plan" && planned_->value() > 0) std::get<Spec>(file->workload).set("items", std::to_string(planned_->value()));
    if (!navigator_.studio().openScenario(file)) return;
    navigator_.showView(view);
    accept();
}

void CommandDialog::confirmRun(const Navigator& navigator) {
    Document& document = navigator.studio().document();
    const FilePtr file = document.effective();
    auto* box = new QMessageBox(
        QMessageBox::Warning, tr("Run the command?"),
        tr("This command really runs, once for each input in %1. It can do all that you can, such as deleting your files.")
                .arg(QDir(toQString(file->baseFolder)).absoluteFilePath(toQString(file->real.inputs))) +
            "\n\n" + toQString(file->real.command),
        QMessageBox::Cancel, navigator.window());
    box->setObjectName("commandQuestion");
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    QPushButton* run = box->addButton(tr("Run all inputs"), QMessageBox::AcceptRole);
    run->setObjectName("commandRun");
    box->setDefaultButton(QMessageBox::Cancel);
    connect(run, &QPushButton::clicked, box, [&navigator, &document, file] {
        // The scenario's file may have been read again while the question was open.
        if (document.empty() || document.effective()->real != file->real) return;
        navigator.studio().real().start(
            {.anyLength = true, .isWatched = &navigator.page() == &navigator.watch(), .isConfirmed = true});
    });
    box->open();
}

}  // namespace loom
