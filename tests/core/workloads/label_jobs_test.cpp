// Items to label: drawn ones, real digits, a model's predictions and recorded sets.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "core/features/crowd/model/label_job.h"
#include "core/features/crowd/workload/guess_file.h"
#include "core/features/training/learning/digits.h"
#include "core/workloads/registry.h"

namespace loom {
namespace {

std::shared_ptr<const LabelJob> labelsOf(const std::string& text, std::uint64_t seed = 1) {
    return *buildJob(*parseSpec(text), {seed})->get<LabelJob>();
}

std::string whyNoLabels(const std::string& text) {
    const Result<SystemJob> job = buildJob(*parseSpec(text), {});
    return job ? "built" : job.error().text();
}

// Of the guesses whose confidence is in [low, high): how often they are right, and their mean confidence.
std::pair<double, double> accuracyAndConfidence(const LabelJob& job, double low = 0, double high = 1) {
    double count = 0, right = 0, confidence = 0;
    for (std::size_t item = 0; item < job.items.size(); ++item) {
        const ModelGuess& guess = job.models.front().guesses[item];
        if (guess.confidence < low || guess.confidence >= high) continue;
        count += 1;
        right += guess.label == job.items[item].truth ? 1 : 0;
        confidence += guess.confidence;
    }
    return {right / count, confidence / count};
}

TEST(Labelling, ClassesHaveTheirSharesAndAModelIsCalibrated) {
    const auto job = labelsOf("labelling[items=20000,shares=7 0 2 1,modelAccuracy=0.8]");
    ASSERT_EQ(job->classes.size(), 4U);
    EXPECT_NEAR(static_cast<double>(std::ranges::count(job->items, Label{0}, &LabelItem::truth)) / 20000, 0.7, 0.01);
    EXPECT_EQ(std::ranges::count(job->items, Label{1}, &LabelItem::truth), 0);
    EXPECT_NEAR(accuracyAndConfidence(*job).first, 0.8, 0.01);
    for (const double low : {0.25, 0.5, 0.75}) {
        const auto [accuracy, confidence] = accuracyAndConfidence(*job, low, low + 0.25);
        EXPECT_NEAR(accuracy, confidence, 0.03) << low;
    }
}

TEST(Labelling, SoManyModelsAreRightAndTheOthersNeverAgree) {
    const auto job = labelsOf("labelling[classes=3,models=3,modelsRight=1]");
    for (std::size_t item = 0; item < job->items.size(); ++item) {
        std::set<Label> said;
        for (const ModelLabels& model : job->models) said.insert(model.guesses[item].label);
        EXPECT_EQ(said, (std::set<Label>{0, 1, 2}));
    }
    EXPECT_EQ(accuracyAndConfidence(*labelsOf("labelling[classes=3,models=2,modelsRight=0]")).first, 0);
}

TEST(Labelling, MoreItemsAndModelsLeaveTheEarlierOnes) {
    const auto few = labelsOf("labelling[items=20,spread=1,models=1]"), many = labelsOf("labelling[items=30,spread=1,models=2]");
    for (std::size_t item = 0; item < 20; ++item) {
        EXPECT_EQ(few->items[item].truth, many->items[item].truth);
        EXPECT_EQ(few->items[item].difficulty, many->items[item].difficulty);
        EXPECT_EQ(few->models[0].guesses[item].confidence, many->models[0].guesses[item].confidence);
    }
}

TEST(Labelling, RefusalsNameTheParameter) {
    for (const auto& [text, word] : {std::pair("labelling[classes=3,shares=1 1]", "2 are given for 3"),
                                     {"labelling[shares=0 0]", "shares"},
                                     {"labelling[shares=1 x]", "'x'"},
                                     {"labelling[modelAccuracy=0.4]", "1 in 2"},
                                     {"labelling[modelsRight=2]", "only 1"},
                                     {"labelling[models=2,modelsRight=0]", "3 'classes'"},
                                     {"digits[items=1600,retrain=true]", "1697"}})
        EXPECT_NE(whyNoLabels(text).find(word), std::string::npos) << whyNoLabels(text);
}

TEST(Digits, TheNetworkReadsPicturesThatItHasNotSeen) {
    const auto job = labelsOf("digits[items=1000]");
    const std::span<const Digit> all = mixedDigits();
    ASSERT_EQ(all.size(), 1797U);
    std::set<DigitImage> different;
    for (const Digit& digit : all) different.insert(digit.image);
    EXPECT_EQ(different.size(), all.size());

    const DigitReader fresh(all.last(100));
    for (std::size_t item = 0; item < 1000; item += 10) {
        EXPECT_EQ(job->items[item].truth, all[item].label);
        EXPECT_EQ(job->models[0].guesses[item].confidence, std::min(fresh.read(all[item].image).confidence, kMaxConfidence));
    }
    EXPECT_GT(accuracyAndConfidence(*job, 0.9).first, 0.93);
    EXPECT_LT(accuracyAndConfidence(*job, 0, 0.7).first, 0.7);
    EXPECT_LT(accuracyAndConfidence(*labelsOf("digits[items=300,learned=20]")).first, accuracyAndConfidence(*job).first - 0.1);
}

TEST(Digits, BeyondTheLastOnePicturesComeAgainWithAWarning) {
    EXPECT_TRUE(buildJob(*parseSpec("digits[items=20]"), {})->warnings.empty());
    const Result<SystemJob> made = buildJob(*parseSpec("digits[items=1698]"), {});
    ASSERT_EQ(made->warnings.size(), 1U);
    const std::span<const std::uint8_t> ink = (*made->get<LabelJob>())->pictures.ink;
    EXPECT_TRUE(std::ranges::equal(ink.first(kDigitPixels), ink.last(kDigitPixels)));
}

TEST(Digits, RightLabelsImproveTheNetwork) {
    const auto job = labelsOf("digits[items=150,learned=20,retrain=true]");
    std::vector<Label> labels;
    for (const LabelItem& item : job->items) labels.push_back(item.truth);
    const Retraining retraining = job->retrain(labels);
    EXPECT_GT(retraining.after, retraining.before + 0.1);
}

TEST(GuessTable, IsReadAsSpreadsheetsSaveIt) {
    const char* text = "File;Label;Predicted label;Score\r\n\"x;1\";10;2;0,75\r\ny;2.0;2;1\r\nz;10;;\r\n";
    ASSERT_TRUE(isGuessTable(text));
    const Result<GuessTable> table = parseGuessTable(text);
    ASSERT_TRUE(table) << table.error().text();
    const std::vector<ModelGuess>& guesses = table->job.models.at(0).guesses;
    EXPECT_EQ(table->job.classes, (std::vector<std::string>{"2", "10"}));
    EXPECT_EQ(table->job.items[0].name, "x;1");
    EXPECT_EQ(table->job.items[0].truth, 1);
    EXPECT_EQ(guesses[0].confidence, 0.75);
    EXPECT_LT(guesses[1].confidence, 1);
    EXPECT_EQ(guesses[2].label, kNoLabel);
    for (const std::string& warning : inEnglish(table->warnings)) EXPECT_EQ(warning.find("drawn"), std::string::npos) << warning;
    EXPECT_FALSE(isGuessTable("worker,item,label,confidence\nann,a,cat,1\n"));
}

TEST(GuessTable, AMissingTruthIsDrawnFromTheConfidenceAndFaultsNameTheirLine) {
    std::string text = "label,confidence\n";
    for (int row = 0; row < 1000; ++row) text += "cat,70%\ndog,0.9\n";
    const Result<GuessTable> table = parseGuessTable(text);
    EXPECT_NEAR(accuracyAndConfidence(table->job).first, 0.8, 0.03);
    EXPECT_EQ(table->warnings.size(), 1U);
    EXPECT_EQ(parseGuessTable("item,label,confidence\na,x,0.5\nb,y,93\n").error().place, "3");
    EXPECT_EQ(parseGuessTable("item,label,confidence\na,x,0.5\na,y,0.5\n").error().place, "3");
}

TEST(GuessTable, PercentInTheTitleAndScoresOfOneClassBecomeConfidences) {
    const auto confidences = [](const char* text) {
        const Result<GuessTable> table = parseGuessTable(text);
        std::vector<long> percent;
        for (const ModelGuess& guess : table->job.models.at(0).guesses) percent.push_back(std::lround(100 * guess.confidence));
        return percent;
    };
    EXPECT_EQ(confidences("label,Confidence (%)\ncat,99\ndog,60%\n"), (std::vector<long>{99, 60}));
    EXPECT_EQ(confidences("y_true,y_pred,proba\n0,0,0.02\n1,1,0.97\n1,0,0.4\n0,0,\n"), (std::vector<long>{98, 97, 60, 0}));
    EXPECT_EQ(confidences("label,score\n0,0.3\n0,0.9\n1,0.8\n"), (std::vector<long>{30, 90, 80}));
}

TEST(RecordedJob, ItsModelWorkersBecomeModels) {
    LabelSet set{{"a", "b"}, {{"ann"}, {"net", true}, {"bob"}}, {"no", "yes"}, {{0, 0, 1}, {0, 1, 1}, {0, 2, 1}, {1, 0, 0}}};
    const LabelJob job = labelJobOf(std::make_shared<const LabelSet>(set));
    ASSERT_EQ(job.models.size(), 1U);
    EXPECT_EQ(job.models[0].guesses[0].label, 1);
    EXPECT_EQ(job.models[0].guesses[1].label, kNoLabel);
    EXPECT_EQ(job.items[1].truth, kNoLabel);
}

}  // namespace
}  // namespace loom
