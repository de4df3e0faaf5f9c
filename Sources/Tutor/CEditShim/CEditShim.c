#define _GNU_SOURCE 1
#include "CEditShim.h"

#include <errno.h>
#include <langinfo.h>
#include <locale.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "State.h"

// A session that uses the editor. Sessions can nest; the outer one resumes when the inner one ends.
struct sitter {
  struct ce_history history;
  ce_complete_fn complete;
  ce_suggest_fn suggest;
  void *context;
  struct sitter *outer;
};

EditLine *ce_editor;
wchar_t ce_previous_key;
static FILE *bell_only;
static struct sitter *sitter;
static wchar_t *prompt_text, *search_label, *no_match_label, *suggestion;
static bool has_styles, was_interrupted, was_empty, was_pasted;
// The last key, and the second half of an Alt key that libedit has yet to read.
static wchar_t last_key, pending_key;

// A UTF-8 locale is needed only to draw non-ASCII characters. Without one they appear as escapes.
static bool select_utf8_locale(void) {
  static const char *const names[] = {"", "C.UTF-8", "en_US.UTF-8", "zh_CN.UTF-8"};
  for (size_t i = 0; i < sizeof names / sizeof *names; i++)
    if (setlocale(LC_CTYPE, names[i]) && strcmp(nl_langinfo(CODESET), "UTF-8") == 0) return true;
  setlocale(LC_CTYPE, "C");
  return false;
}

static void store(wchar_t **variable, const char *text) {
  free(*variable);
  *variable = ce_decode_utf8(text);
}

void ce_suggest(const char *rest) { store(&suggestion, rest); }

const wchar_t *ce_suggestion(void) {
  const wchar_t *text = ce_text(), *cursor = text + ce_cursor();
  if (!has_styles || !*text || *cursor || ce_search_query() || ce_is_recalled()) return NULL;
  char *typed = ce_encode_utf8(text, cursor);
  ce_suggest("");
  sitter->suggest(sitter->context, typed);
  free(typed);
  return *suggestion ? suggestion : NULL;
}

static void draw(void) {
  struct ce_view view = {.prompt = prompt_text,
                         .text = ce_text(),
                         .cursor = ce_cursor(),
                         .suggestion = ce_suggestion(),
                         .query = ce_search_query(),
                         .query_label = ce_search_has_failed() ? no_match_label : search_label};
  const wchar_t *match = view.query && has_styles ? wcsstr(view.text, view.query) : NULL;
  if (match) {
    view.match_start = (size_t)(match - view.text);
    view.match_end = view.match_start + wcslen(view.query);
  }
  ce_display_draw(&view);
}

// Waits for a key. Signal handlers only set flags, which are checked here before any input.
static int read_key(wchar_t *key) {
  bool final = false;
  ce_modes_capture();
  ce_modes_assert();
  for (;;) {
    if (ce_interrupted) {
      ce_interrupted = 0;
      ce_signals_drain();
      ce_input_reset();
      was_interrupted = true;
      was_empty = !*ce_text() && !ce_search_query();
      errno = EINTR;
      return -1;
    }
    if (ce_resized) {
      ce_resized = 0;
      ce_display_resize();
      continue;
    }
    if (ce_continued) {
      ce_continued = 0;
      ce_display_restart();
    }
    if (ce_input_key(final, key)) {
      final = false;
      if (*key == CE_KEY_NONE) continue;
      if (ce_input_pasting()) was_pasted = true;
      return 1;
    }
    draw();
    struct pollfd both[2] = {{.fd = STDIN_FILENO, .events = POLLIN},
                             {.fd = ce_wake_pipe[0], .events = POLLIN}};
    // An unfinished sequence: ESC alone is a key after a moment. A paste whose end was lost ends.
    int patience = ce_input_more() ? 100 : ce_input_pasting() ? 3000 : -1;
    int count = poll(both, 2, patience);
    if (count == 0) {
      if (ce_input_more()) final = true;
      else ce_input_reset();
      continue;
    }
    if (count < 0) {
      if (errno == EINTR || errno == EAGAIN) continue;
      return -1;
    }
    if (both[1].revents) {
      ce_signals_drain();
      continue;
    }
    if (!both[0].revents) continue;
    int got = ce_input_fill();
    if (got == 0 && both[0].revents & (POLLHUP | POLLERR | POLLNVAL)) return 0;
    if (got < 0 && errno != EINTR && errno != EAGAIN) return errno == EIO ? 0 : -1;
  }
}

// libedit's source of characters.
static int next_key(EditLine *el, wchar_t *key) {
  if (pending_key) {
    *key = pending_key;
    pending_key = 0;
    return 1;
  }
  bool follows_escape = false;
  for (;;) {
    int status = read_key(key);
    if (status != 1) return status;
    if (ce_search_key(key)) continue;
    if (*key != 033) break;
    follows_escape = true;
  }
  if (ce_input_pasting()) {
    // Lines that are pasted into a multiline command become part of it.
    if (*key == L'\n' && wcschr(ce_text(), L'\n')) *key |= CE_META;
  } else if (follows_escape && *key > L' ' && *key <= 0x7f) {
    *key |= CE_META;
  }
  if (*key == (CE_META | 'p') || *key == (CE_META | 'n')) *key = CE_CONTROL(*key);
  // After a cursor motion in a very tall command, libedit would append outside its own screen.
  if (!ce_is_text(last_key)) el_set(el, EL_REFRESH);
  // A typed word is one change, and so is a pasted line.
  if (!ce_is_text(last_key) || !ce_is_text(*key) || (*key == L' ' && !ce_input_pasting()))
    ce_undo_record();
  ce_previous_key = last_key;
  last_key = *key;
  if (*key & CE_META) {
    pending_key = *key & ~CE_META;
    *key = 033;
  }
  return 1;
}

