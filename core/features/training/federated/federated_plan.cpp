#include "core/features/training/federated/federated_plan.h"

#include <array>
#include <limits>
#include <string>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/storage/storage.h"
#include "core/features/training/model/training_job.h"
#include "core/io/archive/run_schema.h"
#include "core/io/report/number_formats.h"
#include "core/model/graph/graph_builder.h"
#include "core/scenario/scenario.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr double kNoAccuracy = std::numeric_limits<double>::quiet_NaN();

// In the order of FederatedRule.
constexpr RuleText kFederatedRuleTexts[]{
    {Text("%node is invited to round %1, and trains on its own records (local steps: %2)."), {kAsNumber, kAsNumber}},
    {Text("Round %1 goes on without %node, which has failed or is too late."),
     {kAsNumber},
     Noun::number,
     {"missedUpdates", Text("updates missed"), MeasureUnit::number, Better::less}},
    {Text("%node is the server, and begins its part of round %1."), {kAsNumber}},
    {Text("The server averages the updates (%2) of round %1, weighted by the sites' records."),
     {kAsNumber, kAsNumber},
     Noun::number,
     {"rounds", Text("rounds averaged"), MeasureUnit::number, Better::neither}},
    {Text("Round %1 is abandoned and the model stays as it was: of the updates it needs %3, and has %2."),
     {kAsNumber, kAsNumber, kAsNumber},
     Noun::number,
     {"abandonedRounds", Text("rounds abandoned"), MeasureUnit::number, Better::less}},
    {Text("After round %1 the loss is %2 and the accuracy %3."), {kAsNumber, kAsNumber, kAsNumber}},
};

// Collects what metrics and tables need, and checks the rounds without the driver's code.
class FederatedTally final : public RuleFold {
public:
    struct Point {
        double time = 0, round = 0, loss = 0, accuracy = 0;
    };

    explicit FederatedTally(const FederatedPlan& plan) : updatesOfSite(plan.job.sites.size()), plan_(plan) {}

    void read(std::size_t index, const Record& record) override {
        if (record.kind == RecordKind::amountNoted && record.subject < noted_.size()) noted_[record.subject] = amountOf(record);
        if (record.kind == RecordKind::ruleApplied) readRule(index, record);
        if (record.kind == RecordKind::transferBegin && !plan_.job.pools)
            breaches.push_back({index, "federation", "records leave their site"});
        if (record.kind == RecordKind::transferEnd && record.subject < plan_.job.sites.size())
            pooledBytes += plan_.job.sites[record.subject].bytes;
        const bool begins = record.kind == RecordKind::computeBegin;
        if ((!begins && record.kind != RecordKind::computeEnd) || record.subject >= plan_.graph->taskCount()) return;
        if (record.subject / plan_.tasksOfRound() != round_)
            breaches.push_back({index, "round", "a task runs outside its round"});
        if (!plan_.isServerTask(record.task())) {
            ++(begins ? begun_ : arrived_);
            updatesOfSite[plan_.siteOf(record.task())] += begins ? 0 : 1;
        } else if (!begins) {
            ++round_;
            begun_ = arrived_ = 0;
        }
    }

    std::vector<Point> curve;
    std::vector<double> updatesOfSite;
    double pooledBytes = 0;

private:
    void readRule(std::size_t index, const Record& record) {
        const auto rule = static_cast<FederatedRule>(record.extra);
        if (rule == FederatedRule::assessed) curve.push_back({record.time.seconds(), noted_[0], noted_[1], noted_[2]});
        if (rule == FederatedRule::averaged && (noted_[1] != arrived_ || arrived_ < plan_.job.quorum(begun_)))
            breaches.push_back({index, "quorum", "the server averages too few updates, or not those that have arrived"});
    }

    const FederatedPlan& plan_;
    std::array<double, 3> noted_{};
    std::uint32_t round_ = 0, begun_ = 0, arrived_ = 0;
};

