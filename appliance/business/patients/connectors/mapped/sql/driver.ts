/** What each database's file provides. It is loaded, with its npm package, when the first query needs it. */
import type { Socket } from 'node:net';
import type { Destination, TlsSettings } from '#cluster/outbound/connector.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';

export interface Login {
  readonly database: InterfaceOfKind<'sql'>['database'];
  readonly password: string;
  readonly tls: TlsSettings | undefined;
  /**
   * The only way in which a driver may connect, because it applies the outbound address rule. The caller closes the
   * socket.
   */
  readonly connect: (destination: Destination) => Promise<Socket>;
  /** The zone of the times that have no offset. A session has it, unless the database's settings name another for that. */
  readonly timeZone: string;
  /** Only to know the zone's offset. */
  readonly nowWallMs: number;
}

export interface Query {
  readonly sql: string;
  readonly parameters: readonly (string | null)[];
  /** After this time the server must stop working on the query. */
  readonly timeoutMs: number;
  /** Runs it in a session of the hospital's zone, to see whether the unknown zone matters. */
  readonly isZoneProbe?: boolean;
  /** Takes a row by column name. Times must be texts, because a `Date` does not say whether the column has a time zone. */
  readonly onRow: (row: object) => void;
}

export interface Session {
  /**
   * Runs the query in a transaction, and rolls that back, so that no lock or snapshot outlasts it.
   * @returns Undefined, unless the zone of the HIS's sessions is not known. Then the columns whose type depends on it.
   */
  run(query: Query): Promise<readonly string[] | undefined>;
  close(): Promise<void>;
}

export interface Driver {
  /** Returns the marker of a bound parameter. The first position is 1. */
  marker(position: number): string;
  readonly testSql: string;
  open(login: Login): Promise<Session>;
}
