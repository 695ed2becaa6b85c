// Pictures of a run's subject, such as a hash ring or a roofline. A feature offers them through CourseFeature::addPictures.
#pragma once

#include <memory>
#include <vector>

#include "app/common/picture/drawing.h"
#include "core/io/report/report.h"
#include "core/results/trace/run.h"

namespace loom::picture {

// The quantities that fill the bars and axes of a picture. Each kind has its own list.
using PictureScale = std::vector<double>;

// What it shows depends only on the run, the cursor and the size, and reveals nothing that happens after the cursor. It may keep
// indexes of the run, whose trace may still grow. Not thread-safe.
class RunPicture {
public:
    virtual ~RunPicture() = default;

    // Fills the bounds of the drawing.
    virtual void draw(Drawing& out, Time cursor) = 0;
    // The same facts, for screen readers and for copying.
    [[nodiscard]] virtual ReportTable table(Time cursor) = 0;

    // Pictures of one kind that stand side by side each get the largest of their scales, so that lengths can be compared.
    [[nodiscard]] virtual PictureScale scaleAt(Time /*cursor*/) { return {}; }
    virtual void setLeastScale(const PictureScale& /*scale*/) {}
    // A picture that marks goals takes those of this file, which must outlive it, in place of those with which the run was made.
    virtual void takeGoalsOf(const ScenarioFile& /*file*/) {}
    // A picture that stands for the timeline shows only this span.
    virtual void zoom(Time /*from*/, Time /*to*/) {}
};

struct PictureKind {
    const char* name = "";  // in a lesson's `show`, and for --view and --figure
    Text title = {};
    bool (*suits)(const Run&) = nullptr;
    std::unique_ptr<RunPicture> (*make)(RunPtr) = nullptr;  // only for a run that it suits
};

}  // namespace loom::picture
