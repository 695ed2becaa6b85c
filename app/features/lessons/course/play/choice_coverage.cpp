#include "app/features/lessons/course/play/choice_coverage.h"

#include <bit>
#include <charconv>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/features/lessons/course/play/expressions.h"
#include "core/base/units.h"

namespace loom {

namespace {

constexpr std::size_t kMaxVaried = 8;    // measured values of one question
constexpr int kMaxCoverageTries = 3000;  // sets of values

// Powers of two, the numbers in the conditions, and the middle between each two of these.
std::set<double> valuesToTry(const AskBlock& ask) {
    std::set<double> marks;
    for (int power = -10; power <= 10; ++power) marks.insert(std::ldexp(1.0, power));
    for (const AskChoice& choice : ask.choices) {
        const std::string& code = choice.condition.code;
        for (std::size_t at = 0; (at = code.find_first_of("0123456789", at)) != std::string::npos;) {
            double number = 0;
            at = static_cast<std::size_t>(std::from_chars(code.data() + at, code.data() + code.size(), number).ptr - code.data());
            if (number > 1e-12 && number < 1e15) marks.insert({number, 1 / number, 2 * number});
        }
    }
    std::set<double> values = marks;
    for (auto low = marks.begin(), high = std::next(low); high != marks.end(); ++low, ++high) values.insert((*low + *high) / 2);
    return values;
}

class CoverageSearch {
public:
    CoverageSearch(const AskBlock& ask, const LessonRuns& runs) : ask_(ask), runs_(runs) {}

    Status run() {
        rightChoices();
        const std::set<double> values = valuesToTry(ask_);
        for (std::size_t i = 0; i < names_.size() && i < kMaxVaried; ++i) {  // trying values may bring up more names
            LessonMeasure& varied = values_[names_[i]];
            double low = 0;
            unsigned atLow = 0;
            for (const double high : values) {
                if (varied.unit == "%" && high > 1) break;
                varied.value = high;
                const unsigned atHigh = rightChoices();
                if (low > 0) bisect(varied.value, low, atLow, high, atHigh);
                low = high;
                atLow = atHigh;
            }
            varied.value = 1;
        }
        return fault_.empty() ? Status(Done{}) : failure(fault_);
    }

private:
    // Stops short of the last bits, where two spellings of one threshold round differently.
    void bisect(double& varied, double low, unsigned atLow, double high, unsigned atHigh) {
        if (atLow == atHigh || high - low < 1e-7 * high) return;
        const double middle = varied = (low + high) / 2;
        const unsigned atMiddle = rightChoices();
        bisect(varied, low, atLow, middle, atMiddle);
        bisect(varied, middle, atMiddle, high, atHigh);
    }

    // A bit for each choice that holds with the present values; 0 once the search is over.
    unsigned rightChoices() {
        if (!fault_.empty() || ++tries_ > kMaxCoverageTries) return 0;
        const auto supposed = [this](const std::string& run, const std::string& name, const LessonMeasure& measure) {
            if (run.empty() || measure.whole || !runs_.at(run)->setup.real) return measure.value;
            const auto [entry, added] = values_.try_emplace(run + "." + name, LessonMeasure{1, measure.unit});
            if (added) names_.push_back(entry->first);
            return entry->second.value;
        };
        unsigned right = 0;
        Messages numbers;
        for (std::size_t i = 0; i < ask_.choices.size(); ++i) {
            const Result<bool> holds = conditionHolds(ask_.choices[i].condition.code, {&runs_, nullptr, supposed});
            if (!holds) fault_ = holds.error().cause;
            if (!holds || !*holds) continue;
            numbers.push_back(Message::verbatim(std::to_string(i + 1)));
            right |= 1U << i;
        }
        if (std::has_single_bit(right) || !fault_.empty()) return right;
        fault_ = right == 0 ? Message("the choices leave a gap: none is right")
                            : Message("the choices overlap: %1 are right", {joinAsList(numbers)});
        for (const std::string& name : names_)
            fault_ += Message("%select{ and | when }1%2 is %3%select{| s}4",
                              {name == names_[0], name, formatNumber(values_[name].value), values_[name].unit == "s"});
        return 0;
    }

    const AskBlock& ask_;
    const LessonRuns& runs_;
    std::vector<std::string> names_;  // the names of values_, in order of appearance
    std::map<std::string, LessonMeasure> values_;
    Message fault_;
    int tries_ = 0;
};

}  // namespace

Status checkChoiceCoverage(const AskBlock& ask, const LessonRuns& runs) { return CoverageSearch(ask, runs).run(); }

}  // namespace loom
