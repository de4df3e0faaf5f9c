// Atomic reference counting takes a fifth of a replay, although a grading process has one thread. Package.swift
// makes the linker send the runtime's calls here (ld --wrap), and they are atomic only once a second thread has started.

#include <stdint.h>

#if __has_include(<sys/single_threaded.h>)
#include <sys/single_threaded.h>
#else
#define __libc_single_threaded 0
#endif

// The __real_ names are weak because a build without --wrap has none. It never calls the wrappers.
#define WRAP(Result, name, parameters, arguments)                                                     \
  Result swift_nonatomic_##name parameters;                                                           \
  __attribute__((weak)) Result __real_swift_##name parameters;                                        \
  Result __wrap_swift_##name parameters {                                                             \
    return __libc_single_threaded ? swift_nonatomic_##name arguments : __real_swift_##name arguments; \
  }

WRAP(void *, retain, (void *object), (object))
WRAP(void, release, (void *object), (object))
WRAP(void *, retain_n, (void *object, uint32_t count), (object, count))
WRAP(void, release_n, (void *object, uint32_t count), (object, count))
