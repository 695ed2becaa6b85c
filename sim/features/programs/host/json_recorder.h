// Turns the named requests of JSON programs into the numbered ones that records hold, and bounds the memory that they take.
#pragma once

#include "core/model/process/shown_log.h"

namespace loom {

class JsonRecorder {
public:
    // Gives the log its ShownLog. The log must outlive this object.
    explicit JsonRecorder(MessageLog& log);

    // Afterwards no `show` or `role` is left. At a limit, it sets the requests' failure and drops them.
    void number(Requests& requests, const std::string& process, std::size_t messagesInFlight);

private:
    // Returns false if a name was refused.
    bool number(Request& request, std::string_view text);

    ShownLog* shown_;
    std::size_t bytes_ = 0;  // estimated size of all that was recorded
};

}  // namespace loom
