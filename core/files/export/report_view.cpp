#include "core/files/export/report_view.h"

#include "core/base/units.h"

namespace loom {

ReportView::ReportView(const Run& ofRun, Language inLanguage)
    : run(ofRun),
      graph(*ofRun.scenario->graph),
      platform(*ofRun.scenario->platform),
      language(inLanguage),
      measures(ofRun),
      metrics(measures.metrics()),
      timeline(graph, platform, *ofRun.trace, TransferBars::no),
      bars(timeline.bars()) {
    timeline.update();
}

std::string ReportView::percent(double share, int digits) const {
    return say(Message("%1 %", {formatNumber(share * 100, digits)}));
}

}  // namespace loom
