// The view of the toy feature: a panel that is magenta if the scenario has a baton.
#include <QPainter>
#include <QWidget>

#include "app/frame/feature.h"
#include "app/session/studio/studio.h"
#include "app/views/canvas/vector_paintable.h"
#include "tests/extension/core/features/relay/baton.h"

namespace loom {

namespace {

class BatonPanel final : public QWidget, public VectorPaintable {
public:
    explicit BatonPanel(Studio* studio) : state_(studio->view()) {
        connect(&state_, &ViewState::runChanged, this, qOverload<>(&QWidget::update));
    }

    void paintVector(QPainter& painter, const QRect& target) override {
        painter.fillRect(target, palette().base());
        if (!state_.run() || state_.run()->scenario->file.of<Baton>().fetch <= 0) return;
        painter.fillRect(target.adjusted(10, 10, -10, -10), Qt::magenta);
    }

private:
    void paintEvent(QPaintEvent* /*event*/) override {
        QPainter painter(this);
        paintVector(painter, rect());
    }

    ViewState& state_;
};

}  // namespace

Feature relayFeature() {
    Feature feature;
    feature.addParts("watch", {{.key = "baton",
                                .english = "Baton",
                                .kind = ViewKind::figure,
                                .slot = ViewSlot::fold,
                                .make = makeWithStudio<BatonPanel>}});
    return feature;
}

}  // namespace loom
