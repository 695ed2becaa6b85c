// A feature's part of the inspector.
#pragma once

#include <optional>

#include <QWidget>

#include "app/state/view_state.h"

namespace loom {

class InspectorSection : public QWidget {
    Q_OBJECT

public:
    // Caption and title are empty when nothing is selected.
    struct Heading {
        QString caption{};
        QString title{};              // HTML
        bool showsTransfers = false;  // the selection's transfers are listed beneath the section
    };

    // Shows or hides the section. Returns a heading if the section replaces the inspector's own facts.
    virtual std::optional<Heading> refresh() = 0;
    // Whether the last refresh() has shown the selected task as a job.
    [[nodiscard]] virtual bool showsJob() const { return false; }

signals:
    // Asks for refresh().
    void changed();
};

// The nodes of the task's running attempts, or else the node where it is or was placed.
QString nodesOfTaskText(const ViewState& view, TaskId task);

}  // namespace loom
