#include "core/features/programs/protocols/membership/opinions.h"

namespace loom::membership {

Opinions::Opinions(const ProgramInstance& instance) : first_(instance.first.value), members_(instance.count) {}

void Opinions::count(std::uint32_t observer, std::uint32_t subject, Verdict verdict, std::uint32_t by) {
    if (verdict == Verdict::suspect) members_[subject].suspectedBy += by;
    if (verdict != Verdict::dead) return;
    members_[subject].deadTo += by;
    members_[observer].misses += by;
}

std::optional<Opinions::Change> Opinions::read(const Record& record) {
    const bool ofProcess = record.kind >= RecordKind::processUp && record.kind <= RecordKind::valueSet;
    if (!ofProcess || !has(record.subject)) return std::nullopt;
    const std::uint32_t observer = memberOf(record.subject);
    Member& member = members_[observer];
    if (record.kind == RecordKind::processUp) {
        up_ += member.up ? 0 : 1;
        member.up = true;
        return std::nullopt;
    }
    if (record.kind == RecordKind::processDown) {
        up_ -= member.up ? 1 : 0;
        member.up = false;
        member.meant = 0;
        for (const std::uint32_t subject : member.opinions.keys())
            count(observer, subject, member.opinions[subject].verdict, std::uint32_t(-1));
        member.opinions = {};
        return std::nullopt;
    }
    if (record.kind != RecordKind::valueSet) return std::nullopt;
    const auto value = static_cast<std::uint32_t>(valueOf(record));
    if (record.extra == meant) member.meant = value;
    if (record.extra < alive || record.extra > dead || value >= members_.size()) return std::nullopt;
    Opinion& opinion = member.opinions[value];
    const Verdict verdict = record.extra == alive ? Verdict::alive : record.extra == suspected ? Verdict::suspect : Verdict::dead;
    const Change change{observer, value, opinion, {verdict, member.meant, record.time}};
    count(observer, value, opinion.verdict, std::uint32_t(-1));
    count(observer, value, verdict, 1);
    opinion = change.after;
    return change;
}

Opinion Opinions::of(std::uint32_t observer, std::uint32_t subject) const {
    const Opinion* found = members_[observer].opinions.find(subject);
    return found == nullptr ? Opinion{} : *found;
}

}  // namespace loom::membership
