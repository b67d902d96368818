/**
 * Guards the settings of features against a replay or a deletion, which a proof cannot show to a process that has just
 * started. The panels keep the latest version of each kind in a sealed row, and write it back.
 */
import { isOperatingError } from '../../base/errors.js';
import { TABLES } from '../catalogue.js';
import {
  CALL_KINDS,
  CONFIG_FIELD,
  findProvenText,
  proveSettings,
  type ProvenText,
} from '../config/proven-settings.js';
import type { ConfigText } from '../config/rqlite-config-versions.js';
import { unlessUnknownKey } from '../data-key-port.js';
import { removeUnproven } from '../proofs.js';
import { SCAN_DEADLINE_MS } from '../query-batcher.js';
import type { ReadLevel, Row, Statement } from '../store-port.js';
import { LISTED, Store } from '../store.js';
import type { SealFinding } from './ledger.js';
import { rowIdOf } from './sealed-tables.js';
import type { Seals } from './seals.js';

interface KindState {
  readonly kind: string;
  /** The active row of `config_versions`. */
  readonly stored: Row | undefined;
  readonly proven: ProvenText | undefined;
  /** The version in the sealed row. */
  readonly latest: ProvenText | undefined;
}

const FIELD = 'active_settings.sealed';
const DEADLINE_MS = 10_000;
const DEVICES = 'devices';

const textOf = ({ json, proof }: Row): ConfigText => ({ json: String(json), proof: String(proof) });

function findProblem({ stored, proven, latest }: KindState): SealFinding['problem'] | undefined {
  if (stored === undefined) return latest === undefined ? undefined : 'missing';
  if (proven === undefined) return 'forged';
  return proven.sequence < (latest?.sequence ?? 0) ? 'older' : undefined;
}

/** Omits the kinds whose sealed row this node's data key cannot open, because that key may be the wrong one. */
async function readStates(seals: Seals, level: ReadLevel): Promise<readonly KindState[]> {
  const { store, dataKey } = seals.options;
  // In this order, no sealed version is later than the store's without a cause.
  const sealed = await seals.read('active_settings', level, DEADLINE_MS);
  const select = `SELECT kind, version, json, proof FROM config_versions WHERE is_active = 1
    AND kind NOT IN ${LISTED}`;
  const active = await store.query([select, JSON.stringify(CALL_KINDS)], level, DEADLINE_MS);
  return [...new Set([...sealed, ...active].map(({ kind }) => String(kind)))].flatMap((kind): KindState[] => {
    const [row, stored] = [sealed, active].map((rows) => rows.find((one) => one['kind'] === kind));
    const json = row && unlessUnknownKey(() => dataKey.findDecrypted(FIELD, String(row.sealed)));
    if (row !== undefined && json === undefined) return [];
    const proven = stored && unlessUnknownKey(() => findProvenText(dataKey, kind, textOf(stored)));
    const latest = json === undefined ? undefined : { json, sequence: Number(row?.sequence) };
    return [{ kind, stored, proven, latest }];
  });
}

async function writeBack({ options }: Seals, kind: string, latest: ProvenText): Promise<void> {
  const { store, dataKey, clock } = options;
  const rewrite = (stored: ConfigText | undefined): ConfigText => {
    // A user may have saved a version since the check.
    const saved = stored && unlessUnknownKey(() => findProvenText(dataKey, kind, stored));
    return proveSettings(
      dataKey,
      kind,
      saved !== undefined && saved.sequence > latest.sequence ? saved : latest,
    );
  };
  await new Store(store, clock).configVersions.replace(kind, rewrite, 'repair');
}

/**
 * Opens the configuration with the trunks, which every site has, and notes a refusal if it is forged. Call it before
 * changing the rows without a valid proof: to a node with the wrong key, that is all of them.
 * @throws DATA_KEY_WRONG, DATA_KEY_MISSING
 */
