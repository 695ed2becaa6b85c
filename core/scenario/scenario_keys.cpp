#include "core/scenario/scenario_keys.h"

#include "core/scenario/attempts_file.h"
#include "core/scenario/autoscaling_file.h"
#include "core/scenario/batch_file.h"
#include "core/scenario/billing_file.h"
#include "core/scenario/dataflow_file.h"
#include "core/scenario/failures_file.h"
#include "core/scenario/rank_file.h"
#include "core/scenario/recovery_file.h"
#include "core/scenario/remote_file.h"
#include "core/scenario/storage_file.h"
#include "core/scenario/monitoring_file.h"
#include "core/scenario/vertex_file.h"

namespace loom {

namespace keys {
const Keys scenario{"clusterloom", "name",     "description", "translations", "seed",      "scheduler", "system", "queues", "users", "usable", "network", "compute", "platform",
                    "workload",    "additions", "workloads", "sharing", "secondAttempts", "programs", "begins", "anonymise", "until", "failures", "retry",       "information",  "viewDelay", "fetch",     "disks",   "real",
                    "copies", "checksums", "shedding", "giveUp", "detection", "savePoints", "lineage", "storage", "monitoring", "autoscaler", "prices", "power", "yourAnswers", "plan"};
const Keys translation{"name", "description"};
const Keys file{"file"};
const Keys workloadFile{"file", "assume"};
const Keys assume{"runtime", "size", "cores", "sizeFactor", "deadline", "demand", "growth", "months"};
const Keys workload{"tasks", "edges", "files"};
const Keys task{"id", "kind", "work", "runtimes", "cores", "serialFraction", "efficiency", "memory", "accelerator", "firstItem", "itemCount", "release", "priority",
                "parts", "partsPerNode", "wholeNodes", "on", "near", "apart", "together", "save", "estimate", "deadline", "user", "queue"};
const Keys save{"every", "cost", "bytes", "to", "restart", "last"};
const Keys edge{"from", "to", "bytes"};
const Keys dataFile{"id", "bytes", "producer", "consumers"};
const Keys platform{"nodes", "links", "positions"};
const Keys node{"id", "speed", "cores", "memory", "accelerators", "group", "labels", "storage", "speedProfile", "stateProfile", "disks", "person"};
const Keys disk{"name", "read", "write", "penalty"};
const Keys accelerator{"kind", "count", "speed", "bandwidth", "setup"};
const Keys links{"full", "star", "graph", "profiles"};
const Keys linkGraph{"switches", "cables"};
const Keys networkSwitch{"id", "group"};
const Keys cable{"id", "from", "to", "bandwidth", "backBandwidth", "latency", "halfDuplex", "sharing"};
const Keys position{"id", "x", "y"};
const Keys linkProfiles{"link", "bandwidth", "latency", "state"};
const Keys profile{"points", "loopAfter"};
const Keys network{"latency", "bandwidth"};
const Keys messageFault{"from", "to", "at", "duration", "loss", "duplicate", "delay", "jitter", "most"};
const Keys workloadSpec{"name", "workload", "scheduler", "submit", "priority", "most", "secondAttempts", "additions"};
const Keys addition{"name", "at", "after", "workload"};
const Keys schedulerHost{"use", "on", "hear", "tell", "perTask", "start", "transfer", "takeover", "standby"};
const Keys program{"name", "run", "on", "cores", "inputs"};
const Keys input{"at", "to", "word"};
const Keys disks{"inputs", "transfers"};
const Keys givenAnswer{"item", "label", "seconds"};
const Keys labelJob{"labels", "worker", "item", "label", "truth", "truthFile", "wide", "models", "truthIsModelLabelled"};
const Keys real{"kernel", "workers", "images", "shaped"};
}  // namespace keys

std::vector<KeyTable> scenarioKeyTables() {
    std::vector<KeyTable> tables{
        {"", &keys::scenario},
        {"translation", &keys::translation},
        {"fileReference", &keys::file},
        {"workloadFile", &keys::workloadFile},
        {"assume", &keys::assume},
        {"inlineWorkload", &keys::workload},
        {"task", &keys::task},
        {"save", &keys::save},
        {"edge", &keys::edge},
        {"file", &keys::dataFile},
        {"inlinePlatform", &keys::platform},
        {"node", &keys::node},
        {"accelerator", &keys::accelerator},
        {"disk", &keys::disk},
        {"links", &keys::links},
        {"linkGraph", &keys::linkGraph},
        {"switch", &keys::networkSwitch},
        {"cable", &keys::cable},
        {"position", &keys::position},
        {"linkProfiles", &keys::linkProfiles},
        {"profile", &keys::profile},
        {"full", &keys::network},
        {"star", &keys::network},
        {"messageFault", &keys::messageFault},
        {"workloadSpec", &keys::workloadSpec},
        {"addition", &keys::addition},
        {"schedulerHost", &keys::schedulerHost},
        {"program", &keys::program},
        {"input", &keys::input},
        {"disks", &keys::disks},
        {"real", &keys::real},
        {"givenAnswer", &keys::givenAnswer},
        {"labelJob", &keys::labelJob},
        {"plan", &keys::plan},
    };
    for (const std::vector<KeyTable>& more : {attemptKeyTables(), batchKeyTables(), recoveryKeyTables(), autoscalingKeyTables(), billingKeyTables(), failureKeyTables(),
                                              storageKeyTables(), monitoringKeyTables(), dataflowKeyTables(),
                                              vertexKeyTables(), remoteKeyTables(), rankKeyTables()})
        tables.insert(tables.end(), more.begin(), more.end());
    return tables;
}

}  // namespace loom
