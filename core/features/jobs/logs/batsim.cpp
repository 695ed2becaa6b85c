// Batsim's workloads (docs/input-workload.rst and src/profiles.cpp of oar-team/batsim): jobs that ask for resources, and
// profiles that say what they do. A resource becomes a core.
#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/jobs/logs/job_log.h"
#include "core/features/readers/document_tree.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

constexpr double kBatsimFlopInSecond = 1e9;

// Seconds on cores of 1 Gflop/s: `each` on every resource, and `spread` divided among them.
struct BatsimProfile {
    double each = 0, spread = 0;
    bool communicates = false, delays = false;
    enum class State : std::uint8_t { unread, open, read } state = State::unread;
};

class BatsimReader {
public:
    BatsimReader(TreeValue root, WorkloadDraft& draft) : root_(root), draft_(draft), log_(draft, JobLog::Width::manyNodes) {}

    Status read() {
        for (const TreeValue& profile : root_["profiles"].items())
            if (names_.number(profile.key()) == written_.size()) written_.push_back(profile);
        profiles_.resize(written_.size());
        for (const TreeValue& job : root_["jobs"].items())
            if (Status added = addJob(job); !added || draft_.failed()) return added;
        if (draft_.taskCount() == 0) return failure("there is no job in the file");
        if (Status connected = connect(); !connected) return connected;
        const double resources = root_["nb_res"].number().value_or(0);
        if (Status finished =
                log_.finish(resources >= 1 ? std::optional(LoggedCluster::holding(resources, resources, true)) : std::nullopt);
            !finished)
            return finished;
        draft_.keepZero();
        draft_.tellRead(Message("left out: what the resources of a job send each other, and I/O; a resource is one core"));
        if (delays_)
            draft_.tellRead(Message("a delay is a runtime on cores of 1 Gflop/s; faster ones shorten it, unlike in Batsim"));
        draft_.tellDropped(communicating_,
                           Text("%1 %plural{job communicates or does|jobs communicate or do}1 I/O, which takes no time here"));
        draft_.tellAssumed(replayed_,
                           Text("%1 %plural{job has a profile whose time is not in the file; its walltime counts, an upper "
                                "bound|jobs have profiles whose time is not in the file; their walltimes count, upper bounds}1"));
        draft_.tellAssumed(overlong_, Text("%1 %plural{job takes longer than its walltime; only batch policies end it|jobs take "
                                           "longer than their walltimes; only batch policies end them}1 there"));
        return Done{};
    }

private:
    // Looks a key up by its name in workload files, then by its name in protocol version 5.
    static TreeValue either(TreeValue profile, std::string_view key, std::string_view other) {
        return profile[key] ? profile[key] : profile[other];
    }
    // The maximum of a list, since all resources wait for the slowest. NaN unless all are non-negative numbers.
    static double greatest(TreeValue amounts) {
        if (!amounts.isList()) return amounts.number().value_or(-1) >= 0 ? amounts.number().value_or(0) : RecordedRun::kUnknown;
        double most = 0;
        for (const TreeValue& amount : amounts.items()) {
            if (amount.number().value_or(-1) < 0) return RecordedRun::kUnknown;
            most = std::max(most, amount.number().value_or(0));
        }
        return most;
    }

    Result<BatsimProfile> profileNamed(std::string_view name, std::uint32_t depth) {
        std::uint32_t number = names_.find(name);
        if (number == TextTable::kNone) number = names_.find(name.substr(name.find('!') + 1));  // "workload!profile"
        if (number == TextTable::kNone) return failure("no profile is called %1", {shown(name)});
        BatsimProfile& known = profiles_[number];
        if (known.state == BatsimProfile::State::read) return known;
        if (known.state == BatsimProfile::State::open) return failure("profile %1 contains itself", {shown(name)});
        if (depth > draft_.limits().depth) return failure("profiles are nested more than %1 deep", {draft_.limits().depth});
        known.state = BatsimProfile::State::open;
        Result<BatsimProfile> profile = readProfile(written_[number], depth);
        if (!profile) return profile;
        known = *profile;
        known.state = BatsimProfile::State::read;
        return known;
    }

    Result<BatsimProfile> readProfile(TreeValue written, std::uint32_t depth) {
        const std::string type = " " + std::string(written["type"].text()) + " ";
        const auto is = [&](std::string_view names) { return names.find(type) != std::string_view::npos; };
        BatsimProfile profile;
        if (is(" composed sequence sequential_composition SequentialCompositionProfile ")) return readSequence(written, depth);
        if (is(" delay DelayProfile ")) {
            profile.each = greatest(written["delay"]);
            profile.delays = true;
        } else if (is(" parallel msg_par ptask ParallelTaskProfile parallel_homogeneous msg_par_hg ptask_homogeneous"
                      " ParallelTaskHomogeneousProfile parallel_homogeneous_total msg_par_hg_tot ")) {
            const std::string_view strategy = written["generation_strategy"].text();
            const bool total = is(" parallel_homogeneous_total msg_par_hg_tot ") || strategy.ends_with("niformly");
            const TreeValue flop = written["cpu"] ? written["cpu"] : either(written, "computation_amount", "computation_vector");
            profile.communicates =
                greatest(written["com"] ? written["com"] : either(written, "communication_amount", "communication_matrix")) > 0;
            // A parallel task may only communicate (Batsim, profiles.cpp).
            if (flop || !profile.communicates) (total ? profile.spread : profile.each) = greatest(flop) / kBatsimFlopInSecond;
        } else {
            // Storage and messages to the scheduler compute nothing; a replayed trace is in another file.
            const auto has = [&](const char* part) { return type.find(part) != std::string::npos; };
            profile.communicates = has("pfs") || has("torage") || has("taging") || is(" send recv ");
            if (!profile.communicates && !has("smpi") && !has("race"))
                return failure("profile %1 has the unknown type %2", {shown(written.key()), shown(written["type"].text())});
            profile.each = profile.communicates ? 0 : RecordedRun::kUnknown;
            return profile;
        }
        if (std::isnan(profile.each + profile.spread))
            return failure("profile %1 needs a number from 0 under %select{'cpu'|'delay'}2",
                           {shown(written.key()), profile.delays});
        return profile;
    }

