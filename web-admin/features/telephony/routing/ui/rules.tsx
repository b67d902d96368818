/**
 * Shows the active routing rules and edits a draft of them row by row. The server validates the draft and saves it as a
 * new version, which affects no calls until it is activated.
 */
import { PlusOutlined } from '@ant-design/icons';
import { Button, Card, Input, Tabs } from 'antd';
import { useCallback, useEffect, useState, type ReactNode } from 'react';
import type { Routing } from '#cluster/schema/routing.ts';
import { planDefaultOutbound } from '#firmware-config/schema/default-outbound.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import {
  findRowProblems,
  problemsAfter,
  putRow,
  readRouting,
  rebaseDraft,
  removeRow,
  SECTIONS,
  withEmergencyKey,
  type RuleSection,
} from '../model/edit-routing.ts';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { ConfirmButton } from '#web-admin/ui/buttons.tsx';
import { useLeaveWarning } from '#web-admin/ui/leave-warning.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useConfirmLive } from '../../../platform/config-versions/ui/use-live-change.ts';
import { useFlowNames } from './flow-name.tsx';
import { MissingDepartments } from './missing-departments.tsx';
import { RuleForm } from './rule-forms.tsx';
import { RuleTable, type TableSection } from './rule-tables.tsx';
import { useDraft, type Draft } from './use-draft.ts';

interface Active {
  readonly version: number;
  readonly routing: Routing;
}

function write(routing: Routing): string {
  return JSON.stringify(routing, undefined, 2);
}

/**
 * JSON editor for the whole configuration, including what no table shows: the number plan and the destination of
 * unmatched numbers.
 */
function JsonEditor(props: {
  readonly routing: Routing;
  readonly change: (routing: Routing) => void;
}): ReactNode {
  const { routing, change } = props;
  const t = useTexts();
  /** The text as typed. It survives background refreshes unless the rules have actually changed. */
  const [typed, setTyped] = useState<{ readonly text: string; readonly rules: string }>();
  const rules = write(routing);
  const text = typed?.rules === rules ? typed.text : rules;
  const read = (next: string): Routing | undefined => {
    try {
      return readRouting(JSON.parse(next));
    } catch {
      return undefined;
    }
  };
  const isWrong = read(text) === undefined;
  return (
    <>
      <p className="hint">{t('routing.configHelp')}</p>
      <Input.TextArea
        rows={16}
        className="config"
        value={text}
        aria-label={t('routing.config')}
        status={isWrong ? 'error' : ''}
        onChange={(event) => {
          const next = read(event.target.value);
          setTyped({ text: event.target.value, rules: next === undefined ? rules : write(next) });
          if (next !== undefined) change(next);
        }}
      />
      {isWrong ? <p className="bad-text">{t('routing.noConfig')}</p> : null}
    </>
  );
}

export function DraftBar(
  props: Pick<RulesProps, 'active' | 'describeRun'> & { readonly rules: DraftRules },
): ReactNode {
  const { rules, active, describeRun } = props;
  const { draft, sending, propose, drop } = rules;
  const t = useTexts();
  if (draft === undefined) return null;
  const isKept = draft.keptAs !== undefined;
  const isOutdated = draft.basedOn !== active.version;
  const text = isOutdated ? 'routing.draftOutrun' : isKept ? 'routing.draftKept' : 'routing.draft';
  return (
    <div className="draft-bar">
      <Notice
        type="warning"
        title={t(text, { version: isOutdated ? draft.basedOn : (draft.keptAs ?? draft.basedOn) })}
        action={
          <>
            <ConfirmButton
              type="primary"
              disabled={sending.isBusy || isOutdated}
              label={t('rollout.save')}
              question={describeRun(draft.keptAs ?? 0)}
              onConfirm={() => propose(true)}
            />{' '}
            {isKept ? null : (
              <Button loading={sending.isBusy} onClick={() => propose(false)}>
                {t('routing.proposeSend')}
              </Button>
            )}{' '}
            <Button onClick={drop}>{t(isKept ? 'routing.closeDraft' : 'common.discardDraft')}</Button>
          </>
        }
      />
      {sending.notice}
    </div>
  );
}

const DRAFT_ROUTES = ['routing', 'phrases'];

/** Returns the draft and the operations on it. */
export function useRules(active: Active, again: () => void) {
  const [draft, setDraft] = useDraft();
  const sending = useSubmission({ reload: again });
  const confirmLive = useConfirmLive('routing');
  useLeaveWarning(draft !== undefined, DRAFT_ROUTES);
  const drop = useCallback(() => {
    setDraft(() => undefined);
  }, [setDraft]);
  useEffect(() => {
    // The draft's version has been activated, so the draft is no longer needed.
    if (draft?.keptAs === active.version) drop();
    else if (draft !== undefined && draft.basedOn !== active.version) {
      const routing = rebaseDraft(draft.base, draft.routing, active.routing);
      if (routing !== undefined)
        setDraft(() => ({
          ...draft,
          routing,
          base: active.routing,
          basedOn: active.version,
          keptAs: undefined,
        }));
    }
  }, [active, draft, drop, setDraft]);
  const change = (routing: Routing, decide = (problems: Draft['problems']) => problems): void => {
    setDraft((before) => ({
      routing,
      base: before?.base ?? active.routing,
      basedOn: before?.basedOn ?? active.version,
      problems: decide(before?.problems ?? []),
      keptAs: undefined,
    }));
  };
  const propose = (activates: boolean): void => {
    if (draft === undefined) return;
    /** Applies the server's result only if the draft has not been edited since it was sent. */
    const note = (found: Partial<Draft>): void => {
      setDraft((now) => (now?.routing === draft.routing ? { ...now, ...found } : now));
    };
    sending.send(async () => {
      try {
        const kept = await callApi('POST /api/routing/versions', { body: { config: draft.routing } });
        note({ problems: [], keptAs: kept.version });
        const input = { params: { version: kept.version }, query: { insteadOf: draft.basedOn } };
        if (activates) await confirmLive(callApi('POST /api/routing/versions/:version/activate', input));
      } catch (error) {
        note({ problems: toApiError(error).body.fields ?? [] });
        throw error;
      }
    });
  };
  const { routing, problems } = draft ?? { routing: active.routing, problems: [] };
  return { draft, routing, problems, sending, change, propose, drop };
}

