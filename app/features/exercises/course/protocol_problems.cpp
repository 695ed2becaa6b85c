// Problems on distributed algorithms. Each writes the script of an exercise, which solves and draws it.
#include <map>
#include <set>
#include <utility>

#include "app/features/exercises/course/exercise_figure.h"
#include "app/features/exercises/course/problem.h"
#include "core/base/join.h"
#include "core/base/ranges.h"

namespace loom::problems {

namespace {

using picture::ExerciseFigure;
using picture::SolutionPtr;

// The English text of each line is a sentence of the script.
Result<SolutionPtr> solvedScript(const std::string& firstLine, const Messages& lines) {
    const std::string script = firstLine + '\n' + joinTexts(lines, "\n", &Message::english);
    const auto solution = std::make_shared<const ExerciseSolution>(solveExercise(script, {}));
    if (solution->exercise.mistake) return failure(solution->exercise.mistake->why);
    return solution;
}

// It has no figure for the question.
Problem problemOfExercise(const SolutionPtr& solution, Language language, const Message& rules, Messages questions) {
    Problem made{.questions = std::move(questions),
                 .answer = solution->conclusion.answer,
                 .solvedFigure = ExerciseFigure(solution, false, language).svgElements()};
    made.given.paragraph(rules);
    made.worked.paragraph(solution->conclusion.detail);
    return made;
}

std::string nameAt(char first, int place) { return {static_cast<char>(first + place)}; }

struct Happening {
    enum class Kind : std::uint8_t { local, send, receive };
    Kind kind = Kind::local;
    int process = 0, other = 0, message = 0;
};

// A random run of three processes, in which every message arrives. On a line, the outer two talk only to the middle one, and
// channels keep their order.
std::vector<Happening> randomRun(RandomStream& random, int messages, int locals, bool isLine) {
    std::vector<Happening> run, travelling;
    for (int sent = 0; sent < messages || locals > 0 || !travelling.empty();) {
        const int choice = between(random, 0, 5), process = between(random, 0, 2);
        if (choice == 0 && locals > 0) {
            --locals;
            run.push_back({Happening::Kind::local, process});
        } else if (choice <= 3 && sent < messages) {
            const int other = isLine && process != 1 ? 1 : (process + between(random, 1, 2)) % 3;
            run.push_back({Happening::Kind::send, process, other, sent});
            travelling.push_back({Happening::Kind::receive, other, process, sent++});
        } else if (choice > 3 && !travelling.empty()) {
            const Happening chosen = travelling[random.below(travelling.size())];
            const auto next = ranges::find_if(travelling, [&](const Happening& each) {
                return isLine ? each.process == chosen.process && each.other == chosen.other : each.message == chosen.message;
            });
            run.push_back(*next);
            travelling.erase(next);
        }
    }
    return run;
}

// Three processes take turns, and operation i may overlap only with its neighbours i - 1 and i + 1. Empty if it is trivial.
std::string randomHistory(RandomStream& random) {
    constexpr int kOperations = 7;
    const std::string kinds = shuffled(std::string("WWWRRRR"), random), values = shuffled(std::string("123456789"), random);
    std::string script, keys;
    for (int i = 0; i < kOperations; ++i) keys += random.below(3) == 0 ? 'y' : 'x';
    int process = 0, overlaps = 0, valuesRead = 0;
    std::array<bool, 3> acts{};
    for (std::size_t i = 0; i < kOperations; ++i) {
        std::string readable = "0";
        for (std::size_t k = 0; k <= i + 1 && k < kOperations; ++k)
            if (kinds[k] == 'W' && keys[k] == keys[i]) readable += values[k];
        if (readable.size() == 1) return {};
        const char value = kinds[i] == 'W' ? values[i] : readable[random.below(readable.size())];
        const bool overlapsNext = i + 1 < kOperations && random.below(2) == 0;
        process = (process + between(random, 1, 2)) % 3;
        acts[static_cast<std::size_t>(process)] = true;
        overlaps += overlapsNext ? 1 : 0;
        valuesRead += kinds[i] == 'R' && value != '0' ? 1 : 0;
        const std::string operation = nameAt('A', process) + ": " + kinds[i] + '(' + keys[i] + ')' + value;
        if (script.contains(operation)) return {};  // the solution could not tell the two apart
        script += operation + " from " + std::to_string(4 * i) + " to " + std::to_string(4 * i + (overlapsNext ? 6 : 3)) + '\n';
    }
    return overlaps >= 3 && overlaps <= 4 && valuesRead >= 3 && ranges::count(acts, false) == 0 ? script : "";
}

// Whether the operation in that line takes part in every contradiction, so that a solution which names it is complete.
bool isLinearizableWithout(std::string script, std::size_t line) {
    std::size_t begin = 0;
    for (; line > 0; --line) begin = script.find('\n', begin) + 1;
    script.erase(begin, script.find('\n', begin) + 1 - begin);
    return solveExercise("History\n" + script, {}).isLinearizable;
}

// Derives which operations must precede which, until these demands form a cycle. The history must write no value twice, nor 0.
class CycleArgument {
public:
    CycleArgument(const ExerciseFigure& figure, const std::vector<ClientOperation>& operations, bool keepsRealTime)
        : figure_(figure), all_(operations) {
        for (std::size_t a = 0; a < all_.size(); ++a)
            for (std::size_t b = 0; b < all_.size(); ++b) {
                if (a < b && all_[a].process == all_[b].process)
                    demands_[{a, b}] = {Message("%1 calls them in this order", {all_[a].process})};
                else if (keepsRealTime && all_[a].end <= all_[b].call)
                    demands_[{a, b}] = {Text("it ends before the other begins")};
                else if (isWriteFor(a, b) && all_[a].argument == all_[b].result)
                    demands_[{a, b}] = {Text("the read returns the value of this write")};
                else if (isWriteFor(b, a) && all_[a].result == "0")
                    demands_[{a, b}] = {Text("the read returns the initial 0")};
            }
    }

