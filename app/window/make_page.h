// Which class each page of the table of views is.
#pragma once

#include "app/frame/page.h"
#include "app/frame/view_table.h"

namespace loom {

// `page` is a row of the kind ViewKind::page. The caller owns the result.
Page* makePage(const ViewInfo& page, Studio* studio);

}  // namespace loom
