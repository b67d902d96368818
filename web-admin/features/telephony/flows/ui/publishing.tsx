/** Publishes the draft as a version, and shows the version history. */
import { Alert, App, Button, Drawer, Modal, Tag } from 'antd';
import type { ReactNode } from 'react';
import type { Flows } from '#cluster/rules/flows/model/flow-types.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useConfirmLive } from '../../../platform/config-versions/ui/use-live-change.ts';
import type { VersionView } from '../../../platform/config-versions/schemas.ts';
import { RollBackButton, VersionsTable } from '../../../platform/config-versions/ui/versions.tsx';
import type { FlowsDraft } from '../schemas.ts';
import { compareFlows } from '../model/edit-flow.ts';
import type { Problem } from './find-problems.ts';
import { MissingDepartments } from '../../routing/ui/missing-departments.tsx';

export interface ActiveFlows {
  readonly version: number;
  readonly config: Flows;
}

export function PublishDialog(props: {
  readonly draft: FlowsDraft;
  readonly active: ActiveFlows;
  readonly problems: readonly Problem[];
  readonly openFlow: (flowId: string) => void;
  /** Reloads the versions. */
  readonly reload: () => Promise<unknown>;
  readonly onActivated: () => void;
  readonly close: () => void;
}): ReactNode {
  const { draft, active, openFlow, reload, onActivated, close } = props;
  const { t, language } = useI18n();
  const { message } = App.useApp();
  const { isBusy, notice, send } = useSubmission();
  const confirmLive = useConfirmLive('flows');
  const publish = (activates: boolean): void => {
    const work = async (): Promise<number> => {
      const { version } = await callApi('POST /api/flows/versions', { body: { config: draft.config } });
      const input = { params: { version }, query: { insteadOf: active.version } };
      if (activates) await confirmLive(callApi('POST /api/flows/versions/:version/activate', input));
      return version;
    };
    send(
      () => work().finally(reload),
      (version) => {
        if (activates) onActivated();
        else void message.info(t('flows.savedAs', { version }));
        close();
      },
    );
  };
  const changes = compareFlows(active.config, draft.config);
  // An unchanged flow does not block publishing. On a new site, the built-in one may name a missing department.
  const problems = props.problems.filter(({ flowId }) => changes.some(({ flow }) => flow.id === flowId));
  const unchanged = draft.config.flows.filter(({ id }) => !changes.some(({ flow }) => flow.id === id));
  const { departments } = useSite().directory;
  const button = (activates: boolean): ReactNode => (
    <Button
      type={activates ? 'primary' : 'default'}
      disabled={problems.length > 0 || isBusy}
      onClick={() => {
        publish(activates);
      }}
    >
      {t(activates ? 'flows.activateNow' : 'flows.saveOnly')}
    </Button>
  );
  return (
    <Modal
      open
      title={t('flows.publish')}
      onCancel={close}
      footer={
        <>
          {button(false)}
          {button(true)}
        </>
      }
    >
      <div className="flow-publish">
        {draft.config.flows.map(({ id, names }) => {
          const { length } = problems.filter(({ flowId }) => flowId === id);
          const show = (): void => {
            openFlow(id);
            close();
          };
          return length === 0 ? null : (
            <Alert
              key={id}
              showIcon
              type="error"
              title={t('flows.hasProblems', { flow: names[language], count: length })}
              action={<Button onClick={show}>{t('flows.show')}</Button>}
            />
          );
        })}
        <MissingDepartments flows={unchanged} departments={departments} />
        {draft.basedOn === active.version ? null : (
          <Alert showIcon type="warning" title={t('flows.outdated', { version: active.version })} />
        )}
        {changes.length === 0 ? t('flows.unchanged') : null}
        {changes.map(({ flow, change }) => (
          <div key={flow.id}>
            <Tag>{t(`flows.${change}`)}</Tag> {flow.names[language]}
          </div>
        ))}
        <span className="hint">{t('flows.publishHelp')}</span>
        {notice}
      </div>
    </Modal>
  );
}

export function VersionsDrawer(props: {
  readonly versions: readonly VersionView[];
  readonly mayChange: boolean;
  readonly reload: () => void;
  /** Replaces the draft. */
  readonly load: (config: Flows) => void;
  readonly close: () => void;
}): ReactNode {
  const { versions, mayChange, reload, load, close } = props;
  const t = useTexts();
  const { isBusy, notice, send } = useSubmission({ reload });
  const confirmLive = useConfirmLive('flows');
  const rollBack = (insteadOf: number): void => {
    send(() => confirmLive(callApi('POST /api/flows/roll-back', { query: { insteadOf } })));
  };
  const activate = (version: number, insteadOf: number): void => {
    const input = { params: { version }, query: { insteadOf } };
    send(() => confirmLive(callApi('POST /api/flows/versions/:version/activate', input)));
  };
  const open = (version: number): void => {
    send(
      async () => {
        load((await callApi('GET /api/flows/versions/:version', { params: { version } })).config);
        close();
      },
      t('flows.loaded', { version }),
    );
  };
  return (
    <Drawer
      open
      size={760}
      title={t('routing.versions')}
      onClose={close}
      extra={mayChange ? <RollBackButton versions={versions} isBusy={isBusy} rollBack={rollBack} /> : null}
    >
      {notice}
      <p className="hint">{t(versions.length === 0 ? 'flows.noVersions' : 'flows.versionsHelp')}</p>
      <VersionsTable
        versions={versions}
        mayChange={mayChange}
        activate={activate}
        more={(version) => <SmallButton onClick={() => open(version)}>{t('flows.load')}</SmallButton>}
      />
    </Drawer>
  );
}
