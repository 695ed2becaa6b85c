// Reference case RF-7: etcd's scripted conversations, command by command. Every message sent, heard and dropped is compared, and
// who became what at which term, which members decide, what stands in the logs and what the leader knows of its followers.
#include <gtest/gtest.h>

#include <algorithm>
#include <regex>

#include "tests/core/features/programs/protocols/raft/hand.h"
#include "tests/core/features/programs/protocols/raft/scripts.h"
#include "tests/support/shared_data.h"

namespace loom::raft::test {
namespace {

constexpr std::uint32_t kServers = 8;

class Conversation {
public:
    // Runs one command; what it says, in etcd's words.
    std::vector<std::string> run(const Step& step) {
        said_.clear();
        const std::string& command = step.words[0];
        if (command == "add-nodes") addNodes(step);
        if (command == "campaign") hands_[target(step)].timeOut();
        if (command == "propose") hands_[target(step)].ask(writeCommand(0, number(step.words.at(2))));
        if (command == "propose-conf-change") hands_[target(step)].ask(changeOfStep(step));
        if (command == "process-ready") process(target(step));
        if (command == "tick-election") hands_[target(step)].pass(settings_.electionTimeout);
        if (command == "tick-heartbeat") hands_[target(step)].pass(settings_.heartbeat);
        if (command == "deliver-msgs") deliverMessages(step);
        if (command == "stabilize") stabilize(step);
        if (command == "raft-log") showLog(target(step));
        if (command == "raft-state") showStates();
        if (command == "status") showProgress(target(step));
        for (Hand& hand : hands_)
            for (std::string& news : hand.takeNews()) said_.push_back(std::move(news));
        std::sort(said_.begin(), said_.end());
        return said_;
    }

private:
    static std::uint32_t target(const Step& step) { return static_cast<std::uint32_t>(std::stoul(step.words.at(1)) - 1); }
    std::uint32_t number(const std::string& text) {
        texts_.push_back(text);
        return static_cast<std::uint32_t>(texts_.size() - 1);
    }
    static std::uint64_t members(const std::string& list) {
        std::uint64_t all = 0;
        for (const std::string& each : listOf(list)) all |= only(static_cast<std::uint32_t>(std::stoul(each) - 1));
        return all;
    }

    void addNodes(const Step& step) {
        if (step.argument("prevote") == "true") settings_.preVote = true;
        if (step.argument("checkquorum") == "true") settings_.checkQuorum = true;
        if (step.argument("step-down-on-removal") == "true") settings_.leaveAtOnce = true;
        if (!step.argument("inflight").empty())
            settings_.inflight = static_cast<std::uint32_t>(std::stoul(step.argument("inflight")));
        Durable disk;
        disk.members.voters = members(step.argument("voters"));
        disk.members.learners = members(step.argument("learners"));
        if (!step.argument("index").empty()) {
            disk.applied = disk.commit = std::stoull(step.argument("index"));
            disk.log.restart(disk.applied, {1, 0, 0, 0});
        }
        for (std::uint32_t left = target(step) + 1; left > 0; --left)
            hands_.emplace_back(settings_, kServers, static_cast<std::uint32_t>(hands_.size()), disk);
    }

    static std::uint32_t changeOfStep(const Step& step) {
        const CommandKind kind = step.argument("v1") == "true" ? CommandKind::change : CommandKind::jointChange;
        const Transition transition = step.argument("transition") == "explicit" ? Transition::manual : Transition::automatic;
        std::uint32_t command = static_cast<std::uint32_t>(kind) << 29 | static_cast<std::uint32_t>(transition) << 27, at = 0;
        for (const std::string& line : step.input) {
            for (std::size_t i = 0; i < line.size(); i = std::min(line.find(' ', i), line.size() - 1) + 1, ++at) {
                const Change change = line[i] == 'v' ? Change::addVoter : line[i] == 'l' ? Change::addLearner : Change::remove;
                const auto member = static_cast<std::uint32_t>(std::stoul(line.substr(i + 1)) - 1);
                command |= (static_cast<std::uint32_t>(change) << 6 | member) << 8 * at;
            }
        }
        return command;
    }

