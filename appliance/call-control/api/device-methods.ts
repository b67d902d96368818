/** RPC methods for phones and trunks (cluster/contracts/call-control-devices.ts). */
import { zoneOffsetMs } from '#cluster/base/calendar.js';
import type { Clock } from '#cluster/base/clock.js';
import type {
  ControlDevices,
  DEVICE_METHODS,
  DeviceAnswer,
  PhoneSecrets,
} from '#cluster/contracts/call-control-devices.js';
import type { Client, Handlers, ParamsOf } from '#cluster/base/contract.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import type { SipEngineContract } from '#cluster/contracts/sip-engine.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import {
  getDevice,
  keepSecrets,
  withSecrets,
  type SeatDraft,
} from '#firmware-config/changes/change-devices.js';
import { planLines } from '#firmware-config/derive/carrier-lines.js';
import { planCompleteNumbers } from '#firmware-config/derive/complete-numbers.js';
import { admittedNetworksOf, deviceRevisionOf, omit, optionsOf } from '#firmware-config/derive/devices.js';
import { planPhoneServers } from '#firmware-config/derive/phone-servers.js';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { configErrors } from '#cluster/schema/errors.js';
import type { DeviceChange, Devices } from '#cluster/schema/devices.js';
import type { TelephonySeat } from '#cluster/schema/telephony.js';
import { planProbe } from '#firmware-config/derive/trunk-requests.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { checkDigitRules } from '#firmware-config/validate/check-numbers.js';
import type { PhoneMonitor } from '../agents/phone-monitor.js';
import type { RefusedCalls } from '../agents/refused-calls.js';
import type { EnginePeers } from '../config/engine-peers.js';
import type { RuntimeConfig } from '../config/open-config.js';
import { findBlockedAudio } from '../diagnostics/blocked-audio.js';
import type { LineTest } from '../diagnostics/line-test.js';
import type { RejectedMediaMonitor } from '../diagnostics/rejected-media.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import type { ProbeAnswer, SignallingPort } from '../ports/signalling-port.js';
import type { AdminControl } from './admin-control.js';
import { readPhoneStatus } from './phone-status.js';
import { resyncPhone } from './resync-phone.js';

export interface DeviceParts {
  readonly control: AdminControl;
  readonly runtimeConfig: Omit<RuntimeConfig, 'start' | 'stop'>;
  readonly enginePeers: Pick<EnginePeers, 'isApplied' | 'problem' | 'settled'>;
  readonly signalling: Pick<SignallingPort, 'checkSync' | 'probe'>;
  readonly prompts: Pick<PromptResolver, 'has'>;
  readonly rejectedMedia: Pick<RejectedMediaMonitor, 'list' | 'onFlows'>;
  readonly lineTest: LineTest;
  readonly phoneMonitor: Pick<PhoneMonitor, 'cutOffSeatIds' | 'hasAddress' | 'findRespondedWallMs'>;
  readonly refusedCalls: Pick<RefusedCalls, 'findRefusal' | 'findRungWallMs'>;
  readonly askEngine: Client<SipEngineContract>;
  readonly site: Site;
  readonly nodeId: string;
  readonly clock: Clock;
}

type Methods = typeof DEVICE_METHODS;

/** Reports a version that is active in the store but not in use on this node. */
export function deviceAlarms({ runtimeConfig, enginePeers }: DeviceParts): readonly ServiceAlarm[] {
  const detail = runtimeConfig.devices.accepted.problem ?? enginePeers.problem;
  return detail === undefined ? [] : [{ code: 'devicesNotApplied', detail }];
}

function describeDevices(version: number, devices: Devices): ControlDevices {
  const listed = (one: { readonly password?: string }) => ({
    revision: deviceRevisionOf(one),
    hasPassword: one.password !== undefined,
  });
  const options = optionsOf(devices);
  return {
    version,
    phones: devices.seats.map((seat) => ({
      ...omit(seat, 'ha1', 'password', 'provisioningKey'),
      ...listed(seat),
    })),
    trunks: devices.trunks.map((trunk) => ({ ...omit(trunk, 'password', 'passwordFile'), ...listed(trunk) })),
    options: { ...options, revision: deviceRevisionOf(options) },
  };
}

