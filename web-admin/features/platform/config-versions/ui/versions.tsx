/** Components for versioned configurations: the history, the active version and rollback. */
import { App, Button, Popconfirm, Table, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import type { VersionView } from '../api.ts';
import { toApiError, type ApiError } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { ErrorNotice } from '#web-admin/ui/notice.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

/** Runs a user action, shows its success message or error, and reloads the data. */
export function useActions(again: () => void) {
  const { message } = App.useApp();
  const [error, setError] = useState<ApiError>();
  const [isBusy, setBusy] = useState(false);
  const act = (work: () => Promise<unknown>, done: string): void => {
    setError(undefined);
    setBusy(true);
    work()
      .then(
        () => {
          void message.success(done);
          again();
        },
        (problem: unknown) => {
          setError(toApiError(problem));
          // Reload anyway, because another user may have made a change first.
          again();
        },
      )
      .finally(() => {
        setBusy(false);
      });
  };
  return { act, isBusy, notice: error === undefined ? null : <ErrorNotice error={error} /> };
}

/** Returns the version that a rollback would activate. */
function findPrevious(versions: readonly VersionView[]): VersionView | undefined {
  return versions
    .filter((one) => !one.isActive && !one.isRolledBack && one.activatedWallMs !== null)
    .sort((a, b) => (b.activatedWallMs ?? 0) - (a.activatedWallMs ?? 0))[0];
}

/** Returns the active version number, or 0 if there is none. */
function findActive(versions: readonly VersionView[]): number {
  return versions.find(({ isActive }) => isActive)?.version ?? 0;
}

export function RollBackButton(props: {
  readonly versions: readonly VersionView[];
  readonly isBusy: boolean;
  /** @param insteadOf The version that the page shows as active. */
  readonly rollBack: (insteadOf: number) => void;
}): ReactNode {
  const t = useTexts();
  const previous = findPrevious(props.versions);
  return previous === undefined ? null : (
    <Popconfirm
      title={t('routing.rollBackSure', { version: previous.version })}
      onConfirm={() => {
        props.rollBack(findActive(props.versions));
      }}
    >
      <Button loading={props.isBusy}>{t('routing.rollBack')}</Button>
    </Popconfirm>
  );
}

export function VersionsTable(props: {
  readonly versions: readonly VersionView[];
  readonly mayChange: boolean;
  /** @param insteadOf The version that the table shows as active, or 0 if there is none. */
  readonly activate: (version: number, insteadOf: number) => void;
  /** Returns a warning to show before a version is activated. */
  readonly hint?: (version: number) => string;
  /** Renders additional actions for an inactive version. */
  readonly more?: (version: number) => ReactNode;
}): ReactNode {
  const { versions, mayChange, activate, hint, more } = props;
  const t = useTexts();
  const { settings } = useSite();
  const activeVersion = findActive(versions);
  const time = (wallMs: number | null): string =>
    wallMs === null ? '' : timeText(wallMs, settings.zone, true);
  return (
    <Table<VersionView>
      size="small"
      rowKey="version"
      dataSource={[...versions]}
      pagination={{ pageSize: 20, hideOnSinglePage: true, showSizeChanger: false }}
      columns={[
        {
          title: t('routing.version'),
          key: 'version',
          render: (_, { version, isActive }) => (
            <>
              <b>{version}</b> {isActive ? <Tag color="green">{t('routing.active')}</Tag> : null}
            </>
          ),
        },
        {
          title: t('routing.createdBy'),
          key: 'by',
          render: (_, one) => `${one.createdBy} ${time(one.createdWallMs)}`,
        },
        {
          title: t('routing.activatedBy'),
          key: 'activated',
          render: (_, one) => `${one.activatedBy ?? ''} ${time(one.activatedWallMs)}`,
        },
        {
          title: '',
          key: 'act',
          render: (_, { version, isActive }) =>
            isActive || !mayChange ? null : (
              <>
                {more?.(version)}{' '}
                <Popconfirm
                  title={t('routing.activateSure', { version })}
                  description={hint?.(version)}
                  onConfirm={() => {
                    activate(version, activeVersion);
                  }}
                >
                  <Button size="small" type="primary">
                    {t('routing.activate')}
                  </Button>
                </Popconfirm>
              </>
            ),
        },
      ]}
    />
  );
}
