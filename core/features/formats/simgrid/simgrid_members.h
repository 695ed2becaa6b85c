// Reads the hosts, routers, links and peers of one zone.
#pragma once

#include "core/features/formats/simgrid/simgrid_profiles.h"

namespace loom::simgrid {

class MemberReader {
public:
    MemberReader(Inventory& known, AttributeReader& attributes, ProfileReader& profiles, std::uint32_t zone)
        : known_(known), attributes_(attributes), profiles_(profiles), zone_(zone) {}

    // Reads a child of the zone that is no zone or cluster itself. Routes are only kept, to be read when all names are known.
    Status readMember(const XmlElement& element);
    // Call this with the zone's element after all its children.
    Status finish(const XmlElement& element);

private:
    Status readHost(const XmlElement& element);
    Status readRouter(const XmlElement& element);
    Status readLink(const XmlElement& element);
    Status readMedium(const XmlElement& element);
    Status readPeer(const XmlElement& element);
    Status readCabinet(const XmlElement& element);
    Status readHostLink(const XmlElement& element);
    Status checkWifi(const XmlElement& element);
    Status readBackbone(const XmlElement& element);
    ZoneDraft& zone() { return known_.zones[zone_]; }  // a child zone invalidates the reference

    Inventory& known_;
    AttributeReader& attributes_;
    ProfileReader& profiles_;
    std::uint32_t zone_;
    std::vector<LinkId> backbone_;  // at most one link
};

}  // namespace loom::simgrid
