/** Components for versioned configurations: the history, the active version and rollback. */
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { VersionView } from '../schemas.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { usePerson } from '#web-admin/ui/use-person.ts';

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
    <ConfirmButton
      loading={props.isBusy}
      label={t('routing.rollBack')}
      question={t('routing.rollBackSure', { version: previous.version })}
      onConfirm={() => props.rollBack(findActive(props.versions))}
    />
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
  const { t, dateTime } = useTranslator();
  const person = usePerson();
  const activeVersion = findActive(versions);
  const time = (wallMs: number | null): string => (wallMs === null ? '' : dateTime(wallMs));
  return (
    <DataTable<VersionView>
      rowKey="version"
      rows={versions}
      pageSize={20}
      columns={[
        column(t('routing.version'), ({ version, isActive }) => (
          <>
            <b>{version}</b> {isActive ? <Tag color="green">{t('routing.active')}</Tag> : null}
          </>
        )),
        column(t('routing.createdBy'), (one) => `${person(one.createdBy)} ${time(one.createdWallMs)}`),
        column(
          t('routing.activatedBy'),
          (one) => `${person(one.activatedBy ?? '')} ${time(one.activatedWallMs)}`,
        ),
        column('', ({ version, isActive }) =>
          isActive || !mayChange ? null : (
            <>
              {more?.(version)}{' '}
              <ConfirmButton
                size="small"
                type="primary"
                label={t('routing.activate')}
                question={t('routing.activateSure', { version })}
                description={hint?.(version)}
                onConfirm={() => activate(version, activeVersion)}
              />
            </>
          ),
        ),
      ]}
    />
  );
}
