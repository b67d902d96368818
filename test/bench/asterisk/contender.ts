/** What the comparison needs from each of the two systems. */

export const SEATS = 110;
/** The dialled numbers of two queues with the same agents. */
export const NUMBERS = { plain: '01065129000', recorded: '01065129114' } as const;
/** One SIPp process answers for all agents. */
export const AGENTS = { address: '10.77.0.100', port: 5060 } as const;

export interface Contender {
  readonly name: string;
  /** How long a caller hears the notice before the recording starts. */
  readonly noticeMs: number;
  /** How much longer recording takes to reach its steady state. */
  readonly recorderWarmUpMs: number;
  /** The rate at which the long calls start. */
  readonly rampCallsPerSecond: number;
  /** The SIP addresses. Callers use them in turn. */
  readonly addresses: readonly string[];
  /** The network namespaces of the machines whose CPU time counts. */
  readonly namespaces: readonly string[];
  /** Registers the agents' phones, if the system needs that. Called before each load, while their port is free. */
  readonly register?: () => Promise<void>;
  /** Returns the size of the stored recordings. If there are several copies, it is that of the smallest. */
  readonly readRecordedBytes: () => Promise<number>;
}
