// Shows one run of a plan in Watch.
#pragma once

#include "app/session/document/document.h"
#include "app/text/headline.h"

namespace loom {

class Studio;

// Like Studio::showVariant(). The baseline is the same run without failures, and a bookmark marks the deadline, which is in
// seconds and 0 if there is none.
void showPlannedRun(Studio& studio, const FilePtr& file, const FilePtr& of, const QString& title, double deadline,
                    const Headline& note = {});

}  // namespace loom
