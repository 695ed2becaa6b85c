#include "sim/features/crowd/driver/roster.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/features/crowd/system/crowd_messages.h"

namespace loom {

Roster::Roster(SystemRuntime& runtime, const CrowdPlan& plan) : runtime_(runtime), plan_(plan) {
    rows_.reserve(plan.people.size());
    for (const CrowdMember& member : plan.people) {
        rows_.push_back({Attendance(member.traits.hours, member.traits.key, runtime.scenario().file.seed, plan.begins)});
        rows_.back().present = member.traits.hours.isAlways();
        present_ += rows_.back().present ? 1U : 0U;
    }
}

void Roster::start() {
    runtime_.gauge(CrowdGauge::present, present_);
    for (std::uint32_t person = 0; person < rows_.size(); ++person) followHours(person);
}

void Roster::followHours(std::uint32_t person) {
    Row& row = rows_[person];
    if (row.retired) return;
    const Time now = runtime_.now();
    row.stay = row.attendance.stayAt(now);
    if (const Time next = isDue(row) ? row.stay.to : row.stay.from; !next.isNever())
        runtime_.after(
            next - now, [this, person] { followHours(person); }, true);
    review(person);
}

bool Roster::isDue(const Row& row) const {
    return !row.retired && row.stay.from <= runtime_.now() && runtime_.now() < row.stay.to;
}

bool Roster::mayWork(std::uint32_t person) const {
    return isDue(rows_[person]) && runtime_.nodes().isOpen(plan_.people[person].node);
}

void Roster::review(std::uint32_t person) {
    Row& row = rows_[person];
    const CrowdMember& member = plan_.people[person];
    if (const bool present = row.busy || isDue(row); std::exchange(row.present, present) != present) {
        runtime_.because(present ? CrowdRule::arrived : CrowdRule::left, {}, member.node);
        runtime_.gauge(CrowdGauge::present, present ? ++present_ : --present_);
    }
    const bool idle = !row.busy && mayWork(person);
    if (idle == isIdle(person)) return;
    Line& line = lines_[member.adjudicates];
    if (!idle) {
        line.erase(std::exchange(row.place, 0));
        return;
    }
    row.place = ++places_;
    if (!member.replays) line.emplace_hint(line.end(), row.place, person);
    newlyIdle_.push_back(person);
}

void Roster::setBusy(std::uint32_t person, bool busy) {
    rows_[person].busy = busy;
    review(person);
}

void Roster::retire(std::uint32_t person) {
    rows_[person].retired = true;
    review(person);
}

std::vector<std::uint32_t> Roster::takeNewlyIdle(std::vector<std::uint32_t> others) {
    others.insert(others.end(), newlyIdle_.begin(), newlyIdle_.end());
    newlyIdle_.clear();
    ranges::erase_if(others, [this](std::uint32_t person) { return !isIdle(person); });
    std::ranges::sort(others, {}, [this](std::uint32_t person) { return rows_[person].place; });
    others.erase(std::unique(others.begin(), others.end()), others.end());
    return others;
}

}  // namespace loom
