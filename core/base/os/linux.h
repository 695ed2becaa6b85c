// Whether to use the calls that only Linux has. LOOM_POSIX_ONLY selects the fallbacks on Linux too, so that they can be tested.
#pragma once

#if defined(__linux__) && !defined(LOOM_POSIX_ONLY)
#define LOOM_LINUX 1
#else
#define LOOM_LINUX 0
#endif
