#define _DEFAULT_SOURCE 1
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include "State.h"

// Input that is still queued when the process exits would be run by the user's shell.

// Milliseconds of silence after which no more input is expected, and the limit for the whole wait.
enum { QUIET_IDLE = 100, QUIET_AFTER_INPUT = 500, QUIET_IN_PASTE = 3000, LONGEST = 30000 };

static volatile sig_atomic_t armed;

static long long milliseconds(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000LL + now.tv_nsec / 1000000;
}

// Reads and drops input until it stops arriving. The decoder tracks the end of a bracketed paste.
static void drain(void) {
  long long deadline = milliseconds() + LONGEST;
  bool had_input = ce_input_more();
  ce_interrupted = 0;
  while (milliseconds() < deadline && !ce_interrupted) {
    wchar_t key;
    while (ce_input_key(false, &key)) {
    }
    struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
    int quiet = ce_input_pasting() ? QUIET_IN_PASTE : had_input ? QUIET_AFTER_INPUT : QUIET_IDLE;
    int count = poll(&input, 1, quiet);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0 || input.revents & (POLLHUP | POLLERR | POLLNVAL)) return;
    if (ce_input_fill() < 0 && errno != EINTR && errno != EAGAIN) return;
    had_input = true;
  }
}

// Async-signal-safe.
void ce_type_ahead_discard(void) {
  struct termios before, raw;
  if (!armed) return;
  armed = 0;
  // In the background, the input belongs to another program.
  pid_t owner = tcgetpgrp(STDIN_FILENO);
  if ((owner > 0 && owner != getpgrp()) || tcgetattr(STDIN_FILENO, &before) != 0) return;
  raw = before;
  raw.c_lflag &= ~(tcflag_t)(ICANON | ECHO | ECHONL);
  raw.c_cc[VMIN] = raw.c_cc[VTIME] = 0;
  tcsetattr(STDIN_FILENO, TCSANOW, &raw);
  drain();
  tcflush(STDIN_FILENO, TCIFLUSH);
  tcsetattr(STDIN_FILENO, TCSANOW, &before);
}

void ce_type_ahead_discard_at_exit(void) {
  if (armed || !isatty(STDIN_FILENO)) return;
  armed = 1;
  atexit(ce_type_ahead_discard);
  ce_fatal_signals_install();
}
