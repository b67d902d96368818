/** Components that several parts of the interfaces page use. */
import { Alert } from 'antd';
import type { ReactNode } from 'react';
import { ONLY_CONNECTED } from '#cluster/schema/his-catalogue.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { NodeTest } from '../schemas.ts';
import { findCause } from '../model/diagnose.ts';

export const REFRESH_MS = 5000;

/** Interface names, keyed by ID. */
export type InterfaceNames = ReadonlyMap<string, string>;

/** Shows the likely cause and the next action, followed by the adapter's own words. */
export function Diagnosis({ problem }: { readonly problem: string | null | undefined }): ReactNode {
  const t = useTexts();
  if (problem === null || problem === undefined) return null;
  const cause = findCause(problem);
  return (
    <div className="wrap-anywhere">
      {cause === undefined ? null : <div>{t(`interfaceCause.${cause}`)}</div>}
      <span className="hint">{problem}</span>
    </div>
  );
}

export function TestResults({ results }: { readonly results: readonly NodeTest[] }): ReactNode {
  const t = useTexts();
  return results.map(({ nodeId, result }) => {
    const node = nodeId.toUpperCase();
    const common = { showIcon: true, className: 'gap-above' };
    if (result === null)
      return <Alert key={nodeId} {...common} type="warning" title={t('interfaces.testNoNode', { node })} />;
    const { isOk, detail, durationMs } = result;
    const passed = detail === ONLY_CONNECTED ? t('interfaces.onlyConnected') : detail;
    return (
      <Alert
        key={nodeId}
        {...common}
        type={isOk ? 'success' : 'error'}
        title={t(isOk ? 'interfaces.testPassed' : 'interfaces.testFailed', {
          node,
          ms: Math.round(durationMs),
        })}
        description={isOk ? passed : <Diagnosis problem={detail} />}
      />
    );
  });
}
