#include "core/base/result.h"

#include <stdexcept>

namespace loom {

Error::Error() = default;
Error::Error(std::string inFile, std::string atPlace, std::string withCause)
    : file(std::move(inFile)), place(std::move(atPlace)), cause(std::move(withCause)) {}
Error::Error(const Error& other) = default;
Error::Error(Error&& other) noexcept = default;
Error& Error::operator=(const Error& other) = default;
Error& Error::operator=(Error&& other) noexcept = default;
Error::~Error() = default;

std::string Error::text() const {
    std::string out = file;
    if (!place.empty()) out += (out.empty() ? "" : ":") + place;
    return out.empty() ? cause : out + ": " + cause;
}

Error Error::in(const std::string& fileName) const& { return Error{file.empty() ? fileName : file, place, cause}; }

Error failure(std::string cause) { return Error{{}, {}, std::move(cause)}; }
Error failureAt(std::string place, std::string cause) { return Error{{}, std::move(place), std::move(cause)}; }

void misreadResult(const Error* error) {
    if (error == nullptr) throw std::logic_error("the error of a successful result was read");
    throw std::logic_error("the value of a failed result was read: " + error->text());
}

}  // namespace loom