    // False if these rules find no cycle, or one within a single process, which would make the problem trivial.
    bool write(ReportSection& section) {
        Steps cycle;
        do {
            for (std::size_t each = 0; each < all_.size(); ++each)
                if (const Steps path = pathOf(each, each); !path.empty() && (cycle.empty() || path.size() < cycle.size()))
                    cycle = path;
        } while (cycle.empty() && derive());
        const auto isOfOneProcess = [&](const Step& step) { return all_[step.first].process == all_[step.second].process; };
        const auto opposesOwnOrder = [&](const auto& each) {
            return each.first.first > each.first.second && isOfOneProcess(each.first) &&
                   ranges::all_of(each.second.premises, isOfOneProcess);
        };
        if (cycle.empty() || ranges::any_of(demands_, opposesOwnOrder)) return false;
        Messages lines, names{figure_.operationWords(cycle.front().first)};
        explain(cycle, lines);
        for (const Step& step : cycle) names.push_back(figure_.operationWords(step.second));
        section.details(lines);
        section.paragraph(Message("No order can follow this cycle: %1.", {joinMessages(names, Text("%1, then %2"))}));
        return true;
    }

private:
    using Step = std::pair<std::size_t, std::size_t>;  // the places of an earlier and a later operation
    using Steps = std::vector<Step>;
    struct Demand {
        Message why;
        Steps premises{};
        bool isExplained = false;
    };

    [[nodiscard]] bool isWriteFor(std::size_t write, std::size_t read) const {
        return !all_[write].isRead() && all_[read].isRead() && all_[write].key == all_[read].key;
    }

    // The shortest chain of demands; empty if there is none.
    [[nodiscard]] Steps pathOf(std::size_t from, std::size_t to) const {
        std::vector<std::pair<std::size_t, Steps>> reached{{from, {}}};
        for (std::size_t i = 0; i < reached.size(); ++i)
            for (const auto& [step, demand] : demands_) {
                if (step.first != reached[i].first) continue;
                Steps path = reached[i].second;
                path.push_back(step);
                if (step.second == to) return path;
                if (ranges::none_of(reached, [&](const auto& each) { return each.first == step.second; }))
                    reached.emplace_back(step.second, path);
            }
        return {};
    }

