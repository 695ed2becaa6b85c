// The pages of the crowd's row for label sets, and for the planning of a labelling job.
#pragma once

namespace loom {

struct Feature;

void addLabelPages(Feature& feature);

}  // namespace loom
