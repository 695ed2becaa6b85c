#include "core/features/programs/protocols/membership/swim_member.h"

#include "core/base/ranges.h"

namespace loom::membership {

void SwimMember::start(ProcessContext& context) {
    outlook_.begin(context);
    // A member that starts late asks another for its table.
    if (context.now() > Time::zero()) join(context);
    phase_ = Phase::idle;
    probeWait_ = context.after(anyPartOf(settings_.probe, context));
    gossipFrom_ = context.now() + anyPartOf(settings_.gossip, context);
    syncWait_ = context.after(anyPartOf(settings_.sync, context) + syncInterval());
}

void SwimMember::elapsed(WaitId wait, ProcessContext& context) {
    if (wait == probeWait_) return goOnProbing(context);
    if (wait == gossipWait_) return tellSome(context);
    if (wait == syncWait_) {
        exchangeWith(anyMember(context, [](const Entry* entry) { return verdictOf(entry) == Verdict::alive; }), context);
        syncWait_ = context.after(syncInterval());
        return;
    }
    if (wait == reconnectWait_) return reconnect(context);
    if (const std::optional<std::uint32_t> member = suspicions_.memberOf(wait))
        return hearDead({Verdict::dead, *member, members_.incarnationOf(*member), self_}, context);
    const auto relay = ranges::find_if(relays_, [&](const Relay& each) { return each.wait == wait; });
    if (relay == relays_.end()) return;
    const Relay late = *relay;
    relays_.erase(relay);
    say(late.from, nack, late.theirs, 0, context);
}

void SwimMember::hear(const ProcessMessage& message, ProcessContext& context) {
    const std::uint32_t from = message.from.value - first_.value;
    if (from >= count_ || message.words.size() < kHead) return;
    const std::uint64_t number = message.words[0];
    if (message.kind == table || message.kind == tableBack) return merge(message, from, context);
    for (std::size_t i = kHead; i + 1 < message.words.size(); i += 2)
        if (const std::optional<News> news = News::read(message.words[i], message.words[i + 1], count_)) learn(*news, context);
    switch (message.kind) {
        case ping:
        case pingFor:
            say(from, ack, number, 0, context);
            return;
        case request:
            if (message.words[1] < count_) relay(from, number, static_cast<std::uint32_t>(message.words[1]), context);
            return;
        case ack:
            hearAnswer(number, context);
            return;
        case nack:
            if (phase_ == Phase::indirect && number == number_) ++nacks_;
            return;
        default:
            return;
    }
}

std::size_t SwimMember::addNews() {
    if (news_.empty()) return 0;
    const int limit = laws::retransmits(static_cast<int>(members_.size()), settings_.retransmit);
    return news_.take(roomForNews(), static_cast<std::size_t>(limit), words_);
}

void SwimMember::say(std::uint32_t to, Kind kind, std::uint64_t number, std::uint64_t member, ProcessContext& context) {
    words_.assign({number, member});
    const std::size_t news = addNews();
    send(to, kind, news, context);
}

void SwimMember::goOnProbing(ProcessContext& context) {
    switch (phase_) {
        case Phase::idle:
            return probe(context);
        case Phase::direct:
            return askOthers(context);
        case Phase::indirect:
            return giveUp(context);
    }
}

void SwimMember::probe(ProcessContext& context) {
    if (joining_) join(context);
    began_ = context.now();
    target_ = nextTarget(context);
    if (target_ == Record::kNone) {
        probeWait_ = context.after(settings_.probe);
        return;
    }
    number_ = ++lastNumber_;
    phase_ = Phase::direct;
    probeWait_ = context.after(settings_.timeout);
    const Entry* entry = members_.find(target_);
    if (verdictOf(entry) == Verdict::alive) return say(target_, ping, number_, 0, context);
    // The ping tells a suspected member of the suspicion, so that it can refute it at once.
    words_.assign({number_, 0});
    News{Verdict::suspect, target_, entry->incarnation, self_}.appendTo(words_);
    send(target_, ping, 1, context);
}

std::uint32_t SwimMember::nextTarget(ProcessContext& context) {
    for (std::uint32_t i = 0; i < count_; ++i) {
        if (order_.complete()) members_.forgetDead(context.now(), settings_.gossipToDead);
        const std::uint32_t member = order_.next(context.rng());
        if (member != self_ && verdictOf(members_.find(member)) != Verdict::dead) return member;
    }
    return Record::kNone;
}

void SwimMember::askOthers(ProcessContext& context) {
    phase_ = Phase::indirect;
    nacks_ = 0;
    chooseMembers(settings_.helpers, context,
                  [&](std::uint32_t other) { return other != target_ && verdictOf(members_.find(other)) == Verdict::alive; });
    asked_ = static_cast<std::int32_t>(chosen_.size());
    for (const std::uint32_t helper : chosen_) say(helper, request, number_, target_, context);
    const Time patience = Time::fromNanoseconds(settings_.probe.nanoseconds() * (health_ + 1));
    probeWait_ = context.after(began_ + patience - context.now());
}

void SwimMember::giveUp(ProcessContext& context) {
    // Missing replies from the helpers suggest that this member itself is unhealthy.
    changeHealth(asked_ > 0 ? std::max(0, asked_ - nacks_) : 1);
    context.set(unanswered, target_);
    phase_ = Phase::idle;
    hearSuspect({Verdict::suspect, target_, members_.incarnationOf(target_), self_}, context);
    probe(context);
}

void SwimMember::hearAnswer(std::uint64_t number, ProcessContext& context) {
    if (phase_ != Phase::idle && number == number_) {
        phase_ = Phase::idle;
        changeHealth(-1);
        context.cancel(probeWait_);
        probeWait_ = context.after(std::max(Time::zero(), began_ + settings_.probe - context.now()));
        return;
    }
    const auto relay = ranges::find_if(relays_, [&](const Relay& each) { return each.mine == number; });
    if (relay == relays_.end()) return;
    const Relay answered = *relay;
    relays_.erase(relay);
    context.cancel(answered.wait);
    say(answered.from, ack, answered.theirs, 0, context);
}

void SwimMember::learn(const News& news, ProcessContext& context) {
    switch (news.verdict) {
        case Verdict::alive:
            return hearAlive(news, context);
        case Verdict::suspect:
            return hearSuspect(news, context);
        case Verdict::dead:
            return hearDead(news, context);
    }
}

void SwimMember::hearAlive(const News& news, ProcessContext& context) {
    if (news.incarnation <= members_.incarnationOf(news.member)) return;
    // News about itself with a higher incarnation dates from before a restart.
    if (news.member == self_) return refute(news.incarnation, context);
    judge(news, context);
}

void SwimMember::hearSuspect(const News& news, ProcessContext& context) {
    const Entry* entry = members_.find(news.member);
    if (entry != nullptr && (news.incarnation < entry->incarnation || entry->verdict == Verdict::dead)) return;
    if (verdictOf(entry) == Verdict::suspect) {
        if (suspicions_.confirm(news, context)) tell(news, context);
        return;
    }
    if (news.member == self_) return refute(news.incarnation, context);
    judge(news, context);
    suspicions_.begin(
        news, laws::suspicionTimer(static_cast<int>(members_.size()), settings_.suspicion, settings_.probe.seconds()), context);
}

void SwimMember::hearDead(const News& news, ProcessContext& context) {
    const Entry* entry = members_.find(news.member);
    if (entry != nullptr && (news.incarnation < entry->incarnation || entry->verdict == Verdict::dead)) return;
    if (news.member == self_) return refute(news.incarnation, context);
    judge(news, context);
    if (reconnectWait_ == 0 && settings_.reconnect > Time::zero())
        reconnectWait_ = context.after(anyPartOf(settings_.reconnect, context));
}

void SwimMember::judge(const News& news, ProcessContext& context) {
    suspicions_.end(news.member, context);
    const Verdict before = members_.update(news, context.now());
    outlook_.judge(news.member, before, news.verdict, news.incarnation, context);
    tell(news, context);
}

void SwimMember::refute(std::uint32_t incarnation, ProcessContext& context) {
    const std::uint32_t own = members_.renew(self_, incarnation);
    changeHealth(1);
    outlook_.renew(own, context);
    tell({Verdict::alive, self_, own, self_}, context);
}

void SwimMember::awaitGossip(ProcessContext& context) {
    const std::int64_t since = (context.now() - gossipFrom_).nanoseconds(), length = settings_.gossip.nanoseconds();
    const std::int64_t next = since < 0 ? -since : length - since % length;
    gossipWait_ = context.after(Time::fromNanoseconds(next));
}

void SwimMember::tellSome(ProcessContext& context) {
    gossipWait_ = 0;
    chooseMembers(settings_.fanout, context, [&](std::uint32_t other) {
        const Entry* entry = members_.find(other);
        return verdictOf(entry) != Verdict::dead || context.now() - entry->since <= settings_.gossipToDead;
    });
    for (const std::uint32_t other : chosen_) {
        words_.assign({0, 0});
        const std::size_t news = addNews();
        if (news == 0) break;
        // A gossip message carries only news; its sequence number is unused.
        context.send(ProcessId(first_.value + other), gossip, words_, settings_.newsBytes * static_cast<double>(news));
    }
    if (!news_.empty()) awaitGossip(context);
}

void SwimMember::sendTable(std::uint32_t to, Kind kind, ProcessContext& context) {
    words_.assign({0, 0});
    for (const std::uint32_t member : members_.listed())
        News{verdictOf(members_.find(member)), member, members_.incarnationOf(member), self_}.appendTo(words_);
    context.send(ProcessId(first_.value + to), kind, words_, settings_.newsBytes * static_cast<double>(members_.size()));
}

void SwimMember::merge(const ProcessMessage& message, std::uint32_t from, ProcessContext& context) {
    if (message.kind == table)
        sendTable(from, tableBack, context);
    else
        joining_ = false;
    for (std::size_t i = kHead; i + 1 < message.words.size(); i += 2) {
        std::optional<News> news = News::read(message.words[i], message.words[i + 1], count_);
        if (!news) continue;
        // A member that another table lists as dead gets the chance to refute it first.
        if (news->verdict == Verdict::dead) news->verdict = Verdict::suspect;
        news->from = self_;
        learn(*news, context);
    }
}

void SwimMember::reconnect(ProcessContext& context) {
    reconnectWait_ = 0;
    std::vector<std::uint32_t> dead;
    for (const std::uint32_t member : members_.listed())
        if (verdictOf(members_.find(member)) == Verdict::dead) dead.push_back(member);
    if (dead.empty()) return;
    reconnectWait_ = context.after(settings_.reconnect);
    const double living = std::max(1.0, static_cast<double>(count_ - dead.size()));
    if (context.rng().uniform() <= static_cast<double>(dead.size()) / living)
        exchangeWith(dead[context.rng().below(dead.size())], context);
}

std::unique_ptr<Process> makeSwimMember(const Population&, const ProgramInstance& instance, std::size_t member) {
    return std::make_unique<SwimMember>(instance, member);
}

}  // namespace loom::membership
