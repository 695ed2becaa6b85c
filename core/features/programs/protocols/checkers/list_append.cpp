// Strict serializability of transactions that append unique elements to lists. The longest read of a list reveals the order of
// its versions, and so the dependencies between transactions, which must have no cycle (Kingsbury and Alvaro, Elle, VLDB 2020).
#include <algorithm>
#include <map>

#include "core/features/programs/protocols/canonical_json.h"
#include "core/features/programs/protocols/checkers/checkers.h"
#include "core/model/graph/strong_components.h"

namespace loom {

namespace {

// Vertices are the operations by their index, and after them auxiliary ones that keep the number of edges linear.
class TransactionGraph {
public:
    explicit TransactionGraph(const ClientHistory& history)
        : operations_(history.operations),
          committed_(operations_.size()),
          vertices_(static_cast<std::uint32_t>(operations_.size())) {
        for (std::uint32_t t = 0; t < operations_.size(); ++t) {
            if (operations_[t].failed()) continue;
            std::map<std::string_view, std::string_view> previous;  // by key
            for (const std::string_view step : jsonElements(operations_[t].argument))
                if (const Elements parts = jsonElements(step); parts[0] == "\"append\"")
                    isUnique_ &=
                        lists_[parts[1]].appends.emplace(parts[2], Append{t, std::exchange(previous[parts[1]], parts[2])}).second;
        }
    }
    [[nodiscard]] bool hasUniqueElements() const { return isUnique_; }

    // Says what is wrong if only these transactions have completed; empty if nothing is. Call it once.
    Message anomaly(std::span<const ClientOperation* const> completed) {
        for (const ClientOperation* each : completed)
            if (Message wrong = addTransaction(*each); !wrong.empty()) return wrong;
        for (const auto& [key, list] : lists_) addDependencies(list);
        addRealTime(completed);
        const std::vector<std::uint32_t> components = strongComponents(vertices_, edges_);
        std::vector<const ClientOperation*> first(vertices_);  // by component
        for (std::size_t t = 0; t < operations_.size(); ++t)
            if (const ClientOperation* other = std::exchange(first[components[t]], &operations_[t]))
                return Message("then '%1' must come both before and after '%2'",
                               {abridgedValue(other->text()), abridgedValue(operations_[t].text())});
        return {};
    }

private:
    using Elements = std::vector<std::string_view>;
    using Pairs = std::vector<std::pair<std::uint32_t, std::uint32_t>>;
    struct Append {
        std::uint32_t writer = 0;
        std::string_view previous;  // what the same transaction appended to the list before; may be empty
        bool isRead = false;
    };
    struct List {
        std::map<std::string_view, Append> appends;
        Elements longest;
        Pairs reads;  // the transaction, and the length that it saw without its own appends
    };

    [[nodiscard]] std::uint32_t vertexOf(const ClientOperation& each) const {
        return static_cast<std::uint32_t>(&each - operations_.data());
    }

    Message addTransaction(const ClientOperation& transaction) {
        constexpr Text kOtherSteps("that is not what was sent");
        committed_[vertexOf(transaction)] = true;
        const Elements asked = jsonElements(transaction.argument), done = jsonElements(transaction.result);
        if (asked.size() != done.size()) return kOtherSteps;
        std::map<std::string_view, Elements> own;  // by key
        for (std::size_t i = 0; i < done.size(); ++i) {
            const Elements request = jsonElements(asked[i]), step = jsonElements(done[i]);
            const bool reads = request[0] == "\"r\"";
            if (reads ? step[0] != request[0] || step[1] != request[1] : step != request) return kOtherSteps;
            if (!reads)
                own[step[1]].push_back(step[2]);
            else if (Message wrong =
                         addRead(vertexOf(transaction), step[1], jsonElements(step.size() > 2 ? step[2] : ""), own[step[1]]);
                     !wrong.empty())
                return wrong;
        }
        return {};
    }

    Message addRead(std::uint32_t reader, std::string_view key, const Elements& seen, const Elements& own) {
        constexpr Text kWrongOrder("the list of key %1 contradicts another read or the order of a transaction's own steps");
        List& list = lists_[key];
        if (seen.size() < own.size() || !std::equal(own.rbegin(), own.rend(), seen.rbegin())) return Message(kWrongOrder, {key});
        const std::size_t length = seen.size() - own.size();
        for (std::size_t i = 0; i < seen.size(); ++i) {
            const auto found = list.appends.find(seen[i]);
            if (found == list.appends.end()) return Message("no client added %1", {abridgedValue(seen[i])});
            Append& append = found->second;
            if (i == list.longest.size()) {
                if (std::exchange(append.isRead, true)) return Message("%1 was appended only once", {abridgedValue(seen[i])});
                list.longest.push_back(seen[i]);
            }
            const bool followsPrevious = append.previous.empty() || (i > 0 && seen[i - 1] == append.previous);
            if (list.longest[i] != seen[i] || !followsPrevious || (i < length && append.writer == reader))
                return Message(kWrongOrder, {key});
            committed_[append.writer] = true;
        }
        list.reads.emplace_back(reader, static_cast<std::uint32_t>(length));
        return {};
    }

    void addDependencies(const List& list) {
        std::vector<std::uint32_t> writers;
        writers.reserve(list.longest.size() + 1);
        for (const std::string_view element : list.longest) writers.push_back(list.appends.at(element).writer);
        writers.push_back(vertices_++);  // precedes the appends that nobody read
        for (const auto& [element, append] : list.appends)
            if (!append.isRead && committed_[append.writer]) edges_.emplace_back(writers.back(), append.writer);
        for (std::size_t i = 1; i < writers.size(); ++i) edges_.emplace_back(writers[i - 1], writers[i]);
        for (const auto& [reader, length] : list.reads) {
            if (length > 0) edges_.emplace_back(writers[length - 1], reader);
            edges_.emplace_back(reader, writers[length]);
        }
    }

    // A chain of vertices stands for the moments of the invocations.
    void addRealTime(std::span<const ClientOperation* const> completed) {
        auto next = completed.begin();
        for (const ClientOperation& each : operations_) {
            const std::uint32_t moment = vertices_++;
            if (vertexOf(each) > 0) edges_.emplace_back(moment - 1, moment);
            for (; next != completed.end() && (*next)->end < each.call; ++next) edges_.emplace_back(vertexOf(**next), moment);
            edges_.emplace_back(moment, vertexOf(each));
        }
    }

    const std::vector<ClientOperation>& operations_;
    std::vector<bool> committed_;  // acknowledged, or read by another
    std::uint32_t vertices_;
    Pairs edges_;
    std::map<std::string_view, List> lists_;  // by key
    bool isUnique_ = true;
};

}  // namespace

HistoryCheck checkListAppends(const ClientHistory& history) {
    const std::vector<const ClientOperation*> completed = completedOperations(history);
    const TransactionGraph appends(history);
    if (!appends.hasUniqueElements())
        return {Validity::undecided, "strict serializability", Text("the clients append the same element to a list twice"),
                history.operations.back().call};
    const auto anomalyAfter = [&](std::size_t count) {
        return TransactionGraph(appends).anomaly(std::span(completed).first(count));
    };
    if (anomalyAfter(completed.size()).empty()) return {};
    // Bisection finds the completion that first shows an anomaly.
    std::size_t good = 0, bad = completed.size();
    while (good + 1 < bad) {
        const std::size_t middle = (good + bad) / 2;
        (anomalyAfter(middle).empty() ? good : bad) = middle;
    }
    return wrongResult("strict serializability", *completed[good], anomalyAfter(bad));
}

}  // namespace loom
