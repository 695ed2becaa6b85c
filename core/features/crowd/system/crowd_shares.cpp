#include "core/features/crowd/system/crowd_shares.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <vector>

#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/features/crowd/model/person_answer.h"

namespace loom {

namespace {

// A pace depends on practice, and so on the share. Each round cuts the error by the exponent of learning.
constexpr int kPaceRounds = 5;

struct PacedShare {
    CrowdShare* share = nullptr;
    double pace = 0;  // answers/s
};

// A person who abandons an item gets no other until the time limit or the lease expires, on average from the middle of a batch.
double secondsAnAnswer(const CrowdShare& share, double length, const CrowdSettings& settings) {
    const Person& person = *share.person;
    const double answering = length * meanAnswerTime(person, std::max(1.0, share.answers));
    double lost = std::max(0.0, settings.lease - answering * (settings.batch - 1) / 2);
    if (settings.timeLimit > 0) lost = std::min(lost, settings.timeLimit);
    return answering + (share.replays ? 0 : lost * person.abandon / (1 - person.abandon));
}

// Water filling: those who would finish first give all the answers they can, and the others share the rest.
double fillShares(std::vector<PacedShare>& paced, double answers, double batch) {
    const double first = std::min(batch, answers / static_cast<double>(paced.size()));
    for (const PacedShare& each : paced) answers -= each.share->answers = std::min(first, each.share->most);
    stableSort(paced, {}, [](const PacedShare& each) { return (each.share->most - each.share->answers) / each.pace; });
    std::vector<double> paceFrom(paced.size() + 1);
    for (std::size_t i = paced.size(); i-- > 0;) paceFrom[i] = paceFrom[i + 1] + paced[i].pace;
    double end = 0;
    for (std::size_t i = 0; i < paced.size(); ++i) {
        CrowdShare& share = *paced[i].share;
        const double more = std::clamp(answers * paced[i].pace / paceFrom[i], 0.0, share.most - share.answers);
        share.answers += more;
        answers -= more;
        end = std::max(end, share.answers / paced[i].pace);
    }
    return end;
}

constexpr int kLastLeaseSteps = 128;  // steps of the integral over time

// The time of an answer, averaged over all answers.
struct MeanAnswer {
    double count = 0, people = 0, batch = 1;
    double seconds = 0, abandon = 0;
    double ownVariance = 0, peopleVariance = 0;  // variance of that time within one person, and between people
};

MeanAnswer meanAnswerOf(std::span<const CrowdShare> people, double length, const CrowdSettings& settings) {
    MeanAnswer mean;
    for (const CrowdShare& share : people) mean.count += share.answers;
    for (const CrowdShare& share : people) {
        if (share.answers <= 0) continue;
        const Person& person = *share.person;
        const double weight = share.answers / mean.count, seconds = length * meanAnswerTime(person, share.answers);
        ++mean.people;
        mean.batch = std::max(mean.batch, std::min<double>(settings.batch, share.most));
        mean.seconds += weight * seconds;
        mean.abandon += share.replays ? 0 : weight * person.abandon;
        mean.ownVariance += weight * seconds * seconds * std::expm1(person.sigma * person.sigma);
        mean.peopleVariance += weight * seconds * seconds;
    }
    mean.peopleVariance = std::max(0.0, mean.peopleVariance - mean.seconds * mean.seconds);
    return mean;
}

// The time of consecutive answers by one person: a lognormal with their mean and variance (Fenton 1960).
class TimeOfAnswers {
public:
    TimeOfAnswers(const MeanAnswer& answer, double count)
        : sigma_(std::sqrt(std::log1p((answer.ownVariance / count + answer.peopleVariance) / (answer.seconds * answer.seconds)))),
          median_(count * answer.seconds * std::exp(-sigma_ * sigma_ / 2)) {}

