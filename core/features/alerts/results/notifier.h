// Makes notifications of firing alerts as Alertmanager does (dispatch/dispatch.go, notify/notify.go, inhibit/inhibit.go): in
// groups, after a wait, only when something has changed or it is time to repeat, and not of what is inhibited or silenced.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/features/alerts/scenario/alert_plan.h"

namespace loom {

struct Notification {
    std::uint32_t alert = 0;            // the first alert in the notification
    std::vector<std::uint32_t> firing;  // empty if all notified alerts are resolved
};

// The plan must outlive the notifier, and an alert's labels must stay valid while it fires.
class Notifier {
public:
    explicit Notifier(const AlertPlan& plan);

    // `notifies`: otherwise it only inhibits others.
    void fire(std::uint32_t alert, const promql::Labels& labels, bool notifies, Time now);
    void resolve(std::uint32_t alert);
    // Whether a firing alert is inhibited or silenced.
    [[nodiscard]] bool isMuted(std::uint32_t alert, Time now) const;

    [[nodiscard]] Time nextLook() const { return agenda_.empty() ? Time::never() : agenda_.begin()->first; }
    // Processes the group that is due next.
    std::optional<Notification> look();
    // Alerts looked at so far.
    [[nodiscard]] std::uint64_t work() const { return work_; }

private:
    struct Group {
        std::set<std::uint32_t> firing, told;
        Time toldAt;
    };
    struct Sources {  // firing source alerts of one inhibition with equal labels
        std::int64_t all = 0, alsoTargets = 0;
    };

    [[nodiscard]] promql::Labels groupOf(const promql::Labels& labels) const;
    void countSource(const promql::Labels& labels, int by);

    const AlertPlan& plan_;
    Time wait_, interval_, repeat_;
    std::map<std::uint32_t, const promql::Labels*> firing_;
    std::map<promql::Labels, Group> groups_;
    std::set<std::pair<Time, promql::Labels>> agenda_;
    std::vector<std::map<promql::Labels, Sources>> sources_;  // by inhibition
    std::uint64_t work_ = 0;
};

}  // namespace loom
