/**
 * How far each site's messages have been indexed. A process never returns to an earlier position than one that it has
 * seen, so a writer of the store cannot have a message applied again by bringing back an earlier cursor.
 */
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { isProven, prove } from '#cluster/store/proofs.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import { locationOf, type SiteLocation } from './queued-message.js';

export type CursorRow = TableRow<'his_queue_cursors'>;

export const READ_CURSORS = ['SELECT location, last_position, proof FROM his_queue_cursors'] as const;
const PUT = 'INSERT OR REPLACE INTO his_queue_cursors (location, last_position, proof) VALUES (?, ?, ?)';

export class QueueCursors {
  readonly #dataKey: DataKeyPort;
  readonly #positions = { site: 0, dr: 0 };

  constructor(dataKey: DataKeyPort) {
    this.#dataKey = dataKey;
  }

  positionOf(location: SiteLocation): number {
    return this.#positions[location];
  }

  hasPassed(position: number): boolean {
    return position <= this.#positions[locationOf(position)];
  }

  /** Takes the rows of `READ_CURSORS`. */
  follow(rows: readonly CursorRow[]): void {
    const proven = rows.filter((row) => isProven(this.#dataKey, 'his_queue_cursors', row));
    this.advance(proven.map((row) => row.last_position));
  }

  /** Plans the cursors that follow from indexing the messages at these positions. Call `advance` after the commit. */
  planAdvance(positions: readonly number[]): readonly Statement[] {
    return [...Map.groupBy(positions, locationOf)].map(([location, own]) => {
      const position = Math.max(this.#positions[location], ...own);
      return [
        PUT,
        location,
        position,
        prove(this.#dataKey, 'his_queue_cursors', { location, last_position: position }),
      ];
    });
  }

  advance(positions: readonly number[]): void {
    for (const position of positions)
      if (!this.hasPassed(position)) this.#positions[locationOf(position)] = position;
  }
}
