// What the player draws on the rows of processes.
#include <algorithm>

#include "core/features/formats/export/player/player_data.h"
#include "core/io/text/text_escape.h"
#include "core/model/process/json_body.h"
#include "core/model/process/message_paths.h"
#include "core/results/trace/words.h"

namespace loom {

namespace {

// A script's values and messages may take megabytes each.
std::string shortenedForPlayer(const std::string& text) {
    constexpr std::size_t kMaxBytes = 500;
    return text.size() <= kMaxBytes ? text : validUtf8(text.substr(0, kMaxBytes)) + "…";
}

void addRoles(PlayerData& data, const Population& population) {
    PlayerList roles, values;
    std::size_t changes = 0;
    for (std::size_t i = 0; i < data.records; ++i) {
        const Record& record = (*data.run.trace)[i];
        if (rowOf(record.kind).subject != Noun::process || record.subject >= population.processes.size()) continue;
        const Program& program = *population.programOf(record.process()).program;
        const ProgramLabels& words = labelsOf(program, data.run.messages.get());
        if (record.kind == RecordKind::processUp || record.kind == RecordKind::processDown) {
            roles.addRow(record.time, record.subject, record.kind == RecordKind::processUp);
        } else if (record.kind == RecordKind::stateEntered && record.a < words.states.size()) {
            const ProgramLabel& state = words.states[record.a];
            PlayerList row;
            row.add(record.time, record.subject, true, data.text(Message::ofRegistry(state.name)), static_cast<int>(state.tone));
            if (!words.detail.empty()) row.add(data.text(Message::ofRegistry(words.detail)), record.b);
            roles.add(row);
        } else if (record.kind == RecordKind::valueSet && record.extra < words.values.size()) {
            if (changes == data.limits.values) data.set("valuesEnd", record.time);
            if (++changes <= data.limits.values)
                values.addRow(record.time, record.subject, record.extra,
                              data.text(Message::ofRegistry(words.values[record.extra])),
                              shortenedForPlayer(valueText(program, data.run.messages.get(), valueOf(record))));
        }
    }
    data.leaveOut(values.size(), changes, Text("The first %1 of %2 changes of processes' values are included."));
    data.set("roles", roles);
    data.set("values", values);
}

PlayerList messageRow(PlayerData& data, const Population& population, const MessagePath& path, bool quiet, bool isUsers) {
    const ProgramLabel* word = messageWord(population, path.from, path.to, path.kind, data.run.messages.get());
    const Program& program = *population.programOf(path.from.valid() ? path.from : path.to).program;
    const auto shown = program.json && isUsers ? Message::verbatim : Message::ofRegistry;
    PlayerList row;
    row.add(path.sent, path.ended, path.from, path.to, data.text(word != nullptr ? shown(word->name) : Message()),
            static_cast<int>(word != nullptr ? word->tone : Tone::active), quiet);
    row.add(data.text(data.run.messages && program.tell != nullptr
                          ? shown(shortenedForPlayer(program.tell(path.kind, (*data.run.messages)[path.number])))
                          : Message()));
    return path.lost ? row.add(reasonWord(path.reason)) : row.add(nullptr);
}

void addMessages(PlayerData& data, const Population& population) {
    constexpr std::size_t kSlice = 100'000;
    MessagePaths paths(population, *data.run.trace);
    while (paths.read() < data.records && !data.progress.cancelled()) paths.update(std::min(kSlice, data.records - paths.read()));
    PlayerList messages;
    std::size_t quietOnes = 0, others = 0;
    const bool isUsers = hasUsersProgram(population);
    for (std::size_t i = 0; i < data.records && !data.progress.cancelled(); ++i) {
        const Record& record = (*data.run.trace)[i];
        MessagePath path;
        if (record.kind != RecordKind::messageSent || !paths.pathOf(record.subject, path)) continue;
        const ProgramLabel* word = messageWord(population, path.from, path.to, path.kind, data.run.messages.get());
        const bool quiet = word != nullptr && (word->tone == Tone::quiet || word->tone == Tone::answer);
        if (++(quiet ? quietOnes : others) <= data.limits.messages)
            messages.add(messageRow(data, population, path, quiet, isUsers));
    }
    data.leaveOut(data.limits.messages, others, Text("The first %1 of %2 messages are included."));
    data.leaveOut(data.limits.messages, quietOnes, Text("The first %1 of %2 heartbeats and answers are included."));
    data.set("messages", messages);
}

}  // namespace

void addPrograms(PlayerData& data) {
    const Population nobody;
    const Population& population = data.run.scenario->population ? *data.run.scenario->population : nobody;
    PlayerList processes;
    for (const ProcessPlace& process : population.processes)
        processes.addRow(process.name, population.programs[process.program].name);
    data.set("processes", processes);
    addRoles(data, population);
    addMessages(data, population);
}

}  // namespace loom
