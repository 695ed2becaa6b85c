// The bounded tables of the report, and what it takes to make the run again.
#include <algorithm>

#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/export/report_parts.h"
#include "core/text/text_escape.h"
#include "core/trace/critical_chain.h"
#include "core/trace/link_use.h"

namespace loom {

namespace {

constexpr std::size_t kMostChain = 60, kMostLinkRows = 20, kMostAttemptRows = 500;
constexpr std::size_t kMostNames = 60;  // characters
constexpr std::size_t kMostScenarioText = 65'536;

Phrase causePhrase(ChainCause cause) {
    switch (cause) {
        case ChainCause::start: return Phrase::causeStart;
        case ChainCause::input: return Phrase::causeInput;
        case ChainCause::core: return Phrase::causeCore;
        case ChainCause::added: return Phrase::causeAdded;
        case ChainCause::retry: return Phrase::causeRetry;
    }
    return Phrase::causeStart;
}

Phrase endPhrase(const Bar& bar) {
    if (bar.loss != LossCause::own) return bar.loss == LossCause::group ? Phrase::endGroup : Phrase::endScheduler;
    switch (bar.kind) {
        case BarKind::compute: return Phrase::endCommitted;
        case BarKind::lost: return Phrase::endLost;
        case BarKind::stopped: return Phrase::endStopped;
        default: return Phrase::endOpen;
    }
}

// Of an attempt on several nodes all their names, as far as there is room.
std::string nodesOf(const ReportView& view, std::size_t first) {
    std::string names = view.platform.node(view.bars[first].node).name;
    std::size_t more = 0;
    for (std::size_t i = first + 1; i < view.bars.size() && view.bars[i].isPart; ++i) {
        if (view.bars[i].node == view.bars[i - 1].node) continue;
        if (names.size() < kMostNames) names += ", " + view.platform.node(view.bars[i].node).name;
        else ++more;
    }
    return more > 0 ? names + " +" + std::to_string(more) : names;
}

}  // namespace

std::string endText(const ReportView& view, std::size_t bar) {
    std::string text = view.say(endPhrase(view.bars[bar]));
    if (view.bars[bar].isCopy) text = view.say(Phrase::counted, text, view.say(Phrase::backupCopy));
    const auto saved = view.timeline.restores().find(static_cast<std::uint32_t>(bar));
    if (saved == view.timeline.restores().end()) return text;
    return view.say(Phrase::counted, text, view.say(Phrase::goesOn, view.percent(saved->second.done / 1e6)));
}

std::string chainSection(const ReportView& view) {
    const std::vector<ChainStep> chain = criticalChain(view.run);
    HtmlTable table({view.say(Phrase::task), view.say(Phrase::node), view.say(Phrase::begin), view.say(Phrase::end),
                     view.say(Phrase::duration), view.say(Phrase::waitedFor), view.say(Phrase::gap)}, "ttnnntn");
    const std::size_t first = chain.size() - std::min(chain.size(), kMostChain);
    for (std::size_t i = first; i < chain.size(); ++i) {
        const ChainStep& step = chain[i];
        table.add({std::string(view.graph.name(step.task)), view.platform.node(step.node).name, secondsText(step.begin),
                   secondsText(step.end), secondsText(step.end - step.begin), view.say(causePhrase(step.cause)), secondsText(step.gap)});
    }
    return heading(view.say(Phrase::chain)) + paragraph(view.say(Phrase::chainNote)) + table.html() +
           leftOut(view, chain.size() - first, chain.size());
}

std::string linksSection(const ReportView& view) {
    const std::vector<LinkUse> uses = linkUse(view.run);
    std::vector<std::size_t> used;
    for (std::size_t l = 0; l < uses.size(); ++l)
        if (uses[l].peak > 0) used.push_back(l);
    if (used.empty()) return heading(view.say(Phrase::links)) + paragraph(view.say(Phrase::noTransfers));
    const std::size_t shown = std::min(used.size(), kMostLinkRows);
    stableSort(used, [&](std::size_t a, std::size_t b) { return uses[a].busySeconds > uses[b].busySeconds; });
    HtmlTable table({view.say(Phrase::link), view.say(Phrase::bandwidth), view.say(Phrase::transfers), view.say(Phrase::bytesMoved),
                     view.say(Phrase::busyShare), view.say(Phrase::peak)}, "tnnnnn");
    for (std::size_t i = 0; i < shown; ++i) {
        const LinkUse& use = uses[used[i]];
        const LinkInfo& link = view.platform.link(LinkId(used[i]));
        const double share = view.end() > 0 ? use.busySeconds / view.end() : 0;
        table.add({link.name, formatQuantity(link.bandwidth, Dimension::bandwidth), std::to_string(use.transfers),
                   formatQuantity(use.bytes, Dimension::bytes), view.percent(share), std::to_string(use.peak)});
    }
    return heading(view.say(Phrase::links)) + paragraph(view.say(Phrase::linksNote)) + table.html() + leftOut(view, shown, used.size());
}

std::string attemptsSection(const ReportView& view) {
    HtmlTable table({view.say(Phrase::task), view.say(Phrase::attempt), view.say(Phrase::node), view.say(Phrase::lane),
                     view.say(Phrase::begin), view.say(Phrase::end), view.say(Phrase::duration), view.say(Phrase::ended)}, "tntnnnnt");
    std::size_t attempts = 0;
    for (std::size_t i = 0; i < view.bars.size(); ++i) {
        const Bar& bar = view.bars[i];
        if (!isAttempt(bar) || ++attempts > kMostAttemptRows) continue;
        table.add({std::string(view.graph.name(bar.task)), std::to_string(bar.attempt), nodesOf(view, i),
                   std::to_string(bar.lane), secondsText(bar.begin), secondsText(bar.end), secondsText(bar.end - bar.begin),
                   endText(view, i)});
    }
    return heading(view.say(Phrase::attemptTable)) +
           folded(view.say(Phrase::show), table.html() + leftOut(view, std::min(attempts, kMostAttemptRows), attempts));
}

std::string reproduceSection(const ReportView& view, const ReportOptions& options) {
    HtmlTable table({view.say(Phrase::fact), view.say(Phrase::value)}, "tt");
    const auto row = [&](Phrase what, const std::string& text) {
        if (!text.empty()) table.add({view.say(what), text});
    };
    row(Phrase::seed, std::to_string(view.run.scenario->file.seed));
    row(Phrase::fingerprintOf, fingerprint(*view.run.trace));
    row(Phrase::version, options.version.empty() ? "" : "clusterloom " + options.version);
    row(Phrase::command, options.command);
    row(Phrase::records, std::to_string(view.run.trace->size()));
    row(Phrase::wall, secondsText(view.run.wallSeconds));
    std::string out = heading(view.say(Phrase::reproduce)) + table.html();
    const std::string scenario = formatScenario(view.run.scenario->file);
    if (scenario.size() > kMostScenarioText) return out + paragraph(view.say(Phrase::scenarioCut));
    return out + folded(view.say(Phrase::scenarioText), "<pre>" + xmlText(scenario) + "</pre>\n");
}

}  // namespace loom
