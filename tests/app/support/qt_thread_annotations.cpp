// Tells the thread sanitizer how Qt orders work between threads. Debian's Qt is not instrumented, so the sanitizer would take
// every queued call and every task of a thread pool for a race. The linker sends our calls of these functions of Qt 6.4 here
// (--wrap in tests/gui.cmake).
#include <sched.h>

#include <QEvent>
#include <QFutureWatcher>
#include <QThreadPool>
#include <functional>
#include <utility>

// Declares qt_NAME, which is Qt's function, and begins the definition of the function that our code calls in its place.
#define LOOM_WRAP(symbol, Returned, name, parameters)         \
    Returned qt_##name parameters __asm__("__real_" #symbol); \
    Returned name parameters __asm__("__wrap_" #symbol);      \
    Returned name parameters

namespace loom::test {

// What a thread did before release() happens before what another does after acquire() of the same address.
void acquire(const void* address) __asm__("__tsan_acquire");
void release(const void* address) __asm__("__tsan_release");

// The sanitizer does not check the calls that these libraries make to the C library, such as memcpy and free. It also misses
// the reference count by which invokeMethodImpl knows that it may free a call that was already delivered, so all reports within
// that function are off.
const char* suppressions() __asm__("__tsan_default_suppressions");
const char* suppressions() {
    return "called_from_lib:libQt6Core.so\n"
           "called_from_lib:libQt6Gui.so\n"
           "called_from_lib:libQt6Widgets.so\n"
           "called_from_lib:libQt6Test.so\n"
           "called_from_lib:libglib-2.0.so\n"
           "race:QMetaObject::invokeMethodImpl\n";
}

// QProcess starts a child that shares our memory until it calls exec, which corrupts the sanitizer's state. This child gets a
// copy.
int sanitizedClone(int (*main)(void*), void* stack, int flags, void* argument, int* pidfd) __asm__("__interceptor_clone");
int cloneWithOwnMemory(int (*main)(void*), void* stack, int flags, void* argument, int* pidfd) __asm__("clone");
int cloneWithOwnMemory(int (*main)(void*), void* stack, int flags, void* argument, int* pidfd) {
    return sanitizedClone(main, stack, flags & ~(CLONE_VM | CLONE_VFORK), argument, pidfd);
}

namespace {

// A watcher does not tell which future it has, so all futures share this address.
const char kFinishedFutures = 0;

// A delivery is ordered after all calls that were queued for the receiver so far.
bool acquireQueuedCall(void** receiverAndEvent) {
    if (static_cast<const QEvent*>(receiverAndEvent[1])->type() == QEvent::MetaCall) acquire(receiverAndEvent[0]);
    return false;  // Qt goes on to deliver the event
}

[[maybe_unused]] const bool kRegistered = QInternal::registerCallback(QInternal::EventNotifyCallback, acquireQueuedCall);

bool acquireIf(bool ended, const void* address) {
    if (ended) acquire(address);
    return ended;
}

class AnnotatedTask : public QRunnable {
public:
    AnnotatedTask(const QThreadPool* pool, QRunnable* task) : pool_(pool), task_(task) {}
    void run() override {
        acquire(this);
        const bool owned = task_->autoDelete();
        task_->run();
        if (owned) delete task_;
        release(pool_);
    }

private:
    const QThreadPool* pool_;
    QRunnable* task_;
};

}  // namespace

LOOM_WRAP(_ZN11QMetaObject16invokeMethodImplEP7QObjectPN9QtPrivate15QSlotObjectBaseEN2Qt14ConnectionTypeEPv, bool, invokeMethod,
          (QObject * receiver, void* slot, Qt::ConnectionType type, void* returned)) {
    release(receiver);
    return qt_invokeMethod(receiver, slot, type, returned);
}

LOOM_WRAP(_ZN11QThreadPool5startEP9QRunnablei, void, startRunnable, (QThreadPool * pool, QRunnable* task, int priority)) {
    QRunnable* annotated = new AnnotatedTask(pool, task);
    release(annotated);
    qt_startRunnable(pool, annotated, priority);
}

LOOM_WRAP(_ZN11QThreadPool5startESt8functionIFvvEEi, void, startFunction,
          (QThreadPool * pool, std::function<void()> task, int priority)) {
    startRunnable(pool, QRunnable::create(std::move(task)), priority);
}

LOOM_WRAP(_ZN11QThreadPool11waitForDoneEi, bool, waitForPool, (QThreadPool * pool, int milliseconds)) {
    return acquireIf(qt_waitForPool(pool, milliseconds), pool);
}

LOOM_WRAP(_ZN11QThreadPoolD1Ev, void, destroyPool, (QThreadPool * pool)) {
    qt_destroyPool(pool);
    acquire(pool);
}

LOOM_WRAP(_ZN20QFutureInterfaceBase14reportFinishedEv, void, finishFuture, (QFutureInterfaceBase * future)) {
    release(&kFinishedFutures);
    qt_finishFuture(future);
}

LOOM_WRAP(_ZNK20QFutureInterfaceBase10isFinishedEv, bool, isFutureFinished, (const QFutureInterfaceBase* future)) {
    return acquireIf(qt_isFutureFinished(future), &kFinishedFutures);
}

LOOM_WRAP(_ZNK18QFutureWatcherBase10isFinishedEv, bool, isWatchedFinished, (const QFutureWatcherBase* watcher)) {
    return acquireIf(qt_isWatchedFinished(watcher), &kFinishedFutures);
}

LOOM_WRAP(_ZN18QFutureWatcherBase15waitForFinishedEv, void, waitForWatched, (QFutureWatcherBase * watcher)) {
    qt_waitForWatched(watcher);
    acquire(&kFinishedFutures);
}

// The last reference to a future frees its result, on whichever thread that is.
LOOM_WRAP(_ZNK20QFutureInterfaceBase6derefTEv, bool, dropReference, (const QFutureInterfaceBase* future)) {
    release(&future->mutex());
    const bool othersRemain = qt_dropReference(future);
    if (!othersRemain) acquire(&future->mutex());
    return othersRemain;
}

}  // namespace loom::test
