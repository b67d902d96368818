/**
 * Works around a Node 20 slowdown: each object created as `{ ...some, more }` gets its own hidden class. Creating it
 * takes twenty times as long, and every function that reads it misses its inline caches (docs/adr/0046). A literal that
 * begins with anything else has neither problem.
 */

/**
 * The bundler prints a literal with several properties on several lines, indented with tabs. Matching that layout saves
 * parsing every bundle again, which takes longer than bundling it. test/contract/tooling/bundles.test.ts compares the result
 * with the syntax trees.
 */
const LEADING_SPREAD = /\{\n\t+(?:\/[/*].*\n\t+)*(?=\.\.\.)/g;

/**
 * @param {string} code JavaScript as the bundler prints it
 * @returns {string} equivalent code with the same line numbers; spreading `null` adds nothing (ECMA-262,
 *   CopyDataProperties)
 */
export function shareShapes(code) {
  return code.replace(LEADING_SPREAD, '$&...null, ');
}
