/**
 * In Node 20 each object that is made as `{ ...some, more }` gets a hidden class of its own. Making it takes twenty times as long,
 * and every function that reads it misses its inline caches (docs/adr/0046). A literal that begins with anything else has neither
 * fault.
 */
import { parseAst } from 'rolldown/parseAst';
import { Visitor } from 'rolldown/utils';

/**
 * @param {string} code JavaScript
 * @returns {string} which does the same, line for line: spreading `null` adds nothing (ECMA-262, CopyDataProperties)
 */
export function shareShapes(code) {
  const starts = [0];
  new Visitor({
    ObjectExpression({ properties: [first, second] }) {
      if (first?.type === 'SpreadElement' && second !== undefined) starts.push(first.start);
    },
  }).visit(parseAst(code));
  starts.sort((one, other) => one - other);
  return starts.map((start, index) => code.slice(start, starts[index + 1])).join('...null, ');
}
