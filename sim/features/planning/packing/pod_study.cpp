#include "sim/features/planning/packing/pod_study.h"

#include <cmath>

#include "core/base/ranges.h"
#include "core/features/jobs/clusters/kubernetes.h"
#include "core/features/jobs/packing/changed_packing.h"
#include "sim/features/planning/packing/pod_purchase.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {
namespace {

bool isOfNodeSize(const std::string& path) { return path == kClusterCores || path == kClusterMemory; }

// Nodes of that size take the place of today's workers, except for those with GPUs.
Result<PodSnapshot> snapshotOnSize(const PodInput& input, const PlanPoint& changes, const PlanPoint& point,
                                   const PodSnapshot& today) {
    const auto worker = ranges::find_if(today.problem.kinds, [&](const PodNodeKind& kind) {
        return !kind.isControlPlane && today.typeSizes[kind.type].gpus == 0;
    });
    const InstanceType own = worker != today.problem.kinds.end() ? today.typeSizes[worker->type] : InstanceType{.cores = 1};
    const double cores = quantityAt(point, kClusterCores, Dimension::number,
                                    ranges::count(point, kClusterCores, &Setting::path) > 0 ? 0 : own.cores);
    const double memory =
        quantityAt(point, kClusterMemory, Dimension::memory,
                   ranges::count(point, kClusterMemory, &Setting::path) > 0 ? -1 : own.memory / own.cores * cores);
    if (cores < 1 || cores > kMaxClusterCores || cores != std::floor(cores) || memory < 0)
        return failure("%1 is not a size of node, such as cores=8 or memory=32GiB", {settingsText(point)});
    const std::string name = cpuAndMemoryText({1000 * cores, memory > 0 ? memory : kUnlimitedAmount});
    Result<PodSnapshot> snapshot = input.snapshot(changes, {{name, static_cast<std::uint32_t>(cores), 0, memory}});
    if (!snapshot) return snapshot;
    std::vector<std::uint32_t> types;
    for (std::uint32_t type = 0; type < snapshot->problem.types; ++type)
        if (snapshot->typeSizes[type].gpus > 0 || type + 1 == snapshot->problem.types) types.push_back(type);
    snapshot->problem = withAddedTypes(std::move(snapshot->problem), types, std::vector(types.size(), kNoPlace), false);
    return snapshot;
}

// The mean price of the packing's nodes, by the scenario's prices.
void priceNodes(PodQuestion& question, const PodAnswer& answer, Messages& warnings) {
    if (!question.prices.list) return;
    const PackingProblem& problem = answer.snapshot.problem;
    double monthly = 0;
    for (const std::uint32_t k : answer.packing.kindOfNode) {
        if (problem.kinds[k].isControlPlane) continue;
        const Offer offer = offerOfType(question, answer.snapshot, problem.kinds[k].type);
        if (const Message lack("prices: no row is for the nodes '%1', so no cost is given", {offer.name}); !offer.isPriced)
            return ranges::count(warnings, lack) == 0 ? warnings.push_back(lack) : void();
        monthly += offer.monthly + offer.price / offer.monthsOfLife();
    }
    question.price = MoneyAmount{monthly / kHoursInMonth / std::max(1U, problem.workers(answer.packing.counts)),
                                 question.prices.list->currency};
}

// One packing under the varied values.
struct PodCell {
    PlanPoint point;
    PodStudy study;
    double cores = 0;
    std::uint32_t today = 0;
    bool fitsToday = false;
};

Result<PodCell> packCell(PodQuestion question, const PodInput& input, const PodSnapshot& today, PodCell cell,
                         const Progress& progress) {
    PlanPoint changes;
    for (const Setting& setting : cell.point) {
        const auto* key = ranges::find_if(
            kDemandKeys, [&](const DemandKey& each) { return setting.path == std::string("workload.assume.") + each.name; });
        const double value = settingNumber(setting.value);
        if (key != std::end(kDemandKeys) && !(value >= key->least && value <= key->most))
            return failure("%1 is out of range", {settingsText({&setting, 1})});
        if (key != std::end(kDemandKeys))
            question.demand.*key->value = value;
        else if (!isOfNodeSize(setting.path))
            changes.push_back(setting);
    }
    const bool resizes = ranges::any_of(cell.point, isOfNodeSize, &Setting::path);
    Result<PodSnapshot> snapshot = resizes           ? snapshotOnSize(input, changes, cell.point, today)
                                   : changes.empty() ? today
                                                     : input.snapshot(changes);
    if (!snapshot) return snapshot.error();
    if (question.demand.total() * static_cast<double>(snapshot->podNames.size()) > kMaxPackedPods)
        return failure("more than %1 pods", {kMaxPackedPods});
    *snapshot = withDemand(std::move(*snapshot), question.demand.total());
    const PodPacking packing = packPods(snapshot->problem, progress);
    const PodAnswer answer = podAnswerOf(std::move(*snapshot), packing, progress);
    const PackingProblem& problem = answer.snapshot.problem;
    priceNodes(question, answer, cell.study.warnings);
    reportOnPods(question, answer, cell.study);
    cell.study.summary.source = sourceOfPods(input, today);
    for (const std::uint32_t k : packing.kindOfNode) cell.cores += answer.snapshot.typeSizes[problem.kinds[k].type].cores;
    cell.today = problem.workers(problem.listed);
    cell.fitsToday = cell.study.met && cell.study.nodes <= cell.today && problem.added(packing.counts) == 0;
    return cell;
}

// Of sizes of nodes, the answer needs the fewest cores. Of other values, it is the last that today's nodes hold.
PodStudy studyOfCells(const PodQuestion& question, const std::vector<PodCell>& cells) {
    const bool resizes = ranges::any_of(question.axes, isOfNodeSize, &Axis::path);
    const PodCell& best = *std::ranges::min_element(cells, {}, [&](const PodCell& cell) {
        const auto place = static_cast<double>(&cell - cells.data());
        return std::tuple(!cell.study.met, resizes ? cell.cores : cell.fitsToday ? -place - 1 : place, cell.study.nodes);
    });
    const auto nameOf = [](PlanPoint point) {
        for (Setting& each : point)
            if (isOfNodeSize(each.path) || each.path.starts_with("workload.assume."))
                each.path.erase(0, each.path.rfind('.') + 1);
        return Message::verbatim(settingsText(point));
    };
    PodStudy study = best.study;
    PlanSummary& summary = study.summary;
    summary.answer = Message(Text("With %1: %2", "plan"), {nameOf(best.point), summary.answer});
    ReportValue rows = ReportValue::list();
    std::vector<SummaryPoint> points;
    for (const PodCell& cell : cells) {
        const double nodes = cell.study.nodes;
        const bool isEnough = resizes || cell.today == 0 ? cell.study.met : cell.fitsToday;
        points.push_back({static_cast<double>(points.size()),
                          nameOf(cell.point),
                          nameOf(cell.point),
                          {nodes, nodes, nodes},
                          cell.study.summary.options.front().point.cost,
                          isEnough ? PlanVerdict::sure : PlanVerdict::misses,
                          points.size(),
                          !cell.study.met ? Message("pods are left over")
                          : resizes || cell.today == 0
                              ? Message("%1 cores in all", {std::llround(cell.cores)})
                              : Message("%select{needs more nodes|today's nodes will do}1", {isEnough})});
        ReportValue row = dataOf(cell.study.report)["answer"];
        for (const Setting& each : cell.point)
            row[each.path] = std::isnan(settingNumber(each.value)) ? ReportValue(each.value) : settingNumber(each.value);
        row["frontier"] = &cell == &best;
        if (&cell == &best) study.report.front().data["answer"] = row;
        rows.add(row);
    }
    const auto chosen = static_cast<std::size_t>(&best - cells.data());
    study.report.front().data.merge(
        ReportValue::object({{"sentence", summary.answer}, {"frontier", ReportValue::list({chosen})}}));
    study.report.front().data["cells"] = rows;
    study.report.front().blocks.front().text = summary.answer;
    if (cells.size() == 1) return study;
    summary.points = std::move(points);
    summary.options = {{summary.points[chosen].name, summary.points[chosen]}};
    std::tie(summary.axis, summary.sizeTitle, summary.metricTitle) =
        std::tuple(PlanSummary::Axis::names, Text("configuration"), Text("nodes"));
    summary.goal = best.today > 0 ? std::optional<double>(best.today) : std::nullopt;
    study.report[1].table(pointsTable(summary));
    return study;
}

Result<PodStudy> packCells(const PodQuestion& question, const PodInput& input, const PodSnapshot& today, const PodStudy& empty,
                           const Progress& progress) {
    std::vector<PlanPoint> points{{}};
    for (const Axis& axis : question.axes)
        for (const PlanPoint& point : std::exchange(points, {}))
            for (const std::string& value : axis.values) points.push_back(changedPoint(point, {{axis.path, value}}));
    std::vector<PodCell> cells;
    for (const PlanPoint& point : points) {
        Result<PodCell> cell = packCell(question, input, today, {point, empty}, progress);
        if (!cell) return cell.error().file.empty() && !point.empty() ? failureAt("vary", cell.error().cause) : cell.error();
        cells.push_back(std::move(*cell));
    }
    return question.axes.empty() ? cells.front().study : studyOfCells(question, cells);
}

// Errors about a key have it as their place.
Result<PodStudy> answerPods(const PlanRequest& request, PodQuestion question, PodInput& input, const ScenarioFile& file,
                            PodStudy study, const Progress& progress) {
    for (const Setting& change : question.changes)
        if (const Status made = changePods(input.pods, change.path, change.value); !made)
            return failureAt("pods", made.error().cause);
    input.nodes.usableShare = question.usableShare;
    const Result<PodSnapshot> today = input.snapshot();
    if (!today) return today.error();
    if (today->podNames.empty() && today->unfit == 0)
        return failure("there are only the pods of DaemonSets and static pods, if any, which need no nodes of their own")
            .in(input.podFile);
    if (question.losesZone && today->problem.zones < 2)
        return failure("the loss of a zone needs a list of nodes whose labels name several zones").in(input.podFile);
    study.warnings = question.warnings;
    if (request.check || request.runs > 0 || !request.share.empty() || request.fit || !request.also.empty())
        study.warnings.push_back(
            Message("--check, --runs, --share, --fit and --also are not used: pods are packed, and no run is simulated"));
    question.runWords = request.input.runWords();
    for (std::string& word : request.input.optionWords()) question.runWords.push_back(std::move(word));
    if (study.keys.contains("minimise") && study.keys["minimise"] == kDefaultObjective) study.keys["minimise"] = kPlanCost;

    const bool hasOffers = question.prices.list && !offersIn(*question.prices.list).empty();
    const bool varies = !question.axes.empty() || !question.sizes.empty(),
               variesMonths = ranges::count(question.axes, "workload.assume.months", &Axis::path) > 0;
    const char* key = question.purchaseKeys.contains("budget")
                          ? "budget"
                          : keyOfPurchase(question.purchaseKeys, variesMonths ? ScenarioFile() : file);
    if (varies && key != nullptr) return failureAt(key, "chooses the nodes itself, so nothing else can be varied");
    if (varies && hasOffers)
        study.warnings.push_back(Message("prices: the offers are not compared, because something else is varied"));
    if (!varies && hasOffers && study.keys.contains("minimise") && study.keys["minimise"].ends_with("nodes"))
        study.warnings.push_back(Message("the offers are ranked by their cost, so the number of nodes is not minimised"));
    if (varies || (key == nullptr && !hasOffers)) return packCells(question, input, *today, study, progress);
    if (const Status bought = studyPodPurchase(std::move(question), input, file, progress, study); !bought) return bought.error();
    return study;
}

}  // namespace

