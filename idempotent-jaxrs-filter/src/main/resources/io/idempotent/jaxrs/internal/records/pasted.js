// An operator copies a key from a log, a chat or a JSON document, and often some of its surroundings with it.

/** Removes the blanks, and the invisible characters that a chat or a document adds to a copied text. */
const trim = (text) => text.replace(/^[\s\u200b-\u200f\u2060]+|[\s\u200b-\u200f\u2060]+$/g, "");

/** The name of the header, or a label that the console shows before a key. */
const LABEL = /^(Idempotency-Key:|key: |child key [^:]+:)/i;

const PUNCTUATION_AT_ENDS = /^["'`“”„‘’‚«»「\s]+|["'`“”‘’«»」,;.\s]+$/g;

/** Returns a pasted key without its label, and without a pair of quotation marks and the escapes that they need. */
export function unquote(text) {
  const value = trim(trim(text).replace(LABEL, ""));
  const quoted = /^["'`“”„‘’‚«»「](.*)["'`“”‘’«»」]$/.exec(value);
  return quoted ? trim(quoted[1].replace(/\\(["\\])/g, "$1")) : value;
}

/** Also removes a single quotation mark, and the punctuation that has followed the key. */
const bare = (text) => unquote(text).replace(PUNCTUATION_AT_ENDS, "") || unquote(text);

/** Searches for the texts as they were typed, because a key may contain punctuation, and then with less and less of it. */
export async function findAsPasted(texts, find) {
  const readings = [trim, unquote, bare].map((clean) => JSON.stringify(texts.map(clean)));
  let found;
  for (const reading of new Set(readings)) {
    found = await find(JSON.parse(reading));
    if (found.records.length > 0) {
      break;
    }
  }
  return found;
}
