/** Two nodes' business processes on one real store, for tests of SMS. */
import { randomUUID } from 'node:crypto';
import {
  countMessages,
  getMessageText,
  listMessages,
  readSmsSettings,
  saveSmsSettings,
} from '#appliance/business/channels/sms/index.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import type { SmsPurpose, SmsState } from '#cluster/schema/sms-states.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { SmsGatewaySettings, SmsSettings } from '#cluster/schema/sms.js';
import type { TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import { BusinessNode, resetStore } from './business-node.js';

export const HOUR_MS = 3_600_000;
/** 200 characters. The first part would end in the middle of the rare character. */
export const LONG_TEXT = `${'请'.repeat(66)}𠮷${'按时复诊，带上医保卡。'.repeat(12)}`;

export class SmsScene {
  readonly a: BusinessNode;
  readonly b: BusinessNode;

  private constructor(t: TestContext, store: StorePort) {
    this.a = new BusinessNode(t, store, createAdapter);
    this.b = new BusinessNode(t, store, createAdapter);
  }

  static async open(
    t: TestContext,
    store: StorePort,
    gateway: SmsGatewaySettings,
    more: Partial<SmsSettings> = {},
  ): Promise<SmsScene> {
    await resetStore(store);
    const scene = new SmsScene(t, store);
    await scene.configure({ isEnabled: true, gateway, perSecond: 500, ...more });
    return scene;
  }

  async configure(change: Partial<SmsSettings>): Promise<void> {
    const { settings, version } = await readSmsSettings(this.a.admin);
    await saveSmsSettings(this.a.admin, { settings: { ...settings, ...change }, version, by: 'test' });
    await this.tick();
  }

  async tick(): Promise<void> {
    await Promise.all([this.a.tick(), this.b.tick()]);
  }

  async queue(
    numbers: readonly string[],
    text = '请按时复诊',
    purpose: SmsPurpose = 'reminder',
  ): Promise<void> {
    const messages = numbers.map((number) => ({
      key: randomUUID(),
      number,
      values: [{ name: 'text', value: text }],
    }));
    await this.a.panel('queueSms', { purpose, validMs: HOUR_MS, messages });
  }

  /** Moves both nodes' time of day forward. */
  skip(ms: number): void {
    for (const { clock } of [this.a, this.b]) clock.shiftMs += ms;
  }

  /** Ticks until exactly this many messages are in each state. */
  async until(wanted: Partial<Record<SmsState, number>>): Promise<void> {
    const textOf = (counts: object): string => Object.entries(counts).toSorted().join(' ');
    const probe = async () => {
      await this.tick();
      const counts = await countMessages(this.b.admin, 0);
      return textOf(counts) === textOf(wanted) || notYet(counts);
    };
    await waitFor(`the messages are ${textOf(wanted)}`, probe, { deadlineMs: 30_000, intervalMs: 100 });
  }

  async readReplies(): Promise<readonly string[]> {
    const entries = await listMessages(this.b.admin, { state: 'received' });
    return Promise.all(
      entries.map(async ({ id, number }) => `${number} ${await getMessageText(this.b.admin, id)}`),
    );
  }
}
