// Profiles of speeds, bandwidths, latencies and states: files beside the platform, or inline traces.
#pragma once

#include "core/features/formats/simgrid/simgrid_inventory.h"

namespace loom::simgrid {

class ProfileReader {
public:
    ProfileReader(Inventory& known, AttributeReader& attributes, std::string folder)
        : known_(known), attributes_(attributes), folder_(std::move(folder)) {}

    // Reads the file that the attribute names, and checks its values for that attribute.
    Result<Profile> readProfile(const XmlElement& element, const char* attribute);
    Status readTrace(const XmlElement& element);
    Status connectTrace(const XmlElement& element);
    [[nodiscard]] const std::map<std::string, Profile, std::less<>>& files() const { return files_; }

private:
    Result<Profile> profileFile(const XmlElement& element, const char* attribute);

    Inventory& known_;
    AttributeReader& attributes_;
    std::string folder_;
    std::map<std::string, Profile, std::less<>> traces_, files_;
    std::uint64_t bytesRead_ = 0;
};

}  // namespace loom::simgrid
