// A lesson's file as a whole: its head, the order and the names of its blocks, its steps.
#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "app/features/lessons/course/format/block_reader.h"
#include "app/features/lessons/course/format/lesson.h"
#include "app/features/lessons/course/format/lesson_pictures.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"
#include "core/io/text/plain_text.h"
#include "core/io/text/text_escape.h"

namespace loom {

namespace {

bool isListed(std::string_view word, std::string_view list) {
    return list.find(" " + std::string(word) + " ") != std::string_view::npos;
}

// The text of the ATX heading in the first line, if there is one.
std::optional<std::string_view> headingIn(std::string_view text) {
    const std::size_t level = text.find_first_not_of('#');
    if (level < 1 || level > 6 || text[level] != ' ') return {};
    return trim(text.substr(level, text.find('\n') - level));
}

// The kind of block that a fence is or was meant to be; empty for ordinary code.
std::string meantKind(const SourcePiece& fence) {
    std::string word = lowerCase(fence.word.substr(0, 40));
    if (isLessonBlockKind(word)) return word;
    if (word.empty() ||
        isListed(word, " text txt plain md markdown yaml yml json console bash sh zsh awk asm rust ruby lua go dot "))
        return {};
    std::string near = nearestWord(word, lessonBlockKinds());
    for (const std::string& kind : lessonBlockKinds())
        if (std::is_permutation(word.begin(), word.end(), kind.begin(), kind.end())) near = kind;
    for (const SourceLine& source : fence.body) {
        const KeyedLine line = keyedLine(source);
        if (line.key == "until") return "do";
        if (line.key == "open" || line.key == "show") return near == "view" || line.key == "open" ? "view" : "reveal";
        if (!fence.name.empty() &&
            (line.key == "number" || (line.key == "-" && line.value.find(" | ") != std::string_view::npos)))
            return "ask";
    }
    return fence.name.empty() ? "" : near;
}

void cutIntoSteps(Lesson& lesson) {
    const std::vector<LessonPart>& parts = lesson.parts;
    std::vector<bool> bound(parts.size());  // whether each part lies between a question and its reveal
    for (std::size_t i = 0, ask = parts.size(); i < parts.size(); ++i) {
        if (std::holds_alternative<AskBlock>(parts[i])) ask = i;
        if (!std::holds_alternative<RevealBlock>(parts[i])) continue;
        for (std::size_t between = std::exchange(ask, parts.size()) + 1; between <= i; ++between) bound[between] = true;
    }
    std::string heading;
    bool acted = false, hasContent = false;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const auto* prose = std::get_if<ProseBlock>(&parts[i]);
        const auto title = prose != nullptr ? headingIn(prose->markdown) : std::nullopt;
        const bool acts = std::holds_alternative<AskBlock>(parts[i]) || std::holds_alternative<DoBlock>(parts[i]);
        const bool begins = title ? hasContent : acted && (acts || std::holds_alternative<ViewBlock>(parts[i]));
        if (title) heading = *title;
        if (i == 0 || (begins && !bound[i])) {
            lesson.steps.push_back({i, i, heading});
            acted = hasContent = false;
        }
        lesson.steps.back().end = i + 1;
        acted = acted || acts;
        hasContent = hasContent || !title || prose->markdown.find('\n') != std::string::npos;
    }
}

class LessonReader {
public:
    explicit LessonReader(LessonDraft& draft) : draft_(draft), lesson_(draft.lesson) {}

    void read() {
        const std::vector<SourcePiece> all = cutAtFences(lesson_.text);
        const std::span<const SourcePiece> pieces = std::span(all).subspan(readHead(all));
        for (const SourcePiece& piece : pieces) declare(piece);
        for (const SourcePiece& piece : pieces) {
            if (draft_.faults.size() >= kMaxLessonFaults) {
                lesson_.parts.clear();
                return fault(piece.first.number, Message("the lesson is not read beyond this line: it has too many errors"));
            }
            readPiece(piece);
        }
        endProse();
        cutIntoSteps(lesson_);
    }

private:
    using NameLines = std::map<std::string, int, std::less<>>;

