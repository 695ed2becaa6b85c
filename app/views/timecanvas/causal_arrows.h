// Draws the arrows of a time canvas by their happens-before relation to one event.
#pragma once

#include <memory>

#include <QCoreApplication>

#include "app/views/timecanvas/time_source.h"
#include "core/model/process/happens_before.h"

namespace loom {

using CausalityPtr = std::shared_ptr<const Causality>;

class CausalArrows {
    Q_DECLARE_TR_FUNCTIONS(CausalArrows)

public:
    // By CausalOrder. They differ in width as well as in colour.
    static std::vector<ArrowLook> looks();
    static std::vector<TimeLegendEntry> legend();
    static QString nameOf(CausalOrder order);
    // A line for each logical clock of a sending. The rows name the processes.
    static QStringList clocks(const Causality& causality, const std::vector<TimeRow>& rows);
};

}  // namespace loom
