#include "core/workloads/system_job.h"

namespace loom {

const void* SystemJob::find(const JobFormKind* kind) const {
    for (const auto& [own, form] : forms)
        if (own == kind) return form.get();
    return kind == &kTasksForm && tasks.exists() ? &tasks : nullptr;
}

bool namesJobFile(std::string_view text) {
    return text.substr(0, text.find('[')).find_first_of("./\\") != std::string_view::npos;
}

}  // namespace loom
