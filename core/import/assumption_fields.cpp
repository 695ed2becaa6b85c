#include "core/import/assumption_fields.h"

#include <iterator>

#include "core/io/fields/fields.h"

namespace loom {

namespace {

void declareAssumedRuntime(FieldDef field, std::optional<Assumptions::RuntimeRule>& runtime) {
    if (field.givenText() != nullptr) runtime = runtimeRule(*field.givenText());
    const bool isWord = field.given() != nullptr && runtime.has_value();
    if (!field.takes(!isWord, runtime.has_value())) return;
    Assumptions::RuntimeRule& rule = engaged(runtime);
    const std::string word = wordOf(rule);
    field.alwaysWritten()
        .orWord("mean")
        .orWord("median")
        .writtenAs(word)
        .slider(Text("runtime where none is stated"))
        .slidersIf(word.empty())
        .seconds(rule.seconds);
}

}  // namespace

void describeAssumptions(Fields& f, Assumptions& assume) {
    constexpr const char* kDemandHelp[]{"factor of the arrival rate", "share by which the demand grows in a month",
                                        "months of growth"};
    static_assert(std::size(kDemandHelp) == std::size(kDemandKeys));
    f.about("assumptions for values that the file leaves out");
    declareAssumedRuntime(
        f.key("runtime", "runtime of a task that states none; 'mean' or 'median' uses the known tasks of its kind, or else all"),
        assume.runtime);
    f.key("size", "size of a file that states none")
        .slider(Text("size where none is stated"))
        .quantity(assume.size, Dimension::bytes);
    f.key("cores", "cores of a task that states none")
        .slider(Text("cores where none are stated"))
        .whole(assume.cores, 1, kMostAssumedCores);
    f.key("sizeFactor", "positive factor applied to every stated size")
        .byDefault(1)
        .notZero(Text("must be above 0"))
        .slider(Text("factor of all sizes"), kAboveZeroRange)
        .quantity(assume.sizeFactor, Dimension::number);
    for (const DemandKey& key : kDemandKeys)
        f.key(key.name, kDemandHelp[&key - kDemandKeys])
            .since(kWithSites)
            .byDefault(Assumptions::Demand().*key.value)
            .quantity(assume.demand.*key.value, Dimension::number, key.least, key.most);
    f.key("cancelled",
          "share of the jobs cancelled in the queue or still pending that run; if absent, none in a run and all in a plan")
        .since(kWithLimits)
        .quantity(assume.demand.cancelled, Dimension::number, 0, 1);
    f.key("deadline", "deadline of a task that states none, counted from its submission; must be positive")
        .since(kWithJobs)
        .notZero(Text("must be above 0"))
        .slider(Text("deadline where none is stated"), kPositiveTime)
        .quantity(assume.deadline, Dimension::time);
    f.key("dependencies",
          "for a recorded run or a matrix of run times: the file or folder that states them, relative to the workload's file; "
          "none: tasks are independent")
        .since(kWithSpeedups)
        .text(assume.dependencies);
    f.key("split", "test files or suites whose tests are scheduled one by one; * stands for any text")
        .names(Referent::text)
        .since(kWithSpeedups)
        .texts(assume.split);
    f.key("tests",
          "today's test files, or pytest's ids FILE::TEST: those that the report lacks take its median time, and its others are "
          "left out")
        .names(Referent::text)
        .since(kWithContention)
        .texts(assume.tests);
    f.key("weeks", "in place of a log of jobs, so many of its weeks, drawn with replacement from the scenario's seed")
        .since(kWithContention)
        .whole(assume.weeks, 1, kMostSampledWeeks);
}

}  // namespace loom
