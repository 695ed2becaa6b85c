#include "core/extension/core_feature.h"
#include "core/features/readers/table/trace_sheet.h"

namespace loom {

CoreFeature readersCoreFeature() {
    CoreFeature feature;
    feature.traceOfSheet = traceOfSheet;
    return feature;
}

}  // namespace loom
