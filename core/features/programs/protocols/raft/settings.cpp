#include "core/features/programs/protocols/raft/settings.h"

#include <algorithm>

namespace loom::raft {

namespace {

ParamDef time(const char* name, const char* value, const char* help) {
    return {name, ParamType::quantity, value, help, 0, 1e6, {}, Dimension::time};
}
ParamDef bytes(const char* name, const char* value, const char* help) {
    return {name, ParamType::quantity, value, help, 0, 1e15, {}, Dimension::bytes};
}
ParamDef count(const char* name, double low, double high, const char* help) {
    return {name, ParamType::integer, "", help, low, high, {}, Dimension::number};
}
ParamDef option(const char* name, const char* help) {
    return {name, ParamType::choice, "preset", help, 0, 0, {"preset", "true", "false"}, Dimension::number};
}

Time seconds(double value) { return Time::fromSeconds(value); }

// etcd 3.6: server/embed/config.go (TickMs, ElectionMs, PreVote), etcdserver/server.go (DefaultSnapshotCount,
// DefaultSnapshotCatchUpEntries), etcdserver/raft.go (maxSizePerMsg, maxInflightMsgs; CheckQuorum is always on).
Settings etcd(double commandBytes) {
    Settings settings;
    settings.electionTimeout = settings.quorumTimeout = seconds(1);
    settings.heartbeat = seconds(0.1);
    settings.preVote = settings.checkQuorum = settings.tellCommit = settings.concedes = true;
    settings.snapshotEvery = 10000;
    settings.trailing = 5000;
    settings.maxEntries = static_cast<std::uint64_t>(1024 * 1024 / std::max(1.0, commandBytes));
    settings.inflight = 512;
    return settings;
}

// hashicorp/raft: config.go (DefaultConfig), replication.go (heartbeats every tenth of HeartbeatTimeout or twice that),
// net_transport.go (DefaultMaxRPCsInFlight), raft.go (runFollower, runCandidate, requestVote).
Settings hashicorp() {
    Settings settings;
    settings.electionTimeout = seconds(1);
    settings.quorumTimeout = seconds(0.5);
    settings.heartbeat = seconds(0.1);
    settings.preVote = settings.checkQuorum = settings.periodicTimer = true;
    settings.snapshotEvery = 8192;
    settings.trailing = 10240;
    settings.maxEntries = 64;
    settings.inflight = 2;
    return settings;
}

// Ongaro and Ousterhout 2014, sections 5.6 and 9.3: timeouts of 150 to 300 ms, heartbeats at half the lowest.
Settings paper() {
    Settings settings;
    settings.electionTimeout = settings.quorumTimeout = seconds(0.15);
    settings.heartbeat = seconds(0.075);
    settings.maxEntries = 1000;
    settings.inflight = 1000;
    return settings;
}

}  // namespace

std::vector<ParamDef> settingParams() {
    return {
        {"preset",
         ParamType::choice,
         "etcd",
         "the implementation whose defaults apply",
         0,
         0,
         {"etcd", "hashicorp", "paper"},
         Dimension::number},
        time("electionTimeout", "",
             "shortest election timeout, s: a follower without a heartbeat for this long may start an election"),
        time("electionTimeoutMax", "", "longest election timeout, s; not given: twice electionTimeout"),
        time("heartbeat", "", "time between a leader's heartbeats, s"),
        time("sync", "1 ms", "time to write to disk, s; votes and entries count when they are there"),
        time("work", "0 s", "processor time for each message, s"),
        option("preVote", "pre-vote: ask whether an election could be won before starting one"),
        option("checkQuorum", "a leader without a quorum steps down, and a server that hears a leader does not vote"),
        option("tellCommit", "tell followers at once what is committed, not with the next append or heartbeat"),
        {"leaveAtOnce",
         ParamType::boolean,
         "false",
         "a leader that is removed steps down at once, not when a majority knows",
         0,
         0,
         {},
         Dimension::number},
        {"reads",
         ParamType::choice,
         "index",
         "how reads are answered; local ones may be stale",
         0,
         0,
         {"index", "lease", "local"},
         Dimension::number},
        count("snapshotEvery", 0, 1e9, "entries from one snapshot to the next; 0: none"),
        count("trailing", 0, 1e9, "entries that stay in the log behind a snapshot"),
        count("inflight", 1, 1e6, "maximum appends in flight to one follower"),
        bytes("appendSize", "", "maximum bytes of entries in one append"),
        bytes("commandSize", "100 B", "size of a command, bytes"),
        bytes("snapshotSize", "1 MB", "size of a snapshot, bytes"),
        count("voters", 1, 64, "servers that belong to the cluster at first; not given: all"),
    };
}

Settings settingsFrom(const Params& params) {
    const double commandBytes = params.number("commandSize");
    const std::string& preset = params.text("preset");
    Settings settings = preset == "etcd" ? etcd(commandBytes) : preset == "hashicorp" ? hashicorp() : paper();
    if (params.has("electionTimeout"))
        settings.electionTimeout = settings.quorumTimeout = seconds(params.number("electionTimeout"));
    settings.electionTimeoutMax = params.has("electionTimeoutMax") ? seconds(params.number("electionTimeoutMax"))
                                                                   : settings.electionTimeout + settings.electionTimeout;
    if (params.has("heartbeat")) settings.heartbeat = seconds(params.number("heartbeat"));
    settings.sync = seconds(params.number("sync"));
    settings.work = seconds(params.number("work"));
    if (params.text("preVote") != "preset") settings.preVote = params.boolean("preVote");
    if (params.text("checkQuorum") != "preset") settings.checkQuorum = params.boolean("checkQuorum");
    if (params.text("tellCommit") != "preset") settings.tellCommit = params.boolean("tellCommit");
    settings.leaveAtOnce = params.boolean("leaveAtOnce");
    const std::string& reads = params.text("reads");
    settings.reads = reads == "index" ? Reads::index : reads == "lease" ? Reads::lease : Reads::local;
    if (params.has("snapshotEvery")) settings.snapshotEvery = static_cast<std::uint64_t>(params.integer("snapshotEvery"));
    if (params.has("trailing")) settings.trailing = static_cast<std::uint64_t>(params.integer("trailing"));
    if (params.has("inflight")) settings.inflight = static_cast<std::uint32_t>(params.integer("inflight"));
    if (params.has("appendSize"))
        settings.maxEntries = static_cast<std::uint64_t>(params.number("appendSize") / std::max(1.0, commandBytes));
    settings.maxEntries = std::max<std::uint64_t>(1, settings.maxEntries);
    settings.commandBytes = commandBytes;
    settings.snapshotBytes = params.number("snapshotSize");
    if (params.has("voters")) settings.voters = static_cast<std::uint32_t>(params.integer("voters"));
    return settings;
}

}  // namespace loom::raft
