import { lookupBy } from '#cluster/base/lookup-by.js';
import { assert, spec } from '#test/support/spec.js';

spec('lookupBy', (it) => {
  it('returns each match once, in the order of the list, and reads each list once', () => {
    let reads = 0;
    const withLetter = lookupBy((word: string) => {
      reads += 1;
      return word.split('');
    });
    const words = ['ab', 'cc', 'bc', 'd'];
    assert.equal(withLetter(words, 'c', 'b'), ['ab', 'cc', 'bc']);
    assert.equal(withLetter(words, 'x'), []);
    assert.is(reads, words.length);
    assert.equal(withLetter([...words, 'x'], 'x'), ['x']);
  });
});
