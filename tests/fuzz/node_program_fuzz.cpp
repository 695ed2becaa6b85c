// Any bytes as a node program: an error that names the file, or a process that starts and can read every message that it sends.
#include <cstdlib>

#include "core/features/programs/protocols/registry.h"
#include "core/features/programs/protocols/script/lua_program.h"
#include "core/io/text/json_value.h"
#include "core/model/process/json_body.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace loom;
    const auto program = loadLuaProgram("any.lua", {reinterpret_cast<const char*>(data), size});
    if (!program && program.error().file.empty()) std::abort();
    if (!program) return 0;
    const ProcessId self(0U);
    Population population;
    population.programs.push_back({"any", program->get(), *checkParams({}, (*program)->entry), self, 1});
    population.processes.push_back({"any.n0", 0, 0, NodeId(0U), false, "n0"});
    population.addresses["n0"] = self;
    if (!(*program)->check(population, population.programs[0])) return 0;

    RandomStream rng(1, Purpose::test, 0);
    StableStorage disk;
    WaitId lastWait = 0;
    Requests requests;
    ProcessContext context(Time::zero(), self, rng, disk, lastWait, requests);
    const std::unique_ptr<Process> process = (*program)->make(population, population.programs[0], 0);
    process->start(context);
    const Requests first = requests;
    for (const Request& request : first.list) {
        if (request.kind != Request::Kind::send) continue;
        if (JsonPicker(100).read(bodyText(first.wordsOf(request)), true) != JsonPicker::Outcome::whole) std::abort();
        process->hear({self, 0, first.wordsOf(request)}, context);
    }
    return 0;
}
