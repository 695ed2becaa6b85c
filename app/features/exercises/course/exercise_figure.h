// The question or the solution of an exercise as a figure, in words, and on a sheet.
#pragma once

#include <memory>

#include "app/features/programs/course/history_bars.h"
#include "app/features/programs/course/ordered_picture.h"
#include "sim/features/programs/exercise_solution.h"

namespace loom::picture {

using SolutionPtr = std::shared_ptr<const ExerciseSolution>;

class ExerciseFigure {
public:
    ExerciseFigure(SolutionPtr solution, bool isQuestion, Language language);

    [[nodiscard]] bool empty() const { return diagram_.rows.empty(); }
    // The size at which nothing is left out.
    [[nodiscard]] Point sizeIn(const Drawing& out) const;
    void draw(Drawing& out) const;
    // What the figure shows, in order. Together they are its alternative text.
    [[nodiscard]] Messages sentences() const;
    // Of a history: the operation at that place, with its process.
    [[nodiscard]] Message operationWords(std::size_t place) const;
    // Of a solution: what the exercise computes, or the last state of each process.
    [[nodiscard]] ReportTable table() const;
    [[nodiscard]] std::string svgFile() const;
    // For a printed page. A solution that is too wide for it is cut into parts where no message travels.
    [[nodiscard]] std::string svgElements() const;

private:
    void orderRows();
    [[nodiscard]] Point sizeInSvg() const;
    [[nodiscard]] Drawing svgDrawing(double width) const;
    [[nodiscard]] std::string alternativeText() const;
    [[nodiscard]] ExerciseFigure partOf(Time begin, Time end) const;
    [[nodiscard]] std::vector<ExerciseFigure> partsForPrint() const;
    [[nodiscard]] HistoryLayout barsIn(const Drawing& out) const;

    SolutionPtr solution_;
    Language language_;
    OrderedDiagram diagram_;  // a history has only its rows
};

// A web page for printing: the question, and on a page of its own the solution if that is wanted.
std::string exerciseSheet(const SolutionPtr& solution, bool withSolution, Language language);

}  // namespace loom::picture
