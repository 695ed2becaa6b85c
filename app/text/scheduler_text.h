// A scheduler or a system as people type it, and as the title of a run.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <QString>

#include "core/base/result.h"
#include "core/base/spec.h"

namespace loom {

struct ScenarioFile;

// Writes the titles of schedulers for their registered names in a text such as "easy-count[preempt=true] + fifo".
QString withSchedulerTitles(std::string_view text);
// The same with the parameters in words, for text that is not read back: "EASY backfilling (order: shortest)".
QString schedulerPhrase(std::string_view text);
// The reverse of withSchedulerTitles(), for one scheduler. Any other text stays as it is.
std::string withSchedulerName(const QString& text);

// The scheduler of the registry a text names, or a script, which is opened only by who runs it and says what is wrong with it.
Result<Spec> readScheduler(const QString& text);
// A choice is a scheduler, or a system with "system " before its name, since `spark`, `dask` and `ray` name both.
[[nodiscard]] bool isSystemChoice(const Spec& choice);
Spec choiceOfSystem(Spec system);
Spec systemOfChoice(Spec choice);
// As readScheduler, of a choice. A system whose name no scheduler has needs no word before it.
Result<Spec> readChoice(const QString& text);
// The system, else the schedulers that have tasks.
std::vector<Spec> choicesInUse(const ScenarioFile& file);
void useChoice(ScenarioFile& file, const Spec& choice);
// The choice of every system; that of `file` keeps its parameters.
std::vector<Spec> systemChoices(const ScenarioFile* file = nullptr);

// As schedulersText, but with titles, and a script that a saved run keeps goes by its own name.
QString schedulersTitle(const ScenarioFile& file);
// The schedulers of a scenario, or its programs where it has no tasks.
QString runTitle(const ScenarioFile& file);

}  // namespace loom
