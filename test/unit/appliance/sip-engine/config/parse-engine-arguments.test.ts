import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isOperatingError } from '#cluster/base/errors.js';
import type { EngineConfig } from '#appliance/sip-engine/config/engine-config.js';
import { engineHelp } from '#appliance/sip-engine/config/parse-command-line.js';
import { parseEngineArguments, wantsHelp } from '#appliance/sip-engine/config/parse-engine-arguments.js';
import { projectRoot } from '#test/support/project-files.js';
import { PRECOMPILED_FILE, precompileConfigSchema } from '#test/support/sip/precompile-config.js';
import { assert, spec } from '#test/support/spec.js';

const LEAST = ['--secret', 'S', '--listen', 'udp:127.0.0.1:5060'];

type Files = Readonly<Record<string, string>>;

function parse(argv: readonly string[], files: Files = {}, environment: Files = {}): EngineConfig {
  return parseEngineArguments(argv, environment, (path) => {
    const text = files[path];
    if (text === undefined) throw new Error(`ENOENT: no such file: ${path}`);
    return text;
  });
}

/** Parses a config file with the given fields, plus the required secret and listen address. */
function parseFile(fields: object, ...argv: readonly string[]): EngineConfig {
  return parse([...LEAST, '--config', 'c', ...argv], { c: JSON.stringify(fields) });
}

/** Returns the problem lines of the configuration error that `run` throws, or an empty list. */
function problemsOf(run: () => unknown): string[] {
  try {
    run();
  } catch (error) {
    if (!isOperatingError(error, 'SIP_CONFIG_INVALID')) throw error;
    return error.message
      .split('\n')
      .slice(1)
      .map((line) => line.trim());
  }
  return [];
}

function fileProblems(fields: object, ...argv: readonly string[]): string[] {
  return problemsOf(() => parseFile(fields, ...argv));
}

function assertProblems(problems: readonly string[], ...patterns: readonly RegExp[]): void {
  assert.is(problems.length, patterns.length, problems.join('\n'));
  for (const [index, pattern] of patterns.entries()) assert.match(problems[index] ?? '', pattern);
}

