#pragma once

namespace loom {

// The engine of exported pages runs as WebAssembly. It has one thread, no real runs and no SQLite.
#ifdef __EMSCRIPTEN__
inline constexpr bool kInBrowser = true;
#else
inline constexpr bool kInBrowser = false;
#endif

}  // namespace loom
