/** "Will it come back by itself?", on the Hardware page and before a reboot. */
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import {
  isStartFault,
  needsPerson,
  startLevelOf,
  type StartCheck,
  type StartReport,
} from '#cluster/schema/start-check.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

const COLOURS = { good: 'success', note: 'default', manual: 'warning', fault: 'error' } as const;

function Finding(props: { readonly node: string; readonly check: StartCheck }): ReactNode {
  const { finding, detail } = props.check;
  const t = useTexts();
  const node = props.node.toUpperCase();
  return (
    <>
      {isStartFault(finding) ? t(`alarm.start.${finding}`, { node }) : t(`startCheck.finding.${finding}`)}
      {detail !== '' && ` (${detail})`}
      {isStartFault(finding) && <div>{t(`alarm.start.${finding}.next`)}</div>}
    </>
  );
}

export function StartChecks(props: {
  readonly node: string;
  readonly report: StartReport | undefined;
}): ReactNode {
  const { node, report } = props;
  const { t, dateTime } = useTranslator();
  const needsHelp = report?.checks.some(needsPerson) === true;
  const question = <strong>{t('startCheck.title')}</strong>;
  if (report === undefined)
    return (
      <div>
        {question} <span className="hint">{t('startCheck.none')}</span>
      </div>
    );
  return (
    <details open={needsHelp}>
      <summary>
        {question}{' '}
        <Tag color={needsHelp ? 'warning' : 'success'}>
          {t(needsHelp ? 'startCheck.no' : 'startCheck.yes')}
        </Tag>{' '}
        <span className="hint">{t('startCheck.checkedAt', { time: dateTime(report.checkedWallMs) })}</span>
      </summary>
      <DataTable<StartCheck>
        rowKey="topic"
        rows={report.checks}
        columns={[
          column(t('startCheck.check'), ({ topic }) => t(`startCheck.topic.${topic}`)),
          column(t('common.state'), ({ finding }) => (
            <Tag color={COLOURS[startLevelOf(finding)]}>{t(`startCheck.level.${startLevelOf(finding)}`)}</Tag>
          )),
          column(t('startCheck.result'), (check) => <Finding node={node} check={check} />),
        ]}
      />
    </details>
  );
}

/** It leaves the vault to the reboot dialog, which also mentions it when there is no report. */
export function RebootWarnings({ node }: { readonly node: string }): ReactNode {
  const { data } = useApi('GET /api/hardware');
  const checks = data?.find(({ id }) => id === node)?.status?.start?.checks ?? [];
  return checks
    .filter((check) => needsPerson(check) && check.topic !== 'vault')
    .map((check) => (
      <Notice key={check.topic} type="warning" title={<Finding node={node} check={check} />} />
    ));
}