double federatedTraffic(const SystemTotals& totals) {
    return totals.all.bytesOf(FlowPurpose::weights) + static_cast<const FederatedTally&>(*totals.own).pooledBytes;
}

// Models travel as flows and are no data objects, so they inherit no residency rule from the records.
Result<TaskGraph> federatedGraph(const FederatedJob& job, const Platform& platform) {
    GraphBuilder builder;
    for (const FederatedJob::Site& site : job.sites) builder.addData("records-" + platform.node(site.node).name, site.bytes);
    TaskId previous;
    for (std::uint64_t round = 0; round < job.rounds(); ++round) {
        const auto add = [&](const char* kind, NodeId node, double flop) {
            TaskAttributes task;
            task.kind = kind;
            task.name = task.kind + "-" + std::to_string(round + 1) + "-" + platform.node(node).name;
            task.work = flop;
            task.terms.on = {platform.node(node).name};
            const TaskId id = builder.addTask(task);
            if (previous.valid()) builder.addEdge(previous, id);
            return id;
        };
        if (job.pools) {
            previous = add("train", job.server, job.flopOf(job.onPooledData(job.stepsOf(round))));
            for (std::size_t site = 0; site < job.sites.size(); ++site) builder.addInput(previous, DataId(site));
            continue;
        }
        for (const std::uint32_t site : job.invitedTo(round))
            builder.addInput(add("train", job.sites[site].node, job.flopOf(job.stepsOf(round))), DataId(site));
        previous = add("average", job.server, job.averagingFlop);
        for (const TaskId task : TaskSpan::consecutive(previous.value - job.invited, job.invited))
            builder.addEdge(task, previous);
    }
    return builder.build();
}

Result<std::shared_ptr<SystemPlan>> planFederated(const SystemInput& input) {
    auto plan = std::make_shared<FederatedPlan>();
    Result<FederatedJob> job = makeFederatedJob(input, *plan);
    if (!job) return failure("%1: %2", {"federated", job.error().cause});
    Result<TaskGraph> graph = federatedGraph(*job, input.platform);
    if (!graph) return graph.error();
    plan->job = std::move(*job);
    plan->graph = std::make_shared<const TaskGraph>(std::move(*graph));
    plan->dependsOnNetwork = true;
    if (plan->job.federation) plan->keyFigures = {"finalAccuracy"};
    plan->keyFigures.emplace_back("traffic");
    for (const FederatedJob::Site& site : plan->job.sites) plan->inputNodes.push_back(site.node);
    plan->pinnedNodes = plan->inputNodes;
    plan->pinnedNodes.push_back(plan->job.server);
    if (ranges::any_of(plan->pinnedNodes, [&](NodeId node) { return !input.platform.node(node).accelerators.empty(); }))
        plan->warnings.push_back(
            Message("federated learning ignores accelerators: it scales the workload's times by each node's 'speed'"));
    if (input.params.isGiven("expansion") && !plan->job.isSecure)
        plan->warnings.push_back(
            Message("federated: `expansion` has no effect without `secure`").tagged(MessageTag::unusedSetting));
    if (!plan->job.pools)
        plan->baselineNote = Message(
            "Federated training moves no records, with or without the rules. For the cost of keeping them at their sites, "
            "compare "
            "its time and accuracy with those of pooled data.");
    return std::shared_ptr<SystemPlan>(std::move(plan));
}

Status checkFederatedRun(Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    if (file.of<Storage>() != Storage())
        scenario.warnings.push_back(
            Message("the system %1 keeps its data on the nodes, and does not use 'storage'", {file.system->name}));
    return Done{};
}

}  // namespace

