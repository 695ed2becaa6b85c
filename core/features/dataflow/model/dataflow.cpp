#include "core/features/dataflow/model/dataflow.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>
#include <utility>

#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/dataflow/model/stage_cutter.h"

namespace loom {
namespace {

constexpr double kMaxDataflowPartitions = 16e6;  // summed over all datasets
constexpr double kMaxDatasetAmount = 1e24;       // B or flop

double sumOfPartitions(const std::vector<double>& values) { return std::accumulate(values.begin(), values.end(), 0.0); }

// Computes the sizes of one dataset from the earlier datasets. Errors name the dataset's keys.
class DatasetSizer {
public:
    DatasetSizer(const std::vector<Dataset>& earlier, Dataset& set) : earlier_(earlier), set_(set) {}

    // `room` is the maximum number of partitions.
    Status run(double room) {
        if (Status linked = checkParents(); !linked) return linked;
        set_.source = !has(DependencyKind::narrow) && !has(DependencyKind::wide);
        if (Status sound = checkKeys(); !sound) return sound;
        const double count = countPartitions();
        if (count > kMaxDataflowTasks)
            return failureAt("partitions", "'%1' has %2 partitions and %3 are accepted; use larger splits",
                             {set_.name, formatNumber(count), formatNumber(kMaxDataflowTasks)});
        if (count > room)
            return failureAt("partitions", "the datasets have more than %1 partitions in all",
                             {formatNumber(kMaxDataflowPartitions)});
        bySplits_ = set_.source && set_.partitions == 0 && set_.skew == PartitionSkew{};
        set_.partitions = static_cast<std::uint32_t>(count);
        if (Status equal = checkCounts(); !equal) return equal;
        spread(set_.source ? ownBytes() : inputBytes());
        if (!(set_.totalBytes <= kMaxDatasetAmount && sumOfPartitions(set_.works) <= kMaxDatasetAmount))
            return failureAt("bytes", "the bytes or the work of '%1' are beyond %2",
                             {set_.name, formatNumber(kMaxDatasetAmount)});
        return Done{};
    }

private:
    [[nodiscard]] bool has(DependencyKind kind) const { return ranges::count(set_.from, kind, &DatasetDependency::kind) > 0; }
    [[nodiscard]] double split() const { return set_.split > 0 ? set_.split : kUsualSplit; }

    [[nodiscard]] Status checkParents() const {
        std::set<std::pair<std::uint32_t, DependencyKind>> seen;
        for (const DatasetDependency& parent : set_.from) {
            if (parent.dataset >= earlier_.size()) return failureAt("from", "a dataset can only be derived from earlier ones");
            if (!seen.emplace(parent.dataset, parent.kind).second)
                return failureAt("from", "names '%1' twice", {earlier_[parent.dataset].name});
        }
        return Done{};
    }

    [[nodiscard]] Status checkKeys() const {
        const PartitionSkew& skew = set_.skew;
        if (set_.source && !set_.bytes && set_.partitionBytes.empty() && !set_.generated)
            return failureAt("bytes", "'%1' has no parent dataset, so it needs 'bytes' or 'generated'", {set_.name});
        if (!set_.source && (set_.split > 0 || set_.generated))
            return failureAt(set_.generated ? "generated" : "split",
                             "applies only to a source, but '%1' is derived from other datasets", {set_.name});
        if (skew != PartitionSkew{} && !set_.source && !has(DependencyKind::wide))
            return failureAt("skew", "applies only to a source or a shuffle; '%1' inherits the partitions of its parents",
                             {set_.name});
        if (!skew.weights.empty() && !(sumOfPartitions(skew.weights) > 0)) return failureAt("weights", "are all 0");
        return Done{};
    }