    void process(std::uint32_t server) {
        for (Sent& sent : hands_[server].step()) {
            said_.push_back(text(sent));
            network_.push_back(std::move(sent));
        }
    }
    bool deliver(std::uint32_t server) {
        std::vector<Sent> mine;
        std::erase_if(network_, [&](const Sent& sent) {
            if (sent.to == server) mine.push_back(sent);
            return sent.to == server;
        });
        for (const Sent& sent : mine) {
            said_.push_back(text(sent));
            hands_[server].hear(sent);
        }
        return !mine.empty();
    }
    void deliverMessages(const Step& step) {
        const std::uint64_t dropped = members(step.argument("drop"));
        std::erase_if(network_, [&](const Sent& sent) {
            if (has(dropped, sent.to)) said_.push_back("dropped: " + text(sent));
            return has(dropped, sent.to);
        });
        for (std::size_t i = 1; i < step.words.size(); ++i)
            if (step.words[i].find('=') == std::string::npos) deliver(static_cast<std::uint32_t>(std::stoul(step.words[i]) - 1));
    }
    // All act in turn, then all hear in turn, as in etcd's interaction_env_handler_stabilize.go.
    void stabilize(const Step& step) {
        std::vector<std::uint32_t> who;
        for (std::size_t i = 1; i < step.words.size(); ++i)
            who.push_back(static_cast<std::uint32_t>(std::stoul(step.words[i]) - 1));
        for (std::uint32_t i = 0; step.words.size() == 1 && i < hands_.size(); ++i) who.push_back(i);
        bool moved = true;
        for (int rounds = 0; moved && rounds < 1000; ++rounds) {
            moved = false;
            for (const std::uint32_t each : who) {
                if (!hands_[each].hasStep()) continue;
                process(each);
                moved = true;
            }
            for (const std::uint32_t each : who) moved = deliver(each) || moved;
        }
        EXPECT_FALSE(moved) << "no end of messages";
    }

    void showLog(std::uint32_t server) {
        const Hand& hand = hands_[server];
        for (std::size_t i = hand.value(firstIndex); i < hand.log().size(); ++i)
            said_.push_back(entryText(hand.log()[i].term, i, hand.log()[i].command));
    }
    void showStates() {
        for (std::size_t i = 0; i < hands_.size(); ++i) {
            const Hand& hand = hands_[i];
            const bool votes = has(hand.value(voters) | hand.value(outgoing), static_cast<std::uint32_t>(i));
            said_.push_back(std::to_string(i + 1) + ": State" + (hand.state() == leader ? "Leader" : "Follower") +
                            (votes ? " (Voter)" : " (Non-Voter)") + " Term:" + std::to_string(hand.term()) +
                            " Lead:" + std::to_string(hand.value(leaderSeen)));
        }
    }
    void showProgress(std::uint32_t server) {
        constexpr const char* kModes[]{"StateProbe", "StateReplicate", "StateSnapshot"};
        for (std::uint32_t i = 0; i < hands_.size(); ++i) {
            const Progress& progress = hands_[server].server().progressOf(i);
            std::string line = std::to_string(i + 1) + ": " +
                               (i == server ? kModes[1] : kModes[static_cast<std::size_t>(progress.mode)]) +
                               " match=" + std::to_string(progress.match) + " next=" + std::to_string(progress.next);
            if (progress.paused() && i != server) line += " paused";
            if (progress.inflight.count() > 0) line += " inflight=" + std::to_string(progress.inflight.count());
            if (progress.inflight.count() > 0 && progress.inflight.full()) line += "[full]";
            said_.push_back(line);
        }
    }

    std::string entryText(std::uint64_t term, std::uint64_t index, std::uint32_t command) const {
        std::string text = std::to_string(term) + "/" + std::to_string(index) + " ";
        if (!changesMembers(command)) return text + "EntryNormal \"" + (command == 0 ? "" : texts_[valueOf(command)]) + "\"";
        text += kindOf(command) == CommandKind::change ? "EntryConfChange" : "EntryConfChangeV2";
        for (std::uint32_t i = 0; i < kMaxMemberChanges; ++i)
            if (changeOf(command, i) != Change::none)
                text += std::string(" ") + " vlr"[static_cast<std::size_t>(changeOf(command, i))] +
                        std::to_string(memberOf(command, i) + 1);
        return text;
    }

