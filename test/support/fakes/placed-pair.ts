/** Two linked nodes on virtual time, for a scene that must go the same way wherever its calls are. */
import type { CallState } from '#appliance/call-control/calls/model/call-types.js';
import type { LegEvent } from '#appliance/call-control/ports/signalling-port.js';
import { FakeClock } from '#cluster/base/clock.js';
import { spec } from '../spec.js';
import { FakeCallNode } from './fake-call-node.js';

const NODE_IDS = ['a', 'b'] as const;
type NodeId = (typeof NODE_IDS)[number];

export interface Placement {
  /** The node at which the patient's call arrives. */
  readonly patient: NodeId;
  /** The node at which the agent's phone registers and dials, and to which the workspace sends its commands. */
  readonly agent: NodeId;
  /** The node at which the colleagues' phones register and dial. */
  readonly target: NodeId;
}

const PLACEMENTS = NODE_IDS.flatMap((patient) =>
  NODE_IDS.flatMap((agent) => NODE_IDS.map((target): Placement => ({ patient, agent, target }))),
);

/** Defines the spec once for each placement. */
export function specInEachPlacement(
  title: string,
  define: (it: (name: string, run: () => Promise<void>) => void, placement: Placement) => void,
): void {
  for (const placement of PLACEMENTS) {
    const { patient, agent, target } = placement;
    spec(`${title} (patient on ${patient}, agent on ${agent}, target on ${target})`, (it) => {
      define(it, placement);
    });
  }
}

export class PlacedPair {
  readonly clock = new FakeClock();
  readonly #nodes = { a: new FakeCallNode('a', this.clock), b: new FakeCallNode('b', this.clock) };
  readonly atPatient: FakeCallNode;
  readonly atAgent: FakeCallNode;
  readonly atTarget: FakeCallNode;

  constructor({ patient, agent, target }: Placement) {
    this.atPatient = this.#nodes[patient];
    this.atAgent = this.#nodes[agent];
    this.atTarget = this.#nodes[target];
    this.#nodes.a.connect(this.#nodes.b);
  }

  /** Registers the phones, and logs an agent in at the first. */
  async start(extension: string, ...colleagues: readonly string[]): Promise<this> {
    await this.soon();
    this.atAgent.register(extension);
    for (const colleague of colleagues) this.atTarget.register(colleague);
    await this.soon();
    const agentId = extension.replace(/^8/, '1');
    const login = { kind: 'login', agentId, pin: '', isAuthenticated: true } as const;
    await Promise.all([this.atAgent.control.phones.command(`seat-${extension}`, login), this.soon()]);
    return this;
  }

  get calls(): readonly CallState[] {
    return Object.values(this.#nodes).flatMap(({ control }) => control.calls.states);
  }

  /** The SIP commands of both nodes. */
  get recorded(): readonly string[] {
    return Object.values(this.#nodes).flatMap(({ recorded }) => recorded);
  }

  readonly soon = (): Promise<void> => this.clock.advance(500);

  readonly answer = (legId: string): Promise<void> => {
    this.emit({ kind: 'answered', legId, sdp: 'answer' });
    return this.soon();
  };

  readonly reject = (legId: string, status: number): Promise<void> => {
    this.emit({ kind: 'failed', legId, status });
    return this.soon();
  };

  readonly end = (legId: string): Promise<void> => {
    this.hangUp(legId);
    return this.soon();
  };

  /** Sends a BYE or CANCEL. No time passes, so the next step can overtake a message between the nodes. */
  hangUp(legId: string): void {
    this.emit({ kind: 'ended', legId, by: 'party', cause: 'hung up' });
  }

  emit(event: LegEvent): void {
    for (const { control } of Object.values(this.#nodes)) control.sip.onLeg(event);
  }
}
