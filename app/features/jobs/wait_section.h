// The inspector's part about a job: why it waited, why it passed others, and how it fared.
#pragma once

#include <vector>

#include "app/views/inspector/inspector_section.h"
#include "core/base/id.h"

class QLabel;
class QPushButton;

namespace loom {

class Studio;
struct JobEntry;

class WaitSection : public InspectorSection {
    Q_OBJECT

public:
    explicit WaitSection(Studio* studio);

    // Hides itself unless a job is selected.
    std::optional<Heading> refresh() override;
    [[nodiscard]] bool showsJob() const override { return !isHidden(); }

private:
    [[nodiscard]] const JobEntry* selectedJob() const;
    void showOthers(std::vector<TaskId> others);
    void zoomToJob();

    Studio* studio_;
    QLabel *why_, *facts_;
    std::vector<QPushButton*> otherButtons_;
    std::vector<TaskId> others_;  // the other jobs that the reasons name
};

}  // namespace loom
