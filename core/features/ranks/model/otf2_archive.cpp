#include "core/features/ranks/model/otf2_archive.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <memory>
#include <mutex>
#include <utility>

#include "core/base/os/fresh_folder.h"
#include "core/features/ranks/model/otf2_events.h"
#include "core/features/ranks/model/rank_recorder.h"

namespace loom {

namespace {

constexpr std::size_t kMaxOtf2Members = 50'000'000;  // summed over all groups

struct Otf2Definitions {
    struct Group {
        OTF2_GroupType type = OTF2_GROUP_TYPE_UNKNOWN;
        OTF2_GroupFlag flags = 0;
        std::vector<std::uint64_t> members = {};
    };
    Otf2Dictionary dictionary;
    std::size_t locations = 0;
    std::vector<std::uint64_t> ranks;  // the OTF2 location of each rank
    std::map<OTF2_StringRef, std::string> mpiNames;
    std::map<OTF2_RegionRef, OTF2_StringRef> regions;
    std::map<OTF2_GroupRef, Group> groups;  // MPI groups only
    std::map<OTF2_CommRef, OTF2_GroupRef> communicators;
};

Otf2Definitions& otf2DefinitionsAt(void* data) { return *static_cast<Otf2Definitions*>(data); }

void setOtf2DefinitionCallbacks(OTF2_GlobalDefReaderCallbacks* callbacks) {
    OTF2_GlobalDefReaderCallbacks_SetClockPropertiesCallback(callbacks, [](void* data, std::uint64_t resolution, auto...) {
        otf2DefinitionsAt(data).dictionary.ticksPerSecond = static_cast<double>(resolution);
        return OTF2_CALLBACK_SUCCESS;
    });
    OTF2_GlobalDefReaderCallbacks_SetStringCallback(callbacks, [](void* data, OTF2_StringRef self, const char* text) {
        const std::string_view name = text != nullptr ? text : "";
        if (name.starts_with("MPI_")) otf2DefinitionsAt(data).mpiNames[self] = name;
        if (name == "EZTrace finalize") otf2DefinitionsAt(data).dictionary.isOfEzTrace = true;
        return OTF2_CALLBACK_SUCCESS;
    });
    OTF2_GlobalDefReaderCallbacks_SetLocationCallback(callbacks, [](void* data, OTF2_LocationRef, auto...) {
        ++otf2DefinitionsAt(data).locations;
        return OTF2_CALLBACK_SUCCESS;
    });
    OTF2_GlobalDefReaderCallbacks_SetRegionCallback(callbacks, [](void* data, OTF2_RegionRef self, OTF2_StringRef name, auto...) {
        otf2DefinitionsAt(data).regions[self] = name;
        return OTF2_CALLBACK_SUCCESS;
    });
    OTF2_GlobalDefReaderCallbacks_SetGroupCallback(
        callbacks, [](void* data, OTF2_GroupRef self, OTF2_StringRef, OTF2_GroupType type, OTF2_Paradigm paradigm,
                      OTF2_GroupFlag flags, std::uint32_t count, const std::uint64_t* members) {
            if (paradigm != OTF2_PARADIGM_MPI) return OTF2_CALLBACK_SUCCESS;
            if (type == OTF2_GROUP_TYPE_COMM_LOCATIONS)
                otf2DefinitionsAt(data).ranks.assign(members, members + count);
            else
                otf2DefinitionsAt(data).groups[self] = {type, flags, {members, members + count}};
            return OTF2_CALLBACK_SUCCESS;
        });
    OTF2_GlobalDefReaderCallbacks_SetCommCallback(
        callbacks, [](void* data, OTF2_CommRef self, OTF2_StringRef, OTF2_GroupRef group, auto...) {
            otf2DefinitionsAt(data).communicators[self] = group;
            return OTF2_CALLBACK_SUCCESS;
        });
}

// libotf2 allocates and iterates over as many properties as an anchor file claims before it notices that they are missing. Their
// count follows the fixed fields and three strings.
bool claimsAbsentOtf2Properties(std::string_view anchor) {
    constexpr std::size_t kFixedBytes = 46;
    std::size_t at = kFixedBytes;
    for (int texts = 0; texts < 3; ++texts) at = std::min(anchor.find('\0', at), anchor.size()) + 1;
    if (at + 4 > anchor.size()) return false;
    const bool littleEndian = anchor[1] == '\x42';
    std::size_t count = 0;
    for (std::size_t i = 0; i < 4; ++i) count = count << 8U | static_cast<unsigned char>(anchor[at + (littleEndian ? 3 - i : i)]);
    return count > anchor.size();
}

// An archive "trace" in a temporary folder, which is deleted with this object.
class Otf2Copy {
public:
    explicit Otf2Copy(const RankSource& source)
        : source_(source), stem_(std::filesystem::path(source.path).replace_extension().generic_string()) {
        if (std::error_code failed; folder_.create()) std::filesystem::create_directory(path(""), failed);
    }

