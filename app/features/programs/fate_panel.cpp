#include "app/features/programs/fate_panel.h"

#include <QCoreApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QString>
#include <QVBoxLayout>

#include <algorithm>
#include <optional>
#include "app/common/picture/fault_request.h"
#include "app/models/record_text.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/model/process/message_paths.h"
#include "core/scenario/scenario.h"

namespace loom {

namespace {

// Another fate for one message: the failure plan under which it would have been lost, or would have arrived.
struct OtherFate {
    FailurePlan plan;
    QString wish;   // for a button after "What if …": "this message had arrived"
    QString title;  // names the resulting run: "n3 does not crash"
};

struct FatePhrases {
    Q_DECLARE_TR_FUNCTIONS(MessageFate)
};

bool during(Time at, Time begin, Time duration) { return at >= begin && at < begin + duration; }

// `plan` is the document's current failure plan. Absent if no change of it would alter the message's outcome.
std::optional<OtherFate> otherFate(const Scenario& scenario, const FailurePlan& plan, const MessagePath& path) {
    if (!path.from.valid()) return std::nullopt;
    const ProcessPlace& from = scenario.population->processes[path.from.index()];
    const ProcessPlace& to = scenario.population->processes[path.to.index()];
    OtherFate fate{plan, {}, {}};
    const auto without = [&](auto& rules, auto matches) {
        const auto rule = std::find_if(rules.rbegin(), rules.rend(), matches);
        if (rule == rules.rend()) return false;
        rules.erase(std::next(rule).base());
        return true;
    };
    const auto names = [&](const std::string& rule, const ProcessPlace& place) {
        return rule == "*" || rule == place.name || rule == scenario.population->programs[place.program].name;
    };
    if (!path.lost) {
        fate.plan.messages.push_back(lossOfMessage(*scenario.population, path.from, path.to, path.sent));
        fate.wish = FatePhrases::tr("this message had been lost");
        fate.title = FatePhrases::tr("a message to %1 is lost").arg(toQString(to.name));
        return fate;
    }
    if (path.reason == Reason::dropped) {
        // Only a rule that loses every message can be held responsible.
        if (!without(fate.plan.messages, [&](const MessageFault& rule) {
                return rule.loss >= 1 && names(rule.from, from) && names(rule.to, to) &&
                       during(path.sent, rule.at, rule.duration);
            }))
            return std::nullopt;
        fate.wish = FatePhrases::tr("this message had arrived");
        fate.title = FatePhrases::tr("a message to %1 arrives").arg(toQString(to.name));
        return fate;
    }
    const Platform& platform = *scenario.platform;
    if (path.reason == Reason::partitioned) {
        if (!without(fate.plan.partitions, [&](const Partition& cut) { return during(path.ended, cut.at, cut.duration); }))
            return std::nullopt;
        fate.wish = FatePhrases::tr("the network had not been cut");
        fate.title = FatePhrases::tr("the network is not cut");
        return fate;
    }
    const std::string& node = platform.node(to.node).name;
    if (path.reason != Reason::processIsDown || !without(fate.plan.crashes, [&](const NodeCrash& crash) {
            return crash.node == node && during(path.ended, crash.at, crash.repair);
        }))
        return std::nullopt;
    fate.wish = FatePhrases::tr("%1 had not crashed").arg(toQString(node));
    fate.title = FatePhrases::tr("%1 does not crash").arg(toQString(node));
    return fate;
}

}  // namespace

FatePanel::FatePanel(Studio* studio, const ProgramRecords* records, QWidget* parent)
    : QWidget(parent), studio_(studio), records_(records) {
    setObjectName(QStringLiteral("fatePanel"));
    title_ = new QLabel;
    title_->setObjectName(QStringLiteral("fateTitle"));
    QFont bold = font();
    bold.setBold(true);
    bold.setPointSizeF(bold.pointSizeF() * 1.25);
    title_->setFont(bold);
    text_ = new QLabel;
    text_->setObjectName(QStringLiteral("fateText"));
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    question_ = new QLabel(tr("What would happen if …"));
    fate_ = new QPushButton;
    fate_->setObjectName(QStringLiteral("otherFate"));
    crash_ = new QPushButton;
    crash_->setObjectName(QStringLiteral("crashHere"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, 10, 14, 10);
    column->setSpacing(5);
    for (QLabel* label : {title_, text_, question_}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        column->addWidget(label);
    }
    for (QPushButton* button : {fate_, crash_}) column->addWidget(button, 0, Qt::AlignLeft);
    request_ = new QLineEdit;
    request_->setObjectName(QStringLiteral("requestLine"));
    request_->setAccessibleName(tr("Request to the selected process"));
    send_ = new QPushButton(tr("Send"));
    send_->setObjectName(QStringLiteral("sendRequest"));
    send_->setToolTip(tr("Send the request to this process at the cursor, and run again"));
    connect(send_, &QPushButton::clicked, this, &FatePanel::sendRequest);
    connect(request_, &QLineEdit::returnPressed, this, &FatePanel::sendRequest);
    auto* requestRow = new QHBoxLayout;
    requestRow->addWidget(request_, 1);
    requestRow->addWidget(send_);
    column->insertLayout(1, requestRow);
    column->addStretch(1);
    connect(fate_, &QPushButton::clicked, this, [this] {
        if (const auto action = onFate_) action();
    });
    connect(crash_, &QPushButton::clicked, this, [this] {
        if (const auto action = onCrash_) action();
    });
    refresh();
}

void FatePanel::setProcess(ProcessId process) {
    process_ = process;
    refresh();
}

void FatePanel::setClocks(QStringList clocks) {
    clocks_ = std::move(clocks);
    refresh();
}

void FatePanel::proposeRequest(const QString& text) {
    request_->setText(text);
    request_->selectAll();
    request_->setFocus();
}

void FatePanel::offer(QPushButton* button, const QString& text, Function<void()> action) {
    button->setText(text);
    (button == fate_ ? onFate_ : onCrash_) = std::move(action);
}

// The selected process's program if it accepts typed requests; otherwise null.
const Program* FatePanel::requestedProgram() const {
    const Population* population = records_->population();
    const ProcessId process = studio_->view().selection().process();
    if (population == nullptr || process.index() >= population->processes.size() || records_->run().world == WorldKind::real)
        return nullptr;
    const Program* program = population->programOf(process).program;
    return program != nullptr && program->ask != nullptr ? program : nullptr;
}

void FatePanel::sendRequest() {
    const Program* program = requestedProgram();
    if (program == nullptr) return;
    const ProcessId process = studio_->view().selection().process();
    const ProgramInput input{studio_->view().cursor(), records_->population()->processes[process.index()].name,
                             request_->text().toStdString()};
    if (const auto words = program->ask(input.word); !words) {
        emit studio_->failed(errorText(words.error()));
        return;
    }
    const std::string name = records_->population()->programOf(process).name;
    request_->clear();
    studio_->document().editFile(labelled(records_->shortNameOf(process), toQString(input.word)), [&](ScenarioFile& file) {
        for (ProgramSpec& spec : file.programs)
            if (spec.name == name) spec.inputs.push_back(input);
        // A request at the very end of the run needs time to take effect.
        file.until = std::max(file.until, input.at + Time::fromSeconds(0.5));
    });
}

// Controls are hidden last, so that one that stays keeps the keyboard while the run plays.
void FatePanel::refresh() {
    showSelection();
    for (QPushButton* button : {fate_, crash_}) button->setVisible(!button->text().isEmpty());
    const Program* program = requestedProgram();
    if (program != nullptr)
        request_->setPlaceholderText(program->json ? tr("a message to this process") : tr("a request, such as x=7"));
    request_->setVisible(program != nullptr);
    send_->setVisible(program != nullptr);
    question_->setVisible(!fate_->text().isEmpty() || !crash_->text().isEmpty());
}

void FatePanel::showSelection() {
    const ViewState& state = studio_->view();
    offer(fate_, {});
    offer(crash_, {});
    MessagePath path;
    if (records_->population() != nullptr && state.selection().message().valid() &&
        records_->paths().pathOf(state.selection().message().value, path))
        return showMessage(path);
    if (records_->population() != nullptr && process_.index() < records_->population()->processes.size()) return showProcess();
    title_->setText(tr("Click a message or a row"));
    text_->setText(tr("What it carried, what became of it, and what else could have happened."));
}

void FatePanel::showMessage(const MessagePath& path) {
    const QString said = records_->tell(path, ProgramRecords::kFullLength), kind = records_->kindOf(path);
    const QString to = records_->shortNameOf(path.to);
    const QString way =
        path.from.valid() ? QStringLiteral("%1 → %2").arg(records_->shortNameOf(path.from), to) : QStringLiteral("→ %1").arg(to);
    title_->setText(labelled(way, kind));
    QStringList lines;
    if (!said.isEmpty()) lines << tr("It carried: %1").arg(said);
    if (path.lost && path.ended == path.sent)
        lines << tr("Sent at %1 and lost on its way: %2.").arg(momentText(path.sent), RecordText::reason(path.reason));
    else if (path.lost)
        lines << tr("Sent at %1 and lost at %2: %3.")
                     .arg(briefSeconds(path.sent.seconds(), path.ended.seconds()),
                          briefSeconds(path.ended.seconds(), path.sent.seconds()), RecordText::reason(path.reason));
    else if (path.ended.isNever())
        lines << tr("Sent at %1; still in flight when the run ended.").arg(momentText(path.sent));
    else
        lines << tr("Sent at %1, delivered after %2.").arg(momentText(path.sent), momentText(path.ended - path.sent));
    text_->setText((lines + clocks_).join(QLatin1Char('\n')));
    if (records_->run().world == WorldKind::real || studio_->document().empty()) return;
    const std::optional<OtherFate> fate = otherFate(*records_->run().scenario, studio_->document().model().file->failures, path);
    if (fate) {
        const Time at = path.sent;
        offer(fate_, fate->wish,
              [this, fate = *fate, at] { studio_->faults().fork(at, labelled(momentText(at), fate.title), fate.plan); });
    }
    offerCrash(path.from.valid() ? path.from : path.to);
}

void FatePanel::showProcess() {
    const std::size_t moment = records_->moment();
    const ProcessHistory::State state = records_->history().stateAt(process_, moment);
    title_->setText(labelled(records_->shortNameOf(process_), records_->describe(process_, state)));
    QStringList lines{tr("Since %1.").arg(momentText(state.since))};
    const Program* program = records_->population()->programOf(process_).program;
    for (std::size_t value = 0; program != nullptr && value < records_->labels(*program).values.size(); ++value)
        if (const QString now = records_->valueOf(process_, static_cast<std::uint16_t>(value), ProgramRecords::kFullLength);
            !now.isEmpty())
            lines << labelled(records_->labelText(*program, records_->labels(*program).values[value]), now);
    text_->setText(lines.join(QLatin1Char('\n')));
    if (records_->run().world == WorldKind::simulated && state.up) offerCrash(process_);
}

void FatePanel::offerCrash(ProcessId process) {
    const NodeId node = records_->population()->processes[process.index()].node;
    const Platform& platform = *records_->run().scenario->platform;
    if (node.index() >= platform.nodeCount()) return;
    offer(crash_, tr("%1 crashed at %2").arg(toQString(platform.node(node).name), momentText(studio_->view().cursor())),
          [this, node] {
              studio_->injectFault({node, studio_->view().cursor()});
          });
}

}  // namespace loom
