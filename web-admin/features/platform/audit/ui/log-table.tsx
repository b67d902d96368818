/** The result of a verification for each log, with its verified head and its co-signers. */
import { Tag, Typography } from 'antd';
import type { ReactNode } from 'react';
import type { AuditReport, LogReport } from '#cluster/audit/audit-port.ts';
import { useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

const ROOT_DIGITS_SHOWN = 16;

/** @param name Such as `admin.b` or `vault.v`. */
function signerText(t: Texts, name: string): string {
  const [service, id = ''] = name.split('.');
  return t(service === 'vault' ? 'auditPage.vault' : 'auditPage.node', { id: id.toUpperCase() });
}

function Result({ problem }: Pick<LogReport, 'problem'>): ReactNode {
  const t = useTexts();
  if (problem === null) return <Tag color="green">{t('auditPage.intact')}</Tag>;
  const { kind, index, lastIndex } = problem;
  const where = index === lastIndex ? index : `${String(index)}–${String(lastIndex)}`;
  return (
    <Tag color={kind === 'behind' ? 'orange' : 'red'}>{t(`auditProblem.${kind}`, { index: where })}</Tag>
  );
}

export function LogTable(props: {
  readonly report: AuditReport;
  /** Shown below the result of each log. */
  readonly actionsOf?: (log: LogReport) => ReactNode;
}): ReactNode {
  const { report, actionsOf } = props;
  const { t, dateTime } = useTranslator();
  const headText = ({ size, wallMs }: { readonly size: number; readonly wallMs: number }): string =>
    `${t('auditPage.size', { size })} · ${dateTime(wallMs)}`;
  return (
    <>
      <DataTable<LogReport>
        rowKey="logId"
        className="gap-above"
        rows={report.logs}
        scroll={{ x: 'max-content' }}
        columns={[
          column(t('auditPage.log'), ({ logId }) => (
            <>
              {signerText(t, `admin.${logId.split('-')[0] ?? ''}`)}
              <div className="hint">{logId}</div>
            </>
          )),
          column(t('common.result'), (log) => (
            <>
              <Result problem={log.problem} /> {actionsOf?.(log)}
            </>
          )),
          column(t('auditPage.head'), ({ verifiedHead: head, sm2 }) =>
            head === null ? null : (
              <>
                <div>{headText(head)}</div>
                <Typography.Text className="code" copyable={{ text: head.rootHash }}>
                  {head.rootHash.slice(0, ROOT_DIGITS_SHOWN)}…
                </Typography.Text>
                {sm2 === undefined ? null : (
                  <div>
                    {t('cryptoProfile.sm2Signed')} <span className="hint">{headText(sm2)}</span>
                  </div>
                )}
              </>
            ),
          ),
          column(t('auditPage.cosigners'), ({ cosigners }) =>
            cosigners.length === 0
              ? t('auditPage.noCosigner')
              : cosigners.map((one) => (
                  <div key={one.name}>
                    {signerText(t, one.name)} <span className="hint">{headText(one)}</span>
                  </div>
                )),
          ),
        ]}
      />
      {report.unreachable.length === 0 ? null : (
        <p className="gap-above">
          {t('auditPage.unreachable', {
            names: report.unreachable.map((name) => signerText(t, name)).join(', '),
          })}
        </p>
      )}
    </>
  );
}
