// Reads the attributes of SimGrid elements, and collects the warnings about a file.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/features/formats/simgrid/simgrid_units.h"
#include "core/features/readers/xml_tree.h"
#include "core/model/platform/platform_draft.h"

namespace loom::simgrid {

// "element 'id': what is wrong" at the element's place.
[[nodiscard]] Error wrong(const XmlElement& element, const Message& what);
// Whether an attribute is not empty. Some programs write out the DTD's empty defaults.
[[nodiscard]] inline bool states(const XmlElement& element, const char* attribute) { return !element.text(attribute).empty(); }
Result<std::uint32_t> whole(const XmlElement& element, const char* attribute, std::uint32_t whenAbsent, std::uint32_t low,
                            std::uint32_t high);
Result<CableKind> cableKind(const XmlElement& element, const char* attribute, std::string_view whenAbsent);
// The numbers of the hosts of a cluster or a cabinet, such as "0-3,8".
Result<std::vector<std::uint32_t>> readRadical(const XmlElement& element, std::uint64_t maxHosts);

class AttributeReader {
public:
    // Reads a positive quantity, or zero if `mayBeZero`. `whenAbsent` is the default; if it is empty, the attribute is required.
    Result<double> quantity(const XmlElement& element, const char* attribute, SimgridUnit unit, std::string_view whenAbsent,
                            bool mayBeZero = false);
    // Like quantity(), for `text`, which is a part of the attribute.
    Result<double> quantityOf(const XmlElement& element, const char* attribute, const std::string& text, SimgridUnit unit,
                              bool mayBeZero = false);
    // The first entry of a list of speeds, or the one `pstate` names; positive. Others may be 0 (the power states of booting).
    Result<double> speed(const XmlElement& element);
    // A node with the element's speed and cores.
    Result<NodeInfo> processor(const XmlElement& element);
    // The bandwidth is required, and the latency is 0 by default.
    Result<PortInfo> port(const XmlElement& element, const char* bandwidth, const char* latency);
    // Records a <prop>. Returns true if it excludes the enclosing host or cluster from running tasks.
    bool readProperty(const XmlElement& property);

    // Repeated warnings are dropped.
    void warn(const Message& sentence);
    void warnOfIgnoredProperties();
    [[nodiscard]] const Messages& warnings() const { return warnings_; }

private:
    Messages warnings_;
    std::set<std::string> warned_, ignoredProperties_;
};

}  // namespace loom::simgrid