    // `ending` follows the name of the archive: ".def", "/0.evt".
    [[nodiscard]] std::string path(const std::string& ending) const { return folder_.path() + "/trace" + ending; }
    [[nodiscard]] Error in(const std::string& ending, const Error& error) const { return error.in(stem_ + ending); }
    Status write(const std::string& ending, std::string_view content) const {
        if (!folder_.path().empty() && (std::ofstream(path(ending), std::ios::binary) << content).flush()) return Done{};
        return failure("an OTF2 archive is read from a copy, and the temporary folder cannot be written; set TMPDIR");
    }
    Status fetch(const std::string& ending) const {
        const Result<std::string> content = source_.read(stem_ + ending);
        return content ? writePart(ending, *content) : content.error();
    }
    // False where the archive has no such file.
    Result<bool> fetchIfThere(const std::string& ending) const {
        const Result<std::string> content = source_.read(stem_ + ending);
        if (!content) return false;
        const Status written = writePart(ending, *content);
        return written ? Result(true) : written.error();
    }
    void drop(const std::string& ending) const { std::remove(path(ending).c_str()); }

private:
    // The library reads on into stale memory, maybe for ever, where OTF2_BUFFER_END_OF_FILE and _END_OF_BUFFER are missing.
    Status writePart(const std::string& ending, std::string_view content) const {
        if (!isPartOfOtf2(content)) return in(ending, failure("is not part of an OTF2 archive"));
        return content.ends_with("\x02\x01") ? write(ending, content) : in(ending, failure("is cut off before its end"));
    }

    const RankSource& source_;
    std::string stem_;
    FreshFolder folder_;
};

class Otf2ArchiveReader {
public:
    explicit Otf2ArchiveReader(const RankSource& source) : copy_(source) {}

    Result<Otf2Archive> read(std::string_view anchor) {
        Status status = open(anchor);
        if (status) status = readDefinitions();
        if (status) status = readCommunicators();
        if (status) status = readRanks();
        if (!status) return status.error();
        return std::move(archive_);
    }

private:
    Status open(std::string_view anchor) {
        if (!anchor.substr(2).starts_with("OTF2"))
            return failure("this is a part of an OTF2 archive; open its anchor, NAME.otf2");
        if (claimsAbsentOtf2Properties(anchor)) return failure("the anchor of the OTF2 archive is damaged");
        if (Status written = copy_.write(".otf2", anchor); !written) return written;
        reader_.reset(OTF2_Reader_Open(copy_.path(".otf2").c_str()));
        if (reader_ == nullptr)
            return failure("the OTF2 library cannot read it: it is damaged, of a later version, or in SION files");
        if (Status serial = otf2Status(OTF2_Reader_SetSerialCollectiveCallbacks(reader_.get())); !serial) return serial;
        return copy_.fetch(".def");
    }

    Status readDefinitions() {
        OTF2_GlobalDefReader* global = OTF2_Reader_GetGlobalDefReader(reader_.get());
        if (global == nullptr) return copy_.in(".def", failure("the OTF2 library cannot read it"));
        OTF2_GlobalDefReaderCallbacks* callbacks = OTF2_GlobalDefReaderCallbacks_New();
        setOtf2DefinitionCallbacks(callbacks);
        Status status = otf2Status(OTF2_Reader_RegisterGlobalDefCallbacks(reader_.get(), global, callbacks, &definitions_));
        OTF2_GlobalDefReaderCallbacks_Delete(callbacks);
        std::uint64_t count = 0;
        if (status) status = otf2Status(OTF2_Reader_ReadAllGlobalDefinitions(reader_.get(), global, &count));
        if (!status) return copy_.in(".def", status.error());
        for (const auto& [region, name] : definitions_.regions)
            if (const auto found = definitions_.mpiNames.find(name); found != definitions_.mpiNames.end())
                definitions_.dictionary.mpiRegions[region] = found->second;
        archive_.isOfEzTrace = definitions_.dictionary.isOfEzTrace;
        if (archive_.isOfEzTrace)
            addOnce(archive_.warnings,
                    Message("EZTrace records less than Score-P: an MPI_Irecv takes any message of MPI_COMM_WORLD, the last of a "
                            "series of waits waits for all, and calls without events, such as MPI_Sendrecv, count as computing"));
        if (definitions_.ranks.empty()) return failure("the archive has no MPI ranks");
        if (definitions_.ranks.size() > kMaxProgramRanks) return failure("more than %1 ranks", {kMaxProgramRanks});
        if (std::set(definitions_.ranks.begin(), definitions_.ranks.end()).size() < definitions_.ranks.size())
            return failure("two ranks have the same OTF2 location");
        if (definitions_.dictionary.ticksPerSecond <= 0) return failure("the archive does not state its timer resolution");
        if (definitions_.locations > definitions_.ranks.size())
            addOnce(archive_.warnings, Message("only one thread per rank is replayed; other threads and devices are left out"));
        return Done{};
    }

