#include "core/features/programs/protocols/raft/client.h"

#include <algorithm>
#include <array>

namespace loom::raft {

namespace {

constexpr std::uint32_t kFirstRegister = 23;  // x, y, z, a, b, ...
constexpr std::uint32_t kSerialsPerLife = 1U << 24;
constexpr std::uint32_t kMaxClientSerial = 0xFFFFFFFF;
constexpr std::size_t kSerialRanges = kMaxClientSerial / kSerialsPerLife + 1;

}  // namespace

std::vector<ParamDef> clientParams() {
    const auto count = [](const char* name, const char* value, double high, const char* help) {
        return ParamDef{name, ParamType::integer, value, help, 1, high, {}, Dimension::number};
    };
    const auto time = [](const char* name, const char* value, double low, const char* help) {
        return ParamDef{name, ParamType::quantity, value, help, low, 1e9, {}, Dimension::time};
    };
    return {
        {"to", ParamType::text, "", "name of the program of raft servers", 0, 0, {}, Dimension::number},
        count("count", "100", kSerialsPerLife - 1, "number of commands to send"),
        count("window", "1", 256, "number of concurrent commands"),
        {"reads", ParamType::number, "0", "share of commands that read, 0 to 1", 0, 1, {}, Dimension::number},
        count("registers", "3", kRegisters, "registers it writes and reads: x, y, z, a, b, ..."),
        time("every", "0 s", 0, "minimum time from one command to the next, s"),
        time("timeout", "1 s", 1e-6, "time without an answer until another server is asked, s"),
        {"size", ParamType::quantity, "164 B", "size of a request, bytes", 0, 1e12, {}, Dimension::bytes},
    };
}

Client::Client(const Params& params, const ProgramInstance& servers, std::uint32_t self, std::uint32_t clients)
    : servers_(&servers),
      self_(self),
      clients_(clients),
      count_(static_cast<std::uint64_t>(params.integer("count"))),
      readShare_(params.number("reads")),
      registers_(static_cast<std::uint32_t>(params.integer("registers"))),
      timeout_(Time::fromSeconds(params.number("timeout"))),
      every_(Time::fromSeconds(params.number("every"))),
      bytes_(params.number("size")),
      server_(self % servers.count),
      turn_(server_),
      sessions_(static_cast<std::size_t>(params.integer("window"))) {}

// A restarted client begins its commands again. Its serials must exceed all earlier ones, or servers would discard them as
// duplicates. Each life takes a new range of serials. The last range serves all later lives, so its serials are written to disk.
void Client::start(ProcessContext& context) {
    const StableStorage& lives = context.stored();
    lastSerial_ = static_cast<std::uint32_t>(lives.size() < kSerialRanges ? lives.size() * kSerialsPerLife
                                                                          : lives[lives.size() - 1].front());
    const std::array<std::uint64_t, 1> life{lastSerial_};
    beginning_ = context.save(life, Time::zero());
    context.enter(clientBusy);
}

void Client::elapsed(WaitId wait, ProcessContext& context) {
    if (wait == beginning_) {
        for (Session& session : sessions_) issue(session, context);
        return;
    }
    for (Session& session : sessions_) {
        if (session.wait != wait) continue;
        session.wait = 0;
        session.redirects = 0;
        if (session.serial == 0) {
            issue(session, context);
            return;
        }
        // Servers are tried in turn, because their hints may name a former leader.
        if (session.server == server_) server_ = turn_ = (turn_ + 1) % servers_->count;
        send(session, context);
        return;
    }
}

void Client::issue(Session& session, ProcessContext& context) {
    if (issued_ == count_) return;
    if (lastSerial_ == kMaxClientSerial) return context.fail(Message("a Raft client has used up its serial numbers"));
    const auto which = static_cast<std::uint32_t>((kFirstRegister + context.rng().below(registers_)) % kRegisters);
    // Written values are unique across clients until they overflow, so a history shows which write each read saw.
    const auto value = static_cast<std::uint32_t>((issued_ * clients_ + self_ + 1) & kMaxValue);
    const bool reads = readShare_ > 0 && context.rng().uniform() < readShare_;
    ++issued_;
    session.command = reads ? readCommand(which) : writeCommand(which, value);
    session.serial = ++lastSerial_;
    if (context.stored().size() >= kSerialRanges) context.disk().append(std::array<std::uint64_t, 1>{lastSerial_});
    session.begun = context.now();
    send(session, context);
}

void Client::send(Session& session, ProcessContext& context) {
    const auto number = static_cast<std::uint64_t>(&session - sessions_.data());
    const std::array<std::uint64_t, 3> words{session.command, number, session.serial};
    session.server = server_;
    context.send(servers_->process(server_), request, words, bytes_);
    session.wait = context.after(timeout_);
}

void Client::hear(const ProcessMessage& message, ProcessContext& context) {
    if (message.kind != answer || message.words.size() != 6 || message.words[1] >= sessions_.size()) return;
    Session& session = sessions_[message.words[1]];
    if (session.serial == 0 || message.words[2] != session.serial) return;  // a duplicate answer
    if (message.words[3] != notLeader) {
        context.cancel(session.wait);
        finish(session, context);
        return;
    }
    if (!servers_->has(message.from) || message.from != servers_->process(session.server)) return;
    const std::uint64_t leader = message.words[5];
    context.cancel(session.wait);
    if (leader == 0 || leader > servers_->count || ++session.redirects > servers_->count) {
        session.wait = context.after(Time::fromNanoseconds(timeout_.nanoseconds() / 10));  // nobody leads now
        return;
    }
    server_ = static_cast<std::uint32_t>(leader - 1);
    send(session, context);
}

void Client::finish(Session& session, ProcessContext& context) {
    session.serial = 0;
    session.wait = 0;
    ++answered_;
    context.set(answeredAfter, static_cast<std::uint64_t>((context.now() - session.begun).nanoseconds()));
    if (answered_ == count_) {
        context.enter(clientDone, static_cast<std::uint32_t>(answered_));
        return;
    }
    const Time next = session.begun + every_;
    if (next > context.now())
        session.wait = context.after(next - context.now());
    else
        issue(session, context);
}

}  // namespace loom::raft
