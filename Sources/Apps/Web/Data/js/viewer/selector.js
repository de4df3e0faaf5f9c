import { tr } from "../base.js";

/** A mistake in a label selector. The message is in the page's language. */
export class SelectorError extends Error {}

/** A label selector, with the grammar of `kubectl get -l`. */
export class LabelSelector {
  /**
   * @param {string} text
   * @throws {SelectorError}
   */
  constructor(text) {
    /** @type {string[]} The tokens that are not read yet. */
    this.tokens = text.match(/[=!]=|[=!(),<>]|[^ \t\r\n=!(),<>]+/g) || [];
    /** @type {LabelRequirement[]} */
    this.requirements = [];
    if (this.tokens.length === 0) return;
    do this.requirements.push(this.readRequirement());
    while (this.accept(","));
    if (this.tokens.length > 0) throw this.unexpected(tr("a comma", "逗号"));
  }

  /** @param {Record<string, string>} labels */
  matches(labels) {
    return this.requirements.every(({ key, test }) =>
      test(Object.prototype.hasOwnProperty.call(labels, key) ? labels[key] : null)
    );
  }

  /** @returns {LabelRequirement} */
  readRequirement() {
    const isNegated = this.accept("!");
    const key = this.readKey();
    if (isNegated) return { key, test: (value) => value === null };
    if (this.atRequirementEnd()) return { key, test: (value) => value !== null };
    const operator = this.tokens[0];
    if (!["=", "==", "!=", "in", "notin", ">", "<"].includes(operator)) {
      throw this.unexpected(tr("=, ==, !=, in, notin, > or <", " =、==、!=、in、notin、> 或 <"));
    }
    this.tokens.shift();
    if (operator === ">" || operator === "<") {
      const limit = labelInteger(this.tokens[0]);
      if (limit === null) throw this.unexpected(tr("an integer", "整数"));
      this.readValue();
      return {
        key,
        test: (value) => {
          const number = labelInteger(value);
          return number !== null && (operator === ">" ? number > limit : number < limit);
        },
      };
    }
    const values = operator.endsWith("in")
      ? this.readValueList()
      : [this.atRequirementEnd() ? "" : this.readValue()];
    const isWanted = operator !== "!=" && operator !== "notin";
    return { key, test: (value) => (value !== null && values.includes(value)) === isWanted };
  }

  readKey() {
    const key = this.readWord(tr("a label key", "标签键"));
    const slash = key.indexOf("/");
    const hasValidPrefix =
      slash < 0 ||
      (slash <= 253 &&
        key.slice(0, slash).split(".").every((part) => /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/.test(part)));
    if (hasValidPrefix && isLabelName(key.slice(slash + 1))) return key;
    throw new SelectorError(
      tr(
        `"${key}" is not a valid label key, such as app or example.com/tier.`,
        `“${key}”不是有效的标签键，有效的例如 app 或 example.com/tier。`
      )
    );
  }

  readValue() {
    const value = this.readWord(tr("a label value", "标签值"));
    if (isLabelName(value)) return value;
    throw new SelectorError(
      tr(
        `"${value}" is not a valid label value. Use up to 63 letters, digits, "-", "_" and ".", ` +
          "with a letter or digit at each end.",
        `“${value}”不是有效的标签值：最多 63 个字母、数字、“-”、“_”或“.”，且首尾必须是字母或数字。`
      )
    );
  }

  /** Reads `(a, b)`. A value that is left out is the empty string. */
  readValueList() {
    if (!this.accept("(")) throw this.unexpected(tr('"("', "“(”"));
    const values = [];
    do values.push([",", ")"].includes(this.tokens[0]) ? "" : this.readValue());
    while (this.accept(","));
    if (!this.accept(")")) throw this.unexpected(tr('a comma or ")"', "逗号或“)”"));
    return values;
  }

  /** @param {string} expected */
  readWord(expected) {
    const word = this.tokens[0];
    if (word === undefined || /^[=!(),<>]/.test(word)) throw this.unexpected(expected);
    this.tokens.shift();
    return word;
  }

  atRequirementEnd() {
    return this.tokens.length === 0 || this.tokens[0] === ",";
  }

  /** @param {string} token */
  accept(token) {
    if (this.tokens[0] !== token) return false;
    this.tokens.shift();
    return true;
  }

  /** @param {string} expected */
  unexpected(expected) {
    const found = this.tokens[0];
    return new SelectorError(
      found === undefined
        ? tr(`Expected ${expected} at the end.`, `末尾缺少${expected}。`)
        : tr(`Expected ${expected}, but found "${found}".`, `此处应为${expected}，而不是“${found}”。`)
    );
  }
}

/** @param {string} text */
function isLabelName(text) {
  return text.length <= 63 && /^[A-Za-z0-9]([-\w.]*[A-Za-z0-9])?$/.test(text);
}

/**
 * Returns the 64-bit integer that a label value spells, or null.
 * @param {string | null | undefined} text
 */
function labelInteger(text) {
  if (!text || !/^[-+]?\d+$/.test(text)) return null;
  const number = BigInt(text);
  return BigInt.asIntN(64, number) === number ? number : null;
}
