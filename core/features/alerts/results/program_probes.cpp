// States, values and messages of programs, in the words of each program.
#include <map>
#include <set>
#include <utility>

#include "core/features/alerts/results/probes.h"
#include "core/io/text/lines.h"
#include "core/model/process/json_body.h"

namespace loom {

namespace {

const Population& populationOrNone(const Scenario& scenario) {
    static const Population kNobody;
    return scenario.population != nullptr ? *scenario.population : kNobody;
}

class ProgramProbes final : public ProbeSet {
public:
    explicit ProgramProbes(const Run& run)
        : run_(run),
          platform_(*run.scenario->platform),
          population_(populationOrNone(*run.scenario)),
          processes_(population_.processes.size()),
          programs_(population_.programs.size()) {
        for (std::size_t p = 0; p < processes_.size(); ++p) {
            if (programOfProcess(p).json) continue;  // its series begin when it first records them
            for (std::size_t state = 0; state < wordsOf(p).states.size(); ++state) states_.emplace_back(p, state);
            for (std::size_t value = 0; value < wordsOf(p).values.size(); ++value) values_.emplace_back(p, value);
        }
    }

    bool read(const Record& record) override {
        switch (record.kind) {
            case RecordKind::processUp:
            case RecordKind::processDown:
                processes_[record.subject] = {record.kind == RecordKind::processUp,
                                              programOfProcess(record.subject).json ? Record::kNone : 0};
                return true;
            case RecordKind::stateEntered:
                processes_[record.subject].state = record.a;
                addSlot(states_, knownStates_, {record.subject, record.a}, wordsOf(record.subject).states.size());
                return true;
            case RecordKind::valueSet:
                setValue(record);
                return true;
            case RecordKind::messageSent:
                ++programs_[population_.processes[record.b].program].sent;
                return true;
            case RecordKind::messageLost:
                ++programs_[population_.processes[record.b].program].lost;
                return true;
            default:
                return false;
        }
    }

    Probe probe(std::string_view name) override {
        if (name == "process_up")
            return {[this] { return processes_.size(); }, [this](std::size_t p) { return labelsOf(p); },
                    [this](std::size_t p, Time) { return processes_[p].up ? 1.0 : 0.0; }};
        if (name == "process_state")
            return ofWords(
                states_, "state", [this](Slot slot) { return wordsOf(slot.first).states[slot.second].name; },
                [](const Counters& process, std::size_t state) { return Reading(process.state == state ? 1 : 0); });
        if (name == "process_value")
            return ofWords(
                values_, "name", [this](Slot slot) { return wordsOf(slot.first).values[slot.second]; },
                [](const Counters& process, std::size_t value) {
                    return process.values.contains(value) ? process.values.at(value) : std::nullopt;
                });
        if (name == "raft_leader")
            return ofPrograms([this](std::size_t program) { return leaders(population_.programs[program]); });
        return ofPrograms([this, count = name == "messages_sent_total" ? &MessageCounts::sent : &MessageCounts::lost](
                              std::size_t program) { return programs_[program].*count; });
    }

private:
    struct Counters {
        bool up = false;
        std::size_t state = 0;
        std::map<std::size_t, Reading> values = {};
    };
    struct MessageCounts {
        double sent = 0, lost = 0;
    };
    using Slot = std::pair<std::size_t, std::size_t>;  // a process, and one of its states or values

    [[nodiscard]] const ProgramLabels& wordsOf(std::size_t process) const {
        return loom::labelsOf(programOfProcess(process), run_.messages.get());
    }
    [[nodiscard]] const Program& programOfProcess(std::size_t process) const {
        return *population_.programOf(ProcessId(process)).program;
    }

    void addSlot(std::vector<Slot>& slots, std::set<Slot>& known, Slot slot, std::size_t names) const {
        if (programOfProcess(slot.first).json && slot.second < names && known.insert(slot).second) slots.push_back(slot);
    }
    // Only a variable that is a number has a reading.
    void setValue(const Record& record) {
        const Program& program = programOfProcess(record.subject);
        const Reading number = program.json ? parseExactly<double>(valueText(program, run_.messages.get(), valueOf(record)))
                                            : static_cast<double>(valueOf(record));
        processes_[record.subject].values[record.extra] = number;
        if (number) addSlot(values_, knownValues_, {record.subject, record.extra}, wordsOf(record.subject).values.size());
    }

    [[nodiscard]] promql::Labels labelsOf(std::size_t process) const {
        const ProcessPlace& place = population_.processes[process];
        return {{"node", platform_.node(place.node).name},
                {"process", place.name},
                {"program", population_.programs[place.program].name}};
    }

    [[nodiscard]] Reading leaders(const ProgramInstance& program) const {
        if (program.program->entry.name != "raft") return std::nullopt;
        const std::vector<ProgramLabel>& states = program.program->words.states;
        double count = 0;
        for (std::size_t member = 0; member < program.count; ++member)
            if (const Counters& process = processes_[program.process(member).index()];
                process.up && process.state < states.size())
                count += states[process.state].name == "leader" ? 1 : 0;
        return count;
    }

    template <class Word>
    Probe ofWords(const std::vector<Slot>& slots, const char* label, Word word, Reading (*value)(const Counters&, std::size_t)) {
        const auto labels = [this, &slots, label, word](std::size_t i) {
            promql::Labels all = labelsOf(slots[i].first);
            promql::setLabel(all, label, word(slots[i]));
            return all;
        };
        return {[&slots] { return slots.size(); }, labels,
                [this, &slots, value](std::size_t i, Time) {
                    return processes_[slots[i].first].up ? value(processes_[slots[i].first], slots[i].second) : std::nullopt;
                },
                [this, &slots](std::size_t i) { return population_.processes[slots[i].first].node; }};
    }

    template <class Value>
    Probe ofPrograms(Value value) {
        return {[this] { return programs_.size(); },
                [this](std::size_t i) {
                    return promql::Labels{{"program", population_.programs[i].name}};
                },
                [value](std::size_t i, Time) -> Reading { return value(i); }};
    }

    const Run& run_;
    const Platform& platform_;
    const Population& population_;
    std::vector<Counters> processes_;
    std::vector<MessageCounts> programs_;
    std::vector<Slot> states_, values_;
    std::set<Slot> knownStates_, knownValues_;  // those of JSON programs
};

}  // namespace

std::unique_ptr<ProbeSet> makeProgramProbes(const Run& run) { return std::make_unique<ProgramProbes>(run); }

}  // namespace loom
