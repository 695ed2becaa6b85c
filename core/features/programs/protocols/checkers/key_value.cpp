// The checker of a key-value store. Linearizability is local, so each key is checked alone as a register.
#include <algorithm>
#include <map>

#include "core/base/ranges.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/features/programs/protocols/checkers/checkers.h"
#include "core/features/programs/protocols/checkers/linearizable.h"

namespace loom {

namespace {

// The operations on one key, with their values turned into numbers.
class RegisterHistory {
public:
    RegisterHistory(const std::vector<const ClientOperation*>& sources, std::string_view initial)
        : sources_(sources),
          hasAppends_(ranges::any_of(sources, [](const ClientOperation* each) { return each->function == "append"; })),
          initial_(numberOf(initial)) {
        for (const ClientOperation* source : sources) {
            const Operation& added = operations_.emplace_back(convert(*source));
            if (added.kind == Kind::read) observed_.insert(added.value);
            if (added.kind == Kind::swap) observed_.insert(added.expected);
        }
    }

    // An unanswered update whose value nobody saw matters only as the cause of a failed compare-and-set. Such updates make the
    // search slow, so two checks without them come first: one can refute the history, and the other can confirm it.
    [[nodiscard]] HistoryCheck check() const {
        HistoryCheck relaxed = search(false, false);
        if (relaxed.validity != Validity::valid || ranges::none_of(sources_, &ClientOperation::isMismatch)) return relaxed;
        return search(true, false).validity == Validity::valid ? HistoryCheck{} : search(true, true);
    }

    // A read is stale if an update lies wholly between it and every update that can have written its value.
    void addStaleReads(std::vector<StaleRead>& stale) const {
        if (hasAppends_) return;
        std::map<std::uint64_t, std::uint64_t> lastEnd{{initial_, 0}};  // by value
        std::map<std::uint64_t, std::uint64_t> lastCall{{0, 0}};        // of the updates that had ended, by position
        std::map<std::uint64_t, std::size_t> sources{{initial_, 1}};    // by value: how many can have written it
        for (const Operation& each : operations_) {
            if (each.kind != Kind::write && each.kind != Kind::swap) continue;
            lastEnd[each.value] = std::max(lastEnd[each.value], each.end);
            lastCall[each.end] = each.call + 1;
            ++sources[each.value];
        }
        // An unanswered update that alone offers its value has happened when the first read of that value ends.
        std::map<std::uint64_t, std::uint64_t> firstSeen;
        for (const Operation& each : operations_)
            if (each.kind == Kind::read && sources[each.value] == 1 && lastEnd[each.value] == Operation::kNever) {
                std::uint64_t& seen = firstSeen.try_emplace(each.value, each.end).first->second;
                seen = std::min(seen, each.end);
            }
        for (const auto& [value, end] : firstSeen) lastEnd[value] = end;
        std::uint64_t latest = 0;
        for (auto& [end, call] : lastCall) call = latest = std::max(latest, call);
        for (std::size_t i = 0; i < operations_.size(); ++i) {
            const Operation& each = operations_[i];
            const std::uint64_t update = std::prev(lastCall.upper_bound(each.call))->second;
            if (each.kind == Kind::read && lastEnd[each.value] < update)
                stale.push_back({sources_[i], static_cast<std::size_t>(update - 1)});
        }
    }

private:
    using Operation = linearizability::Operation;
    using Kind = Operation::Kind;
    static constexpr std::uint64_t kHashBase = 0x9E3779B97F4A7C15;  // any large odd number

    std::uint64_t numberOf(std::string_view value) {
        if (!hasAppends_) return numbers_.emplace(value, numbers_.size()).first->second;
        std::uint64_t hash = 0;
        for (const char c : value == "null" ? "" : jsonUnquoted(value)) hash = hash * kHashBase + static_cast<unsigned char>(c);
        return hash;
    }

    Operation convert(const ClientOperation& source) {
        const bool reads = source.function == "read";
        Operation operation{reads ? Kind::read : Kind::write, numberOf(reads ? source.result : source.argument), 1, source.call,
                            source.succeeded() ? source.end : Operation::kNever};
        if (source.function == "cas") {
            const std::vector<std::string_view> pair = jsonElements(source.argument);
            operation.kind = source.isMismatch() ? Kind::noSwap : Kind::swap;
            operation.expected = numberOf(pair[0]);
            operation.value = numberOf(pair[1]);
        } else if (source.function == "append") {
            operation.kind = Kind::append;
            for (std::size_t left = jsonUnquoted(source.argument).size(); left > 0; --left) operation.expected *= kHashBase;
        }
        return operation;
    }

