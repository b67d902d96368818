/** The audio format of each retention class, and how much audio the recorders could not compress. */
import { Card, Space, Statistic } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { RadioField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { CLASSES } from '../../keys/model/retention-classes.ts';
import type { CodecsView } from '../schemas.ts';
import { DialogButton, ReasonField, type DialogProps } from './holds.tsx';

const POLL_INTERVAL_MS = 30_000;

function CodecsForm({ view, close, done }: DialogProps & { readonly view: CodecsView }): ReactNode {
  const t = useTexts();
  return (
    <FormFrame<CodecsView['codecs'] & { readonly reason: string }>
      title={t('codecs.change')}
      initial={view.codecs}
      revision={view.revision}
      send={(body, revision) => callApi('PUT /api/retention/codecs', { body, revision }).then(done)}
      close={close}
    >
      <p className="hint">{t('codecs.changeHelp')}</p>
      {CLASSES.map((name) => (
        <RadioField
          key={name}
          name={name}
          label={t(`retentionClass.${name}`)}
          options={[
            { value: 'opus', label: t('codecChoice.opus') },
            { value: 'g711', label: t('codecChoice.g711') },
          ]}
        />
      ))}
      <ReasonField />
    </FormFrame>
  );
}

function Fallbacks({ nodes }: Pick<CodecsView, 'nodes'>): ReactNode {
  const t = useTexts();
  return nodes.map(({ nodeId, opusMs, fallbackMs }) => {
    const percent = fallbackMs === 0 ? 0 : Math.round((100 * fallbackMs) / (opusMs + fallbackMs));
    return percent === 0 ? null : (
      <p key={nodeId}>{t('codecs.fallback', { node: nodeId.toUpperCase(), percent })}</p>
    );
  });
}

export function Codecs(): ReactNode {
  const t = useTexts();
  const { account } = useSite();
  const query = useApi('GET /api/retention/codecs', { refetchInterval: POLL_INTERVAL_MS });
  const view = query.data;
  return (
    <Card
      size="small"
      className="gap-below"
      title={t('codecs.title')}
      extra={
        view !== undefined && hasRole(account, 'complianceOfficer') ? (
          <DialogButton label={t('codecs.change')}>
            {(close) => <CodecsForm view={view} close={close} done={() => void query.refetch()} />}
          </DialogButton>
        ) : null
      }
    >
      <QueryResult query={query}>
        {({ codecs, nodes }) => (
          <>
            <Space wrap size={48}>
              {CLASSES.map((name) => (
                <Statistic
                  key={name}
                  title={t(`retentionClass.${name}`)}
                  value={codecs[name] === 'opus' ? 'Opus' : 'G.711'}
                />
              ))}
            </Space>
            <p className="hint gap-above">{t('codecs.help')}</p>
            <Fallbacks nodes={nodes} />
          </>
        )}
      </QueryResult>
    </Card>
  );
}
