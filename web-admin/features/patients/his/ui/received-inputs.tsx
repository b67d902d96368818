/** Shows the assigning authorities and the unusable values of one interface, and asks which authority is the hospital's. */
import { Alert, Space, Tag } from 'antd';
import type { ReactNode } from 'react';
import { OPERATION_NAMES } from '#cluster/schema/his-catalogue.ts';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { findMappedField } from '../model/field-label.ts';
import type { SavedInterface } from '../schemas.ts';
import { REFRESH_MS } from './parts.tsx';

type Config = SavedInterface['config'];

/** Returns whether a config selects an authority, and the config that would. It names the type only where that is needed. */
function choiceOf(
  config: Config,
  name: string,
  names: readonly string[],
): { readonly isChosen: boolean; readonly next?: object } {
  if (config.kind === 'fhir')
    return { isChosen: config.patientIdSystem === name, next: { ...config, patientIdSystem: name } };
  if (config.kind !== 'hl7') return { isChosen: false };
  const [authority = '', type = ''] = name.split('^');
  const needsType =
    type !== '' &&
    names.some((one) => one !== name && one !== `${authority}^` && one.startsWith(`${authority}^`));
  const { assigningAuthority = '', patientIdType, ...rest } = config;
  if (authority === '' && !needsType) return { isChosen: false };
  const hasAuthority = [authority, ...authority.split('&').filter(Boolean)].includes(assigningAuthority);
  return {
    isChosen: hasAuthority && (patientIdType === undefined ? !needsType : patientIdType === type),
    next: {
      ...rest,
      ...(authority !== '' && { assigningAuthority: authority }),
      ...(needsType && { patientIdType: type }),
    },
  };
}

interface Props {
  readonly config: Config;
  /** Absent if the user may not change the interface. */
  readonly save: ((config: object) => void) | undefined;
}

export function ReceivedInputs({ config, save }: Props): ReactNode {
  const { t, language, dateTime } = useTranslator();
  const describe = (location: string): string => {
    const operation = OPERATION_NAMES.find((name) => name === location);
    if (operation !== undefined) return t(`hisOperation.${operation}`);
    const mapped = findMappedField(location);
    return mapped === undefined
      ? location
      : `${t(`hisOperation.${mapped.operation}`)} · ${mapped.field[language]}`;
  };
  const { data = [] } = useApi('GET /api/his/input-counts', { refetchInterval: REFRESH_MS });
  const own = data.filter(({ interfaceId }) => interfaceId === config.id);
  const seen = own.filter(({ kind }) => kind === 'authority');
  const unusable = own.filter(({ kind }) => kind !== 'authority');
  const authorities = seen.map((one) => ({
    ...one,
    ...choiceOf(
      config,
      one.name,
      seen.map(({ name }) => name),
    ),
  }));
  const isOpen =
    authorities.some(({ next }) => next !== undefined) && !authorities.some(({ isChosen }) => isChosen);
  return (
    <>
      {isOpen ? (
        <Alert
          className="gap-above"
          type={seen.length > 1 ? 'warning' : 'info'}
          showIcon
          title={t('hisInputs.question')}
        />
      ) : null}
      {seen.length === 0 ? null : (
        <div className="gap-above">
          <Space wrap size="middle">
            <b>{t('hisInputs.authorities')}</b>
            {authorities.map(({ name, count, isChosen, next }) => {
              const label = name
                .replace(/^\^/, `${t('hisInputs.noAuthority')}^`)
                .split('^')
                .filter(Boolean)
                .join(' · ');
              return (
                <Space key={name}>
                  <span className="wrap-anywhere">
                    {label} ({count})
                  </span>
                  {isChosen ? (
                    <Tag color="green">{t('hisInputs.chosen')}</Tag>
                  ) : (
                    save &&
                    next && (
                      <ConfirmButton
                        size="small"
                        aria-label={`${t('hisInputs.choose')} ${label}`}
                        label={t('hisInputs.choose')}
                        question={t('hisInputs.chooseSure', { name: label })}
                        description={t('hisInputs.chooseEffect')}
                        onConfirm={() => save(next)}
                      />
                    )
                  )}
                </Space>
              );
            })}
          </Space>
        </div>
      )}
      {unusable.length === 0 ? null : (
        <div className="gap-above">
          <Space wrap size="middle">
            <b>{t('hisInputs.unusable')}</b>
            {unusable.map(({ kind, name, count, lastWallMs }) => (
              <span key={`${kind} ${name}`}>
                {[t(`hisValue.${kind}`), describe(name)].filter(Boolean).join(' · ')} ({count}){' '}
                <span className="hint">{t('interfaces.last', { time: dateTime(lastWallMs) })}</span>
              </span>
            ))}
          </Space>
        </div>
      )}
    </>
  );
}
