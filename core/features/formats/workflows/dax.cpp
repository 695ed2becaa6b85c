// Pegasus DAX, versions 2.1 to 3.x: jobs that use files, and control dependencies as children with parents.
#include "core/base/trim.h"
#include "core/features/formats/workflows/pegasus_profiles.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"
#include "core/features/readers/xml_tree.h"

namespace loom {
namespace {

class DaxReader {
public:
    DaxReader(const XmlSource& source, WorkloadDraft& draft) : source_(source), draft_(draft) {}

    Status add(const XmlElement& element) {
        const std::string_view name = element.name();
        if (draft_.failed()) return Done{};
        if (name == "job" || name == "dag" || name == "dax") return addJob(element);
        if (name == "child") return addParents(element);
        if (name == "executable" || name == "transformation") return addProgram(element);
        return Done{};
    }
    Status finish();

private:
    struct Edge {
        std::uint32_t child, parent;  // in `refs_`; no parent: the child alone is named
        std::size_t offset;
    };

    Status addJob(const XmlElement& job);
    Status addUse(const XmlElement& use, std::uint32_t task);
    Status addParents(const XmlElement& child);
    Status addProgram(const XmlElement& program);
    Status connect();
    Status readProfiles(const XmlElement& element, const Message& whose, PegasusProfiles& profiles) const;

    // The number a text states; unknown when it is absent or empty.
    static Status number(const XmlElement& element, std::string_view key, std::string_view text, const Message& whose,
                         std::optional<double>& value) {
        if (text.empty()) return Done{};
        value = finiteNumber(text);
        if (!value) return failureAt(element.place(), "%1: %2 is %3, not a number", {whose, key, shown(text)});
        if (*value < 0 && key != "runtime") return failureAt(element.place(), "%1: %2 is %3", {whose, key, text.substr(0, 60)});
        return Done{};
    }
    static std::string programOf(const XmlElement& element) { return element.text("namespace") + '\0' + element.text("name") + '\0' + element.text("version"); }

