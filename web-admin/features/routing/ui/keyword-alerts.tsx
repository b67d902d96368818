/** The open keyword alerts of a supervisor's departments, shown above every page. */
import { Button } from 'antd';
import { useMemo, type ReactNode } from 'react';
import type { SnapshotCall } from '../../../site-state/site-snapshot.ts';
import { callApi } from '../../../ui/api.ts';
import { useLivePart } from '../../../ui/live.ts';
import { useTranslator } from '../../../ui/use-translator.ts';
import { useCallAction } from '../../calls/ui/call-actions.tsx';

function AlertStrip({ call }: { readonly call: SnapshotCall }): ReactNode {
  const { t, seat, department } = useTranslator();
  const [isBusy, act] = useCallAction();
  const { callId, departmentId, other, caller, keywordAlert } = call;
  const seatId = [other, caller].find((party) => party?.kind === 'seat')?.seatId;
  const escalate = (): void => {
    act(async () => {
      const { outcome } = await callApi('POST /api/calls/:callId/emergency', { params: { callId } });
      const isDone = outcome !== 'tooLate';
      return { text: t(isDone ? 'phrases.escalated' : 'phrases.notEscalated'), isDone };
    });
  };
  return (
    <div className="strip strip-bad" role="alert">
      {t('phrases.alert', { phrase: keywordAlert?.phrase ?? '' })}{' '}
      {departmentId === null ? '' : department(departmentId)}{' '}
      {seatId === undefined ? '' : t('detail.seat', { seat: seat(seatId) })}{' '}
      <Button size="small" loading={isBusy} onClick={escalate}>
        {t('phrases.escalate')}
      </Button>
    </div>
  );
}

export function KeywordAlerts(): ReactNode {
  // As text, so that other changes of the snapshot render nothing.
  const json = useLivePart(({ snapshot }) =>
    JSON.stringify(snapshot?.calls.filter(({ keywordAlert }) => keywordAlert !== undefined) ?? []),
  );
  const calls = useMemo(() => JSON.parse(json) as readonly SnapshotCall[], [json]);
  return calls.map((call) => <AlertStrip key={call.callId} call={call} />);
}
