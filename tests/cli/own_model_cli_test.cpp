// From a model and a folder of images to a plan.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "tests/support/run_command.h"
#include "tests/support/small_models.h"

namespace loom::test {
namespace {

using testing::HasSubstr;

class OwnModelCli : public testing::Test {
protected:
    void SetUp() override {
        for (const char* name : {"photos/red", "photos/green", "photos/.cache", "jobs"})
            std::filesystem::create_directories(folder_.path() / name);
        folder_.write("m.onnx", SmallModel().bytes());
        folder_.write("labels.txt", "red\ngreen\nblue\n");
        folder_.write("photos/red/=cherry.ppm", pixelOf(0));
        folder_.write("photos/red/sea.ppm", pixelOf(2));
        folder_.write("photos/green/leaf.ppm", pixelOf(1));
    }
    CommandResult run(const std::string& words) { return clusterloom(words, folder_.path()); }

    ScratchFolder folder_;
};

TEST_F(OwnModelCli, EachFileGetsItsLabelOrItsReason) {
    for (const char* name : {"green/._leaf.ppm", ".cache/old.ppm", "green/cut.jpg", "new.heic"})
        folder_.write(std::string("photos/") + name, "?");
    std::filesystem::create_directory_symlink("..", folder_.path() / "photos/green/again");
    const CommandResult text = run("real --model m.onnx --images photos");
    EXPECT_EQ(text.status, 0);
    EXPECT_THAT(text.output, testing::StartsWith("3 images, 66.67 % right, 1 wrong, 1 unreadable"));
    EXPECT_THAT(text.output, testing::ContainsRegex("red/sea.ppm +blue +[0-9.]+ % +red"));
    EXPECT_THAT(text.output, HasSubstr("2 other files are left out"));
    EXPECT_THAT(text.errors, testing::MatchesRegex("warning: green/cut.jpg: not a readable image[^\n]*\n"));
    const std::string csv = run("real --model m.onnx --images photos/red --csv").output;
    EXPECT_THAT(csv, HasSubstr("'=cherry.ppm,red,"));
    EXPECT_THAT(run("real --model m.onnx --images photos --csv").output, HasSubstr("green/cut.jpg,,,,not a readable image"));
    EXPECT_THAT(run("real --model m.onnx --images photos/green/cut.jpg").errors, HasSubstr("error: photos/green/cut.jpg"));
    EXPECT_THAT(run("real --images photos").errors, HasSubstr("--model"));
}

// One core needs the measured time of an image for each of them, without the wait for the disk.
TEST_F(OwnModelCli, ThePlanUsesTheMeasuredTimesAndNamesTheirSource) {
    const auto times =
        nlohmann::json::parse(run("real --model m.onnx --images photos --workers 1 --keep-as jobs/job.json --json").output)
            .at("imageTimes");
    const auto seconds = [&](const char* step) { return times.at(step).get<double>(); };
    const double each = seconds("read") - seconds("diskWait") + seconds("decode") + seconds("inference");
    const auto million = nlohmann::json::parse(run("run jobs/job.json --set workload.images=1000000 --json").output);
    EXPECT_NEAR(million.at("makespan").get<double>(), 1e6 * each, 1e3 * each);
    const std::string plan = "plan jobs/job.json --deadline 1d --no-assumptions";
    EXPECT_THAT(run(plan).output, HasSubstr("The times are those of m.onnx on 3 images, measured on "));
    EXPECT_THAT(run(plan).output, testing::Not(HasSubstr("plays no part")));
    EXPECT_THAT(run(plan + " --set 'real.kernel=inference[model=other.onnx]'").output, HasSubstr("other.onnx plays no part"));
    EXPECT_THAT(run(plan + " --set measured=null").output, HasSubstr("m.onnx plays no part"));
    EXPECT_THAT(run(plan + " --set workload.work=1Gflop").output, HasSubstr("m.onnx plays no part"));
    EXPECT_THAT(run("real jobs/job.json --answers").output, HasSubstr("green/leaf.ppm"));
    EXPECT_THAT(run("real --model m.onnx --images photos --keep-as labels.txt").errors, HasSubstr("would be lost"));
    folder_.write("m.onnx", SmallModel{.output = "logits2"}.bytes());
    EXPECT_THAT(run(plan).output, HasSubstr("m.onnx has changed since it was measured"));
}

TEST_F(OwnModelCli, WithoutOnnxRuntimeOpenCvRunsWhatItCan) {
    ASSERT_EQ(setenv("CLUSTERLOOM_ONNXRUNTIME", "off", 1), 0);
    const CommandResult plain = run("real --model m.onnx --images photos"),
                        resnet = run("real image-recognition[images=1,partitions=1] --model resnet18");
    folder_.write("m.onnx", SmallModel{.operators = {"GlobalAveragePool", "Flatten", "Add"}, .weightFile = "w.data"}.bytes());
    folder_.write("w.data", std::string(12, '\0'));
    const CommandResult split = run("real --model m.onnx --images photos");
    unsetenv("CLUSTERLOOM_ONNXRUNTIME");
    EXPECT_THAT(plain.output, testing::AllOf(HasSubstr("OpenCV runs m.onnx"), HasSubstr("66.67 % right")));
    EXPECT_EQ(resnet.status, 0) << resnet.errors;
    EXPECT_THAT(split.errors, HasSubstr("m.onnx: this model needs ONNX Runtime, which app/start.sh installs"));
}

}  // namespace
}  // namespace loom::test