    // Adds one demand, which follows because no other write comes between a write and a read of its value.
    bool derive() {
        for (std::size_t read = 0; read < all_.size(); ++read)
            for (std::size_t source = 0; source < all_.size(); ++source)
                for (std::size_t other = 0; other < all_.size(); ++other) {
                    if (other == source || !isWriteFor(source, read) || !isWriteFor(other, read) ||
                        all_[source].argument != all_[read].result)
                        continue;
                    const Steps toRead = pathOf(other, read), fromSource = pathOf(source, other);
                    const Step step = toRead.empty() ? Step(read, other) : Step(other, source);
                    if ((toRead.empty() && fromSource.empty()) || !pathOf(step.first, step.second).empty()) continue;
                    const Message why("%1 would otherwise overwrite the value before %2",
                                      {figure_.operationWords(other), figure_.operationWords(read)});
                    demands_[step] = {why, toRead.empty() ? fromSource : toRead};
                    return true;
                }
        return false;
    }

    void explain(const Steps& steps, Messages& lines) {
        for (const Step& step : steps) {
            Demand& demand = demands_.at(step);
            if (std::exchange(demand.isExplained, true)) continue;
            explain(demand.premises, lines);
            lines.push_back(Message("%1 must come before %2, because %3.",
                                    {figure_.operationWords(step.first), figure_.operationWords(step.second), demand.why}));
        }
    }

