/** Gathers what this node knows about each phone, for the Phones page. */
import { DAY_MS } from '#cluster/base/durations.js';
import type {
  ControlDeviceStatus,
  PhoneRegistration,
  PhoneReport,
} from '#cluster/contracts/call-control-devices.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import { liveBindings, type Binding } from '../agents/model/bindings.js';
import type { DeviceParts } from './device-methods.js';

const REFUSAL_SHOWN_MS = 7 * DAY_MS;
/** A device that is still there tries again within minutes. */
const SOURCE_SHOWN_MS = DAY_MS;
const NAMED_PHONES_MAX = 10;

/** Reports the phones that ring only for the partner's calls. */
export function phoneAlarms({ control, phoneMonitor }: DeviceParts): readonly ServiceAlarm[] {
  const extensions = phoneMonitor.cutOffSeatIds.flatMap((id) => control.seats.findSeat(id)?.extension ?? []);
  const detail = extensions.slice(0, NAMED_PHONES_MAX).join(', ');
  return extensions.length === 0 ? [] : [{ code: 'phonesCutOff', detail }];
}

function stateOf(binding: Binding, isLive: boolean): PhoneRegistration['state'] {
  if (!isLive) return 'ended';
  if (binding.isDisconnected === true)
    return binding.connection === undefined || binding.isSilent === true ? 'silent' : 'disconnected';
  return binding.answersOptions === false ? 'unconfirmed' : 'usable';
}

function reportPhones({ control, runtimeConfig, phoneMonitor, refusedCalls, clock }: DeviceParts) {
  const { seats } = control;
  const nowWallMs = clock.wallMs();
  const cutOff = new Set(phoneMonitor.cutOffSeatIds);
  // The holder of both addresses also rings the phones that have registered at its partner.
  const registered = phoneMonitor.hasAddress ? seats.registrar.list(seats.areAllOurs) : [];
  const bySeat = Map.groupBy(registered, ({ entry }) => entry.seat.id);
  const report = (seatId: string): PhoneReport => {
    const live = liveBindings(bySeat.get(seatId)?.map(({ binding }) => binding) ?? [], nowWallMs);
    const shown = live.length > 0 ? live : [seats.registrar.findLastBinding(seatId) ?? []].flat();
    const refusedCall = refusedCalls.findRefusal(seatId);
    const rungWallMs = refusedCalls.findRungWallMs(seatId);
    return {
      registrations: shown.map((binding) => {
        const respondedWallMs = phoneMonitor.findRespondedWallMs(binding);
        return {
          address: binding.source ?? '',
          transport: binding.connection ?? 'udp',
          userAgent: binding.userAgent ?? '',
          registeredWallMs: binding.registeredWallMs ?? binding.sinceWallMs,
          ...(respondedWallMs !== undefined && { respondedWallMs }),
          state: stateOf(binding, live.length > 0),
        };
      }),
      ...(cutOff.has(seatId) && { isCutOff: true }),
      ...(refusedCall && nowWallMs - refusedCall.atWallMs <= REFUSAL_SHOWN_MS && { refusedCall }),
      ...(rungWallMs !== undefined && { rungWallMs }),
    };
  };
  return Object.fromEntries(runtimeConfig.telephony.seats.map(({ id }) => [id, report(id)]));
}

/** Returns each seat's last refused registration. The SIP engine checks the password, and call control everything else. */
async function readRefusals({ control, runtimeConfig, askEngine, clock }: DeviceParts) {
  const all = [...(await askEngine('refusedRegistrations').catch(() => [])), ...control.phones.refused];
  const latest = new Map(all.sort(([, one], [, other]) => one.atWallMs - other.atWallMs));
  return Object.fromEntries(
    runtimeConfig.telephony.seats.flatMap(({ id, user }) => {
      const refusal = latest.get(user);
      return refusal === undefined || clock.wallMs() - refusal.atWallMs > REFUSAL_SHOWN_MS
        ? []
        : [[id, refusal] as const];
    }),
  );
}

export async function readPhoneStatus(
  parts: DeviceParts,
): Promise<Pick<ControlDeviceStatus, 'phones' | 'refusals' | 'sources'>> {
  // Another alarm reports that the engine is down.
  const [refusals, sources] = await Promise.all([
    readRefusals(parts),
    parts.askEngine('sourceProblems').catch(() => []),
  ]);
  return {
    phones: reportPhones(parts),
    refusals,
    sources: sources.filter(({ atWallMs }) => parts.clock.wallMs() - atWallMs <= SOURCE_SHOWN_MS),
  };
}
