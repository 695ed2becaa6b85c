// A user's model with the files around it, on a folder of images.
#include <gmock/gmock.h>

#include <array>
#include <cmath>
#include <filesystem>
#include <utility>

#include "core/scenario/workload/measured_model.h"
#include "sim/real/image_job.h"
#include "sim/real/kernels/engines.h"
#include "sim/real/kernels/image_feed.h"
#include "sim/real/kernels/image_file.h"
#include "sim/real/kernels/model_files.h"
#include "tests/sim/real/real_support.h"
#include "tests/support/paths.h"
#include "tests/support/run_command.h"
#include "tests/support/small_models.h"

namespace loom {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class OwnModel : public testing::Test {
protected:
    void SetUp() override {
        std::filesystem::create_directories(folder_.path() / "images");
        folder_.write("images/leaf.ppm", test::pixelOf(1));
    }
    Result<std::unique_ptr<Kernel>> kernelFor(const test::SmallModel& model, const std::string& arguments = {}) {
        folder_.write("m.onnx", model.bytes());
        return test::kernelFrom("inference[model=m.onnx" + arguments + "]", {graph_, "images", folder_.path().string()});
    }
    ItemAnswer answerOf(const test::SmallModel& model, const std::string& arguments = {}) {
        const auto kernel = kernelFor(model, arguments);
        EXPECT_TRUE(kernel.ok()) << kernel.error().text();
        if (!kernel) return {};
        notes_ = joinSentences((*kernel)->notes()).english();
        return test::runSerially(**kernel, *graph_).at(0);
    }
    std::string errorOf(const test::SmallModel& model, const std::string& arguments = {}) {
        const auto kernel = kernelFor(model, arguments);
        return kernel ? "none" : kernel.error().text();
    }
    // Of a network whose sides are open.
    std::string stepsOf(const std::string& config) {
        folder_.write("preprocessor_config.json", config);
        answerOf({.input = {0, 3, 0, 0}});
        return notes_;
    }

