/** A panel and two business processes with an approved follow-up plan. Each node receives HL7 on a port of its own. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { Timestamps } from '#appliance/business/base/hl7/timestamp.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import { needsClinician } from '#appliance/business/channels/programmes/model/plan.js';
import type { EnrolmentSummary, Plan, PlanView } from '#appliance/business/channels/programmes/schemas.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { OutboundCall } from '#cluster/contracts/dialer.js';
import type { PROGRAMME_PAGE_CONTRACT, ProgrammeCallContract } from '#cluster/contracts/programmes.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import { findFreePortRange } from '../free-port.js';
import { inboundOn, openHl7Adapter, TIME_ZONE } from '../his/hl7-peer.js';
import { line, pid } from '../his/hl7-text.js';
import { approvePending } from '../panel/approve-pending.js';
import type { OpenedPanel } from '../panel/open-panel.js';
import type { TestContext } from '../spec.js';
import { planAnsweredCall } from '../tickets/plan-calls.js';
import { openTicketPanel } from '../tickets/ticket-site.js';
import { notYet, waitFor } from '../wait.js';
import { clientOf, type BusinessNode } from './business-node.js';
import { CampaignScene } from './campaign-scene.js';
import { INTERFACE } from './his-scene.js';

export interface Person {
  readonly id: string;
  readonly name: string;
  /** `YYYYMMDD`. */
  readonly birth: string;
  readonly number: string;
}

type User = (
  url: string,
  payload?: object,
  method?: 'POST' | 'PATCH',
) => Promise<{ readonly status: number; readonly body: string }>;

export const PLAN: Plan = {
  ...EXAMPLE_PLANS.get('example-heart-failure')!,
  department: 'reception',
  days: [0, 7],
};

export const SATISFACTION: Plan = {
  ...EXAMPLE_PLANS.get('example-inpatient')!,
  department: 'reception',
  lowScoreDepartment: 'reception',
  days: [0],
};
export const HYPERTENSION: Plan = { ...EXAMPLE_PLANS.get('example-hypertension')!, department: 'reception' };

export class ProgrammeScene {
  readonly nodes: CampaignScene;
  readonly #panel: OpenedPanel;
  readonly #feeds: Socket[] = [];
  #sequence = 0;

  private constructor(nodes: CampaignScene, panel: OpenedPanel) {
    this.nodes = nodes;
    this.#panel = panel;
  }

  /**
   * It is 10:00 at the nodes, and the panel asks node B.
   * @param given A panel on the same store. It must not have served an earlier scene: each scene empties the store and
   *   starts at the same time, so that panel could refuse the new settings as a replay.
   */
  static async open(t: TestContext, store: StorePort, given?: OpenedPanel): Promise<ProgrammeScene> {
    const nodes = await CampaignScene.open(t, store);
    const panel = given ?? (await openTicketPanel(t, store));
    const scene = new ProgrammeScene(nodes, panel);
    const { a, b, his } = nodes.site;
    await store.execute(
      [['DELETE FROM tickets'], ["DELETE FROM calls WHERE call_id GLOB 'nurse-*'"]],
      10_000,
    );
    nodes.skip(panel.clock.wallMs() - nodes.nowWallMs);
    nodes.skipTo(10);
    const inbound = { isTls: false, sources: ['127.0.0.1'] };
    await a.panel('putInterface', {
      config: { ...INTERFACE, inbound, uses: ['questionnaires'] },
      by: 'test',
    });
    await scene.tick();
    await waitFor('both nodes listen', () => his.sinks.size === 2);
    for (const sink of his.sinks) {
      const port = await findFreePortRange(1);
      await openHl7Adapter(t, { inbound: inboundOn(port) }, a.clock).listen(sink);
      const socket = connect(port, '127.0.0.1');
      t.defer(() => void socket.destroy());
      scene.#feeds.push(socket);
    }
    for (const [name, method] of Object.entries(b.business.panelMethods))
      if (/followUp|callLists|CallTask|^patient|^enrol/i.test(name)) panel.answers.set(name, method);
    const settings = { publicUrl: 'https://chat.example', fromHour: 9, toHour: 20, version: 0 };
    const manager = await scene.user('dutyManager');
    await manager('programme-settings', settings);
    await approvePending(panel);
    await manager('programme-settings', settings);
    return scene;
  }

