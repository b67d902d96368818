/**
 * Takes two softphones of one make, with TLS and SRTP, through every call operation on a lab site, and checks the audio in
 * both directions after each. The patient's call arrives at node A. Each softphone registers at one node only.
 */
import type { PhoneCommand } from '#cluster/contracts/phone-control.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { examplePin } from '#ops/tooling/lab/example-telephony.js';
import { assert, spec, type TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import { CallLab, CARRIER_HZ, isOver, rings, type Phone } from './call-lab.js';
import { untilHeardTogether } from './hearing.js';
import { LabBaresip } from './lab-baresip.js';
import { LabLinphone, type LinphoneOptions } from './lab-linphone.js';
import { untilPhoneHears, type RealPhone } from './real-phone.js';
import {
  clock,
  isEverythingInSync,
  makeTestBox,
  RELAXED_TIMERS,
  SERVICE_ADDRESSES,
  SITE_NODES,
  type SiteNodeId,
} from './test-box.js';

type OpenPhone = (t: TestContext, box: Box, options: LinphoneOptions) => RealPhone;
/** The nodes of the agent's phone and of the colleague's. */
type Placement = readonly [agent: SiteNodeId, colleague: SiteNodeId];

const APPOINTMENTS = '01065129114';
const PLACEMENTS = SITE_NODES.flatMap((agent) =>
  SITE_NODES.map((colleague): Placement => [agent, colleague]),
);

let callers = 0;

/** One patient's call, and the phones that pass it on. */
class Scene {
  readonly agent: RealPhone;
  readonly colleague: RealPhone;
  readonly #box: Box;
  readonly #lab: CallLab;
  /** A scripted phone, for what a softphone cannot do itself. */
  readonly #helper: Phone;
  #patient = '';

  constructor(box: Box, lab: CallLab, helper: Phone, [agent, colleague]: readonly [RealPhone, RealPhone]) {
    this.#box = box;
    this.#lab = lab;
    this.#helper = helper;
    this.agent = agent;
    this.colleague = colleague;
  }

  async dialCode(code: string): Promise<void> {
    await this.agent.dial(code);
    await this.agent.hangUp();
  }

  async answer(): Promise<void> {
    await this.dialCode(`*11*1007*${examplePin('1007')}#`);
    callers += 1;
    this.#patient = await this.#lab.trunk.call('carrier', APPOINTMENTS, String(13_800_170_000 + callers));
    await this.agent.answer();
    await this.talks(this.agent);
  }

  async talks(phone: RealPhone): Promise<void> {
    await Promise.all([this.#patientHears(phone.hz), untilPhoneHears(phone, [CARRIER_HZ])]);
  }

  async holdAndResume(phone: RealPhone): Promise<void> {
    await phone.hold();
    await this.#patientHears('music');
    await phone.resume();
    if (!(phone instanceof LabBaresip)) return this.talks(phone);
    // baresip 1.0.0 stops recording a call that it has held, so the patient listens for an echo instead.
    await this.#patientHears(phone.hz);
    await phone.echoDuring(() => this.#patientHears(CARRIER_HZ));
  }

  async confer(): Promise<void> {
    const { agent, colleague } = this;
    const { node, callId: call } = await this.#findCall(agent);
    const guest = { call, seat: `seat-${agent.extension}`, number: colleague.extension };
    await this.#box.requestCallControl(node, 'addGuest', guest);
    await colleague.answer();
    await Promise.all([
      untilHeardTogether(this.#lab.trunk, this.#patient, [agent.hz, colleague.hz]),
      untilPhoneHears(agent, [CARRIER_HZ, colleague.hz]),
      untilPhoneHears(colleague, [CARRIER_HZ, agent.hz]),
    ]);
    await colleague.hangUp();
    await this.talks(agent);
  }

  /** Consults from the workspace, and then returns to the patient or completes the transfer. */
  async consult(
    from: RealPhone,
    to: RealPhone,
    action: 'cancelTransfer' | 'completeTransfer',
  ): Promise<void> {
    const { callId } = await this.#findCall(from);
    await this.#command(from, { action: 'consult', callId, to: { number: to.extension } });
    await this.#answerConsultation(from, to);
    await this.#command(from, { action, callId: (await this.#findCall(to)).callId });
    const [stays, leaves] = action === 'cancelTransfer' ? [from, to] : [to, from];
    await Promise.all([this.talks(stays), leaves.untilIdle()]);
  }

  /** baresip 1.0.0 has no attended transfer of its own. */
  async transferAttended(from: RealPhone, to: RealPhone): Promise<void> {
    if (!(from instanceof LabLinphone)) return this.consult(from, to, 'completeTransfer');
    await from.hold();
    await Promise.all([from.dial(to.extension), this.#answerConsultation(from, to)]);
    from.transferAttended();
    await Promise.all([this.talks(to), from.untilIdle()]);
  }

  /** Transfers blind to the scripted phone, which consults `to` and completes by REFER with Replaces. */
  async transferThroughHelper(from: RealPhone, to: RealPhone): Promise<void> {
    const { phones } = this.#lab;
    const { extension, hz } = this.#helper;
    await from.transfer(extension);
    const call = await this.#helperRings();
    await phones.command({ do: 'answer', call });
    await Promise.all([this.#patientHears(hz), from.untilIdle()]);
    await phones.command({ do: 'hold', call, isHolding: true });
    const replaced = await phones.call(extension, to.extension);
    await to.answer();
    await Promise.all([untilPhoneHears(to, [hz]), this.#lab.hears(phones, extension, replaced, to.hz)]);
    assert.is(await phones.command({ do: 'refer', call, to: to.extension, replaced }), 202);
    await this.talks(to);
  }

  async transferBlind(from: RealPhone, to: RealPhone): Promise<void> {
    await from.transfer(to.extension);
    await to.answer();
    await Promise.all([this.talks(to), from.untilIdle()]);
  }

  async pickUp(from: RealPhone, by: RealPhone): Promise<void> {
    await from.transfer(this.#helper.extension);
    await this.#helperRings();
    await by.dial(`*8*${this.#helper.extension}`);
    await Promise.all([this.talks(by), from.untilIdle()]);
  }

  async untilRegisteredSince({ extension }: RealPhone, sinceWallMs: number): Promise<void> {
    const [survivor = 'a'] = SITE_NODES.filter((node) => this.#box.isOn(node));
    await waitFor(
      `${extension} registers again`,
      async () => {
        const { phones } = await this.#box.requestCallControl(survivor, 'deviceStatus');
        const { registrations = [] } = phones?.[`seat-${extension}`] ?? {};
        const isNew = registrations.some(
          (one) => one.state === 'usable' && one.registeredWallMs > sinceWallMs,
        );
        return isNew || notYet(registrations);
      },
      { deadlineMs: 30_000, intervalMs: 200 },
    );
  }

  /** The patient hangs up, and the BYE must reach the phone. */
  async hangUp(phone: RealPhone): Promise<void> {
    await this.#lab.trunk.command({ do: 'hangUp', call: this.#patient });
    await phone.untilIdle();
    await this.#lab.until(this.#lab.trunk, 'carrier', this.#patient, isOver, 'the call has ended');
  }

  async #answerConsultation(from: RealPhone, to: RealPhone): Promise<void> {
    await to.answer();
    await Promise.all([
      untilPhoneHears(from, [to.hz]),
      untilPhoneHears(to, [from.hz]),
      this.#patientHears('music'),
    ]);
  }

  async #helperRings(): Promise<string> {
    const { extension } = this.#helper;
    return (await this.#lab.until(this.#lab.phones, extension, undefined, rings, `${extension} rings`)).id;
  }

  #patientHears(sound: number | 'music'): Promise<void> {
    return this.#lab.hears(this.#lab.trunk, 'carrier', this.#patient, sound);
  }

  async #command({ extension }: RealPhone, command: PhoneCommand): Promise<void> {
    const answer = await this.#box.requestCallControl('a', 'controlPhone', {
      seat: `seat-${extension}`,
      command,
    });
    assert.equal(answer, { outcome: 'done' }, command.action);
  }

  #findCall({ extension }: RealPhone): Promise<{ readonly node: SiteNodeId; readonly callId: string }> {
    return waitFor(`${extension} has a call`, async () => {
      for (const node of SITE_NODES) {
        const found = (await this.#box.requestCallControl(node, 'calls')).find(
          ({ name, caller, other }) =>
            name === 'talking' && [caller.seatId, other?.seatId].includes(`seat-${extension}`),
        );
        if (found !== undefined) return { node, callId: found.callId };
      }
      return notYet('no connected call');
    });
  }
}

type Play = (scene: Scene, box: Box) => Promise<void>;

function specify(
  title: string,
  openPhone: OpenPhone,
  cases: readonly (readonly [string, Placement, Play])[],
): void {
  const { box } = makeTestBox({ isAllDay: true, isEncrypted: true, site: RELAXED_TIMERS });
  spec(title, { deadlineMs: 150_000 }, (it, before) => {
    let lab: CallLab;

    before({ deadlineMs: 120_000 }, async (t) => {
      lab = await CallLab.start(t, box);
    });

    for (const [name, nodes, play] of cases)
      it(`${name}, with the agent at node ${nodes[0]} and the colleague at node ${nodes[1]}`, async (t) => {
        for (const node of SITE_NODES) if (!box.isOn(node)) await box.powerOn(node);
        await box.failBackAll();
        await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 40_000 });
        for (const farm of [lab.phones, lab.trunk]) t.defer(() => farm.command({ do: 'closeAll' }));
        t.defer(async () => {
          for (const { id, progress } of await lab.trunk.allCalls())
            if (progress !== 'over') await lab.trunk.command({ do: 'hangUp', call: id });
        });
        await lab.openCarrier();
        const phones = [
          openPhone(t, box, { extension: '8007', server: SERVICE_ADDRESSES[nodes[0]], hz: 2200 }),
          openPhone(t, box, { extension: '8008', server: SERVICE_ADDRESSES[nodes[1]], hz: 2600 }),
        ] as const;
        const helper = await lab.plugIn('8005', {}, nodes[1]);
        await Promise.all(phones.map((phone) => phone.untilRegistered()));
        const scene = new Scene(box, lab, helper, phones);
        await scene.answer();
        await play(scene, box);
        await scene.dialCode('*12');
      });
  });
}

export function specifyOperations(make: string, openPhone: OpenPhone): void {
  const play: Play = async (scene) => {
    const { agent, colleague } = scene;
    await scene.confer();
    await scene.consult(agent, colleague, 'cancelTransfer');
    await scene.transferAttended(agent, colleague);
    await scene.holdAndResume(colleague);
    await scene.transferThroughHelper(colleague, agent);
    await scene.holdAndResume(agent);
    await scene.pickUp(agent, colleague);
    await scene.transferBlind(colleague, agent);
    await scene.hangUp(agent);
  };
  const name = 'answers, holds, confers, transfers in both ways and picks up';
  specify(
    make,
    openPhone,
    PLACEMENTS.map((nodes) => [name, nodes, play]),
  );
}

/** The colleague has received the call by an attended transfer, so its leg has been in two rtpengine sessions. */
export function specifyFailures(make: string, openPhone: OpenPhone): void {
  const cases = SITE_NODES.flatMap((failing) =>
    SITE_NODES.map((node) => {
      const play: Play = async (scene, box) => {
        const { agent, colleague } = scene;
        await scene.transferAttended(agent, colleague);
        await box.kill(failing);
        const cutWallMs = clock.wallMs();
        await scene.talks(colleague);
        // Neither softphone recovers a re-INVITE that it has written to the failed node's connection.
        if (node === failing) await scene.untilRegisteredSince(colleague, cutWallMs);
        await scene.holdAndResume(colleague);
        await scene.hangUp(colleague);
      };
      const placement: Placement = [node === 'a' ? 'b' : 'a', node];
      return [`keeps its call when node ${failing} loses power`, placement, play] as const;
    }),
  );
  specify(make, openPhone, cases);
}
