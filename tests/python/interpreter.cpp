// Python for a module that is built with a sanitizer, whose runtime must be in the program.
#include <Python.h>

int main(int argc, char** argv) { return Py_BytesMain(argc, argv); }
