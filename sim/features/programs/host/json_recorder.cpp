#include "sim/features/programs/host/json_recorder.h"

#include "core/model/process/json_body.h"

namespace loom {

JsonRecorder::JsonRecorder(MessageLog& log) {
    log.shown = std::make_shared<ShownLog>();
    shown_ = log.shown.get();
}

void JsonRecorder::number(Requests& requests, const std::string& process, std::size_t messagesInFlight) {
    constexpr std::size_t kMaxInFlight = 1'000'000, kMaxMegabytes = 1000, kBytesOfRequest = 64;
    bytes_ += requests.words.size() * sizeof(std::uint64_t) + requests.list.size() * kBytesOfRequest;
    Message refusal;
    if (messagesInFlight > kMaxInFlight)
        refusal = Message("processes such as '%1' have more than %2 messages in flight; do they forward every message again?",
                          {process, kMaxInFlight});
    if (bytes_ > kMaxMegabytes * 1'000'000)
        refusal = Message("the messages, timers and shown variables of processes such as '%1' take more than %2 MB",
                          {process, kMaxMegabytes});
    for (Request& request : requests.list)
        if (refusal.empty() && !number(request, bodyText(requests.wordsOf(request))))
            refusal = Message(
                "the process '%1' exceeds the limit of %2 names of message types, roles and variables, each of at "
                "most %3 bytes",
                {process, ShownLog::kMaxNames, ShownLog::kMaxNameBytes});
    if (refusal.empty()) return;
    requests.clear();
    requests.failure = refusal;
}

bool JsonRecorder::number(Request& request, std::string_view text) {
    std::optional<std::uint16_t> name = 0;
    if (request.kind == Request::Kind::send) {
        name = shown_->numberOf(ShownLog::Kind::message, bodyType(text));
        request.what = name.value_or(0);
    } else if (request.kind == Request::Kind::role) {
        name = shown_->numberOf(ShownLog::Kind::role, text);
        request = Request{Request::Kind::enter, 0, name.value_or(0)};
    } else if (request.kind == Request::Kind::show) {
        name = shown_->numberOf(ShownLog::Kind::variable, text.substr(0, request.subject));
        request = Request{Request::Kind::set, name.value_or(0), 0, shown_->store(text.substr(request.subject))};
    }
    return name.has_value();
}

}  // namespace loom
