// One member. Rounds begin at whole multiples of their length; what was learned in a round is passed on from the next one, also
// in answers, as in synchronous rounds.
#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/gossip/gossip.h"

namespace loom::gossip {

namespace {

struct Settings {
    enum class Stop : std::uint8_t { never, counter, coin };
    ProcessId first;
    std::uint32_t count = 0;
    bool push = false, pull = false;
    std::int64_t fanout = 1;
    Time round, jitter;
    Stop stop = Stop::never;
    std::int64_t k = 1;
    double bytes = 0;

    explicit Settings(const ProgramInstance& instance)
        : first(instance.first),
          count(instance.count),
          push(instance.params.text("mode") != "pull"),
          pull(instance.params.text("mode") == "pull" || instance.params.text("mode") == "push-pull"),
          fanout(instance.params.integer("fanout")),
          round(Time::fromSeconds(instance.params.number("round"))),
          jitter(Time::fromSeconds(instance.params.number("jitter"))),
          stop(instance.params.text("stop") == "never"  ? Stop::never
               : instance.params.text("stop") == "coin" ? Stop::coin
                                                        : Stop::counter),
          k(instance.params.integer("k")),
          bytes(instance.params.number("bytes")) {}

    [[nodiscard]] ProcessId anyOther(ProcessContext& context) const {
        const auto drawn = static_cast<std::uint32_t>(context.rng().below(count - 1));
        const std::uint32_t self = context.self().value - first.value;
        return ProcessId(first.value + drawn + (drawn >= self ? 1 : 0));
    }
    // The first round that begins at or after `now`. Round 1 begins with the run.
    [[nodiscard]] std::uint64_t roundFrom(Time now) const {
        const std::int64_t length = round.nanoseconds();
        return static_cast<std::uint64_t>((now.nanoseconds() + length - 1) / length) + 1;
    }
    WaitId await(std::uint64_t number, ProcessContext& context) const {
        const Time begins = Time::fromNanoseconds(static_cast<std::int64_t>(number - 1) * round.nanoseconds());
        const Time late = jitter > Time::zero() ? Time::fromSeconds(jitter.seconds() * context.rng().uniform()) : Time::zero();
        return context.after(std::max(Time::zero(), begins - context.now()) + late);
    }
};

class GossipSpreader final : public Process {
public:
    GossipSpreader(const ProgramInstance& instance, bool starts) : settings_(instance), starts_(starts) {}

    void start(ProcessContext& context) override {
        const std::uint64_t next = settings_.roundFrom(context.now());
        const bool remembers = context.stored().size() > 0;
        if (remembers || starts_)
            learn(context, next - 1);
        else
            context.enter(ignorant);
        if (next_ == 0 && settings_.pull) await(next, context);
    }
    void asked(Words, ProcessContext& context) override { learn(context, settings_.roundFrom(context.now()) - 1); }

    void elapsed(WaitId wait, ProcessContext& context) override {
        if (wait == next_) tick(context);
    }

    void hear(const ProcessMessage& message, ProcessContext& context) override {
        const std::uint64_t round = message.words[0];
        switch (message.kind) {
            case news:
                if (knewBefore(round) && settings_.push && settings_.stop != Settings::Stop::never)
                    context.send(message.from, known, message.words.first(1), settings_.bytes);
                learn(context, round);
                return;
            case question:
                answer(message, context);
                return;
            case known:
                useless(context, round);
                return;
            default:
                return;
        }
    }
    [[nodiscard]] bool finished() const override {
        return settings_.stop == Settings::Stop::never ? state_ != ignorant : state_ != spreading;
    }
    [[nodiscard]] bool isNeeded() const override { return false; }  // only live members need the news
    [[nodiscard]] std::uint64_t done() const override { return state_; }

private:
    [[nodiscard]] bool knewBefore(std::uint64_t round) const { return state_ != ignorant && learned_ < round; }

    void learn(ProcessContext& context, std::uint64_t round) {
        if (state_ != ignorant) return;
        state_ = spreading;
        learned_ = round;
        const std::uint64_t word = 1;
        context.save(Words(&word, 1), Time::zero());
        context.enter(spreading, static_cast<std::uint32_t>(round));
        if (next_ != 0 || !settings_.push) return;
        await(std::max(round + 1, settings_.roundFrom(context.now())), context);
    }
    void await(std::uint64_t round, ProcessContext& context) {
        round_ = round;
        next_ = settings_.await(round, context);
    }

