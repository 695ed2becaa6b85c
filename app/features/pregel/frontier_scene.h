// The drawn vertices at one superstep, in words and colours.
#pragma once

#include <QColor>
#include <QCoreApplication>
#include <QList>
#include <QString>
#include <cstdint>
#include <vector>

#include "core/features/pregel/model/graph_picture.h"
#include "core/features/pregel/system/pregel_plan.h"

namespace loom {

enum class VertexColouring : std::uint8_t { value, state, partition };
enum class VertexState : std::uint8_t { unreached, halted, active, sending, lost };

struct VertexLegendEntry {
    QColor color;  // invalid for an entry without a swatch
    QString text;
};

// `shown` is a place in the picture's vertices. Refers to the plan and the picture.
struct FrontierScene {
    Q_DECLARE_TR_FUNCTIONS(FrontierScene)

public:
    const PregelPlan& plan;
    const GraphPicture& picture;
    VertexColouring colouring = VertexColouring::value;
    std::uint32_t superstep = 0;
    bool over = false;  // the superstep has ended and the next has not begun
    bool repeated = false;
    std::vector<bool> failedWorkers = {};

    [[nodiscard]] std::uint32_t partitionOf(std::size_t shown) const { return plan.profile.partitionOf[picture.vertices[shown]]; }
    [[nodiscard]] TaskId taskOf(std::size_t shown) const { return plan.taskOf(superstep, partitionOf(shown) % plan.workers()); }
    [[nodiscard]] VertexState stateOf(std::size_t shown) const;
    [[nodiscard]] QColor colorOf(std::size_t shown) const;
    [[nodiscard]] QString idOf(std::size_t shown) const;
    [[nodiscard]] QString valueText(std::size_t shown) const;
    [[nodiscard]] QString valueTitle() const;
    [[nodiscard]] static QString stateText(VertexState state);

    [[nodiscard]] QString title() const;
    // Counts for the whole graph, not only the drawn sample.
    [[nodiscard]] QString totals() const;
    // What the picture leaves out; empty if nothing.
    [[nodiscard]] QString notice() const;
    [[nodiscard]] QList<VertexLegendEntry> legend() const;

private:
    // Where a value lies between the least and the greatest, from 0 to 1, and back. Ranks are on a logarithmic scale.
    [[nodiscard]] double shareOf(double value) const;
    [[nodiscard]] double valueAt(double share) const;
    [[nodiscard]] bool isLogarithmic() const;
    [[nodiscard]] QList<VertexLegendEntry> valueLegend() const;
};

}  // namespace loom
