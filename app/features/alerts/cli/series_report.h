// The series of a query, alone or beside recorded ones, and the list of all series.
#pragma once

#include <span>

#include "core/features/alerts/results/series_courses.h"
#include "core/io/report/report.h"

namespace loom::cli {

// People see one row per series, or with `listsAll` per sample. Programs get them under `key`. `courses` must outlive the
// section.
ReportSection coursesSection(std::span<const SampledSeries> courses, const char* key, const Message& caption, bool listsAll);
ReportSection coursePairsSection(std::span<const SeriesPair> pairs);

// Series, functions, actions and default rules.
ReportSection monitoringCatalogueSection();

}  // namespace loom::cli
