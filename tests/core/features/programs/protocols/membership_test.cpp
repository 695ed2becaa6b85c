// memberlist's timing against its own vectors (GO-16, GO-17), and the parts a member of swim is made of.
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "core/features/programs/protocols/membership/news_queue.h"
#include "core/features/programs/protocols/membership/probe_order.h"
#include "core/model/laws/protocols.h"
#include "tests/support/shared_data.h"

namespace loom::membership {
namespace membership_test {

using Json = nlohmann::json;

// The vectors of memberlist's own tests are not in the repository.
constexpr const char* kMemberlistCases = "reference/programs/08-gossip.json";

Json referenceCase(const std::filesystem::path& path, const std::string& id) {
    std::ifstream file(path);
    const Json cases = Json::parse(file)["cases"];
    for (const Json& each : cases)
        if (each["id"] == id) return each;
    throw std::invalid_argument("no case is called " + id);
}

TEST(Membership, SuspicionsLastAsLongAsInMemberlist) {
    LOOM_NEEDS_SHARED(kMemberlistCases);
    const Json all = referenceCase(test::sharedFolder() / kMemberlistCases, "GO-16");
    const Json &sizes = all["setup"]["n"], &expected = all["expected"][0];
    ASSERT_EQ(sizes.size(), 6U);
    const int multiplier = all["setup"]["multiplier"];
    for (std::size_t i = 0; i < sizes.size(); ++i)
        EXPECT_NEAR(laws::suspicionTimer(sizes[i], multiplier, all["setup"]["probe_interval_s"]).least / 3, expected["value"][i],
                    expected["tolerance"]["abs"].get<double>())
            << sizes[i];
}

TEST(Membership, AccusersShortenASuspicionAsInMemberlist) {
    LOOM_NEEDS_SHARED(kMemberlistCases);
    const Json all = referenceCase(test::sharedFolder() / kMemberlistCases, "GO-17");
    const Json &setup = all["setup"], &expected = all["expected"][0];
    const laws::SuspicionTimer timer{setup["min_s"], setup["max_s"], setup["k"]};
    ASSERT_EQ(setup["confirmations"].size(), 6U);
    for (std::size_t i = 0; i < setup["confirmations"].size(); ++i)
        EXPECT_NEAR(timer.after(setup["confirmations"][i]) - setup["elapsed_s"][i].get<double>(), expected["value"][i],
                    expected["tolerance"]["abs"].get<double>())
            << i;
}

TEST(Membership, ChanceOfAFailedProbeIsThePublishedOne) {
    const Json all = referenceCase(test::referencePath("programs/gossip.json"), "GO-19");
    const Json &losses = all["setup"]["message_loss"], &helpers = all["setup"]["indirect_probes_k"];
    ASSERT_EQ(losses.size() * helpers.size(), 6U);
    for (std::size_t k = 0; k < helpers.size(); ++k)
        for (std::size_t i = 0; i < losses.size(); ++i) {
            const double expected = all["expected"][k]["value"][i];
            // One value stands there with seven digits.
            EXPECT_NEAR(laws::swimFailedProbes(losses[i], helpers[k]), expected, 1e-9 * expected + 5e-13);
        }
}

TEST(Membership, EveryMemberIsProbedOnceARound) {
    RandomStream rng(1, Purpose::test, 0);
    ProbeOrder order(50);
    std::set<std::vector<std::uint32_t>> rounds;
    for (int round = 0; round < 20; ++round) {
        std::vector<std::uint32_t> drawn;
        do drawn.push_back(order.next(rng));
        while (!order.complete());
        EXPECT_EQ(std::set<std::uint32_t>(drawn.begin(), drawn.end()).size(), 50U);
        EXPECT_EQ(drawn.size(), 50U);
        rounds.insert(drawn);
    }
    EXPECT_EQ(rounds.size(), 20U) << "two rounds in the same order";
}

std::vector<std::uint32_t> membersIn(const std::vector<std::uint64_t>& words) {
    std::vector<std::uint32_t> members;
    for (std::size_t i = 0; i + 1 < words.size(); i += 2) members.push_back(News::read(words[i], words[i + 1], 100)->member);
    return members;
}

TEST(Membership, NewsIsToldLimitedTimesFreshestFirst) {
    NewsQueue queue;
    for (std::uint32_t member = 0; member < 4; ++member) queue.add({Verdict::suspect, member, 0, 9});
    const auto take = [&](std::size_t most) {
        std::vector<std::uint64_t> words;
        const std::size_t taken = queue.take(most, 2, words);
        EXPECT_EQ(taken * 2, words.size());
        return membersIn(words);
    };
    EXPECT_EQ(take(3), (std::vector<std::uint32_t>{3, 2, 1}));
    EXPECT_EQ(take(3), (std::vector<std::uint32_t>{0, 3, 2})) << "what was never told goes first";
    queue.add({Verdict::alive, 1, 1, 1});
    EXPECT_EQ(take(9), (std::vector<std::uint32_t>{1, 0})) << "newer news of a member replaces what is told of it";
    EXPECT_EQ(take(9), (std::vector<std::uint32_t>{1}));
    EXPECT_TRUE(queue.empty());
    EXPECT_TRUE(take(9).empty());
}

TEST(Membership, NewsFromOutsideIsChecked) {
    std::vector<std::uint64_t> words;
    News{Verdict::dead, 7, 3, 5}.appendTo(words);
    const std::optional<News> news = News::read(words[0], words[1], 8);
    ASSERT_TRUE(news);
    EXPECT_EQ(news->verdict, Verdict::dead);
    EXPECT_EQ(news->member, 7U);
    EXPECT_EQ(news->incarnation, 3U);
    EXPECT_EQ(news->from, 5U);
    EXPECT_FALSE(News::read(words[0], words[1], 7)) << "no such member";
    EXPECT_FALSE(News::read(words[0] + (std::uint64_t{1} << 32), words[1], 8)) << "no such verdict";
}

}  // namespace membership_test
}  // namespace loom::membership