const FederatedPlan::Baselines& FederatedPlan::baselines() const {
    std::call_once(trained_, [this] {
        baselines_ = {kNoAccuracy, kNoAccuracy, std::vector(job.sites.size(), kNoAccuracy)};
        if (!job.federation) return;
        const auto accuracyOf = [this](const Federation::Dataset& data, LocalSteps steps) {
            return data.learner->assess(job.federation->train(data, data.learner->firstWeights(), steps)).accuracy.value_or(0);
        };
        baselines_.pooled = accuracyOf(job.federation->pooled(), job.onPooledData(job.allSteps()));
        baselines_.meanAlone = 0;
        for (std::size_t site = 0; site < job.sites.size(); ++site) {
            baselines_.alone[site] = accuracyOf(job.federation->sites()[site], job.allSteps());
            baselines_.meanAlone += baselines_.alone[site] / static_cast<double>(job.sites.size());
        }
    });
    return baselines_;
}

std::vector<Figure> FederatedPlan::figures(const SystemTotals& totals) const {
    std::vector<Figure> all{{"traffic", federatedTraffic(totals)}};
    const std::vector<FederatedTally::Point>& curve = static_cast<const FederatedTally&>(*totals.own).curve;
    if (!job.federation || curve.empty()) return all;
    all.insert(all.end(), {{"finalAccuracy", curve.back().accuracy},
                           {"pooledAccuracy", baselines().pooled},
                           {"aloneAccuracy", baselines().meanAlone},
                           {"finalLoss", curve.back().loss}});
    if (!job.targetLoss) return all;
    const auto reached =
        ranges::find_if(curve, [&](const FederatedTally::Point& point) { return point.loss <= *job.targetLoss; });
    all.push_back({"missedTarget", reached == curve.end() ? 1.0 : 0.0});
    if (reached != curve.end()) all.insert(all.end(), {{"timeToTarget", reached->time}, {"roundsToTarget", reached->round}});
    return all;
}

std::vector<ReportTable> FederatedPlan::tables(const SystemTotals& totals) const {
    const auto& seen = static_cast<const FederatedTally&>(*totals.own);
    const ReportColumn accuracy = shareColumn({"accuracy", Text("accuracy", "data-parallel")});
    const ReportColumn time = quantityColumn({"time", Text("time")}, kAsTime);

    ReportTable compared =
        namedTable({"baselines", Text("Beside pooled and local training")}, {"training", Text("training", "federated")});
    compared.addColumns({accuracy, time, quantityColumn({"traffic", Text("network traffic")}, kAsBytes)});
    compared.addNamed("run",
                      {seen.curve.empty() ? kNoAccuracy : seen.curve.back().accuracy,
                       totals.all.lastCommit.isNever() ? 0 : totals.all.lastCommit.seconds(), federatedTraffic(totals)},
                      Text("this run"));
    compared.addNamed("pooled", {baselines().pooled, job.pooledSeconds, job.datasetBytes}, Text("pooled data (time by formula)"));
    compared.addNamed("alone", {baselines().meanAlone, job.aloneSeconds, 0}, Text("each site alone (time by formula)"));

    ReportTable sites = namedTable({"sites", Text("Sites", "federated")}, {"site", Text("site", "federated")});
    sites.addColumns({quantityColumn({"records", Text("records", "federated")}, kAsBytes),
                      quantityColumn({"updates", Text("updates received")})});
    for (std::size_t site = 0; site < job.sites.size(); ++site) {
        sites.addNamed(platform->node(job.sites[site].node).name, {job.sites[site].bytes, seen.updatesOfSite[site]});
        if (!job.federation) continue;
        const Federation::Dataset& data = job.federation->sites()[site];
        sites.extendRow({static_cast<double>(data.examples), static_cast<double>(data.classes), baselines().alone[site]});
    }
    if (!job.federation) return {compared, sites};
    sites.addColumns({quantityColumn({"examples", Text("examples", "federated")}),
                      quantityColumn({"classes", Text("classes", "federated")}),
                      shareColumn({"aloneAccuracy", Text("accuracy alone")})});

    ReportTable loss = namedTable({"loss", Text("Loss")}, {"round", Text("round", "federated")});
    loss.addColumns({time, quantityColumn({"loss", Text("loss")}), accuracy});
    for (const FederatedTally::Point& point : seen.curve) {
        loss.addNamed(formatNumber(point.round, 15), {point.time, point.loss, point.accuracy});
    }
    return {compared, sites, loss};
}

