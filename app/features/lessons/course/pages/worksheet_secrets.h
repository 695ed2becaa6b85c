// Keeps a printed worksheet from giving answers away. Paper cannot hide a later page until the student has guessed.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/features/lessons/course/format/lesson.h"

namespace loom {

// Whether each part is printed with the questions. The other parts are explanations and are printed with the solutions.
std::vector<bool> worksheetParts(const Lesson& lesson);

// Receives the worksheet's text, pictures and questions in order. The values that a question uses are secret from then on, unless
// the worksheet has already shown them.
class WorksheetSecrets {
public:
    explicit WorksheetSecrets(const Lesson& lesson);

    // Replaces each secret value by a blank and its question's number. The other values count as shown.
    std::string masked(std::string_view markdown);
    [[nodiscard]] bool hasSecret(const std::string& run) const;
    // Returns false if the run has a secret value. Otherwise its makespan counts as shown.
    bool mayDraw(const std::string& run);
    void ask(const AskBlock& question, int number);

private:
    struct Term {
        std::string run{}, measure{};
        auto operator<=>(const Term&) const = default;
    };
    [[nodiscard]] std::vector<Term> termsOf(std::string_view code) const;

    std::set<std::string, std::less<>> runs_;
    std::set<Term> given_;         // a term without a metric stands for any metric of its run
    std::map<Term, int> secrets_;  // maps to the question's number; a term without a metric covers its whole run
};

}  // namespace loom
