// Keeps the static objects of the module, such as the registries, until the process is gone. A daemon thread may still simulate
// while Python exits, and would read them after they were freed. They own nothing but memory.

namespace clusterloom::python {

// The linker sends every registration of a static destructor here instead of to __cxa_atexit (--wrap in CMakeLists.txt).
int skipDestructor(void (*destructor)(void*), void* object, void* library) __asm__("__wrap___cxa_atexit");
int skipDestructor(void (*)(void*), void*, void*) { return 0; }

}  // namespace clusterloom::python
