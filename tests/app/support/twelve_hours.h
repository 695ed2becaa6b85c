// Twelve independent tasks of 1 h, which take ceil(12 / n) h on n nodes.
#pragma once

#include <memory>
#include <string>

#include "app/session/document/document.h"

namespace loom::test {

inline FilePtr twelveHours(const char* platform = "star[nodes=4,speed=1]") {
    ScenarioFile file;
    InlineWorkload job;
    job.tasks.resize(12);
    for (int i = 0; i < 12; ++i) {
        job.tasks[i].id = "t" + std::to_string(i);
        job.tasks[i].work = 3600;
    }
    file.name = "<b>night</b>";
    file.workload = job;
    file.scheduler = {"fifo", {}};
    file.platform = *parseSpec(platform);
    return std::make_shared<const ScenarioFile>(file);
}

}  // namespace loom::test
