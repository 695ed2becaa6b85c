// The platform as the cluster editor shows it. Its items are the nodes, then the switches, then the cables.
#pragma once

#include <QCoreApplication>

#include "app/features/editor/drawing/draft.h"
#include "app/features/editor/edits/drawn_cluster.h"

namespace loom {

class ClusterDraft : public Draft {
    Q_DECLARE_TR_FUNCTIONS(loom::ClusterDraft)

public:
    explicit ClusterDraft(FilePtr from);

    [[nodiscard]] std::pair<std::string, std::string> endsOf(const DraftItem& connection) const override;
    bool restoreSource(ScenarioFile& edited) const override;
    [[nodiscard]] bool onlyMoves(const ScenarioFile& edited) const override;
    [[nodiscard]] const InlinePlatform& cluster() const { return clusterOf(file); }
    [[nodiscard]] const RackPositions& positions() const { return positions_; }
    // The cable itself, or those of a rack's nodes.
    [[nodiscard]] std::vector<const InlineCable*> cablesOf(const DraftItem& item) const;

private:
    [[nodiscard]] std::uint32_t vertexNamed(const std::string& name) const { return itemsNamed({{name}}).front(); }
    [[nodiscard]] DiagramBox nodeBox(std::uint32_t node) const;
    void addBox(DiagramBox box);
    void addRack(std::uint32_t item, bool folded, const InlineCable& firstCable);
    void drawVertices();
    void drawCables();
    void thinOutLabels();
    void placeBoxes();
    void judgeRoutes(const Platform& platform);
    void addTotals();

    RackPositions positions_;
    std::vector<ItemList> members_;     // the nodes of each switch
    std::vector<std::size_t> shownIn_;  // by node and switch: its box, or the stack that hides it
};

}  // namespace loom