std::vector<ExpectedFigure> FederatedPlan::laws() const {
    const Message note("it assumes no failures or enclaves, and that all sites send at once over shared links");
    if (job.pools) return {{{"makespan", job.pooledSeconds}, Message("upload of the records + steps × step"), "", note}};
    const char* const source = "McMahan et al., AISTATS 2017";
    const double bytes = static_cast<double>(job.invitations.size()) * (job.modelBytes + job.updateBytes);
    return {{{"makespan", job.federatedSeconds}, Message("Σ (max(download + local steps + upload) + averaging)"), source, note},
            {{"traffic", bytes}, Message("rounds × invited sites × (model + update)"), source, Message()}};
}

std::unique_ptr<RuleFold> FederatedPlan::rules() const { return std::make_unique<FederatedTally>(*this); }

std::shared_ptr<RecordSink> FederatedPlan::tally() const { return rules(); }

Message FederatedPlan::summary(std::span<const Figure> all, double makespan) const {
    const auto shown = [&](const char* name, NumberFormat format) { return format(figureValue(all, name).value_or(0)); };
    if (const double abandoned = figureValue(all, "abandonedRounds").value_or(0); abandoned > 0)
        return Message("Federated training takes %1, but abandons %2 of its %3 rounds for lack of updates.",
                       {formatDuration(makespan), formatNumber(abandoned, 15), job.rounds()});
    if (!job.federation)
        return Message("%select{Federated|Pooled}1 training takes %2 and moves %3.",
                       {job.pools, formatDuration(makespan), shown("traffic", bytesText)});
    return Message(
        "%select{Federated|Pooled}1 training takes %2 and moves %3. Its accuracy is %4, against %select{%5 with pooled data and "
        "|}1%6 "
        "for a site alone.",
        {job.pools, formatDuration(makespan), shown("traffic", bytesText), shown("finalAccuracy", percentOf),
         shown("pooledAccuracy", percentOf), shown("aloneAccuracy", percentOf)});
}

System federatedSystem() {
    SystemTexts texts{Text("stage"), {std::begin(kFederatedRuleTexts), std::end(kFederatedRuleTexts)}};
    texts.gauges = {
        {{"accuracy", Text("accuracy", "data-parallel")}}, {{"loss", Text("loss")}}, {{"updates", Text("updates received")}}};
    texts.figures = {{"traffic", Text("network traffic"), MeasureUnit::bytes, Better::less},
                     {"finalAccuracy", Text("final accuracy"), MeasureUnit::share, Better::more},
                     {"pooledAccuracy", Text("accuracy with pooled data"), MeasureUnit::share, Better::more},
                     {"aloneAccuracy", Text("mean accuracy of a site alone"), MeasureUnit::share, Better::more},
                     {"finalLoss", Text("final loss"), MeasureUnit::number, Better::less},
                     {"missedTarget", Text("target loss missed (1: yes)"), MeasureUnit::number, Better::less},
                     {"timeToTarget", Text("time to the target loss"), MeasureUnit::seconds, Better::less},
                     {"roundsToTarget", Text("rounds to the target loss"), MeasureUnit::number, Better::less}};
    return {.entry = federatedEntry(),
            .words = std::move(texts),
            .plan = planFederated,
            .accepts = {&TrainingJob::kForm},
            .family = "federated",
            .remedies = {{Text("Invite every site, and average however few updates arrive"),
                          {{"participation", "1"}, {"minSites", "1"}}}},
            .variedParameter = "mode",
            .variedValues = {"fedavg", "pooled"},
            .variesByDefault = true,
            .pinsTasks = true,
            .savedFormat = kWithSites,
            .checkScenario = checkFederatedRun};
}

}  // namespace loom
