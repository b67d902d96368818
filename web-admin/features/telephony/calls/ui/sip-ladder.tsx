/** A ladder diagram of SIP messages. Each arrow opens its message. */
import type { ReactNode } from 'react';
import type { SipTrace } from '#appliance/business/telephony/sip-traces/schemas.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { planLadder, type LadderColumn, type Rung } from '../model/plan-ladder.ts';
import './sip-ladder.css';

const COLUMN_PX = 130;

const endpointText = ({ address, port }: LadderColumn): string =>
  `${address.includes(':') ? `[${address}]` : address}:${String(port)}`;

function Step({ rung, names }: { readonly rung: Rung; readonly names: readonly string[] }): ReactNode {
  const { settings } = useSite();
  const { message, from, to, label, isFailure, count } = rung;
  const { wallMs, protocol, direction, local, remote, text } = message;
  const share = (columns: number): string => `${String((100 * columns) / names.length)}%`;
  const caption = count > 1 ? `${label} ×${String(count)}` : label;
  return (
    <details>
      <summary title={`${names[from] ?? ''} → ${names[to] ?? ''}: ${caption}`}>
        <span className="hint">
          {timeText(wallMs, settings.zone)}.{String(wallMs % 1000).padStart(3, '0')}
        </span>
        <span className="sip-lanes" style={{ backgroundSize: share(1) }}>
          <span
            className={`sip-arrow ${from < to ? 'sip-right' : 'sip-left'} ${isFailure ? 'sip-failure' : ''}`}
            style={{ marginLeft: share(Math.min(from, to) + 0.5), width: share(Math.abs(from - to)) }}
          >
            {caption}
          </span>
        </span>
      </summary>
      <pre>
        {protocol.toUpperCase()}{' '}
        {(direction === 'in' ? [remote, local] : [local, remote]).map(endpointText).join(' → ')}
        {`\n\n${text.trimEnd()}`}
      </pre>
    </details>
  );
}

export function SipLadder({ trace }: { readonly trace: SipTrace }): ReactNode {
  const { t } = useTranslator();
  const { directory } = useSite();
  const { columns, rungs } = planLadder(trace.messages);
  if (rungs.length === 0) return <p className="hint">{t('sipTrace.none')}</p>;
  const names = columns.map(({ node, address, port, user = '' }) => {
    if (node !== undefined) return t('sipTrace.node', { node: node.toUpperCase() });
    const trunks = directory.trunks.filter(({ host }) => host === address);
    const trunk = trunks.find((one) => one.port === port) ?? trunks[0];
    if (trunk !== undefined) return t('sipTrace.trunk', { trunk: trunk.name ?? trunk.id });
    const isSeat = directory.seats.some(({ extension }) => extension === user);
    return isSeat ? t('sipTrace.phone', { extension: user }) : t('sipTrace.peer');
  });
  return (
    <>
      {trace.isIncomplete && <Notice type="warning" title={t('sipTrace.incomplete')} />}
      <div className="sip-ladder">
        <div style={{ minWidth: (columns.length + 0.75) * COLUMN_PX }}>
          <div className="sip-heads">
            {columns.map((column, index) => (
              <div key={index}>
                <b>{names[index]}</b>
                <div className="hint">{endpointText(column)}</div>
              </div>
            ))}
          </div>
          {rungs.map((rung, index) => (
            <Step key={index} rung={rung} names={names} />
          ))}
        </div>
      </div>
    </>
  );
}
