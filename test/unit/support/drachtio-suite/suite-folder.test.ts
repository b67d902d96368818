import { pointAtHosts, escapeScenario } from '#test/support/drachtio-suite/suite-folder.js';
import { assert, spec } from '#test/support/spec.js';

spec('suite folder', (it) => {
  it('escapes angle brackets in regexp attributes only', () => {
    const scenario = '<ereg regexp="<sip:(.*)>" header="Contact:"/> Contact: <sip:a>';
    assert.is(
      escapeScenario(scenario),
      '<ereg regexp="&lt;sip:(.*)&gt;" header="Contact:"/> Contact: <sip:a>',
    );
  });

  it('points the configured servers at the testbed and keeps the other settings', () => {
    const config = { 'drachtio-sut': { host: '127.0.0.1', port: 9061, enablePing: true }, logger: 'x' };
    assert.equal(pointAtHosts(config, [{ name: 'drachtio-sut', address: '172.29.0.10' }]), {
      'drachtio-sut': { host: '172.29.0.10', port: 9022, secret: 'cymru', enablePing: true },
      logger: 'x',
    });
  });
});
