#include "sim/features/ranks/real/program_part.h"

#include <cmath>
#include <deque>
#include <map>
#include <optional>

#include "core/base/ranges.h"
#include "sim/features/ranks/real/buffer_collective.h"
#include "sim/features/ranks/real/collective_proof.h"

namespace loom {

namespace {

class ProgramPart final : public RankPart {
public:
    ProgramPart(const MpiPlan& plan, const ProgramSurvey& survey, LoggedRank& rank, double memory)
        : plan_(plan),
          survey_(survey),
          rank_(rank),
          me_(rank.group().rank()),
          memory_(memory),
          source_(static_cast<std::size_t>(std::ceil(survey.largestMessage)), std::byte{1}),
          sink_(source_),
          scripts_(survey.collectives.size()),
          entered_(plan.programs->groups.size()) {
        for (std::uint32_t call = 0; call < scripts_.size() && rank_.goesOn(); ++call) prove(call);
    }

    void run() override { follow(false); }
    void runByLibrary() override { follow(true); }
    [[nodiscard]] std::string outcome() const override { return wrong_; }

private:
    // The buffers of one collective under way; they are used again.
    struct Table {
        std::vector<std::int64_t> buffer, staging;
        std::optional<BufferCollective> run;
    };

    void prove(std::uint32_t call) {
        const Collective& collective = survey_.collectives[call].choice.collective;
        const std::vector<std::uint32_t>& members = plan_.programs->groups[survey_.collectives[call].group];
        const auto place = static_cast<std::uint32_t>(ranges::find(members, me_) - members.begin());
        if (place == members.size()) return;
        const CollectiveScript& script = scripts_[call].emplace(collective, members, place);
        Table* table = freeTable(script);
        if (table == nullptr) return;
        const std::span<std::int64_t> buffer = std::span(table->buffer).first(script.elements);
        fillForProof(buffer, place);
        await(begin(call, *table));
        if (wrong_.empty() && !holdsResult(buffer, collective, static_cast<std::uint32_t>(members.size()), place))
            wrong_ = std::to_string(call);
    }

    void follow(bool byLibrary) {
        RankCursor cursor = plan_.cursorOf(me_);
        using Move = RankCursor::Move;
        for (Move move = cursor.next(); move.kind != Move::Kind::programEnds && rank_.goesOn(); move = cursor.next()) {
            if (move.kind == Move::Kind::foldedLoop)
                compute(move.loop->count * move.loop->body.flop, move.loop->count * move.loop->body.seconds);
            else if (move.kind == Move::Kind::stepEnds)
                rank_.mark(0);
            else
                perform(*move.operation, byLibrary);
        }
        awaitNamed();
        while (!messages_.empty()) await(messages_.back());
    }

    void perform(const RankOperation& operation, bool byLibrary) {
        const auto at = static_cast<std::uint32_t>(&operation - plan_.programs->ranks[me_].data());
        const std::uint32_t number = survey_.numbers[me_][at];
        switch (operation.kind) {
            case RankOperation::Kind::compute:
                return compute(operation.amount, 0);
            case RankOperation::Kind::computeFor:
                return compute(0, operation.amount);
            case RankOperation::Kind::send:
                return send(operation, {.peer = operation.peer, .tag = number, .subject = at});
            case RankOperation::Kind::receive:
                return keep(operation, messages_.emplace_back(rank_.receive(operation.peer, number, sink_)));
            case RankOperation::Kind::collective:
                return collect(operation, number, byLibrary);
            case RankOperation::Kind::wait:
                if (const auto found = named_.lower_bound(operation.request);
                    found != named_.end() && found->first == operation.request)
                    await(named_.extract(found).mapped());
                return;
            default:
                return awaitNamed();
        }
    }

    // Messages go on meanwhile, as the simulation assumes.
    void compute(double flop, double seconds) {
        rank_.enter(AttemptPhase::computing);
        burnFor(plan_.secondsOn(plan_.rankNodes[me_], flop, seconds), [this] {
            advance();
            return rank_.goesOn();
        });
    }

