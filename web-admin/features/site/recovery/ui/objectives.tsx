/** The head of the Recovery page: RTO and RPO against their targets, and the next drill. */
import { Button, Card, Col, Row, Statistic, Tag } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { DialogButton } from '#web-admin/ui/buttons.tsx';
import { IntegerField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { DrStatus } from '../../dr-status/schemas.ts';
import { lagText } from '../../dr-status/ui/replication.tsx';
import type { DrillView } from '../../drills/schemas.ts';
import { decideVerdict, findExcessLag, PROVING_KINDS } from '../model/decide-objective.ts';
import type { Targets } from '../schemas.ts';

const REFRESH_MS = 5000;
const COLOURS = {
  met: 'success',
  missed: 'error',
  lagging: 'error',
  failedSince: 'error',
  unmeasured: 'warning',
  old: 'warning',
};

interface Props {
  readonly current: DrStatus['rpo'] | undefined;
  /** Undefined while they cannot be read. */
  readonly drills: readonly DrillView[] | undefined;
  readonly open: (drill: DrillView) => void;
}

function Tile(props: {
  readonly title: string;
  readonly value: string;
  readonly tag?: ReactNode;
  readonly children: ReactNode;
}): ReactNode {
  const { title, value, tag, children } = props;
  return (
    <Col xs={24} lg={8}>
      <Card size="small" role="region" aria-label={title} style={{ height: '100%' }}>
        <Statistic title={title} value={value} formatter={() => value} suffix={tag} />
        {children}
      </Card>
    </Col>
  );
}

function Objective({ name, current }: Pick<Props, 'current'> & { readonly name: 'rto' | 'rpo' }): ReactNode {
  const { t, minute, word } = useTranslator();
  const seconds = (count: number): string => t('common.seconds', { count });
  const mayEdit = useHasRole(...OPERATOR_ROLES);
  const query = useApi('GET /api/recovery', { refetchInterval: REFRESH_MS });
  const title = t(`recovery.${name}`);
  const { storeMs = null, recordingsMs = null } = current ?? {};
  const note = (
    <div className="hint">
      {name === 'rto'
        ? t('recovery.rtoHelp')
        : t('recovery.current', { store: lagText(t, storeMs), recordings: lagText(t, recordingsMs) })}
    </div>
  );
  if (query.data === undefined)
    return (
      <Tile title={title} value={query.isFetched ? t('recovery.unknown') : '…'}>
        {note}
      </Tile>
    );
  const { [name]: proof, targets } = query.data;
  const target = targets[`${name}Seconds`];
  const excessMs = name === 'rpo' ? findExcessLag({ storeMs, recordingsMs }, target) : undefined;
  const verdict =
    excessMs === undefined ? decideVerdict(proof, target, name === 'rpo' ? storeMs : undefined) : 'lagging';
  const proved = proof === null ? t('recovery.neverProved') : seconds(Math.ceil(proof.ms / 100) / 10);
  const save = (values: Targets, version: string) =>
    callApi('POST /api/recovery/targets', { body: { ...values, version: Number(version) } });
  return (
    <Tile
      title={title}
      value={excessMs === undefined ? proved : lagText(t, excessMs)}
      tag={
        verdict !== 'unproved' &&
        verdict !== 'noTarget' && <Tag color={COLOURS[verdict]}>{t(`recovery.verdict.${verdict}`)}</Tag>
      }
    >
      {target === null ? t('recovery.noTarget') : t('recovery.target', { time: seconds(target) })}
      {mayEdit && (
        <DialogButton
          type="link"
          size="small"
          label={t('recovery.setTargets')}
          onClosed={() => void query.refetch()}
        >
          {(close) => (
            <FormFrame<Targets>
              title={t('recovery.setTargets')}
              initial={targets}
              revision={String(targets.version)}
              send={save}
              close={close}
            >
              <IntegerField name="rtoSeconds" label={t('recovery.seconds', { name: 'RTO' })} />
              <IntegerField name="rpoSeconds" label={t('recovery.seconds', { name: 'RPO' })} />
            </FormFrame>
          )}
        </DialogButton>
      )}
      {proof !== null && excessMs === undefined && (
        <div>
          {t('recovery.proved', { time: minute(proof.wallMs), kind: word('operationKind', proof.kind) })}
        </div>
      )}
      {note}
    </Tile>
  );
}

export function Objectives({ current, drills, open }: Props): ReactNode {
  const { t, minute, word } = useTranslator();
  const mayStart = useHasRole(...OPERATOR_ROLES);
  const possible = drills?.filter(({ choices }) => choices.length > 0) ?? [];
  const isKnown = drills?.every(({ schedule }) => schedule !== null) === true;
  const planned = possible
    .flatMap(({ kind, nextWallMs }) => (nextWallMs === null ? [] : { kind, nextWallMs }))
    .toSorted((a, b) => a.nextWallMs - b.nextWallMs);
  const [next] = planned;
  const shadow = possible.find(({ kind }) => kind === 'shadow');
  const none = t(isKnown ? 'drills.schedule.never' : 'recovery.unknown');
  return (
    <Row gutter={[14, 14]} className="gap-below">
      <Objective name="rto" current={current} />
      <Objective name="rpo" current={current} />
      <Tile title={t('recovery.next')} value={next === undefined ? none : minute(next.nextWallMs)}>
        {next !== undefined && word('drill', next.kind)}
        {isKnown && !planned.some(({ kind }) => PROVING_KINDS.includes(kind)) && (
          <div className="hint">{t('recovery.notMeasuring')}</div>
        )}
        {mayStart && shadow !== undefined && (
          <div>
            <Button type="primary" onClick={() => open(shadow)}>
              {t('recovery.measure')}
            </Button>
          </div>
        )}
      </Tile>
    </Row>
  );
}