export async function checkDevices({ options: { store, dataKey } }: Seals): Promise<void> {
  const select = 'SELECT json FROM config_versions WHERE kind = ? AND is_active = 1';
  const [row] = await store.query([select, DEVICES], 'none', DEADLINE_MS);
  if (row !== undefined && dataKey.findDecrypted(CONFIG_FIELD, String(row['json'])) === undefined)
    dataKey.noteRefusal({ table: 'config_versions', id: DEVICES });
}

/**
 * Seals each new version, and replaces a forged, older or missing one with the latest.
 * @param report Called before the repair, which a writer can make fail.
 * @throws STORE_..., DATA_KEY_MISSING, SEAL_KEY_MISSING
 */
export async function checkSettings(
  seals: Seals,
  report: (finding: Omit<SealFinding, 'wallMs'>) => void,
): Promise<void> {
  const { dataKey, ledger } = seals.options;
  await checkDevices(seals).catch((error: unknown) => {
    if (!isOperatingError(error, 'DATA_KEY_WRONG')) throw error;
    report({ table: 'config_versions', id: DEVICES, problem: 'unknownKey' });
  });
  const local = await readStates(seals, 'none');
  const states = local.every((state) => findProblem(state) === undefined)
    ? local
    : await readStates(seals, 'strong');
  for (const state of states) {
    const { kind } = state;
    const problem = findProblem(state);
    const sealed = ledger.entries('active_settings').get(rowIdOf('active_settings', { kind }));
    // A promotion loses the last changes.
    const isInnocent = problem !== 'forged' && (sealed?.version.epoch ?? Infinity) < ledger.state.epoch;
    if (problem !== undefined && !isInnocent)
      report({ table: 'config_versions', id: kind.slice(0, 100), problem });
  }
  for (const state of states) {
    const { kind, proven, latest } = state;
    if (findProblem(state) !== undefined) {
      if (latest !== undefined) await writeBack(seals, kind, latest);
    } else if (proven !== undefined) {
      const { json, sequence } = proven;
      const sealed = ledger.entries('active_settings').get(rowIdOf('active_settings', { kind }));
      // Sealing it again in each epoch ends the allowance for the promotion.
      if (sequence === latest?.sequence && (sealed?.version.epoch ?? 0) >= ledger.state.epoch) continue;
      const row = { kind, sequence, sealed: dataKey.encrypt(FIELD, json) };
      await seals.update('active_settings', row, (known) =>
        (known?.sequence ?? 0) > sequence ? known : row,
      );
    }
  }
}

/** Deletes the queued messages and the like whose content is in clear, and therefore refused. */
async function removeClearRows({ options: { store } }: Seals): Promise<void> {
  const names = TABLES.flatMap(({ name, content }) =>
    content !== 'data' && content.authority === 'encrypted' ? name : [],
  );
  for (const name of names) {
    const select = "SELECT 1 FROM pragma_table_info(?) WHERE name = 'sealed'";
    if ((await store.query([select, name], 'weak', DEADLINE_MS)).length === 0) continue;
    await store.execute(
      [[`DELETE FROM ${name} WHERE sealed <> '' AND sealed NOT GLOB 'enc:*'`]],
      SCAN_DEADLINE_MS,
    );
  }
}

/**
 * Removes the rows that are in clear or have no valid proof. Settings that have no valid version to replace them can then be entered again.
 * @throws STORE_..., DATA_KEY_...
 */
export async function removeForgedRows(seals: Seals): Promise<void> {
  await checkDevices(seals);
  await removeUnproven(seals.options.store, seals.options.dataKey);
  await removeClearRows(seals);
  const sql = 'DELETE FROM config_versions WHERE kind = ? AND version = ?';
  const statements = (await readStates(seals, 'strong')).flatMap(
    ({ kind, stored, proven, latest }): Statement[] =>
      stored === undefined || proven !== undefined || latest !== undefined
        ? []
        : [[sql, kind, Number(stored['version'])]],
  );
  if (statements.length > 0) await seals.options.store.execute(statements, DEADLINE_MS);
}
