// Interprets an answer that a learner types in their own words, in English or Chinese. Start with
// `AnswerReader`. An answer is normalized to an array of words, such as `["b"]` or `["3"]`.
//
// A *certain* interpretation accounts for every meaningful word, and is scored. Anything less is
// only *offered*: the learner has to confirm it. The reader never knows which choice is correct. A
// *wording* is a text that is known to mean an answer, and a *filler* is a word that does not
// change an answer, such as the hedge "I think".
//
// - `Words` tokenizes text, and loads the word lists in `Data`.
// - `Plain` reads letters, numbers, words and exact quotations, with fillers around them.
// - This folder matches known wordings (`Gist`, `WordingMatch`) and ranks offers (`ChoiceRanking`).
//
// `GuidedSession.reply(toAnswer:)` interprets a line before the session receives it. The transcript
// records the interpreted answer, so a replay does not need to interpret the words again.