    const XmlSource& source_;
    WorkloadDraft& draft_;
    TextTable jobs_, files_;  // numbered as the draft numbers them
    TextTable programs_;      // with profiles
    std::vector<PegasusProfiles> ofProgram_;
    TextTable refs_;  // jobs by the names that dependencies use: they may stand before the jobs
    std::vector<Edge> edges_;
    CaseTally otherLink_, programUses_, optional_, whole_, overwritten_;
};

Status DaxReader::readProfiles(const XmlElement& element, const Message& whose, PegasusProfiles& profiles) const {
    for (const XmlElement& child : element.children()) {
        if (child.name() != "profile") continue;
        const std::string space = child.text("namespace"), key = child.text("key");
        for (const auto& [ignoredSpace, ignoredKey] : kIgnoredPegasusProfiles)
            if (ignoredSpace == space && ignoredKey == key) draft_.ignoreKey(key);
        for (const PegasusProfileKey& known : kPegasusProfiles)
            if (known.space == space && known.key == key && !(profiles.*known.value))
                if (const Status read =
                        number(child, key, trim(child.content()), whose, profiles.*known.value);
                    !read)
                    return read;
    }
    return Done{};
}

// Of a catalogue inside the file: what its profiles say holds for every job that runs the program.
Status DaxReader::addProgram(const XmlElement& program) {
    PegasusProfiles profiles;
    if (const Status read = readProfiles(program, Message("program %1", {shown(program.text("name"))}), profiles); !read) return read;
    const std::size_t before = programs_.size();
    const std::uint32_t known = programs_.number(programOf(program));
    if (known == before) ofProgram_.emplace_back();
    ofProgram_[known].fillFrom(profiles);
    return Done{};
}

Status DaxReader::addJob(const XmlElement& job) {
    const std::string id = job.text("id");
    if (id.empty()) return failureAt(job.place(), "a job has no id");
    if (jobs_.find(id) != TextTable::kNone) return failureAt(job.place(), "duplicate job id %1", {shown(id)});
    jobs_.number(id);
    if (job.name() != "job") whole_.add(id);
    const Message whose = Message("job %1", {shown(id)});
    PegasusProfiles profiles;
    if (const Status runtime = number(job, "runtime", job.text("runtime"), whose, profiles.runtime); !runtime) return runtime;
    if (const Status cores = number(job, "cores", job.text("cores"), whose, profiles.cores); !cores) return cores;
    PegasusProfiles own;
    if (const Status read = readProfiles(job, whose, own); !read) return read;
    if (const std::uint32_t program = programs_.find(programOf(job)); program != TextTable::kNone) {
        profiles.fillFrom(ofProgram_[program]);
        if (PegasusProfiles(ofProgram_[program]).fillFrom(own)) overwritten_.add(id);
    }
    profiles.fillFrom(own);
    DraftTask task;
    task.name = id;
    const std::string kind = job.text("name");
    task.kind = kind;
    profiles.applyTo(task);
    const std::uint32_t number = draft_.addTask(task);
    for (const XmlElement& use : job.children())
        if (use.name() == "uses")
            if (const Status used = addUse(use, number); !used) return used;
    return Done{};
}

Status DaxReader::addUse(const XmlElement& use, std::uint32_t task) {
    const std::string* name = use.find("file");
    if (name == nullptr) name = use.find("name");
    if (name == nullptr || name->empty()) return failureAt(use.place(), "a use names no file");
    const std::string link = use.text("link");
    const bool reads = link == "input" || link == "inout", writes = link == "output" || link == "inout";
    if (!reads && !writes) {
        const bool program = use.text("executable") == "true" || use.text("type") == "executable";
        (program ? programUses_ : otherLink_).add(*name);
        return Done{};
    }
    if (use.text("optional") == "true") optional_.add(*name);
    const std::size_t before = files_.size();
    const std::uint32_t file = files_.number(*name);
    if (file == before) draft_.files().addFile(*name);
    if (const std::string* size = use.find("size"); size != nullptr && !size->empty()) {
        const std::optional<double> stated = finiteNumber(*size);
        const std::optional<std::uint64_t> bytes = wholeNumber(*size);
        if (!bytes && !(stated && *stated < 0))
            return failureAt(use.place(), "file %1: size is %2, not a whole number of bytes", {shown(*name), shown(*size)});
        if (bytes)
            draft_.files().sizeFile(file, *bytes);
        else
            draft_.files().sizeNegative(*name);
    }
    if (reads) draft_.files().reads(task, file);
    if (writes) draft_.files().writes(task, file);
    return Done{};
}

Status DaxReader::addParents(const XmlElement& child) {
    const std::uint32_t to = refs_.number(child.text("ref"));
    edges_.push_back({to, TextTable::kNone, child.offset()});
    for (const XmlElement& parent : child.children())
        if (parent.name() == "parent") edges_.push_back({to, refs_.number(parent.text("ref")), parent.offset()});
    return Done{};
}

Status DaxReader::connect() {
    std::vector<std::uint32_t> jobOf(refs_.size());
    for (std::uint32_t ref = 0; ref < refs_.size(); ++ref) jobOf[ref] = jobs_.find(refs_.text(ref));
    for (const Edge& edge : edges_) {
        const auto wrong = [&](const Message& cause) { return failureAt(source_.place(edge.offset), cause); };
        const std::uint32_t to = jobOf[edge.child];
        if (to == TextTable::kNone) return wrong(Message("child %1 is not a job of this file", {shown(refs_.text(edge.child))}));
        if (edge.parent == TextTable::kNone) continue;
        const std::uint32_t from = jobOf[edge.parent];
        if (from == TextTable::kNone)
            return wrong(Message("job %1 names parent %2, which does not exist",
                                 {shown(refs_.text(edge.child)), shown(refs_.text(edge.parent))}));
        draft_.addEdge(from, to);
    }
    return Done{};
}

Status DaxReader::finish() {
    if (draft_.failed()) return Done{};
    if (const Status connected = connect(); !connected) return connected;
    draft_.tellAssumed(whole_, Text("%1 %plural{job is a whole workflow in a file of its own and counts as one task|jobs are whole "
                             "workflows in files of their own and count as one task each}1"));
    if (optional_.count() > 0)
        draft_.tellRead(optional_.line(
            Text("%1 %plural{use of a file is optional and counts|uses of files are optional and count}1 as any other")));
    tellOverwrittenProfiles(overwritten_, draft_);
    if (programUses_.count() > 0)
        draft_.tellRead(
            programUses_.line(Text("%1 %plural{use names a program, which moves|uses name programs, which move}1 no data")));
    draft_.tellDropped(otherLink_, Text("%1 %plural{use of a file has no direction and is|uses of files have no direction and are}1 ignored"));
    return Done{};
}

bool looksLikeDax(std::string_view content) { return xmlRoot(content) == "adag"; }

Status importDax(std::string_view content, WorkloadDraft& draft) {
    const auto inXml = [&](const Error& error) { return failureAt(error.place, "%1 (%2)", {error.cause, kDaxImporter.name}); };
    const Result<XmlSource> source = XmlSource::of(content);
    if (!source) return inXml(source.error());
    XmlLimits limits;
    limits.depth = draft.limits().depth;
    limits.parts = 2 * draft.limits().tasks + 1'000'000;  // a job may wait for all others
    draft.acceptNegativeRuntimes();
    DaxReader reader(*source, draft);
    Status read = Done{};
    const auto takeRoot = [&](const XmlElement& root) {
        if (root.name() != "adag") return read = failureAt(root.place(), "the root element is not <adag>");
        if (const std::string version = root.text("version"); !version.empty()) draft.setFormat(std::string(kDaxImporter.name) + " " + version.substr(0, 20));
        // The counts of the header are the writer's opinion; those of children count elements, not dependencies.
        if (const std::string* count = root.find("jobCount")) draft.declared.tasks = finiteNumber(*count);
        return read;
    };
    const Status walked = XmlWalk(*source, limits).each(takeRoot, [&](const XmlElement& element) { return read = reader.add(element); });
    if (!read) return read;
    if (!walked) return inXml(walked.error());
    draft.expectDependencies();
    return reader.finish();
}

}  // namespace

const WorkloadImporter kDaxImporter{.name = "Pegasus DAX", .recognises = looksLikeDax, .parse = byDraft<importDax>, .syntax = "XML"};

}  // namespace loom