  /** Logs in a new user. A request with a payload is a POST by default. An empty department stands for none. */
  async user(role: string, department = 'reception', ...others: string[]): Promise<User> {
    const { server, headers, logIn } = this.#panel;
    const own = headers(await logIn([role], department === '' ? [] : [department, ...others]));
    return async (path, payload, method = 'POST') => {
      const request = payload === undefined ? {} : { method, payload };
      const { statusCode, body } = await server.inject({ url: `/api/${path}`, headers: own, ...request });
      return { status: statusCode, body };
    };
  }

  /** Gives every clinic to Reception, unless the clinics are mapped already. */
  async mapClinics(): Promise<void> {
    const manager = await this.user('dutyManager');
    await manager('clinic-map', { version: 0, allClinics: ['reception'], clinics: [] });
  }

  /** Saves and approves a version of a plan. */
  async approve(changes: Partial<Plan> = {}, id = 'heart'): Promise<void> {
    const clinician = await this.user('clinician');
    const plans = JSON.parse((await clinician('programmes')).body) as PlanView[];
    const revision = plans.find((one) => one.id === id)?.revision ?? 0;
    const manager = await this.user('dutyManager');
    await this.mapClinics();
    await manager(`programmes/${id}`, { ...PLAN, ...changes, revision });
    const { status, body } = await clinician(`programmes/${id}/approve`, { revision: revision + 1 });
    if (status !== 200) throw new Error(`the plan was not approved: ${body}`);
  }

  /** Has a supervisor start a satisfaction programme, or a clinician approve one with its own wording. */
  async start(changes: Partial<Plan> = {}, id = 'stay'): Promise<void> {
    const supervisor = await this.user('supervisor');
    const plan = { ...SATISFACTION, ...changes };
    await this.mapClinics();
    await supervisor(`programmes/${id}`, { ...plan, revision: 0 });
    const { status, body } = needsClinician(plan)
      ? await (
          await this.user('clinician')
        )(`programmes/${id}/approve`, { revision: 1 })
      : await supervisor(`programmes/${id}/start`, { revision: 1 });
    if (status !== 200) throw new Error(`the programme has not started: ${body}`);
  }

