#include "core/model/process/process.h"

#include "core/model/process/json_body.h"

namespace loom {

void ProcessContext::show(std::string_view name, std::string_view json) {
    const Request request{Request::Kind::show, 0, static_cast<std::uint32_t>(name.size())};
    push(withWords(request, packBody(std::string(name).append(json))));
}

void ProcessContext::role(std::string_view name) { push(withWords(Request{Request::Kind::role}, packBody(name))); }

}  // namespace loom
