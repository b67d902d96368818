/** Merges the sealed rows of two sites that both made changes during a promotion. */
import { salvageRecords } from '#cluster/dr/salvage.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { SEALED_TABLES } from '#cluster/store/seals/sealed-tables.js';
import { assert, spec } from '#test/support/spec.js';
import {
  DEADLINE_MS,
  exampleAccount,
  insertOf,
  readRowMaker,
  SealedSite,
  startSecuredStore,
  type SealedPanel,
} from '#test/support/store/sealed-site.js';
import { identityOver } from '#test/support/store/test-seals.js';

const REVOCABLE = [
  'approval_keys',
  'sharing_partners',
  'sharing_agreements',
  'sharing_consents',
  'standing_grants',
  'voicemail_grants',
] as const;
const PASSKEY = { id: 'k', publicKey: '', counter: 0, name: '', addedWallMs: 0 };
const GRANTED = { roles: ['agent', 'supervisor'], passwordHash: 'old', keyHash: 'old', passkeys: [PASSKEY] };
const WITHDRAWALS: Readonly<Record<string, Partial<AccountRecord>>> = {
  disabled: { isDisabled: true },
  demoted: { roles: ['agent'] },
  password: { passwordHash: 'new' },
  key: { keyHash: 'new' },
  reset: {
    reset: { by: 'x', wallMs: 1 },
    roles: ['agent'],
    trust: {
      state: 'unconfirmed',
      wasConfirmed: true,
      pendingRoles: ['supervisor'],
      sponsorIds: ['x'],
      votes: [],
    },
  },
  passkey: { passkeys: [] },
};

async function change({ seals }: SealedPanel, name: string, fields: Partial<AccountRecord>): Promise<void> {
  const account = (await identityOver(seals).findAccount(name))!;
  assert.ok(await identityOver(seals).replace({ ...account, ...fields, revision: account.revision + 1 }));
}

spec('sealed rows at a failback', { deadlineMs: 90_000 }, (it) => {
  for (const first of ['node service', 'panel'])
    it(`keep every protection without an alarm, if the old site's ${first} is first`, async (t) => {
      const [primary, dr] = await Promise.all([startSecuredStore(t), startSecuredStore(t)]);
      const rowOf = await readRowMaker(primary('admin'));
      const site = new SealedSite(t, primary('admin'));
      let a = await site.start('a');
      for (const name of Object.keys(WITHDRAWALS))
        await identityOver(a.seals).add(exampleAccount(name, GRANTED));
      for (const table of [...REVOCABLE, 'legal_holds'] as const)
        await a.seals.put(table, rowOf(table, 'both'));
      for (const table of [...SEALED_TABLES, 'sealed_rows'])
        for (const row of await primary('node').query([`SELECT * FROM ${table}`], 'weak', DEADLINE_MS))
          await dr('node').execute([insertOf(table, row)], DEADLINE_MS);
      await dr('node').execute(
        [insertOf('site_merges', { epoch: 1, node_id: 'a', promoted_wall_ms: 0 })],
        DEADLINE_MS,
      );
      const d = await site.start('d', { store: dr('admin') });

      site.wallMs += 1000;
      for (const [name, fields] of Object.entries(WITHDRAWALS)) await change(a, name, fields);
      for (const table of [...REVOCABLE, 'legal_holds'] as const)
        await a.seals.put(table, rowOf(table, 'both', 2));
      await a.seals.put('legal_holds', rowOf('legal_holds', 'late'));
      await identityOver(a.seals).add(exampleAccount('twin', { accountId: '0001' }));
      assert.equal([await a.check(), await d.check()], [[], []]);
      site.wallMs += 1000;
      for (const name of Object.keys(WITHDRAWALS))
        for (const displayName of ['once', 'twice']) await change(d, name, { displayName });
      await d.seals.put('sharing_partners', { ...rowOf('sharing_partners', 'both'), name: 'renamed' });
      await identityOver(d.seals).add(exampleAccount('twin', { accountId: '0002' }));

      a = await site.start('a', { store: dr('admin') });
      if (first === 'panel') assert.equal([await a.check(), await d.check()], [[], []]);
      const { unmerged } = await salvageRecords({ outdated: primary('node'), current: dr('node') }, 0);
      assert.equal(unmerged, [{ table: 'legal_holds', count: 1, keys: ['both'] }]);
      for (const { seals, check } of [d, a, d, await site.start('joined', { store: dr('admin') })]) {
        assert.equal(await check(), []);
        for (const [name, fields] of Object.entries(WITHDRAWALS)) {
          const account = (await identityOver(seals).findAccount(name))!;
          assert.equal(account, { ...account, ...GRANTED, ...fields, revision: 4 });
        }
        for (const table of REVOCABLE)
          assert.equal(await seals.read(table, 'weak'), [rowOf(table, 'both', 2)]);
        assert.equal(
          (await seals.read('legal_holds', 'weak')).map((row) => row['released_wall_ms']),
          [null, null],
        );
      }
      const sql =
        "SELECT name, json ->> 'isDisabled' AS off FROM accounts WHERE name LIKE 'twin%' ORDER BY account_id";
      assert.equal(await dr('node').query([sql], 'weak', DEADLINE_MS), [
        { name: 'twin-0001', off: 1 },
        { name: 'twin', off: 0 },
      ]);
    });
});
