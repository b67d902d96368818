/** The routing page: the rules, their versions and dry runs. */
import { Alert, Card, Flex } from 'antd';
import type { ComponentType, ReactNode } from 'react';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { PageHead } from '#web-admin/ui/layout.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import type { RoutingResponse } from '../schemas.ts';
import { describeDryRun } from '../model/describe-dry-run.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { useConfirmLive } from '../../../platform/config-versions/ui/use-live-change.ts';
import { RollBackButton, VersionsTable } from '../../../platform/config-versions/ui/versions.tsx';
import { DryRunCard, useDryRun } from './dry-run.tsx';
import { PremiumNotice } from './premium.tsx';
import { readActive } from './read-routing.ts';
import { Rules, type RulesProps } from './rules.tsx';
import { StartingConfigButton } from './starting-config.tsx';

/** Warns if the serving node rejected the active version and still uses the previous one. */
function Refusal({ status }: { readonly status: RoutingResponse['status'] }): ReactNode {
  const { t } = useI18n();
  if (status === undefined || status.refused === null) return null;
  const refusal = { version: status.version, problem: status.refused.problem };
  return <Notice type="error" title={t('routing.refused', refusal)} />;
}

/** A page that edits a part of the routing config, with the config's versions and dry runs. */
export function RoutingFrame(props: {
  readonly title: TextKey;
  readonly editor: ComponentType<RulesProps>;
  /** Further buttons for those who may change the config. */
  readonly actions?: ReactNode;
}): ReactNode {
  const { title, editor: Editor, actions } = props;
  const { t } = useI18n();
  const query = useApi('GET /api/routing');
  const again = (): void => void query.refetch();
  const { isBusy, notice, send } = useSubmission({ reload: again });
  const confirmLive = useConfirmLive('routing');
  const [run, showRun] = useDryRun();
  const mayChange = useHasRole(...OPERATOR_ROLES);
  const dryRun = (version: number): void => {
    send(
      async () => {
        showRun(await callApi('POST /api/routing/versions/:version/dry-run', { params: { version } }));
      },
      { pending: t('routing.dryRunBegun') },
    );
  };
  return (
    <>
      <PageHead title={t(title)}>
        <Flex gap={8}>
          {mayChange && actions}
          {mayChange ? (
            <RollBackButton
              versions={query.data?.versions ?? []}
              isBusy={isBusy}
              rollBack={(insteadOf) => {
                send(() => confirmLive(callApi('POST /api/routing/roll-back', { query: { insteadOf } })));
              }}
            />
          ) : null}
        </Flex>
      </PageHead>
      {notice}
      <QueryResult query={query}>
        {(answer) =>
          !answer.isEditable ? (
            <Alert showIcon type="info" title={t('error.RPC_UNKNOWN_METHOD')} />
          ) : (
            <>
              <Refusal status={answer.status} />
              <PremiumNotice version={readActive(answer).version} />
              <Editor
                active={readActive(answer)}
                mayChange={mayChange}
                again={again}
                describeRun={(version) => describeDryRun(run, version, { t })}
              />
              <Card size="small" title={t('routing.versions')} className="gap-above">
                <VersionsTable
                  versions={answer.versions ?? []}
                  mayChange={mayChange}
                  activate={(version, insteadOf) => {
                    send(() =>
                      confirmLive(
                        callApi('POST /api/routing/versions/:version/activate', {
                          params: { version },
                          query: { insteadOf },
                        }),
                      ),
                    );
                  }}
                  hint={(version) => describeDryRun(run, version, { t })}
                  more={(version) => (
                    <SmallButton onClick={() => dryRun(version)}>{t('routing.dryRun')}</SmallButton>
                  )}
                />
              </Card>
            </>
          )
        }
      </QueryResult>
      {run === undefined ? null : <DryRunCard run={run} />}
    </>
  );
}

export default function RoutingPage(): ReactNode {
  return <RoutingFrame title="nav.routing" editor={Rules} actions={<StartingConfigButton />} />;
}
