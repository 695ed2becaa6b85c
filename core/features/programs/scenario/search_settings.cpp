#include "core/features/programs/scenario/search_settings.h"

#include "core/base/ranges.h"
#include "core/io/fields/fields.h"

namespace loom {

namespace {

void describeSearchSettings(Fields& f, SearchSettings& search) {
    std::vector<std::string> faults = search.faults.value_or(std::vector<std::string>());
    f.key("faults", "any of crash, pause, partition, loss, duplicate, delay and reorder; default: what the programs tolerate")
        .presentIf(search.faults.has_value())
        .texts(faults);
    if (f.has("faults")) {
        if (const Status known = checkFaultKinds(faults); !known) f.fail("faults", known.error().cause);
        search.faults = faults;
    }
    f.key("trials", "number of trials; default 1000")
        .byDefault(SearchSettings().trials)
        .whole(search.trials, 1, kMaxSearchTrials);
    f.key("events", "events after which a trial is stopped and fails; default 2,000,000")
        .byDefault(SearchSettings().events)
        .whole(search.events, 1, 2'000'000'000);
    f.key("until", "time by which the injected faults have healed; default: when the clients send their last operation")
        .notZero(Text("must be later than the start"))
        .time(search.until);
}

}  // namespace

const std::vector<std::string>& faultKindNames() {
    static const std::vector<std::string> names{"crash", "pause", "partition", "loss", "duplicate", "delay", "reorder"};
    return names;
}

Status checkFaultKinds(const std::vector<std::string>& names) {
    const std::vector<std::string>& known = faultKindNames();
    for (const std::string& name : names)
        if (ranges::find(known, name) == known.end())
            return failure("'%1' is not a kind of fault; the kinds are %2", {name, joinAsList(verbatim(known))});
    return Done{};
}

void describeSearch(Fields& f, SearchSettings& search) {
    f.key("search",
          "how 'clusterloom search' and 'clusterloom grade' test the programs; with it, 'run' also checks Raft and the like")
        .since(kWithJsonPrograms)
        .mayHaveNoEffect("its members steer only search and grade")
        .presentIf(search != SearchSettings())
        .object("search", search, describeSearchSettings);
}

}  // namespace loom