    const ExerciseFigure& figure_;
    const std::vector<ClientOperation>& all_;
    std::map<Step, Demand> demands_;
};

}  // namespace

Drawn drawClocks(RandomStream& random, Language language) {
    const std::vector<Happening> run = randomRun(random, 4, 2, false);
    std::array<int, 3> next{};  // by process: the letter of its next event
    for (const Happening& each : run)
        for (int later = each.process + 1; later < 3; ++later) ++next[static_cast<std::size_t>(later)];
    if (next[1] < 3 || next[2] < next[1] + 3 || next[2] > 7) return {std::nullopt};
    Messages lines;
    std::array<std::string, 4> arrows;  // by message: the events that send and receive it
    for (const Happening& each : run) {
        const std::string message = " m" + std::to_string(each.message + 1),
                          event = nameAt('a', next[static_cast<std::size_t>(each.process)]++);
        if (each.kind != Happening::Kind::local)
            arrows[static_cast<std::size_t>(each.message)] +=
                (each.kind == Happening::Kind::send ? message.substr(1) + ": " : " → ") + event;
        lines.push_back(Message::verbatim(nameAt('P', each.process) +
                                          (each.kind == Happening::Kind::local ? " has event "
                                           : each.kind == Happening::Kind::send
                                               ? " sends" + message + " to " + nameAt('P', each.other) + " as "
                                               : " receives" + message + " as ") +
                                          event));
    }
    const Result<SolutionPtr> vectors = solvedScript("Vector clocks with P, Q, R", lines),
                              scalars = solvedScript("Lamport clocks with P, Q, R", lines);
    if (!vectors || !scalars) return (vectors ? scalars : vectors).error();
    const auto vectorRows = (*vectors)->conclusion.table.texts(SIZE_MAX, {language}),
               scalarRows = (*scalars)->conclusion.table.texts(SIZE_MAX, {language});
    const std::vector<std::string>& asked = vectorRows[1 + random.below(run.size())];
    std::set<std::string> concurrent;
    for (const char each : asked[2])
        if (each >= 'a' && each <= 'z') concurrent.emplace(1, each);
    // Some event must have heard of all processes.
    if (concurrent.size() < 2 || concurrent.size() > 5 ||
        std::all_of(vectorRows.begin() + 1, vectorRows.end(),
                    [](const auto& row) { return row[1].find('0') != std::string::npos; }))
        return {std::nullopt};
    Problem made = problemOfExercise(
        *vectors, language,
        Message("Three processes exchange the messages in the figure. All clocks start at 0, and every event counts, also a "
                "receipt. A vector has the entries of P, Q and R, in this order."),
        {Message("Give each event its Lamport timestamp."), Message("Give each event its vector timestamp."),
         Message("Which events are concurrent with %1?", {asked[0]})});
    made.figure = ExerciseFigure(*vectors, true, language).svgElements();
    made.given.paragraph(Message::verbatim(joinTexts(arrows, "; ")));
    std::set<std::string> links;
    for (const std::string& arrow : arrows) links.insert(arrow.substr(arrow.find(' ')));
    made.identity = joinTexts(links, "") + std::to_string(next[0]) + ' ' + std::to_string(next[1]);
    made.worked = {};
    made.worked.lines({Message("%1: %2", {Text("Lamport timestamp"), (*scalars)->conclusion.detail}),
                       Message("%1: %2", {Text("Vector timestamp"), (*vectors)->conclusion.detail})});
    made.answer = Message("Concurrent with %1: %2.", {asked[0], joinTexts(concurrent, ", ")});
    std::map<std::string, ReportRow> rows;
    for (std::size_t i = 1; i < vectorRows.size(); ++i)
        rows[vectorRows[i][0]] = {vectorRows[i][0], scalarRows[i][1], vectorRows[i][1]};
    ReportTable table({{"", Text("Event", "of a process")}, {"", Text("Lamport timestamp")}, {"", Text("Vector timestamp")}});
    for (const auto& [name, row] : rows) table.add(row);
    made.worked.table(table);
    made.worked.paragraph(Message("Two events are concurrent if neither vector is at most the other in every entry."));
    return {std::move(made)};
}

Drawn drawHistory(RandomStream& random, Language language) {
    // The three verdicts are equally likely, although most random histories have the last.
    for (const int wanted = between(random, 0, 2);;) {
        const std::string script = randomHistory(random);
        if (script.empty()) continue;
        const Result<SolutionPtr> solved = solvedScript("History\n" + script, {});
        if (!solved) return solved.error();
        const ExerciseSolution& solution = **solved;
        if (wanted != (solution.isLinearizable ? 0 : solution.order.empty() ? 2 : 1)) continue;
        if (solution.conflict && !isLinearizableWithout(script, *solution.conflict)) continue;
        Problem made =
            problemOfExercise(*solved, language,
                              Message("Three processes read and write the registers in the figure. Each register is 0 at first."),
                              {Message("Is the history linearizable? Give an order of its operations, or say why there is none."),
                               Message("Is it sequentially consistent? Answer in the same way.")});
        made.figure = ExerciseFigure(*solved, true, language).svgElements();
        const ExerciseFigure figure(*solved, false, language);
        made.worked = {};
        made.worked.table(figure.table());
        if (solution.conflict)
            made.worked.paragraph(
                joinSentences({figure.sentences().back(), Message("Without it the history is linearizable. A right answer may "
                                                                  "also name another operation that it contradicts.")}));
        if (!solution.isLinearizable &&
            !CycleArgument(figure, solution.exercise.history->operations, !solution.order.empty()).write(made.worked))
            continue;
        return {std::move(made)};
    }
}

Drawn drawPaxos(RandomStream& random, Language language) {
    const std::string values = shuffled(std::string("uvwxyz"), random);
    Messages lines;
    for (int proposer = 0, ballot = 0; proposer < 3; ++proposer) {
        const std::string name = nameAt('P', proposer), order = shuffled(std::string("ABCDE"), random);
        const auto listOf = [&](int count) {
            return joinTexts(std::set(order.begin(), order.begin() + count), ", ", [](char each) { return std::string{each}; });
        };
        ballot += between(random, 1, 3);
        lines.push_back(Message("%1 proposes %2 with ballot %3 to %4.",
                                {name, values.substr(static_cast<std::size_t>(proposer), 1), ballot, listOf(3)}));
        for (const char deaf : std::set(
                 order.begin(), order.begin() + (proposer < 2 ? between(random, 1 - proposer, 2) : between(random, 0, 3) / 3)))
            lines.push_back(Message("The accept from %1 to %2 is lost.", {name, std::string{deaf}}));
    }
    const Result<SolutionPtr> solved = solvedScript("Paxos with acceptors A, B, C, D, E", lines);
    if (!solved) return solved.error();
    const OrderedRun run = (*solved)->diagram();
    std::map<std::string, std::pair<Messages, std::string>> phases;  // by proposer: the promises, and its accept
    std::set<std::string> proposed;
    for (const OrderedMessage& message : run.messages) {
        const std::vector<std::string>& names = (*solved)->exercise.processes;
        const std::string& sender = names[run.senderOf(message).index()];
        if (message.content.type == "promise")
            phases[names[message.to.index()]].first.push_back(Message("%1: %2", {sender, message.content.text()}));
        if (message.content.type != "accept") continue;
        phases[sender].second = message.content.text();
        proposed.insert(message.content.values.back());
    }
    if (proposed.size() != 2) return {std::nullopt};  // one proposer keeps its own value, and one takes another over
    Problem made = problemOfExercise(
        *solved, language,
        Message(
            "Paxos runs with the acceptors A, B, C, D and E, which have promised and accepted nothing. A proposer sends "
            "prepare and accept only to the acceptors named, and finishes before the next begins. All other messages arrive."),
        {Message("Which value does each proposer send in its accept?"),
         Message("What has each acceptor promised and accepted in the end?"), Message("Is a value chosen, and which?")});
    made.given.details(lines);
    ReportTable table({{"", Text("Proposer")}, {"", Text("Hears")}, {"", Text("Sends")}});
    for (const auto& [name, phase] : phases) table.add({name, joinMessages(phase.first, Text("%1; %2")), phase.second});
    made.worked.table(table);
    made.worked.table(ExerciseFigure(*solved, false, language).table());
    return {std::move(made)};
}

Drawn drawSnapshot(RandomStream& random, Language language) {
    const std::vector<int> amounts = shuffled(std::vector{2, 3, 5, 7, 8, 10, 12, 15}, random);
    const int ofA = between(random, 6, 15), ofB = between(random, 6, 15), ofC = between(random, 6, 15);
    Messages lines{Message("A has %1, B has %2, C has %3.", {10 * ofA, 10 * ofB, 10 * ofC})};
    for (const Happening& each : randomRun(random, 5, 0, true)) {
        const int amount = amounts[static_cast<std::size_t>(each.message)];
        lines.push_back(each.kind == Happening::Kind::send
                            ? Message("%1 sends %2 to %3.", {nameAt('A', each.process), amount, nameAt('A', each.other)})
                            : Message("%1 receives %2 from %3.", {nameAt('A', each.process), amount, nameAt('A', each.other)}));
    }
    const int start = between(random, 4, 7);
    lines.insert(lines.begin() + start, Message("%1 starts the snapshot.", {nameAt('A', between(random, 0, 2))}));
    const Result<SolutionPtr> solved = solvedScript("Chandy-Lamport with A, B, C\nThe channels are A-B, B-C", lines);
    if (!solved) return solved.error();
    const OrderedRun run = (*solved)->diagram();
    std::set<std::int64_t> steps;  // in which processes record
    for (const OrderedEvent& event : run.events)
        if (!event.recorded.empty()) steps.insert(std::llround(event.time.seconds()));
    if (steps.size() < 2 || (*solved)->conclusion.table.size() != 6) return {std::nullopt};  // two amounts are in transit
    Problem made = problemOfExercise(
        *solved, language,
        Message("The processes A, B and C send each other money, and take a snapshot by Chandy and Lamport's algorithm. Channels "
                "join A with B and B with C, in both directions, and keep their order. A marker arrives as soon as all that was "
                "sent before it on its channel has arrived. This happens, line by line:"),
        {Message("Draw the markers in the figure. Which balance does each process record?"),
         Message("Which amounts are recorded as in transit, and on which channels?")});
    made.given.details(lines);
    made.figure = ExerciseFigure(*solved, true, language).svgElements();
    made.worked.table((*solved)->conclusion.table);
    return {std::move(made)};
}

}  // namespace loom::problems
