/** The decisions behind the console's recovery entries. test/package/image/console-recovery.test.ts runs them on appliances. */
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { RealClock } from '#cluster/base/clock.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { TOKEN_FORMS } from '#firmware-config/render/vault-token.js';
import { Dialog } from '#ops/console/dialog.js';
import { withCopy } from '#ops/console/files.js';
import { listRecoveryMenu } from '#ops/console/recovery-menu.js';
import { changeSettings, listSettings } from '#ops/console/site-settings.js';
import { IdleError, type Terminal } from '#ops/console/terminal.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const clock = new RealClock();

/** Returns the commands that an entry has run. */
async function choose(title: string, ...typed: string[]): Promise<readonly string[]> {
  const commands: string[] = [];
  const terminal: Terminal = {
    clear: () => undefined,
    print: () => undefined,
    ask: async () => typed.shift() ?? Promise.reject(new IdleError()),
    run: (command) => commands.push(command.join(' ')) > 0,
  };
  for (const entry of listRecoveryMenu(new Dialog(terminal, clock)))
    if (entry.title === title && 'run' in entry) await entry.run();
  return commands;
}

spec('one person at the console', (it) => {
  it("promotes only with their own name and the machine's, and overrides only by choice", async () => {
    await assertRejects(choose('Promote the DR site', 'li.na', 'yes'), /Nothing was changed/);
    assert.equal(await choose('Promote the DR site', '', 'li.na', hostname()), [
      'wardline promote --by=li.na',
    ]);
    assert.equal(await choose('Promote over a running site', 'li.na', hostname()), [
      'wardline promote --override --by=li.na',
    ]);
  });

  it("cannot pass an option or a path as a backup's ID", async () => {
    const commands = await choose(
      'Restore a backup',
      'no',
      '--socket=x',
      '/etc/shadow',
      '1-a',
      'li.na',
      hostname(),
    );
    assert.is(commands.at(-1), 'wardline restore 1-a --by=li.na');
  });

  it("cannot add anything else to the vault's unit", () => {
    for (const form of Object.values(TOKEN_FORMS))
      for (const text of ['/a\nUser=root', '/a%h', 'A=b" "C=d', '/a\\']) assert.not(form.test(text), text);
    assert.not(TOKEN_FORMS.deviceGroup.test('wardline-admin'));
    assert.ok(TOKEN_FORMS.variables.test('HSM_CONF=/opt/a.ini HOST=10.0.0.9:1792'));
  });
});

spec("the console's site settings", (it) => {
  const site = parseSite(exampleSite());
  const change = (changes: Record<string, string>) => changeSettings(site, new Map(Object.entries(changes)));

  it('change what was entered, and nothing else', () => {
    const changes = {
      'records.keepYears': '15',
      outboundExceptions: '127.0.0.1:8085',
      'publicAddress.d': '203.0.113.9',
    };
    assert.equal(Object.fromEntries(listSettings(change(changes))), {
      ...Object.fromEntries(listSettings(site)),
      ...changes,
    });
    assert.equal(change({ 'publicAddress.d': '' }), site);
  });

  it('refuse a wrong value, and a field that holds the site together', () => {
    const wrong = {
      'records.keepYears': '1',
      'ports.sip': '',
      timeZone: 'Beijing',
      outboundExceptions: '127.0.0.1',
      siteId: 'x',
      'ports.rqliteRaft': '4100',
    };
    for (const [name, value] of Object.entries(wrong))
      assert.throws(() => change({ [name]: value }), new RegExp(name));
  });
});

spec('a driver from a stick', (it) => {
  it('is used from a copy that the stick cannot change', async (t) => {
    const file = `${makeFolder(t)}/driver.so`;
    await writeFile(file, 'checked');
    const used = await withCopy(file, async (copy) => {
      await writeFile(file, 'swapped');
      assert.is(await readFile(copy, 'utf8'), 'checked');
      return copy;
    });
    assert.not.ok(existsSync(used));
  });
});
