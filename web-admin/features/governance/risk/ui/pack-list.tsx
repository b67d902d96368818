/** The rule packs and their steps, the trusted publishers and the feed. */
import { useQuery } from '@tanstack/react-query';
import { Alert, App, Button, Collapse, Flex, Form, Input, Popconfirm, Table, Tag, Upload } from 'antd';
import { useState, type ReactNode } from 'react';
import { BUILT_IN_PACK_ID, type RiskRule } from '#firmware-config/schema/risk.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame, useSubmission } from '#web-admin/ui/form-frame.tsx';
import { codeText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { FeedCheck, PackSource, PackStep, PackView } from '../api.ts';
import { RISK_SOURCE_MANAGERS } from '../model/roles.ts';
import { useRisk } from './use-risk.ts';

interface PackProps {
  readonly pack: PackView;
  readonly active: PackView | undefined;
}

const TRIAL_TIMEOUT_MS = 120_000;
const STATE_COLOURS: Partial<Record<PackView['state'], string>> = {
  active: 'green',
  shadow: 'blue',
  received: 'gold',
};

function stepsOf({ packId, state, trial }: PackView): readonly PackStep[] {
  if (state === 'received') return trial === null ? ['trial', 'reject'] : ['shadow', 'trial', 'reject'];
  if (state === 'shadow') return ['approve', 'trial', 'reject'];
  return state === 'active' && packId !== BUILT_IN_PACK_ID ? ['rollback'] : [];
}

function Steps({ pack }: Pick<PackProps, 'pack'>): ReactNode {
  const t = useTexts();
  const { reload } = useRisk();
  const { isBusy, notice, send } = useSubmission();
  const take = (step: PackStep): void => {
    const params = { packId: pack.packId, step };
    send(() => callApi('POST /api/risk/packs/:packId/:step', { params }, TRIAL_TIMEOUT_MS), reload);
  };
  return (
    <>
      <Flex wrap gap={8} align="center" className="gap-below">
        {stepsOf(pack).map((step, index) => {
          const isBarred = isBusy || (step === 'approve' && !pack.mayApprove);
          const type = index === 0 && step !== 'rollback' ? 'primary' : 'default';
          return step === 'trial' || step === 'shadow' ? (
            <Button key={step} type={type} loading={isBusy} onClick={() => take(step)}>
              {t(`riskStep.${step}`)}
            </Button>
          ) : (
            <Popconfirm
              key={step}
              title={t(`riskStepAsk.${step}`)}
              okText={t(`riskStep.${step}`)}
              disabled={isBarred}
              onConfirm={() => take(step)}
            >
              <Button type={type} disabled={isBarred}>
                {t(`riskStep.${step}`)}
              </Button>
            </Popconfirm>
          );
        })}
        {pack.state === 'shadow' && !pack.mayApprove && (
          <span className="hint">{t('error.RISK_SECOND_PERSON')}</span>
        )}
      </Flex>
      {notice}
    </>
  );
}

function Rules({ pack, active }: PackProps): ReactNode {
  const { t, language } = useI18n();
  const isPending = pack.state === 'received' || pack.state === 'shadow';
  const before = isPending ? (active?.rules ?? []) : pack.rules;
  const dropped = before.filter(({ id }) => pack.rules.every((rule) => rule.id !== id));
  const changeOf = (rule: RiskRule): ReactNode => {
    const old = before.find(({ id }) => id === rule.id);
    return JSON.stringify(old) !== JSON.stringify(rule) && <Tag>{t(old ? 'risk.changed' : 'risk.new')}</Tag>;
  };
  const eventsOf = (id: string) => pack.events.find(({ ruleId }) => ruleId === id);
  const trialOf = (id: string): string => {
    const result = pack.trial?.find(({ ruleId }) => ruleId === id);
    if (result === undefined) return '–';
    return t(result.isPartial ? 'risk.trialPartial' : 'risk.trialResult', {
      events: result.events,
      subjects: result.subjects,
    });
  };
  return (
    <>
      {dropped.length > 0 && (
        <Alert
          showIcon
          type="warning"
          className="gap-below"
          title={t('risk.dropped', { names: dropped.map(({ names }) => names[language]).join(', ') })}
        />
      )}
      <Table<RiskRule>
        size="small"
        rowKey="id"
        pagination={false}
        dataSource={pack.rules}
        columns={[
          {
            title: t('risk.rule'),
            render: (_, rule) => (
              <>
                {rule.names[language]} {changeOf(rule)}
              </>
            ),
          },
          {
            title: t('risk.threshold'),
            render: (_, { detector, threshold: count, windowMinutes: minutes, destinations }) =>
              t(`riskDetector.${detector}`, { count, minutes }) +
              (destinations
                ? ` (${destinations.map((one) => codeText(t, 'riskDestination', one)).join(', ')})`
                : ''),
          },
          {
            title: t('risk.action'),
            render: (_, { action, durationMinutes: minutes, opensCase }) =>
              t(opensCase === true ? 'risk.actionWithCase' : 'risk.actionFor', {
                action: t(`riskAction.${action}`),
                minutes,
              }),
          },
          { title: t('risk.trial'), hidden: pack.trial === null, render: (_, { id }) => trialOf(id) },
          {
            title: t('risk.shadowEvents'),
            hidden: pack.shadowBy === null,
            render: (_, { id }) => eventsOf(id)?.shadow ?? 0,
          },
          { title: t('risk.events'), hidden: isPending, render: (_, { id }) => eventsOf(id)?.live ?? 0 },
        ]}
      />
    </>
  );
}

function Pack({ pack, active }: PackProps): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const { mayEdit } = useRisk();
  const { publisher, expiresOn, receivedBy, shadowBy, shadowWallMs, approvedBy } = pack;
  const facts = [
    publisher === null ? t('risk.untrusted') : t('risk.signedBy', { name: publisher }),
    t('risk.validUntil', { date: expiresOn }),
    receivedBy === null ? [] : t('risk.uploadedBy', { name: receivedBy }),
    shadowBy === null
      ? []
      : t('risk.shadowBy', { name: shadowBy, time: timeText(shadowWallMs ?? 0, zone, true) }),
    approvedBy === null ? [] : t('risk.approvedBy', { name: approvedBy }),
  ];
  return (
    <>
      <p className="hint">
        {pack.packId === BUILT_IN_PACK_ID ? t('risk.builtInHelp') : facts.flat().join(' · ')}
      </p>
      {mayEdit && <Steps pack={pack} />}
      {pack.notices.map(({ ticketId, title, reviewBy: date }) => (
        <Alert
          key={ticketId}
          showIcon
          type="info"
          className="gap-below"
          title={t('risk.notice', { title, date })}
          action={
            mayEdit && (
              <Button size="small" href={`#/tickets/${ticketId}`}>
                {t('risk.reviewTask')}
              </Button>
            )
          }
        />
      ))}
      <Rules pack={pack} active={active} />
    </>
  );
}

