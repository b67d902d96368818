/** Where a call goes: departments, and the versions of the rules with what each would change. */
import { Alert, Button, Card } from 'antd';
import { useCallback, type ReactNode } from 'react';
import { tellTrial } from '../model/describe-dry-run.ts';
import { RUNS_SITE } from '../../../auth/model/roles.ts';
import { ask } from '../../../ui/api.ts';
import { useSpoken } from '../../../ui/i18n.tsx';
import { Shown } from '../../../ui/notice.tsx';
import { hasRole, useSite } from '../../../ui/site-context.ts';
import { useAsked } from '../../../ui/use-query.ts';
import { RollBackButton, useActs, VersionsTable } from '../../config-versions/ui/versions.tsx';
import { DryRunCard, useDryRun } from './dry-run.tsx';
import { readActive, readRefusal } from './read-routing.ts';
import { Rules } from './rules.tsx';

/** The node that serves this page may still route by the version before. */
function Refusal({ answer }: { readonly answer: unknown }): ReactNode {
  const { t } = useSpoken();
  const refusal = readRefusal(answer);
  return refusal === undefined ? null : (
    <Alert showIcon type="error" title={t('routing.refused', refusal)} className="gap-below" />
  );
}

export default function RoutingPage(): ReactNode {
  const { t } = useSpoken();
  const { account } = useSite();
  const read = useCallback(() => ask('GET /api/routing'), []);
  const [asked, again] = useAsked(read);
  const { act, isBusy, notice } = useActs(again);
  const [run, showRun] = useDryRun();
  const mayChange = hasRole(account, ...RUNS_SITE);
  const dryRun = (version: number): void => {
    act(async () => {
      showRun(await ask('POST /api/routing/versions/:version/dry-run', { params: { version } }));
    }, t('routing.dryRunBegun'));
  };
  return (
    <>
      <div className="page-head">
        <h1>{t('nav.routing')}</h1>
        {mayChange ? (
          <RollBackButton
            versions={asked.value?.versions ?? []}
            isBusy={isBusy}
            rollBack={(insteadOf) => {
              act(
                () => ask('POST /api/routing/roll-back', { query: { insteadOf } }),
                t('routing.rolledBack'),
              );
            }}
          />
        ) : null}
      </div>
      {notice}
      <Shown asked={asked} again={again}>
        {(answer) =>
          !answer.isEditable ? (
            <Alert showIcon type="info" title={t('error.RPC_UNKNOWN_METHOD')} />
          ) : (
            <>
              <Refusal answer={answer} />
              <Rules active={readActive(answer)} mayChange={mayChange} again={again} />
              <Card size="small" title={t('routing.versions')} className="gap-above">
                <VersionsTable
                  versions={answer.versions ?? []}
                  mayChange={mayChange}
                  activate={(version, insteadOf) => {
                    act(
                      () =>
                        ask('POST /api/routing/versions/:version/activate', {
                          params: { version },
                          query: { insteadOf },
                        }),
                      t('routing.activated'),
                    );
                  }}
                  hint={(version) => tellTrial(run, version, { t })}
                  more={(version) => (
                    <Button
                      size="small"
                      onClick={() => {
                        dryRun(version);
                      }}
                    >
                      {t('routing.dryRun')}
                    </Button>
                  )}
                />
              </Card>
            </>
          )
        }
      </Shown>
      {run === undefined ? null : <DryRunCard run={run} />}
    </>
  );
}
