#include "core/features/ranks/mpi/mpi_messages.h"

#include <vector>

#include "core/features/ranks/collectives/collective_choice.h"

namespace loom {

namespace {

template <class Named>
Text collectiveTitle(std::size_t number) {
    return collectiveNamesOf(static_cast<Named>(number)).title;
}

// The first amounts of a rule about a collective name its kind and algorithm, and the fifth may name a library.
constexpr RuleText aboutCollective(RuleText rule, bool namesAlgorithm = true, bool namesLibrary = false) {
    rule.meanings = {collectiveTitle<CollectiveKind>, namesAlgorithm ? collectiveTitle<CollectiveAlgorithm> : nullptr, nullptr,
                     nullptr, namesLibrary ? collectiveTitle<CollectiveLibrary> : nullptr};
    return rule;
}

constexpr RuleAmounts kMpiOfMessage{kAsBytes, kAsBytes};

// In the order of MpiRule.
constexpr RuleText kMpiRuleTexts[] = {
    {Text("%task sends %1 to %other and goes on: that is within the eager limit of %2."), kMpiOfMessage, Noun::task},
    {Text("%task sends %1 to %other by rendezvous, as that is above the eager limit of %2: the bytes move after the receive "
          "is posted and a round trip is made."),
     kMpiOfMessage, Noun::task},
    {Text("%task sends %1 to %other in synchronous mode: by rendezvous, whatever the size."), kMpiOfMessage, Noun::task},
    {Text("%task sends %1 to %other in buffered mode and goes on, whatever the size."), kMpiOfMessage, Noun::task},
    {Text("Late sender: %task has waited %1 for %other to send %2."), {kAsTime, kAsBytes}, Noun::task},
    {Text("Late receiver: %task has waited %1 for %other to post its receive of %2."), {kAsTime, kAsBytes}, Noun::task},
    {Text("%task has waited %1 %select{in a collective|at a checkpoint|at the end of its program}2 for %other, which came last."),
     {kAsTime, kAsNumber},
     Noun::task},
    aboutCollective({Text("%task enters the %1 of %2."), {kAsNumber, kAsBytes}, Noun::number, {}, Text("%1")}, false),
    aboutCollective({Text("The %1 of %3 on %4 ranks goes by %2: the choice of %5 from %6 to below %7."),
                     {kAsNumber, kAsNumber, kAsBytes, kAsNumber, kAsNumber, kAsBytes, kAsBytes}},
                    true, true),
    aboutCollective({Text("The %1 of %3 on %4 ranks goes by %2, as a parameter of the system asks."),
                     {kAsNumber, kAsNumber, kAsBytes, kAsNumber}}),
    aboutCollective(
        {Text("The %1 of %3 on %4 ranks goes by %2, as the program asks."), {kAsNumber, kAsNumber, kAsBytes, kAsNumber}}),
    aboutCollective({Text("The %1 of %3 on %4 ranks by %2 is over, %5 after the last rank entered; its formula gives %6."),
                     {kAsNumber, kAsNumber, kAsBytes, kAsNumber, kAsTime, kAsTime}}),
    {Text("Deadlock: %task waits for %other, and nothing is under way."), {}, Noun::task},
    {Text("The steps do not repeat exactly. The mean of the last %1 is certain to %2 %, and stands for those that follow."),
     {kAsNumber, kAsNumber}},
};

std::vector<MeasureDef> mpiMetricTexts() {
    return {{"ranks", Text("ranks"), MeasureUnit::number, Better::neither},
            {"messages", Text("point-to-point messages"), MeasureUnit::number, Better::less},
            {"rendezvousMessages", Text("of them by rendezvous"), MeasureUnit::number, Better::neither},
            {"collectives", Text("collectives"), MeasureUnit::number, Better::neither},
            {"collectiveTime", Text("time of one collective"), MeasureUnit::seconds, Better::less},
            {.name = "algorithmBandwidth", .title = Text("algorithm bandwidth"), .better = Better::more, .ownUnit = "B/s"},
            {.name = "busBandwidth", .title = Text("bus bandwidth"), .better = Better::more, .ownUnit = "B/s"},
            {"exposedSeconds", Text("exposed communication of a rank"), MeasureUnit::seconds, Better::less},
            {"hiddenSeconds", Text("hidden communication of a rank"), MeasureUnit::seconds, Better::more},
            {"lateSeconds", Text("waiting of a rank for late ones"), MeasureUnit::seconds, Better::less},
            {"worstCulprit", Text("rank most waited for"), MeasureUnit::number, Better::neither},
            {"culpritSeconds", Text("most that all waited for one rank"), MeasureUnit::seconds, Better::less},
            {"loadBalance", Text("load balance"), MeasureUnit::number, Better::more},
            {"communicationEfficiency", Text("communication efficiency"), MeasureUnit::number, Better::more},
            {"parallelEfficiency", Text("parallel efficiency"), MeasureUnit::number, Better::more},
            {"reuseError", Text("uncertainty of the reused mean step"), MeasureUnit::number, Better::less},
            {"recordedTime", Text("time of the recorded run"), MeasureUnit::seconds, Better::neither}};
}

}  // namespace

SystemTexts mpiTexts() {
    static const SystemTexts kTexts =
        gangTexts({Text("ranks", "mpi"), {std::begin(kMpiRuleTexts), std::end(kMpiRuleTexts)}, {}, mpiMetricTexts()});
    return kTexts;
}

}  // namespace loom
