#include "core/features/crowd/model/label_results.h"

#include <cmath>
#include <cstdio>
#include <utility>

#include "core/base/money_text.h"
#include "core/io/report/number_formats.h"

namespace loom {

StudiedLabels::StudiedLabels(LabelSet inSet, LabelStudy inStudy)
    : set(std::move(inSet)), study(std::move(inStudy)), votes(VoteGroups::byItem(set)) {}

std::string LabelResults::shortened(const std::string& name) const {
    constexpr std::size_t kMaxBytes = 48;
    if (inWindow() || name.size() <= kMaxBytes) return name;
    const auto boundary = [&](std::size_t at) {
        while (at > 0 && (name[at] & 0xC0) == 0x80) --at;
        return at;
    };
    return name.substr(0, boundary(kMaxBytes / 2)) + "..." + name.substr(boundary(name.size() - kMaxBytes / 2 + 3));
}

Message LabelResults::workerName(std::uint32_t worker) const {
    const Labeller& who = set().workers[worker];
    return who.isModel ? Message("%1 (model-labelled)", {shortened(who.name)}) : Message::verbatim(shortened(who.name));
}

Message LabelResults::flagOf(std::uint32_t worker) const {
    const WorkerResult::Flag flag = study().workers[worker].flag;
    if (flag == WorkerResult::Flag::none) return {};
    return flag == WorkerResult::Flag::spammer ? Text("spammer", "label set") : Text("worse than chance");
}

Message LabelResults::flaggedWorkerName(std::uint32_t worker) const {
    return joinMessages({workerName(worker), flagOf(worker)}, Text("%1 · %2"));
}

Message LabelResults::methodName(Aggregation method) const {
    if (!inWindow()) return Message::verbatim(aggregationName(method));
    return Message("%select{Majority|Weighted votes|Dawid–Skene}1", {static_cast<int>(method)});
}

Message LabelResults::reference() const {
    if (study().judged == 0) return Message("Dawid–Skene's estimate");
    const Message truth("the %select{truth|model-labelled truth}1", {set().truthIsModelLabelled});
    return study().judged < study().hardest.size() ? Message("%1 where it is known, else Dawid–Skene", {truth}) : truth;
}

std::string LabelResults::money(double price) const {
    return currency.empty() ? formatAmount(price * priceScale) : formatMoney(price * priceScale, currency);
}

std::string labelDecimals(double value, int decimals) {
    char text[32];
    std::snprintf(text, sizeof text, "%.*f", decimals, std::abs(value) < 1e-12 ? 0 : value);  // avoids "-0.000"
    return std::isfinite(value) ? text : kNoFigure;
}

Message labelPercent(double share, int decimals) {
    return std::isfinite(share) ? Message("%1 %", {labelDecimals(100 * share, decimals)}) : Message::verbatim(kNoFigure);
}

}  // namespace loom
