// Which build of Clusterloom this is.
#pragma once

namespace loom {

// The version, with the commit it was built from where git knows it: "1.0.0 (3f2a1bc)".
const char* programVersion();
// For each optional library that this build lacks, a line break and a line that says what is lost.
const char* missingLibraryLines();

}  // namespace loom
