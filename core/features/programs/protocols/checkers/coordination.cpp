// The checkers of echoes, unique ids, mutual exclusion and atomic commit.
#include <algorithm>
#include <map>

#include "core/features/programs/protocols/canonical_json.h"
#include "core/features/programs/protocols/checkers/checkers.h"

namespace loom {

namespace {

using OperationsByValue = std::map<std::string_view, const ClientOperation*>;

// The transactions that the operation reports as committed, or as aborted.
std::vector<std::string_view> reportedTransactions(const ClientOperation& operation, bool committed) {
    if (operation.function == "read") return jsonElements(jsonElements(operation.result)[committed ? 0 : 1]);
    if ((operation.result == "\"commit\"") != committed) return {};
    return {jsonElements(operation.argument)[0]};
}

HistoryCheck checkTermination(const ClientHistory& history, const OperationsByValue& commits) {
    for (const ClientOperation* read : completedOperations(history, "read")) {
        if (!read->isFinal) continue;
        const std::vector<std::string_view> listed = reportedTransactions(*read, true);
        const std::set<std::string_view> known(listed.begin(), listed.end());
        for (const auto& [id, witness] : commits)
            if (!known.contains(id))
                return wrongFinalRead(
                    "termination", history, *read,
                    Message("'%1' reported that transaction %2 %select{aborted|committed}3", {witness->text(), id, true}));
    }
    return {};
}

}  // namespace

HistoryCheck checkEchoes(const ClientHistory& history) {
    for (const ClientOperation* echo : completedOperations(history))
        if (echo->result != echo->argument) return wrongResult("echo", *echo, Text("that is not what was sent"));
    return {};
}

HistoryCheck checkUniqueIds(const ClientHistory& history) {
    OperationsByValue ids;
    for (const ClientOperation* each : completedOperations(history))
        if (const auto [first, isNew] = ids.emplace(each->result, each); !isNew)
            return wrongResult("uniqueness", *each, Message("an earlier '%1' returned the same id", {first->second->text()}),
                               first->second);
    return {};
}

// A client certainly holds the lock from the completion of its acquire to the invocation of its release.
HistoryCheck checkMutualExclusion(const ClientHistory& history) {
    const auto ownerOf = [](const ClientOperation& each) -> std::string_view {
        return each.argument == "null" ? each.process : each.argument;
    };
    // A client of Jepsen, which names no owner, keeps the lock if its release fails. Ours has left its critical section anyway.
    const auto releases = [](const ClientOperation& each) {
        return each.function == "release" && (!each.failed() || each.argument != "null");
    };
    const ClientOperation* holder = nullptr;
    OperationsByValue unmatched;  // by owner: a release that was invoked while it did not hold the lock
    auto next = history.operations.begin();
    for (const ClientOperation* grant : completedOperations(history, "acquire")) {
        for (; next != history.operations.end() && next->call < grant->end; ++next) {
            if (!releases(*next)) continue;
            if (holder != nullptr && ownerOf(*next) == ownerOf(*holder))
                holder = nullptr;
            else
                unmatched[ownerOf(*next)] = &*next;
        }
        // If a release overlaps the acquire, both may have taken effect already, even before the holder got the lock.
        const auto release = unmatched.extract(ownerOf(*grant));
        const bool mayBeOver =
            release && (release.mapped()->type == ClientOperation::Type::info || release.mapped()->end > grant->call);
        if (mayBeOver && (holder == nullptr || holder->end > std::max(grant->call, release.mapped()->call))) continue;
        if (holder != nullptr)
            return wrongResult("mutual exclusion", *grant, Message("an earlier '%1' still holds the lock", {holder->text()}),
                               holder);
        holder = grant;
    }
    for (const ClientOperation& each : history.operations)
        if (!history.isDisturbed && each.type == ClientOperation::Type::info)
            return {Validity::undecided, "progress",
                    Message("'%1' timed out without any fault, which means a deadlock or too short a 'timeout'", {each.text()}),
                    each.call};
    return {};
}

// A node may forget an aborted transaction, as under presumed abort.
HistoryCheck checkAtomicCommit(const ClientHistory& history) {
    OperationsByValue unanimous, commits, aborts;
    for (const ClientOperation& each : history.operations)
        if (each.function == "transact" && !each.failed())
            if (const auto parts = jsonElements(each.argument); jsonElements(parts[1]).empty())
                unanimous.emplace(parts[0], &each);
    for (const ClientOperation* each : completedOperations(history))
        for (const bool committed : {true, false})
            for (const std::string_view id : reportedTransactions(*each, committed)) {
                if (committed && !unanimous.contains(id))
                    return wrongResult("validity", *each, Message("not every node voted for transaction %1", {id}));
                const OperationsByValue& opposite = committed ? aborts : commits;
                if (const auto other = opposite.find(id); other != opposite.end())
                    return wrongResult("agreement", *each,
                                       Message("'%1' reported that transaction %2 %select{aborted|committed}3",
                                               {other->second->text(), id, !committed}),
                                       other->second);
                (committed ? commits : aborts).emplace(id, each);
            }
    if (commits.empty() && !unanimous.empty())
        return {Validity::undecided, "progress", Text("no transaction committed"), history.operations.back().call};
    return checkTermination(history, commits);
}

}  // namespace loom
