#include "app/common/picture/short_names.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/results/trace/limiting_path.h"

namespace loom::picture {

namespace {

constexpr std::size_t kNotInName = std::string_view::npos;
constexpr std::string_view kBetweenWords = "_-. #";

// Whatever is not ASCII counts as a letter.
bool isNameLetter(char byte) {
    return static_cast<unsigned char>(byte) >= 0x80 || ((byte | 0x20) >= 'a' && (byte | 0x20) <= 'z');
}

// Unlike a word, the extension of a file is short, and a hash has only hexadecimal digits.
bool isTellingWord(std::string_view word) {
    constexpr std::size_t kLongestExtension = 5;
    return word.size() > kLongestExtension && isNameLetter(word[0]) && word.find_first_not_of("0123456789abcdef") != kNotInName;
}

// Where each character begins in UTF-8.
std::vector<std::size_t> characterStarts(std::string_view text) {
    std::vector<std::size_t> starts;
    for (std::size_t at = 0; at < text.size(); ++at)
        if ((static_cast<unsigned char>(text[at]) & 0xC0) != 0x80) starts.push_back(at);
    return starts;
}

// "align" of "align_12" and of Pegasus's "align_ID0000012".
std::string withoutSerialNumber(std::string name) {
    const std::size_t digits = name.find_last_not_of("0123456789") + 1;
    if (digits == 0 || digits == name.size()) return name;
    name.resize(digits - (std::string_view(name).substr(0, digits).ends_with("_ID") ? 2 : 0));
    name.resize(name.find_last_not_of(kBetweenWords) + 1);
    return name;
}

}  // namespace

std::string lastPartOfName(std::string_view given) {
    const std::string familiar = familiarStepName(given);
    const std::string_view name = familiar;
    const std::string_view head = name.substr(0, name.find_first_of(" (["));  // arguments and parameters follow
    std::size_t begin = head.find_last_of("/:") + 1;
    if (begin == 0 && ranges::count(head, '.') > 1) {
        for (std::size_t dot = head.find('.'); dot != kNotInName; dot = head.find('.', dot + 1))
            if (isTellingWord(head.substr(dot + 1, head.find('.', dot + 1) - dot - 1))) begin = dot + 1;
    }
    return begin > 0 && ranges::any_of(head.substr(begin), isNameLetter) ? std::string(name.substr(begin)) : familiar;
}

std::vector<std::string> shorterForms(const std::string& name) {
    constexpr std::size_t kLongestPlain = 5, kLongestWhole = 8, kShortestWithEnd = 14;  // characters
    const std::string stem = withoutSerialNumber(name);
    const std::vector<std::size_t> starts = characterStarts(stem);
    std::vector<std::string> forms{name};
    // Of a name such as "infer_12", the number tells most.
    if (stem != name)
        forms.push_back(starts.size() <= kLongestPlain ? name.substr(name.find_last_not_of("0123456789") + 1) : stem);
    if (starts.size() <= kLongestWhole) return forms;
    for (const std::size_t length : {48U, 36U, 28U, 22U, 18U, 14U, 11U, 8U, 6U, 4U, 3U}) {
        if (length + 2 > starts.size()) continue;
        const std::size_t tail = length >= kShortestWithEnd ? length * 3 / 5 : 0;
        forms.push_back(stem.substr(0, starts[length - tail]) + "…" +
                        (tail > 0 ? stem.substr(starts[starts.size() - tail]) : ""));
    }
    return forms;
}

ShortNames::ShortNames(const TaskGraph& graph) {
    constexpr std::size_t kSample = 32;
    const std::size_t tasks = graph.taskCount();
    if (tasks < 2) return;
    common_ = lastPartOfName(graph.name(TaskId(tasks - 1)));
    for (std::size_t task = 0; task < tasks && !common_.empty(); task += tasks / kSample + 1)
        common_.erase(std::ranges::mismatch(common_, lastPartOfName(graph.name(TaskId(task)))).in1, common_.end());
    common_.resize(common_.find_last_of(kBetweenWords) + 1);
}

std::string ShortNames::of(std::string_view name, std::string_view kind) const {
    if (name.starts_with("ID0") && name.find_first_not_of("0123456789", 2) == kNotInName && !kind.empty() && kind != "ID")
        return lastPartOfName(kind) + "_" + std::string(name);
    const std::string part = lastPartOfName(name);
    const bool leavesWord = part.size() > common_.size() && isNameLetter(part[common_.size()]) &&
                            withoutSerialNumber(part).size() > common_.size() + 1;
    return leavesWord && part.starts_with(common_) ? part.substr(common_.size()) : part;
}

}  // namespace loom::picture