    test::ScratchFolder folder_;
    std::shared_ptr<const TaskGraph> graph_ = test::inferenceGraph(1, 1);
    std::string notes_;
};

// The logits of a green pixel are 0, 2 and 0.
TEST_F(OwnModel, GetsSoftmaxOnce) {
    const std::string plain = ",mean=0,deviation=0.5";
    const double expected = std::exp(2) / (std::exp(2) + 2);
    EXPECT_NEAR(answerOf({}, plain).score, expected, 1e-5);
    EXPECT_NEAR(answerOf({.operators = {"GlobalAveragePool", "Flatten", "Softmax"}}, plain).score, expected, 1e-5);
    EXPECT_NEAR(answerOf({.operators = {"GlobalAveragePool", "Sigmoid", "Flatten"}}, plain).score, 1 / (1 + std::exp(-2)), 1e-5);
}

TEST_F(OwnModel, ThatIsNoClassifierGetsNoLabel) {
    EXPECT_EQ(answerOf({.operators = {"Relu"}}).label, -1);
    EXPECT_THAT(notes_, HasSubstr("no classifier"));
    EXPECT_EQ(answerOf({.output = "image_embeds"}).label, -1);
    EXPECT_EQ(answerOf({.operators = {"Flatten"}}).label, -1) << "192 numbers";
    folder_.write("names.txt", "red\ngreen\nblue\n");
    EXPECT_EQ(answerOf({.output = "image_embeds"}, ",labels=names.txt").label, 1);
}

TEST_F(OwnModel, IsMarkedIfOnlyItsShapeSaysThatItClassifies) {
    EXPECT_EQ(answerOf({.output = "yaw_pitch_roll"}).label, -1);
    EXPECT_EQ(answerOf({.output = "y"}).label, 1);
    EXPECT_THAT(notes_, HasSubstr("Assumed: the numbers of the output 'y' are scores of classes."));
    answerOf({.output = "logits"});
    EXPECT_THAT(notes_, testing::Not(HasSubstr("Assumed: the numbers")));
}

TEST_F(OwnModel, FollowsItsProblemType) {
    folder_.write("config.json", R"({"problem_type": "multi_label_classification"})");
    EXPECT_NEAR(answerOf({}, ",mean=0,deviation=0.5").score, 1 / (1 + std::exp(-2)), 1e-5);
    EXPECT_THAT(notes_, HasSubstr("whose scores get a sigmoid"));
    folder_.write("config.json", R"({"problem_type": "regression", "id2label": {"0": "a", "1": "b", "2": "c"}})");
    EXPECT_EQ(answerOf({.output = "logits"}).label, -1);
}

TEST_F(OwnModel, HasTheLabelsOfItsMetadata) {
    const test::SmallModel model{.metadata = {{"names", R"({1: "lady's 2", 0: 'a: \'b\'', 2: 'c'})"}, {"task", "classify"}}};
    EXPECT_THAT((*kernelFor(model))->labelNames(), ElementsAre("a: 'b'", "lady's 2", "c"));
    EXPECT_THAT((*kernelFor(model, ",labels=none"))->labelNames(), ElementsAre());
    answerOf(model);
    EXPECT_THAT(notes_, HasSubstr("mean 0 0 0, deviation 1 1 1"));
    EXPECT_THAT(labelsOfMetadata("['a', 'b']"), ElementsAre("a", "b"));
    EXPECT_THAT(labelsOfMetadata("{0: 'a"), ElementsAre());
}

TEST_F(OwnModel, NamesTheSettingsThatAreNotFollowed) {
    EXPECT_THAT(stepsOf(R"({"size": 32, "keep_aspect_ratio": true, "size_divisor": 8, "crop_pct": 0.9, "do_pad": false})"),
                HasSubstr("not followed exactly: keep_aspect_ratio, size_divisor, crop_pct."));
    EXPECT_THAT(stepsOf(R"({"size": {"shortest_edge": 32}})"), HasSubstr("not followed exactly: size."));
    EXPECT_THAT(stepsOf(R"({"do_resize": false})"), HasSubstr("not followed exactly: do_resize."));
    EXPECT_THAT(stepsOf(R"({"data_config": {"crop_mode": "squash"}})"), HasSubstr("not followed exactly: crop_mode."));
}

TEST_F(OwnModel, IsNotPlannedWithTheWaitForTheDisk) {
    const ScenarioFile job = imageJob({.kernel = {"inference", {}}, .images = (folder_.path() / "images").string()}).value();
    const ScenarioPtr scenario = resolveScenario(job).value();
    const ImageTimes cached{.read = 0.001, .decode = 0.004, .infer = 0.01, .decoded = 1, .inferred = 1};
    ImageTimes cold = cached;
    cold.read += cold.waited = 0.02;
    const ScenarioFile planned = withMeasuredTimes(*scenario, cold, 1);
    EXPECT_EQ(*std::get<Spec>(planned.workload).find("load-work"), "5 Mflop");
    EXPECT_THAT(planned.of<MeasuredModel>().computer, HasSubstr("without the 20 ms"));
    EXPECT_THAT(imageTimesSentence(cold).english(), HasSubstr("20 ms is waiting for the disk"));
    EXPECT_THAT(imageTimesSentence(cached).english(), testing::Not(HasSubstr("waiting")));
}

TEST(InferenceKernel, ReadsMostImagesWhileItClassifies) {
    ScenarioFile file;
    file.platform = Spec{"star", {}};
    file.workload = Spec{"image-recognition", {{"images", "200"}, {"partitions", "1"}}};
    const auto feed = std::make_shared<ImageFeed>();
    const auto kernel = test::kernelFrom("inference", {resolveScenario(file).value()->graph, "", "", 1, 1, feed}).value();
    const auto worker = kernel->makeWorker();
    const std::atomic<bool> cancelled{false};
    feed->startClock();
    EXPECT_EQ(worker->run(TaskId(0), cancelled).times.decoded, 16U);
    EXPECT_EQ(worker->run(TaskId(1), cancelled).times.decoded, 184U);
    // All 200 images lie in the first window, which is a tenth of the time.
    EXPECT_DOUBLE_EQ(feed->throughput(10'000).value.at(1), 0.2);
}

TEST_F(OwnModel, GetsItsImageAsStated) {
    folder_.write("images/leaf.ppm", test::pixelOf(0));
    EXPECT_EQ(answerOf({}).label, 0);
    EXPECT_THAT(notes_, HasSubstr("Assumed: size, channels, scale, mean, deviation."));
    EXPECT_EQ(answerOf({}, ",channels=bgr").label, 2);
    EXPECT_EQ(answerOf({}, ",scale=1,mean=[256,-1,0],deviation=1").label, 1);
    EXPECT_THAT(errorOf({}, ",mean=0.5 0.5"), HasSubstr("mean must be one number, or one for each channel, not '0.5 0.5'"));
    EXPECT_THAT(errorOf({}, ",deviation=0"), HasSubstr("deviation must be"));
    EXPECT_THAT(errorOf({}, ",crop=9"), HasSubstr("crop is 9 x 9, but the network takes 8 x 8"));
    EXPECT_THAT(errorOf({}, ",size=7"), HasSubstr("less than the network's input"));
    EXPECT_THAT(errorOf({.input = {4, 3, 8, 8}}), HasSubstr("batches of a fixed size"));
}

// Flatten keeps the order of the input, so the first of the largest values is green's place in it.
TEST_F(OwnModel, MayHaveItsChannelsLast) {
    if (onnxRuntimeVersion().empty()) GTEST_SKIP() << "it needs ONNX Runtime";
    EXPECT_EQ(answerOf({.operators = {"Flatten"}, .input = {1, 2, 2, 3}}).label, 1);
    EXPECT_EQ(answerOf({.operators = {"Flatten"}, .input = {1, 3, 2, 2}}).label, 4);
}

// The sizes are those that the processors of transformers 4.57 compute.
TEST_F(OwnModel, FollowsAPreprocessorConfig) {
    EXPECT_THAT(
        stepsOf(R"({"size": 32, "image_mean": [0.5, 0.5, 0.5], "image_std": 0.25, "do_normalize": true})"),
        HasSubstr("size 32x32 (bilinear), crop 32x32, channels rgb, scale 1/255, mean 0.5 0.5 0.5, deviation 0.25 0.25 0.25."));
    EXPECT_THAT(notes_, testing::Not(HasSubstr("Assumed")));
    EXPECT_THAT(stepsOf(R"({"image_processor_type": "ConvNextImageProcessor", "size": {"shortest_edge": 224}, "crop_pct": 0.875,
                            "resample": 3})"),
                HasSubstr("size 256 (bicubic), crop 224x224"));
    EXPECT_THAT(
        stepsOf(R"({"feature_extractor_type": "DeiTFeatureExtractor", "size": 40, "do_center_crop": true, "crop_size": 32})"),
        HasSubstr("size 40x40 (bilinear), crop 32x32"));
    EXPECT_THAT(stepsOf(R"({"size": 40, "do_center_crop": true, "crop_size": {"height": 16, "width": 32}, "do_normalize": false,
                            "do_flip_channel_order": true, "do_pad": true})"),
                HasSubstr("size 40 (bilinear), crop 32x16, channels bgr, scale 1/255, mean 0 0 0, deviation 1 1 1."));
    EXPECT_THAT(notes_, HasSubstr("not followed exactly: do_pad."));
    answerOf({.input = {0, 3, 0, 0}}, ",channels=rgb");
    EXPECT_THAT(notes_, HasSubstr("channels rgb"));
    EXPECT_THAT(stepsOf(R"({"size": 32})"), HasSubstr("Assumed: mean, deviation."));
    EXPECT_THAT(stepsOf(R"({"data_config": {"input_size": [3, 32, 32], "crop_pct": 0.8, "mean": [0, 0, 1]}})"),
                HasSubstr("size 40 (bilinear), crop 32x32, channels rgb, scale 1/255, mean 0 0 1"));
    folder_.write("preprocessor_config.json", "{\n\"size\": }");
    EXPECT_THAT(errorOf({}), HasSubstr("preprocessor_config.json:2"));
}

TEST_F(OwnModel, ReadsWeightsFromItsOwnFolderOnly) {
    const test::ScratchFolder other;
    const std::array<float, 3> bias{0, 0, 9};
    for (const test::ScratchFolder* each : {&std::as_const(folder_), &other})
        each->write("w.data", std::string(reinterpret_cast<const char*>(bias.data()), sizeof bias));
    std::filesystem::create_symlink(other.path() / "w.data", folder_.path() / "link.data");
    test::SmallModel model{.operators = {"GlobalAveragePool", "Flatten", "Add"}};
    for (const std::string& name :
         {(other.path() / "w.data").string(), "../" + other.path().filename().string() + "/w.data", std::string("link.data")}) {
        model.weightFile = name;
        EXPECT_THAT(errorOf(model), HasSubstr("only files in the model's own folder are read"));
    }
    model.weightFile = "gone.data";
    EXPECT_THAT(errorOf(model), HasSubstr("'gone.data', which is not beside it"));
    if (onnxRuntimeVersion().empty()) GTEST_SKIP() << "it needs ONNX Runtime";
    model.weightFile = "w.data";
    EXPECT_EQ(answerOf(model).label, 2);
}

TEST_F(OwnModel, FindsItsLabels) {
    folder_.write("labels.txt", "\xEF\xBB\xBFred\r\ngreen\r\nblue\r\n\r\n");
    EXPECT_THAT((*kernelFor({}))->labelNames(), ElementsAre("red", "green", "blue"));
    folder_.write("labels.txt", "{0: 'red',\n 1: 'green, lime',\n 2: 'blue'}");
    folder_.write("config.json", "{NaN");
    EXPECT_THAT((*kernelFor({}))->labelNames(), ElementsAre("red", "green, lime", "blue"));
    folder_.write("config.json", R"({"id2label": {"2": "c", "0": "a", "1": "b"}})");
    EXPECT_THAT((*kernelFor({}))->labelNames(), ElementsAre("a", "b", "c"));
    EXPECT_THAT((*kernelFor({}, ",labels=none"))->labelNames(), ElementsAre());
    folder_.write("config.json", R"({"id2label": {"0": "a", "1": "b"}})");
    EXPECT_THAT((*kernelFor({}))->labelNames(), ElementsAre());
    answerOf({}, ",labels=config.json");
    EXPECT_THAT(notes_, HasSubstr("has 2 labels for 3 classes, so they may be wrong"));
}

TEST(ClassesOfFolders, AreFoundByAnyPartOfALabelOrByTheirOrder) {
    Messages notes;
    std::vector<std::string> labels{"n01440764 tench, Tinca tinca", "crane, bird", "crane, machine", "sea lion"};
    EXPECT_THAT(classesOfFolders({"n01440764/a", "val/Tinca_tinca/x/a", "crane/a", "Sea-Lion/a", "a"}, 4, labels, notes),
                ElementsAre(0, 0, -1, 3, -1));
    EXPECT_THAT(notes.at(0).english(), HasSubstr("such as 'crane'"));
    EXPECT_THAT(classesOfFolders({"tench/a", "2019/a", "2020/a"}, 4, labels, notes), ElementsAre());
    labels.clear();
    EXPECT_THAT(classesOfFolders({"7/a", "12/a"}, 10, labels, notes), ElementsAre(7, -1));
    EXPECT_THAT(classesOfFolders({"dog/a", "cat/a"}, 2, labels, notes), ElementsAre(1, 0));
    EXPECT_THAT(labels, ElementsAre("cat", "dog"));
}

// The expectations are those of Pillow's exif_transpose.
TEST(Exif, EachOrientationIsUndone) {
    const std::vector<std::vector<std::uint8_t>> upright{{1, 2, 3, 4, 5, 6}, {3, 2, 1, 6, 5, 4}, {6, 5, 4, 3, 2, 1},
                                                         {4, 5, 6, 1, 2, 3}, {1, 4, 2, 5, 3, 6}, {4, 1, 5, 2, 6, 3},
                                                         {6, 3, 5, 2, 4, 1}, {3, 6, 2, 5, 1, 4}};
    for (int orientation = 1; const std::vector<std::uint8_t>& pixels : upright) {
        Image image{3, 2, 1, 255, upright[0]};
        turnUpright(image, orientation);
        EXPECT_EQ(image.pixels, pixels) << orientation;
        EXPECT_EQ(image.width, orientation++ < 5 ? 3U : 2U);
    }
}

// Pillow wrote the files with the orientation 6. Their pixels have 10, 20 ... 60 of red.
TEST(Exif, IsReadFromEachFormat) {
    for (const std::string ending : {"png", "webp", "tiff", "jpg"}) {
        const std::string bytes = test::readFile(test::sourcePath("tests/fuzz/corpus/image/turned." + ending));
        const Result<Image> image = decodeImage(bytes);
        ASSERT_TRUE(image.ok()) << image.error().text();
        EXPECT_EQ(image->width, 2U) << ending;
        for (std::size_t i = 0; i < 6 && ending != "jpg"; ++i)
            EXPECT_EQ(image->pixels[3 * i], (std::array{40, 10, 50, 20, 60, 30}[i])) << ending;
        EXPECT_FALSE(decodeImage(bytes.substr(0, 45)).ok()) << ending;
    }
}

TEST(Pnm, HasAnyMaximumAndComments) {
    using std::string_literals::operator""s;
    EXPECT_THAT(decodeImage("P5\n# 9 9\n2 1 65535\n\x80\x00\xff\xff"s)->pixels, ElementsAre(127, 127, 127, 255, 255, 255));
    EXPECT_THAT(decodeImage("P6 1 1 15 \x00\x05\x0f"s)->pixels, ElementsAre(0, 85, 255));
    for (const char* cut : {"P5", "P5 #", "P5 1 1 255", "P5 1 1 256\n1"}) EXPECT_FALSE(decodeImage(cut).ok()) << cut;
}

TEST_F(OwnModel, WithOneSigmoidHasTwoClasses) {
    if (onnxRuntimeVersion().empty()) GTEST_SKIP() << "it needs ONNX Runtime";
    const ItemAnswer answer = answerOf({.operators = {"ReduceMax", "Sigmoid"}}, ",mean=2,deviation=1");
    EXPECT_EQ(answer.label, 0);
    EXPECT_NEAR(answer.score, 1 - 1 / (1 + std::exp(1)), 1e-5);
}

// Pillow's resize of the same row as floats gives these.
TEST(PrepareImage, ResizesBicubically) {
    const std::vector<float> out =
        prepareImage({4, 1, 1, 255, {40, 200, 100, 60}}, {.shape = {1, 1, 3}, .size = {3, 1}, .isBicubic = true, .range = 255});
    EXPECT_THAT(out, testing::Pointwise(testing::FloatNear(1e-3F), std::vector<float>{85.2632F, 157.0402F, 64.1648F}));
}

}  // namespace
}  // namespace loom
