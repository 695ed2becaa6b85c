// The checkers on textbook anomalies, on Jepsen's histories of etcd, and beside a search through every order.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <map>

#include "core/base/file.h"
#include "core/base/join.h"
#include "core/features/programs/protocols/canonical_json.h"
#include "core/features/programs/protocols/checkers/history_file.h"
#include "core/io/text/lines.h"
#include "tests/support/shared_data.h"

namespace loom {
namespace {

// Turns "f|argument|result; ..." into a log of operations one after the other. A result may also be "fail" or "info".
std::string sequentialLog(std::string_view operations) {
    std::vector<std::string_view> each, parts;
    splitFields(operations, ';', each);
    std::ostringstream log;
    for (const std::string_view operation : each) {
        splitFields(operation, '|', parts);
        const std::string_view type = parts.back() == "fail" || parts.back() == "info" ? parts.back() : "ok";
        log << "0 :invoke :" << parts[0] << ' ' << parts[1] << "\n0 :" << type << " :" << parts[0] << ' ' << parts.back() << '\n';
    }
    return log.str();
}

std::string historyResult(const std::string& text) {
    const Result<HistoryFile> file = parseHistory(text);
    if (!file) return file.error().text();
    const HistoryCheck check = checkHistory(*file->workload, file->history);
    return check.validity == Validity::invalid ? check.rule : validityName(check.validity);
}

TEST(HistoryChecks, TellAnomaliesFromWhatIsAllowed) {
    constexpr std::pair<const char*, const char*> kCases[]{
        {"echo|{:a 1 :b 2}|{:b 2.0 :a 1}", "valid"},
        {"echo|1|2", "echo"},
        {"echo|1|info", "undecided"},
        {"generate|nil|9007199254740992; generate|nil|9007199254740993", "valid"},
        {"generate|nil|[1 2]; generate|nil|[1, 2]", "uniqueness"},
        {"broadcast|1; read|nil|[]; broadcast|2|info; read|nil|[1]", "valid"},
        {"broadcast|1; broadcast|2; read|nil|[1]", "convergence"},
        {"broadcast|1; read|nil|[1]; broadcast|2", "undecided"},
        {"broadcast|1; read|nil|1", "reply format"},
        {"add|1; add|2|fail; read|nil|#{1 2}", "validity"},
        {"add|5; add|-2|info; add|4|info; read|nil|7", "valid"},
        {"add|5; add|-2|info; add|4|info; read|nil|6", "convergence"},
        {"write|1; write|2|info; read|nil|1; read|nil|2", "valid"},
        {"write|1; write|2|info; read|nil|2; read|nil|1", "linearizability"},
        {"write|[0 1]; write|[1 2]; cas|[0 [1 3]]; read|[1 nil]|[1 2]", "valid"},
        {"write|1|info; read|nil|1", "valid"},
        {"write|1; read|nil|nil", "linearizability"},
        {"put|a; append|b; get|nil|ab", "valid"},
        {"put|a; append|b; get|nil|ba", "linearizability"},
        {"acquire|1; release|1|fail; acquire|2; release|2|info; acquire|3", "valid"},
        {"acquire|1; acquire|2", "mutual exclusion"},
        {"transact|[1 []]|commit; transact|[2 [n1]]|abort; read|nil|[[1] []]", "valid"},
        {"transact|[1 [n1]]|commit", "validity"},
        {"transact|[1 []]|commit; read|nil|[[] [1]]", "agreement"},
        {"transact|[1 []]|commit; read|nil|[[] []]", "termination"},
        {"transact|[1 []]|abort; read|nil|[[] [1]]", "undecided"},
        {"txn|[[:append 0 1]]|fail; txn|[[:r 0 nil]]|[[:r 0 [1]]]", "strict serializability"},
        {"txn|[[:append 0 1]]; txn|[[:r 0 nil]]|[[:r 0 [1 1]]]", "strict serializability"},
        {"txn|[[:append 0 1]]; txn|[[:append 0 1]]", "undecided"},
        {"write|1; cas|2", "3:1: 'cas' of the workload lin-kv cannot take 2"},
        {"enqueue|1", "1:1: no workload has the operation 'enqueue'"},
        {"write|[1", "1:1: the text ends in the middle of a value"},
    };
    for (const auto& [operations, expected] : kCases) EXPECT_EQ(historyResult(sequentialLog(operations)), expected) << operations;
}

TEST(HistoryChecks, FinalCountsMustAgreeOnAnAdditionThatTimedOut) {
    const auto read = [](const std::string& value) {
        return "{:process 1 :type :invoke :f :read :final? true} {:process 1 :type :ok :value " + value + "}";
    };
    const std::string add = "{:process 0 :type :invoke :f :add :value 3}";
    EXPECT_EQ(historyResult(add + read("0") + read("0")), "valid");
    EXPECT_EQ(historyResult(add + read("3") + read("3")), "valid");
    EXPECT_EQ(historyResult(add + read("3") + read("0")), "convergence");
    EXPECT_EQ(historyResult(read("0") + add + read("3")), "valid");
}

TEST(HistoryChecks, AReleaseMayOverlapItsAcquire) {
    const std::string asks = "1 :invoke :acquire 7\n", gets = "1 :ok :acquire 7\n";
    const std::string release = sequentialLog("release|7"), other = sequentialLog("acquire|8");
    EXPECT_EQ(historyResult(asks + release + gets + other), "valid");
    EXPECT_EQ(historyResult(asks + release + other + gets), "valid");
    EXPECT_EQ(historyResult(asks + other + release + gets), "mutual exclusion");
    EXPECT_EQ(historyResult(release + asks + gets + other), "mutual exclusion");
}

TEST(HistoryChecks, CountStaleReads) {
    for (const char* operations : {"write|1; read|nil|nil; read|nil|1", "write|1; write|2; read|nil|1; read|nil|2",
                                   "add|1; read|nil|[]; read|nil|[1]; add|2", "add|-1; read|nil|0; read|nil|-1; add|2"}) {
        const HistoryFile file = *parseHistory(sequentialLog(operations));
        EXPECT_EQ(figureValue(historyFigures(*file.workload, file.history), "stale reads"), 0.5) << operations;
    }
}

TEST(HistoryChecks, ReadEdnAndJson) {
    EXPECT_EQ(historyResult(R"(; one write
        (#jepsen.history.Op{:process 0 :type :invoke :f :write :value "a\u0062"} {:process :nemesis :type :info :value {"n1" #{"n2"}}}
         {:process 0 :type :ok} {:process 0 :type :invoke :f :read} {:process 0 :type :ok :value :ab}))"),
              "valid");
    EXPECT_EQ(historyResult(R"([ {"process" :0, "type": "ok"}])"),
              "1:3: process 0 completes an operation that it has not invoked");
}

TEST(HistoryChecks, AgreeWithPorcupineOnEtcd) {
    LOOM_NEEDS_SHARED("cases/raft/jepsen");
    const std::filesystem::path folder = test::sharedFolder() / "cases/raft/jepsen";
    std::ifstream verdicts(folder / "verdicts.csv");
    std::string line;
    ASSERT_TRUE(std::getline(verdicts, line));
    while (std::getline(verdicts, line)) {
        const std::size_t comma = line.find(',');
        EXPECT_EQ(historyResult(*readWholeFile((folder / line.substr(0, comma)).string(), 1U << 24U)),
                  line.substr(comma + 1, 4) == "true" ? "valid" : "linearizability")
            << line;
    }
}

using SerialStore = std::map<std::string, std::string>;

// Returns the operation as a store without concurrency completes it.
ClientOperation appliedSerially(ClientOperation operation, SerialStore& store) {
    const std::vector<std::string_view> parts = jsonElements(operation.argument);
    std::string& value = store.try_emplace("register", "null").first->second;
    operation.error = operation.function == "cas" && value != parts[0] ? kErrorPrecondition : 0;
    operation.type = operation.error != 0 ? ClientOperation::Type::fail : ClientOperation::Type::ok;
    if (operation.function == "read") operation.result = value;
    if (operation.function == "write") value = operation.argument;
    if (operation.function == "cas" && operation.ok()) value = parts[1];
    if (operation.function != "txn") return operation;
    const auto apply = [&](std::string_view json) {
        const std::vector<std::string_view> step = jsonElements(json);
        std::string& list = store[std::string(step[1])];
        if (step[0] == "\"r\"") return "[\"r\"," + std::string(step[1]) + ",[" + list + "]]";
        list.append(list.empty() ? "" : ",").append(step[2]);
        return std::string(json);
    };
    operation.result = '[' + joinTexts(parts, ",", apply) + ']';
    return operation;
}

bool hasSerialOrder(const std::vector<ClientOperation>& left, const SerialStore& store) {
    std::size_t firstEnd = SIZE_MAX;
    for (const ClientOperation& each : left)
        if (each.succeeded()) firstEnd = std::min(firstEnd, each.end);
    if (firstEnd == SIZE_MAX) return true;
    for (std::size_t i = 0; i < left.size() && left[i].call < firstEnd; ++i) {
        SerialStore next = store;
        const ClientOperation done = appliedSerially(left[i], next);
        if (left[i].succeeded() && (done.result != left[i].result || done.type != left[i].type)) continue;
        std::vector<ClientOperation> rest = left;
        rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(i));
        if (hasSerialOrder(rest, next)) return true;
    }
    return false;
}

// Six operations on a store that sometimes forgets an update, with times that only roughly follow their order.
ClientHistory sloppyHistory(bool ofTransactions, RandomStream& draw) {
    ClientHistory history;
    SerialStore store;
    for (std::size_t i = 0; i < 6; ++i) {
        const auto step = [&](std::size_t element) {
            const std::string key = std::to_string(draw.below(2));
            return draw.below(2) == 0 ? "[\"r\"," + key + ",null]" : "[\"append\"," + key + ',' + std::to_string(element) + ']';
        };
        const std::array values{std::to_string(draw.below(3)), std::to_string(draw.below(3))};
        const ClientOperation choices[]{{"read"},
                                        {"write", "", values[0]},
                                        {"cas", "", '[' + joinTexts(values, ",") + ']'},
                                        {"txn", "", '[' + joinTexts(std::array{2 * i, 2 * i + 1}, ",", step) + ']'}};
        SerialStore forgotten = store;
        SerialStore& used = draw.below(5) == 0 ? forgotten : store;
        ClientOperation& added =
            history.operations.emplace_back(appliedSerially(choices[ofTransactions ? 3 : draw.below(3)], used));
        added.call = 20 * (i + draw.below(4)) + i;
        added.end = added.call + 20 * draw.below(3) + 10;
        if (draw.below(3) == 0) added.type = ClientOperation::Type::info;
    }
    std::ranges::sort(history.operations, {}, &ClientOperation::call);
    return history;
}

TEST(HistoryChecks, AgreeWithTryingEveryOrder) {
    RandomStream draw(1, Purpose::test, 6);
    for (const char* name : {"lin-kv", "txn-list-append"}) {
        const ClientWorkload& workload = **findClientWorkload(name);
        int invalid = 0;
        for (int run = 0; run < 4000; ++run) {
            const ClientHistory history = sloppyHistory(!workload.hasKeys, draw);
            const bool fits = hasSerialOrder(history.operations, {});
            invalid += fits ? 0 : 1;
            ASSERT_EQ(workload.check(history).validity, fits ? Validity::valid : Validity::invalid) << writeHistory(history);
        }
        EXPECT_GT(invalid, 200) << name;
    }
}

}  // namespace
}  // namespace loom
