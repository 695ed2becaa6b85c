#include "app/features/editor/drawing/transfer_effect.h"

#include <algorithm>

#include <QGridLayout>
#include <QLabel>
#include <QPainter>

#include "app/features/editor/drawing/draft.h"
#include "app/frame/controls.h"
#include "app/style/theme.h"
#include "app/text/text.h"
#include "core/results/trace/metrics/link_use.h"
#include "core/results/trace/timeline.h"

namespace loom {

class EffectBar : public QWidget {
public:
    explicit EffectBar(bool current) : current_(current) {}
    void setShare(double share) {
        share_ = share;
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        const ThemeColors& colors = Theme::instance().colors();
        QPainter(this).fillRect(QRectF(0, 0, std::max(1.0, share_ * width()), height()),
                                current_ ? colors.accent : colors.border);
    }

private:
    bool current_;
    double share_ = 0;
};

namespace {

constexpr std::size_t kRecordsPerSlice = 1 << 16;
constexpr std::size_t kMaxRoutedRecords = 200'000;  // linkUse() cannot be cancelled

double meanTransferSeconds(const RunPtr& run, const Progress* progress) {
    if (!run) return 0;
    Timeline timeline(*run->scenario->graph, *run->scenario->platform, *run->trace);
    while (timeline.position() < run->trace->size() && !progress->cancelled()) timeline.update(kRecordsPerSlice);
    double sum = 0, count = 0;
    for (const Bar& bar : timeline.bars()) {
        if (bar.kind != BarKind::transfer) continue;
        sum += (bar.end - bar.begin).seconds();
        ++count;
    }
    return count > 0 ? sum / count : 0;
}

}  // namespace

TransferEffect::TransferEffect(QWidget* parent)
    : QWidget(parent), busiest_(plainLabel()), job_([this](const Figures& figures) { showFigures(figures); }) {
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(headingLabel(tr("Mean time of a transfer")), 0, 0, 1, 3);
    for (const bool now : {false, true}) {
        const Row& row = rows_[now] = {mutedLabel(now ? tr("now") : tr("before")), headingLabel(), new EffectBar(now)};
        row.name->setWordWrap(false);
        row.value->setWordWrap(false);
        row.value->setObjectName(now ? "transferNow" : "transferBefore");
        grid->addWidget(row.name, 1 + now, 0);
        grid->addWidget(row.bar, 1 + now, 1);
        grid->addWidget(row.value, 1 + now, 2);
    }
    busiest_->setMinimumWidth(1);
    grid->addWidget(busiest_, 3, 0, 1, 3);
    grid->setColumnStretch(1, 1);
    hide();
}

void TransferEffect::showRuns(const RunPtr& before, const RunPtr& now) {
    const auto measure = [before, now](const Progress* progress) {
        Figures figures{{meanTransferSeconds(before, progress), meanTransferSeconds(now, progress)}};
        if (!now || progress->cancelled() || now->trace->size() > kMaxRoutedRecords) return figures;
        const std::vector<LinkUse> use = linkUse(*now);
        double most = 0;
        const LinkInfo* loaded = nullptr;
        for (std::size_t l = 0; l < use.size(); ++l) {
            const LinkInfo& link = now->scenario->platform->link(LinkId(l));
            if (link.sharing != Sharing::shared || use[l].bytes / link.bandwidth <= most) continue;
            most = use[l].bytes / link.bandwidth;
            loaded = &link;
        }
        if (loaded != nullptr)
            figures.busiest = tr("The most loaded link is %1: what it carried takes %2 at its full bandwidth.")
                                  .arg(shortName(loaded->name), secondsText(most));
        return figures;
    };
    job_.request(measure, true);
}

void TransferEffect::showFigures(const Figures& figures) {
    setVisible(figures.seconds[1] > 0);
    busiest_->setText(figures.busiest);
    for (std::size_t i = 0; i < rows_.size(); ++i) {
        const double seconds = figures.seconds[i];
        rows_[i].value->setText(secondsText(seconds));
        rows_[i].bar->setShare(seconds > 0 ? seconds / std::ranges::max(figures.seconds) : 0);
        for (QWidget* part : std::array<QWidget*, 3>{rows_[i].name, rows_[i].bar, rows_[i].value}) part->setVisible(seconds > 0);
    }
}

}  // namespace loom
