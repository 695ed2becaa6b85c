// The Chinese of the window, the registries and the reports uses one word for one thing, and full-width marks in its sentences.
#include <filesystem>
#include <regex>
#include <sstream>

#include <gtest/gtest.h>

#include "core/base/file.h"
#include "core/features/readers/xml_tree.h"
#include "tests/support/paths.h"

namespace loom {
namespace {

struct Translation {
    std::string english, chinese;
};

// Words that were wrong or are said otherwise elsewhere; `allowed` is taken out of the text before it is searched.
struct Forbidden {
    const char* word;
    const char* instead;
    const char* allowed = "";
};
constexpr Forbidden kForbidden[] = {
    {"子任务", "后继任务: 子任务 is a part of a task"},
    {"父任务", "前驱"},
    {"已提交", "已完成 for what is committed"},
    {"抽取", "随机选取"},
    {"缆", "链路"},
    {"槽", "槽位", "槽位"},
    {"泳道", "槽位"},
    {"空隙", "空闲时段"},
    {"工作量", "计算量"},
    {"计划", "调度方案 or 方案"},
    {"轨迹", "跟踪文件"},
    {"模拟", "仿真", "模拟退火"},
    {"真实运行", "实际运行"},
    {"种类", "类别"},
    {"类型", "类别"},
    {"局部性", "数据本地性"},
    {"免费", "不花时间"},
    {"停机", "宕机: 停机 is planned", "停机时间"},
    {"内核", "计算程序"},
    {"聚类", "聚簇"},
    {"具名", "真实系统的"},
    {"工人", "工作节点, 工作进程 or 工作线程"},
    {"您", "你"},
    {"……", "…"},
    {" …", "… without a space before it"},
};

// Where the English has one of the words, the Chinese has one of these; each parted by bars.
struct Pair {
    const char* english;
    const char* chinese;
};
constexpr Pair kPairs[] = {
    {"makespan", "完工时间"},
    {"committed", "完成"},
    {"workload", "工作负载|这些任务"},
    {"real run", "实际运行"},
    {"saved run", "运行记录"},
    {"utilisation", "利用率"},
    {"speed-up", "加速比"},
    {"efficiency", "效率"},
    {"throughput", "吞吐量"},
    {"simulation|simulated|simulating", "仿真"},
    {"successor|successors", "后继"},
    {"predecessor|predecessors", "前驱"},
    {"seed|seeds", "种子"},
    {"critical path", "关键路径"},
    {"lower bound", "下界"},
    {"core|cores", "核"},
    {"lane|lanes", "槽位"},
    {"scheduler", "调度器"},
    {"platform", "平台"},
    {"idle", "空闲"},
    {"bandwidth", "带宽"},
    {"latency|latencies", "延迟"},
    {"uplink|uplinks", "上行"},
    {"cable|cables", "链路"},
    {"rack|racks", "机架"},
    {"checkpoint|checkpoints", "检查点"},
    {"stolen|steal|steals", "窃取"},
    {"dependency|dependencies", "依赖"},
    {"fork", "分叉"},
    {"accelerator|accelerators", "加速器"},
    {"memory", "内存|显存"},
    {"heartbeat|heartbeats", "心跳"},
    {"deque", "双端队列"},
    {"shuffle|shuffles", "混洗"},
    {"kernel", "计算程序|核函数"},
    {"baseline|baselines", "基线"},
};

// In these texts, log entries or transactions are committed, which is 已提交, not tasks.
bool speaksOfLogs(const std::string& english) {
    return english == "Committed" || english == "the number of committed entries" ||
           english == "solid frame: committed; dashed: not yet" || english == "read committed";
}

void addMessages(const XmlElement& element, std::vector<Translation>& out) {
    Translation message;
    for (const XmlElement& child : element.children()) {
        if (child.name() == "source") message.english = child.content();
        if (child.name() == "translation") {
            message.chinese = child.content();
            for (const XmlElement& plural : child.children()) message.chinese += plural.content();
        }
        addMessages(child, out);
    }
    if (!message.english.empty() && !speaksOfLogs(message.english)) out.push_back(message);
}

// "%select{a|b}1" becomes "{a|b}", and "%node" becomes "%1".
std::string withoutMarkup(const std::string& pattern) {
    if (pattern.find('%') == std::string::npos) return pattern;
    static const std::regex choice(R"(%(select|plural|hint)(\{)|(\})\d)"), name("%(task|node|other|named)");
    return std::regex_replace(std::regex_replace(pattern, choice, "$2$3"), name, "%1");
}

std::vector<Translation> everyTranslation() {
    std::vector<Translation> out;
    for (const auto& entry : std::filesystem::directory_iterator(test::sourcePath("resources/translations"))) {
        if (!entry.path().stem().string().ends_with("_zh_CN")) continue;
        const Result<std::string> text = readWholeFile(entry.path().string(), 1 << 24);
        EXPECT_TRUE(text.ok());
        const Result<XmlTree> tree = XmlTree::parse(*text);
        EXPECT_TRUE(tree.ok()) << entry.path() << ": " << tree.error().text();
        addMessages(tree->root(), out);
    }
    // Without the marks of shortcuts, and in small letters.
    for (Translation& said : out) {
        for (std::string* text : {&said.english, &said.chinese}) *text = withoutMarkup(*text);
        std::erase(said.english, '&');
        for (char& c : said.english)
            if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    }
    return out;
}

std::string without(std::string text, const std::string& part) {
    if (part.empty()) return text;
    for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part)) text.erase(at, part.size());
    return text;
}

