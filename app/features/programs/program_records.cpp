#include "app/features/programs/program_records.h"

#include <algorithm>

#include "app/features/programs/course/program_words.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/model/process/json_body.h"

namespace loom {

namespace {

// Puts a space after the commas and colons of compact JSON, so that the text can wrap, and shortens it.
QString spacedBody(const std::string& json, qsizetype length) {
    QString text;
    bool inString = false, escaped = false, wantsSpace = false;
    for (const QChar c : toQString(json)) {
        if (text.size() >= length) return text + u'…';
        if (wantsSpace && c != u' ') text += u' ';
        text += c;
        if (c == u'"' && !escaped) inString = !inString;
        escaped = c == u'\\' && !escaped;
        wantsSpace = !inString && (c == u',' || c == u':');
    }
    return text;
}

}  // namespace

ProgramRecords::ProgramRecords(ViewState* state, QObject* parent)
    : QObject(parent), state_(state), reading_(kRecordsASlice, [this](std::size_t records) { return read(records); }) {
    connect(state_, &ViewState::runChanged, this, &ProgramRecords::take);
    connect(state_, &ViewState::runGrew, this, [this] {
        if (population_) reading_.start();
    });
    take();
}

void ProgramRecords::take() {
    reading_.stop();  // still busy with the previous run
    run_ = state_->run();
    population_ = run_ ? run_->scenario->population : nullptr;
    if (population_ && population_->empty()) population_.reset();
    occurring_.clear();
    looked_ = 0;
    index_ = population_ ? std::make_unique<picture::MessageIndex>(run_) : nullptr;
    leaders_.assign(population_ ? population_->programs.size() : 0, {});
    emit replaced();
    if (population_) reading_.start();
}

void ProgramRecords::nameStates() {
    names_.clear();
    for (const ProgramInstance& program : population_->programs) {
        StateNames& names = names_.emplace_back();
        if (program.program == nullptr) continue;
        for (const ProgramLabel& word : labels(*program.program).states)
            names.states.push_back(labelText(*program.program, word.name));
        names.detail = labelText(*program.program, program.program->words.detail);
    }
}

const ProgramLabels& ProgramRecords::labels(const Program& program) const { return labelsOf(program, run_->messages.get()); }

QString ProgramRecords::labelText(const Program& program, const std::string& name) const {
    return messageText(picture::programWord(*population_, program, name, state_->aliases()));
}

void ProgramRecords::noteWord(const Record& record) {
    const std::size_t processes = population_->processes.size();
    if ((record.kind != RecordKind::stateEntered && record.kind != RecordKind::processUp) || record.subject >= processes) return;
    const std::size_t state = record.kind == RecordKind::stateEntered ? record.a : 0;
    if (const ProgramLabels* words = wordsOf(record.process()); words != nullptr && state < words->states.size())
        occurring_.insert(words->states[state].name);
}

bool ProgramRecords::leads(ProcessId process, const ProcessHistory::State& state) const {
    const ProgramLabels* words = wordsOf(process);
    return state.up && words != nullptr && state.state < words->states.size() && words->states[state.state].name == "leader";
}

void ProgramRecords::noteLeader(ProcessId process, const ProcessHistory::State& state) {
    auto& leaders = leaders_[population_->processes[process.index()].program];
    if (leads(process, state) && (leaders.empty() || state.detail > leaders.back().detail)) leaders.push_back(state);
}

Time ProgramRecords::supersededAt(ProcessId process, const ProcessHistory::State& state) const {
    const auto& leaders = leaders_[population_->processes[process.index()].program];
    const auto next = ranges::upper_bound(leaders, state.detail, {}, &ProcessHistory::State::detail);
    return leads(process, state) && next != leaders.end() ? next->since : Time::never();
}

bool ProgramRecords::read(std::size_t records) {
    const bool more = index_->update(records);
    nameStates();  // a running program may have named new ones
    for (; looked_ < history().read(); ++looked_) {
        const Record& record = (*run_->trace)[looked_];
        noteWord(record);
        if (record.kind == RecordKind::stateEntered && record.subject < population_->processes.size())
            noteLeader(record.process(), history().stateOf(static_cast<std::uint32_t>(looked_)));
    }
    emit grew();
    return more;
}

std::size_t ProgramRecords::moment() const {
    const Replay* replay = state_->replay();
    return replay == nullptr ? 0 : std::min(replay->position(), history().read());
}

const ProgramLabels* ProgramRecords::wordsOf(ProcessId process) const {
    const Program* program = population_->programOf(process).program;
    return program == nullptr ? nullptr : &labels(*program);
}

QString ProgramRecords::nameOf(ProcessId process) const {
    if (process.index() >= population_->processes.size()) return {};
    const QString alias = shortNameOf(process);
    return alias != toQString(index_->shortNameOf(process)) ? alias
                                                            : state_->nameOf(population_->processes[process.index()].name);
}

QString ProgramRecords::shortNameOf(ProcessId process) const { return state_->nameOf(index_->shortNameOf(process)); }

QString ProgramRecords::kindOf(const MessagePath& path) const { return messageText(index_->typeOf(path, state_->aliases())); }

QString ProgramRecords::valueOf(ProcessId process, std::uint16_t value, qsizetype length) const {
    const Program* program = population_->programOf(process).program;
    const std::optional<std::uint64_t> now = history().valueAt(process, value, moment());
    if (!now || program == nullptr) return {};
    return program->json ? spacedBody(valueText(*program, run_->messages.get(), *now), length) : countText(*now);
}

QString ProgramRecords::tell(const MessagePath& path, qsizetype length) const {
    if (!run_->messages) return {};
    const Words words = (*run_->messages)[path.number];
    const ProcessId speaker = path.from.valid() ? path.from : path.to;
    const Program* program = population_->programOf(speaker).program;
    if (program != nullptr && program->json) return spacedBody(program->tell(path.kind, words), length);
    if (program != nullptr && program->tell != nullptr) return toQString(program->tell(path.kind, words));
    QStringList numbers;
    for (const std::uint64_t word : words.first(std::min<std::size_t>(words.size(), 8))) numbers << countText(word);
    return listed(numbers);
}

QString ProgramRecords::describe(ProcessId process, const ProcessHistory::State& state) const {
    return listed(wordsFor(process, state));
}

QStringList ProgramRecords::wordsFor(ProcessId process, const ProcessHistory::State& state) const {
    if (state.turn == Record::kNone) return {};
    if (!state.up) return {tr("down")};
    const ProgramLabels* words = wordsOf(process);
    if (state.state == Record::kNone || words == nullptr || state.state >= words->states.size()) return {tr("up")};
    const StateNames& names = names_[population_->processes[process.index()].program];
    // A detail is recorded when its state begins, so 0 says nothing about what happens in the state.
    if (names.detail.isEmpty() || state.detail == 0) return {names.states[state.state]};
    return {names.states[state.state], QStringLiteral("%1 %2").arg(names.detail).arg(state.detail)};
}

Tone ProgramRecords::toneOf(ProcessId process, const ProcessHistory::State& state) const {
    const ProgramLabel* role = index_->roleOf(process, state);
    return role != nullptr ? role->tone : Tone::quiet;
}

}  // namespace loom
