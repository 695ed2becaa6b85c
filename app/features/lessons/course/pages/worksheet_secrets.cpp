#include "app/features/lessons/course/pages/worksheet_secrets.h"

#include <algorithm>
#include <cctype>

#include "app/features/lessons/course/format/text_figures.h"
#include "app/features/lessons/course/pages/page_parts.h"
#include "app/features/lessons/course/play/lesson_stops.h"
#include "core/base/ranges.h"

namespace loom {

std::vector<bool> worksheetParts(const Lesson& lesson) {
    const std::vector<LessonPart>& parts = lesson.parts;
    std::vector<bool> onSheet(parts.size());
    std::vector<std::size_t> leadIn;  // text that stands on the sheet if a question or request follows under the same heading
    bool asked = false;               // a question has been asked anywhere so far
    bool answered = false;            // a question has been answered under this heading
    bool explains = false;            // the next text explains an answer
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const auto* prose = std::get_if<ProseBlock>(&parts[i]);
        if (prose != nullptr && beginsWithHeading(prose->markdown)) {
            leadIn.clear();
            answered = explains = false;
        }
        if (prose != nullptr || std::holds_alternative<ViewBlock>(parts[i])) {
            onSheet[i] = !asked;
            if (!explains || prose == nullptr) leadIn.push_back(i);
            explains = false;
            continue;
        }
        const auto* request = std::get_if<DoBlock>(&parts[i]);
        const bool question = std::holds_alternative<AskBlock>(parts[i]);
        const bool puzzle = request != nullptr && changesTheRun(*request);
        onSheet[i] = !asked || question || puzzle || (request != nullptr && !answered);
        for (const std::size_t each : leadIn) onSheet[each] = onSheet[i];
        leadIn.clear();
        asked = asked || question;
        answered = answered || (asked && request == nullptr);
        explains = answered || puzzle;
    }
    return onSheet;
}

WorksheetSecrets::WorksheetSecrets(const Lesson& lesson) {
    for (const RunBlock& run : lesson.runs) runs_.insert(run.name);
}

std::vector<WorksheetSecrets::Term> WorksheetSecrets::termsOf(std::string_view code) const {
    const auto inName = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; };
    const auto nextName = [&] {
        const auto begin = ranges::find_if(code, inName);
        const auto end = std::find_if_not(begin, code.end(), inName);
        code = {end, code.end()};
        return std::string(begin, end);
    };
    std::vector<Term> terms;
    while (!code.empty()) {
        const std::string run = nextName();
        if (!runs_.contains(run)) continue;
        std::string measure = nextName();
        if (code.starts_with('(')) measure += ' ' + nextName();
        terms.push_back({run, measure});
    }
    return terms;
}

std::string WorksheetSecrets::masked(std::string_view markdown) {
    std::string out;
    std::size_t done = 0;
    for (const TextFigure& figure : findFigures(markdown)) {
        if (!figure.placed()) continue;
        const std::vector<Term> terms = termsOf(figure.value.code);
        int question = 0;
        for (const Term& term : terms)
            for (const Term& key : {term, Term{term.run}})
                if (secrets_.contains(key)) question = std::max(question, secrets_[key]);
        if (question == 0) {
            for (const Term& term : terms) given_.insert({term, Term{term.run}});
            continue;
        }
        out.append(markdown.substr(done, figure.begin - done))
            .append(R"(\_\_\_\_\_\_&nbsp;(→&nbsp;)" + std::to_string(question) + ")");
        done = figure.end;
    }
    return out.append(markdown.substr(done));
}

bool WorksheetSecrets::hasSecret(const std::string& run) const {
    const auto secret = secrets_.lower_bound({run});
    return secret != secrets_.end() && secret->first.run == run;
}

bool WorksheetSecrets::mayDraw(const std::string& run) {
    if (hasSecret(run)) return false;
    given_.insert({Term{run}, Term{run, "makespan"}});
    return true;
}

void WorksheetSecrets::ask(const AskBlock& question, int number) {
    for (const Term& term : termsOf(codeOfAsk(question)))
        if (!given_.contains(term)) secrets_.emplace(given_.contains({term.run}) ? term : Term{term.run}, number);
}

}  // namespace loom
