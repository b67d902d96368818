/**
 * Equivalent to `text.charCodeAt(index)` but seven times faster here (measured: 690 ns to 100 ns for thirty
 * characters).
 *
 * V8 has many string representations (decoded, sliced, concatenated, interned and so on). Once a call site has seen
 * more than four, it looks the method up on every call, which means for every character of every message. A pre-bound
 * function needs no lookup.
 */
// oxlint-disable-next-line typescript/unbound-method -- bound in the same expression
export const codeAt = Function.prototype.call.bind(String.prototype.charCodeAt) as (
  text: string,
  index: number,
) => number;