    [[nodiscard]] double countPartitions() const {
        if (set_.partitions > 0) return set_.partitions;
        std::uint32_t widest = 0;
        for (const DatasetDependency& parent : set_.from) {
            if (parent.kind == DependencyKind::narrow) return earlier_[parent.dataset].partitions;
            if (parent.kind == DependencyKind::wide) widest = std::max(widest, earlier_[parent.dataset].partitions);
        }
        for (const std::vector<double>* list : {&set_.skew.weights, &set_.partitionBytes, &set_.partitionWork})
            if (!list->empty()) return static_cast<double>(list->size());
        return set_.source ? std::max(1.0, std::ceil(set_.bytes.value_or(0) / split())) : widest;
    }

    [[nodiscard]] Status checkCounts() const {
        const Message own = Message("'%1' has %2 partitions", {set_.name, set_.partitions});
        for (const DatasetDependency& parent : set_.from)
            if (const Dataset& other = earlier_[parent.dataset];
                parent.kind == DependencyKind::narrow && other.partitions != set_.partitions)
                return failureAt("partitions", "%1 and '%2' has %3; only a shuffle changes their number",
                                 {own, other.name, other.partitions});
        std::vector<std::pair<const char*, const std::vector<double>*>> lists{
            {"weights", &set_.skew.weights}, {"partitionBytes", &set_.partitionBytes}, {"partitionWork", &set_.partitionWork}};
        if (const std::optional<RecordedStage>& recorded = set_.recorded)
            lists.insert(lists.end(), {{"recorded.spacing", &recorded->spacing},
                                       {"recorded.start", &recorded->start},
                                       {"recorded.fetch", &recorded->fetch},
                                       {"recorded.write", &recorded->write},
                                       {"recorded.fetched", &recorded->fetched}});
        for (const auto& [key, list] : lists)
            if (!list->empty() && list->size() != set_.partitions)
                return failureAt(key, "has %1 values, and %2", {list->size(), own});
        return Done{};
    }

    [[nodiscard]] std::vector<double> ownBytes() const {
        if (!set_.partitionBytes.empty()) return set_.partitionBytes;
        const double bytes = set_.bytes.value_or(0);
        std::vector<double> sizes = skewedSizes(set_.partitions, set_.skew);
        const bool cut = bySplits_ && set_.partitionWork.empty();
        for (std::size_t p = 0; p < sizes.size(); ++p)
            sizes[p] = cut ? std::min(split(), bytes - static_cast<double>(p) * split()) : sizes[p] * bytes / set_.partitions;
        return sizes;
    }

    std::vector<double> inputBytes() {
        std::vector<double> input(set_.partitions, 0);
        double shuffled = 0;
        for (const DatasetDependency& parent : set_.from) {
            const Dataset& other = earlier_[parent.dataset];
            if (parent.kind == DependencyKind::wide) shuffled += other.totalBytes * parent.combine;
            if (parent.kind != DependencyKind::narrow) continue;
            for (std::size_t p = 0; p < input.size(); ++p) input[p] += other.sizes[p];
        }
        if (!has(DependencyKind::wide)) return input;
        const bool recorded = set_.recorded && !set_.recorded->fetched.empty() && shuffled > 0;
        set_.shares = recorded ? set_.recorded->fetched : skewedSizes(set_.partitions, set_.skew);
        for (std::size_t p = 0; p < input.size(); ++p) {
            set_.shares[p] /= recorded ? shuffled : set_.partitions;
            input[p] += shuffled * set_.shares[p];
        }
        return input;
    }

    void spread(const std::vector<double>& input) {
        const double total = sumOfPartitions(input);
        const auto partOf = [&](double whole, std::size_t p) {
            if (total > 0) return whole * (input[p] / total);
            return set_.shares.empty() ? whole / set_.partitions : whole * set_.shares[p];
        };
        set_.sizes = set_.source ? input : set_.partitionBytes;
        for (std::size_t p = set_.sizes.size(); p < input.size(); ++p)
            set_.sizes.push_back(set_.bytes ? partOf(*set_.bytes, p) : set_.selectivity * input[p]);
        set_.works = set_.partitionWork;
        for (std::size_t p = set_.works.size(); p < input.size(); ++p)
            set_.works.push_back(partOf(set_.work, p) + set_.workPerByte * input[p]);
        set_.totalBytes = sumOfPartitions(set_.sizes);
    }

