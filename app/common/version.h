// Which build of Clusterloom this is.
#pragma once

namespace loom {

// The version, with the commit it was built from where git knows it: "1.0.0 (3f2a1bc)".
const char* programVersion();

}  // namespace loom
