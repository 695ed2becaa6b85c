// A feature's editor of its own kind of workload, in the page Workflow.
#pragma once

#include <QWidget>

namespace loom {

struct ScenarioFile;

class WorkloadPanel : public QWidget {
    Q_OBJECT

public:
    // What is being typed stays unless the workload is another one. `problem` is why the scenario cannot run, if it cannot.
    virtual void showWorkload(const ScenarioFile& file, const QString& problem) = 0;
    // Writes what has been typed into the document.
    virtual void apply() = 0;
};

}  // namespace loom