    Status readCommunicators() {
        std::size_t members = 0;
        for (const auto& [id, groupId] : definitions_.communicators) {
            const auto found = definitions_.groups.find(groupId);
            if (found == definitions_.groups.end()) continue;
            const Otf2Definitions::Group& group = found->second;
            if (group.type == OTF2_GROUP_TYPE_COMM_SELF) archive_.communicators[id] = {};
            if (group.type != OTF2_GROUP_TYPE_COMM_GROUP || group.members.empty()) continue;
            if ((members += group.members.size()) > kMaxOtf2Members) return failure("the archive has too many communicators");
            const std::set distinct(group.members.begin(), group.members.end());
            if (distinct.size() < group.members.size() || *distinct.rbegin() >= definitions_.ranks.size())
                return failure("communicator %1 has a rank twice, or one that does not exist", {id});
            archive_.communicators[id] = {{group.members.begin(), group.members.end()},
                                          (group.flags & OTF2_GROUP_FLAG_GLOBAL_MEMBERS) != 0};
        }
        return Done{};
    }

    // A location's own definitions, which it need not have, map its ids to those of the archive and correct its clock.
    Result<Otf2Rank> readRank(OTF2_LocationRef location, std::size_t maxCalls) {
        const std::string events = "/" + std::to_string(location) + ".evt", own = "/" + std::to_string(location) + ".def";
        if (const Status fetched = copy_.fetch(events); !fetched) return fetched.error();
        OTF2_EvtReader* eventReader = OTF2_Reader_GetEvtReader(reader_.get(), location);
        if (eventReader == nullptr) return copy_.in(events, failure("the OTF2 library cannot read it"));
        const Result<bool> hasOwn = copy_.fetchIfThere(own);
        if (!hasOwn) return hasOwn.error();
        if (OTF2_DefReader* local = *hasOwn ? OTF2_Reader_GetDefReader(reader_.get(), location) : nullptr) {
            std::uint64_t count = 0;
            const Status read = otf2Status(OTF2_Reader_ReadAllLocalDefinitions(reader_.get(), local, &count));
            if (!read) return copy_.in(own, read.error());
            OTF2_Reader_CloseDefReader(reader_.get(), local);
        }
        Result<Otf2Rank> rank = readOtf2Events(reader_.get(), eventReader, definitions_.dictionary, maxCalls);
        OTF2_Reader_CloseEvtReader(reader_.get(), eventReader);
        copy_.drop(events);
        if (!rank) return copy_.in(events, rank.error());
        return rank;
    }

    Status readRanks() {
        for (const OTF2_LocationRef location : definitions_.ranks) OTF2_Reader_SelectLocation(reader_.get(), location);
        if (Status opened = otf2Status(OTF2_Reader_OpenDefFiles(reader_.get())); !opened) return opened;
        if (Status opened = otf2Status(OTF2_Reader_OpenEvtFiles(reader_.get())); !opened) return opened;
        std::vector<Otf2Rank> ranks;
        auto callsLeft = static_cast<std::size_t>(kMaxRankOperations);
        OTF2_TimeStamp begin = UINT64_MAX, end = 0;
        for (const OTF2_LocationRef location : definitions_.ranks) {
            Result<Otf2Rank> rank = readRank(location, callsLeft);
            if (!rank) return rank.error();
            callsLeft -= std::min(callsLeft, rank->calls.size());
            begin = std::min(begin, rank->begin.value_or(begin));
            end = std::max(end, rank->end);
            if (rank->hasOneSidedCalls)
                addOnce(archive_.warnings, Message("one-sided communication counts as computing, for as long as it took"));
            ranks.push_back(std::move(*rank));
        }
        if (begin > end) return failure("the archive has no events");
        const auto secondsTo = [&](OTF2_TimeStamp time) {
            return static_cast<double>(time - begin) / definitions_.dictionary.ticksPerSecond;
        };
        archive_.seconds = secondsTo(end);
        for (Otf2Rank& rank : ranks) {
            rank.calls.insert(rank.calls.begin(), {.amount = secondsTo(rank.begin.value_or(begin))});
            archive_.ranks.push_back(std::move(rank.calls));
        }
        return Done{};
    }

    Otf2Copy copy_;
    std::unique_ptr<OTF2_Reader, OTF2_ErrorCode (*)(OTF2_Reader*)> reader_{nullptr, OTF2_Reader_Close};
    Otf2Definitions definitions_;
    Otf2Archive archive_;
};

// Replaces the library's error handler, which prints.
OTF2_ErrorCode keepOtf2Silent(void*, const char*, std::uint64_t, const char*, OTF2_ErrorCode code, const char*, va_list) {
    return code;
}

}  // namespace

Result<Otf2Archive> readOtf2Archive(std::string_view anchor, const RankSource& source) {
    static std::once_flag silenced;
    std::call_once(silenced, [] { OTF2_Error_RegisterCallback(keepOtf2Silent, nullptr); });
    return Otf2ArchiveReader(source).read(anchor);
}

}  // namespace loom