    // The plan's eager limit decides whether it waits, not the transport's: a program that the simulation gets through must not
    // stop here.
    void send(const RankOperation& operation, RankEvent message) {
        message.synchronous = plan_.settings.isRendezvous(operation, operation.peer == me_);
        const auto bytes = static_cast<std::size_t>(std::ceil(operation.amount));
        messages_.push_back(rank_.send(message, std::span(source_).first(bytes)));
        if (message.synchronous) keep(operation, messages_.back());
    }

    void collect(const RankOperation& operation, std::uint32_t call, bool byLibrary) {
        Table* table = freeTable(*scripts_[call]);
        if (table == nullptr) return;
        if (byLibrary)
            rank_.group().libraryAllReduce(std::span(table->buffer).first(scripts_[call]->elements));
        else
            keep(operation, begin(call, *table));
    }

    // Collectives that are under way together need different tags. Each communicator has its share of them.
    [[nodiscard]] std::uint32_t tagsOfGroup() const {
        return (ProcessGroup::kTags - ProcessGroup::kFirstClosedTag) / static_cast<std::uint32_t>(entered_.size());
    }

    std::uint32_t begin(std::uint32_t call, Table& table) {
        const std::uint32_t group = survey_.collectives[call].group;
        const std::uint32_t tag = ProcessGroup::kFirstClosedTag + group * tagsOfGroup() + entered_[group]++ % tagsOfGroup();
        for (const Table& other : tables_)
            if (other.run && rank_.event(other.run->event()).tag == tag)
                rank_.group().abandon(Message("rank %1 has too many collectives under way for a real run", {me_}));
        const RankEvent entry{.purpose = FlowPurpose::collective, .peer = group, .tag = tag, .subject = call};
        const std::uint32_t event = table.run.emplace(rank_, *scripts_[call], table.buffer, table.staging, entry).event();
        if (scripts_[call]->steps.empty()) table.run.reset();
        return event;
    }

    // Null when the run is given up.
    Table* freeTable(const CollectiveScript& script) {
        const auto free = ranges::find_if(tables_, [](const Table& each) { return !each.run; });
        Table& table = free != tables_.end() ? *free : tables_.emplace_back();
        for (const auto& [space, needed] : {std::pair(&table.buffer, script.elements), {&table.staging, script.staging}}) {
            if (space->size() >= needed) continue;
            memory_ -= static_cast<double>((needed - space->size()) * sizeof(std::int64_t));
            if (memory_ < 0) {
                rank_.group().abandon(Message("the collectives of rank %1 need more memory than it can have here", {me_}));
                return nullptr;
            }
            space->resize(needed);
        }
        return &table;
    }

    void keep(const RankOperation& operation, std::uint32_t event) {
        if (operation.request == RankOperation::kBlocking)
            await(event);
        else
            named_.emplace(operation.request, event);
    }

    void awaitNamed() {
        for (const auto& [name, event] : named_) await(event);
        named_.clear();
    }

    void await(std::uint32_t event) {
        rank_.await(event, [&] {
            advance();
            return rank_.event(event).end != RankEvent::kOpen;
        });
    }

    void advance() {
        ranges::erase_if(messages_, [this](std::uint32_t message) { return rank_.isDone(message); });
        for (Table& table : tables_)
            if (table.run && table.run->advance()) table.run.reset();
    }

    const MpiPlan& plan_;
    const ProgramSurvey& survey_;
    LoggedRank& rank_;
    std::uint32_t me_;
    double memory_;  // B left
    // Nobody reads what a program's messages hold, so all leave from one buffer and arrive in one, as in the OSU benchmarks.
    std::vector<std::byte> source_, sink_;
    // Indexed like the survey's collectives; unset if this rank takes no part.
    std::vector<std::optional<CollectiveScript>> scripts_;
    std::vector<std::uint32_t> entered_;  // collectives so far, by communicator
    std::deque<Table> tables_;
    std::vector<std::uint32_t> messages_;                // open events
    std::multimap<std::uint32_t, std::uint32_t> named_;  // events by request
    std::string wrong_;
};

}  // namespace

std::unique_ptr<RankPart> programPart(const MpiPlan& plan, const ProgramSurvey& survey, LoggedRank& rank, double memory) {
    return std::make_unique<ProgramPart>(plan, survey, rank, memory);
}

}  // namespace loom
