// Atomic reference counting takes a fifth of a replay, although most work runs on one thread. Package.swift makes the
// linker send the runtime's calls here (ld --wrap), and they are atomic only while another thread runs.
// The __real_ names are weak because a build without --wrap has none. It never calls the wrappers.

#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>

/// The threads besides the main one. Unlike glibc's __libc_single_threaded, this notices when they end.
/// It misses a thread that a shared library starts, and thread-local destructors, so those must not run Swift code.
static atomic_int other_threads;

struct thread_start {
  void *(*routine)(void *);
  void *argument;
};

static void *run_counted(void *pointer) {
  struct thread_start start = *(struct thread_start *)pointer;
  free(pointer);
  void *result = start.routine(start.argument);
  other_threads--;
  return result;
}

__attribute__((weak)) int __real_pthread_create(pthread_t *, const pthread_attr_t *, void *(*)(void *), void *);

int __wrap_pthread_create(pthread_t *id, const pthread_attr_t *attributes, void *(*routine)(void *), void *argument) {
  struct thread_start *start = malloc(sizeof *start);
  if (!start) return EAGAIN;
  *start = (struct thread_start){routine, argument};
  other_threads++;
  int code = __real_pthread_create(id, attributes, run_counted, start);
  if (code != 0) {
    other_threads--;
    free(start);
  }
  return code;
}

// Many calls pass nil or a small string, which is negative. The runtime ignores both, and returning here saves a jump.
_Static_assert(sizeof(void *) == 8, "a 32-bit address can be negative");
#define WRAP(Result, name, parameters, arguments)                                            \
  Result swift_nonatomic_##name parameters;                                                  \
  __attribute__((weak)) Result __real_swift_##name parameters;                               \
  Result __wrap_swift_##name parameters {                                                    \
    if ((intptr_t)object <= 0) return (Result)object;                                        \
    return other_threads ? __real_swift_##name arguments : swift_nonatomic_##name arguments; \
  }

WRAP(void *, retain, (void *object), (object))
WRAP(void, release, (void *object), (object))
WRAP(void *, retain_n, (void *object, uint32_t count), (object, count))
WRAP(void, release_n, (void *object, uint32_t count), (object, count))
