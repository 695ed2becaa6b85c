// A figure whose options are those of the study that it shows.
#pragma once

#include "app/views/canvas/vector_paintable.h"

namespace loom {

template <class Figure, class Study>
class StudyFigure : public Figure {
public:
    explicit StudyFigure(Study* study) : study_(study) {}

    [[nodiscard]] FigureOptions figureOptions() const override { return study_->options(); }
    void setFigureOptions(const FigureOptions& options) override { study_->setOptions(options); }

private:
    Study* study_;
};

}  // namespace loom