spec('engine configuration: defaults and files', (it) => {
  it('requires a secret and a listen address and has defaults for everything else', () => {
    const config = parse(LEAST);
    assert.equal(config, {
      control: [{ address: '127.0.0.1', port: 9022 }],
      secret: 'S',
      listen: [{ protocol: 'udp', address: '127.0.0.1', port: 5060, localNets: [], addressId: 'x0' }],
      serviceAddresses: [],
      timers: { t1Ms: 500, t2Ms: 4000, t4Ms: 5000, timerDMs: 32_000, timerCMs: 185_000 },
      mtu: 1300,
      natDetection: true,
      peers: [],
      sessionTimers: { minSe: 90, defaultRefresher: 'none' },
      cdrs: true,
      limits: {
        transactionsMax: 100_000,
        dialogsMax: 50_000,
        connectionsMax: 10_000,
        connectionsPerSource: 100,
        datagramsPerSecondPerSource: 10_000,
        trustedSources: [],
      },
      requestHandlers: [],
      log: { level: 'info' },
      pendingInviteMs: 2000,
    });
  });

  it('has a precompiled check that matches the schema', () => {
    assert.ok(
      readFileSync(PRECOMPILED_FILE, 'utf8') === precompileConfigSchema(),
      'The schema or typebox has changed. Run node dist/test/support/sip/precompile-config-main.js.',
    );
  });

  it('reports more problems than the default limit of typebox', () => {
    assert.is(fileProblems({ peers: Array.from({ length: 20 }, () => 5) }).length, 20);
  });

  it('is deeply frozen', () => {
    const config = parse(LEAST);
    assert.throws(() => (config.listen as unknown[]).push(1), /not extensible/);
    assert.throws(() => ((config.timers as { t1Ms: number }).t1Ms = 1), /read only/);
  });

  it('reads every field from a file', () => {
    const config = parseFile({
      tls: { keyFile: 'k', certFile: 'c', caFile: 'a', ticketKeysFile: 't', rejectUnauthorized: false },
      control: ['[::1]:0', { address: 'engine.example', port: 9023, tls: { keyFile: 'x', certFile: 'y' } }],
      timers: { t1Ms: 100 },
      outboundProxy: 'sip:proxy.example;lr',
      proxyKeyFile: 'p',
      sessionTimers: { minSe: 120, defaultRefresher: 'uas' },
      limits: { dialogsMax: 5, datagramsPerSecondPerSource: 0, trustedSources: ['10.0.0.0/8', '::1'] },
      digest: { realm: 'ward', keyFile: 'k', credentialsFile: 'f', methods: ['REGISTER', 'INVITE'] },
      requestHandlers: [
        { method: 'INVITE', url: 'http://h/', httpMethod: 'POST' },
        { url: 'tcp:127.0.0.1:1' },
      ],
      continuity: {
        own: '127.0.0.1:1',
        partner: '[fd00::2]:1',
        tls: { keyFile: 'k', certFile: 'c' },
        generation: 7,
      },
      metrics: '127.0.0.1:9100',
      admin: 'run/engine.sock',
      userAgent: 'U',
      server: 'V',
      log: { level: 'warn' },
      natDetection: false,
      mtu: null,
    });
    assert.equal(config.control, [
      { address: '::1', port: 0 },
      { address: 'engine.example', port: 9023, tls: { keyFile: 'x', certFile: 'y' } },
    ]);
    assert.is(config.tls?.rejectUnauthorized, false);
    assert.is(config.timers.t2Ms, 4000);
    assert.is(config.outboundProxy?.host, 'proxy.example');
    assert.is(config.proxyKeyFile, 'p');
    assert.equal(config.digest?.exemptSources, []);
    assert.equal(config.digest?.algorithms, ['SHA-256', 'MD5']);
    assert.is(config.requestHandlers[1]?.method, '*');
    assert.is(config.requestHandlers[1]?.timeoutMs, 3000);
    assert.equal(config.continuity?.partner, { host: 'fd00::2', port: 1 });
    assert.is(config.continuity?.heldMs, 30);
    assert.is(config.continuity?.generation, 7);
    assert.is(config.mtu, 1300, 'null selects the default');
  });

  it('lets the command line override the file field by field, replacing whole lists', () => {
    const file = {
      mtu: 1200,
      tls: { keyFile: 'k', certFile: 'c' },
      listen: ['udp:127.0.0.1:1', 'udp:127.0.0.1:2'],
    };
    const config = parseFile(file, '--mtu', '0', '--key-file=other');
    assert.is(config.mtu, 0);
    assert.equal(config.tls, { keyFile: 'other', certFile: 'c', rejectUnauthorized: true });
    assert.is(config.listen.length, 1);
  });

  it('reports all problems at once, each with its field or option and the fix', () => {
    const problems = fileProblems(
      { mtuu: 1, timers: { t1: 5, t2Ms: '4' }, natDetection: 'yes', sessionTimers: { minSe: 10 } },
      '--mtu',
      'big',
      '--lissten',
      'udp:127.0.0.1:1',
    );
    assertProblems(
      problems,
      /^--lissten: unknown option\. Did you mean --listen\?$/,
      /^timers\.t2Ms: "4" is not valid\. Write an integer from 1 to 2147483647 \(milliseconds\)\.$/,
      /^timers\.t1: unknown field\. Remove it, or use one of t1Ms, /,
      /^--mtu: "big" is not valid\. /,
      /^natDetection: "yes" is not valid\. Write true or false/,
      /^sessionTimers\.minSe: 10 is not valid\. Write an integer from 90/,
      /^mtuu: unknown field\. Remove it, or use one of .* mtu, /,
    );
  });

  it('rejects values of the wrong type at any depth', () => {
    assertProblems(
      fileProblems({ limits: [], requestHandlers: {}, digest: 5, log: { level: 'loud' }, control: [5] }),
      /^control\[0\]: 5 is not valid\. Write HOST:PORT/,
      /^limits: a list is not valid\. Write an object/,
      /^digest: 5 is not valid\. Write an object/,
      /^requestHandlers: an object is not valid\. Write a list/,
      /^log\.level: "loud" is not valid\. Write one of debug, /,
    );
    assertProblems(
      fileProblems({ limits: { trustedSources: ['10.0.0.0/33', 5] }, userAgent: 'a\r\nB: c', server: '' }),
      /^limits\.trustedSources\[0\]: "10\.0\.0\.0\/33" is not valid\. Write an address or a network/,
      /^limits\.trustedSources\[1\]: 5 is not valid\. Write an address or a network/,
      /^userAgent: .* is not valid\. .* printable ASCII/,
      /^server: "" is not valid\. Write a non-empty string/,
    );
  });

  it('reports a missing or non-JSON file without follow-on errors about its fields', () => {
    assertProblems(
      problemsOf(() => parse(['--config', 'gone', '--mtus', '5'])),
      /^--mtus: .*--mtu\?/,
      /^--config: "gone" cannot be read: ENOENT/,
    );
    for (const c of ['{"secret":"S3CRET",}', '[]', '']) {
      const [problem, ...others] = problemsOf(() => parse(['--config', 'c'], { c }));
      assert.equal(others, []);
      assert.match(problem ?? '', /^--config: "c" does not contain a JSON object/);
      assert.not.match(problem ?? '', /S3CRET/);
    }
  });

  it('does not treat Object.prototype members as fields or options', () => {
    const c = '{"__proto__": {"mtu": 5}, "constructor": 1, "toString": 2}';
    assert.is(problemsOf(() => parse([...LEAST, '--config', 'c'], { c })).length, 3);
    assert.match(problemsOf(() => parse([...LEAST, '--toString']))[0] ?? '', /unknown option/);
  });
});

