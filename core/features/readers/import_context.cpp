#include "core/features/readers/import_context.h"

namespace loom {

void ImportContext::fail(std::string place, Message cause) {
    if (!error_) error_ = failureAt(std::move(place), std::move(cause));
}

void ImportContext::tellAssumed(Message line) {
    warnings_.push_back(line);
    report_.assumed.push_back(std::move(line));
}

void ImportContext::tellDropped(Message line) {
    warnings_.push_back(line);
    report_.dropped.push_back(std::move(line));
}

void ImportContext::tellAssumed(const CaseTally& tally, const Text& pattern) {
    if (tally.count() > 0) tellAssumed(tally.line(pattern));
}

void ImportContext::tellDropped(const CaseTally& tally, const Text& pattern) {
    if (tally.count() > 0) tellDropped(tally.line(pattern));
}

}  // namespace loom