    const std::vector<Dataset>& earlier_;
    Dataset& set_;
    bool bySplits_ = false;  // all partitions but the last are whole splits
};

Status sizeDatasets(Dataflow& flow) {
    if (flow.spec.datasets.empty()) return failureAt("datasets", "names no dataset");
    std::set<std::string> names;
    double room = kMaxDataflowPartitions;
    for (const DatasetSpec& written : flow.spec.datasets) {
        const std::string place = "datasets[" + std::to_string(flow.datasets.size()) + "].";
        if (written.name.empty()) return failureAt(place + "name", "is empty");
        if (!names.insert(written.name).second) return failureAt(place + "name", "two datasets are called '%1'", {written.name});
        Dataset set;
        static_cast<DatasetSpec&>(set) = written;
        if (const Status sized = DatasetSizer(flow.datasets, set).run(room); !sized)
            return failureAt(place + sized.error().place, sized.error().cause);
        room -= set.partitions;
        flow.datasets.push_back(std::move(set));
    }
    return Done{};
}

Status settleActions(Dataflow& flow) {
    flow.actions = flow.spec.actions;
    if (flow.actions.empty()) flow.actions.push_back({.dataset = static_cast<std::uint32_t>(flow.datasets.size() - 1)});
    std::set<std::string> names;
    for (std::size_t a = 0; a < flow.actions.size(); ++a) {
        DataflowAction& action = flow.actions[a];
        const std::string place = "actions[" + std::to_string(a) + "].";
        const auto unknown = [&](std::uint32_t dataset) { return dataset >= flow.datasets.size(); };
        action.name = nameOfAction(action, a);
        if (!names.insert(action.name).second) return failureAt(place + "name", "two actions are called '%1'", {action.name});
        if (unknown(action.dataset) || ranges::any_of(action.uncache, unknown))
            return failureAt(place + "dataset", "names no dataset");
        if (ranges::any_of(action.after, [&](std::uint32_t other) { return other >= a; }))
            return failureAt(place + "after", "an action can only depend on earlier ones");
        if (action.output == StageOutput::shuffle && !flow.datasets[action.dataset].sharesShuffle)
            return failureAt(place + "output", "'shuffle' needs a dataset with 'sharesShuffle'; nobody else could read it");
    }
    return Done{};
}

}  // namespace

std::span<const std::string> Dataset::placesOf(std::uint32_t partition) const {
    if (places.empty()) return {};
    return places[partition % places.size()];
}

std::string nameOfAction(const DataflowAction& action, std::size_t number) {
    return action.name.empty() ? "job " + std::to_string(number) : action.name;
}

std::vector<double> skewedSizes(std::size_t count, const PartitionSkew& skew) {
    const auto all = static_cast<double>(count);
    if (!skew.weights.empty()) {
        std::vector<double> sizes = skew.weights;
        const double total = sumOfPartitions(sizes);
        for (double& size : sizes) size = size / total * all;
        return sizes;
    }
    std::vector<double> sizes(count, 1);
    double others = 0;
    for (std::size_t p = 1; p < count; ++p) {
        sizes[p] = portable(std::pow(static_cast<double>(p + 1), -skew.zipf));
        others += sizes[p];
    }
    const bool raised = skew.hot * (1 + others) > 1;
    for (double& size : sizes) size *= raised ? all * (1 - skew.hot) / others : all / (1 + others);
    if (raised) sizes[0] = all * skew.hot;
    return sizes;
}

Result<std::shared_ptr<const Dataflow>> makeDataflow(DataflowSpec spec) {
    auto flow = std::make_shared<Dataflow>();
    flow->spec = std::move(spec);
    for (const auto step : {sizeDatasets, settleActions, cutIntoStages})
        if (const Status done = step(*flow); !done) return done.error();
    return std::shared_ptr<const Dataflow>(std::move(flow));
}

}  // namespace loom