function SourceDialog({
  source,
  close,
}: {
  readonly source: PackSource;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  return (
    <FormFrame<{ feedUrl: string; publishers: { name: string; publicKey: string }[] }>
      title={t('risk.source')}
      width={760}
      initial={{ feedUrl: source.feedUrl, publishers: [...source.publishers] }}
      send={(body) => callApi('PUT /api/risk/source', { body })}
      close={close}
    >
      <Form.Item name="feedUrl" label={t('risk.feedUrl')} extra={t('risk.feedUrlHelp')}>
        <Input />
      </Form.Item>
      <p>{t('risk.publishersHelp')}</p>
      <Form.List name="publishers">
        {(fields, { add, remove }) => (
          <>
            {fields.map(({ key, name }) => (
              <Flex key={key} gap={8} align="center">
                <Form.Item name={[name, 'name']} label={t('risk.publisher')}>
                  <Input />
                </Form.Item>
                <Form.Item
                  name={[name, 'publicKey']}
                  label={t('risk.publicKey')}
                  normalize={(typed: string) => typed.trim()}
                  style={{ flex: 1 }}
                >
                  <Input />
                </Form.Item>
                <Button onClick={() => remove(name)}>{t('risk.remove')}</Button>
              </Flex>
            ))}
            <Button className="gap-below" onClick={() => add({ name: '', publicKey: '' })}>
              {t('risk.addPublisher')}
            </Button>
          </>
        )}
      </Form.List>
    </FormFrame>
  );
}

function Sources({
  source,
  feedCheck,
}: {
  readonly source: PackSource;
  readonly feedCheck: FeedCheck | null;
}): ReactNode {
  const t = useTexts();
  const { account, settings } = useSite();
  const { message } = App.useApp();
  const { mayEdit, reload } = useRisk();
  const { isBusy, notice, send } = useSubmission();
  const [isEditing, setEditing] = useState(false);
  const mayTrust = hasRole(account, ...RISK_SOURCE_MANAGERS);
  const receive = (work: () => Promise<{ readonly isNew: boolean }>): void => {
    send(
      () => work().finally(reload),
      ({ isNew }) => void message.success(t(isNew ? 'risk.received' : 'risk.nothingNew')),
    );
  };
  return (
    <>
      <Flex wrap gap={8} align="center" className="gap-below">
        {mayEdit && (
          <Upload
            accept=".json,application/json"
            showUploadList={false}
            beforeUpload={(file) => {
              receive(async () => callApi('POST /api/risk/packs', { body: { file: await file.text() } }));
              return false;
            }}
          >
            <Button loading={isBusy}>{t('risk.upload')}</Button>
          </Upload>
        )}
        {source.feedUrl !== '' && (mayEdit || mayTrust) && (
          <Button loading={isBusy} onClick={() => receive(() => callApi('POST /api/risk/feed'))}>
            {t('risk.checkFeed')}
          </Button>
        )}
        {mayTrust && <Button onClick={() => setEditing(true)}>{t('risk.source')}</Button>}
        <span className="hint">
          {source.publishers.length === 0 ? t('risk.noPublisher') : t('risk.stepsHelp')}{' '}
          {feedCheck && t('risk.feedChecked', { time: timeText(feedCheck.wallMs, settings.zone, true) })}
        </span>
      </Flex>
      {notice ??
        (feedCheck?.error && (
          <Alert
            showIcon
            type="warning"
            className="gap-below"
            title={codeText(t, 'error', feedCheck.error)}
          />
        ))}
      {isEditing && (
        <SourceDialog
          source={source}
          close={() => {
            setEditing(false);
            reload();
          }}
        />
      )}
    </>
  );
}

export function PackList(): ReactNode {
  const t = useTexts();
  const query = useQuery({ queryKey: ['risk', 'packs'], queryFn: () => callApi('GET /api/risk/packs') });
  return (
    <QueryResult query={query}>
      {({ packs, source, feedCheck }) => (
        <>
          <Sources source={source} feedCheck={feedCheck} />
          <Collapse
            key={packs[0]?.packId}
            size="small"
            defaultActiveKey={packs.slice(0, 1).map(({ packId }) => packId)}
            items={packs.map((pack) => ({
              key: pack.packId,
              label: (
                <>
                  {pack.packId === BUILT_IN_PACK_ID
                    ? t('risk.builtIn')
                    : t('risk.packName', { name: pack.name, version: pack.version })}{' '}
                  <Tag color={STATE_COLOURS[pack.state] ?? 'default'}>{t(`riskPack.${pack.state}`)}</Tag>
                </>
              ),
              children: <Pack pack={pack} active={packs.find(({ state }) => state === 'active')} />,
            }))}
          />
        </>
      )}
    </QueryResult>
  );
}
