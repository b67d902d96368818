import { defineErrors } from '#cluster/base/errors.js';
import { openLog, type Log } from '#cluster/base/log.js';
import { findLogErrors } from '#test/support/site/log-errors.js';
import { assert, spec } from '#test/support/spec.js';

const errors = defineErrors({
  PERMANENT: { message: 'permanent', action: 'Repair it.', retryable: false },
  TRANSIENT: { message: 'transient', action: 'Wait.', retryable: true },
});

function textOf(write: (log: Log) => void): string {
  let text = '';
  write(openLog({ name: 'test', destination: { write: (line) => (text += line) } }));
  return text;
}

spec('the log check of the shared lab site', (it) => {
  it('reports errors that are not retryable, programming errors and fatal entries', () => {
    const text = textOf((log) => {
      log.warn({ err: errors.PERMANENT() }, 'one');
      log.error({ err: new TypeError('no such property') }, 'two');
      log.fatal('three');
    });
    assert.equal(findLogErrors(text), [
      'PERMANENT: one: permanent',
      'TypeError: two: no such property',
      'fatal: three: ',
    ]);
  });

  it('ignores retryable errors, the wording of messages, and lines that are not JSON', () => {
    const text = textOf((log) => {
      log.error({ err: errors.TRANSIENT() }, 'request failed');
      log.warn('fatal error: panic');
    });
    assert.equal(findLogErrors(`${text}plain error text\n{"level":"fat`), []);
  });
});
