#define _XOPEN_SOURCE 700
#include "State.h"

// Key bindings, and the editing functions that libedit lacks. Input.c turns the arrow keys, Home
// and End into their Emacs equivalents.

static unsigned char result(bool succeeded) { return succeeded ? CC_REFRESH : CC_REFRESH_BEEP; }

static size_t line_start(size_t offset) {
  const wchar_t *text = ce_text();
  while (offset > 0 && text[offset - 1] != L'\n') offset--;
  return offset;
}

static size_t line_end(size_t offset) { return offset + wcscspn(ce_text() + offset, L"\n"); }

// Moves to the same column in the line that contains the offset.
static void move_to_line(size_t offset) {
  const wchar_t *text = ce_text();
  size_t start = line_start(ce_cursor()), to = line_start(offset), end = line_end(offset);
  int column = wcswidth(text + start, ce_cursor() - start);
  while (to < end && (column -= wcwidth(text[to])) >= 0) to++;
  ce_set_cursor(to);
}

// Up and Down move between the lines of a command, unless it has only just been recalled.
static unsigned char up_or_down(EditLine *el, wint_t key) {
  static bool is_browsing;
  bool is_up = key == CE_CONTROL('P');
  size_t start = line_start(ce_cursor()), end = line_end(ce_cursor());
  if (ce_previous_key != CE_CONTROL('P') && ce_previous_key != CE_CONTROL('N')) is_browsing = false;
  if (!is_browsing && (is_up ? start > 0 : ce_text()[end] != 0)) {
    move_to_line(is_up ? start - 1 : end + 1);
    return CC_REFRESH;
  }
  // One key too many must not lose the command that is being edited.
  if (!is_browsing && wcschr(ce_text(), L'\n') && (is_up || !ce_is_recalled())) return CC_ERROR;
  bool has_moved = ce_recall(is_up);
  if (has_moved) is_browsing = ce_is_recalled();
  return result(has_moved);
}

static unsigned char home(EditLine *el, wint_t key) {
  ce_set_cursor(ce_previous_key == (wchar_t)key ? 0 : line_start(ce_cursor()));
  return CC_REFRESH;
}

static unsigned char right_or_end(EditLine *el, wint_t key) {
  const wchar_t *suggestion = ce_suggestion();
  if (suggestion) el_winsertstr(el, suggestion);
  else if (key == CE_CONTROL('F')) el_cursor(el, 1);
  else ce_set_cursor(ce_previous_key == (wchar_t)key ? wcslen(ce_text()) : line_end(ce_cursor()));
  return CC_REFRESH;
}

static unsigned char next_word(EditLine *el, wint_t key) {
  const wchar_t *rest = ce_suggestion();
  if (!rest) {
    el_wpush(el, L"\033F");
    return CC_ARGHACK;
  }
  size_t blanks = wcsspn(rest, L" "), length = blanks + wcscspn(rest + blanks, L" ");
  for (size_t i = 0; i < length; i++) el_winsertstr(el, (wchar_t[]){rest[i], 0});
  return CC_REFRESH;
}

static unsigned char kill_line(EditLine *el, wint_t key) {
  int length = (int)(line_end(ce_cursor()) - ce_cursor());
  if (ce_text()[ce_cursor()] == L'\n') length = 1;
  el_cursor(el, length);
  el_deletestr(el, length);
  return CC_REFRESH;
}

static unsigned char new_line(EditLine *el, wint_t key) {
  return result(el_winsertstr(el, L"\n") == 0);
}

static unsigned char last_argument(EditLine *el, wint_t key) {
  return result(ce_insert_last_argument(ce_previous_key == (wchar_t)(CE_META | key)));
}

static unsigned char search(EditLine *el, wint_t key) {
  ce_search_start();
  return CC_REFRESH;
}

static unsigned char refresh(EditLine *el, wint_t key) { return CC_REFRESH; }
static unsigned char undo(EditLine *el, wint_t key) { return result(ce_undo()); }

static unsigned char complete(EditLine *el, wint_t key) {
  return result(ce_input_pasting() ? el_winsertstr(el, L"\t") == 0 : ce_complete());
}

void ce_keys_bind(bool has_utf8) {
  static const struct {
    const wchar_t *name;
    // NULL for a function of libedit.
    unsigned char (*function)(EditLine *, wint_t);
    const wchar_t *keys[4];
  } bindings[] = {
      {L"ce-up-or-down", up_or_down, {L"^P", L"^N"}},
      {L"ce-home", home, {L"^A"}},
      {L"ce-right-or-end", right_or_end, {L"^F", L"^E"}},
      {L"ce-next-word", next_word, {L"\\ef"}},
      {L"ce-kill-line", kill_line, {L"^K"}},
      {L"ce-new-line", new_line, {L"\\e^M", L"\\e^J"}},
      {L"ce-last-argument", last_argument, {L"\\e.", L"\\e_"}},
      {L"ce-search", search, {L"^R"}},
      {L"ce-refresh", refresh, {L"^G"}},
      {L"ce-undo", undo, {L"^_", L"^X^U"}},
      {L"ce-complete", complete, {L"^I"}},
      {L"ed-delete-next-char", NULL, {L"\\e^D"}},
      {L"ed-delete-prev-word", NULL, {L"^W"}},
      // Ctrl-V would turn signals off until the next key. Alt-X opens libedit's own command line,
      // where an unclosed quote ends the process.
      {L"ed-unassigned", NULL, {L"^V", L"\\ex", L"\\eX"}}};
  for (size_t i = 0; i < sizeof bindings / sizeof *bindings; i++) {
    const wchar_t *name = bindings[i].name;
    if (bindings[i].function) el_wset(ce_editor, EL_ADDFN, name, name, bindings[i].function);
    for (const wchar_t *const *key = bindings[i].keys; *key; key++)
      el_wset(ce_editor, EL_BIND, *key, name, NULL);
  }
  // In the C locale, libedit would read Latin-1 letters as Meta keys.
  if (!has_utf8)
    for (wchar_t c = 0xa0; c <= 0xff; c++)
      el_wset(ce_editor, EL_BIND, (wchar_t[]){c, 0}, L"ed-insert", NULL);
}
