#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "core/extension/rows.h"

namespace loom {
namespace {

std::string nameOfListedLetter(char letter) { return {letter}; }

std::string listedLetters(const Listing<char>& listing, bool complete = true) {
    const std::vector<char> letters = listing.ordered(nameOfListedLetter, complete);
    return {letters.begin(), letters.end()};
}

TEST(Listing, ItemsFollowTheOneTheyNameInTheOrderOfAdding) {
    Listing<char> listing({'A', 'B'});
    listing.add(kAtEnd, {'z'});
    listing.add("A", {'p', 'q'});
    listing.add(kAtFront, {'f', 'g'});
    listing.add("A", {'r'});
    EXPECT_EQ(listedLetters(listing), "fgApqrBz");
    EXPECT_EQ(listedLetters(Listing<char>()), "");
}

TEST(Listing, AnItemStandsAtTheEndUntilTheOneItNamesIsAdded) {
    Listing<char> listing({'A', 'B'});
    listing.add("p", {'q'});
    EXPECT_EQ(listedLetters(listing, false), "ABq");
    listing.add("A", {'p', 'r'});
    EXPECT_EQ(listedLetters(listing), "ApqrB");
}

TEST(Listing, AMissingNameBreaksAnAssertionWhereAllFeaturesAreLinked) {
    Listing<char> listing({'A', 'B'});
    listing.add("p", {'q'});
    EXPECT_DEBUG_DEATH(static_cast<void>(listing.ordered(nameOfListedLetter)), "follows a name that its list lacks");
}

TEST(Listing, TheLastOfEqualNamesCounts) {
    Listing<char> listing({'A', 'B', 'A', 'C'});
    listing.add("A", {'p'});
    EXPECT_EQ(listedLetters(listing), "ABApC");
}

TEST(Listing, CollectingSkipsRowsWithoutTheHook) {
    struct Row {
        void (*add)(Listing<char>&) = nullptr;
    };
    const std::vector<Row> rows{{}, {[](Listing<char>& listing) { listing.add("A", {'p'}); }}};
    EXPECT_EQ(collectItems(std::span(rows), &Row::add, {'A', 'B'}, nameOfListedLetter), (std::vector{'A', 'p', 'B'}));
}

}  // namespace
}  // namespace loom
