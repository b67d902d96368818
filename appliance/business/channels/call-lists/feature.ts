/** Takes, dials and finishes the patients of every call list. An agent holds one patient at a time (docs/developer/tasks.md). */
import { nowOf } from '#cluster/base/clock.js';
import type { ParamsOf } from '#cluster/base/contract.js';
import { sha256Of } from '#cluster/base/sha256.js';
import {
  CALL_LISTS_CONTRACT,
  type CallListsContract,
  type CallTask,
  type ListAgent,
} from '#cluster/contracts/call-lists.js';
import type { DataContext } from '../../base/context.js';
import { serve, type Feature, type FeatureRpc } from '../../base/feature.js';
import { retryIfChanged } from '../../base/retry-if-changed.js';
import { businessErrors } from '../../errors.js';
import type { OutreachIndex } from '../../patients/access/outreach-index.js';
import { CLAIM_MS } from '../../patients/tasks/model/merge-tasks.js';
import { lacksProof } from '../../patients/tasks/model/results.js';
import { planOpenTicket } from '../../patients/tickets/open-ticket.js';
import { loadSla } from '../../patients/tickets/sla.js';
import type { CallListSupplier, HeldPatient } from './supplier.js';

type Request = ParamsOf<CallListsContract['takeCallTask']>;
type FinishRequest = ParamsOf<CallListsContract['finishCallTask']>;
type Index = Pick<OutreachIndex, 'indexMessages'>;

/** Bounds one request if colleagues take the same patients, or the contact limit holds back many in a row. */
const TAKE_ATTEMPTS = 20;
const CHECK_SUBJECT =
  '未接通的外呼结果，请坐席主管核实 A result without an answered call: supervisor to check';
/** What the agent has reported, for the supervisor's ticket. */
const RESULT_TEXTS: Readonly<Record<string, string>> = {
  confirmed: '患者确认就诊 confirms the appointment',
  reached: '已告知患者 has been told',
  wrongNumber: '号码错误，患者未获通知 wrong number, so the patient has not been told',
  doNotContact: '患者拒绝再联系 wants no further contact',
  deceased: '据称患者已故，联系尚未停止 is said to have died, and contact has not stopped',
};

export class CallListsFeature implements Feature {
  readonly rpc: FeatureRpc;
  readonly #context: DataContext;
  readonly #suppliers: readonly CallListSupplier[];

  constructor(context: DataContext, index: Index, suppliers: readonly CallListSupplier[]) {
    this.#context = context;
    this.#suppliers = suppliers;
    // A death or a cancellation that the HIS has sent must be known before a patient is called.
    const whenIndexed = async <Result>(work: () => Promise<Result>): Promise<Result> => {
      await index.indexMessages();
      return retryIfChanged(work);
    };
    this.rpc = {
      panel: serve(CALL_LISTS_CONTRACT, {
        callLists: async (agent) => ({
          lists: (await Promise.all(suppliers.map(({ list }) => list(agent)))).flat(),
          task: (await this.#findHeld(agent))?.task ?? null,
        }),
        takeCallTask: async (request) => ({ task: await whenIndexed(() => this.#take(request)) }),
        dialCallTask: (request) => whenIndexed(() => this.#dial(request)),
        finishCallTask: (request) => retryIfChanged(() => this.#finish(request)),
      }),
    };
  }

  async #findHeld(agent: ListAgent): Promise<HeldPatient | undefined> {
    const held = await Promise.all(this.#suppliers.map(({ findHeld }) => findHeld(agent)));
    return held.find((one) => one !== undefined);
  }

  async #getHeld(request: Request): Promise<HeldPatient> {
    const held = await this.#findHeld(request);
    if (held?.task.id !== request.id) throw businessErrors.CAMPAIGN_TASK_WITHDRAWN();
    return held;
  }

  async #take(request: Request): Promise<CallTask | null> {
    for (const supplier of this.#suppliers) {
      const list = (await supplier.list(request)).find(({ id }) => id === request.id);
      if (list === undefined) continue;
      let held = await this.#findHeld(request);
      for (let attempt = 0; held === undefined && !list.isQuiet && attempt < TAKE_ATTEMPTS; attempt += 1) {
        if (!(await supplier.tryNext(list.id, request, nowOf(this.#context.clock) + CLAIM_MS))) break;
        held = await supplier.findHeld(request);
      }
      return held?.task ?? null;
    }
    throw businessErrors.CAMPAIGN_NOT_FOUND();
  }

  /** After a refusal the agent keeps the patient, to see the reason and to record the result of an earlier call. */
  async #dial(request: Request): Promise<{ readonly number: string; readonly isOwnList: boolean }> {
    const { task, renew, isOwnList = false } = await this.#getHeld(request);
    if (task.bar !== null || !(await renew(nowOf(this.#context.clock) + CLAIM_MS)))
      throw businessErrors.CAMPAIGN_TASK_WITHDRAWN();
    return { number: task.number, isOwnList };
  }

  async #finish(request: FinishRequest): Promise<{ readonly isUnproven: boolean }> {
    const { result, callId = null } = request;
    const held = await this.#getHeld(request);
    if (result !== undefined && !held.task.results.includes(result))
      throw businessErrors.BUSINESS_BAD_PARAM({ field: 'result', expected: held.task.results.join(', ') });
    const isUnproven = lacksProof(result, callId !== null || held.isVerified === true);
    if (isUnproven) await this.#askSupervisor(held, request);
    await held.finish({ result, callId, isUnproven });
    return { isUnproven };
  }

  /** Opens one ticket for a task, however often it is repeated. */
  async #askSupervisor({ task, describe }: HeldPatient, request: FinishRequest): Promise<void> {
    const { store, dataKey, clock } = this.#context;
    const { agent, result = '', supervisor } = request;
    const { patientRef, department, description, declined } = await describe();
    const ticket = planOpenTicket(dataKey, await loadSla(this.#context), {
      ticketId: `check-${sha256Of(task.id).slice(0, 24)}`,
      type: 'request',
      priority: 'high',
      assignee: supervisor?.accountId,
      department: supervisor?.departmentId ?? department,
      channel: 'call',
      patientRef,
      phone: task.number,
      subject: CHECK_SUBJECT,
      description: `${description} (${agent}: ${RESULT_TEXTS[result] ?? declined})`.trim(),
      createdBy: '',
      createdWallMs: nowOf(clock),
    });
    await store.write([ticket]);
  }
}
