#include "core/features/alerts/results/alert_quality.h"

#include <algorithm>
#include <map>

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr Time kFlapTime = Time::fromNanoseconds(300'000'000'000);

// Incidents by their labels, found by node or link. Those of the same labels follow each other without overlap.
class IncidentIndex {
public:
    explicit IncidentIndex(std::vector<Incident>& incidents) {
        for (Incident& incident : incidents) {
            const auto [place, added] = lines_.try_emplace(incident.labels);
            place->second.push_back(&incident);
            if (!added) continue;
            all_.push_back(&place->second);
            for (const char* label : kLabels)
                byValue_[{label, std::string(promql::labelValue(incident.labels, label))}].push_back(&place->second);
        }
    }

    // The incidents about the alert that have not ended at `from`, and have begun before `until`.
    std::vector<Incident*> around(const promql::Labels& labels, Time from, Time until) {
        std::vector<Incident*> found;
        const auto search = [&](const std::vector<const Line*>& lines) {
            for (const Line* line : lines) {
                if (!labelsAgree(labels, line->front()->labels)) continue;
                auto each =
                    std::ranges::partition_point(*line, [from](const Incident* incident) { return incident->end <= from; });
                for (; each != line->end() && (*each)->begin < until; ++each) found.push_back(*each);
            }
        };
        for (const char* label : kLabels) {
            const std::string value(promql::labelValue(labels, label));
            if (value.empty()) continue;
            search(byValue_[{label, value}]);
            search(byValue_[{label, ""}]);
            return found;
        }
        search(all_);
        return found;
    }

private:
    using Line = std::vector<Incident*>;
    static constexpr const char* kLabels[] = {"node", "link"};

    std::map<promql::Labels, Line> lines_;
    std::vector<const Line*> all_;
    std::map<promql::Label, std::vector<const Line*>> byValue_;
};

struct AlertMean {
    double sum = 0, count = 0;
    void add(Time time) {
        sum += time.seconds();
        ++count;
    }
    [[nodiscard]] std::optional<double> value() const { return count > 0 ? std::optional(sum / count) : std::nullopt; }
};

// Returns when the last incident ended that it fired for; none for a false alarm.
std::optional<Time> judgeEpisode(AlertEpisode& episode, IncidentIndex& index, Time grace) {
    std::vector<Incident*> found = index.around(episode.labels, episode.firing - grace, episode.end);
    const auto isCause = [&](const Incident* incident) { return incident->begin <= episode.firing; };
    // One that ends in the instant of the alert may well be ended by its action.
    const auto isOver = [&](const Incident* incident) { return incident->end < episode.firing; };
    const bool during = ranges::any_of(found, [&](const Incident* incident) { return isCause(incident) && !isOver(incident); });
    if (during) ranges::erase_if(found, isOver);
    episode.verdict = during                           ? AlertVerdict::right
                      : ranges::any_of(found, isCause) ? AlertVerdict::late
                                                       : AlertVerdict::falseAlarm;
    Time last;
    for (Incident* incident : found) {
        incident->detected = std::min(incident->detected, std::max(episode.firing, incident->begin));
        if (isCause(incident)) episode.incident = std::min(episode.incident, incident->begin);
        last = std::max(last, incident->end);
    }
    return episode.verdict == AlertVerdict::falseAlarm ? std::nullopt : std::optional(last);
}

}  // namespace

bool labelsAgree(const promql::Labels& a, const promql::Labels& b) {
    return ranges::all_of(a, [&](const promql::Label& label) {
        const std::string_view other = promql::labelValue(b, label.first);
        return other.empty() || other == label.second;
    });
}

const char* alertVerdictWord(AlertVerdict verdict) {
    constexpr const char* kWords[] = {"", "right", "late", "false alarm"};
    return kWords[static_cast<std::size_t>(verdict)];
}

std::optional<double> RuleQuality::precision() const {
    return truth.empty() || fired == 0 ? std::nullopt
                                       : std::optional(static_cast<double>(fired - falseAlarms) / static_cast<double>(fired));
}

std::optional<double> RuleQuality::recall() const {
    return incidents.empty() ? std::nullopt
                             : std::optional(static_cast<double>(detected) / static_cast<double>(incidents.size()));
}

void judgeAlerts(std::span<AlertEpisode* const> episodes, Time grace, Time end, RuleQuality& quality) {
    IncidentIndex index(quality.incidents);
    std::map<std::uint32_t, const AlertEpisode*> firedLast;
    AlertMean toResolve, toDetect;
    for (AlertEpisode* episode : episodes) {
        if (episode->firing.isNever()) {
            quality.dropped += episode->end.isNever() ? 0 : 1;
            continue;
        }
        ++quality.fired;
        quality.firingSeconds += (std::min(episode->end, end) - episode->firing).seconds();
        if (!quality.truth.empty()) {
            const std::optional<Time> over = judgeEpisode(*episode, index, grace);
            quality.falseAlarms += over ? 0 : 1;
            if (over && !episode->end.isNever() && *over <= episode->end) toResolve.add(episode->end - *over);
        }
        const AlertEpisode*& before = firedLast[episode->alert];
        episode->flap = before != nullptr && (episode->firing - before->end <= kFlapTime ||
                                              (!episode->incident.isNever() && episode->incident == before->incident));
        quality.flaps += episode->flap ? 1 : 0;
        before = episode;
    }
    for (const Incident& incident : quality.incidents) {
        if (incident.detected.isNever()) continue;
        ++quality.detected;
        quality.late += incident.detected > incident.end ? 1 : 0;
        toDetect.add(incident.detected - incident.begin);
        quality.worstTimeToDetect =
            std::max(quality.worstTimeToDetect.value_or(0), (incident.detected - incident.begin).seconds());
    }
    quality.missed = quality.incidents.size() - quality.detected;
    quality.timeToDetect = toDetect.value();
    quality.timeToResolve = toResolve.value();
}

}  // namespace loom
