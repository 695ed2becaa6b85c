// What File > New begins with.
#pragma once

#include "app/session/document/document.h"

namespace loom {

// It has a name, the default cluster and no tasks.
inline FilePtr newScenario() {
    auto file = std::make_shared<ScenarioFile>(*Document::blank());
    file->name = Document::tr("My scenario").toStdString();
    file->network = Spec{"max-min", {}};  // as for a workflow that is opened
    return file;
}

}  // namespace loom
