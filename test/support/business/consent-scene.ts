/** Two business processes with their public listeners, an in-memory panel at node A, and real signing peers. */
import { readConsentSettings, saveConsentSettings } from '#appliance/business/patients/consents/index.js';
import type { FakeClock } from '#cluster/base/clock.js';
import { CONSENTS_CONTRACT } from '#cluster/contracts/consents.js';
import type { RpcParams } from '#cluster/base/local-rpc.js';
import type { StorePort } from '#cluster/store/store-port.js';
import type { ConsentSettings } from '#cluster/schema/consents.js';
import { totpCode, totpStepOf } from '../panel/totp-code.js';
import type { OpenedPanel } from '../panel/open-panel.js';
import type { TestContext } from '../spec.js';
import { notYet, waitFor } from '../wait.js';
import { openChatScene, type ChatScene } from './chat-scene.js';
import { INTERFACE, NUMBER } from './his-scene.js';

export interface ConsentScene extends ChatScene {
  readonly readTexts: () => Promise<readonly string[]>;
  readonly setUp: (settings: ConsentSettings) => Promise<void>;
  /** Makes a panel ask node A. */
  readonly connect: (panel: OpenedPanel) => void;
  /** Runs both nodes' background work until `probe` returns true. */
  readonly until: (what: string, probe: () => Promise<boolean> | boolean) => Promise<void>;
  /** Moves both nodes' time of day forward. */
  readonly skip: (ms: number) => void;
}

/** Returns a code that the accounts of `panel.logIn` have not used yet. */
export async function nextTotp({ clock }: { readonly clock: FakeClock }): Promise<string> {
  await clock.advance(30_000);
  return totpCode('GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ', totpStepOf(clock.wallMs()));
}

export async function openConsentScene(t: TestContext, store: StorePort): Promise<ConsentScene> {
  const scene = await openChatScene(t, store);
  const { panel: ask, admin, business } = scene.a.node;
  const nodes = [scene.a.node, scene.b.node];
  await ask('putInterface', { config: { ...INTERFACE, uses: [...INTERFACE.uses, 'consents'] }, by: 'test' });
  await ask('patientCards', { number: NUMBER, refresh: true });
  return {
    ...scene,
    readTexts: async () => scene.centre.smsReceived().map(({ text }) => text),
    setUp: async (settings) => {
      const { version } = await readConsentSettings(admin);
      await saveConsentSettings(admin, { settings, version, by: 'test' });
    },
    connect: ({ answers }) => {
      for (const name of [...Object.keys(CONSENTS_CONTRACT), 'patientCards', 'patientCard', 'reloadSettings'])
        answers.set(name, (params: RpcParams) => business.panelMethods[name]!(params));
    },
    until: async (what, probe) => {
      const tick = () => Promise.all(nodes.map((node) => node.tick()));
      const check = async () => (await tick().then(probe)) || notYet('not yet');
      await waitFor(what, check, { deadlineMs: 60_000, intervalMs: 400 });
    },
    skip: (ms) => {
      for (const { clock } of nodes) clock.shiftMs += ms;
    },
  };
}
