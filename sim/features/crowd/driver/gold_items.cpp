#include "sim/features/crowd/driver/gold_items.h"

namespace loom {

GoldItems::GoldItems(SystemRuntime& runtime, CrowdBoard& board)
    : runtime_(runtime), board_(board), plan_(board.plan), rows_(board.people.size()) {
    for (std::uint32_t person = 0; person < rows_.size(); ++person) {
        rows_[person].admitted = plan_.settings.screening == 0 || person == plan_.you;
        rows_[person].due =
            RandomStream(runtime.scenario().file.seed, Purpose::asking, plan_.people[person].traits.key).uniform();
    }
}

// Everybody goes round the gold items from a place of their own, so that few have one at the same time.
std::optional<std::uint32_t> GoldItems::next(std::uint32_t person, std::size_t held) {
    Row& row = rows_[person];
    if (row.admitted ? row.due < 1 : board_.people[person].known + held >= plan_.settings.screening) return std::nullopt;
    const CrowdMember& member = plan_.people[person];
    const std::size_t count = plan_.known.size();
    while (row.passed < count) {
        const std::size_t index = (member.traits.key % count + row.passed++) % count;
        if (member.replays && plan_.keptAnswer(plan_.known[index], person) == nullptr) continue;
        if (row.admitted) row.due -= 1;
        return plan_.items() + static_cast<std::uint32_t>(index);
    }
    return std::nullopt;
}

void GoldItems::countOther(std::uint32_t person) {
    if (person != plan_.you) rows_[person].due += plan_.settings.gold / (1 - plan_.settings.gold);
}

void GoldItems::takeBack(std::uint32_t person) {
    if (rows_[person].admitted) rows_[person].due += 1;
}

bool GoldItems::answered(std::uint32_t person, std::uint32_t task, Label label) {
    const CrowdSettings& settings = plan_.settings;
    PersonStanding& standing = board_.people[person];
    const bool right = label == plan_.truthOf(task);
    ++standing.known;
    standing.knownRight += right ? 1 : 0;
    board_.credit(person, right ? 1 : -1);
    standing.streak = right ? standing.streak + 1 : 0;
    if (isScreening(person)) return standing.known < settings.screening || endScreening(person);
    if (standing.known < settings.banAfter || standing.knownRight >= settings.banBelow * standing.known - 1e-9) return true;
    note(CrowdRule::banned, person);
    return false;
}

bool GoldItems::endScreening(std::uint32_t person) {
    const PersonStanding& standing = board_.people[person];
    rows_[person].admitted = standing.knownRight * plan_.settings.screening >= plan_.settings.pass * standing.known;
    note(rows_[person].admitted ? CrowdRule::admitted : CrowdRule::turnedAway, person);
    return rows_[person].admitted;
}

void GoldItems::note(CrowdRule rule, std::uint32_t person) {
    const PersonStanding& standing = board_.people[person];
    runtime_.because(rule, {}, plan_.people[person].node,
                     {static_cast<double>(standing.knownRight), static_cast<double>(standing.known)});
}

}  // namespace loom
