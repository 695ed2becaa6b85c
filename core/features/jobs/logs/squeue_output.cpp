#include "core/features/jobs/logs/squeue_output.h"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <string_view>
#include <vector>

#include "core/base/ranges.h"

namespace loom {

namespace {

using SqueueWords = std::vector<std::string_view>;

SqueueWords wordsOfSqueueLine(std::string_view line) {
    SqueueWords words;
    while (!line.empty()) {
        const std::size_t end = std::min(line.find_first_of(" \t\r|,;\""), line.size());
        if (end > 0) words.push_back(line.substr(0, end));
        line.remove_prefix(std::min(end + 1, line.size()));
    }
    return words;
}

bool hasSqueueWord(const SqueueWords& words, std::initializer_list<std::string_view> wanted) {
    return ranges::any_of(wanted, [&](std::string_view word) { return ranges::count(words, word) > 0; });
}

// The headings of sacct are in mixed case. A user's own table may be in capitals too, so JOBID alone is no sign of squeue.
bool isSqueueHeading(const SqueueWords& words) {
    if (!hasSqueueWord(words, {"JOBID", "STEPID", "ARRAY_JOB_ID"})) return false;
    return hasSqueueWord(words, {"ST", "NODELIST(REASON)", "TIME_LEFT"}) ||
           (hasSqueueWord(words, {"TIME"}) && hasSqueueWord(words, {"STATE", "NODELIST"}));
}

// A row begins with the job, its partition, name, user, state and time.
bool isSqueueRow(const SqueueWords& words) {
    return words.size() >= 8 && words[0][0] >= '0' && words[0][0] <= '9' && words[5].find(':') != std::string_view::npos &&
           hasSqueueWord({words[4]}, {"PD", "R", "CG", "CF", "S", "PENDING", "RUNNING", "COMPLETI", "CONFIGUR", "SUSPENDE"});
}

bool isSqueueOutput(std::string_view content) {
    content = content.substr(0, 1 << 16);
    const auto has = [&](std::string_view part) { return content.find(part) != std::string_view::npos; };
    if ((has("\"jobs\"") && has("\"job_state\"")) || (has("jobs:") && has(" job_state:"))) return true;
    // A prompt, the date of --long and the cluster's name may precede the heading.
    for (int line = 0; line < 5 && !content.empty(); ++line) {
        const std::size_t end = std::min(content.find('\n'), content.size());
        const SqueueWords words = wordsOfSqueueLine(content.substr(0, end));
        if (isSqueueHeading(words) || (line == 0 && isSqueueRow(words))) return true;
        content.remove_prefix(std::min(end + 1, content.size()));
    }
    return false;
}

}  // namespace

const WorkloadImporter kSqueueOutput{
    .name = "Slurm squeue",
    .recognises = isSqueueOutput,
    .refusal = Text("lists only unfinished jobs; give the output of 'sacct -a -X -P -S YYYY-MM-DD -o "
                    "JobID,User,Partition,Submit,Eligible,Start,End,Elapsed,Timelimit,AllocTRES,State,NodeList'")};

}  // namespace loom
