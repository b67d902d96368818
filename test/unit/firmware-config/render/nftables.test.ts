import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderNftables } from '#firmware-config/render/nftables.js';
import { assert, spec } from '#test/support/spec.js';
import { parseExampleCalls } from '#test/support/example-calls.js';

const site = parseSite(exampleSite());
const wide = parseSite(exampleSite('two-two-one'));
const withVaultHost = parseSite({
  ...(exampleSite() as object),
  vaults: [{ id: 'v', location: 'site', address: '10.77.0.40' }],
});
const { telephony } = parseExampleCalls(site);
const rules = (nodeId: string, of = site): string =>
  renderNftables(of, parseNode({ version: 1, nodeId }), telephony);

/** The lines of one chain or set. */
function block(text: string, name: string): string {
  return new RegExp(`^  (?:chain|set) ${name} \\{\\n([^]*?)^  \\}`, 'm').exec(text)?.[1] ?? '';
}

spec('the packet filter', (it) => {
  it('touches its own table only, and replaces it', () => {
    for (const text of [rules('a'), rules('w', wide)]) {
      assert.equal(
        [...text.matchAll(/^(?:delete )?table .*$/gm)].map(([line]) => line),
        ['table inet wardline', 'delete table inet wardline', 'table inet wardline {'],
      );
      assert.not.match(text, /flush/);
    }
  });

  it('filters service addresses statelessly', () => {
    const text = rules('a');
    assert.not.match(block(text, 'to-service'), /ct state/);
    const input = block(text, 'input');
    assert.ok(input.indexOf('goto to-service') < input.indexOf('ct state'));
    assert.match(block(text, 'untracked-in'), /ip daddr @service notrack/);
    assert.match(block(text, 'untracked-out'), /ip saddr @service notrack/);
    assert.not.match(text, /invalid/);
  });

  it('lists both service addresses of a pair, or the single one of a node without a partner', () => {
    assert.match(block(rules('a'), 'service'), /\{ 10\.77\.0\.11, 10\.77\.0\.12 \}/);
    assert.match(block(rules('d'), 'service'), /\{ 10\.78\.0\.11 \}/);
  });

  it('allows only the partner to reach Redis and send VRRP', () => {
    const fromPartner = (text: string): string[] =>
      text.split('\n').filter((line) => /protocol 112|6379|6381/.test(line) && line.includes('accept'));
    assert.ok(fromPartner(rules('b')).every((line) => line.includes('ip saddr 10.77.0.1 ')));
    assert.is(fromPartner(rules('b')).length, 2);
    assert.equal(fromPartner(rules('d')), []);
  });

  it('opens the SSH port from the node config', () => {
    assert.match(block(rules('a'), 'input'), /^ {4}tcp dport 22 accept$/m);
    const moved = renderNftables(site, parseNode({ version: 1, nodeId: 'a', sshPort: 2222 }), telephony);
    assert.match(block(moved, 'input'), /^ {4}tcp dport 2222 accept$/m);
    assert.not.match(moved, /dport 22 /);
  });

  it('lists every other node as a voter, but not itself', () => {
    assert.match(
      block(rules('e', wide), 'voters'),
      /\{ 10\.77\.0\.1, 10\.77\.0\.2, 10\.78\.0\.1, 10\.79\.0\.1 \}/,
    );
  });

  it('opens nothing on a witness but the store, the host service, a running setup, ICMP and ssh', () => {
    const input = block(rules('w', wide), 'input').split('\n');
    const accepted = input.filter((line) => line.includes('accept') && !/icmp|iif lo|ct state/.test(line));
    assert.equal(
      accepted.map((line) => line.trim()),
      [
        'ip saddr @voters tcp dport { 4001, 4002-4010 } accept',
        'ip saddr { 10.77.0.1, 10.77.0.2, 10.78.0.1, 10.78.0.2, 10.79.0.1 } tcp dport 7447 accept',
        'ip saddr @joining tcp dport 7447 accept',
        'tcp dport @setup-ports accept',
        'tcp dport 22 accept',
      ],
    );
  });

  it('opens the vault port only where a vault runs, to the other nodes and the other vault', () => {
    const vaultRule = (text: string): string | undefined =>
      text.split('\n').find((line) => line.includes(String(site.ports.vault)));
    assert.match(vaultRule(rules('a')) ?? '', 'ip saddr { 10.77.0.2, 10.78.0.1 } tcp');
    assert.is(vaultRule(rules('b')), undefined);
    assert.is(vaultRule(rules('a', withVaultHost)), undefined);
    assert.match(
      vaultRule(rules('d', withVaultHost)) ?? '',
      'ip saddr { 10.77.0.1, 10.77.0.2, 10.77.0.40 } tcp',
    );
  });

  it('opens nothing on a vault host but the vault, the host service, a running setup, ICMP and ssh', () => {
    const accepted = rules('v', withVaultHost)
      .split('\n')
      .filter((line) => line.includes('dport'));
    assert.equal(
      accepted.map((line) => line.trim()),
      [
        `ip saddr { 10.77.0.1, 10.77.0.2, 10.78.0.1 } tcp dport ${String(site.ports.vault)} accept`,
        'ip saddr { 10.77.0.1, 10.77.0.2, 10.78.0.1, 10.77.0.40 } tcp dport 7447 accept',
        'ip saddr @joining tcp dport 7447 accept',
        'tcp dport @setup-ports accept',
        'tcp dport 22 accept',
      ],
    );
  });

  it('uses the ports from the site config', () => {
    const other = parseSite({
      ...(exampleSite() as object),
      ports: { sip: 5070, redisLink: 7381, rqliteRaft: 5002 },
      rtp: { portMin: 20_000, portMax: 29_999 },
    });
    const text = rules('a', other);
    for (const expected of [
      'udp dport 5070',
      '20000-29999 goto media',
      'dport { 7381, 7444, 7448 }',
      '4001, 5002',
    ])
      assert.ok(text.includes(expected));
  });
});
