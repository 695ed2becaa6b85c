#pragma once

namespace loom {

// The whole program clusterloom-gui. It stands apart from main() so that it shares the parsing of Qt's headers with other files.
int desktopMain(int argc, char** argv, const char* version);

}  // namespace loom
