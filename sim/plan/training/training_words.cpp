#include "sim/plan/training/training_words.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <utility>

namespace loom {

namespace {

constexpr FigureWords kTrainingTermWords[]{
    {"products", {"matrix products", "矩阵乘法"}},
    {"attention", {"attention", "注意力"}},
    {"elementwise", {"norms and activation functions", "归一化与激活函数"}},
    {"recomputed", {"recomputation", "重计算"}},
    {"tensor", {"tensor-parallel all-reduces", "张量并行的全归约"}},
    {"context", {"keys and values round the ring", "环上传递键和值"}},
    {"expert", {"tokens to and from the experts", "词元往返专家"}},
    {"bubble", {"the pipeline's bubble", "流水线气泡"}},
    {"borders", {"messages between stages", "流水级之间的消息"}},
    {"gradients", {"the exposed exchange of gradients", "未被掩盖的梯度交换"}},
    {"optimiser", {"the optimiser", "优化器"}},
    {"repeated", {"work repeated after stops", "中断后重做"}},
    {"saving", {"save points", "写检查点"}},
    {"restarting", {"restarts", "重启"}},
    {"waiting", {"waiting for a server", "等待服务器"}},
};
static_assert(std::size(kTrainingTermWords) == static_cast<std::size_t>(TrainingTerm::waiting) + 1);

constexpr Wording kDoubledWords{"doubled", "加倍"}, kHalvedWords{"halved", "减半"};
struct TrainingLeverWords {
    FigureWords words;
    Wording better = kDoubledWords, worse = kHalvedWords;
};
constexpr TrainingLeverWords kTrainingLeverWords[]{
    {{"efficiency", {"efficiency of products", "矩阵乘法的效率"}}, {"20 % more", "提高 20%"}, {"20 % less", "降低 20%"}},
    {{"precision", {"precision of products", "矩阵乘法的精度"}}, {"8 bits", "8 位"}, {"16 bits", "16 位"}},
    {{"network", {"bandwidth between servers", "服务器之间的带宽"}}},
    {{"inside", {"bandwidth inside a server", "服务器内部的带宽"}}},
    {{"memoryBandwidth", {"bandwidth of memory", "显存带宽"}}},
    {{"memory", {"memory of a GPU", "GPU 显存"}}},
    {{"microBatch", {"micro-batch", "微批次大小"}}},
    {{"batch", {"batch", "批次大小"}}},
    {{"stops", {"rate of stops", "中断频率"}}, kHalvedWords, kDoubledWords},
    {{"save", {"time to save", "保存耗时"}}, kHalvedWords, kDoubledWords},
    {{"restart", {"time to restart", "重启耗时"}}, kHalvedWords, kDoubledWords},
};
static_assert(std::size(kTrainingLeverWords) == static_cast<std::size_t>(TrainingLever::restart) + 1);

std::string gpusInWords(const TrainingOption& option) {
    std::string name = option.setup.cluster.gpu.name;
    for (char& c : name) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    return std::to_string(option.gpus()) + " " + name;
}

// "3392 H100 train 70.6 billion weights on 15 trillion tokens in 59.1 days (52 days to 88.7 days), for 14.4 million USD".
std::string answerInWords(const TrainingPlan& plan) {
    const TrainingQuestion& question = plan.question;
    const TrainingOption& option = plan.answer;
    const std::string work = question.job.tokens
                                 ? " on " + largeNumberText(*question.job.tokens) + " tokens"
                                 : " for " + std::to_string(option.steps) + (option.steps == 1 ? " step" : " steps");
    return gpusInWords(option) + (option.gpus() == 1 ? " trains " : " train ") +
           largeNumberText(totalWeights(option.setup.model)) + " weights" + work + " in " + trainingTimeText(option.time) + " (" +
           trainingTimeText(plan.low.time) + " to " + trainingTimeText(plan.high.time) + ")" + ", for " +
           trainingCostText(question, option.cost);
}

std::string limitInWords(const TrainingPlan& plan) {
    const TrainingQuestion& question = plan.question;
    const std::string deadline = trainingTimeText(question.deadline.value_or(0));
    const std::string budget = trainingCostText(question, question.budget.value_or(0));
    switch (plan.limit) {
        case TrainingLimit::none:
            break;
        case TrainingLimit::gpus:
            return "These GPUs are too few for " + deadline + ": ";
        case TrainingLimit::batch:
            return "No cluster ends within " + deadline + ", since a batch of " + std::to_string(plan.answer.setup.split.batch) +
                   " sequences cannot keep more GPUs busy. At best, ";
        case TrainingLimit::stops:
            return "No cluster ends within " + deadline + ", since more GPUs lose more to stops than they gain. At best, ";
        case TrainingLimit::size:
            return "No cluster of up to " + std::to_string(kMostGpus / 2) + " GPUs ends within " + deadline + ". At best, ";
        case TrainingLimit::budget:
            return budget + " are not enough" + (question.gpus ? ": " : ". At the least cost, ");
        case TrainingLimit::conflict:
            return "No cluster ends within " + deadline + " for " + budget +
                   ", though either can be had. In time and at the least cost, ";
    }
    return "";
}

}  // namespace

FigureWords wordsOf(TrainingTerm term) { return kTrainingTermWords[static_cast<std::size_t>(term)]; }
FigureWords wordsOf(TrainingLever lever) { return kTrainingLeverWords[static_cast<std::size_t>(lever)].words; }
Wording betterWords(TrainingLever lever) { return kTrainingLeverWords[static_cast<std::size_t>(lever)].better; }
Wording worseWords(TrainingLever lever) { return kTrainingLeverWords[static_cast<std::size_t>(lever)].worse; }

std::string largeNumberText(double value) {
    for (const auto& [size, word] : {std::pair(1e12, " trillion"), {1e9, " billion"}, {1e6, " million"}})
        if (value >= 0.9995 * size) return formatNumber(value / size, 3) + word;
    return formatNumber(value, 3);
}

std::string trainingTimeText(double seconds) {
    if (seconds >= 2 * kSecondsInDay) return largeNumberText(seconds / kSecondsInDay) + " days";
    if (seconds >= 2 * 3600) return formatNumber(seconds / 3600, 3) + " h";
    return seconds >= 120 ? formatNumber(seconds / 60, 3) + " min" : formatQuantity(seconds, Dimension::time);
}

std::string trainingShareText(double share) {
    const double steps = share < 0.01 ? 100 : 10;  // of one per cent
    return formatNumber(std::round(100 * share * steps) / steps) + " %";
}

std::string trainingCostText(const TrainingQuestion& question, double cost) {
    return largeNumberText(cost) + " " + question.currency;
}

std::string trainingSentence(const TrainingPlan& plan) {
    const std::string stops =
        plan.question.stops.serverMttf > 0 ? ", with stops (goodput " + trainingShareText(plan.answer.goodput.useful) + ")" : "";
    return limitInWords(plan) + answerInWords(plan) + stops + ".";
}

std::string trainingBandSentence(const TrainingPlan& plan) {
    const TrainingBandEnd &low = plan.low, &high = plan.high;
    std::string text = "Count on " + largeNumberText(low.cost) + " to " + trainingCostText(plan.question, high.cost);
    if (!low.gpus) return text + ".";
    text += "; the deadline takes " + std::to_string(*low.gpus);
    if (!high.gpus) return text + " GPUs at the low end and is missed at the high end.";
    return text + (high.gpus == low.gpus ? " GPUs at both ends." : " to " + std::to_string(*high.gpus) + " GPUs.");
}

std::string decidingTermSentence(const TrainingPlan& plan) {
    const auto inWords = [](const TrainingShare& each) {
        return std::string(wordsOf(each.term).title.english) + " (" + trainingShareText(each.share);
    };
    std::string text = "The term that decides: " + inWords(plan.shares.front()) + " of the time).";
    const auto loss =
        std::ranges::find_if(plan.shares, [](const TrainingShare& each) { return each.term >= TrainingTerm::recomputed; });
    if (loss != plan.shares.end() && loss != plan.shares.begin()) text += " The largest loss: " + inWords(*loss) + ").";
    return text;
}

}  // namespace loom