  /** Plans the CDR of an answered call to a patient, by a user who has no agent ID. */
  planAnsweredCall({ number }: Pick<Person, 'number'>): Statement {
    return planAnsweredCall(number, '', this.#panel.clock.wallMs());
  }

  /** Sets the panel's clock to some days after that of the nodes. */
  movePanel(days: number): void {
    const { clock } = this.#panel;
    clock.jumpWall(this.nodes.nowWallMs + days * DAY_MS - clock.wallMs());
  }

  /** Returns a time as HL7 writes it. */
  timeOf(wallMs: number): string {
    return new Timestamps(TIME_ZONE).format(wallMs).slice(0, 14);
  }

  /** Lets the pause of the job pass, and runs the jobs of both nodes at once. */
  async tick(count = 1): Promise<void> {
    for (let done = 0; done < count; done += 1) {
      this.nodes.skip(1000);
      await this.nodes.tick();
    }
  }

  until<T>(description: string, probe: () => Promise<T | undefined> | T | undefined): Promise<T> {
    const ticking = async () => {
      await this.tick();
      return (await probe()) ?? notYet(this.nodes.centre.smsReceived());
    };
    return waitFor(description, ticking, { intervalMs: 100 }) as Promise<T>;
  }

  /** Sends an ADT message about an inpatient stay that happens now. */
  async sendAdt(
    event: string,
    { id, name, birth, number }: Person,
    { visit = 'V1', diagnosis = 'I50.9', patient = {}, stay = {}, isIndexed = true } = {},
  ): Promise<void> {
    this.#sequence += 1;
    this.nodes.skip(2000);
    const now = this.timeOf(this.nodes.nowWallMs);
    const segments = [
      `MSH|^~\\&|HIS|DEMO|||${now}||ADT^${event}|M${String(this.#sequence)}|P|2.5||||||UNICODE UTF-8`,
      pid(id, name, { 7: birth, 13: number, ...patient }),
      line('PV1', { 2: 'I', 3: 'CARD', 19: visit, ...stay }),
      line('DG1', { 1: '1', 3: diagnosis }),
    ];
    const socket = this.#feeds[this.#sequence % this.#feeds.length]!;
    socket.write(`\v${segments.join('\r')}\r\x1c\r`);
    const answer = String(await once(socket, 'data'));
    if (!answer.includes('MSA|AA')) throw new Error(`the message was refused: ${answer}`);
    if (isIndexed) await this.nodes.site.indexMessages();
  }

  /** Returns the tokens of the links that were sent to a patient, whom the SMS names by the last character. */
  tokensOf({ name, number }: Person): readonly string[] {
    return this.nodes.centre
      .smsReceived()
      .filter(({ to, text }) => to.endsWith(number) && text.includes(`*${name.slice(-1)}`))
      .flatMap(({ text }) => /\/f\/([\w-]+)/.exec(text)?.[1] ?? []);
  }

  untilToken(person: Person): Promise<string> {
    return this.until('the patient has a link', () => this.tokensOf(person)[0]);
  }

  /** Returns a function that submits the link's current page with these fields, as a browser does, and returns the next. */
  browse(token: string): (fields: Record<string, string>, node?: BusinessNode) => Promise<string> {
    let hidden = {};
    return async (fields, node = this.nodes.site.b) => {
      const body = new URLSearchParams({ ...hidden, ...fields }).toString();
      const client = clientOf<typeof PROGRAMME_PAGE_CONTRACT>(node.business.publicMethods);
      const { status, html } = await client('followUpPage', { token, body, language: 'en' });
      const inputs = [...html.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g)];
      if (status !== 503) hidden = Object.fromEntries(inputs.map(([, name = '', value]) => [name, value]));
      return html;
    };
  }

  untilCall(): Promise<OutboundCall> {
    return this.until('the patient is called', async () => (await this.nodes.claimCalls())[0]);
  }

  /**
   * Answers the next automated call of a clinical plan. The function that it returns enters digits, and returns the next turn as
   * JSON. Without digits, it says that the patient is speaking and has time.
   */
  async answerCall(): Promise<(digits?: string, node?: BusinessNode) => Promise<string>> {
    const { id } = await this.untilCall();
    const line = { hospital: { name: '示范医院', number: '' }, canListen: false, isLineNeeded: false };
    let dialogue = '';
    return async (digits, node = this.nodes.site.b) => {
      const client = clientOf<ProgrammeCallContract>(node.business.callMethods);
      const turns = [];
      for (const text of digits === undefined ? ['', '1', '1'] : [digits]) {
        const input = { kind: text === '' ? 'resume' : 'keys', text } as const;
        const reply = await client('continueFollowUpCall', {
          outboundId: id,
          callId: `call-${id}`,
          dialogue,
          input,
          ...line,
        });
        ({ dialogue } = reply);
        turns.push(reply.turn);
      }
      return JSON.stringify(turns);
    };
  }

  async listEnrolments(): Promise<readonly EnrolmentSummary[]> {
    await this.tick(2);
    const { body } = await (await this.user('supervisor'))('enrolments/search', {});
    return JSON.parse(body) as EnrolmentSummary[];
  }

  /** Returns each enrolment as the patient's name and the status, sorted. */
  async readStatuses(): Promise<readonly string[]> {
    return (await this.listEnrolments())
      .map(({ patientName, status }) => `${patientName} ${status}`)
      .toSorted();
  }
}
