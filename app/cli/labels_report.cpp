#include "app/cli/labels_report.h"

#include <algorithm>
#include <cmath>
#include <cstdio>

#include "app/cli/output.h"
#include "core/base/join.h"
#include "core/base/money_text.h"

namespace loom::cli {

namespace {

constexpr std::size_t kMostPrintedClasses = 12;
constexpr std::size_t kLongestPrintedName = 48;

std::string fixedDigits(double value, int decimals) {
    char text[32];
    std::snprintf(text, sizeof text, "%.*f", decimals, std::abs(value) < 1e-12 ? 0 : value);  // not "-0.000"
    return std::isfinite(value) ? text : kNoFigure;
}

std::string percentOfLabels(double share, int decimals = 1) {
    return std::isfinite(share) ? fixedDigits(100 * share, decimals) + " %" : kNoFigure;
}

std::string rangeOfLabels(const ShareBand& share, int decimals) {
    return fixedDigits(100 * share.low, decimals) + " to " + fixedDigits(100 * share.high, decimals);
}

std::string countedLabels(std::uint64_t count, const char* one, const char* many) {
    return std::to_string(count) + " " + (count == 1 ? one : many);
}

// Addresses differ at their end.
std::string shortLabelName(const std::string& name) {
    if (name.size() <= kLongestPrintedName) return oneLine(name);
    const auto boundary = [&](std::size_t at) {
        while (at > 0 && (name[at] & 0xC0) == 0x80) --at;
        return at;
    };
    return oneLine(name.substr(0, boundary(kLongestPrintedName / 2)) + "..." +
                   name.substr(boundary(name.size() - kLongestPrintedName / 2 + 3)));
}

class LabelStudyPrinter {
public:
    LabelStudyPrinter(const StudiedLabels& labels, std::size_t rows)
        : labels_(labels), set_(labels.set), study_(labels.study), rows_(rows) {}

    void printOverview() const {
        say(countedLabels(set_.votes.size(), "answer", "answers") + " of " +
            countedLabels(set_.workers.size(), "worker", "workers") + " to " + countedLabels(set_.items.size(), "item", "items") +
            ", in " + countedLabels(set_.classes.size(), "class", "classes") + ".");
        if (study_.modelAnswers > 0) say(std::to_string(study_.modelAnswers) + " of the answers are " + kModelLabelled + ".");
        say(study_.judged == 0 ? "No truth is given: accuracies are estimates."
                               : "The " + truthWord() + " is known of " + countedLabels(study_.judged, "item", "items") + ".");
        const Agreement& agreement = study_.agreement;
        if (std::isnan(agreement.observed)) return say("No item has two answers, so that workers cannot be compared.");
        say("Pairs of answers that agree: " + percentOfLabels(agreement.observed) + "; Fleiss' kappa " +
            fixedDigits(agreement.fleissKappa, 3) + ", Krippendorff's alpha " + fixedDigits(agreement.krippendorffAlpha, 3) +
            (set_.workers.size() == 2 ? ", Cohen's kappa " + fixedDigits(cohenKappa(set_, 0, 1).value(), 3) : "") + ".");
    }

    void printMethods() const {
        say("\nAnswers joined, without the truth");
        Table table(study_.judged > 0 ? Cells{"method", "unlike the majority", "right", "errors", "accuracy"}
                                      : Cells{"method", "unlike the majority"});
        for (const Aggregation method : kAggregations) {
            const std::uint32_t right = study_.by(method).right;
            table.add({aggregationName(method), std::to_string(study_.unlikeMajority(method).size()), std::to_string(right),
                       std::to_string(study_.judged - right), percentOfLabels(1.0 * right / study_.judged, 2)});
        }
        table.print();
        const DawidSkeneFit& fit = study_.fit;
        say("Dawid-Skene: log-likelihood " + fixedDigits(fit.logLikelihood, 4) + " after " +
            countedLabels(fit.iterations, "iteration", "iterations") +
            (fit.converged ? "" : " (not converged; see --iterations)") +
            (fit.oneCoin ? "; one accuracy a worker, for the classes are too many for matrices."
                         : ", with smoothing " + formatNumber(labels_.settings.dawidSkene.smoothing) + "."));
        if (!fit.oneCoin && set_.votes.size() < 2 * set_.workers.size() * set_.classes.size())
            say("A worker has fewer than two answers a class, too few for a matrix: trust the other methods more.");
        std::vector<std::uint32_t> differing = study_.unlikeMajority(Aggregation::dawidSkene);
        const bool cut = differing.size() > rows_;
        differing.resize(std::min(differing.size(), rows_));
        if (!differing.empty())
            say("It differs from the majority on the items " +
                joinTexts(differing, ", ", [&](std::uint32_t item) { return shortLabelName(set_.items[item]); }) +
                (cut ? ", ..." : "."));
    }