    Result<BatsimProfile> readSequence(TreeValue written, std::uint32_t depth) {
        const TreeValue count = written["repeat"] ? written["repeat"] : either(written, "nb", "repetition_count");
        const double times = count ? greatest(count) : 1;
        if (!(times >= 1)) return failure("profile %1 needs a number from 1 under 'repeat'", {shown(written.key())});
        BatsimProfile sum;
        for (const TreeValue& name : either(written, "seq", "profile_ids").items()) {
            Result<BatsimProfile> part = profileNamed(name.text(), depth + 1);
            if (!part) return part;
            sum.each += times * part->each;
            sum.spread += times * part->spread;
            sum.communicates = sum.communicates || part->communicates;
            sum.delays = sum.delays || part->delays;
        }
        return sum;
    }

    Status addJob(TreeValue written) {
        const std::string_view id = written["id"].text();
        if (id.empty()) return failureAt("jobs[" + std::to_string(draft_.taskCount()) + "]", "a job has no id");
        LoggedJob job;
        job.name = nameOfJob(id);
        const auto wrong = [&](const Message& cause) {
            return failureAt(job.name.substr(0, 100), "job %1: %2", {shown(id), cause});
        };
        job.submit = greatest(written["subtime"]);
        job.cores = greatest(written["res"]);
        if (std::isnan(job.submit + job.cores)) return wrong(Message("'subtime' and 'res' must be numbers from 0"));
        job.cores = std::max(job.cores, 1.0);
        job.estimate = greatest(written["walltime"]);
        const Result<BatsimProfile> profile = profileNamed(written["profile"].text(), 0);
        if (!profile) return wrong(profile.error().cause);
        job.runtime = profile->each + profile->spread / job.cores;
        if (std::isnan(job.runtime) && job.estimate > 0 && !draft_.assume().runtime) {
            job.runtime = job.estimate;
            replayed_.add(job.name);
        }
        if (job.estimate > 0 && job.runtime > job.estimate) overlong_.add(job.name);
        if (profile->communicates) communicating_.add(job.name);
        delays_ = delays_ || profile->delays;
        // Converted logs have a profile for each runtime, called by a number.
        job.kind = isNumber(written["profile"].text()) ? "job" : kindOfName(std::string(written["profile"].text()));
        job.user = either(written, "user", "user_id").text();
        job.queue = written["queue"].text();
        // Batsim hands any other key to its scheduler.
        constexpr std::string_view kRead[]{"id",   "subtime", "res",   "walltime",     "profile",
                                           "user", "user_id", "queue", "dependencies", "deps"};
        for (const TreeValue& value : written.items())
            if (ranges::count(kRead, value.key()) == 0) draft_.ignoreKey(value.key());
        const std::uint32_t task = log_.add(job);
        if (ids_.number(id) == taskOfId_.size()) taskOfId_.push_back(task);
        for (const TreeValue& before : either(written, "dependencies", "deps").items()) waits_.emplace_back(task, before.text());
        return Done{};
    }

    // "dependencies" is no key of Batsim's own, but the one its manual proposes.
    Status connect() {
        for (const auto& [task, id] : waits_) {
            const std::uint32_t before = ids_.find(id);
            if (before == TextTable::kNone) return failureAt(draft_.nameOf(task), "no job is called %1", {shown(id)});
            draft_.addEdge(taskOfId_[before], task);
        }
        return Done{};
    }

    TreeValue root_;
    WorkloadDraft& draft_;
    JobLog log_;
    TextTable names_, ids_;
    std::vector<TreeValue> written_;       // by number in `names_`
    std::vector<BatsimProfile> profiles_;  // parallel to `written_`
    std::vector<std::uint32_t> taskOfId_;
    std::vector<std::pair<std::uint32_t, std::string_view>> waits_;
    bool delays_ = false;
    CaseTally communicating_, replayed_, overlong_;
};

bool looksLikeBatsim(std::string_view content) {
    const std::string_view key = firstTopLevelKey(content, {"nb_res", "jobs", "profiles"});
    return key == "nb_res" || (!key.empty() && content.find("\"subtime\"") != std::string_view::npos);
}

Status importBatsim(std::string_view content, WorkloadDraft& draft) {
    const Result<DocumentTree> tree = DocumentTree::read(content, draft.limits());
    if (!tree) return tree.error();
    return BatsimReader(tree->firstDocument(), draft).read();
}

}  // namespace

const WorkloadImporter kBatsimImporter{"Batsim workload", looksLikeBatsim, byDraft<importBatsim>};

}  // namespace loom