spec('control port secret', (it) => {
  const listen = LEAST.slice(2);
  const secretOf = (argv: readonly string[], files: Files = {}, environment: Files = {}): string =>
    parse([...listen, ...argv], files, environment).secret;

  it('is taken from the command line, a file, the environment or the config file, in that order', () => {
    const files = { s: 'of-file\n', c: '{"secret":"of-config"}', d: '{"secretFile":"s"}' };
    const environment = { WARDLINE_SIP_SECRET: 'of-environment' };
    assert.is(secretOf(['--secret', 'a', '--config', 'c'], files, environment), 'a');
    assert.is(secretOf(['--secret-file', 's', '--config', 'c'], files, environment), 'of-file');
    assert.is(secretOf(['--config', 'c'], files, environment), 'of-environment');
    assert.is(secretOf(['--config', 'c'], files, { WARDLINE_SIP_SECRET: '' }), 'of-config');
    assert.is(secretOf(['--config', 'd'], files), 'of-file');
  });

  it('is rejected if missing or if the control protocol cannot carry it', () => {
    const none = /^secret: is required\. .*--secret-file/;
    assertProblems(
      problemsOf(() => secretOf([])),
      none,
    );
    assertProblems(
      problemsOf(() => secretOf([], {}, { DRACHTIO_SECRET: 'cymru' })),
      none,
    );
    assertProblems(
      problemsOf(() => secretOf(['--secret', 'a|b'])),
      /^--secret: the value is not valid\. .* without "\|"/,
    );
    assertProblems(
      problemsOf(() => secretOf(['--secret-file', 's'], { s: '\n' })),
      /^secret: the value is not valid\. Provide a non-empty string/,
    );
  });

  it('may be given only once', () => {
    assertProblems(
      problemsOf(() => secretOf(['--secret', 'a', '--secret-file', 's'], { s: 'b' })),
      /^--secret-file: a secret is also given directly/,
    );
    assertProblems(
      problemsOf(() => secretOf(['--secret', 'a', '--secret', 'b'])),
      /^--secret: is given more than once/,
    );
  });

  it('reports an unreadable secret file as the only problem', () => {
    assertProblems(
      problemsOf(() => secretOf(['--secret-file', 's'])),
      /^--secret-file: "s" cannot be read: ENOENT/,
    );
  });

  it('never appears in error messages', () => {
    const reported = [
      problemsOf(() => secretOf(['--secrte', 'HIDDEN'])),
      problemsOf(() => secretOf(['--secret', 'S', 'HIDDEN'])),
      problemsOf(() => secretOf(['--secret', 'HIDDEN|', '--secret=HIDDEN'])),
      problemsOf(() => secretOf(['--config', 'c'], { c: '{"secret": 471147}' })),
    ].flat();
    assert.is(reported.length, 5, reported.join('\n'));
    assert.not.match(reported.join('\n'), /HIDDEN|471147/);
    for (const argv of [['--secrte=HIDDEN'], ['--config', '--secret=HIDDEN'], ['--secret', 'S', '-HIDDEN']])
      assert.match(problemsOf(() => secretOf(argv)).join(), /^(?!.*HIDDEN).+$/);
  });
});

