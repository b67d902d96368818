/** The console's screen, and who gets past its login. */
import type { ConsoleAccount } from '#ops/console/login.js';
import { renderScreen, type MemberFacts, type ScreenFacts } from '#ops/console/screen.js';
import { runSession } from '#ops/console/session.js';
import { IdleError, type Terminal } from '#ops/console/terminal.js';
import { assert, spec } from '#test/support/spec.js';

const MEMBER: MemberFacts = {
  siteId: 'renji',
  hostId: 'a',
  role: 'full',
  panelUrls: ['https://10.0.0.21:8443/'],
  isRevoked: false,
  stoppedServices: [],
  node: { daemons: [], isFenced: false, isolatedSinceWallMs: null },
  vaultState: 'unsealed',
};
const FACTS: ScreenFacts = {
  hostName: 'wardline-1',
  release: '1.2.0',
  addresses: [{ name: 'eno1', cidr: '10.0.0.11/24' }],
  membership: MEMBER,
  setup: undefined,
  isDiskFull: false,
  isMirrorDegraded: false,
  startFindings: ['tpmUnlocks', 'vaultNeedsPin'],
};
const PASSWORD = 'correct horse battery';

const show = (change: Partial<ScreenFacts>): string => renderScreen({ ...FACTS, ...change }).join('\n');

spec('the console screen', (it) => {
  it('shows the name, the addresses, the panel and the health', () => {
    assert.match(
      show({}),
      /wardline-1[^]*10\.0\.0\.11\/24 on eno1[^]*https:\/\/10\.0\.0\.21:8443\/[^]*Health +OK/,
    );
  });

  it('says what is wrong, and never OK, on a machine that is not serving', () => {
    const cases: readonly (readonly [Partial<ScreenFacts>, RegExp])[] = [
      [
        { membership: { ...MEMBER, stoppedServices: ['calls', 'node'], node: undefined } },
        /running: calls, node/,
      ],
      [{ membership: { ...MEMBER, stoppedServices: undefined } }, /unknown/],
      [{ membership: { ...MEMBER, node: undefined } }, /does not respond/],
      [{ membership: { ...MEMBER, vaultState: 'sealed' } }, /locked/],
      [{ membership: { ...MEMBER, isSnapshotDamaged: true } }, /snapshot is damaged[^]*Recovery >/],
      [{ membership: { ...MEMBER, isRevoked: true } }, /removed/],
      [{ membership: 'none' }, /Not set up/],
      [{ membership: 'unreadable' }, /cannot be read/],
      [{ membership: 'erasing' }, /reset has not finished/],
      [{ addresses: [] }, /No network/],
      [{ isMirrorDegraded: true }, /mirror/],
      [{ startFindings: ['tpmRefuses'] }, /TPM does not unlock/],
    ];
    for (const [change, text] of cases) {
      assert.match(show(change), text);
      assert.not.match(show(change), /OK/);
    }
  });

  it("shows how much of the site's release a joining machine has", () => {
    const release = { version: '1.4.0', percent: 47 };
    const setup = { url: '', fingerprint: '', phase: 'installing', release, hasProblem: false } as const;
    assert.match(show({ membership: 'none', setup }), "Downloading the site's release 1.4.0: 40%");
  });

  it('fits a fingerprint into 80 columns', () => {
    const fingerprint = Array.from({ length: 32 }, () => 'AB').join(':');
    const setup = { url: 'https://10.0.0.11:8442/', fingerprint, phase: 'new', hasProblem: false } as const;
    const text = show({ membership: 'none', setup });
    assert.ok(text.split('\n').every((line) => line.length < 80));
    assert.ok(text.replaceAll(/\s/g, '').includes(fingerprint));
  });
});

/** Types the lines, and then walks away. A function changes the machine while a prompt is waiting. */
async function visit(
  machine: { password: string | undefined; isBlank: boolean },
  typed: (string | (() => void))[],
): Promise<{ readonly seen: string; readonly left: string }> {
  let [seen, left] = ['', ''];
  const terminal: Terminal = {
    clear: () => void (left = ''),
    print(...lines) {
      seen += lines.join('\n');
      left += lines.join('\n');
    },
    async ask(prompt) {
      const next = typed.shift();
      if (next === undefined) throw new IdleError();
      if (typeof next === 'string') return next;
      next();
      return terminal.ask(prompt);
    },
    run: () => true,
  };
  const account: ConsoleAccount = {
    hasPassword: async () => machine.password !== undefined,
    isBlank: () => machine.isBlank,
    isPassword: async (text) => text === machine.password,
    isRecoveryKey: async (text) => text === 'recovery key',
    setPassword: async (password) => void (machine.password = password),
    record: () => Promise.resolve(),
  };
  await runSession({
    terminal,
    account,
    clock: { sleep: () => Promise.resolve() },
    readScreen: async () => ['public'],
    readPrivateLines: async () => ['setup code'],
    menu: [{ title: 'Fail', run: () => Promise.reject(new Error('the vault is down')) }],
  });
  return { seen, left };
}

spec("the console's login", (it) => {
  it('shows the setup code only after a password has been chosen, and clears it when the user walks away', async () => {
    const machine = { password: undefined, isBlank: true };
    assert.not.match((await visit(machine, ['', 'short', PASSWORD, 'another'])).seen, /setup code/);
    const { seen, left } = await visit(machine, ['', PASSWORD, PASSWORD]);
    assert.match(seen, /setup code/);
    assert.equal([machine.password, left], [PASSWORD, '']);
    assert.not.match(
      (await visit(machine, ['', 'a stranger guesses', 'a stranger guesses'])).seen,
      /setup code/,
    );
  });

  it('lets no stranger choose the password of a machine that was set up unattended', async () => {
    const machine = { password: undefined, isBlank: true };
    const setUp = (): void => void (machine.isBlank = false);
    assert.not.match((await visit(machine, ['', PASSWORD, setUp, PASSWORD])).seen, /setup code/);
    assert.not.match((await visit(machine, ['', PASSWORD, PASSWORD])).seen, /setup code/);
    assert.is(machine.password, undefined);
    assert.match((await visit(machine, ['', 'recovery key'])).seen, /setup code/);
  });

  it('returns to the menu after an entry has failed', async () => {
    const { seen } = await visit({ password: PASSWORD, isBlank: false }, ['', PASSWORD, '1', '', '0']);
    assert.match(seen, /the vault is down.*Log out/s);
  });
});
