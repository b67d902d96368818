/**
 * Adopts the rows of a backup that has no seals, of which nobody can tell who wrote them (docs/adr/0191). Records and
 * protections are taken as they are. Whatever gives authority arrives without effect, until a person confirms it again.
 */
import type { DeclaredTable } from '#cluster/store/catalogue.js';
import { unlessUnknownKey, type DataKeyPort } from '#cluster/store/data-key-port.js';
import { accountOf, accountRowOf } from '#cluster/store/identity/account-rows.js';
import { assignedRolesOf, restrict, startUnconfirmed } from '#cluster/store/identity/account-trust.js';
import type { RowVersion } from '#cluster/store/seals/row-version.js';
import { selectPlain } from '#cluster/store/seals/seal-statements.js';
import { rowIdOf } from '#cluster/store/seals/sealed-tables.js';
import type { Seals } from '#cluster/store/seals/seals.js';
import type { Row, StorePort } from '#cluster/store/store-port.js';

export interface AdoptionContext {
  /** The site's data key. */
  readonly dataKey: DataKeyPort;
  /** The data keys from recovery kits. */
  readonly formerKey: DataKeyPort | undefined;
  readonly nowWallMs: number;
}

type RestoredTable = Exclude<
  Extract<DeclaredTable, { readonly seal: object }>,
  { readonly restore: 'never' }
>['name'];

/** Returns the row to restore, or undefined to leave it out. */
type Adoption = (row: Row, context: AdoptionContext) => Row | undefined;

const DEADLINE_MS = 600_000;
const TOTP = 'accounts.totpKey';
/** No node ID has this form. */
const ADOPTER = '(adoption)';

const unchanged: Adoption = (row) => row;
const leftOut: Adoption = () => undefined;
const ended =
  (column: string): Adoption =>
  (row, { nowWallMs }) => ({ ...row, [column]: row[column] ?? nowWallMs });
const withFields =
  (column: string, fields: object): Adoption =>
  (row) => ({
    ...row,
    [column]: JSON.stringify({ ...(JSON.parse(String(row[column])) as object), ...fields }),
  });

/** Version 0.1 stored the secret in clear. One under a seal key is lost, because no kit has that key: its user enrols again. */
function adoptTotpKey(
  stored: string | undefined,
  { dataKey, formerKey }: AdoptionContext,
): string | undefined {
  if (stored === undefined) return undefined;
  const decrypt = (key: DataKeyPort | undefined): string | undefined =>
    unlessUnknownKey(() => key?.findDecrypted(TOTP, stored));
  const secret = stored.startsWith('enc:') ? (decrypt(formerKey) ?? decrypt(dataKey)) : stored;
  return secret === undefined ? undefined : dataKey.encrypt(TOTP, secret);
}

const adoptAccount: Adoption = (row, context) => {
  const { founderCodes: _founderCodes, enrolment: _enrolment, ...account } = accountOf(row);
  const totpKey = adoptTotpKey(account.totpKey, context);
  const unconfirmed = startUnconfirmed({ ...account, roles: assignedRolesOf(account), totpKey });
  // The roles of agents and API clients need no confirmation, so these accounts must lose their reach instead.
  return accountRowOf(restrict(unconfirmed, []));
};

const ADOPTIONS: Readonly<Record<RestoredTable, Adoption>> = {
  accounts: adoptAccount,
  approval_keys: ended('revoked_wall_ms'),
  voicemail_grants: ended('revoked_wall_ms'),
  sharing_partners: ended('removed_wall_ms'),
  alert_channels: withFields('body', { isEnabled: false }),
  drill_schedules: withFields('schedule', { every: 'never' }),
  // A made-up schedule would delete backups at once, and the recovery kit has the keys.
  backup_schedule: leftOut,
  backup_keys: leftOut,
  // Every restore ends the approvals, and has the agreements approved again.
  approvals: unchanged,
  sharing_agreements: unchanged,
  sharing_consents: unchanged,
  session_revocations: unchanged,
  legal_holds: unchanged,
  raised_classes: unchanged,
  operations: unchanged,
};

/**
 * Returns the rows that the restore seals. A row that the site has, or has deleted, is left out: an unsealed version never
 * replaces a sealed one, and a second restore does not undo a confirmation.
 * @param copy The backup's store, with this release's schema.
 */
export async function adoptUnsealed(
  copy: StorePort,
  seals: Seals,
  context: AdoptionContext,
): Promise<readonly RowVersion[]> {
  const { nowWallMs } = context;
  const versions: RowVersion[] = [];
  for (const table of Object.keys(ADOPTIONS) as RestoredTable[]) {
    await seals.read(table, 'weak');
    for (const plain of await copy.query(selectPlain(table, nowWallMs), 'weak', DEADLINE_MS)) {
      const id = rowIdOf(table, plain);
      const row = seals.options.ledger.entries(table).has(id) ? undefined : ADOPTIONS[table](plain, context);
      if (row !== undefined)
        versions.push({ table, id, row, counters: { [ADOPTER]: 1 }, epoch: 0, wallMs: nowWallMs });
    }
  }
  return versions;
}
