#include "core/features/serving/system/serving_history.h"

#include <algorithm>
#include <utility>

#include "core/features/serving/system/serving_plan.h"

namespace loom {

ServingHistory::ServingHistory(const ServingPlan& plan)
    : requests(plan.job->requests.size()),
      steps(plan.replicas.size()),
      plan_(plan),
      open_(requests.size()),
      decoding_(steps.size()) {}

std::uint32_t ServingHistory::wholeAmount(std::size_t which) const {
    return static_cast<std::uint32_t>(std::min(amounts_[which], 4e9));
}

void ServingHistory::read(std::size_t /*index*/, const Record& record) {
    const auto amount = [&] { return std::isfinite(amountOf(record)) ? std::max(0.0, amountOf(record)) : 0; };
    if (record.kind == RecordKind::amountNoted && record.subject < amounts_.size()) amounts_[record.subject] = amount();
    if (record.kind == RecordKind::gaugeSet && record.extra == static_cast<std::uint16_t>(ServingGauge::kvCache))
        peakCache = std::max(peakCache, amount());
    if (record.kind != RecordKind::ruleApplied || record.extra > static_cast<std::uint16_t>(ServingRule::abandoned)) return;
    const auto rule = static_cast<ServingRule>(record.extra);
    const std::uint32_t replica = plan_.replicaOn(record.a);
    if (rule < ServingRule::stepped ||
        (replica == Record::kNone && rule != ServingRule::arrived && rule != ServingRule::rejected))
        return;
    end = record.time.seconds();
    if (rule == ServingRule::stepped) return readSteps(replica);
    if (record.b < requests.size() && (rule == ServingRule::arrived || open_[record.b].span != Record::kNone))
        readRequest(rule, record.b, replica);
}

// Decoding requests also wait through a pause between two steps.
void ServingHistory::readSteps(std::uint32_t replica) {
    const StepRun run{amounts_[0], amounts_[1], std::max(1U, wholeAmount(2)), wholeAmount(3), wholeAmount(4), wholeAmount(5)};
    if (const double waiting = decoding_[replica]; waiting > 0 && !steps[replica].empty()) {
        const double each = (run.end - run.begin) / run.count, pause = run.begin - steps[replica].back().end;
        if (pause > 0) tokenGaps.push_back({pause + each, waiting});
        if (const double count = run.count - (pause > 0 ? 1 : 0); count > 0) tokenGaps.push_back({each, waiting * count});
    }
    steps[replica].push_back(run);
}

void ServingHistory::readRequest(ServingRule rule, std::uint32_t request, std::uint32_t replica) {
    RequestLife& life = requests[request];
    switch (rule) {
        case ServingRule::arrived:
            life.arrival = end;
            return openSpan(request, RequestPhase::queued, Record::kNone);
        case ServingRule::routed:
            life.replica = replica;
            if (RequestSpan& span = spans[open_[request].span]; span.replica == Record::kNone) span.replica = replica;
            return;
        case ServingRule::admitted:
            if (std::isinf(life.admitted)) life.cachedTokens = wholeAmount(0);
            life.admitted = std::min(life.admitted, end);
            return openSpan(request, RequestPhase::prefill, replica);
        case ServingRule::decoding:
            if (std::isfinite(life.firstToken)) tokenGaps.push_back({end - open_[request].lastToken});
            life.firstToken = std::min(life.firstToken, end);
            ++decoding_[replica];
            return openSpan(request, RequestPhase::decode, replica);
        case ServingRule::preempted:
            ++life.preemptions;
            return openSpan(request, RequestPhase::preempted, replica);
        case ServingRule::retried:
            ++life.retries;
            return openSpan(request, RequestPhase::preempted, Record::kNone);
        case ServingRule::prefilled:
            return openSpan(request, RequestPhase::transfer, replica);
        case ServingRule::received:
            return openSpan(request, RequestPhase::queued, replica);
        default:
            life.end = end;
            life.hasFailed = rule != ServingRule::finished;
            if (!life.hasFailed) life.firstToken = std::min(life.firstToken, end);
            return closeSpan(request);
    }
}

void ServingHistory::closeSpan(std::uint32_t request) {
    OpenRequest& open = open_[request];
    if (open.span == Record::kNone) return;
    RequestSpan& span = spans[std::exchange(open.span, Record::kNone)];
    span.end = end;
    if (span.phase != RequestPhase::decode) return;
    --decoding_[span.replica];
    if (!steps[span.replica].empty()) open.lastToken = steps[span.replica].back().end;
}

void ServingHistory::openSpan(std::uint32_t request, RequestPhase phase, std::uint32_t replica) {
    closeSpan(request);
    open_[request].span = static_cast<std::uint32_t>(spans.size());
    spans.push_back({end, HUGE_VAL, request, replica, phase});
}

}  // namespace loom
