#include "core/features/programs/results/process_rules.h"

#include <memory>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/waivable_rules.h"
#include "core/features/programs/results/verdict_rules.h"
#include "core/results/trace/checker/added_rules.h"

namespace loom {

ProcessRules::ProcessRules(const Population& population, const FailurePlan& failures, std::size_t nodes)
    : population_(population), failures_(failures), lives_(population.processes.size()), homes_(nodes) {}

void ProcessRules::read(std::size_t index, const Record& record) {
    index_ = index;
    now_ = record.time;
    switch (record.kind) {
        case RecordKind::nodeDown:
            if (homes_[record.subject].up) homes_[record.subject] = {false, record.time};
            return;
        case RecordKind::nodeUp:
            homes_[record.subject].up = true;
            return;
        case RecordKind::processUp:
            return begin(record);
        case RecordKind::processDown:
            return end(record);
        case RecordKind::stateEntered:
        case RecordKind::valueSet:
        case RecordKind::itemSet:
            return requireUp(record.process(), "records something");
        case RecordKind::workBegin:
            requireUp(record.process(), "computes");
            if (record.node() != population_.processes[record.subject].node)
                blame("process", nameOf(record.subject) + " computes on a node that is not its own");
            return;
        case RecordKind::messageSent:
            return send(record);
        case RecordKind::messageArrived:
        case RecordKind::messageLost:
            return endMessage(record);
        default:
            return;
    }
}

void ProcessRules::begin(const Record& record) {
    Life& life = lives_[record.subject];
    const std::string& name = nameOf(record.subject);
    if (life.up) blame("process", name + " begins to live although it lives");
    if (record.b != life.count)
        blame("process", name + " begins life " + std::to_string(record.b) + ", which should be " + std::to_string(life.count));
    if (record.node() != population_.processes[record.subject].node)
        blame("process", name + " lives on a node that is not its own");
    else if (!homes_[record.a].up)
        blame("process", name + " begins to live although its node is down");
    life = {true, life.count + 1, index_};
}

// A process ends in the instant in which its node does.
void ProcessRules::end(const Record& record) {
    Life& life = lives_[record.subject];
    const Home& home = homes_[population_.processes[record.subject].node.index()];
    if (!life.up)
        blame("process", nameOf(record.subject) + " ends although it does not live");
    else if (!home.up && home.since != record.time)
        blame("process", nameOf(record.subject) + " lived on although its node was down");
    life.up = false;
}

void ProcessRules::requireUp(ProcessId process, const char* what) {
    const Home& home = homes_[population_.processes[process.index()].node.index()];
    if (!lives_[process.index()].up)
        blame("process", nameOf(process.value) + " " + what + " although it is down");
    else if (!home.up && !population_.programOf(process).program->isService)
        blame("process", nameOf(process.value) + " " + what + " although its node is down");
}

void ProcessRules::send(const Record& record) {
    const std::uint32_t number = record.subject;
    if (number != sent_.size()) {
        blame("message",
              "message " + std::to_string(number) + " is sent, which should be number " + std::to_string(sent_.size()));
        return;
    }
    Sent& sent = sent_.emplace_back(Sent{record.a, record.b, record.extra});
    if (record.a == Record::kNone) return;
    if (record.a >= lives_.size()) {
        blame("message", "message " + std::to_string(number) + " is sent by a process that does not exist");
        return;
    }
    requireUp(ProcessId(record.a), "sends a message");
    const auto& faults = failures_.messages;
    if (ranges::any_of(faults, [&](const MessageFault& fault) { return duplicates(fault, record); })) sent.copies = 2;
}

bool ProcessRules::covers(const std::string& name, std::uint32_t process) const {
    return name == "*" || name == nameOf(process) || name == population_.programOf(ProcessId(process)).name;
}

bool ProcessRules::duplicates(const MessageFault& fault, const Record& sent) const {
    return fault.duplicate > 0 && sent.time >= fault.at && (fault.duration.isNever() || sent.time - fault.at < fault.duration) &&
           covers(fault.from, sent.a) && covers(fault.to, sent.b);
}

void ProcessRules::endMessage(const Record& record) {
    const bool arrived = record.kind == RecordKind::messageArrived;
    const std::string what = "message " + std::to_string(record.subject) + (arrived ? " arrives" : " is lost");
    if (record.subject >= sent_.size()) return blame("message", what + " without having been sent");
    Sent& sent = sent_[record.subject];
    if (sent.from != record.a || sent.to != record.b || (arrived && sent.kind != record.extra))
        blame("message", what + " with another sender, receiver or kind than it was sent with");
    if (sent.ended == sent.copies)
        blame("message", what + " although it has arrived or was lost before");
    else
        ++sent.ended;
    if (arrived) requireUp(ProcessId(record.b), "receives a message");
}

void ProcessRules::finish() {
    for (std::uint32_t i = 0; i < lives_.size(); ++i) {
        const Home& home = homes_[population_.processes[i].node.index()];
        if (!lives_[i].up || home.up || home.since == now_ || population_.programOf(ProcessId(i)).program->isService) continue;
        index_ = lives_[i].last;
        blame("process", nameOf(i) + " begins a life that does not end with its node");
    }
}

void addProgramRules(AddedRules& rules) {
    static const MessageLog kNothing;
    const Run& run = rules.state.run;
    const Scenario& scenario = *run.scenario;
    if (scenario.population == nullptr) return;
    const Population& population = *scenario.population;
    const MessageLog& log = run.messages != nullptr ? *run.messages : kNothing;
    if (scenario.file.detection.use && run.detail == RecordDetail::full) rules.afterRecovery.push_back(verdictRulesFor(scenario));
    rules.ofProcesses.push_back(std::make_unique<ProcessRules>(population, scenario.file.failures, rules.state.nodes.size()));
    for (const ProgramInstance& instance : population.programs) {
        if (instance.program->rules == nullptr) continue;
        std::unique_ptr<RuleFold> own = instance.program->rules(population, instance, log);
        const auto* waivable = dynamic_cast<const WaivableRules*>(own.get());
        if (own != nullptr && (waivable == nullptr || !waivable->isWaived)) rules.ofProcesses.push_back(std::move(own));
    }
}

}  // namespace loom