    std::string text(const Sent& sent) const {
        constexpr const char* kNames[]{"MsgApp",         "MsgAppResp",   "MsgVote",          "MsgVoteResp", "MsgPreVote",
                                       "MsgPreVoteResp", "MsgHeartbeat", "MsgHeartbeatResp", "MsgSnap"};
        const std::vector<std::uint64_t>& words = sent.words;
        const auto word = [&](std::size_t i) { return std::to_string(words.at(i)); };
        const std::string start =
            std::to_string(sent.from + 1) + "->" + std::to_string(sent.to + 1) + " " + kNames[sent.kind] + " Term:" + word(0);
        switch (sent.kind) {
            case append: {
                std::string entries;
                for (std::size_t i = 4; i < words.size(); i += kEntryWords)
                    entries += (i > 4 ? " " : "") + entryText(words[i] >> 32, words[1] + (i - 4) / kEntryWords + 1,
                                                              static_cast<std::uint32_t>(words[i]));
                return start + " Log:" + word(2) + "/" + word(1) + (words[3] == 0 ? "" : " Commit:" + word(3)) +
                       (entries.empty() ? "" : " Entries:[" + entries + "]");
            }
            case appended:
                return words.size() == 5 ? start + " Log:" + word(4) + "/" + word(1) + " Rejected (Hint: " + word(3) + ")"
                                         : start + " Log:0/" + word(1);
            case requestVote:
            case preVote:
                return start + " Log:" + word(2) + "/" + word(1);
            case voted:
            case preVoted:
                return start + " Log:0/0" + (words.at(1) == 0 ? "" : " Rejected (Hint: 0)");
            case heartbeat:
                return start + " Log:0/0" + (words.at(1) == 0 ? "" : " Commit:" + word(1));
            case snapshot:
                return start + " Log:0/0 Snapshot: Index:" + word(1) + " Term:" + std::to_string(words.at(2) >> 32) +
                       " ConfState:Voters:[" + setText(words.at(3)) + "] VotersOutgoing:[" + setText(words.at(4)) +
                       "] Learners:[" + setText(words.at(5)) + "] LearnersNext:[" + setText(words.at(6)) +
                       "] AutoLeave:" + (words.at(7) == 0 ? "false" : "true");
            default:
                return start + " Log:0/0";
        }
    }

    Settings settings_ = [] {
        Settings settings;  // etcd's tests: an election after 3 ticks, a heartbeat every tick
        settings.electionTimeout = settings.quorumTimeout = Time::fromSeconds(3);
        settings.electionTimeoutMax = Time::fromSeconds(6);
        settings.heartbeat = Time::fromSeconds(1);
        settings.tellCommit = true;
        settings.maxEntries = 1000000;
        settings.inflight = 1000000;
        return settings;
    }();
    std::vector<Hand> hands_;
    std::vector<Sent> network_;
    std::vector<std::string> texts_{""};
    std::vector<std::string> said_;
};

std::string squeezed(const std::string& text) {
    static const std::regex blanks(" +"), open("\\[ "), close(" \\]");
    return std::regex_replace(std::regex_replace(std::regex_replace(text, blanks, " "), open, "["), close, "]");
}

// The lines of a step that are compared: messages with their entries, and news.
std::vector<std::string> comparable(const Step& step) {
    static const std::regex message("^ *(dropped: )?\\d+->\\d+ Msg.*"), shown("^\\d+: State.*"), entry("^\\d+/\\d+ Entry.*");
    static const std::regex news("^ *INFO (\\d+ (became|switched to configuration) .*)");
    std::vector<std::string> lines;
    bool entries = false;
    for (const std::string& line : step.expected) {
        std::smatch found;
        if (entries || line.find("  Snapshot: Index") != std::string::npos) {
            lines.back() += " " + line;
            entries = entries && line.find_first_not_of(' ') != line.find(']');
        } else if (std::regex_match(line, message)) {
            lines.push_back(line.substr(line.find_first_not_of(' ')));
            entries = line.ends_with("Entries:[");
        } else if (std::regex_match(line, found, news)) {
            lines.push_back(found[1]);
        } else if (std::regex_match(line, shown) || (step.words[0] == "raft-log" && std::regex_match(line, entry))) {
            lines.push_back(line);
        }
    }
    for (std::string& line : lines) line = squeezed(line);
    std::sort(lines.begin(), lines.end());
    return lines;
}

class EtcdConversation : public testing::TestWithParam<const char*> {};

TEST_P(EtcdConversation, SaysTheSame) {
    const auto file = std::filesystem::path("cases/raft/etcd") / (std::string(GetParam()) + ".txt");
    LOOM_NEEDS_SHARED(file);
    Conversation conversation;
    bool silent = false;
    std::size_t compared = 0;
    for (const Step& step : readScript(loom::test::sharedFolder() / file)) {
        if (step.words[0] == "log-level") silent = step.words[1] == "none";
        const std::vector<std::string> said = conversation.run(step);
        const bool shows = step.words[0].starts_with("raft-") || step.words[0] == "status";
        if ((silent && !shows) || step.expected == std::vector<std::string>{"ok"}) continue;
        EXPECT_EQ(said, comparable(step)) << file.string() << ":" << step.line;
        compared += said.size();
        if (HasFailure()) return;
    }
    EXPECT_GE(compared, 4U);
}

INSTANTIATE_TEST_SUITE_P(Raft, EtcdConversation,
                         testing::Values("single_node", "campaign", "prevote", "checkquorum", "probe_and_replicate",
                                         "replicate_pause", "campaign_learner_must_vote", "confchange_v1_add_single",
                                         "confchange_v1_remove_leader_stepdown", "confchange_v2_add_single_explicit"),
                         [](const testing::TestParamInfo<const char*>& each) { return std::string(each.param); });

}  // namespace
}  // namespace loom::raft::test
