/** A recording's retention class, expiry and holds, for the recording's page. */
import { Card } from 'antd';
import type { ReactNode } from 'react';
import { dayOf } from '#cluster/base/calendar.ts';
import type { RetentionClass } from '#cluster/contracts/recorder.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { RadioField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { CallRetentionView } from '../schemas.ts';
import { RETENTION_READER_ROLES } from '../model/retention-rules.ts';
import { DialogButton, HoldForm, HoldTable, ReasonField, type DialogProps } from './holds.tsx';

interface CallProps {
  readonly callId: string;
}

function RaiseForm(props: DialogProps & CallProps & Pick<CallRetentionView, 'longerClasses'>): ReactNode {
  const { callId, longerClasses, close, done } = props;
  const t = useTexts();
  return (
    <FormFrame<{ readonly retentionClass: RetentionClass; readonly reason: string }>
      title={t('retention.raise')}
      send={(body) =>
        callApi('POST /api/retention/calls/:callId/class', { params: { callId }, body }).then(done)
      }
      close={close}
    >
      <p className="hint">{t('retention.raiseHelp')}</p>
      <RadioField
        name="retentionClass"
        label={t('retention.class')}
        required
        options={codeOptions(t, 'retentionClass', longerClasses)}
      />
      <ReasonField />
    </FormFrame>
  );
}

function Summary({ view }: { readonly view: CallRetentionView }): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const { retentionClass, keptUntilWallMs, expiredWallMs, holds } = view;
  if (expiredWallMs !== null) return t('retention.expired', { date: dayOf(expiredWallMs, zone) });
  if (retentionClass === null || keptUntilWallMs === null) return t('retention.noVault');
  const params = { name: t(`retentionClass.${retentionClass}`), date: dayOf(keptUntilWallMs, zone) };
  return t(holds.length > 0 ? 'retention.keptAndHeld' : 'retention.keptUntil', params);
}

/** Shows nothing to a user who may not see retention. */
export function CallRetention({ callId }: CallProps): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const isReader = hasRole(account, ...RETENTION_READER_ROLES);
  const query = useApi('GET /api/retention/calls/:callId', { params: { callId }, enabled: isReader });
  if (!isReader) return null;
  const done = (): void => void query.refetch();
  const { longerClasses = [], expiredWallMs } = query.data ?? {};
  const actions = (
    <span className="row-acts">
      {longerClasses.length === 0 ? null : (
        <DialogButton label={t('retention.raise')}>
          {(close) => <RaiseForm callId={callId} longerClasses={longerClasses} close={close} done={done} />}
        </DialogButton>
      )}
      <DialogButton label={t('hold.place')}>
        {(close) => <HoldForm callId={callId} close={close} done={done} />}
      </DialogButton>
    </span>
  );
  return (
    <Card
      size="small"
      className="gap-below"
      title={t('nav.retention')}
      extra={expiredWallMs === null && hasRole(account, 'complianceOfficer') ? actions : null}
    >
      <QueryResult query={query}>
        {(view) => (
          <>
            <p>
              <Summary view={view} />
            </p>
            {view.holds.length === 0 ? null : <HoldTable holds={view.holds} done={done} />}
          </>
        )}
      </QueryResult>
    </Card>
  );
}
