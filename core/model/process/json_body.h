// Messages as Maelstrom has them: a JSON object with a "type", and optionally "msg_id" and "in_reply_to". The text is packed into
// Words and padded with zero bytes, which JSON never contains.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/model/process/program.h"

namespace loom {

std::vector<std::uint64_t> packBody(std::string_view json);
// Refers to the memory of `words`.
std::string_view bodyText(Words words);
// Empty if the body has no type. It is fastest where "type" is the first member.
std::string bodyType(std::string_view json);

// The size on the wire is that of the text. The receiver must belong to a JSON program.
void sendBody(ProcessContext& context, ProcessId to, std::string_view json);

// A program whose messages and inputs are JSON bodies. The caller adds `make`.
Program jsonProgram(RegistryEntry entry);

// The names of a program's states, values and messages in the run that has this log, which may be null. All JSON programs of a
// run share theirs. The result lives as long as the log and names every record that was in the trace before the call.
const ProgramLabels& labelsOf(const Program& program, const MessageLog* log);
// The value of a valueSet record as JSON text.
std::string valueText(const Program& program, const MessageLog* log, std::uint64_t value);

}  // namespace loom
