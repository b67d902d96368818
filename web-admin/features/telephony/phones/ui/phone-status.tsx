/** Shows where a phone is registered, what it is, and whatever keeps it from registering or ringing. */
import { Tag } from 'antd';
import { useMemo, type ReactNode } from 'react';
import { lookupBy } from '#cluster/base/lookup-by.ts';
import { useLivePart } from '#web-admin/ui/live.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { judgePhone, listSourceCauses, type PhoneCause, type PhoneVerdict } from '../model/judge-phone.ts';
import type { DeviceRequest } from '../schemas.ts';
import { useDeviceStatus, type Phone } from './use-devices.ts';

const STRANGERS_MAX = 20;

interface Verdicts {
  /** Keyed by seat ID. Empty until the nodes have answered. */
  readonly verdicts: ReadonlyMap<string, PhoneVerdict>;
  /** The failures from addresses that are not known to be a phone's. */
  readonly strangers: readonly PhoneCause[];
}

const listRequests = lookupBy(({ mac }: DeviceRequest) => [mac]);

export function usePhoneVerdicts(phones: readonly Phone[], requests: readonly DeviceRequest[]): Verdicts {
  const { data: statuses } = useDeviceStatus();
  return useMemo(() => {
    if (statuses === undefined) return { verdicts: new Map(), strangers: [] };
    const sources = listSourceCauses(statuses);
    const verdicts = new Map(
      phones.map(({ id, mac = '', media }) => {
        const provisionedAt = listRequests(requests, mac).map(({ address }) => address);
        return [id, judgePhone(id, statuses, sources, provisionedAt, media === 'srtp')];
      }),
    );
    const keyOf = ({ text, address = '' }: PhoneCause): string => `${text} ${address}`;
    const shown = new Set([...verdicts.values()].flatMap(({ causes }) => causes.map(keyOf)));
    return { verdicts, strangers: sources.filter((cause) => !shown.has(keyOf(cause))) };
  }, [statuses, phones, requests]);
}

function Cause({ cause }: { readonly cause: PhoneCause }): ReactNode {
  const { t, dateTime } = useTranslator();
  const { text, nodes, atWallMs, address, status } = cause;
  const facts = [
    nodes.length > 0 && t('phone.seenAt', { nodes: nodes.join(', ').toUpperCase() }),
    atWallMs !== undefined && dateTime(atWallMs),
    address !== undefined && t('phone.seenFrom', { address }),
    status !== undefined && `SIP ${String(status)}`,
  ];
  return (
    <div>
      {t(text)} <span className="hint">{facts.filter(Boolean).join(' · ')}</span>
    </div>
  );
}

export function PhoneStatus({
  seatId,
  verdict,
}: {
  readonly seatId: string;
  readonly verdict: PhoneVerdict | undefined;
}): ReactNode {
  const { t, dateTime } = useTranslator();
  const isReachable = useLivePart(
    ({ snapshot }) => snapshot?.seats.find((seat) => seat.seatId === seatId)?.isReachable ?? true,
  );
  if (verdict === undefined) return null;
  const { nodes, doubtfulNodes, heardWallMs, devices, causes } = verdict;
  const colourOf = (node: string): string => (doubtfulNodes.includes(node) ? 'orange' : 'green');
  return (
    <>
      {nodes.length === 0 ? <Tag color="red">{t('phone.notRegistered')}</Tag> : null}
      {nodes.map((node) => (
        <span key={node}>
          <Tag color={isReachable ? colourOf(node) : 'default'}>{node.toUpperCase()}</Tag>{' '}
        </span>
      ))}
      {heardWallMs === undefined ? null : (
        <span className="hint">{t('phone.lastHeard', { time: dateTime(heardWallMs) })}</span>
      )}
      {devices.map(({ address, transport, userAgent, registeredWallMs }) => (
        <div key={address} className="hint">
          {[
            `${address} ${transport.toUpperCase()}`,
            userAgent,
            t('phone.lastRegistered', { time: dateTime(registeredWallMs) }),
          ]
            .filter(Boolean)
            .join(' · ')}
        </div>
      ))}
      {nodes.length > 0 && !isReachable ? <div>{t('phoneState.notInService')}</div> : null}
      {causes.map((cause) => (
        <Cause key={`${cause.text} ${cause.address ?? ''}`} cause={cause} />
      ))}
    </>
  );
}

/** A phone that fails in the TLS handshake has not said which one it is. */
export function Strangers({ causes }: { readonly causes: readonly PhoneCause[] }): ReactNode {
  const { t } = useTranslator();
  if (causes.length === 0) return null;
  return (
    <Notice
      type="warning"
      title={t('phone.strangers', { count: new Set(causes.map(({ address }) => address)).size })}
      description={causes.slice(0, STRANGERS_MAX).map((cause) => (
        <Cause key={`${cause.text} ${cause.address ?? ''}`} cause={cause} />
      ))}
    />
  );
}