type DraftRules = ReturnType<typeof useRules>;

export interface Edited {
  readonly section: RuleSection;
  readonly at: number | undefined;
  /** The values with which the form opens, if they are not the row's. */
  readonly preset?: Readonly<Record<string, unknown>>;
}

function SectionTable(props: {
  readonly section: TableSection;
  readonly routing: Routing;
  readonly problems: Draft['problems'];
  /** Undefined if the user may not edit. */
  readonly edit: ((edited: Edited) => void) | undefined;
}): ReactNode {
  const { section, routing, problems, edit } = props;
  const t = useTexts();
  const open =
    edit === undefined
      ? undefined
      : (at: number | undefined): void => {
          edit({ section, at });
        };
  return (
    <>
      <RuleTable section={section} routing={routing} problems={problems} edit={open} />
      {open === undefined ? null : (
        <Button
          icon={<PlusOutlined />}
          className="gap-above"
          onClick={() => {
            open(undefined);
          }}
        >
          {t('rule.new')}
        </Button>
      )}
    </>
  );
}

/** The form of the rule that is being edited, if any. */
export function EditedRule(props: {
  readonly rules: DraftRules;
  readonly edited: Edited | undefined;
  readonly setEdited: (edited: undefined) => void;
}): ReactNode {
  const { rules, edited, setEdited } = props;
  if (edited === undefined) return null;
  const { routing, problems, change } = rules;
  const { section, at } = edited;
  const close = (): void => {
    setEdited(undefined);
  };
  return (
    <RuleForm
      {...edited}
      routing={routing}
      close={close}
      problems={findRowProblems(problems, section).filter((problem) => problem.at === at)}
      put={(row) => {
        change(withEmergencyKey(putRow(routing, section, at, row)), (before) =>
          at === undefined ? before : problemsAfter(before, section, { at, isGone: false }),
        );
      }}
      remove={() => {
        if (at !== undefined)
          change(removeRow(routing, section, at), (before) =>
            problemsAfter(before, section, { at, isGone: true }),
          );
      }}
    />
  );
}

/** Warns if the flow of a number names a department that these rules lack. */
function FlowWarnings({ routing: { numbers, departments } }: { readonly routing: Routing }): ReactNode {
  const flows = useFlowNames().filter(({ id }) => numbers.some(({ flowId }) => flowId === id));
  return <MissingDepartments flows={flows} departments={departments} />;
}

/** Offers the wizard's outbound rules to a site that was installed before it had a carrier. */
function DefaultOutbound({ rules: { routing, change } }: { readonly rules: DraftRules }): ReactNode {
  const t = useTexts();
  // A backup trunk needs no rule of its own.
  const trunk = useSite().directory.trunks.find(({ backupFor }) => backupFor === undefined);
  if (trunk === undefined || routing.outbound.length > 0) return null;
  const add = (): void =>
    change({ ...routing, outbound: planDefaultOutbound(routing.numberPlan.countryCode, [trunk.id]) });
  return (
    <Notice
      type="warning"
      title={t('routing.noOutbound', { trunk: trunk.name ?? trunk.id })}
      action={<Button onClick={add}>{t('routing.addDefaultOutbound')}</Button>}
    />
  );
}

export interface RulesProps {
  readonly active: Active;
  readonly mayChange: boolean;
  readonly again: () => void;
  /** Says what the dry run of a version has found. */
  readonly describeRun: (version: number) => string;
}

export function Rules({ active, mayChange, again, describeRun }: RulesProps): ReactNode {
  const t = useTexts();
  const rules = useRules(active, again);
  const { routing, problems, change } = rules;
  const [edited, setEdited] = useState<Edited>();
  // Keyword rules and departments have their own pages.
  const tables = SECTIONS.filter((section) => section !== 'keywords' && section !== 'departments').map(
    (section) => ({
      key: section,
      label: `${t(`rules.${section}`)} ${String(routing[section].length)}`,
      children: (
        <SectionTable
          section={section}
          routing={routing}
          problems={problems}
          edit={mayChange ? setEdited : undefined}
        />
      ),
    }),
  );
  const whole = {
    key: 'config',
    label: 'JSON',
    children: <JsonEditor routing={routing} change={change} />,
  };
  return (
    <Card size="small">
      <DraftBar rules={rules} active={active} describeRun={describeRun} />
      {routing.numbers.some(({ flowId }) => flowId !== undefined) ? <FlowWarnings routing={routing} /> : null}
      {mayChange && <DefaultOutbound rules={rules} />}
      <Tabs items={[...tables, ...(mayChange ? [whole] : [])]} />
      <EditedRule rules={rules} edited={edited} setEdited={setEdited} />
    </Card>
  );
}
