#include "app/pages/start/example_cards.h"

#include <algorithm>

#include <QCoreApplication>
#include <QLocale>

#include "app/session/document/examples.h"
#include "app/text/job_traits.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/model/platform/computing_nodes.h"

namespace loom {

namespace {

struct ExamplePhrases {
    Q_DECLARE_TR_FUNCTIONS(ExampleWords)

public:
    // The path of each returned card is only the name of the example's folder.
    static std::vector<ExampleCard> known();
};

std::vector<ExampleCard> ExamplePhrases::known() {
    using enum Miniature::Kind;
    return {
        {"01-canonical-graph", tr("Ten tasks, three processors"), tr("Every scheduling course draws this graph."), graph},
        {"05-node-crash", tr("A node dies"), tr("Finished work is lost. Which, and who repeats it?"), schedule},
        {"13-raft-partition", tr("Who is the leader?"), tr("Raft servers agree on a log while the network splits."), schedule},
        {"07-contended-uplink", tr("The full uplink"), tr("A shuffle has to pass the narrow links between racks."), network},
        {"06-cholesky-four-schedulers", tr("Cholesky, four schedulers"),
         tr("The same work on heterogeneous nodes. How much does the scheduler matter?"), graph},
        {"04-straggler", tr("One slow node"), tr("The whole job waits for a straggler. What would help?"), schedule},
        {"14-gossip", tr("How news spreads"), tr("Gossip: in each round, every informed node tells another."), schedule},
        {"02-image-recognition", tr("Image recognition"), tr("A job that this computer can also run for real."), graph},
        {"03-montage-heterogeneous", tr("A mosaic of the sky"), tr("A wide workflow has a serial bottleneck."), graph},
        {"11-grahams-anomalies", tr("Does one more node help?"), tr("Add a node to Graham's example and see."), schedule},
        {"08-cut-link", tr("A cut link"), tr("Transfers stall until the link is repaired."), schedule},
        {"09-shared-cores", tr("Shared cores"), tr("Long and short tasks share the cores of one node."), schedule},
        {"10-write-your-own", tr("A scheduler of your own"), tr("HEFT as a page of Lua, ready to be changed."), graph},
        {"15-wide-jobs", tr("Jobs over several nodes"), tr("A batch job loses a node and restarts from its checkpoint."),
         schedule},
        {"16-backup-copies", tr("Speculative execution"),
         tr("A straggler is started again elsewhere. The first attempt to finish wins."), schedule},
        {"17-growing-graph", tr("A graph that grows"), tr("Tasks arrive that the scheduler did not know of."), graph},
        {"18-shared-cluster", tr("One cluster for all"), tr("Workloads share the cores, and an urgent one takes priority."),
         schedule},
        {"19-backfilling", tr("Why does my job wait?"), tr("Backfilling: small jobs fill the gaps before a reservation."),
         schedule},
        {"20-autoscaling", tr("A cluster that grows"), tr("Autoscaling adds nodes as jobs arrive, a little too late."), schedule},
        {"21-the-bill", tr("The bill"), tr("A night on owned and rented nodes. Where does the money go?"), schedule},
        {"45-data-residency", tr("Data that may not leave"), tr("A residency rule follows the data. What does it cost?"),
         schedule},
        {"22-night-report", tr("The night report"), tr("How many nodes finish it by six in the morning?"), schedule},
        {"25-copies-by-rack", tr("A rack goes dark"),
         tr("Its blocks are re-replicated. Did each have a replica on another rack?"), schedule},
        {"23-lost-work", tr("Back to the start"), tr("One lost result, and its whole lineage runs again."), schedule},
        {"24-save-points", tr("How often to checkpoint?"), tr("Too seldom loses work, too often loses time."), schedule},
        {"56-web-service", tr("A web service in a spike"),
         tr("Servers or Celery workers behind a load balancer. Which tier is the bottleneck?"), schedule},
        {"26-retry-storm", tr("A retry storm"), tr("A short overload that never ends."), schedule},
        {"27-late-alert", tr("The alert that came too late"), tr("The rule was right, and the damage was done."), schedule},
        {"28-mapreduce", tr("MapReduce"), tr("A shuffle fills the uplinks, and a straggler gets a speculative attempt."),
         schedule},
        {"29-spark", tr("Spark loses an executor"), tr("The loss ripples back through the stages."), schedule},
        {"30-dask", tr("Dask runs out of memory"), tr("Root tasks run ahead, unless the scheduler queues them."), schedule},
        {"31-ray", tr("Ray: what dies with its owner"), tr("Tasks start tasks, and one of the owners is lost."), schedule},
        {"32-pregel", tr("Pregel waits at the barrier"), tr("Every superstep lasts as long as its heaviest partition."),
         schedule},
        {"33-one-job-five-systems", tr("One job, five systems"), tr("The same PageRank under each. Who wins, and why?"),
         schedule},
        {"34-all-reduce", tr("An all-reduce on two racks"), tr("Two algorithms tie by formula. One chokes on the uplinks."),
         schedule},
        {"35-late-sender", tr("One slow rank in a ring"), tr("Its delay spreads from neighbour to neighbour."), schedule},
        {"36-learning-in-step", tr("Synchronous or asynchronous SGD"),
         tr("Wait for the slow worker, or learn from stale gradients?"), schedule},
        {"37-gpu-training", tr("A pipeline of GPUs"), tr("Stages fill and drain, and all stop when a server dies."), schedule},
        {"49-federated-learning", tr("Federated learning"), tr("The model travels instead of the data, and one site fails."),
         schedule},
        {"52-llm-serving", tr("Serving a language model"), tr("One GPU crashes, and a third of the fleet is gone."), schedule},
        {"50-two-phase-commit", tr("Two-phase commit blocks"), tr("The coordinator crashes, and nobody else may decide."),
         schedule},
        {"51-stale-reads", tr("Quorums and stale reads"), tr("How many replicas must a read ask?"), schedule},
        {"39-ask-a-crowd", tr("Ask a crowd"), tr("Experts, guessers and spammers. Who is who?"), schedule},
        {"40-machine-and-people", tr("Machine and people"), tr("The digits that a network is unsure of go to people, or to you."),
         schedule},
        {"46-cpu-gpu-fpga", tr("CPU, GPU and FPGA"), tr("Which one finishes first, with copies and setup?"), schedule},
        {"47-session-or-job", tr("Session or job?"), tr("Queue for a quantum processor again and again, or pay to keep it."),
         schedule},
    };
}

}  // namespace

std::vector<ExampleCard> exampleCards() {
    QStringList paths = exampleFiles();
    std::vector<ExampleCard> cards;
    for (ExampleCard& card : ExamplePhrases::known()) {
        const QString ending = '/' + card.path + "/scenario.json";
        const auto found = std::find_if(paths.cbegin(), paths.cend(), [&](const QString& path) { return path.endsWith(ending); });
        if (found == paths.cend()) continue;
        card.path = *found;
        paths.erase(found);
        cards.push_back(std::move(card));
    }
    for (const QString& path : paths) cards.push_back({path, exampleTitle(path)});
    return cards;
}

std::vector<ExampleCard> galleryCards() {
    std::vector<ExampleCard> cards;
    for (const QString& path : galleryFiles()) {
        const FilePtr file = readCompiledIn(path);
        const ScenarioWords words = file ? wordsIn(*file, QLocale().name().toStdString()) : ScenarioWords();
        cards.push_back({path, words.name.empty() ? exampleName(path) : toQString(words.name), toQString(words.question)});
    }
    return cards;
}

QString factsOfRun(const Miniature& miniature) {
    const Scenario& scenario = *miniature.run().scenario;
    const int nodes = computingNodeCount(*scenario.platform);
    QStringList facts;
    if (const auto tasks = static_cast<int>(scenario.graph->taskCount()); tasks > 0)
        facts << jobTraitsOf(scenario).counted(tasks);
    facts << ExamplePhrases::tr("%Ln node(s)", nullptr, nodes) << briefSeconds(miniature.end().seconds());
    return facts.join(QStringLiteral(" · "));
}

}  // namespace loom