spec('listen addresses', (it) => {
  const parseListens = (...argv: readonly string[]): string[] =>
    parse(['--secret', 'S', ...argv]).listen.map(
      ({ protocol, address, port, addressId, externalAddress, localNets }) =>
        [protocol, address, port, addressId, externalAddress, ...localNets].join(' ').trim(),
    );
  const files = ['--key-file', 'k', '--cert-file', 'c'];

  it('parses protocol, address and port, with IPv6 in brackets', () => {
    const argv = [
      '--listen',
      'udp:[::1]:5060',
      '--listen=tcp:192.0.2.1:0',
      '--listen',
      'tls:*:5061',
      ...files,
    ];
    assert.equal(parseListens(...argv), ['udp ::1 5060 x0', 'tcp 192.0.2.1 0 x1', 'tls * 5061']);
  });

  it('assigns the service address ID, or a generated ID for other addresses', () => {
    const argv = ['--service-address', 'A=192.0.2.1', '--service-address', 'B6=2001:DB8:0::2'];
    const listens = [
      'udp:192.0.2.1:5060',
      'tcp:192.0.2.1:5060',
      'udp:[2001:db8::2]:5060',
      'udp:127.0.0.1:1',
      'tcp:127.0.0.1:1',
    ];
    assert.equal(parseListens(...argv, ...listens.flatMap((listen) => ['--listen', listen])), [
      'udp 192.0.2.1 5060 A',
      'tcp 192.0.2.1 5060 A',
      'udp 2001:db8::2 5060 B6',
      'udp 127.0.0.1 1 x0',
      'tcp 127.0.0.1 1 x0',
    ]);
  });

  it('accepts the --contact syntax of drachtio-server', () => {
    const argv = [
      '--contact',
      'sip:*;transport=udp',
      '--contact',
      'sip:192.0.2.1:5080;transport=udp,tcp',
      '--external-ip',
      '203.0.113.1',
    ];
    const more = [
      '--local-net',
      '10.0.0.0/8',
      '--local-net',
      '192.168.0.0/16',
      '--contact',
      'sips:192.0.2.1',
      ...files,
    ];
    assert.equal(parseListens(...argv, ...more), [
      'udp * 5060',
      'udp 192.0.2.1 5080 x0 203.0.113.1 10.0.0.0/8 192.168.0.0/16',
      'tcp 192.0.2.1 5080 x0 203.0.113.1 10.0.0.0/8 192.168.0.0/16',
      'tls 192.0.2.1 5061 x0',
    ]);
    assert.equal(parseListens('--contact', 'sip:0.0.0.0'), ['udp * 5060', 'tcp * 5060']);
  });

  it('accepts the control port options of drachtio-server', () => {
    const control = (...argv: readonly string[]): unknown => parse([...LEAST, ...argv]).control;
    assert.equal(control('--port', '9000'), [{ address: '127.0.0.1', port: 9000 }]);
    assert.equal(control('--address', '::1', '--tls-port', '9023', ...files), [
      { address: '::1', port: 9023, tls: { keyFile: 'k', certFile: 'c' } },
    ]);
  });

  it('rejects invalid, unusable and duplicate listen addresses', () => {
    const reported = (...argv: readonly string[]): string[] => problemsOf(() => parseListens(...argv));
    assertProblems(reported(), /^listen: is required/);
    for (const wrong of [
      '5060',
      'udp:::1:5060',
      'udp:127.0.0.1',
      'udp:127.0.0.1:70000',
      'ws:127.0.0.1:80',
      'udp:*:',
    ])
      assertProblems(reported('--listen', wrong), /^--listen: ".*" is not valid\. Write udp:ADDRESS:PORT/);
    assertProblems(
      reported('--listen', 'udp:name.example:5060'),
      /^--listen: "name\.example" is not valid\. Write a numeric address/,
    );
    assertProblems(
      reported('--listen', 'udp:0.0.0.0:5060'),
      /^--listen: "0\.0\.0\.0" is not valid\. Write .* or \*/,
    );
    assertProblems(
      reported('--listen', 'tls:127.0.0.1:5061'),
      /^--listen: TLS requires a key and a certificate/,
    );
    assertProblems(reported('--contact', 'sip:127.0.0.1;transport=wss'), /^--contact: .* is not valid/);
    assertProblems(
      reported('--listen', 'udp:[::1]:1', '--listen', 'udp:[0::1]:1'),
      /^--listen: duplicate socket/,
    );
    assertProblems(
      reported(...LEAST.slice(2), '--external-ip', 'x'),
      /^--external-ip: "x" is not valid\. Write a numeric address/,
    );
    assertProblems(
      reported('--external-ip', '192.0.2.1', ...LEAST.slice(2)),
      /^--external-ip: does not follow a socket/,
    );
  });

  it('rejects malformed and duplicate service addresses', () => {
    const reported = (...texts: readonly string[]): string[] =>
      problemsOf(() =>
        parseListens(...LEAST.slice(2), ...texts.flatMap((text) => ['--service-address', text])),
      );
    for (const wrong of [
      '=192.0.2.1',
      'a-b=192.0.2.1',
      'x0=192.0.2.1',
      'A=name',
      '192.0.2.1',
      `${'a'.repeat(17)}=::1`,
    ])
      assertProblems(reported(wrong), /^--service-address: .*Write ID=ADDRESS/);
    assertProblems(reported('A=192.0.2.1', 'A=192.0.2.2'), /duplicate ID or address/);
    assertProblems(reported('A=::1', 'B=0::1'), /duplicate ID or address/);
  });
});

