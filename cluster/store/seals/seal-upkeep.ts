/** Work on all sealed rows: checking and repairing them, and replacing keys. */
import { isOperatingError } from '../../base/errors.js';
import { batchesOf } from '../../base/lists.js';
import { clusterErrors } from '../../errors.js';
import { findTable } from '../catalogue.js';
import { findTimeBeforeJump } from '../clock-guard.js';
import { CIPHERTEXT, type EncryptedField } from '../data-key-port.js';
import { accountOf, accountRowOf } from '../identity/account-rows.js';
import type { Row, Statement } from '../store-port.js';
import { Store } from '../store.js';
import { compareStore, decideProblem, hasKnownSeal, isIntact, type RowState } from './compare-store.js';
import type { SealFinding } from './ledger.js';
import { isSameRow, type RowVersion } from './row-version.js';
import { OF_ROW, onPlainRow, planWrite } from './seal-statements.js';
import { isHistory, SEALED_TABLES, type SealedTable } from './sealed-tables.js';
import { lastSeqOf, type Seals } from './seals.js';

export interface CheckResult {
  readonly findings: readonly SealFinding[];
  /** The valid versions that the store lacked. */
  readonly withheld: readonly RowVersion[];
}

const DEADLINE_MS = 30_000;
/** A write blocks all others. */
const BATCH_ROWS = 50;
const ROUNDS_MAX = 5;
/** A seal outlives its window by this much, because another panel's clock may be behind. */
const CLOCK_MARGIN_MS = 3_600_000;

async function execute({ options }: Seals, plans: readonly (readonly Statement[])[]): Promise<void> {
  for (const batch of batchesOf(plans, BATCH_ROWS)) await options.store.execute(batch.flat(), DEADLINE_MS);
}

function planDropSeals({ table, id, seals }: RowState): Statement {
  return [`DELETE FROM sealed_rows WHERE ${OF_ROW} AND seq <= ?`, table, id, lastSeqOf(seals)];
}

/** Writes the ledger's version back, or removes the seals if the ledger has none. */
function planRepair({ options }: Seals, state: RowState): readonly Statement[] {
  const { known, seals } = state;
  return known === undefined
    ? [planDropSeals(state)]
    : planWrite(options.key, known.version, lastSeqOf(seals));
}

/** Repeats a plan until no row needs it, because a concurrent change cancels a write. */
async function converge(seals: Seals, plan: (state: RowState) => readonly Statement[]): Promise<void> {
  const { problem } = seals.options.key;
  if (problem !== undefined) throw clusterErrors.SEAL_KEY_MISSING({ problem });
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const plans = (await compareStore(seals, 'strong')).map(plan).filter(({ length }) => length > 0);
    if (plans.length === 0) return;
    await execute(seals, plans);
  }
  throw clusterErrors.SEAL_NOT_REPAIRED();
}

/**
 * Finds the rows that differ from the ledger, and writes the valid versions back. It deletes no unknown row and overwrites
 * no seal of an unknown key, because this panel's key could be the wrong one.
 * @param report Called before the repair, which a writer can make fail.
 * @throws STORE_...
 */
export async function checkSeals(seals: Seals, report: (result: CheckResult) => void): Promise<void> {
  const { store, ledger, key, clock } = seals.options;
  if (key.problem !== undefined) return;
  const local = await compareStore(seals, 'none');
  const isUnchanged = (state: RowState): boolean =>
    isIntact(state) && (state.known === undefined || state.known.storedEpoch === ledger.state.epoch);
  // The replica may be behind, or belong to an earlier epoch.
  const states = local.every(isUnchanged) ? local : await compareStore(seals, 'strong');
  const wallMs = Math.floor(clock.wallMs());
  const damaged: RowState[] = [];
  for (const state of states) {
    if (!isIntact(state)) damaged.push(state);
    else if (state.known !== undefined) ledger.markStored(state.known);
  }
  report({
    findings: damaged.flatMap((state) => {
      const problem = decideProblem(state, ledger.state.epoch);
      return problem === undefined ? [] : { table: state.table, id: state.id.slice(0, 100), problem, wallMs };
    }),
    withheld: damaged.flatMap((state) => (hasKnownSeal(state) ? [] : (state.known?.version ?? []))),
  });
  await ledger.save();
  const repairable = damaged.filter(
    (state) => state.known !== undefined && state.seals.every(({ verdict }) => verdict !== 'unknownKey'),
  );
  const expired = states.filter(
    ({ table, known, plain, seals: stored }) =>
      known === undefined &&
      plain === null &&
      stored.every(({ version }) => isHistory(table, version?.row ?? null, wallMs - CLOCK_MARGIN_MS)),
  );
  // Once a wrong clock is corrected, a revocation without its seal would no longer apply.
  const mayExpire =
    expired.length > 0 && (await findTimeBeforeJump(new Store(store, clock), clock)) === undefined;
  await execute(
    seals,
    [...repairable, ...(mayExpire ? expired : [])].map((state) => planRepair(seals, state)),
  );
}

