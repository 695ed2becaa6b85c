// The blanks and details that sentences about several kinds of failure have in common.
#pragma once

#include <string>
#include <vector>

#include <QCoreApplication>

#include "app/features/editor/build/file_part.h"

namespace loom {

class FailureDetails {
    Q_DECLARE_TR_FUNCTIONS(FailureDetails)

public:
    static QString scopeTitle(FaultScope scope);
    // A blank for names, or for "each node", "each rack" and so on.
    static SentenceBlank subject(const FilePart<std::string>& names, FaultScope scope);
    static EditableSentence scope(const FilePart<FaultScope>& part);
    static std::vector<EditableSentence> distributions(const FilePart<FaultDistributions>& part, bool ends);
    static EditableSentence burst(const FilePart<FailureBurst>& part);
    static std::vector<EditableSentence> attempts(const FilePart<AttemptChoice>& part, bool ofTasks, bool repeats = true);

    // For entries with the members `at` and `moment`.
    template <class Entry>
    static SentenceBlank start(const FilePart<Entry>& one) {
        return one->moment.clock.empty() ? one.number("at", &Entry::at)
                                         : clock(one.at({}, &Entry::at), one.at({}, &Entry::moment));
    }
    template <class Entry>
    static std::vector<EditableSentence> moment(const FilePart<Entry>& one, bool repeats) {
        std::vector<EditableSentence> details = momentOf(one.at({}, &Entry::at), one.at({}, &Entry::moment));
        if (!repeats) details.pop_back();
        return details;
    }
    // For entries that also have `every` and `distributions`. A fault that ends may recur at random or at a fixed interval.
    template <class Entry>
    static std::vector<EditableSentence> recurrence(const FilePart<Entry>& one) {
        std::vector<EditableSentence> details;
        const bool ends = !one->duration.isNever();
        if (ends && one->moment.repeat == 0)
            details.push_back(one.sentence(
                "every",
                one->every > 0 ? tr("At random it happens every %1 on average") : tr("Mean time between random repeats: %1"),
                {one.number("every", &Entry::every, tr("none"))}));
        if (one->every > 0) appendSentences(details, distributions(one.at({}, &Entry::distributions), true));
        appendSentences(details, moment(one, ends && one->every == 0));
        return details;
    }

private:
    static SentenceBlank clock(const FilePart<Time>& at, const FilePart<FaultMoment>& moment);
    // The time of day, then the repetition.
    static std::vector<EditableSentence> momentOf(const FilePart<Time>& at, const FilePart<FaultMoment>& moment);
};

}  // namespace loom
