#include <errno.h>
#include <poll.h>
#include <unistd.h>

#include "State.h"

bool ce_is_foreground(void) { return tcgetpgrp(STDIN_FILENO) == getpgrp(); }

int ce_read_key(int milliseconds) {
  el_set(ce_editor, EL_PREP_TERM, 1);
  ce_modes_capture();
  ce_modes_assert();
  bool final = false;
  while (!ce_interrupted) {
    wchar_t key;
    if (ce_input_key(final, &key)) {
      if (key != CE_KEY_NONE) return key;
      continue;
    }
    struct pollfd both[2] = {{.fd = STDIN_FILENO, .events = POLLIN},
                             {.fd = ce_wake_pipe[0], .events = POLLIN}};
    // The rest of an escape sequence follows within a moment.
    int count = poll(both, 2, ce_input_more() ? 100 : milliseconds);
    final = count == 0 && ce_input_more();
    if (final) continue;
    if (count <= 0 || both[1].revents) break;
    int got = ce_input_fill();
    bool is_closed = got < 0 ? errno == EIO : got == 0 && both[0].revents & (POLLHUP | POLLERR | POLLNVAL);
    if (is_closed) return CE_CONTROL('D');
  }
  ce_signals_drain();
  return -1;
}
