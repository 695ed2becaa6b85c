// One member, with the timing of hashicorp/memberlist: state.go (probes, news about members, exchanges), suspicion.go (how long a
// suspicion lasts), awareness.go (patience of a member in trouble), net.go (requests to ping). Its pings over TCP are left out.
#pragma once

#include <algorithm>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/membership/news_queue.h"
#include "core/features/programs/protocols/membership/outlook.h"
#include "core/features/programs/protocols/membership/probe_order.h"
#include "core/features/programs/protocols/membership/swim_state.h"

namespace loom::membership {

class SwimMember final : public Process {
public:
    SwimMember(const ProgramInstance& instance, std::size_t member)
        : settings_(instance.params),
          first_(instance.first),
          count_(instance.count),
          self_(static_cast<std::uint32_t>(member)),
          members_(instance.count),
          order_(instance.count) {}

    void start(ProcessContext& context) override;

    void elapsed(WaitId wait, ProcessContext& context) override;

    void hear(const ProcessMessage& message, ProcessContext& context) override;

private:
    using Entry = MemberTable::Entry;
    // An indirect ping on behalf of another member.
    struct Relay {
        std::uint64_t mine = 0, theirs = 0;
        std::uint32_t from = 0;
        WaitId wait = 0;
    };
    enum class Phase : std::uint8_t { idle, direct, indirect };

    static Time anyPartOf(Time whole, ProcessContext& context) {
        return Time::fromSeconds(whole.seconds() * context.rng().uniform());
    }
    static Verdict verdictOf(const Entry* entry) { return entry == nullptr ? Verdict::alive : entry->verdict; }
    [[nodiscard]] Time syncInterval() const {
        return Time::fromSeconds(laws::pushPullInterval(static_cast<int>(members_.size()), settings_.sync.seconds()));
    }
    // Another member that `suits`; kNone when none was found in three times as many draws as there are members (util.go,
    // kRandomNodes).
    template <class Suits>
    std::uint32_t anyMember(ProcessContext& context, Suits suits) {
        for (std::uint64_t i = 0; i < std::uint64_t{3} * count_; ++i) {
            const auto drawn = static_cast<std::uint32_t>(context.rng().below(count_));
            if (drawn != self_ && suits(members_.find(drawn))) return drawn;
        }
        return Record::kNone;
    }
    // Draws distinct members into `chosen_`.
    template <class Suits>
    void chooseMembers(std::uint32_t most, ProcessContext& context, Suits suits) {
        chosen_.clear();
        for (std::uint64_t i = 0; i < std::uint64_t{3} * count_ && chosen_.size() < most; ++i) {
            const auto drawn = static_cast<std::uint32_t>(context.rng().below(count_));
            if (drawn != self_ && suits(drawn) && ranges::find(chosen_, drawn) == chosen_.end()) chosen_.push_back(drawn);
        }
    }

    // --- messages ---

    [[nodiscard]] std::size_t roomForNews() const { return static_cast<std::size_t>(settings_.packet / settings_.newsBytes) - 1; }
    std::size_t addNews();
    void send(std::uint32_t to, Kind kind, std::size_t news, ProcessContext& context) {
        context.send(ProcessId(first_.value + to), kind, words_, settings_.newsBytes * static_cast<double>(1 + news));
    }
    // Sends a message with pending news piggybacked on it.
    void say(std::uint32_t to, Kind kind, std::uint64_t number, std::uint64_t member, ProcessContext& context);

    // --- probes ---

    void goOnProbing(ProcessContext& context);

    void probe(ProcessContext& context);
    std::uint32_t nextTarget(ProcessContext& context);
    void askOthers(ProcessContext& context);
    void giveUp(ProcessContext& context);
    void hearAnswer(std::uint64_t number, ProcessContext& context);
    void relay(std::uint32_t from, std::uint64_t theirs, std::uint32_t target, ProcessContext& context) {
        relays_.push_back({++lastNumber_, theirs, from, context.after(settings_.timeout)});
        say(target, pingFor, lastNumber_, 0, context);
    }
    void changeHealth(std::int32_t by) { health_ = std::clamp(health_ + by, 0, settings_.health - 1); }

    // --- what is known of members ---

    void learn(const News& news, ProcessContext& context);
    void hearAlive(const News& news, ProcessContext& context);
    void hearSuspect(const News& news, ProcessContext& context);
    void hearDead(const News& news, ProcessContext& context);
    void judge(const News& news, ProcessContext& context);
    // Announces that this member is alive, with a higher incarnation.
    void refute(std::uint32_t incarnation, ProcessContext& context);

    // --- gossip ---

    void tell(const News& news, ProcessContext& context) {
        news_.add(news);
        if (gossipWait_ == 0) awaitGossip(context);
    }
    // Rounds begin at fixed times. Those without any news are skipped.
    void awaitGossip(ProcessContext& context);
    void tellSome(ProcessContext& context);

    // --- whole tables ---

    void join(ProcessContext& context) {
        joining_ = true;
        exchangeWith(anyMember(context, [](const Entry* entry) { return verdictOf(entry) == Verdict::alive; }), context);
    }
    void exchangeWith(std::uint32_t other, ProcessContext& context) {
        if (other != Record::kNone) sendTable(other, table, context);
    }
    // The table has a row for every member, but the payload holds only the rows that differ from the initial state.
    void sendTable(std::uint32_t to, Kind kind, ProcessContext& context);
    void merge(const ProcessMessage& message, std::uint32_t from, ProcessContext& context);
    // hashicorp/serf serf.go, reconnect: all together try each of the dead about once an interval.
    void reconnect(ProcessContext& context);

    SwimSettings settings_;
    ProcessId first_;
    std::uint32_t count_, self_;
    MemberTable members_;
    Outlook outlook_;

    ProbeOrder order_;
    Phase phase_ = Phase::idle;  // direct: the target was pinged; indirect: others were asked to
    Time began_;
    std::uint32_t target_ = 0;
    std::uint64_t lastNumber_ = 0, number_ = 0;  // the last sequence number issued, and that of the current probe
    std::int32_t asked_ = 0, nacks_ = 0;
    std::int32_t health_ = 0;  // Lifeguard's local health score; 0 is healthy
    std::vector<Relay> relays_;

    Suspicions suspicions_;
    NewsQueue news_;
    Time gossipFrom_;
    bool joining_ = false;
    WaitId probeWait_ = 0, gossipWait_ = 0, syncWait_ = 0, reconnectWait_ = 0;
    std::vector<std::uint32_t> chosen_;
    std::vector<std::uint64_t> words_;  // the message being written
};

}  // namespace loom::membership