    void printClasses() const {
        say("\nClasses");
        Table table({"class", "share by dawid-skene", "answers right", "most often taken for"});
        for (Label label = 0; label < std::min(set_.classes.size(), rows_); ++label) {
            const Confusion::Cell error = study_.confusion.commonestError(label);
            table.add({className(label), fixedDigits(study_.fit.shares[label], 4),
                       percentOfLabels(study_.confusion.chance(label, label)),
                       error.count >= 0.5 ? className(error.said) : kNoFigure});
        }
        table.print();
        sayRest(set_.classes.size(), "classes");
    }

    void printWorkers() const {
        say("\nWorkers, the surely best first; judged by " + referenceWords());
        Cells heading{"worker", "answers", "accuracy", "95 % interval"};
        if (hasClassColumns())
            for (Label label = 0; label < static_cast<Label>(set_.classes.size()); ++label)
                heading.push_back("on " + className(label));
        else
            heading.insert(heading.end(), {"best on", "worst on"});
        heading.insert(heading.end(), {"kappa", "Raykar-Yu", "note"});
        Table table(heading);
        const std::size_t count = study_.ranking.size();
        for (std::size_t place = 0; place < count; ++place) {
            if (place == (rows_ + 1) / 2 && count > rows_) {
                table.add({"..."});
                place = count - rows_ / 2;
            }
            if (place < count) table.add(cellsOfWorker(study_.ranking[place]));
        }
        table.print();
        sayRest(count, "workers");
    }

    void printConfusion(std::uint32_t worker) const {
        say("\nWhat " + workerName(worker) + " says of each class");
        const Confusion& confusion = study_.workers[worker].confusion;
        const bool dense = set_.classes.size() <= kMostPrintedClasses;
        Cells heading = dense ? Cells{"class"} : Cells{"class", "says", "share"};
        for (Label said = 0; dense && said < set_.classes.size(); ++said) heading.push_back("says " + className(said));
        Table table(heading);
        for (Label truth = 0; truth < static_cast<Label>(set_.classes.size()); ++truth) {
            Cells cells{className(truth)};
            for (Label said = 0; dense && said < set_.classes.size(); ++said)
                cells.push_back(fixedDigits(confusion.chance(truth, said), 3));
            if (dense) table.add(cells);
            for (const Confusion::Cell& cell : confusion.row(truth))
                if (!dense && cell.count >= 0.5)
                    table.add({className(truth), className(cell.said), fixedDigits(confusion.chance(truth, cell.said), 3)});
        }
        table.print();
    }

    void printHardItems() const {
        say("\nThe hardest items, by the share of answers that agree with " + referenceWords());
        Cells heading{"item", "answers", "agree", "majority", "weighted", "dawid-skene", "posterior"};
        if (study_.judged > 0) heading.push_back(truthWord());
        if (study_.modelAnswers > 0) heading.push_back(std::string(kModelLabelled) + " answers");
        Table table(heading);
        for (const std::uint32_t item : std::span(study_.hardest).first(std::min(study_.hardest.size(), (rows_ + 1) / 2))) {
            const ItemResult& result = study_.items[item];
            Cells cells{shortLabelName(set_.items[item]), std::to_string(result.answers), percentOfLabels(result.agreement, 0)};
            for (const MethodResult& method : study_.methods) cells.push_back(className(method.verdicts.labels[item]));
            cells.push_back(fixedDigits(study_.by(Aggregation::dawidSkene).verdicts.confidence[item], 3));
            if (study_.judged > 0) cells.push_back(className(set_.truth[item]));
            cells.push_back(std::to_string(result.byModels));
            table.add(cells);
        }
        table.print();
    }

    void printForecast() const {
        const LabelForecast& forecast = labels_.forecast;
        say("\nAccuracy with fewer and more answers; in brackets 90 % of " + std::to_string(forecast.draws) + " draws" +
            (forecast.items < study_.hardest.size() ? " of " + std::to_string(forecast.items) + " items" : ""));
        Table table({"answers an item", "from", "price", "majority", "weighted", "dawid-skene"});
        for (const ForecastPoint& point : forecast.points) {
            const bool now = &point == &forecast.points[forecast.now];
            Cells cells{fixedDigits(point.answersPerItem, 1), point.measured ? "the answers" : "the fit",
                        now ? "0.00" : (point.price > 0 ? "+" : "-") + formatAmount(std::abs(point.price))};
            for (const ShareBand& accuracy : point.accuracy)
                cells.push_back(percentOfLabels(accuracy.value) +
                                (now && point.measured ? "" : " (" + rangeOfLabels(accuracy, 1) + ")"));
            table.add(cells);
        }
        table.print();
        const ForecastPoint &now = forecast.points[forecast.now], &last = forecast.points.back();
        const auto change = [&](Aggregation method) {
            const auto index = static_cast<std::size_t>(method);
            return percentOfLabels(now.accuracy[index].value) + " to " + percentOfLabels(last.accuracy[index].value);
        };
        if (last.more > 0)
            say(countedLabels(last.more, "more answer", "more answers") + " each would cost " + formatAmount(last.price) +
                ", and take the majority from " + change(Aggregation::majority) + " and Dawid-Skene from " +
                change(Aggregation::dawidSkene) + ".");
        if (!now.measured) say("Errors that workers share cannot be seen without the truth: expect less than the fit says.");
    }

