// Sends commands to the servers of a `raft` program, finds the leader, and tries again until each is answered.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/programs/protocols/raft/words.h"
#include "core/model/process/process.h"
#include "core/model/process/program.h"

namespace loom::raft {

std::vector<ParamDef> clientParams();

class Client : public Process {
public:
    // `servers` must outlive the client, which is number `self` among its program's `clients`.
    Client(const Params& params, const ProgramInstance& servers, std::uint32_t self, std::uint32_t clients);

    void start(ProcessContext& context) override;
    void hear(const ProcessMessage& message, ProcessContext& context) override;
    void elapsed(WaitId wait, ProcessContext& context) override;
    [[nodiscard]] bool finished() const override { return answered_ == count_; }
    [[nodiscard]] std::uint64_t done() const override { return answered_; }

private:
    // A session sends one command at a time, because servers remember only one per session.
    struct Session {
        std::uint32_t command = 0;
        std::uint32_t serial = 0;     // the number of the command under way; 0: none
        std::uint32_t server = 0;     // the server asked last
        std::uint32_t redirects = 0;  // followed since the last pause
        Time begun;                   // when the command was first sent
        WaitId wait = 0;              // the wait for an answer, or before sending
    };

    void issue(Session& session, ProcessContext& context);
    void send(Session& session, ProcessContext& context);
    void finish(Session& session, ProcessContext& context);

    const ProgramInstance* servers_;
    std::uint32_t self_, clients_;
    std::uint64_t count_, issued_ = 0, answered_ = 0;
    double readShare_;
    std::uint32_t registers_;
    Time timeout_, every_;
    double bytes_;
    std::uint32_t server_;  // the presumed leader
    std::uint32_t turn_;    // the last server that was tried without a hint
    std::uint32_t lastSerial_ = 0;
    WaitId beginning_ = 0;
    std::vector<Session> sessions_;
};

}  // namespace loom::raft