/**
 * Removes everything that has no valid seal, and writes back what is missing.
 * @param keyIds The key of each panel that responds. A panel with the wrong key would remove the valid rows.
 * @throws SEAL_KEYS_DIFFER, SEAL_NOT_REPAIRED, STORE_...
 */
export async function removeForgeries(seals: Seals, keyIds: readonly string[]): Promise<void> {
  if (new Set(keyIds).size > 1) throw clusterErrors.SEAL_KEYS_DIFFER();
  await converge(seals, (state) => {
    if (isIntact(state)) return [];
    return [
      ...(state.known === undefined ? [onPlainRow('DELETE', state.table, state.id)] : []),
      ...planRepair(seals, state),
    ];
  });
}

/** Returns the row with each ciphertext replaced. One that cannot be decrypted stays. */
function convertRow(
  table: SealedTable,
  row: Row,
  convert: (field: EncryptedField, stored: string) => string,
): Row {
  const encrypted = findTable(table)?.encrypted[0];
  if (encrypted === undefined) return row;
  const tryConvert = (stored: string): string => {
    try {
      return convert(encrypted, stored);
    } catch (error) {
      if (isOperatingError(error)) return stored;
      throw error;
    }
  };
  if (table !== 'accounts') return JSON.parse(JSON.stringify(row).replaceAll(CIPHERTEXT, tryConvert)) as Row;
  const account = accountOf(row);
  return account.totpKey === undefined
    ? row
    : accountRowOf({ ...account, totpKey: tryConvert(account.totpKey) });
}

/**
 * Encrypts the fields of sealed rows with the current keys and profile.
 * @param isWanted Selects among the values that have another key or profile.
 */
export async function reencryptSealed(
  seals: Seals,
  isWanted: (field: EncryptedField, stored: string) => boolean = () => true,
): Promise<void> {
  const headOf = (stored: string): string => stored.slice(0, stored.lastIndexOf(':'));
  const convert = (field: EncryptedField, stored: string): string =>
    isWanted(field, stored) && headOf(stored) !== headOf(seals.encrypt(field, ''))
      ? seals.encrypt(field, seals.decrypt(field, stored))
      : stored;
  for (const table of SEALED_TABLES.filter((name) => findTable(name)?.encrypted[0] !== undefined)) {
    const change = (row: Row): Row => {
      const converted = convertRow(table, row, convert);
      if (isSameRow(converted, row)) return row;
      // The new revision makes each panel replace the account in its identity cache.
      return table === 'accounts'
        ? accountRowOf({ ...accountOf(converted), revision: Number(row['revision']) + 1 })
        : converted;
    };
    for (const row of await seals.read(table, 'weak'))
      if (change(row) !== row) await seals.update(table, row, (known) => known && change(known));
  }
}

/**
 * Moves all seals and ciphertexts to the first line of their key files. Call it when every panel has the new keys first;
 * the old ones can then be dropped. Safe to repeat.
 * @throws SEAL_NOT_REPAIRED, STORE_...
 */
export async function reseal(seals: Seals): Promise<void> {
  const { key } = seals.options;
  await reencryptSealed(seals);
  await converge(seals, (state) =>
    state.seals.some(({ verdict, body, seal }) => verdict === 'valid' && seal !== key.seal(body))
      ? planRepair(seals, state)
      : [],
  );
}

/** Returns the valid rows for a backup. Its signature covers them and the data key opens them, so a restore needs no seal key. */
export async function exportSealed(seals: Seals): Promise<readonly RowVersion[]> {
  const { ledger, key, dataKey } = seals.options;
  if (key.problem !== undefined) throw clusterErrors.SEAL_KEY_MISSING({ problem: key.problem });
  await seals.readSeals(0, 'weak', DEADLINE_MS);
  const convert = (field: EncryptedField, stored: string): string =>
    field === 'accounts.totpKey' ? dataKey.encrypt(field, seals.decrypt(field, stored)) : stored;
  return SEALED_TABLES.flatMap((table) =>
    [...ledger.entries(table).values()].map(({ version }) => ({
      ...version,
      row: version.row && convertRow(table, version.row, convert),
    })),
  );
}
