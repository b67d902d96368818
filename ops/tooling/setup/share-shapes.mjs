/**
 * Works around a Node 20 slowdown: each object created as `{ ...some, more }` gets its own hidden class. Creating it
 * takes twenty times as long, and every function that reads it misses its inline caches (docs/adr/0046). A literal that
 * begins with anything else has neither problem.
 */

/** @typedef {{ readonly type?: string, readonly start: number, readonly properties?: readonly SyntaxNode[] }} SyntaxNode */

/**
 * @param {string} code JavaScript
 * @param {object} tree its ESTree syntax tree, with positions
 * @returns {string} equivalent code with the same line numbers; spreading `null` adds nothing (ECMA-262,
 *   CopyDataProperties)
 */
export function shareShapes(code, tree) {
  const starts = [0];
  /** @param {unknown} node */
  const visit = (node) => {
    if (typeof node !== 'object' || node === null) return;
    const { type, properties: [first, second] = [] } = /** @type {SyntaxNode} */ (node);
    if (type === 'ObjectExpression' && first?.type === 'SpreadElement' && second !== undefined)
      starts.push(first.start);
    Object.values(node).forEach(visit);
  };
  visit(tree);
  starts.sort((one, other) => one - other);
  return starts.map((start, index) => code.slice(start, starts[index + 1])).join('...null, ');
}