function secretsOf(site: Site, { phoneCaUrl }: Devices, seat: TelephonySeat): PhoneSecrets {
  return {
    ...omit(seat, 'ha1'),
    ...planPhoneServers(site, seat),
    ...(phoneCaUrl === undefined ? {} : { caUrl: phoneCaUrl }),
  };
}

function changedSeats({ seats }: Devices, change: DeviceChange): readonly TelephonySeat[] {
  if (change.kind === 'addPhones') return seats.slice(seats.length - change.phones.length);
  const isEdit = change.kind === 'changePhone' || change.kind === 'resetPhone';
  return isEdit ? seats.filter(({ id }) => id === change.id) : [];
}

/** Gives imported entries the secrets that they lack, from the current entry with the same ID. */
async function importConfig(
  { runtimeConfig, prompts }: DeviceParts,
  file: ParamsOf<Methods['importConfig']>,
) {
  const { realm, seats, trunks, agents } = runtimeConfig.telephony;
  const find = <T extends { readonly id: string }>(all: readonly T[], entry: object): T | undefined =>
    all.find(({ id }) => 'id' in entry && id === entry.id);
  const phones = (file.phones as readonly SeatDraft[]).map((phone) => {
    const current = phone.ha1 === undefined && phone.password === undefined ? find(seats, phone) : undefined;
    return withSecrets(current === undefined ? phone : keepSecrets(phone, current), realm);
  });
  const configs = {
    routing: file.routing,
    settings: file.settings,
    staff: {
      agents: file.agents.map((agent) => ({ pinHash: find(agents, agent)?.pinHash ?? '', ...agent })),
      seats: [],
    },
    devices: {
      ...file.options,
      seats: phones,
      trunks: file.trunks.map((trunk) => {
        const password = 'user' in trunk ? find(trunks, trunk)?.password : undefined;
        return password === undefined ? trunk : { password, ...trunk };
      }),
    },
  };
  const flows =
    file.flows === undefined
      ? undefined
      : { config: { version: 1, flows: file.flows }, hasPrompt: (prompt: string) => prompts.has(prompt) };
  return { version: await runtimeConfig.replaceAll(configs, file.by, flows, file.approved) };
}

function configMethods(parts: DeviceParts) {
  const { runtimeConfig, enginePeers, site } = parts;
  const { devices, telephony } = runtimeConfig;
  return {
    devices: async ({ version }) => {
      if (version !== undefined) return describeDevices(version, await devices.readStored(version));
      // The seats of the live view have the current duties.
      return describeDevices(devices.accepted.version, {
        ...devices.accepted.config,
        seats: telephony.seats,
      });
    },
    deviceVersions: () => devices.versions(),
    changeDevices: async ({ change, by, approved, isDryRun = false }) => {
      if (isDryRun) {
        await devices.tryChange(change);
        return { version: devices.accepted.version, phones: [] };
      }
      const { version, devices: now } = await devices.change(change, by, approved);
      return { version, phones: changedSeats(now, change).map((seat) => secretsOf(site, now, seat)) };
    },
    awaitDevices: async ({ version }) => {
      if (devices.accepted.version < version) await devices.accepted.waitForVersion(version);
      await enginePeers.settled;
      return devices.accepted.version >= version && enginePeers.isApplied;
    },
    phoneSecrets: ({ id, mac }) => {
      const seat = telephony.seats.find((one) => one.id === id || (mac !== undefined && one.mac === mac));
      if (seat === undefined) throw configErrors.DEVICE_NOT_FOUND({ what: 'phone', id: id ?? mac ?? '' });
      return {
        ...secretsOf(site, devices.accepted.config, seat),
        featureCodes: telephony.featureCodes,
        completeNumbers: planCompleteNumbers({
          devices: devices.accepted.config,
          routing: runtimeConfig.routing.accepted.config,
        }),
        language: telephony.prompts.languageOrder[0] ?? 'zh',
        utcOffsetMinutes: zoneOffsetMs(parts.clock.wallMs(), site.timeZone) / MINUTE_MS,
      };
    },
    exportConfig: () => ({
      realm: telephony.realm,
      routing: runtimeConfig.routing.accepted.config,
      settings: runtimeConfig.settings.accepted.config,
      agents: telephony.agents,
      phones: telephony.seats,
      trunks: telephony.trunks.map((trunk) => omit(trunk, 'passwordFile')),
      options: optionsOf(devices.accepted.config),
      flows: runtimeConfig.flows.accepted.config.flows,
    }),
    importConfig: (file) => importConfig(parts, file),
  } satisfies Partial<Handlers<Methods>>;
}