    void printSpam() const {
        const SpamCost& spam = study_.spam;
        if (spam.workers == 0) return say("\nNo worker is a spammer or an adversary, as far as their answers show.");
        const LabelStudySettings& prices = labels_.settings;
        say("\nSpammers and adversaries: " + countedLabels(spam.workers, "worker", "workers") + " with " +
            countedLabels(spam.answers, "answer", "answers") + " (" +
            percentOfLabels(static_cast<double>(spam.answers) / static_cast<double>(set_.votes.size())) + ")" +
            (spam.seconds > 0 ? " in " + seconds(spam.seconds) : "") + ", who cost " + formatAmount(spam.money) + " at " +
            formatNumber(prices.pay) + " an answer and a fee of " + formatNumber(100 * prices.fee) + " %");
        Table table(study_.judged > 0 ? Cells{"method", "labels that change without them", "errors with them", "without"}
                                      : Cells{"method", "labels that change without them"});
        for (std::size_t method = 0; method < study_.methods.size(); ++method)
            table.add({aggregationName(kAggregations[method]), std::to_string(spam.changed[method]),
                       std::to_string(study_.judged - study_.methods[method].right),
                       std::to_string(study_.judged - spam.rightWithout[method])});
        table.print();
        if (spam.orphans > 0)
            say("Items that nobody else answered, and that then have no label: " + std::to_string(spam.orphans) + ".");
    }

private:
    using Cells = std::vector<std::string>;

    static void say(const std::string& line) { std::puts(line.c_str()); }
    void sayRest(std::size_t count, const std::string& table) const {
        if (count > rows_) say(std::to_string(count - rows_) + " more: --table " + table);
    }
    [[nodiscard]] bool hasClassColumns() const { return set_.classes.size() <= 5; }
    [[nodiscard]] std::string className(Label label) const {
        return label == kNoLabel ? kNoFigure : shortLabelName(set_.classes[label]);
    }
    [[nodiscard]] std::string workerName(std::uint32_t worker) const {
        return "worker " + shortLabelName(set_.workers[worker].name) +
               (set_.workers[worker].isModel ? std::string(" (") + kModelLabelled + ")" : "");
    }
    [[nodiscard]] std::string truthWord() const {
        return set_.truthIsModelLabelled ? std::string(kModelLabelled) + " truth" : "truth";
    }
    [[nodiscard]] std::string referenceWords() const {
        if (study_.judged == 0) return "Dawid-Skene";
        return "the " + truthWord() + (study_.judged < study_.hardest.size() ? " where it is known, else Dawid-Skene" : "");
    }

    [[nodiscard]] Cells cellsOfWorker(std::uint32_t index) const {
        const WorkerResult& worker = study_.workers[index];
        Cells cells{shortLabelName(set_.workers[index].name), std::to_string(worker.answers),
                    percentOfLabels(worker.accuracy.value), worker.answers > 0 ? rangeOfLabels(worker.accuracy, 0) : kNoFigure};
        const auto onClass = [&](Label label) { return percentOfLabels(worker.confusion.chance(label, label), 0); };
        for (Label label = 0; hasClassColumns() && label < set_.classes.size(); ++label)
            cells.push_back(worker.confusion.answers(label) >= 0.5 ? onClass(label) : kNoFigure);
        for (const Label label : {worker.best, worker.worst})
            if (!hasClassColumns())
                cells.push_back(label == kNoLabel ? kNoFigure : className(label) + " (" + onClass(label) + ")");
        Cells notes{flagName(worker.flag), set_.workers[index].isModel ? kModelLabelled : ""};
        std::erase(notes, "");
        cells.insert(cells.end(), {fixedDigits(worker.kappa, 2), fixedDigits(worker.spammerScore, 2), joinTexts(notes, ", ")});
        return cells;
    }

    const StudiedLabels& labels_;
    const LabelSet& set_;
    const LabelStudy& study_;
    std::size_t rows_;
};

}  // namespace

void printLabelStudy(const StudiedLabels& labels, std::size_t rows, const std::vector<std::uint32_t>& shownWorkers) {
    const LabelStudyPrinter printer(labels, rows);
    printer.printOverview();
    printer.printMethods();
    printer.printClasses();
    printer.printWorkers();
    for (const std::uint32_t worker : shownWorkers) printer.printConfusion(worker);
    printer.printHardItems();
    printer.printForecast();
    printer.printSpam();
}

}  // namespace loom::cli