spec('other command-line options', (it) => {
  it('accepts the drachtio-server names for log levels, handlers and metrics', () => {
    const config = parse([
      ...LEAST,
      '--loglevel',
      'notice',
      '--http-handler',
      'https://h.example/route',
      '--http-method',
      'POST',
      '--prometheus-scrape-port',
      '9100',
      '--disable-nat-detection',
      '--trusted-source',
      '10.0.0.0/8',
    ]);
    assert.is(config.log.level, 'info');
    assert.equal(config.requestHandlers, [
      { method: '*', url: 'https://h.example/route', httpMethod: 'POST', timeoutMs: 3000 },
    ]);
    assert.equal(config.metrics, { host: '0.0.0.0', port: 9100 });
    assert.is(config.natDetection, false);
    assert.equal(config.limits.trustedSources, ['10.0.0.0/8']);
  });

  it('rejects an option without a value, a flag with a value and a positional argument', () => {
    const reported = (...argv: readonly string[]): string[] => problemsOf(() => parse([...LEAST, ...argv]));
    assertProblems(reported('--mtu'), /^--mtu: requires a value\. Write --mtu <BYTES>\.$/);
    assertProblems(reported('--mtu', '--no-cdrs'), /^--mtu: requires a value/);
    assertProblems(reported('--no-cdrs=true'), /^--no-cdrs: takes no value/);
    assertProblems(reported('start'), /^argument 5: unexpected argument/);
    assertProblems(reported('--foreground'), /^--foreground: unknown option\. Remove it\.$/);
    assertProblems(reported('--http-method', 'POST'), /^--http-handler: is required/);
  });

  it('rejects contradictory or incomplete settings', () => {
    const twice = [
      { method: 'INVITE', url: 'http://a/' },
      { method: 'INVITE', url: 'http://b/' },
    ];
    assertProblems(
      fileProblems({ requestHandlers: twice }),
      /^requestHandlers\[1\]\.method: duplicate method/,
    );
    assertProblems(fileProblems({ continuity: { own: 'a:1' } }), /^continuity\.partner: is required/);
    assertProblems(
      fileProblems({ continuity: { own: 'a:1', partner: 'a:1' } }),
      /is the same as continuity\.own/,
    );
    assertProblems(
      fileProblems({ digest: { realm: 'a"b', keyFile: 'k', algorithms: ['SHA'] } }),
      /^digest\.algorithms\[0\]: "SHA" is not valid\. Write one of SHA-256/,
      /^digest\.realm: .* without quotes/,
      /^digest\.credentialsFile: is required/,
    );
    const reported = fileProblems({ requestHandlers: [{ method: 'invite', url: 'ftp://u:HIDDEN@h/' }] });
    assertProblems(
      reported,
      /\[0\]\.method: .* Write a SIP method/,
      /\[0\]\.url: the value is not valid\. Write http:/,
    );
    assert.not.match(reported.join(), /HIDDEN/);
  });

  it('lists each option on its own line in --help', () => {
    assert.ok(wantsHelp(['--secret', 'S', '--help']));
    assert.not.ok(wantsHelp(LEAST));
    for (const line of [
      '--secret-file <FILE>',
      '--listen <PROTOCOL:ADDRESS:PORT>',
      '--disable-nat-detection',
    ])
      assert.ok(engineHelp().includes(`\n  ${line} `), line);
  });

  it('documents every option and default in docs/integrator/sip-engine.md', () => {
    const config = readFileSync(join(projectRoot, 'docs/integrator/sip-engine.md'), 'utf8');
    for (const [, option] of engineHelp().matchAll(/^ {2}(--[a-z-]+)/gm))
      assert.ok(config.includes(`\`${option ?? ''}`), `${option ?? ''} is not documented`);
    const { limits, timers } = parse(LEAST);
    for (const [name, value] of [...Object.entries(limits), ...Object.entries(timers)])
      if (typeof value === 'number')
        assert.match(config, new RegExp(`${name}\`.*\\| ${String(value)} `), `the default of ${name}`);
  });
});
