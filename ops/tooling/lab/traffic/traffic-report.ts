/** Renders traffic statistics as lines for a terminal. Pure. */

export interface SeatLine {
  readonly node: string;
  readonly extension: string;
  readonly state: string;
  readonly isReachable: boolean;
}

export interface TrafficReport {
  readonly waiting: number;
  readonly talking: number;
  readonly ended: number;
  readonly gaveUp: number;
  /** Calls that were rejected or dropped. */
  readonly failed: number;
  readonly transferred: number;
  /** For each answered call, the time from the INVITE to the agent's first audio. */
  readonly waitsMs: readonly number[];
  readonly emergencyWaitsMs: readonly number[];
  readonly seats: readonly SeatLine[];
}

function seconds(ms: number | undefined): string {
  return ms === undefined ? '-' : `${(ms / 1000).toFixed(1)} s`;
}

/** Nearest-rank percentile. */
function percentile(values: readonly number[], share: number): number | undefined {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)];
}

const SHORT: Readonly<Record<string, string>> = {
  loggedOut: 'out',
  ready: 'ready',
  notReady: 'not ready',
  talking: 'TALKING',
  wrapUp: 'wrap-up',
};

/** As many as fit into 80 columns. */
const SEATS_IN_ROW = 4;

function seatRows(seats: readonly SeatLine[], node: string): string[] {
  const cells = seats
    .filter((seat) => seat.node === node)
    .map(({ extension, state, isReachable }) => {
      const shown = isReachable ? (SHORT[state] ?? state) : 'no phone';
      return `${extension} ${shown.padEnd(9)}`;
    });
  const rowCount = Math.ceil(cells.length / SEATS_IN_ROW);
  return Array.from({ length: rowCount }, (_, row) => {
    const label = (row === 0 ? `at ${node}` : '').padEnd(12);
    return `  ${label}${cells.slice(row * SEATS_IN_ROW, (row + 1) * SEATS_IN_ROW).join(' ')}`.trimEnd();
  });
}

/** Renders the report for an 80-column terminal. The first two lines count current and past calls. */
export function renderTraffic(report: TrafficReport): readonly string[] {
  const { waiting, talking, ended, gaveUp, failed, transferred, waitsMs, emergencyWaitsMs, seats } = report;
  const nodes = [...new Set(seats.map(({ node }) => node))];
  const past = [
    `${String(ended)} ended`,
    `${String(transferred)} transferred`,
    `${String(gaveUp)} gave up`,
    `${String(failed)} failed`,
  ];
  return [
    `  calls now   ${String(waiting)} waiting, ${String(talking)} talking`,
    `  so far      ${past.join(', ')}`,
    `  answered    ${String(waitsMs.length)}: median wait ${seconds(percentile(waitsMs, 0.5))}, longest ${seconds(percentile(waitsMs, 1))}`,
    `  emergency   ${String(emergencyWaitsMs.length)}: median wait ${seconds(percentile(emergencyWaitsMs, 0.5))}, longest ${seconds(percentile(emergencyWaitsMs, 1))}`,
    ...nodes.flatMap((node) => seatRows(seats, node)),
  ];
}
