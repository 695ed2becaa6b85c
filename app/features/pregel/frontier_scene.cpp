#include "app/features/pregel/frontier_scene.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/canvas/task_groups.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// Five stops of viridis, without its darkest end, which a dark theme would hide.
QColor vertexValueColor(double share) {
    constexpr std::array<QRgb, 5> kStops{0x46449B, 0x2A788E, 0x22A884, 0x7AD151, 0xFDE725};
    const double at = std::clamp(share, 0.0, 1.0) * (kStops.size() - 1);
    const std::size_t low = std::min(static_cast<std::size_t>(at), kStops.size() - 2);
    const auto mixed = [&](int (*channel)(QRgb)) {
        return qRound(std::lerp(channel(kStops[low]), channel(kStops[low + 1]), at - static_cast<double>(low)));
    };
    return {mixed(qRed), mixed(qGreen), mixed(qBlue)};
}

QColor vertexStateColor(VertexState state) {
    const Theme& theme = Theme::instance();
    if (state == VertexState::unreached) return theme.colors().grid;
    if (state == VertexState::lost) return theme.style(TaskState::failed).fill;
    if (state == VertexState::halted) return theme.style(TaskState::done).fill;
    return theme.style(state == VertexState::active ? TaskState::ready : TaskState::running).fill;
}

QColor vertexGroupColor(std::uint64_t number) { return groupColor(static_cast<std::uint8_t>(number % kGroupColors)); }

}  // namespace

VertexState FrontierScene::stateOf(std::size_t shown) const {
    if (failedWorkers[partitionOf(shown) % plan.workers()]) return VertexState::lost;
    const VertexMoment& moment = picture.at(shown, superstep);
    if (moment.superstep == superstep && !over) return moment.sends ? VertexState::sending : VertexState::active;
    return std::isinf(moment.value) ? VertexState::unreached : VertexState::halted;
}

bool FrontierScene::isLogarithmic() const { return plan.job->algorithm == VertexAlgorithm::pagerank && picture.least > 0; }

double FrontierScene::shareOf(double value) const {
    if (picture.greatest <= picture.least) return 0;
    if (isLogarithmic()) return std::log(value / picture.least) / std::log(picture.greatest / picture.least);
    // Halved so that the difference cannot overflow.
    return (value / 2 - picture.least / 2) / (picture.greatest / 2 - picture.least / 2);
}

double FrontierScene::valueAt(double share) const {
    if (isLogarithmic()) return picture.least * std::pow(picture.greatest / picture.least, share);
    const double value = std::lerp(picture.least, picture.greatest, share);
    return plan.job->algorithm == VertexAlgorithm::bfs ? std::round(value) : value;
}

QColor FrontierScene::colorOf(std::size_t shown) const {
    const VertexState state = stateOf(shown);
    if (colouring == VertexColouring::state || state == VertexState::lost) return vertexStateColor(state);
    if (colouring == VertexColouring::partition) return vertexGroupColor(partitionOf(shown));
    const double value = picture.at(shown, superstep).value;
    if (std::isinf(value)) return vertexStateColor(VertexState::unreached);
    return hasLabels(plan.job->algorithm) ? vertexGroupColor(static_cast<std::uint64_t>(value))
                                          : vertexValueColor(shareOf(value));
}

QString FrontierScene::idOf(std::size_t shown) const { return toQString(plan.job->graph->id(picture.vertices[shown])); }

QString FrontierScene::valueText(std::size_t shown) const {
    const double value = picture.at(shown, superstep).value;
    if (std::isinf(value)) return QStringLiteral("∞");
    return toQString(hasLabels(plan.job->algorithm) ? plan.job->graph->id(static_cast<std::uint32_t>(value))
                                                    : formatNumber(value, 3));
}

QString FrontierScene::valueTitle() const {
    const VertexAlgorithm algorithm = plan.job->algorithm;
    if (hasLabels(algorithm)) return tr("label");
    if (algorithm == VertexAlgorithm::bfs) return tr("hops");
    if (algorithm == VertexAlgorithm::sssp) return tr("distance");
    return algorithm == VertexAlgorithm::pagerank ? tr("rank") : tr("value");
}

QString FrontierScene::stateText(VertexState state) {
    const std::array texts{tr("not reached"), tr("halted"), tr("active"), tr("sending"), tr("lost")};
    return texts[static_cast<std::size_t>(state)];
}

QString FrontierScene::title() const {
    if (over) return tr("After superstep %L1").arg(superstep);
    return (repeated ? tr("Superstep %L1, again") : tr("Superstep %L1")).arg(superstep);
}

QString FrontierScene::totals() const {
    const auto count = [](double number) { return countText(static_cast<qulonglong>(number)); };
    if (over) return listed({labelled(tr("vertices"), count(plan.job->vertices)), labelled(tr("edges"), count(plan.job->edges))});
    const SuperstepProfile& step = plan.profile.supersteps[superstep];
    return listed({labelled(tr("active"), count(step.active)), labelled(tr("messages"), count(step.made))});
}

QString FrontierScene::notice() const {
    if (picture.vertices.size() < plan.job->graph->size())
        return tr("a sample of %L1 of the %L2 vertices").arg(picture.vertices.size()).arg(plan.job->graph->size());
    return picture.omitsEdges ? tr("a sample of %L1 of the %L2 edges").arg(picture.edges.size()).arg(plan.job->graph->edges)
                              : QString();
}

QList<VertexLegendEntry> FrontierScene::valueLegend() const {
    if (hasLabels(plan.job->algorithm)) return {{{}, tr("colour: label")}};
    QList<VertexLegendEntry> entries{{{}, valueTitle()}};
    for (const double share : {0.0, 0.5, 1.0}) {
        const QString text = toQString(formatNumber(valueAt(share), 3));
        if (entries.back().text != text) entries.push_back({vertexValueColor(shareOf(valueAt(share))), text});
    }
    if (plan.job->algorithm == VertexAlgorithm::bfs || plan.job->algorithm == VertexAlgorithm::sssp)
        entries.push_back({vertexStateColor(VertexState::unreached), QStringLiteral("∞")});
    return entries;
}

QList<VertexLegendEntry> FrontierScene::legend() const {
    QList<VertexLegendEntry> entries;
    if (colouring == VertexColouring::value) entries = valueLegend();
    if (colouring == VertexColouring::state)
        for (const VertexState state : {VertexState::sending, VertexState::active, VertexState::halted, VertexState::unreached})
            entries.push_back({vertexStateColor(state), stateText(state)});
    if (colouring == VertexColouring::partition) {
        entries.push_back(
            {{}, plan.partitions() > kGroupColors ? tr("partition mod %1").arg(int{kGroupColors}) : tr("partition")});
        for (std::uint32_t partition = 0; partition < std::min<std::uint32_t>(plan.partitions(), kGroupColors); ++partition)
            entries.push_back({vertexGroupColor(partition), QString::number(partition)});
    }
    if (ranges::find(failedWorkers, true) != failedWorkers.end())
        entries.push_back({vertexStateColor(VertexState::lost), stateText(VertexState::lost)});
    return entries;
}

}  // namespace loom
