// Gossip: news that spreads from member to member in rounds, rumours that stop, and averaging.
#pragma once

#include "core/base/message.h"
#include "core/model/process/program.h"

namespace loom {

Program gossipProgram();

namespace gossip {

enum State : std::uint32_t { ignorant, spreading, silent };  // a silent member knows the news but no longer spreads it
enum Value : std::uint16_t { estimate };                     // averaging: in millionths
// The payload begins with the round. `question` adds whether the asker knew the news before this round; `exchange` and
// `difference` add the bits of a number.
enum MessageKind : std::uint16_t { news, question, known, exchange, difference };

std::unique_ptr<Process> makeMember(const Population&, const ProgramInstance&, std::size_t member);
std::unique_ptr<FigureFold> makeFigures(const Population&, const ProgramInstance&);
std::vector<ExpectedFigure> laws(const Population&, const ProgramInstance&, const Platform&);

}  // namespace gossip
}  // namespace loom
