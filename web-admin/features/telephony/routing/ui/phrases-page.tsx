/** The phrases page: the keyword rules of the routing config. It shares its draft and versions with the routing page. */
import { ArrowUpOutlined, DownOutlined, EditOutlined, PlusOutlined } from '@ant-design/icons';
import { Button, Card, Dropdown } from 'antd';
import { useState, type ReactNode } from 'react';
import { isOwnRule } from '#cluster/rules/assistant/model/topics.ts';
import type { Routing } from '#cluster/schema/routing.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { column, DataTable } from '#web-admin/ui/table.tsx';
import { moveRuleUp, RECOMMENDED, withRecommended, type KeywordRule } from '../model/edit-phrases.ts';
import { findRowProblems, type FieldProblem } from '../model/edit-routing.ts';
import { ActionTag, Examples, useRuleName } from './phrase-trial.tsx';
import './phrases.css';
import { RoutingFrame } from './routing-page.tsx';
import { DraftBar, EditedRule, useRules, type Edited, type RulesProps } from './rules.tsx';
import { TryBox } from './try-box.tsx';
import { useReadings } from './use-classifier.ts';

const PHRASES_SHOWN = 8;

function PhraseTable(props: {
  readonly routing: Routing;
  readonly problems: readonly FieldProblem[];
  readonly mayChange: boolean;
  readonly edit: (at: number) => void;
  readonly moveUp: (at: number) => void;
}): ReactNode {
  const { routing, problems, mayChange, edit, moveUp } = props;
  const t = useTexts();
  const nameOf = useRuleName();
  const wrong = new Set(findRowProblems(problems, 'keywords').map(({ at }) => at));
  const listOf = (items: readonly string[] = []): string => items.join(t('rule.keywordJoin'));
  const buttons = (rule: KeywordRule, at: number): ReactNode => (
    <>
      <SmallButton
        type="text"
        icon={<ArrowUpOutlined />}
        disabled={at === 0}
        aria-label={`${t('phrases.moveUp')} ${nameOf(rule)}`}
        onClick={() => moveUp(at)}
      />
      <SmallButton
        type="text"
        icon={<EditOutlined />}
        aria-label={`${t('common.edit')} ${nameOf(rule)}`}
        onClick={() => edit(at)}
      />
    </>
  );
  return (
    <DataTable<KeywordRule>
      rowKey="id"
      rows={routing.keywords}
      emptyText={t('phrases.empty')}
      rowClassName={(_, at) => (wrong.has(at) ? 'row-wrong' : '')}
      expandable={{
        columnTitle: <span className="only-heard">{t('phrases.showAll')}</span>,
        expandedRowRender: (rule) =>
          (['keywords', 'exceptions', 'examples'] as const).map((name) => (
            <p key={name}>
              <b>{t(`rule.${name}`)}</b> {listOf(rule[name])}
            </p>
          )),
      }}
      columns={[
        column(t('phrases.intent'), (rule) => (
          <>
            <b>{nameOf(rule)}</b>{' '}
            <span className="hint">{t('phrases.count', { count: rule.keywords.length })}</span>
            <div className="hint phrase-list">{listOf(rule.keywords.slice(0, PHRASES_SHOWN))}</div>
            {!isOwnRule(rule) && <div className="hint">{t('phrases.topic')}</div>}
          </>
        )),
        column(t('rule.action'), (rule) => (
          <>
            <ActionTag rule={rule} routing={routing} />
            <div className="hint phrase-list">
              {t(
                rule.isOnlyWhenAsked === true && rule.action.kind !== 'emergency'
                  ? 'phrases.whenAsked'
                  : `phrases.${rule.action.kind === 'emergency' ? 'always' : 'alsoInQueue'}`,
              )}
            </div>
          </>
        )),
        column(<span className="only-heard">{t('common.edit')}</span>, buttons, {
          width: 72,
          hidden: !mayChange,
        }),
      ]}
    />
  );
}

function Phrases({ active, mayChange, again, describeRun }: RulesProps): ReactNode {
  const { t, language } = useI18n();
  const rules = useRules(active, again);
  const { routing, problems, change } = rules;
  const [edited, setEdited] = useState<Edited>();
  const { data: readings } = useReadings();
  const recommended = RECOMMENDED.map((one) => ({
    key: one.id,
    label: one.names[language],
    onClick: () => {
      const at = routing.keywords.findIndex(({ id }) => id === one.id);
      setEdited({
        section: 'keywords',
        at: at < 0 ? undefined : at,
        preset: withRecommended(routing.keywords, one),
      });
    },
  }));
  return (
    <>
      <DraftBar rules={rules} active={active} describeRun={describeRun} />
      {routing.keywords.some(({ action }) => action.kind === 'emergency') ? null : (
        <Notice type="warning" title={t('phrases.noEmergency')} />
      )}
      <div className="phrases">
        <Card size="small">
          <PhraseTable
            routing={routing}
            problems={problems}
            mayChange={mayChange}
            edit={(at) => {
              setEdited({ section: 'keywords', at });
            }}
            moveUp={(at) => {
              change(moveRuleUp(routing, at), () => []);
            }}
          />
          <p className="hint">{t('phrases.orderHelp')}</p>
          {mayChange ? (
            <>
              <Button
                icon={<PlusOutlined />}
                onClick={() => {
                  setEdited({ section: 'keywords', at: undefined });
                }}
              >
                {t('rule.new')}
              </Button>{' '}
              <Dropdown trigger={['click']} menu={{ items: recommended }}>
                <Button>
                  {t('phrases.recommended')} <DownOutlined aria-hidden="true" />
                </Button>
              </Dropdown>
            </>
          ) : null}
        </Card>
        <TryBox draft={routing}>
          {readings && <Examples active={active.routing} draft={routing} readings={readings} />}
        </TryBox>
      </div>
      <EditedRule rules={rules} edited={edited} setEdited={setEdited} />
    </>
  );
}

export default function PhrasesPage(): ReactNode {
  return <RoutingFrame title="nav.phrases" editor={Phrases} />;
}
