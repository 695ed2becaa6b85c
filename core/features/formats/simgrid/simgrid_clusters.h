// <cluster>: flat ones, fat trees, tori and dragonflies. Links get the names that SimGrid gives them.
#pragma once

#include "core/features/formats/simgrid/simgrid_inventory.h"

namespace loom::simgrid {

class ClusterReader {
public:
    ClusterReader(Inventory& known, AttributeReader& attributes) : known_(known), attributes_(attributes) {}

    Status readCluster(const XmlElement& element, std::uint32_t parent);

private:
    struct Parts;
    Result<std::optional<PortInfo>> readPort(const XmlElement& element, const char* bandwidth, const char* latency);
    Result<Parts> readCommon(const XmlElement& element);
    Status addHosts(const XmlElement& element, const Parts& cluster, std::uint32_t zone);
    Status readFlat(const XmlElement& element, const Parts& cluster, std::uint32_t zone);
    Status readShape(const XmlElement& element, const Parts& cluster, std::uint32_t zone);

    Inventory& known_;
    AttributeReader& attributes_;
    std::uint32_t fatTreePosition_ = 0, fatTreeCable_ = 0, dragonflyCable_ = 0;  // SimGrid counts these over a whole file
};

}  // namespace loom::simgrid
