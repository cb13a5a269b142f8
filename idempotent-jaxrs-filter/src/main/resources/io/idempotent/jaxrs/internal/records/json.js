// Finds the first slip in a JSON text. JSON.parse cannot be asked for it, because not every browser reports its position.

const BLANKS = /[ \t\r\n]*/y;
const OPEN_STRING = /"(?:[^"\\\u0000-\u001f]|\\["\\/bfnrt]|\\u[0-9a-fA-F]{4})*/y;
const LITERAL = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;

/** The first place at which a text is not JSON. Its offset counts from the start of the text. */
export class Slip extends Error {
  constructor(text, offset, expected) {
    const lines = text.slice(0, offset).split("\n");
    const place = "line " + lines.length + ", column " + (lines.at(-1).length + 1);
    super("The result is not JSON. At " + place + ", " + expected + " is expected.");
    this.offset = offset;
  }
}

/** A comma between two digits is valid JSON in itself, so the parser may have stopped only behind it. */
function slipAt(text, offset, expected) {
  const comma = [offset, offset - 1].find((at) => at > 0 && /^\d,\d/.test(text.slice(at - 1)));
  return comma ? new Slip(text, comma, "a decimal point instead of the comma") : new Slip(text, offset, expected);
}

/** Throws a Slip unless the text is one JSON value. */
export function requireJson(text) {
  let offset = 0;

  function skip(pattern) {
    pattern.lastIndex = offset;
    const matches = pattern.test(text);
    offset = matches ? pattern.lastIndex : offset;
    return matches;
  }

  /** Skips the next token if it matches. */
  const accept = (token) => skip(BLANKS) && skip(token);

  function check(isFound, expected) {
    if (!isFound) {
      throw slipAt(text, offset, expected);
    }
  }

  const endString = () => check(skip(/"/y), "a closing double quote or a valid escape");

  function member() {
    check(accept(OPEN_STRING), "a name in double quotes");
    endString();
    check(accept(/:/y), "a colon");
    value();
  }

  function items(item, end, endName) {
    if (!accept(end)) {
      do {
        item();
      } while (accept(/,/y));
      check(accept(end), "a comma or " + endName);
    }
  }

  function value() {
    if (accept(/\{/y)) {
      items(member, /\}/y, "a closing brace");
    } else if (accept(/\[/y)) {
      items(value, /\]/y, "a closing bracket");
    } else if (accept(OPEN_STRING)) {
      endString();
    } else {
      check(accept(LITERAL), "a value, such as a number or a string in double quotes,");
    }
  }

  value();
  check(accept(/$/y), "the end of the text");
}
