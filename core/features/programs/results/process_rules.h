// What must hold in a run with programs: rules for processes of any program, and each program's own.
#pragma once

#include <cstdint>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

struct AddedRules;

// A process lives only while its node is up, one life after the other, and records nothing otherwise. A message arrives at most
// as often as it was sent or, by the failure plan, duplicated, not before it was sent, and only at a process that is up.
class ProcessRules final : public RuleFold {
public:
    // `population` and `failures` must outlive it. `nodes` is the number of nodes.
    ProcessRules(const Population& population, const FailurePlan& failures, std::size_t nodes);

    void read(std::size_t index, const Record& record) override;
    void finish() override;

private:
    struct Life {
        bool up = false;
        std::uint32_t count = 0;  // number of lives begun
        std::size_t last = 0;     // record by which the process came up
    };
    struct Home {
        bool up = true;
        Time since = Time::zero();  // when the node went down
    };
    struct Sent {
        std::uint32_t from = 0, to = 0;
        std::uint16_t kind = 0;
        std::uint8_t copies = 1, ended = 0;
    };

    void begin(const Record& record);
    void end(const Record& record);
    void send(const Record& record);
    void endMessage(const Record& record);
    void requireUp(ProcessId process, const char* what);
    [[nodiscard]] bool duplicates(const MessageFault& fault, const Record& sent) const;
    [[nodiscard]] bool covers(const std::string& name, std::uint32_t process) const;
    [[nodiscard]] const std::string& nameOf(std::uint32_t process) const { return population_.processes[process].name; }
    void blame(const char* rule, std::string text) { breaches.push_back({index_, rule, std::move(text)}); }

    const Population& population_;
    const FailurePlan& failures_;
    std::vector<Life> lives_;  // by process
    std::vector<Home> homes_;  // by node
    std::vector<Sent> sent_;   // by number
    std::size_t index_ = 0;    // of the record being read
    Time now_ = Time::zero();
};

// Adds these rules, those of each program and that of the failure detector, if the run has programs.
void addProgramRules(AddedRules& rules);

}  // namespace loom
