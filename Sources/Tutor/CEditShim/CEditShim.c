#define _XOPEN_SOURCE 700
#define _DEFAULT_SOURCE 1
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
  HistoryW *past;
  ce_complete_fn complete;
  void *context;
  struct sitter *outer;
};

static EditLine *editor;
static struct sitter *sitter;
static wchar_t *prompt_text;
static bool has_utf8, is_dumb, was_interrupted, was_empty, was_pasted;
// The width that the line was last drawn for.
static int drawn_columns;

// libedit needs a UTF-8 locale only to draw non-ASCII characters. Without one it draws escapes.
static bool select_utf8_locale(void) {
  static const char *const names[] = {"", "C.UTF-8", "en_US.UTF-8", "zh_CN.UTF-8"};
  for (size_t i = 0; i < sizeof names / sizeof *names; i++)
    if (setlocale(LC_CTYPE, names[i]) && strcmp(nl_langinfo(CODESET), "UTF-8") == 0) return true;
  setlocale(LC_CTYPE, "C");
  return false;
}

// The length of the escape that is drawn for a character, such as \U+4F60, or 0 if there is none.
static int escape_length(wchar_t c) { return has_utf8 || c < 0x80 ? 0 : c > 0xffff ? 8 : 7; }

// Where things stand on the screen, counted from the prompt's first row, as libedit counts.
struct place {
  int row, column;
};

static void advance(struct place *at, wchar_t c, int columns) {
  if (c == L'\n') {
    at->row++;
    at->column = 0;
    return;
  }
  if (escape_length(c) > 0) {
    for (int i = 0; i < escape_length(c); i++) advance(at, L' ', columns);
    return;
  }
  int width = c < 0x20 || c == 0x7f ? 2 : wcwidth(c);
  if (width < 0) width = 1;
  if (at->column + width > columns) {
    at->row++;
    at->column = 0;
  }
  at->column += width;
  if (at->column == columns) {
    at->row++;
    at->column = 0;
  }
}

static void places(int columns, struct place *cursor, struct place *last) {
  struct place at = {0, 0};
  bool literal = false;
  const wchar_t *p = prompt_text ? prompt_text : L"";
  while (*p) {
    wchar_t c = *p++;
    if (c == 1) literal = !literal;
    else if (!literal) advance(&at, c, columns);
  }
  const LineInfoW *line = el_wline(editor);
  *cursor = at;
  for (const wchar_t *c = line->buffer; c < line->lastchar; c++) {
    advance(&at, *c, columns);
    if (c + 1 == line->cursor) *cursor = at;
  }
  *last = at;
}

static int columns_now(void) {
  int columns = ce_columns(STDOUT_FILENO);
  return columns > 1 ? columns : 80;
}

static void leave_line(const char *mark) {
  struct place cursor, last;
  places(columns_now(), &cursor, &last);
  for (int row = cursor.row; row < last.row; row++) fputc('\n', stdout);
  if (!is_dumb && last.column > 0) fprintf(stdout, "\r\033[%dC", last.column);
  fprintf(stdout, "%s\n", mark);
  fflush(stdout);
}

// The row of the cursor after a resize: terminals flow rows anew that were filled to the margin,
// and leave alone those that libedit ended early because a wide character did not fit.
static int row_after_resize(int before, int now) {
  struct place old = {0, 0}, new = {0, 0};
  bool literal = false;
  const wchar_t *p = prompt_text ? prompt_text : L"";
  const LineInfoW *line = el_wline(editor);
  const wchar_t *at = line->buffer;
  while (*p || at < line->cursor) {
    wchar_t c;
    if (*p) {
      c = *p++;
      if (c == 1) literal = !literal;
      if (c == 1 || literal) continue;
    } else {
      c = *at++;
    }
    int width = wcwidth(c) < 0 ? 1 : wcwidth(c);
    if (c == L'\n' || old.column + width > before) {
      old.column = new.column = 0;
      new.row++;
    }
    if (new.column + width > now) {
      new.row++;
      new.column = 0;
    }
    new.column += width;
    old.column += width;
    if (old.column == before) old.column = 0;
  }
  return new.row;
}

