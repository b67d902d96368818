/**
 * Splits text at line feeds only. Since Node 24, `readline` also splits at U+2028 and U+2029, which JSON strings may contain.
 * @throws RangeError if a line is longer than `lengthMax` characters.
 */
export async function* splitLines(
  chunks: AsyncIterable<string>,
  lengthMax = Infinity,
): AsyncGenerator<string> {
  let rest = '';
  for await (const chunk of chunks) {
    const [first = '', ...others] = chunk.split('\n');
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? '';
    if (rest.length > lengthMax) throw new RangeError('a line is too long');
    yield* lines;
  }
  if (rest !== '') yield rest;
}
