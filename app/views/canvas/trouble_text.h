// Troubles in words: the same in every view.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "app/common/picture/failure_history.h"
#include "app/state/view_state.h"

namespace loom {

class TroubleText {
    Q_DECLARE_TR_FUNCTIONS(TroubleText)

public:
    // "paused", "wrongly suspected"
    static QString word(Trouble trouble);
    // The names of all faults that affect the node at the cursor.
    static QStringList of(const ViewState& state, NodeId node);
    // The counts of lost and under-replicated blocks at the cursor; empty without a file system.
    static QString blocks(const ViewState& state);
    // The node's replicas and its state at the name server; empty without a file system.
    static QString blocksOn(const ViewState& state, NodeId node);
};

}  // namespace loom
