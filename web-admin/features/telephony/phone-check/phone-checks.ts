/** The checks that run on this panel. Only a pass is stored, for the go-live check. */
import type { Store } from '#cluster/store/store.js';
import { askNode } from '../../platform/config-versions/call-nodes.js';
import { testingNodesOf } from '../line-test/testing-nodes.js';
import { askToResync, probePhone } from '../phones/ask-phone.js';
import { phoneCheckErrors } from './errors.js';
import type { Parts } from './feature.js';
import { modelOf } from './model/phone-model.js';
import { planSteps, runSteps, type CheckedPhone } from './run-steps.js';
import type { PhoneCheckRun } from './schemas.js';

const FETCHED = `SELECT seen_wall_ms AS seenWallMs FROM provisioning_requests WHERE mac = ? AND is_served = 1`;
const SAVE = `INSERT INTO phone_checks (model, extension, passed_wall_ms) VALUES (?, ?, ?)
  ON CONFLICT (model) DO UPDATE SET extension = excluded.extension, passed_wall_ms = excluded.passed_wall_ms`;

export async function listCheckedModels(store: Store): Promise<readonly string[]> {
  return (await store.readLatest(['SELECT model FROM phone_checks'])).map(({ model }) => model);
}

export class PhoneChecks {
  readonly #parts: Parts;
  /** Each phone's latest check, keyed by seat ID. */
  readonly #checks = new Map<string, { readonly run: PhoneCheckRun; readonly stop: AbortController }>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  find(id: string): PhoneCheckRun | undefined {
    return this.#checks.get(id)?.run;
  }

  stop(id: string): void {
    this.#checks.get(id)?.stop.abort();
  }

  /** @throws DEVICE_NOT_FOUND or PHONE_CHECK_IN_USE. */
  async start(id: string, accountId: string): Promise<PhoneCheckRun> {
    const parts = this.#parts;
    const { commands, live, store, clock } = parts;
    const { extension, featureCodes, mac } = await commands.ask('calls', 'phoneSecrets', { id });
    const hasAgent = live
      .siteSnapshot()
      .seats.some(({ seatId, agentId }) => seatId === id && agentId !== null);
    if (hasAgent || this.find(id)?.state === 'running')
      throw phoneCheckErrors.PHONE_CHECK_IN_USE({ extension });
    const nodes = testingNodesOf(parts);
    const steps = planSteps(nodes, { extension, featureCodes, ...(mac !== undefined && { mac }) });
    const [run, stop] = [
      { state: 'running', model: '', steps } satisfies PhoneCheckRun,
      new AbortController(),
    ];
    this.#checks.set(id, { run, stop });
    const phone: CheckedPhone = {
      nodes,
      clock,
      signal: stop.signal,
      follow: (node, step, hasCall) =>
        askNode(parts, node, 'calls', 'checkPhone', { id, hasCall, ...(step && { step }) }),
      resync: async () => (await askToResync(parts, id))[0]?.status,
      readFetchedWallMs: async () => (await store.readLatest([FETCHED, mac ?? '']))[0]?.seenWallMs ?? 0,
    };
    void this.#run(phone, run, { id, extension, accountId });
    return run;
  }

  /** Never rejects. */
  async #run(
    phone: CheckedPhone,
    run: PhoneCheckRun,
    { id, extension, accountId }: Readonly<Record<'id' | 'extension' | 'accountId', string>>,
  ): Promise<void> {
    const { store, identity, clock, log } = this.#parts;
    let stateOnError: PhoneCheckRun['state'] = 'stopped';
    try {
      run.model = modelOf(await probePhone(this.#parts, id));
      await runSteps(phone, run.steps);
      const isPassed = run.steps.every(({ state }) => state !== 'failed');
      stateOnError = 'notSaved';
      if (isPassed) await store.write([[SAVE, run.model, extension, Math.floor(clock.wallMs())]]);
      if (isPassed) identity.audit(accountId, 'phoneCheckPassed', id, 'done', { model: run.model });
      run.state = isPassed ? 'passed' : 'failed';
    } catch (error) {
      if (!phone.signal.aborted) log.warn({ err: error, seat: id }, 'cannot finish the check of a phone');
      run.state = stateOnError;
    }
  }
}
