/** An HL7 adapter on loopback, with a sink that keeps what it receives. */
import type {
  HisAdapter,
  InboundMessage,
  InboundSink,
  WriteExchange,
} from '#appliance/business/patients/connectors/his-adapter.js';
import { createHl7Adapter } from '#appliance/business/patients/connectors/hl7/hl7-adapter.js';
import { RealClock } from '#cluster/base/clock.js';
import { Attempts } from '#cluster/jobs/attempts.js';
import { openLog } from '#cluster/base/log.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import { connector } from '../loopback-connector.js';
import type { TestContext } from '../spec.js';

export type Hl7Config = InterfaceOfKind<'hl7'>;
export const TIME_ZONE = 'Asia/Shanghai';
export const WRITE_ID = '0123456789abcdef0123';

export class MemorySink implements InboundSink {
  readonly attempts = new Attempts();
  readonly accepted: InboundMessage[] = [];
  readonly refused: Parameters<InboundSink['refuse']>[0][] = [];

  accept(message: InboundMessage): Promise<void> {
    this.accepted.push(message);
    return Promise.resolve();
  }

  refuse(message: Parameters<InboundSink['refuse']>[0]): Promise<void> {
    this.refused.push(message);
    return Promise.resolve();
  }
}

export function inboundOn(port: number, isTls = false): NonNullable<Hl7Config['inbound']> {
  return { port, isTls, needsClientCertificate: isTls, sources: ['127.0.0.1'] };
}

export function outboundTo(port: number, isTls = false): NonNullable<Hl7Config['outbound']> {
  return { host: '127.0.0.1', port, isTls, sendingApplication: 'WARDLINE', receivingApplication: 'DEMO-HIS' };
}

/** The operations are typed as present; calling one that the config does not provide fails the test. */
export function openHl7Adapter(
  t: TestContext,
  config: Partial<Hl7Config>,
  clock = new RealClock(),
): Required<HisAdapter> {
  const adapter = createHl7Adapter(
    {
      kind: 'hl7',
      id: 'his',
      name: 'HIS',
      isEnabled: true,
      uses: ['patients'],
      deadlineMs: 3000,
      charset: 'gb18030',
      secrets: {},
      ...config,
    },
    {
      timeZone: TIME_ZONE,
      connector,
      clock,
      log: openLog({ name: 'test', level: 'silent' }),
    },
  );
  t.defer(() => adapter.close?.());
  return adapter as Required<HisAdapter>;
}

export function createExchange(signal: AbortSignal): WriteExchange {
  return { signal, writeId: WRITE_ID, trace: () => () => undefined };
}
