// The MPI calls of an OTF2 archive, as libotf2 reads them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/ranks/model/rank_source.h"

namespace loom {

// Recognises the chunk header with which anchor, definition and event files begin.
constexpr bool isPartOfOtf2(std::string_view content) {
    return content.size() > 2 && content[0] == '\x03' && (content[1] == '\x42' || content[1] == '\x23');
}

struct Otf2Call {
    enum class Kind : std::uint8_t { compute, send, receive, unnamedReceive, collective, wait, waitAll, dropped };
    // How the sizes of a collective are counted, where its kind leaves that open.
    enum class Sizes : std::uint8_t { even, uneven, exclusive };
    static constexpr std::uint64_t kBlocking = UINT64_MAX;

    Kind kind = Kind::compute;
    SendMode mode = SendMode::standard;
    CollectiveKind collective = CollectiveKind::barrier;
    Sizes sizes = Sizes::even;
    std::uint32_t communicator = 0;  // by its id in the archive
    std::uint32_t peer = 0;          // the peer, or the root of a collective
    std::uint32_t tag = 0;
    std::uint64_t request = kBlocking;
    double amount = 0;    // s computed, or B sent
    double received = 0;  // B, of a collective
};

struct Otf2Communicator {
    std::vector<std::uint32_t> members = {};  // empty: MPI_COMM_SELF
    bool hasGlobalRanks = false;              // the communicator's events use global ranks
};

struct Otf2Archive {
    std::vector<std::vector<Otf2Call>> ranks;
    std::map<std::uint32_t, Otf2Communicator> communicators;  // by id; without intercommunicators
    double seconds = 0;  // time from the first rank that leaves MPI_Init to the last that enters MPI_Finalize
    bool isOfEzTrace = false;
    Messages warnings;
};

// libotf2 can only read from disk, so the files are copied to a temporary folder one at a time.
Result<Otf2Archive> readOtf2Archive(std::string_view anchor, const RankSource& source);

}  // namespace loom