    // This member's part of a round.
    void tick(ProcessContext& context) {
        if (settings_.stop == Settings::Stop::counter && settings_.pull) countRound(context);
        // No contact reported that it already knew the news.
        if (!std::exchange(pushWasUseless_, false) && settings_.push) uselessContacts_ = 0;
        const std::uint64_t knew = knewBefore(round_) ? 1 : 0;
        const std::uint64_t words[] = {round_, knew};
        for (std::int64_t i = 0; i < settings_.fanout; ++i) {
            const ProcessId other = settings_.anyOther(context);
            if (settings_.push && knew != 0 && state_ == spreading) context.send(other, news, Words(words, 1), settings_.bytes);
            if (settings_.pull) context.send(other, question, words, settings_.bytes);
        }
        next_ = 0;
        if (settings_.pull || state_ == spreading) await(round_ + 1, context);
    }

    void answer(const ProcessMessage& message, ProcessContext& context) {
        const std::uint64_t round = message.words[0];
        if (!knewBefore(round) || state_ != spreading) return;
        const bool needed = message.words[1] == 0;
        // A rumour is sent even if the asker already knows it. News that never stops spreading is sent only when needed.
        if (needed || settings_.stop != Settings::Stop::never)
            context.send(message.from, news, message.words.first(1), settings_.bytes);
        served_ = true;
        neededBySome_ = neededBySome_ || needed;
        if (!needed && settings_.stop == Settings::Stop::coin) useless(context, round);
    }
    // Pull: a round in which nobody who asked needed the rumour counts once.
    void countRound(ProcessContext& context) {
        const bool inVain = served_ && !neededBySome_;
        if (served_ && neededBySome_) uselessContacts_ = 0;
        served_ = neededBySome_ = false;
        if (inVain) useless(context, round_ - 1);
    }
    void useless(ProcessContext& context, std::uint64_t round) {
        if (state_ != spreading) return;
        ++uselessContacts_;
        pushWasUseless_ = true;
        const bool stops = settings_.stop == Settings::Stop::counter
                               ? uselessContacts_ >= settings_.k
                               : context.rng().below(static_cast<std::uint64_t>(settings_.k)) == 0;
        if (!stops) return;
        state_ = silent;
        context.enter(silent, static_cast<std::uint32_t>(round));
    }

    Settings settings_;
    bool starts_;
    State state_ = ignorant;
    std::uint64_t learned_ = 0;  // the round in which the member learned the news
    std::uint64_t round_ = 0;    // the round that the member waits for or acts in
    WaitId next_ = 0;
    std::int64_t uselessContacts_ = 0;            // useless contacts in a row
    bool pushWasUseless_ = false;                 // a push since the last round reached a member that already knew
    bool served_ = false, neededBySome_ = false;  // since the last round: a pull was answered; an asker needed the news
};

// Pairs of members average their values. Crossing messages preserve the sum, but a lost answer changes it.
class Averager final : public Process {
public:
    explicit Averager(const ProgramInstance& instance)
        : settings_(instance), rounds_(static_cast<std::uint64_t>(instance.params.integer("rounds"))) {}

    void start(ProcessContext& context) override {
        round_ = settings_.roundFrom(context.now());
        value_ = context.rng().uniform();
        context.enter(spreading, static_cast<std::uint32_t>(round_));
        tell(context);
        settings_.await(round_, context);
    }
    void elapsed(WaitId, ProcessContext& context) override {
        for (std::int64_t i = 0; i < settings_.fanout; ++i) say(context, settings_.anyOther(context), exchange, value_);
        ++round_;
        settings_.await(round_, context);
    }
    void hear(const ProcessMessage& message, ProcessContext& context) override {
        const double theirs = std::bit_cast<double>(message.words[1]);
        if (message.kind == exchange) {
            const double half = (theirs - value_) / 2;
            value_ += half;
            say(context, message.from, difference, half);
        } else {
            value_ -= theirs;
        }
        tell(context);
    }
    [[nodiscard]] bool finished() const override { return round_ > rounds_; }
    [[nodiscard]] std::uint64_t done() const override { return round_; }

private:
    void say(ProcessContext& context, ProcessId to, MessageKind kind, double number) const {
        const std::uint64_t words[] = {round_, std::bit_cast<std::uint64_t>(number)};
        context.send(to, kind, words, settings_.bytes);
    }
    void tell(ProcessContext& context) const {
        context.set(estimate, static_cast<std::uint64_t>(std::llround(std::max(0.0, value_) * 1e6)));
    }

    Settings settings_;
    std::uint64_t rounds_;
    std::uint64_t round_ = 1;
    double value_ = 0;
};

}  // namespace

std::unique_ptr<Process> makeMember(const Population& population, const ProgramInstance& instance, std::size_t member) {
    if (instance.params.text("mode") == "average") return std::make_unique<Averager>(instance);
    if (instance.params.has("start"))
        return std::make_unique<GossipSpreader>(instance, instance.params.number("start") == static_cast<double>(member));
    const auto told = [&] {
        return ranges::any_of(population.inputs, [&](const ScheduledInput& input) { return instance.has(input.to); });
    };
    return std::make_unique<GossipSpreader>(instance, member == 0 && !told());
}

}  // namespace loom::gossip
