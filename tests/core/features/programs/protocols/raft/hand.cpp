#include "tests/core/features/programs/protocols/raft/hand.h"

#include <algorithm>
#include <utility>

namespace loom::raft::test {

namespace {

constexpr const char* kStates[]{"follower", "candidate", "pre-candidate", "leader", "follower"};

// Answers and vote requests leave with the write they wait for; what else the end of a write brings is the next step's.
bool waitsForDisk(std::uint16_t kind) { return kind == appended || kind == voted || kind == preVoted || kind == requestVote; }

}  // namespace

Hand::Hand(const Settings& settings, std::uint32_t count, std::uint32_t self, const Durable& disk)
    : self_(self), rng_(1, Purpose::test, self), server_(std::make_unique<Server>(settings, ProcessId(0), count, self)) {
    std::vector<std::uint64_t> words;
    Journal::write(disk, words);
    disk_.append(words);
    call([&](ProcessContext& context) { server_->start(context); });
}

template <class Call>
void Hand::call(Call call) {
    requests_.clear();
    ProcessContext context(now_, ProcessId(self_), rng_, disk_, lastWait_, requests_);
    call(context);
    for (const Request& request : requests_.list) {
        const Words words = requests_.wordsOf(request);
        switch (request.kind) {
            case Request::Kind::wait:
                waits_.push_back({request.value, now_ + request.time, false, false, {}});
                break;
            case Request::Kind::save:
                waits_.push_back({request.value, now_, true, request.what != 0, {words.begin(), words.end()}});
                break;
            case Request::Kind::cancel:
                std::erase_if(waits_, [&](const Wait& wait) { return wait.id == request.value; });
                break;
            case Request::Kind::send:
                outbox_.push_back({self_, request.subject, request.what, {words.begin(), words.end()}});
                break;
            default:
                record(request);
        }
    }
    if (std::exchange(newMembers_, false))
        news_.push_back(std::to_string(self_ + 1) + " switched to configuration " +
                        membersText(values_[voters], values_[outgoing], values_[learners]));
}

void Hand::record(const Request& request) {
    if (request.kind == Request::Kind::enter) {
        const bool promoted = state_ == learner && request.subject == follower && request.value == term_;  // no news to etcd
        state_ = static_cast<State>(request.subject);
        term_ = static_cast<std::uint32_t>(request.value);
        if (!promoted)
            news_.push_back(std::to_string(self_ + 1) + " became " + kStates[request.subject] + " at term " +
                            std::to_string(term_));
    } else if (request.kind == Request::Kind::set) {
        values_[request.what] = request.value;
        newMembers_ = newMembers_ || request.what == voters || request.what == outgoing || request.what == learners;
    } else if (request.kind == Request::Kind::setItem) {
        const bool cuts = request.value == ProcessContext::kCut;
        log_.resize(request.subject + (cuts ? 0 : 1));
        if (!cuts) (request.what == terms ? log_.back().term : log_.back().command) = static_cast<std::uint32_t>(request.value);
    }
}

void Hand::end(std::size_t wait) {
    const Wait ended = waits_[wait];
    waits_.erase(waits_.begin() + static_cast<std::ptrdiff_t>(wait));
    if (ended.replaces) disk_.clear();
    if (ended.save) disk_.append(ended.words);
    now_ = std::max(now_, ended.due);
    call([&](ProcessContext& context) { server_->elapsed(ended.id, context); });
}

bool Hand::hasStep() const {
    return !outbox_.empty() ||
           std::any_of(waits_.begin(), waits_.end(), [&](const Wait& wait) { return wait.save || wait.due <= now_; });
}

std::vector<Sent> Hand::step() {
    std::vector<Sent> network = std::exchange(outbox_, {});
    for (std::size_t i = 0; i < waits_.size();) {
        if (waits_[i].save || waits_[i].due <= now_) {
            end(i);
            i = 0;
        } else {
            ++i;
        }
    }
    const auto later =
        std::stable_partition(outbox_.begin(), outbox_.end(), [](const Sent& sent) { return waitsForDisk(sent.kind); });
    network.insert(network.end(), outbox_.begin(), later);
    outbox_.erase(outbox_.begin(), later);
    return network;
}

void Hand::hear(const Sent& message) {
    call([&](ProcessContext& context) { server_->hear({ProcessId(message.from), message.kind, message.words}, context); });
}

void Hand::ask(std::uint32_t command) {
    const std::vector<std::uint64_t> words{command};
    call([&](ProcessContext& context) { server_->asked(words, context); });
}

void Hand::pass(Time time) {
    const Time until = now_ + time;
    while (true) {
        const auto next = std::min_element(waits_.begin(), waits_.end(), [](const Wait& a, const Wait& b) {
            return std::tuple(a.save, a.due, a.id) < std::tuple(b.save, b.due, b.id);  // the disk writes when a step is made
        });
        if (next == waits_.end() || next->save || next->due > until) break;
        end(static_cast<std::size_t>(next - waits_.begin()));
    }
    now_ = until;
}

void Hand::timeOut() {
    const std::pair before(state_, term_);
    // Who heard its leader looks again when the wait that was there elapses.
    for (int looks = 0; looks < 3 && std::pair(state_, term_) == before; ++looks) {
        const auto wait =
            std::find_if(waits_.begin(), waits_.end(), [&](const Wait& each) { return !each.save && each.due > now_; });
        if (wait == waits_.end()) return;
        end(static_cast<std::size_t>(wait - waits_.begin()));
    }
}

std::vector<std::string> Hand::takeNews() { return std::exchange(news_, {}); }

std::string setText(std::uint64_t members) {
    std::string text;
    forEachMember(members, [&](std::uint32_t member) { text += (text.empty() ? "" : " ") + std::to_string(member + 1); });
    return text;
}

std::string membersText(std::uint64_t voters, std::uint64_t outgoing, std::uint64_t learners) {
    std::string text = "voters=(" + setText(voters) + ")";
    if (outgoing != 0) text += "&&(" + setText(outgoing) + ")";
    if (learners != 0) text += " learners=(" + setText(learners) + ")";
    return text;
}

}  // namespace loom::raft::test
