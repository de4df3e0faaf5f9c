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
static struct sitter *sitter;
static wchar_t *prompt_text, *search_label, *no_match_label, *suggestion;
static bool has_styles, was_interrupted, was_empty, was_pasted;
// The last key, and the second half of an Alt key that libedit has yet to read.
static wchar_t last_key, pending_key;
// The key that ended a search. It takes effect once the usual prompt is back.
static wchar_t held_key;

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

wchar_t *ce_prompt(EditLine *el) {
  static wchar_t *search_prompt;
  wchar_t *prompt = prompt_text;
  const wchar_t *query = ce_search_query();
  if (query) {
    const wchar_t *label = ce_search_has_failed() ? no_match_label : search_label;
    size_t size = wcslen(label) + wcslen(query) + sizeof "() ";
    prompt = search_prompt = ce_resize(search_prompt, size * sizeof *prompt);
    swprintf(prompt, size, L"(%ls%ls) ", label, query);
  }
  // libedit draws escapes for unprintable characters only in the buffer.
  for (wchar_t *c = prompt; *c; c++)
    if (*c >= 0x80 && wcwidth(*c) < 0) *c = L'?';
  return prompt;
}

// Waits for a key. Signal handlers only set flags, which are checked here before any input.
static int read_key(wchar_t *key) {
  bool final = false;
  ce_modes_capture();
  ce_modes_assert();
  for (;;) {
    if (ce_termination) return 0;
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
      ce_display_redraw(0);
    }
    if (ce_input_key(final, key)) {
      final = false;
      if (*key == CE_KEY_NONE) continue;
      if (ce_input_pasting()) was_pasted = true;
      return 1;
    }
    struct pollfd both[2] = {{.fd = STDIN_FILENO, .events = POLLIN},
                             {.fd = ce_wake_pipe[0], .events = POLLIN}};
    // An unfinished sequence: ESC alone is a key after a moment. A paste whose end was lost ends.
    int patience = ce_input_more() ? 100 : ce_input_pasting() ? 3000 : -1;
    ce_display_update();
    if (patience < 0) ce_suggestion_show();
    int count = poll(both, 2, patience), error = errno;
    ce_suggestion_erase();
    if (count == 0) {
      if (ce_input_more()) final = true;
      else ce_input_reset();
      continue;
    }
    if (count < 0) {
      if (error == EINTR || error == EAGAIN) continue;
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
  // The last key may have grown the command to several rows.
  if (ce_text()[ce_cursor()]) ce_display_invalidate();
  bool follows_escape = false;
  for (;;) {
    *key = held_key;
    held_key = 0;
    int status = *key ? 1 : read_key(key);
    if (status != 1) return status;
    if (ce_search_query()) {
      ce_display_invalidate();
      if (!ce_search_key(key)) held_key = *key;
      // Ctrl-G only makes libedit draw the new prompt and match.
      *key = CE_CONTROL('G');
      return 1;
    }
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
  ce_display_prepare(*key);
  // A typed word is one change, and so is a pasted line.
  if (!ce_is_inserted(last_key) || !ce_is_inserted(*key) || (*key == L' ' && !ce_input_pasting()))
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

static int start(const char *program, bool dumb) {
  bool has_utf8 = select_utf8_locale();
  if (!ce_display_start(dumb) || ce_modes_take() != 0) return -1;
  fflush(stdout);
  ce_editor = el_init(program, stdin, stdout, stderr);
  if (!ce_editor) return -1;
  el_set(ce_editor, EL_EDITOR, "emacs");
  el_set(ce_editor, EL_SIGNAL, 0);
  el_set(ce_editor, EL_GETCFN, next_key);
  el_wset(ce_editor, EL_PROMPT_ESC, ce_prompt, 1);
  // Inserting and deleting in place would shift wide characters by one column instead of two.
  static const char *const shifting[] = {"ic", "im", "IC", "dc", "DC", "dm"};
  for (size_t i = 0; i < sizeof shifting / sizeof *shifting; i++)
    el_set(ce_editor, EL_SETTC, shifting[i], "", NULL);
  // Both of libedit's modes are made the same one; see State.h.
  el_set(ce_editor, EL_SETTY, "-x", "-icanon", "-echo", "-iexten", "-icrnl", "-inlcr", NULL);
  el_set(ce_editor, EL_SETTY, "-d", "-icrnl", "-inlcr", NULL);
  ce_keys_bind(has_utf8);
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
  // That test also turns dim on.
  if (has_styles) fputs("\033[0m", stdout);
  fflush(stdout);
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
  last_key = pending_key = held_key = 0;
  ce_resized = ce_continued = 0;
  ce_display_measure();
  ce_recall_reset(&sitter->history);
  ce_undo_reset();
  const wchar_t *line = el_wgets(ce_editor, &count);
  ce_modes_assert();
  if (was_interrupted || !line || count <= 0) {
    ce_display_leave(was_interrupted ? "^C" : "");
    *status = was_interrupted ? CE_INTERRUPTED : CE_END;
    return "";
  }
  if (line[count - 1] == L'\n') count--;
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
  ce_display_leave("");
  fwrite(text, 1, length, stdout);
  ce_display_redraw(0);
  ce_display_invalidate();
}
