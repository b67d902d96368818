import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseComposeFile } from '#test/support/drachtio-suite/compose-file.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const service = (name: string, command: string, address = '    ipv4_address: 10.0.0.1'): string =>
  `version: '2'\nservices:\n\n  ${name}:\n    command: ${command}\n    networks:\n  ${address}\n`;

spec('suite compose file', (it) => {
  it('gives a sipp host an address and a scenario, and an engine only an address', () => {
    const text = `${service('a', 'sipp -sf /tmp/uas.xml')}${service('b', 'drachtio --x').split('services:')[1] ?? ''}`;
    assert.equal(parseComposeFile(text), [
      { name: 'a', address: '10.0.0.1', scenario: 'uas.xml' },
      { name: 'b', address: '10.0.0.1' },
    ]);
  });

  it('is rejected if a host is unknown or has no address', () => {
    assert.throws(() => parseComposeFile(service('a', 'freeswitch')), /the suite's host a is unknown/);
    assert.throws(() => parseComposeFile(service('a', 'drachtio', '')), /the suite's host a has no address/);
  });

  it('lists two engines and seventeen answering hosts in the installed suite', () => {
    const path = join(projectRoot, 'node_modules/drachtio-srf/test/docker-compose-testbed.yaml');
    const hosts = parseComposeFile(readFileSync(path, 'utf8'));
    const engines = hosts.filter(({ scenario }) => scenario === undefined).map(({ name }) => name);
    assert.equal(engines, ['drachtio-sut', 'drachtio-uas']);
    assert.is(new Set(hosts.map(({ address }) => address)).size, 19);
  });
});
