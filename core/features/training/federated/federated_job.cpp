#include "core/features/training/federated/federated_job.h"

#include <cmath>
#include <map>
#include <numeric>
#include <string>
#include <utility>

#include "core/base/param_defs.h"
#include "core/base/portable.h"
#include "core/base/rng.h"
#include "core/features/training/learning/models.h"
#include "core/features/training/model/timed_model.h"
#include "core/features/training/model/training_job.h"
#include "core/model/cost/places.h"
#include "core/systems/stated_times.h"

namespace loom {

namespace {

constexpr double kMaxSiteRounds = 1e6;
constexpr double kMaxFederatedProducts = 5e10;  // samples times weights: about a minute
constexpr int kKeyExchangeTrips = 3;            // the protocol of Bonawitz et al. has four rounds, and one carries the update

Status findFederatedNodes(FederatedJob& job, const SystemInput& input) {
    for (std::size_t n = 0; n < input.platform.nodeCount(); ++n) {
        const NodeId node(n);
        const auto isCalled = [&](const std::string& word) { return word.empty() || answersTo(input.platform.node(node), word); };
        if (!input.platform.computes(node)) continue;
        if (!job.server.valid() && isCalled(input.params.text("server")))
            job.server = node;
        else if (isCalled(input.params.text("sites")))
            job.sites.push_back({node});
    }
    if (!job.server.valid()) return failure("`server` names no node that computes");
    if (job.sites.empty()) return failure("there is no site beside the server; add nodes, or change `sites`");
    for (FederatedJob::Site& site : job.sites) {
        const double roundTrip = messageCost(input.platform, job.server, site.node, input.setting.network).alpha +
                                 messageCost(input.platform, site.node, job.server, input.setting.network).alpha;
        if (!std::isfinite(roundTrip))
            return failure("the site %1 has no route to the server", {input.platform.node(site.node).name});
        site.keyExchange = job.isSecure ? kKeyExchangeTrips * roundTrip : 0;
    }
    return Done{};
}

Status inviteSites(FederatedJob& job, const SystemInput& input) {
    const auto sites = static_cast<double>(job.sites.size());
    job.invited = static_cast<std::uint32_t>(std::max(1.0, std::round(input.params.number("participation") * sites)));
    if (job.quorum(job.invited) > job.invited)
        return failure("a round needs %1 updates because of `%2`, but invites only %3 of the sites",
                       {job.quorum(job.invited), job.minSites > job.invited ? "minSites" : "secure", job.invited});
    if (static_cast<double>(job.rounds()) * (job.pools ? sites : job.invited) > kMaxSiteRounds)
        return failure("%1 rounds are too many for so many sites; raise `localSteps`, or lower the workload's `steps`",
                       {job.rounds()});
    std::vector<std::uint32_t> order(job.sites.size());
    std::iota(order.begin(), order.end(), 0U);
    RandomStream random(input.seed, Purpose::system, 0);
    for (std::uint64_t round = 0; round < job.rounds(); ++round) {
        for (std::size_t i = 0; i < job.invited; ++i) {
            std::swap(order[i], order[i + random.below(order.size() - i)]);
            job.invitations.push_back(order[i]);
        }
        std::sort(job.invitations.end() - job.invited, job.invitations.end());
    }
    return Done{};
}

Status divideRecords(FederatedJob& job, const std::optional<Learning>& learning, const Params& params) {
    const auto sites = static_cast<double>(job.sites.size());
    std::vector<double> shares(job.sites.size());
    for (std::size_t i = 0; i < shares.size(); ++i)
        shares[i] = portablePow(params.number("imbalance"), -static_cast<double>(i) / std::max(1.0, sites - 1));
    const double sum = std::accumulate(shares.begin(), shares.end(), 0.0);
    for (std::size_t i = 0; i < shares.size(); ++i) {
        shares[i] /= sum;
        job.sites[i].bytes = std::round(shares[i] * job.datasetBytes);
    }
    if (learning ? learning->model != Learning::Model::digits : params.number("skew") > 0)
        return failure("only the digits can be divided among sites; give the workload learn=digits");
    if (!learning) return Done{};
    if (shares.size() > trainingDigitCount())
        return failure("the %1 training digits are too few for %2 sites; without `learn` there may be more sites",
                       {trainingDigitCount(), shares.size()});
    // A step costs about two samples more than its batch, and an assessment about 200.
    const double batches = std::min(sites * static_cast<double>(job.batch), static_cast<double>(trainingDigitCount()));
    const double samples =
        3 * static_cast<double>(job.steps) * (batches + 2 * sites) + 200 * (static_cast<double>(job.rounds()) + sites);
    if (samples * static_cast<double>(learnerWeights(*learning)) > kMaxFederatedProducts)
        return failure("really learning from %1 samples would take too long; lower the workload's `steps`, `batch` or `width`",
                       {formatNumber(samples)});
    job.federation.emplace(*learning, shares, params.number("skew"));
    job.targetLoss = learning->targetLoss;
    return Done{};
}

// Transfers that begin together. Each takes as long as the busiest link of its route needs for all of them.
class SimultaneousTransfers {
public:
    explicit SimultaneousTransfers(const SystemInput& input) : platform_(input.platform), network_(input.setting.network) {}