bool ce_complete(void) {
  const LineInfoW *line = el_wline(ce_editor);
  char *text = ce_encode_utf8(line->buffer, line->lastchar);
  char *before = ce_encode_utf8(line->buffer, line->cursor);
  bool bell = sitter->complete(sitter->context, text, strlen(text), strlen(before));
  free(text);
  free(before);
  return !bell;
}

// Display.c draws the line, so the bell is all that is kept of libedit's output.
static ssize_t pass_bell(void *cookie, const char *bytes, size_t length) {
  if (memchr(bytes, '\a', length)) putchar('\a');
  return (ssize_t)length;
}

static int start(const char *program, bool dumb) {
  bool has_utf8 = select_utf8_locale();
  if (!bell_only) bell_only = fopencookie(NULL, "w", (cookie_io_functions_t){.write = pass_bell});
  if (!bell_only || ce_modes_take() != 0) return -1;
  fflush(stdout);
  ce_editor =
      el_init_fd(program, stdin, bell_only, stderr, STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO);
  if (!ce_editor) return -1;
  el_set(ce_editor, EL_EDITOR, "emacs");
  el_set(ce_editor, EL_SIGNAL, 0);
  el_set(ce_editor, EL_GETCFN, next_key);
  // Both of libedit's modes are made the same one; see State.h.
  el_set(ce_editor, EL_SETTY, "-x", "-icanon", "-echo", "-iexten", "-icrnl", "-inlcr", NULL);
  el_set(ce_editor, EL_SETTY, "-d", "-icrnl", "-inlcr", NULL);
  ce_keys_bind(has_utf8);
  ce_display_start(dumb, has_utf8);
  ce_signals_install();
  ce_type_ahead_discard_at_exit();
  if (!dumb) ce_modes_paste(true);
  return 0;
}

int ce_open(const char *program, bool dumb, bool styles, ce_complete_fn complete,
            ce_suggest_fn suggest, void *context) {
  if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO)) return -1;
  if (!ce_editor && start(program, dumb) != 0) return -1;
  // A suggestion that is not dim would look like typed text. `mh` is termcap's name for dim.
  has_styles = styles && el_set(ce_editor, EL_ECHOTC, "-s", "mh", NULL) == 0;
  struct sitter *new = ce_resize(NULL, sizeof *new);
  *new = (struct sitter){{NULL, 0}, complete, suggest, context, sitter};
  sitter = new;
  return 0;
}

void ce_close(void *context) {
  struct sitter **at = &sitter;
  while (*at && (*at)->context != context) at = &(*at)->outer;
  struct sitter *gone = *at;
  if (!gone) return;
  *at = gone->outer;
  if (!sitter) {
    el_end(ce_editor);
    ce_editor = NULL;
    ce_modes_give_back();
  }
  for (size_t i = 0; i < gone->history.count; i++) free(gone->history.commands[i]);
  free(gone->history.commands);
  free(gone);
}

const char *ce_read(const char *prompt, const char *search, const char *no_match, int *status) {
  static char *result;
  int count = 0;
  store(&prompt_text, prompt);
  store(&search_label, search);
  store(&no_match_label, no_match);
  was_interrupted = was_pasted = false;
  last_key = pending_key = 0;
  ce_recall_reset(&sitter->history);
  ce_undo_reset();
  const wchar_t *line = el_wgets(ce_editor, &count);
  ce_modes_assert();
  if (was_interrupted || !line || count <= 0) {
    const char *mark = was_interrupted ? "^C" : last_key == CE_CONTROL('D') ? "^D" : "";
    ce_display_finish(prompt_text, ce_text(), mark);
    *status = was_interrupted ? CE_INTERRUPTED : CE_END;
    return "";
  }
  if (line[count - 1] == L'\n') count--;
  wchar_t *text = ce_copy(line, (size_t)count);
  ce_display_finish(prompt_text, text, "");
  free(text);
  free(result);
  result = ce_encode_utf8(line, line + count);
  *status = CE_LINE;
  return result;
}

bool ce_line_was_pasted(void) { return was_pasted; }
bool ce_line_was_empty(void) { return was_empty; }

void ce_history_add(const char *line) {
  struct ce_history *history = &sitter->history;
  history->commands = ce_resize(history->commands, (history->count + 1) * sizeof(wchar_t *));
  history->commands[history->count++] = ce_decode_utf8(line);
}

void ce_replace(int characters, const char *text) {
  if (characters > 0) el_deletestr(ce_editor, characters);
  wchar_t *wide = ce_decode_utf8(text);
  if (*wide) el_winsertstr(ce_editor, wide);
  free(wide);
}

void ce_move(int characters) { el_cursor(ce_editor, characters); }

void ce_write_below(const char *text, size_t length) {
  ce_display_finish(prompt_text, ce_text(), "");
  fwrite(text, 1, length, stdout);
}