Result<PodStudy> studyPods(const PlanRequest& request, const ScenarioFile& file, const Progress& progress) {
    if (!namesPodList(file)) return PodStudy{};
    PodStudy study{.keys = keysOfRequest(request, file)};
    const Result<PodQuestion> question = podQuestionOf(study.keys, file);
    Result<PodInput> input = readPodInput(request, file);
    if (!input) return input.error();
    const auto finished = ranges::count_if(input->pods.all, [](const PodSource& pod) { return hasPodEnded(pod.object); });
    const Result<PodSnapshot> stated = finished > 0 ? input->snapshot() : PodSnapshot{};
    const std::size_t live = stated ? stated->podNames.size() + stated->unfit : SIZE_MAX;
    if (finished > 0 && live == 0) return study;
    if (static_cast<std::size_t>(finished) > live && (!question || question->suitsReplay || request.fit)) {
        study.warnings.push_back(
            Message("most pods have finished, so this question replays them as a log of jobs, without Pending pods and without "
                    "the rules of Kubernetes; "
                    "a plan without a goal or other settings packs the others on nodes"));
        return study;
    }
    if (const Status suited = checkAsksNoTraining(request, "budget"); !suited) return suited.error();
    Result<PodStudy> answered =
        question ? answerPods(request, *question, *input, file, std::move(study), progress) : question.error();
    return answered || !answered.error().file.empty() ? answered : errorOfQuestion(answered.error(), request);
}

}  // namespace loom
