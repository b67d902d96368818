/** Records that are written on both nodes of a pair while something happens to it, and must be found afterwards. */
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { assert } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import { clock } from './container-site.js';
import { SLOW, type Operator } from './operator.js';
import { addPhone } from './telephones.js';

/** Sessions on one node's panel. */
export interface Writers {
  readonly dutyManager: Operator;
  readonly complianceOfficer: Operator;
}

const [CALLER, CALLEE] = ['8101', '8102'];
const HOUR_MS = 3_600_000;
const AUDIT_QUERY = '?action=holdPlaced&outcome=done&limit=500';

export class WrittenRecords {
  readonly #farm: UaFarm;
  readonly #calls: string[] = [];
  /** The subjects by ticket ID. */
  readonly #tickets = new Map<string, string>();
  readonly #caseNumbers: string[] = [];
  #attempts = 0;

  private constructor(farm: UaFarm) {
    this.#farm = farm;
  }

  /** Adds two phones that call each other. */
  static async prepare(farm: UaFarm, operator: Operator): Promise<WrittenRecords> {
    for (const extension of [CALLER, CALLEE]) await addPhone(farm, operator, extension);
    for (const extension of [CALLER, CALLEE])
      await waitFor(
        'the phone is registered',
        async () => (await farm.register(extension, 3600)) === 200,
        SLOW,
      );
    return new WrittenRecords(farm);
  }

  /** Places a short call, which leaves a CDR. */
  async call(): Promise<void> {
    const call = await this.#farm.call(CALLER, CALLEE, undefined, { hangUpAfterMs: 500 });
    this.#calls.push(call);
    const hasEnded = async () => (await this.#farm.report(call)).progress === 'over';
    await waitFor('the short call has ended', hasEnded, { ...SLOW, intervalMs: 200 });
  }

  /**
   * Opens a ticket and places a legal hold, which is also audited. Only what the panel has acknowledged is noted.
   * @throws If the panel is down, or the store has no quorum.
   */
  async write({ dutyManager, complianceOfficer }: Writers): Promise<void> {
    this.#attempts += 1;
    const key = `CASE-${String(this.#attempts)}`;
    const ticket = { requestKey: key, type: 'enquiry', department: 'reception', subject: `咨询 ${key}` };
    this.#tickets.set((await dutyManager.call('POST /api/tickets', ticket)).ticketId, ticket.subject);
    const toWallMs = Math.floor(clock.wallMs());
    const hold = { fromWallMs: toWallMs - 1000, toWallMs, reason: 'a dispute', caseNumber: key };
    await complianceOfficer.call('POST /api/retention/holds', hold);
    this.#caseNumbers.push(key);
  }

  async assertCallsAnswered(): Promise<void> {
    const reports = await Promise.all(this.#calls.map((call) => this.#farm.report(call)));
    assert.equal(
      reports.filter(({ status, endedBy }) => status !== 200 || endedBy !== 'us'),
      [],
    );
  }

  /** Checks that a panel shows each record exactly once. */
  async assertKept({ dutyManager, complianceOfficer }: Writers): Promise<void> {
    for (const [ticketId, subject] of this.#tickets)
      assert.is((await dutyManager.call('GET /api/tickets/:ticketId', undefined, ticketId)).subject, subject);
    const holds = await complianceOfficer.call('GET /api/retention/holds');
    for (const key of this.#caseNumbers)
      assert.is(holds.filter(({ caseNumber }) => caseNumber === key).length, 1, key);

    const areAudited = async () => {
      const log = JSON.stringify(await complianceOfficer.call('GET /api/audit', undefined, AUDIT_QUERY));
      const missing = this.#caseNumbers.filter((key) => !log.includes(`"${key}"`));
      return missing.length === 0 || notYet(missing);
    };
    await waitFor('every hold is in the audit log', areAudited, SLOW);

    const haveCdrs = async () => {
      const now = Math.floor(clock.wallMs());
      const search = { from: now - HOUR_MS, to: now, limit: 500 };
      const cdrs = (await dutyManager.call('POST /api/calls/search', search)).filter(
        ({ dialled }) => dialled === CALLEE,
      );
      const open = cdrs.filter(({ endedWallMs }) => endedWallMs === null);
      const counts = { calls: this.#calls.length, cdrs: cdrs.length, open };
      return (counts.cdrs === counts.calls && open.length === 0) || notYet(counts);
    };
    await waitFor('every short call has one closed CDR', haveCdrs, SLOW);
  }
}
