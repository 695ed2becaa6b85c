// The answer model against its definition, hours against a calendar, and people drawn or read from a table.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <map>
#include <numbers>

#include "core/features/crowd/model/crowd_platform.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/features/crowd/model/person_answer.h"
#include "core/features/crowd/workload/people_file.h"
#include "core/import/importer.h"
#include "core/scenario/own_system.h"
#include "tests/support/paths.h"

namespace loom {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

Person personOf(const std::string& text, const std::string& name = "p") { return *makePerson(name, *parseSpec(text)); }
Time atHour(double hours) { return Time::fromSeconds(hours * 3600); }

std::vector<Person> drawnCrowd(const std::string& text, std::uint64_t seed = 1) {
    const Platform platform = *buildPlatform(*parseSpec(text), seed);
    std::vector<Person> people;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        if (const NodeInfo& node = platform.node(NodeId(n)); node.person) people.push_back(*makePerson(node.name, *node.person));
    return people;
}

// Four standard errors of a share.
double marginOfShare(double share, double draws) { return 4 * std::sqrt(share * (1 - share) / draws); }

TEST(PersonAnswer, FollowsTheLogisticCurve) {
    const Person person = personOf("normal[accuracy=0.625]");  // halfway from 1/4 to 1: skill 0
    for (const double difficulty : {-2.0, 0.0, 1.0, 60.0})
        EXPECT_NEAR(chanceOfRight(person, {.classes = 4, .difficulty = difficulty}), 0.25 + 0.75 / (1 + std::exp(difficulty)),
                    1e-7);
    EXPECT_EQ(accuracyOf(personOf("normal[accuracy=0.45]"), 2), 0.45);
    EXPECT_DOUBLE_EQ(accuracyOf(personOf("spammer"), 10), 0.1);
    EXPECT_LT(accuracyOf(personOf("adversary"), 100), 0.01);
    EXPECT_NEAR(chanceOfRight(personOf("adversary"), {.difficulty = 30}), 0.5, 1e-9);
    EXPECT_DOUBLE_EQ(accuracyOf(personOf("normal[sensitivity=0.9,specificity=0.6]"), 2), 0.75);
    EXPECT_FALSE(isOneCoin(personOf("normal[sensitivity=0.9]")));
}

TEST(PersonAnswer, HasTheStatedConfusionTimesAndAbandoning) {
    constexpr std::uint32_t kItems = 20'000;
    const Person person = personOf("normal[accuracy=0.7,bias=0.2,favourite=2]"), other = personOf("normal[accuracy=0.7]", "q");
    std::map<Label, double> said;
    double time = 0, abandoned = 0, bothRight = 0;
    for (std::uint32_t item = 0; item < kItems; ++item) {
        const AskedItem asked{.number = item, .classes = 4, .truth = 1};
        const PersonReply reply = replyOf(person, asked, 1);
        said[reply.label] += 1.0 / kItems;
        time += reply.seconds / kItems;
        abandoned += reply.abandoned ? 1.0 / kItems : 0;
        bothRight += reply.label == 1 && replyOf(other, asked, 1).label == 1 ? 1.0 / kItems : 0;
    }
    for (const auto& [label, share] : std::map<Label, double>{{0, 0.08}, {1, 0.56}, {2, 0.28}, {3, 0.08}})
        EXPECT_NEAR(said[label], share, marginOfShare(share, kItems)) << label;
    EXPECT_NEAR(bothRight, 0.56 * 0.7, marginOfShare(0.4, kItems));
    EXPECT_NEAR(abandoned, 0.03, marginOfShare(0.03, kItems));
    EXPECT_NEAR(meanAnswerTime(person), 30 * std::exp(0.32), 1e-4);
    EXPECT_NEAR(time, 30 * std::exp(0.32), 4 * 39.1 / std::sqrt(kItems));  // 39.1 s is the deviation of that lognormal
}

TEST(PersonAnswer, LearnsTiresAndRecovers) {
    const Person person = personOf("normal[sigma=0,time=60]");
    Practice practice;
    double sum = 0;
    for (int minute = 0; minute < 100; ++minute) {
        const double seconds = replyOf(person, {}, 1, practice).seconds;
        EXPECT_NEAR(seconds, 60 * std::pow(minute + 1, -0.15), 1e-4);
        sum += seconds;
        practice.note(person, Time::fromSeconds(60.0 * minute), Time::fromSeconds(60.0 * (minute + 1)));
    }
    EXPECT_NEAR(meanAnswerTime(person, 100), sum / 100, 1e-3);
    EXPECT_DOUBLE_EQ(practice.tiredness(person, Time::fromSeconds(6000)), 0.02);  // 40 answers after the first hour
    EXPECT_EQ(practice.tiredness(person, atHour(2)), 0);
    EXPECT_EQ(chanceOfRight(person, {}, 0.9), 0.5);
}

TEST(PersonHours, FollowTheCalendar) {
    const auto staysOf = [](const std::string& traits, const char* begins) {
        const Person person = personOf("normal[" + traits + "]");
        Attendance attendance(person.hours, person.key, 1, *parseWallTime(begins));
        const PersonStay first = attendance.stayAt({}), second = attendance.stayAt(first.to);
        return std::vector{first.from, first.to, second.from, second.to};
    };
    EXPECT_THAT(staysOf("hours=9:00-17:00,days=Mon-Fri", "Fri 16:00"), ElementsAre(atHour(0), atHour(1), atHour(65), atHour(73)));
    EXPECT_THAT(staysOf("hours=22-6,days=Sun", "Mon 2:00"), ElementsAre(atHour(0), atHour(4), atHour(164), atHour(172)));
    EXPECT_THAT(staysOf("days=Sat-Mon", "2026-03-04"), ElementsAre(atHour(72), atHour(144), atHour(240), atHour(312)));
    EXPECT_THAT(staysOf("hours=8-12;13-17", "12:00"), ElementsAre(atHour(1), atHour(5), atHour(20), atHour(24)));
    EXPECT_THAT(staysOf("hours=6-18;18-6", "7:00"), ElementsAre(atHour(0), Time::never(), Time::never(), Time::never()));
    EXPECT_DOUBLE_EQ(personOf("normal[hours=9-17,days=Mon-Fri]").hours.share(), 40.0 / 168);
    for (const char* wrong : {"normal[hours=9]", "normal[hours=9-25]", "normal[days=Mo]", "normal[peak=noon]", "robot"})
        EXPECT_FALSE(makePerson("p", *parseSpec(wrong)).ok()) << wrong;
}

TEST(PersonHours, VisitsArriveAtTheStatedRateAndFollowTheDay) {
    constexpr double kDays = 2000;
    const Person person = personOf("normal[visits=4,stay=1s,staySigma=0,swing=0.5,peak=12:00]");
    Attendance attendance(person.hours, person.key, 1, {}), late(person.hours, person.key, 1, {});
    double visits = 0, byDay = 0;
    PersonStay stay = attendance.stayAt({});
    for (; stay.to <= atHour(24 * kDays); stay = attendance.stayAt(stay.to), ++visits)
        byDay += std::fabs(std::fmod(stay.from.seconds() / 3600, 24) - 12) < 6 ? 1 : 0;
    EXPECT_NEAR(visits, 4 * kDays, 4 * std::sqrt(4 * kDays));
    EXPECT_NEAR(byDay / visits, 0.5 + 0.5 / std::numbers::pi, marginOfShare(0.66, visits));
    EXPECT_EQ(late.stayAt(atHour(24 * kDays)), stay);
}

TEST(CrowdPlatform, WithAnAccuracyEverybodyIsAlike) {
    for (const Person& person : drawnCrowd("crowd[people=11,accuracy=0.45]")) {
        EXPECT_EQ(accuracyOf(person, 2), 0.45);
        EXPECT_EQ(person.learning + person.tiring + person.abandon, 0);
        EXPECT_EQ(person.time, 30);
    }
    const std::vector<Person> paid = drawnCrowd("crowd[people=2,accuracy=0.7,experts=0.5,pay=0.1,abandon=0.2]");
    EXPECT_EQ(paid[1].accuracy, 0.95);
    EXPECT_EQ(paid[1].pay, 0.5);
    EXPECT_EQ(paid[0].abandon, 0.2);
}

TEST(CrowdPlatform, MeetsItsSharesAndKeepsPeopleWhenItGrows) {
    const auto platformOf = [](const char* text) { return *buildPlatform(*parseSpec(text), 7); };
    EXPECT_EQ(peopleByKind(platformOf("crowd[people=100]")), "60 normal, 10 expert, 20 sloppy, 9 spammer, 1 adversary");
    EXPECT_EQ(peopleByKind(platformOf("crowd[people=10,accuracy=0.7,spammers=30%,you=true]")), "7 normal, 3 spammer, 1 you");
    const Platform few = platformOf("crowd[people=9,spread=1,shifts=2]"), many = platformOf("crowd[people=30,spread=1,shifts=2]");
    for (std::size_t n = 0; n < few.nodeCount(); ++n) EXPECT_EQ(few.node(NodeId(n)).person, many.node(NodeId(n)).person);
    EXPECT_THAT(buildPlatform(*parseSpec("crowd[experts=0.6,spammers=0.6]"), 1).error().cause, HasSubstr("more than 1"));
}

TEST(CrowdPlatform, SpreadsTheLogOddsOfAccuracy) {
    double squares = 0;
    for (const Person& person : drawnCrowd("crowd[people=400,accuracy=0.5,spread=1.5]"))
        squares += std::pow(std::log(*person.accuracy / (1 - *person.accuracy)), 2) / 400;
    EXPECT_NEAR(std::sqrt(squares), 1.5, 4 * 1.5 / std::sqrt(800));
}

TEST(CrowdScenario, SharesItsJobButNotItsPlanWhenAnswersOrClockChange) {
    const ScenarioFile file = *parseScenario(R"({"clusterloom": 1, "workload": "labelling[items=5]"})", "");
    const ScenarioPtr first = *resolveScenario(file);
    EXPECT_EQ((*resolveScenario(file, *first))->system, first->system);
    ScenarioFile answered = file, later = file;
    answered.of<YourAnswers>().push_back({"i1", "", 2});
    later.begins = *parseWallTime("Fri 9:00");
    for (const ScenarioFile& changed : {answered, later}) {
        const Result<ScenarioPtr> second = resolveScenario(changed, *first);
        ASSERT_TRUE(second.ok()) << second.error().text();
        EXPECT_EQ((*second)->job, first->job);
        EXPECT_NE((*second)->system, first->system);
    }
}

TEST(CrowdScenario, ThePlatformFollowsTheWorkload) {
    ScenarioFile tasks, labels;
    labels.platform = tasks.platform = *parseSpec("star[nodes=9]");
    labels.workload = Spec{"labelling", {}};
    followWorkload(labels, tasks);
    EXPECT_EQ(std::get<Spec>(labels.platform).name, "crowd");
    ScenarioFile back = labels;
    back.workload = tasks.workload;
    followWorkload(back, labels);
    EXPECT_EQ(back.platform, ScenarioFile{}.platform);
    EXPECT_FALSE(back.system);
}

TEST(PeopleTable, IsReadHoweverItWasSaved) {
    const std::vector<NamedPerson> people{{"Jörg, jr.", *parseSpec("expert[accuracy=0.915,time=90,pay=0.3,hours=8-12;13-17]")},
                                          {"Bo", {"normal", {}}}};
    for (const std::string& text :
         {formatPeople(people), std::string("Our team\r\n\r\nPerson;Type;Accuracy (%);Time (min);Pay;Hours\r\n"
                                            "J\xF6rg, jr.;Expert;91,5;1,5;$0,30;8-12,13-17\r\nBo;;n/a;;;\r\nTotal;;;;0,3\r\n")}) {
        EXPECT_TRUE(isPeopleFile(text));
        const Result<PeopleFile> read = parsePeopleFile(text);
        ASSERT_TRUE(read.ok()) << read.error().text();
        EXPECT_EQ(read->people, people);
    }
    EXPECT_FALSE(isPeopleFile("name,duration,depends on\na,3,\nb,4,a\n"));
    EXPECT_FALSE(isPeopleFile("worker,item,label,time\nw,i,1,3\n"));
}

TEST(PeopleTable, LeavesTasksAndMachinesAlone) {
    for (const char* text : {"name,duration,accuracy\na,3,0.9\n", "name,type,duration\na,normal,3\n",
                             "name,time,pay,after\na,3,1,\n", "name,cores,price\nn1,4,0.2\n"})
        EXPECT_FALSE(mayBePeopleFile(text)) << text;
    for (const char* text : {"name,time\na,3\n", "name,type,time,price\na,normal,3,1\n"})
        EXPECT_TRUE(mayBePeopleFile(text) && !isPeopleFile(text)) << text;
    for (const char* text : {"name,hours\nAnn,9-17\n", "name,kind,time\nAnn,,3\nBo,Expert,4\n"})
        EXPECT_TRUE(isPeopleFile(text)) << text;
}

// The sheets are 'item,budget,actual', which reads like truths, 'name,accuracy', and notes or tasks.
TEST(PeopleTable, InAWorkbookComesAfterTasksAndBeforeTruths) {
    EXPECT_EQ(parsePeopleFile(*readContent(test::sourcePath("tests/core/features/crowd/model/team.xlsx")))->people.size(), 2u);
    EXPECT_TRUE(importWorkload(test::sourcePath("tests/core/features/crowd/model/team-and-tasks.xlsx")).ok());
}

TEST(PeopleTable, NamesWhatIsWrong) {
    const auto errorOf = [](const char* text) { return parsePeopleFile(text).error().text(); };
    EXPECT_THAT(errorOf("name,accuracy\nAnn,0.9\nAnn,0.8\n"), HasSubstr("3: 'Ann' is also in line 2"));
    EXPECT_THAT(errorOf("name,accuracy\nAnn,90\n"), HasSubstr("must be in 0..1"));
    EXPECT_THAT(errorOf("name,kind\nAnn,exprt\n"), HasSubstr("did you mean 'expert'"));
    EXPECT_THAT(errorOf("name,accuracy\n"), HasSubstr("nobody"));
    EXPECT_THAT(parsePeopleFile("name,pay,acuracy\nAnn,1,0.9\n")->warnings, ElementsAre(HasSubstr("did you mean 'accuracy'")));
}

}  // namespace
}  // namespace loom
