#include <stdlib.h>

#include "State.h"

// Recalling commands. libedit's searches read their text as a regular expression, and its Ctrl-R
// looks up only the low byte of each character, so that some Chinese characters end the search.

enum { QUERY_LIMIT = 256 };

static const struct ce_history *past;
// What was typed before a command was recalled, and that command's index.
static wchar_t *draft;
static size_t recalled;
static bool matches_draft;

static bool is_searching, has_failed;
static wchar_t query[QUERY_LIMIT + 1];
static size_t query_length;

void ce_recall_reset(const struct ce_history *commands) {
  past = commands;
  recalled = past->count;
  is_searching = false;
}

bool ce_is_recalled(void) {
  return recalled < past->count && wcscmp(past->commands[recalled], ce_text()) == 0;
}

static void save_draft(bool is_prefix) {
  free(draft);
  draft = ce_copy(ce_text(), wcslen(ce_text()));
  recalled = past->count;
  matches_draft = is_prefix && *draft;
}

static void recall(size_t index) {
  recalled = index;
  ce_set_text(index < past->count ? past->commands[index] : draft);
}

static bool is_repeated_later(size_t index) {
  for (size_t i = index + 1; i < past->count; i++)
    if (wcscmp(past->commands[i], past->commands[index]) == 0) return true;
  return false;
}

static bool extends_draft(size_t index) {
  const wchar_t *command = past->commands[index];
  size_t length = wcslen(draft);
  return wcsncmp(command, draft, length) == 0 && command[length] && !is_repeated_later(index);
}

bool ce_recall(bool older) {
  // An edited command is the new prefix for Up, while Down still leads back to the draft.
  if (older && !ce_is_recalled()) save_draft(true);
  for (size_t i = recalled; older ? i-- > 0 : i++ < past->count;) {
    if (i < past->count && matches_draft && !extends_draft(i)) continue;
    recall(i);
    return true;
  }
  return false;
}

void ce_search_start(void) {
  save_draft(false);
  is_searching = true;
  has_failed = false;
  query[query_length = 0] = 0;
}

static void search_before(size_t index) {
  has_failed = true;
  while (has_failed && index-- > 0)
    has_failed = !wcsstr(past->commands[index], query) || is_repeated_later(index);
  if (!has_failed) recall(index);
}

bool ce_search_key(wchar_t *key) {
  if (ce_is_text(*key)) {
    if (query_length < QUERY_LIMIT) query[query_length++] = *key;
    query[query_length] = 0;
    search_before(recalled + (recalled < past->count));
    return true;
  }
  switch (*key) {
  case CE_CONTROL('R'): search_before(recalled); return true;
  case CE_CONTROL('H'):
  case 0x7f:
    if (query_length > 0) query[--query_length] = 0;
    has_failed = false;
    if (query_length > 0) search_before(past->count);
    else recall(past->count);
    return true;
  case CE_CONTROL('G'): recall(past->count); break;
  // Esc and Enter in quick succession.
  case CE_META | '\r':
  case CE_META | '\n': *key = '\r'; break;
  }
  is_searching = false;
  return *key == 033 || *key == CE_CONTROL('G') || *key == CE_CONTROL('F')
      || *key == CE_CONTROL('E') || *key == '\t';
}

const wchar_t *ce_search_query(void) { return is_searching ? query : NULL; }
bool ce_search_has_failed(void) { return has_failed; }

static const wchar_t *end_of_word(const wchar_t *c) {
  wchar_t quote = 0;
  for (int depth = 0; *c && (quote || depth > 0 || !wcschr(L" \t\n;&|<>)", *c)); c++) {
    if (*c == L'\\' && quote != L'\'' && c[1]) c++;
    else if (quote) quote = *c == quote ? 0 : quote;
    else if (wcschr(L"'\"`", *c)) quote = *c;
    else depth += (*c == L'(') - (*c == L')');
  }
  return c;
}

// The last word as it was typed, with its quotes. Comments, here-documents and the descriptors in
// `2>&1` are not arguments.
static wchar_t *last_argument(const wchar_t *c) {
  const wchar_t *start = c, *end = c;
  bool has_document = false, skips_word = false;
  while (*c && !(has_document && *c == L'\n')) {
    const wchar_t *next = end_of_word(c);
    if (*c == L'#') {
      next = c + wcscspn(c, L"\n");
    } else if (wcsncmp(c, L"\\\n", 2) == 0) {
      next = c + 2;
    } else if (wcsncmp(c, L"<<<", 3) == 0) {
      next = c + 3;
    } else if (wcsncmp(c, L"<<", 2) == 0 || wcsncmp(c, L">&", 2) == 0) {
      has_document |= *c == L'<';
      skips_word = true;
      next = c + 2 + (*c == L'<' && c[2] == L'-');
    } else if (next == c) {
      next++;
    } else if (skips_word) {
      skips_word = false;
    } else if (*next != L'>' || c + wcsspn(c, L"012") != next) {
      start = c;
      end = next;
    }
    c = next;
  }
  return ce_copy(start, (size_t)(end - start));
}

bool ce_insert_last_argument(bool is_repeated) {
  static size_t index;
  static wchar_t *inserted;
  if (!is_repeated) {
    index = past->count;
    free(inserted);
    inserted = NULL;
  }
  while (index > 0) {
    wchar_t *word = last_argument(past->commands[--index]);
    if (*word && !(inserted && wcscmp(inserted, word) == 0)) {
      if (inserted) ce_undo();
      el_winsertstr(ce_editor, word);
      free(inserted);
      inserted = word;
      return true;
    }
    free(word);
  }
  return false;
}
