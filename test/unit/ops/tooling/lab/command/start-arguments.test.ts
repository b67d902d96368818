import { decideDemoLogin, planPanelListen } from '#ops/tooling/lab/command/run-start.js';
import { parseStartArguments, START_HELP } from '#ops/tooling/lab/command/start-arguments.js';
import { parseRqlitedMajor } from '#ops/release/find-rqlited.js';
import { assert, spec } from '#test/support/spec.js';

spec('npm start arguments', (it) => {
  it('are optional', () => {
    assert.equal(parseStartArguments([]), { layout: 'pair+dr', callsPerMinute: 6, isHelp: false });
  });

  it('set the box ID, the layout and the attached interface', () => {
    const words = ['--box', 'x1', '--layout', 'two-two-one', '--attach', 'eth0'];
    assert.equal(
      parseStartArguments([...words, '--attach-address', '192.0.2.9/24', '--panel-listen', '192.0.2.2']),
      {
        box: 'x1',
        layout: 'two-two-one',
        attach: { interface: 'eth0', address: '192.0.2.9/24' },
        panelListen: { address: '192.0.2.2' },
        callsPerMinute: 6,
        isHelp: false,
      },
    );
  });

  it('are rejected with the argument and the fix when invalid', () => {
    const wrong: readonly (readonly [words: readonly string[], output: RegExp])[] = [
      [['a'], /^a: npm start takes options only/],
      [['--layout', 'ring'], /^--layout: "ring" is not known/],
      [['--box', 'too-long-a-name'], /^--box: .* is not a valid box id/],
      [['--calls', '121'], /^--calls: "121" is not valid/],
      [['--panel-listen', 'localhost'], /^--panel-listen: "localhost" is not a valid address/],
      [['--panel-listen', '127.0.0.1:70000'], /^--panel-listen: "70000" is not a valid port/],
      [['--attach-address', '192.0.2.9/24'], /^--attach-address: /],
      [['--attach', 'eth0', '--attach-address', '192.0.2.9'], /^--attach-address: "192.0.2.9" is not valid/],
    ];
    for (const [words, output] of wrong) assert.throws(() => parseStartArguments(words), output);
    assert.match(START_HELP, /--panel-listen/);
  });

  it('make the panel listen on loopback always, and on another address on request', () => {
    const listen = (...words: string[]): string =>
      planPanelListen(parseStartArguments(words), 8443)
        .map(({ address, port, mayMove }) => `${address}:${String(port)}${mayMove ? '+' : ''}`)
        .join(' ');
    assert.is(listen(), '127.0.0.1:8443+');
    assert.is(listen('--panel-listen', '192.0.2.2:80'), '127.0.0.1:8443+ 192.0.2.2:80');
    assert.is(listen('--panel-listen', '0.0.0.0'), '0.0.0.0:8443+');
  });

  it('enable demo accounts unless the panel may be exposed', () => {
    const hasDemo = (...words: string[]): boolean => decideDemoLogin(parseStartArguments(words));
    assert.is(hasDemo(), true);
    assert.is(hasDemo('--layout', 'two-two-one', '--calls', '0'), true);
    assert.is(hasDemo('--panel-listen', '0.0.0.0'), false);
    assert.is(hasDemo('--attach', 'eth0'), false);
  });
});

spec('rqlited version', (it) => {
  it('is parsed from the version output', () => {
    assert.is(parseRqlitedMajor('rqlited 8 linux amd64 go1.22.5 (commit unknown)'), 8);
    assert.is(parseRqlitedMajor('rqlited v10.2.1 linux amd64'), 10);
    assert.is(parseRqlitedMajor('redis-server v7'), undefined);
  });
});
