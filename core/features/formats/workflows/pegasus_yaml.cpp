// The abstract workflows of Pegasus 5 (share/pegasus/schema/yaml/wf-5.0.yml of pegasus-isi/pegasus): jobs that use files,
// dependencies as parents with children, and catalogues of files and programs.
#include <algorithm>

#include "core/features/formats/workflows/pegasus_profiles.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/jobs/clusters/slurm_words.h"
#include "core/features/readers/document_tree.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

// Parses "2048", "2 GB", "512MB", "4G": HTCondor counts in powers of 1024.
std::optional<double> pegasusAmount(std::string_view written, double bare) {
    std::string text(written);
    std::erase(text, ' ');
    if (text.ends_with('B')) text.resize(text.size() - (text.ends_with("iB") ? 2 : 1));
    return slurmAmount(text, bare);
}

class PegasusReader {
public:
    PegasusReader(TreeValue root, WorkloadDraft& draft) : root_(root), draft_(draft) {}

    Status read() {
        ofWorkflow_ = profilesOf(root_);
        for (const TreeValue& program : root_["transformationCatalog"]["transformations"].items()) addProgram(program);
        for (const TreeValue& job : root_["jobs"].items())
            if (Status added = addJob(job); !added || draft_.failed()) return added;
        if (draft_.taskCount() == 0) return failure("there is no job in the file");
        for (const TreeValue& replica : root_["replicaCatalog"]["replicas"].items())
            if (const std::uint32_t file = files_.find(replica["lfn"].text()); file != TextTable::kNone) size(file, replica);
        for (const TreeValue& parent : root_["jobDependencies"].items())
            if (Status added = addChildren(parent); !added) return added;
        draft_.expectDependencies();
        draft_.tellRead(
            Message("left out: sites, containers, catalogues in other files, and the jobs that Pegasus adds when it plans"));
        draft_.tellAssumed(whole_, Text("%1 %plural{job is a whole workflow in a file of its own and counts as one task|jobs are "
                                        "whole workflows in files of their own and count as one task each}1"));
        tellOverwrittenProfiles(overwritten_, draft_);
        draft_.tellDropped(
            unread_, Text("%1 %plural{profile or size is no number and is|profiles or sizes are no numbers and are}1 ignored"));
        return Done{};
    }

private:
    static std::string programOf(TreeValue value) {
        return std::string(value["namespace"].text()) + '\0' + std::string(value["name"].text()) + '\0' +
               std::string(value["version"].text());
    }

    // HTCondor's values may be expressions.
    PegasusProfiles profilesOf(TreeValue owner) {
        constexpr double kMegabyte = 1 << 20;
        PegasusProfiles profiles;
        for (const auto& [space, key] : kIgnoredPegasusProfiles)
            if (owner["profiles"][space][key]) draft_.ignoreKey(key);
        for (const PegasusProfileKey& known : kPegasusProfiles) {
            const TreeValue written = owner["profiles"][known.space][known.key];
            if (!written || profiles.*known.value) continue;
            const bool memory = known.key.ends_with("memory");
            const std::optional<double> value = memory ? pegasusAmount(written.text(), kMegabyte) : written.number();
            if (value && *value >= 0)
                profiles.*known.value = memory ? *value / kMegabyte : *value;
            else
                unread_.add(std::string(known.key) + " " + shown(written.text()));
        }
        return profiles;
    }

    void addProgram(TreeValue program) {
        const std::uint32_t known = programs_.number(programOf(program));
        ofProgram_.resize(programs_.size());
        // The entry of a site overrides what holds for all sites.
        for (const TreeValue& site : program["sites"].items()) ofProgram_[known].fillFrom(profilesOf(site));
        ofProgram_[known].fillFrom(profilesOf(program));
    }

    Status addJob(TreeValue job) {
        const std::string_view id = job["id"].text();
        if (id.empty()) return job.wrong(Message("a job has no id"));
        if (jobs_.find(id) != TextTable::kNone) return job.wrong(Message("duplicate job id %1", {shown(id)}));
        jobs_.number(id);
        const bool whole = job["type"] && job["type"].text() != "job";
        if (whole) whole_.add(id);
        const std::uint32_t program = programs_.find(programOf(job));
        PegasusProfiles profiles = program != TextTable::kNone ? ofProgram_[program] : PegasusProfiles();
        const PegasusProfiles own = profilesOf(job);
        if (profiles.fillFrom(own)) overwritten_.add(id);
        if (const std::optional<double> measured = job["metadata"]["runtime"].number(); measured && !own.runtime)
            profiles.runtime = measured;
        profiles.fillFrom(ofWorkflow_);
        DraftTask task{id, job[whole ? "type" : "name"].text(), {}, {}, {}};
        profiles.applyTo(task);
        const std::uint32_t number = draft_.addTask(task);
        for (const TreeValue& use : job["uses"].items())
            if (Status used = addUse(use, number); !used) return used;
        return Done{};
    }

    Status addUse(TreeValue use, std::uint32_t task) {
        const std::string_view name = use["lfn"].text(), type = use["type"].text();
        if (name.empty()) return use.wrong(Message("a use names no file"));
        const bool reads = type == "input" || type == "inout",
                   writes = type == "output" || type == "inout" || type == "checkpoint";
        if (!reads && !writes) return Done{};
        const std::size_t before = files_.size();
        const std::uint32_t file = files_.number(name);
        if (file == before) draft_.files().addFile(name);
        size(file, use);
        if (reads) draft_.files().reads(task, file);
        if (writes) draft_.files().writes(task, file);
        return Done{};
    }

    void size(std::uint32_t file, TreeValue owner) {
        const TreeValue written = owner["size"] ? owner["size"] : owner["metadata"]["size"];
        if (!written) return;
        const double bytes = pegasusAmount(written.text(), 1).value_or(-1);
        if (bytes >= 0 && bytes < 1.8e19)
            draft_.files().sizeFile(file, static_cast<std::uint64_t>(bytes));
        else
            unread_.add("size " + shown(written.text()));
    }

    Status addChildren(TreeValue parent) {
        const std::uint32_t from = jobs_.find(parent["id"].text());
        if (from == TextTable::kNone)
            return parent.wrong(Message("parent %1 is not a job of this file", {shown(parent["id"].text())}));
        for (const TreeValue& child : parent["children"].items()) {
            const std::uint32_t to = jobs_.find(child.text());
            if (to == TextTable::kNone) return child.wrong(Message("child %1 is not a job of this file", {shown(child.text())}));
            draft_.addEdge(from, to);
        }
        return Done{};
    }

    TreeValue root_;
    WorkloadDraft& draft_;
    TextTable jobs_, files_;  // numbered as the draft numbers them
    TextTable programs_;
    std::vector<PegasusProfiles> ofProgram_;
    PegasusProfiles ofWorkflow_;
    CaseTally whole_, unread_, overwritten_;
};

bool looksLikePegasus(std::string_view content) { return hasKeyAtTop(content, "pegasus"); }

Status importPegasus(std::string_view content, WorkloadDraft& draft) {
    const Result<DocumentTree> tree = DocumentTree::read(content, draft.limits());
    if (!tree) return tree.error();
    draft.acceptNegativeRuntimes();
    return PegasusReader(tree->firstDocument(), draft).read();
}

}  // namespace

const WorkloadImporter kPegasusImporter{"Pegasus 5 workflow", looksLikePegasus, byDraft<importPegasus>};

}  // namespace loom
