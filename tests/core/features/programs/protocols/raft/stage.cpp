#include "tests/core/features/programs/protocols/raft/stage.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "core/features/programs/protocols/raft_programs.h"

namespace loom::raft::test {

Stage::Stage(std::uint64_t seed) : seed_(seed), network_(seed, Purpose::message, 0) { population_.programs.reserve(8); }

void Stage::add(const std::string& name, const std::string& text, std::uint32_t count) {
    const Result<Spec> spec = parseSpec(text);
    if (!spec) throw std::logic_error(spec.error().text());
    programs_.push_back(std::make_unique<Program>(spec->name == "raft" ? serverProgram() : clientProgram()));
    Result<Params> params = checkParams(*spec, programs_.back()->entry);
    if (!params) throw std::logic_error(params.error().text());
    population_.programs.push_back({name, programs_.back().get(), std::move(*params), ProcessId(actors_.size()), count});
    const auto program = static_cast<std::uint32_t>(population_.programs.size() - 1);
    if (const Status fits = programs_.back()->check(population_, population_.programs.back()); !fits)
        throw std::logic_error(fits.error().text());
    for (std::uint32_t i = 0; i < count; ++i) {
        population_.processes.push_back({name + ".n" + std::to_string(actors_.size()), program, i, NodeId(actors_.size())});
        actors_.push_back({nullptr, true, 0, {}, RandomStream(seed_, Purpose::process, actors_.size()), {}, {}});
    }
}

void Stage::begin() {
    for (std::size_t i = 0; i < actors_.size(); ++i)
        if (actors_[i].up) start(ProcessId(i));
}

void Stage::start(ProcessId process) {
    const ProgramInstance& program = population_.programOf(process);
    actors_[process.index()].process = program.program->make(population_, program, population_.processes[process.index()].member);
    call(process, [](Process& p, ProcessContext& context) { p.start(context); });
}

void Stage::crash(ProcessId process, Time at, Time duration) {
    push({at, 0, Event::Kind::down, false, 0, process, {}, 0, static_cast<std::uint64_t>(duration.nanoseconds()), 0});
}
void Stage::input(ProcessId process, Time at, std::vector<std::uint64_t> words) {
    push({at, 0, Event::Kind::input, false, 0, process, {}, 0, 0, 0}, words);
}

void Stage::push(Event event, Words words) {
    event.order = ++order_;
    if (freeStore_.empty()) {
        freeStore_.push_back(static_cast<std::uint32_t>(store_.size()));
        store_.emplace_back();
    }
    event.words = freeStore_.back();
    freeStore_.pop_back();
    store_[event.words].assign(words.begin(), words.end());
    events_.push(event);
}

template <class Call>
void Stage::call(ProcessId process, Call call) {
    Actor& actor = actors_[process.index()];
    requests_.clear();
    ProcessContext context(now_, process, actor.rng, actor.disk, lastWait_, requests_);
    call(*actor.process, context);
    for (const Request& request : requests_.list) {
        const Words words = requests_.wordsOf(request);
        switch (request.kind) {
            case Request::Kind::wait:
                push({now_ + request.time, 0, Event::Kind::wait, false, 0, process, {}, actor.life, request.value, 0});
                break;
            case Request::Kind::save:
                actor.lastSave = std::max(actor.lastSave, now_ + request.time);
                push({actor.lastSave, 0, Event::Kind::save, request.what != 0, 0, process, {}, actor.life, request.value, 0},
                     words);
                break;
            case Request::Kind::cancel:
                actor.cancelled.push_back(request.value);
                break;
            case Request::Kind::send: {
                ++messages_;
                const ProcessId to(request.subject);
                if (carried) carried(process, to, request.what, words, false);
                for (int copies = repeated > 0 && network_.uniform() < repeated ? 2 : 1; copies > 0; --copies) {
                    const Time taken = way(process, to, network_);
                    if (!taken.isNever())
                        push({now_ + taken, 0, Event::Kind::message, false, request.what, to, process, 0, 0, 0}, words);
                }
                break;
            }
            case Request::Kind::spend:
                break;
            default:
                if (recorded) recorded(process, request);
        }
    }
}

void Stage::happen(const Event& event, Words words) {
    Actor& actor = actors_[event.to.index()];
    switch (event.kind) {
        case Event::Kind::down:
            if (actor.process == nullptr) break;
            actor.process = nullptr;
            actor.cancelled.clear();
            ++actor.life;
            push({now_ + Time::fromNanoseconds(static_cast<std::int64_t>(event.value)),
                  0,
                  Event::Kind::up,
                  false,
                  0,
                  event.to,
                  {},
                  0,
                  0,
                  0});
            break;
        case Event::Kind::up:
            start(event.to);
            break;
        case Event::Kind::input:
            if (actor.process != nullptr) call(event.to, [&](Process& p, ProcessContext& context) { p.asked(words, context); });
            break;
        case Event::Kind::message:
            if (actor.process == nullptr) break;
            if (carried) carried(event.from, event.to, event.what, words, true);
            call(event.to, [&](Process& p, ProcessContext& context) { p.hear({event.from, event.what, words}, context); });
            break;
        case Event::Kind::wait:
        case Event::Kind::save:
            if (actor.process == nullptr || actor.life != event.life || std::erase(actor.cancelled, event.value) != 0) break;
            if (event.kind == Event::Kind::save) {
                if (event.replaces) actor.disk.clear();
                actor.disk.append(words);
            }
            call(event.to, [&](Process& p, ProcessContext& context) { p.elapsed(event.value, context); });
            break;
    }
}

bool Stage::run(Time end, const std::function<bool()>& stop) {
    while (!events_.empty() && events_.top().at <= end) {
        const Event event = events_.top();
        events_.pop();
        now_ = event.at;
        words_.swap(store_[event.words]);
        freeStore_.push_back(event.words);
        const std::vector<std::uint64_t> words = std::exchange(words_, {});
        happen(event, words);
        if (stop()) return true;
    }
    now_ = end;
    return false;
}

bool Stage::finished() const {
    return std::all_of(actors_.begin(), actors_.end(),
                       [](const Actor& actor) { return actor.process == nullptr || actor.process->finished(); });
}

}  // namespace loom::raft::test