    void fault(int line, const Message& cause) { draft_.faults.push_back(lesson_.faultAt(line, cause)); }

    int headNumber(const KeyedLine& line, std::string_view text) {
        const std::optional<std::uint64_t> number = wholeNumber(plainTyped(withoutQuotes(text)));
        if (number && *number <= 1'000'000'000) return static_cast<int>(*number);
        fault(line.number, Message("'%1' takes a whole number, not %2", {line.key, shown(text)}));
        return 0;
    }

    void readHeadLine(const KeyedLine& line) {
        static const std::vector<std::string> keys{"lesson", "title",   "minutes", "revision", "needs",
                                                   "cures",  "summary", "concept", "names"};
        std::string_view value = line.value;
        if (value.size() >= 2 && (value[0] == '"' || value[0] == '\'') && value.find(value[0], 1) == value.size() - 1)
            value = withoutQuotes(value);
        if (line.key.empty()) return fault(line.number, Message("a line of the header is written 'key: value'"));
        if (ranges::count(keys, line.key) == 0) {
            if (nearestWord(line.key, keys) == "title") lesson_.title = value;
            return fault(line.number, unknownWord(Message("key"), line.key, keys));
        }
        if (line.key == "names") return readStoryNames(line, lesson_.names, draft_);
        if (!lesson_.headLines.emplace(line.key, line.number).second)
            return fault(line.number, Message("'%1' is given twice", {line.key}));
        if (line.key == "title") lesson_.title = value;
        if (line.key == "summary") lesson_.summary = value;
        if (line.key == "concept") lesson_.conceptName = value;
        if (line.key == "cures") lesson_.cures = value;
        if (line.key == "lesson") lesson_.number = headNumber(line, value);
        if (line.key == "minutes") lesson_.minutes = headNumber(line, value);
        if (line.key == "revision") lesson_.revision = headNumber(line, value);
        if (line.key != "needs") return;
        if (value.starts_with('[') && value.ends_with(']')) value = value.substr(1, value.size() - 2);
        for (const std::string_view need : commaParts(value)) lesson_.needs.push_back(headNumber(line, need));
    }

    // Returns the first piece behind the head.
    std::size_t readHead(const std::vector<SourcePiece>& pieces) {
        const auto text = [&](std::size_t i) { return trim(pieces[i].first.text); };
        std::size_t first = 0;
        while (first < pieces.size() && text(first).empty()) ++first;
        if (first == pieces.size() || text(first) != "---") {
            fault(1, Message("a lesson begins with a header: a line '---', 'title: ...' and another line '---'"));
            return 0;
        }
        std::size_t last = first + 1;
        while (last < pieces.size() && text(last) != "---" && pieces[last].kind != SourcePiece::Kind::fence) ++last;
        if (last == pieces.size() || text(last) != "---") {
            fault(pieces[first].first.number, Message("the header is not closed by a line '---'"));
            return first + 1;
        }
        for (std::size_t i = first + 1; i < last && draft_.faults.size() < kMaxLessonFaults; ++i)
            if (!text(i).empty() && !text(i).starts_with('#')) readHeadLine(keyedLine(pieces[i].first));
        if (lesson_.title.empty()) fault(pieces[first].first.number, Message("the header has no 'title'"));
        return last + 1;
    }

    void declare(const SourcePiece& piece) {
        const std::string kind = meantKind(piece);
        const bool named = !piece.name.empty() && names_[kind].emplace(piece.name, piece.first.number).second;
        if (!named && (kind == "run" || kind == "scenario")) ++unnamed_;
    }

    // Why the block's name is invalid; empty if it is valid.
    Message nameFault(const std::string& kind, const SourcePiece& fence) {
        const std::string_view name = fence.name;
        if (kind != "scenario" && kind != "run" && kind != "ask") return {};
        if (name.empty()) return Message("the block needs a name, as in '%1 first'", {kind});
        if (const int first = names_[kind].find(name)->second; first != fence.first.number)
            return Message("the name %1 is taken by the %2 in line %3", {shown(name), kind, first});
        if (name.find_first_of(" \t,=|") != std::string_view::npos) return Message("the name %1 must be one word", {shown(name)});
        if (kind != "run") return {};
        if (lowerCase(name).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") != std::string::npos || name[0] <= '9')
            return Message(
                "expressions cannot use the name %1: a run's name is a letter from a to z, then letters, digits or '_'",
                {shown(name)});
        if (isListed(name,
                     " and break do else elseif end false for function goto if in local nil not or repeat return then true until "
                     "while shown math "))
            return Message("a run cannot be called %1: the word has a meaning in expressions", {shown(name)});
        return {};
    }

    bool knows(const std::string& name, int line, bool orScenario) {
        const NameLines &runs = names_["run"], &scenarios = names_["scenario"];
        if (runs.contains(name) || (orScenario && scenarios.contains(name))) return true;
        if (name.empty() || draft_.faults.size() >= kMaxLessonFaults) return false;
        if (excused_.contains(name) || excused_.size() < unnamed_) {
            if (excused_.insert(name).second) draft_.broken.push_back(name);
            return false;
        }
        std::vector<std::string> known;
        for (const auto& run : runs) known.push_back(run.first);
        if (orScenario)
            for (const auto& scenario : scenarios) known.push_back(scenario.first);
        fault(line, scenarios.contains(name)
                        ? Message("%1 is a scenario; only a run can be shown", {shown(name)})
                        : unknownWord(orScenario ? Message("scenario or run") : Message("run"), name, known));
        return false;
    }

    bool readRun(BlockReader& reader) {
        RunBlock run = reader.run();
        const RunRecipe& recipe = run.recipe;
        if (!knows(recipe.base, recipe.line, true) || !reader.usable()) return false;
        if (!names_["scenario"].contains(recipe.base) && names_["run"][recipe.base] >= run.line) {
            fault(recipe.line,
                  Message("a run starts from a scenario or from a run further up, which %1 is not", {shown(recipe.base)}));
            return false;
        }
        lesson_.runs.push_back(std::move(run));
        return true;
    }

    void readView(BlockReader& reader) {
        ViewBlock view = reader.view();
        if (view.openLine == 0 && reader.usable())
            view.open = opened_.empty() && !lesson_.runs.empty() ? lesson_.runs.back().name : opened_;
        opened_ = knows(view.open, view.openLine, false) ? view.open : "";
        if (opened_.empty() && draft_.faults.empty())
            fault(view.line, Message("'open: RUN' is missing, and no run comes before this view"));
        if (!opened_.empty() && reader.usable()) lesson_.parts.emplace_back(std::move(view));
    }

    void readReveal(BlockReader& reader) {
        RevealBlock reveal = reader.reveal();
        reveal.ask = std::exchange(lastAsk_, "");
        if (!std::exchange(guessed_, false))
            draft_.objections.push_back(lesson_.faultAt(
                reveal.line, Message("nothing is guessed before this reveal; put an 'ask' before it, or make it a 'view'")));
        bool usable = reader.usable();
        for (const std::string& name : reveal.show) usable = knows(name, reveal.showLine, false) && usable;
        ranges::erase_if(reveal.tries, [&](const LessonVariant& offer) {
            return !ranges::all_of(offer.recipes, [&](const RunRecipe& each) { return knows(each.base, each.line, true); });
        });
        opened_ = usable ? reveal.show.front() : "";
        if (usable) lesson_.parts.emplace_back(std::move(reveal));
    }

    // Returns false if a scenario or run had to be left out.
    bool readBlock(const std::string& kind, const SourcePiece& fence) {
        BlockReader reader(fence, draft_);
        if (kind == "run") return readRun(reader);
        if (kind == "view") readView(reader);
        if (kind == "reveal") readReveal(reader);
        if (kind == "scenario") {
            ScenarioBlock scenario = reader.scenario();
            if (reader.usable()) lesson_.scenarios.push_back(std::move(scenario));
        } else if (kind == "ask") {
            AskBlock ask = reader.ask();
            if (reader.usable()) lesson_.parts.emplace_back(std::move(ask));
        } else if (kind == "do") {
            DoBlock request = reader.request();
            request.opened = opened_;
            if (knows(request.play.base, request.play.line, true) && reader.usable())
                lesson_.parts.emplace_back(std::move(request));
        }
        return reader.usable();
    }

    void readPiece(const SourcePiece& piece) {
        const int line = piece.first.number;
        const std::string kind = meantKind(piece);
        const bool unclosed = piece.kind == SourcePiece::Kind::fence && piece.closing.empty();
        if (unclosed) fault(line, Message("the block that begins here is not closed by a line '```'"));
        if (!kind.empty() || (piece.kind == SourcePiece::Kind::prose && headingIn(piece.first.text))) endProse();
        if (kind.empty()) {
            if (prose_.markdown.empty() && trim(piece.first.text).empty()) return;
            if (prose_.markdown.empty()) prose_.line = line;
            prose_.markdown.append(piece.first.text).append("\n");
            for (const SourceLine& code : piece.body) prose_.markdown.append(code.text).append("\n");
            if (!piece.closing.empty()) prose_.markdown.append(piece.closing).append("\n");
            return;
        }
        if (kind != piece.word) fault(line, Message("unknown block %1; did you mean '%2'?", {shown(piece.word), kind}));
        const Message badName = nameFault(kind, piece);
        if (!badName.empty()) fault(line, badName);
        if (kind == "ask") lastAsk_ = piece.name;
        asked_ = asked_ || kind == "ask";
        guessed_ = guessed_ || kind == "ask" || (kind == "do" && asked_);
        const bool named = kind == "scenario" || kind == "run";
        const bool kept = !unclosed && (badName.empty() || !named) && readBlock(kind, piece);
        if (!kept && named && !piece.name.empty()) draft_.broken.emplace_back(piece.name);
        if (unclosed) opened_.clear();
    }

    void endProse() {
        prose_.markdown.erase(prose_.markdown.find_last_not_of(" \t\n") + 1);
        if (!prose_.markdown.empty()) lesson_.parts.emplace_back(std::exchange(prose_, {}));
    }

    LessonDraft& draft_;
    Lesson& lesson_;
    std::map<std::string, NameLines> names_;  // the line on which each name is first defined, by kind of block
    std::size_t unnamed_ = 0;                 // scenarios and runs without a name of their own
    std::set<std::string> excused_;           // unknown names that the unnamed blocks were probably meant to have
    ProseBlock prose_;
    std::string opened_, lastAsk_;
    bool asked_ = false;
    bool guessed_ = false;  // a guess was made since the last reveal
};

}  // namespace

LessonDraft draftLesson(std::string bytes, const std::string& file) {
    LessonDraft draft{lessonNamed(file)};
    Result<std::string> text = plainText(std::move(bytes));
    if (!text) {
        draft.faults.push_back(draft.lesson.faultAt(1, text.error().cause));
    } else if (const std::string valid = validUtf8(*text); valid != *text) {
        const auto wrong = std::mismatch(text->begin(), text->end(), valid.begin(), valid.end()).first;
        const int line = 1 + static_cast<int>(std::count(text->begin(), wrong, '\n'));
        draft.faults.push_back(draft.lesson.faultAt(line, Message("the text is not UTF-8; save the file as UTF-8")));
    } else {
        draft.lesson.text = std::move(*text);
        LessonReader(draft).read();
        embedPictures(draft);
        sortFaults(draft.faults);
    }
    return draft;
}

Result<Lesson> parseLesson(std::string bytes, const std::string& file) {
    LessonDraft draft = draftLesson(std::move(bytes), file);
    if (!draft.faults.empty()) return draft.faults.front();
    return std::move(draft.lesson);
}

}  // namespace loom