static void redraw_for_size(void) {
  int now = columns_now();
  if (is_dumb) {
    fputc('\n', stdout);
  } else {
    struct place cursor, last;
    places(now, &cursor, &last);
    int row = has_utf8 ? row_after_resize(drawn_columns, now) : cursor.row;
    fputc('\r', stdout);
    if (row > 0) fprintf(stdout, "\033[%dA", row);
    fputs("\033[J", stdout);
  }
  drawn_columns = now;
  el_resize(editor);
  el_set(editor, EL_REFRESH);
}

// libedit's source of characters. Nothing is done in signal handlers but setting flags; here is
// where they are noticed, before any byte is looked at.
static int next_key(EditLine *el, wchar_t *key) {
  bool final = false;
  ce_modes_capture();
  ce_modes_assert();
  for (;;) {
    if (ce_interrupted) {
      ce_interrupted = 0;
      ce_signals_drain();
      ce_input_reset();
      was_interrupted = true;
      const LineInfoW *info = el_wline(el);
      was_empty = info->lastchar == info->buffer;
      leave_line("^C");
      errno = EINTR;
      return -1;
    }
    if (ce_resized) {
      ce_resized = 0;
      redraw_for_size();
    }
    if (ce_continued) {
      ce_continued = 0;
      fputc('\r', stdout);
      if (!is_dumb) fputs("\033[J", stdout);
      el_resize(el);
      el_set(el, EL_REFRESH);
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

static wchar_t *prompt(EditLine *el) {
  (void)el;
  static wchar_t none[] = L"";
  return prompt_text ? prompt_text : none;
}

static unsigned char complete_key(EditLine *el, int key) {
  (void)key;
  const LineInfoW *line = el_wline(el);
  if (!sitter || !sitter->complete) return CC_ERROR;
  char *text = ce_encode_utf8(line->buffer, line->lastchar);
  char *before = ce_encode_utf8(line->buffer, line->cursor);
  bool bell = sitter->complete(sitter->context, text, strlen(text), strlen(before));
  free(text);
  free(before);
  return bell ? CC_REFRESH_BEEP : CC_REFRESH;
}

static void bind_keys(void) {
  static const char *const keys[][2] = {
      {"\\e[H", "ed-move-to-beg"},  {"\\eOH", "ed-move-to-beg"}, {"\\e[F", "ed-move-to-end"},
      {"\\eOF", "ed-move-to-end"},  {"\\e[A", "ed-prev-history"}, {"\\e[B", "ed-next-history"},
      {"\\e[C", "ed-next-char"},    {"\\e[D", "ed-prev-char"},   {"\\e[3~", "ed-delete-next-char"},
      {"^R", "em-inc-search-prev"}, {"^W", "ed-delete-prev-word"},
      {"\\eb", "ed-prev-word"},     {"\\ef", "em-next-word"},    {"\\ed", "em-delete-next-word"},
      // Its mode would turn signals off until the next key.
      {"^V", "ed-unassigned"},
      // libedit's own command line: a quote that is left open there ends the process.
      {"\\ex", "ed-unassigned"},   {"\\eX", "ed-unassigned"}};
  for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
    el_set(editor, EL_BIND, keys[i][0], keys[i][1], NULL);
  // In the C locale, libedit would read Latin-1 letters as Meta keys.
  if (!has_utf8)
    for (wchar_t c = 0xa0; c <= 0xff; c++)
      el_wset(editor, EL_BIND, (wchar_t[]){c, 0}, L"ed-insert", NULL);
  el_set(editor, EL_ADDFN, "kubestep-complete", "complete the word before the cursor", complete_key);
  el_set(editor, EL_BIND, "^I", "kubestep-complete", NULL);
}

static void set_capabilities(void) {
  // Inserting and deleting in place shifts by one column what takes two: draw the rest anew.
  static const char *const shifting[] = {"ic", "im", "IC", "dc", "DC", "dm"};
  for (size_t i = 0; i < sizeof shifting / sizeof *shifting; i++)
    el_set(editor, EL_SETTC, shifting[i], "", NULL);
  // Both of libedit's modes are made the same one; see State.h.
  el_set(editor, EL_SETTY, "-x", "-icanon", "-echo", "-iexten", "-icrnl", "-inlcr", NULL);
  el_set(editor, EL_SETTY, "-d", "-icrnl", "-inlcr", NULL);
}

static int start(const char *program, bool dumb) {
  has_utf8 = select_utf8_locale();
  if (ce_modes_take() != 0) return -1;
  fflush(stdout);
  editor = el_init_fd(program, stdin, stdout, stderr, STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO);
  if (!editor) return -1;
  is_dumb = dumb;
  el_set(editor, EL_EDITOR, "emacs");
  el_set(editor, EL_SIGNAL, 0);
  el_wset(editor, EL_PROMPT_ESC, prompt, 1);
  el_set(editor, EL_GETCFN, next_key);
  set_capabilities();
  bind_keys();
  ce_signals_install();
  ce_type_ahead_discard_at_exit();
  if (!dumb) ce_modes_paste(true);
  return 0;
}

int ce_open(const char *program, bool dumb, ce_complete_fn complete, void *context) {
  if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO)) return -1;
  if (!editor && start(program, dumb) != 0) return -1;
  struct sitter *new = calloc(1, sizeof *new);
  if (!new) return -1;
  *new = (struct sitter){history_winit(), complete, context, sitter};
  sitter = new;
  HistEventW event;
  if (new->past) {
    history_w(new->past, &event, H_SETSIZE, 10000);
    history_w(new->past, &event, H_SETUNIQUE, 1);
    el_wset(editor, EL_HIST, history_w, new->past);
  }
  return 0;
}

void ce_close(void *context) {
  struct sitter **at = &sitter;
  while (*at && (*at)->context != context) at = &(*at)->outer;
  struct sitter *gone = *at;
  if (!gone) return;
  *at = gone->outer;
  if (!sitter) {
    el_end(editor);
    editor = NULL;
    ce_modes_give_back();
  } else if (sitter->past) {
    el_wset(editor, EL_HIST, history_w, sitter->past);
  }
  if (gone->past) history_wend(gone->past);
  free(gone);
}

const char *ce_read(const char *text, int *status) {
  static char empty[] = "";
  static char *result;
  int count = 0;
  free(prompt_text);
  prompt_text = ce_decode_utf8(text);
  for (wchar_t *c = prompt_text; *c; c++)
    if (escape_length(*c) > 0) *c = L'?';
  was_interrupted = was_pasted = false;
  fflush(stdout);
  ce_resized = 0;
  drawn_columns = columns_now();
  const wchar_t *line = el_wgets(editor, &count);
  ce_modes_assert();
  if (was_interrupted) {
    *status = CE_INTERRUPTED;
    return empty;
  }
  if (!line || count <= 0) {
    fputc('\n', stdout);
    fflush(stdout);
    *status = CE_END;
    return empty;
  }
  *status = CE_LINE;
  free(result);
  result = ce_encode_utf8(line, line + wcslen(line));
  return result;
}

bool ce_line_was_pasted(void) { return was_pasted; }
bool ce_line_was_empty(void) { return was_empty; }

void ce_history_add(const char *line) {
  HistEventW event;
  wchar_t *wide = ce_decode_utf8(line);
  if (sitter && sitter->past) history_w(sitter->past, &event, H_ENTER, wide);
  free(wide);
}

void ce_replace(int characters, const char *text) {
  if (characters > 0) el_deletestr(editor, characters);
  wchar_t *wide = ce_decode_utf8(text);
  if (*wide) el_winsertstr(editor, wide);
  free(wide);
}

void ce_move(int characters) { el_cursor(editor, characters); }

void ce_write_below(const char *text, size_t length) {
  leave_line("");
  fwrite(text, 1, length, stdout);
  el_set(editor, EL_REFRESH);
}