    void add(NodeId from, NodeId to, double bytes) {
        for (const LinkId link : route(from, to))
            if (const LinkInfo& info = platform_.link(link); info.sharing != Sharing::fatpipe)
                busySeconds_[link] += bytes / (info.bandwidth * network_.bandwidthFactor);
    }
    double seconds(NodeId from, NodeId to, double bytes) {
        const MessageCost alone = messageCost(platform_, from, to, network_);
        double longest = bytes * alone.beta;
        for (const LinkId link : route(from, to)) longest = std::max(longest, busySeconds_[link] + bytes * network_.codecBeta);
        return alone.alpha + longest;
    }

private:
    [[nodiscard]] std::vector<LinkId> route(NodeId from, NodeId to) const {
        std::vector<LinkId> links;
        platform_.route(from, to, links);
        return links;
    }

    const Platform& platform_;
    NetworkFactors network_;
    std::map<LinkId, double> busySeconds_;
};

Status predictFederatedTimes(FederatedJob& job, const SystemInput& input) {
    const auto secondsOn = [&](NodeId node, double flop) { return flop / input.platform.node(node).speed; };
    double longestRound = 0;
    for (std::uint64_t round = 0; round < job.rounds(); ++round) {
        SimultaneousTransfers down(input), up(input);
        for (const std::uint32_t site : job.invitedTo(round)) {
            down.add(job.server, job.sites[site].node, job.modelBytes);
            up.add(job.sites[site].node, job.server, job.updateBytes);
        }
        double slowest = 0;
        for (const std::uint32_t site : job.invitedTo(round)) {
            const NodeId node = job.sites[site].node;
            slowest = std::max(slowest, down.seconds(job.server, node, job.modelBytes) +
                                            secondsOn(node, job.flopOf(job.stepsOf(round))) + job.sites[site].keyExchange +
                                            up.seconds(node, job.server, job.updateBytes));
        }
        longestRound = std::max(longestRound, slowest);
        job.federatedSeconds += slowest + secondsOn(job.server, job.averagingFlop);
    }
    SimultaneousTransfers records(input);
    for (const FederatedJob::Site& site : job.sites) records.add(site.node, job.server, site.bytes);
    for (const FederatedJob::Site& site : job.sites) {
        job.pooledSeconds = std::max(job.pooledSeconds, records.seconds(site.node, job.server, site.bytes));
        job.aloneSeconds = std::max(job.aloneSeconds, secondsOn(site.node, job.flopOf(job.allSteps())));
    }
    job.pooledSeconds += secondsOn(job.server, job.flopOf(job.onPooledData(job.allSteps())));
    const double timeout = input.params.numberOr("timeout", std::max(1.0, 3 * longestRound));
    if (!(std::max(job.pools ? job.pooledSeconds : job.federatedSeconds, timeout * static_cast<double>(job.rounds())) <=
          kMaxJobSeconds))
        return failure("the rounds or their timeouts would take more than thirty years");
    job.timeout = Time::fromSeconds(timeout);
    job.derivesTimeout = input.params.numberOr("timeout", 0) == 0;
    return Done{};
}

}  // namespace

RegistryEntry federatedEntry() {
    return {"federated",
            "Federated learning: sites train on their own records, and a server averages their models",
            "McMahan et al., AISTATS 2017; Bonawitz et al., CCS 2017",
            {choiceParam("mode", {"fedavg", "pooled"},
                         "fedavg: the model travels; pooled: all records go to the server, which trains"),
             textParam("server", "", "name, group or label of the server's node; unset: the first node").names(Referent::place),
             textParam("sites", "", "group or label of the nodes that hold records; unset: all but the server")
                 .names(Referent::place, IfDeleted::keep),
             integerParam("localSteps", "10", 1, 1e9, "steps that a site takes in a round"),
             numberParam("participation", "1", 0, 1, "share of the sites that a round invites; it invites at least one"),
             numberParam("skew", "0", 0, 1, "share of the examples that are dealt out by label; 0 is IID"),
             numberParam("imbalance", "1", 1, 1e6, "records of the first site divided by those of the last"),
             quantityParam("dataset", "100GB", Dimension::bytes, 1, 1e18, "size of the records of all sites together; assumed"),
             quantityParam("timeout", "", Dimension::time, 1e-6, 1e7,
                           "how long a round waits for updates; unset: three times the longest round by formula, at least 1 s"),
             integerParam("minSites", "1", 1, 1e6, "the fewest updates that are averaged; a round with fewer is abandoned"),
             booleanParam("secure", false, "secure aggregation: the server learns only the sum of the updates"),
             numberParam("expansion", "2", 1, 1e3, "with secure: the size of an update divided by that of the model")}};
}

Result<FederatedJob> makeFederatedJob(const SystemInput& input, SystemPlan& plan) {
    const JobForm<TrainingJob>::Made made = input.job.get<TrainingJob>();
    if (!made) return made.error();
    const TrainingJob& training = **made;
    const auto* model = std::get_if<TimedModel>(&training.model);
    if (model == nullptr) return failure("the model must be given by its size and times; use the workload 'training'");
    const Params& params = input.params;
    FederatedJob job;
    job.pools = params.text("mode") == "pooled";
    job.isSecure = params.boolean("secure");
    job.minSites = params.count("minSites");
    job.steps = training.steps.value_or(1);
    job.localSteps = params.count("localSteps");
    job.modelBytes = model->weights * model->bytesPerWeight;
    job.updateBytes = job.modelBytes * (job.isSecure ? params.number("expansion") : 1);
    job.datasetBytes = params.number("dataset");
    if (const Status found = findFederatedNodes(job, input); !found) return found.error();
    if (const Status drawn = inviteSites(job, input); !drawn) return drawn.error();
    job.batch = training.batch ? (*training.batch - 1) / job.invited + 1 : model->samples;
    double fastest = 0;
    for (const FederatedJob::Site& site : job.sites) fastest = std::max(fastest, input.platform.node(site.node).speed);
    const TimedModel times = timedModelAt(*model, fastest, input, plan);
    warnOfUnusedLayers(training, plan);
    job.sampleFlop = (times.forward + times.backward) / times.samples * fastest;
    job.updateFlop = times.update * fastest;
    job.averagingFlop = 2 * model->weights * job.invited;
    if (const Status divided = divideRecords(job, training.learning, params); !divided) return divided.error();
    if (const Status timed = predictFederatedTimes(job, input); !timed) return timed.error();
    return job;
}

}  // namespace loom