export function deviceMethods(parts: DeviceParts): Handlers<Methods> {
  const { control, runtimeConfig, enginePeers, signalling, site, clock } = parts;
  const { devices, telephony } = runtimeConfig;
  /** Returns the newest contact of each device. */
  const contactsOf = (seatId: string): readonly string[] =>
    control.seats.ownDevicesOf(seatId).flatMap((flows) => flows.slice(0, 1));
  const askAll = (targets: readonly string[], ask: (uri: string) => Promise<ProbeAnswer>) =>
    Promise.all(
      targets.map(async (target): Promise<DeviceAnswer> => {
        const startedMs = clock.monotonicMs();
        const { status, userAgent } = await ask(target);
        return {
          target,
          status,
          ms: Math.round(clock.monotonicMs() - startedMs),
          ...(userAgent !== undefined && { userAgent }),
        };
      }),
    );
  return {
    ...configMethods(parts),
    deviceStatus: async () => ({
      version: enginePeers.isApplied ? devices.accepted.version : null,
      contacts: Object.fromEntries(telephony.seats.map(({ id }) => [id, contactsOf(id)])),
      channels: control.lines.inUse,
      ...(await readPhoneStatus(parts)),
    }),
    mediaNetworks: () => {
      if (devices.accepted.version === 0) return null;
      const oldestWallMs = Math.min(...control.calls.states.map(({ openedWallMs }) => openedWallMs));
      return admittedNetworksOf(site, devices.accepted.config, oldestWallMs, clock.wallMs());
    },
    carrierLines: () => planLines(site, parts.nodeId, telephony) ?? null,
    blockedAudio: () =>
      findBlockedAudio(site, telephony, (id) => control.seats.ownBindingsOf(id), parts.rejectedMedia.list()),
    testDevice: ({ kind, id }) => {
      if (kind === 'phone')
        return askAll(contactsOf(getDevice(kind, telephony.seats, id).id), (uri) => signalling.probe(uri));
      const probe = planProbe(getDevice(kind, telephony.trunks, id), control.registrar.findServiceRoute(id));
      return askAll([probe.proxy ?? probe.uri], () => signalling.probe(probe.uri, probe));
    },
    checkPhone: ({ id, step, hasCall }) =>
      control.phoneCheck.follow(getDevice('phone', telephony.seats, id), step, hasCall),
    testLine: (request) => parts.lineTest.run(request),
    testPhones: async ({ ids }) => {
      const test = async (id: string) =>
        [id, await askAll(contactsOf(id), (uri) => signalling.probe(uri))] as const;
      return Object.fromEntries(await Promise.all(ids.map(test)));
    },
    tryNumber: ({ number, trunk }) => {
      const problems = [...checkDigitRules(trunk)];
      if (problems.length > 0) throw invalidConfig('devices', problems);
      return control.dialPlan.tryNumber(number, trunk);
    },
    reachNumbers: ({ numbers }) =>
      Object.fromEntries(numbers.map((number) => [number, control.dialPlan.reachOf(number)])),
    resyncPhone: ({ id }) => {
      const seat = getDevice('phone', telephony.seats, id);
      return askAll(contactsOf(id), (uri) => resyncPhone(signalling, devices, seat, uri));
    },
  };
}
