/**
 * Adds proofs to the copy of a backup from before release 1.2, which wrote none (docs/adr/0191). What names a destination
 * is switched off first. Safe to repeat.
 */
import { findTable } from '#cluster/store/catalogue.js';
import {
  CALL_KINDS,
  CLEAR_KINDS,
  CONFIG_FIELD,
  proveSettings,
} from '#cluster/store/config/proven-settings.js';
import { unlessUnknownKey, type DataKeyPort } from '#cluster/store/data-key-port.js';
import { PROOF_RULES, prove, type ProvenRow, type ProvenTable } from '#cluster/store/proofs.js';
import { queryRows } from '#cluster/store/result-rows.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import type { AdoptionContext } from './adopt-unsealed.js';

/** The parts of the stored settings that have a switch. */
interface Switched {
  readonly settings?: object;
  readonly interfaces?: readonly object[];
}

const DEADLINE_MS = 600_000;

const off = (settings: object | undefined): object => ({ ...settings, isEnabled: false });

/** The kinds of settings that connect the site to another system, in their formats of releases 1.0 and 1.1. */
const SWITCH_OFF: Readonly<Record<string, (stored: Switched) => object>> = {
  sms: (stored) => ({ ...stored, settings: off(stored.settings) }),
  interfaces: (stored) => ({ ...stored, interfaces: stored.interfaces?.map(off) }),
  chat: off,
};

async function planSettings(copy: StorePort, context: AdoptionContext): Promise<readonly Statement[]> {
  const { dataKey, formerKey, nowWallMs } = context;
  const select = 'SELECT kind, version, json FROM config_versions WHERE is_active';
  return (await queryRows(copy, [select], 'weak', DEADLINE_MS)).flatMap(
    ({ kind, version, json }): Statement[] => {
      const decrypt = (key: DataKeyPort | undefined): string | undefined =>
        unlessUnknownKey(() => key?.findDecrypted(CONFIG_FIELD, json));
      if (CALL_KINDS.includes(kind)) return [];
      const text = CLEAR_KINDS.has(kind) ? json : (decrypt(formerKey) ?? decrypt(dataKey));
      // Clear text where the release wrote a ciphertext is a forgery. The restore counts it as unreadable.
      if (text === undefined) return [];
      const switchOff = SWITCH_OFF[kind];
      const adopted =
        switchOff === undefined ? text : JSON.stringify(switchOff(JSON.parse(text) as Switched));
      const proven = proveSettings(dataKey, kind, { json: adopted, sequence: nowWallMs });
      const sql = 'UPDATE config_versions SET json = ?, proof = ? WHERE kind = ? AND version = ?';
      return [[sql, proven.json, proven.proof, kind, version]];
    },
  );
}

async function planRows(
  copy: StorePort,
  table: ProvenTable,
  dataKey: DataKeyPort,
): Promise<readonly Statement[]> {
  const { columns, where = 'TRUE', erase } = PROOF_RULES[table];
  // Such a proof covers a token, which would let its holder in.
  if (erase !== undefined) return [[`UPDATE ${table} SET ${erase} WHERE ${where}`]];
  const select = `SELECT rowid AS position, ${columns.join(', ')} FROM ${table} WHERE ${where}`;
  return (await copy.query([select], 'weak', DEADLINE_MS)).map((row) => [
    `UPDATE ${table} SET proof = ? WHERE rowid = ?`,
    prove(dataKey, table, row as ProvenRow<ProvenTable>),
    Number(row['position']),
  ]);
}

/** @param copy The backup's store, with this release's schema. */
export async function adoptUnproven(copy: StorePort, context: AdoptionContext): Promise<void> {
  // A report without an owner is not sent until somebody has saved its recipients again. Every restore pauses the campaigns.
  await copy.execute(
    [["UPDATE report_schedules SET account_id = ''"], ...(await planSettings(copy, context))],
    DEADLINE_MS,
  );
  for (const table of Object.keys(PROOF_RULES) as ProvenTable[]) {
    if (findTable(table)?.restore === 'never') continue;
    const statements = await planRows(copy, table, context.dataKey);
    if (statements.length > 0) await copy.execute(statements, DEADLINE_MS);
  }
}