    [[nodiscard]] HistoryCheck search(bool withMismatches, bool withUnobserved) const {
        std::vector<Operation> chosen;
        std::vector<const ClientOperation*> sources;
        for (std::size_t i = 0; i < operations_.size(); ++i) {
            const Operation& each = operations_[i];
            if (!withMismatches && each.kind == Kind::noSwap) continue;
            if (!withUnobserved && !hasAppends_ && each.end == Operation::kNever && !observed_.contains(each.value)) continue;
            chosen.push_back(each);
            sources.push_back(sources_[i]);
        }
        const auto [verdict, index] = linearizability::judgeHistory(chosen, initial_);
        if (verdict == linearizability::Verdict::linearizable) return {};
        if (verdict == linearizability::Verdict::undecided)
            return {Validity::undecided, "linearizability", Text("too many operations overlap or have no known outcome"),
                    sources[index]->call};
        Message why("no order of the operations on this key explains that");
        const ClientOperation* rival = rivalOf(chosen[index]);
        if (rival != nullptr)
            why = Message("%1; '%2' had %select{completed|returned %3}4 before it began",
                          {why, abridgedValue(rival->text()), abridgedValue(rival->result), rival->function == "read"});
        return wrongResult("linearizability", *sources[index], why, rival);
    }

    // The last operation that had ended before the wrong one began, if the value that it left contradicts what that one found.
    [[nodiscard]] const ClientOperation* rivalOf(const Operation& wrong) const {
        if (hasAppends_ || wrong.kind == Kind::write) return nullptr;
        for (std::size_t i = operations_.size(); i-- > 0;) {
            if (operations_[i].end >= wrong.call || operations_[i].kind == Kind::noSwap) continue;
            const bool isEqual = operations_[i].value == (wrong.kind == Kind::read ? wrong.value : wrong.expected);
            return isEqual == (wrong.kind == Kind::noSwap) ? sources_[i] : nullptr;
        }
        return nullptr;
    }

    const std::vector<const ClientOperation*>& sources_;
    bool hasAppends_;
    std::map<std::string_view, std::uint64_t> numbers_;
    std::uint64_t initial_;
    std::vector<Operation> operations_;  // one for each source
    std::set<std::uint64_t> observed_;
};

// Leaves out the operations that neither saw a value nor can have changed one.
std::map<std::string_view, std::vector<const ClientOperation*>> operationsByKey(const ClientHistory& history) {
    std::map<std::string_view, std::vector<const ClientOperation*>> keys;
    for (const ClientOperation& each : history.operations)
        if (each.succeeded() || (!each.failed() && each.function != "read")) keys[each.key].push_back(&each);
    return keys;
}

// Adds the update that offered the value which the wrong operation found, if there is exactly one.
void nameSourceOfValue(HistoryCheck& check, const ClientHistory& history) {
    const auto wrong = ranges::find(history.operations, check.position, &ClientOperation::end);
    if (wrong == history.operations.end() || !wrong->ok()) return;
    const std::string_view found = wrong->function == "cas" ? jsonElements(wrong->argument)[0] : wrong->result;
    const auto offers = [&](const ClientOperation& each) {
        return each.key == wrong->key && each.function != "read" &&
               (each.function == "cas" ? jsonElements(each.argument)[1] : each.argument) == found;
    };
    if (ranges::count_if(history.operations, offers) != 1) return;
    const ClientOperation& source = *ranges::find_if(history.operations, offers);
    check.text = Message("%1; the value comes from '%2'%select{|, which was reported as failed}3",
                         {check.text, abridgedValue(source.text()), source.failed()});
}

}  // namespace

HistoryCheck checkRegisters(const ClientHistory& history) {
    HistoryCheck worst;
    for (const auto& [key, operations] : operationsByKey(history)) {
        const HistoryCheck check = RegisterHistory(operations, history.initial).check();
        if (check.validity > worst.validity || (check.validity == worst.validity && check.position < worst.position))
            worst = check;
    }
    if (worst.validity == Validity::invalid) nameSourceOfValue(worst, history);
    return worst;
}

std::vector<StaleRead> findStaleRegisterReads(const ClientHistory& history) {
    std::vector<StaleRead> stale;
    for (const auto& [key, operations] : operationsByKey(history))
        RegisterHistory(operations, history.initial).addStaleReads(stale);
    return stale;
}

std::size_t staleRegisterReads(const ClientHistory& history) { return findStaleRegisterReads(history).size(); }

}  // namespace loom
