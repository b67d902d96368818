/** Versioned documents that belong to one department, such as its service level target and its review form. */
import type { Row, Statement, StorePort } from '#cluster/store/store-port.js';
import { panelErrors } from '#web-admin/errors.js';

export const STORE_TIMEOUT_MS = 5000;
const LEADER_TIMEOUT_MS = 1500;

/** Reads from the leader, so that users see their own changes, or from the local replica if there is no leader. */
export function queryLatest(store: StorePort, statement: Statement): Promise<readonly Row[]> {
  return store
    .query(statement, 'weak', LEADER_TIMEOUT_MS)
    .catch(() => store.query(statement, 'none', STORE_TIMEOUT_MS));
}

export interface Revised<T> {
  /** 0 while the department uses the default. */
  readonly revision: number;
  readonly value: T;
}

export class DepartmentSetting<T> {
  readonly #store: StorePort;
  readonly #name: string;

  constructor(store: StorePort, name: string) {
    this.#store = store;
    this.#name = name;
  }

  /** Returns the documents by department ID. A department that uses the default has none. */
  async readAll(): Promise<ReadonlyMap<string, Revised<T>>> {
    const sql = 'SELECT department, revision, json FROM department_settings WHERE name = ?';
    const rows = await queryLatest(this.#store, [sql, this.#name]);
    return new Map(
      rows.map((row) => [
        String(row['department']),
        { revision: Number(row['revision']), value: JSON.parse(String(row['json'])) as T },
      ]),
    );
  }

  /**
   * @param revision The revision that the user has edited.
   * @throws PANEL_CONFLICT
   */
  async save(departmentId: string, { revision, value }: Revised<T>): Promise<void> {
    const json = JSON.stringify(value);
    const sql = `INSERT INTO department_settings (name, department, revision, json) VALUES (?, ?, ?, ?)
      ON CONFLICT DO UPDATE SET revision = excluded.revision, json = excluded.json
      WHERE department_settings.revision = excluded.revision - 1`;
    await this.#store.execute([[sql, this.#name, departmentId, revision + 1, json]], STORE_TIMEOUT_MS);
    const stored = (await this.readAll()).get(departmentId);
    if (JSON.stringify(stored?.value) !== json) throw panelErrors.PANEL_CONFLICT({ what: this.#name });
  }
}
