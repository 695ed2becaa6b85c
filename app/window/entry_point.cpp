#include "app/common/version.h"
#include "app/window/desktop_main.h"

int main(int argc, char** argv) { return loom::desktopMain(argc, argv, loom::programVersion()); }