bool isLatin(char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z'); }

// Whether a Chinese character (U+4000 to U+9FFF) begins at `i`, and whether one ends before it.
bool chineseAt(const std::string& text, std::size_t i) {
    const auto lead = i < text.size() ? static_cast<unsigned char>(text[i]) : 0U;
    return lead >= 0xe4 && lead <= 0xe9;
}
bool chineseBefore(const std::string& text, std::size_t i) { return i >= 3 && chineseAt(text, i - 3); }

bool isPartOfWord(char c) { return isLatin(c) || c == '-' || c == '_'; }

// `text` is in small letters.
bool hasWord(const std::string& text, const std::string& word) {
    for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at + 1)) {
        const std::size_t end = at + word.size();
        // Such as spark.memory.fraction, which is not translated.
        const bool inSetting = (at > 1 && text[at - 1] == '.' && isLatin(text[at - 2])) ||
                               (end + 1 < text.size() && text[end] == '.' && isLatin(text[end + 1]));
        if (!inSetting && (at == 0 || !isPartOfWord(text[at - 1])) && (end == text.size() || !isPartOfWord(text[end])))
            return true;
    }
    return false;
}

template <class Test>
bool anyOf(const std::string& words, Test test) {
    std::istringstream stream(words);
    for (std::string word; std::getline(stream, word, '|');)
        if (test(word)) return true;
    return false;
}

TEST(ChineseTerms, OneThingHasOneName) {
    const std::vector<Translation> all = everyTranslation();
    ASSERT_GT(all.size(), 1000U);
    for (const Translation& said : all)
        for (const Forbidden& word : kForbidden)
            EXPECT_EQ(without(said.chinese, word.allowed).find(word.word), std::string::npos)
                << said.chinese << "\n  (" << said.english << ")\n  has " << word.word << "; say " << word.instead;
}

// The kernel of a real run is a 计算程序. The phrases are those of the workload `kernels` that name no device.
TEST(ChineseTerms, OnlyDevicesHaveKernelFunctions) {
    const std::string ofDevices =
        "device|devices|gpu|gpus|fpga|kinds of processor|kinds of kernel|bytes that a kernel|kernels in a step";
    for (const Translation& said : everyTranslation()) {
        if (said.chinese.find("核函数") == std::string::npos) continue;
        EXPECT_TRUE(anyOf(ofDevices, [&](const std::string& word) { return hasWord(said.english, word); })) << said.english;
    }
}

TEST(ChineseTerms, TermsAreTranslatedAlike) {
    const std::vector<Translation> all = everyTranslation();
    for (const Pair& pair : kPairs) {
        std::size_t found = 0;
        for (const Translation& said : all) {
            if (!anyOf(pair.english, [&](const std::string& word) { return hasWord(said.english, word); })) continue;
            ++found;
            EXPECT_TRUE(
                anyOf(pair.chinese, [&](const std::string& word) { return said.chinese.find(word) != std::string::npos; }))
                << said.chinese << "\n  (" << said.english << ")\n  lacks " << pair.chinese;
        }
        EXPECT_GT(found, 0U) << pair.english;
    }
}

TEST(ChineseTerms, SentencesHaveFullWidthMarksAndASpaceBesideLatin) {
    for (const Translation& said : everyTranslation()) {
        const std::string& text = said.chinese;
        const bool formula = text.find("max(") != std::string::npos;  // its comma is half-width
        for (std::size_t i = 0; i < text.size(); ++i) {
            const bool mark =
                text[i] == ':' || text[i] == ';' || text[i] == '?' || text[i] == '!' || (text[i] == ',' && !formula);
            EXPECT_FALSE(mark && (chineseBefore(text, i) || chineseAt(text, i + 1))) << text;
            EXPECT_FALSE(isLatin(text[i]) && (chineseBefore(text, i) || chineseAt(text, i + 1))) << text;
            // "95%", but "%1 %2".
            const bool place = i + 1 < text.size() && isLatin(text[i + 1]);
            EXPECT_FALSE(text[i] == '%' && !place && i > 0 && text[i - 1] == ' ' && chineseAt(text, 0)) << text;
        }
    }
}

}  // namespace
}  // namespace loom