    [[nodiscard]] double chanceWithin(double seconds) const {
        if (seconds <= 0) return 0;
        return sigma_ > 0 ? normalCdf(std::log(seconds / median_) / sigma_) : seconds >= median_ ? 1 : 0;
    }
    [[nodiscard]] double longest() const { return median_ * std::exp(3.5 * sigma_); }  // exceeded once in 4,000 times

private:
    double sigma_, median_;
};

// The time from the beginning of a lease until all its items are answered. Where one runs out, on average half of it is issued
// again.
class TimeOfLease {
public:
    TimeOfLease(const MeanAnswer& answer, const CrowdSettings& settings)
        : wait_(settings.timeLimit > 0 ? std::min(settings.timeLimit, settings.lease) : settings.lease),
          whole_(answer, answer.batch),
          rest_(answer, (answer.batch + 1) / 2) {
        constexpr double kRareLeases = 1e-3;  // leases expected in the whole job
        constexpr std::size_t kMaxWaits = 50;
        const double again = 1 - std::pow(1 - answer.abandon, wait_ < settings.lease ? 1 : (answer.batch + 1) / 2);
        double left = 1 - std::pow(1 - answer.abandon, answer.batch);
        chances_.push_back(1 - left);
        for (; left * answer.count / answer.batch > kRareLeases && chances_.size() < kMaxWaits; left *= again)
            chances_.push_back(left * (1 - again));
        chances_.back() += left;
    }

    [[nodiscard]] double chanceWithin(double seconds) const {
        double chance = chances_[0] * whole_.chanceWithin(seconds);
        for (std::size_t waits = 1; waits < chances_.size(); ++waits)
            chance += chances_[waits] * rest_.chanceWithin(seconds - static_cast<double>(waits) * wait_);
        return std::min(chance, 1.0);
    }
    [[nodiscard]] double longest() const { return static_cast<double>(chances_.size() - 1) * wait_ + whole_.longest(); }

private:
    double wait_;  // s, for an item that somebody has walked away from
    TimeOfAnswers whole_, rest_;
    std::vector<double> chances_;  // probabilities of 0, 1, ... such waits
};

}  // namespace

double shareAnswers(std::vector<CrowdShare>& people, double answers, double length, const CrowdSettings& settings) {
    double end = 0;
    for (int round = 0; round < kPaceRounds; ++round) {
        std::vector<PacedShare> paced;
        for (CrowdShare& share : people)
            if (const double pace = share.person->hours.share() / secondsAnAnswer(share, length, settings); pace > 0)
                paced.push_back({&share, pace});
        if (!paced.empty()) end = fillShares(paced, answers, settings.batch);
    }
    return end;
}

double endOfLastLease(std::span<const CrowdShare> people, double seconds, double length, const CrowdSettings& settings) {
    const MeanAnswer answer = meanAnswerOf(people, length, settings);
    if (!(answer.seconds > 0)) return seconds;
    const TimeOfLease lease(answer, settings);
    const double leases = answer.count / answer.batch, atOnce = std::min(answer.people, leases);
    const double lastBegins = seconds * (1 - atOnce / leases), step = lease.longest() / kLastLeaseSteps;
    double end = lastBegins;
    for (int i = 0; i < kLastLeaseSteps; ++i) {
        const double after = (i + 0.5) * step, span = std::min(lastBegins, lease.longest() - after);
        double allDone = std::pow(lease.chanceWithin(lastBegins + after), atOnce);
        constexpr int kGroups = 16;  // groups of the later leases that may still be open, by their beginning
        for (int group = 0; group < kGroups && span > 0; ++group) {
            // The groups are narrow near the last beginning, where most leases are open.
            const double from = span * group * group / (kGroups * kGroups),
                         to = span * (group + 1) * (group + 1) / (kGroups * kGroups);
            allDone *= std::pow(lease.chanceWithin(after + (from + to) / 2), (leases - atOnce) * (to - from) / lastBegins);
        }
        end += step * (1 - allDone);
    }
    return std::max(seconds, end);
}

}  // namespace loom
