// The fault-tolerance settings as editable sentences.
#pragma once

#include <vector>

#include "app/features/editor/build/file_part.h"

namespace loom {

std::vector<EditableSentence> retrySentences(const ScenarioFile& file);
// Replication with voting, speculative execution and checksums.
std::vector<EditableSentence> redundancySentences(const ScenarioFile& file);
// Checkpoints and lineage.
std::vector<EditableSentence> savingSentences(const ScenarioFile& file);
// The failure detector and the scheduler's standby.
std::vector<EditableSentence> takeoverSentences(const ScenarioFile& file);
// Shedding load and giving up.
std::vector<EditableSentence> sheddingSentences(const ScenarioFile& file);

// Speculative execution, for the scenario or for one workload.
EditableSentence speculationSentence(const FilePart<SpeculationPolicy>& part, const QString& unsetWord);
// The scheduler's node and its failover.
std::vector<EditableSentence> schedulerHostSentences(const FilePart<SchedulerHost>& host);

}  // namespace loom
