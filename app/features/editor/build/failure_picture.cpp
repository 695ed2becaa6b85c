#include "app/features/editor/build/failure_picture.h"

#include "app/features/editor/editor_hooks.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/session/studio/studio.h"
#include "app/views/timecanvas/time_canvas.h"
#include "app/views/timeline/timeline_view.h"

namespace loom {

FailurePicture::FailurePicture(Studio* studio, QWidget* parent)
    : QStackedWidget(parent), state_(&studio->view()), timeline_(new TimelineView(state_)) {
    addWidget(timeline_);
    connect(timeline_, &TimelineView::crashMoved, &studio->faults(), &FaultEditor::moveCrash);
    connect(state_, &ViewState::runChanged, this, &FailurePicture::followRun);
    followRun();
}

void FailurePicture::followRun() {
    const bool lacksTasks = state_->run() && state_->run()->scenario->graph->taskCount() == 0;
    if (lacksTasks && withoutTasks_ == nullptr) {
        withoutTasks_ = askFeatures(&EditorHooks::makeCanvasWithoutTasks, *state_);
        addWidget(withoutTasks_);
    }
    setCurrentIndex(lacksTasks ? 1 : 0);
}

VectorPaintable& FailurePicture::figure() const {
    if (currentWidget() == timeline_) return *timeline_;
    return *withoutTasks_;
}

void FailurePicture::finishRendering() {
    if (currentWidget() == timeline_) return timeline_->finishRendering();
    ViewHooks::finishAll(*withoutTasks_);
}

}  // namespace loom
