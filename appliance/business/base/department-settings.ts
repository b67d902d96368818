/** Versioned documents that belong to one department, such as its service level target and its review form. */
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Store } from '#cluster/store/store.js';

export interface Revised<T> {
  /** 0 while the department uses the default. */
  readonly revision: number;
  readonly value: T;
}

export class DepartmentSetting<T> {
  readonly #store: Store;
  readonly #name: string;

  constructor(store: Store, name: string) {
    this.#store = store;
    this.#name = name;
  }

  /** Returns the documents by department ID. A department that uses the default has none. */
  async readAll(): Promise<ReadonlyMap<string, Revised<T>>> {
    const sql = 'SELECT department, revision, json FROM department_settings WHERE name = ?';
    const rows = await this.#store.readLatest([sql, this.#name]);
    return new Map(
      rows.map((row) => [row.department, { revision: row.revision, value: JSON.parse(row.json) as T }]),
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
    await this.#store.writeOnce([[sql, this.#name, departmentId, revision + 1, json]]);
    const stored = (await this.readAll()).get(departmentId);
    if (JSON.stringify(stored?.value) !== json) throw requestErrors.PANEL_CONFLICT({ what: this.#name });
  }
}
