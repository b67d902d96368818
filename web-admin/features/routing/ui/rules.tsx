/**
 * Shows the active routing rules and edits a draft of them row by row. The server validates the draft and saves it as a
 * new version, which affects no calls until it is activated.
 */
import { PlusOutlined } from '@ant-design/icons';
import { Alert, Button, Card, Input, Tabs } from 'antd';
import { useCallback, useEffect, useState, type ReactNode } from 'react';
import type { Routing } from '../../../../firmware-config/schema/routing.ts';
import {
  findRowProblems,
  problemsAfter,
  putRow,
  readRouting,
  removeRow,
  SECTIONS,
  withEmergencyKey,
  type Section,
} from '../model/edit-routing.ts';
import { callApi, toApiError } from '../../../ui/api.ts';
import { useSubmission, type Submission } from '../../../ui/form-frame.tsx';
import { useTexts } from '../../../ui/i18n.tsx';
import { RuleForm } from './rule-forms.tsx';
import { RuleTable } from './rule-tables.tsx';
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

function DraftBar(props: {
  readonly draft: Draft;
  readonly active: Active;
  readonly sending: Submission;
  readonly propose: () => void;
  readonly drop: () => void;
}): ReactNode {
  const { draft, active, sending, propose, drop } = props;
  const t = useTexts();
  const isKept = draft.keptAs !== undefined;
  const isOutdated = !isKept && draft.basedOn !== active.version;
  const text = isKept ? 'routing.draftKept' : isOutdated ? 'routing.draftOutrun' : 'routing.draft';
  return (
    <>
      <Alert
        showIcon
        type={isKept ? 'success' : isOutdated ? 'warning' : 'info'}
        title={t(text, { version: draft.keptAs ?? draft.basedOn })}
        action={
          <>
            {isKept ? null : (
              <Button type="primary" loading={sending.isBusy} onClick={propose}>
                {t('routing.proposeSend')}
              </Button>
            )}{' '}
            <Button onClick={drop}>{t(isKept ? 'routing.closeDraft' : 'routing.drop')}</Button>
          </>
        }
      />
      {sending.notice}
    </>
  );
}

/** Returns the draft and the operations on it. */
function useRules(active: Active, again: () => void) {
  const [draft, setDraft] = useDraft();
  const sending = useSubmission();
  const drop = useCallback(() => {
    setDraft(() => undefined);
  }, [setDraft]);
  useEffect(() => {
    // The draft's version has been activated, so the draft is no longer needed.
    if (draft?.keptAs === active.version) drop();
  }, [active.version, draft?.keptAs, drop]);
  const change = (routing: Routing, decide = (problems: Draft['problems']) => problems): void => {
    setDraft((before) => ({
      routing,
      basedOn: before?.basedOn ?? active.version,
      problems: decide(before?.problems ?? []),
      keptAs: undefined,
    }));
  };
  const propose = (): void => {
    if (draft === undefined) return;
    /** Applies the server's result only if the draft has not been edited since it was sent. */
    const note = (found: Partial<Draft>): void => {
      setDraft((now) => (now?.routing === draft.routing ? { ...now, ...found } : now));
    };
    sending.send(
      async () => {
        try {
          const kept = await callApi('POST /api/routing/versions', { body: { config: draft.routing } });
          note({ problems: [], keptAs: kept.version });
        } catch (error) {
          note({ problems: toApiError(error).body.fields ?? [] });
          throw error;
        }
      },
      () => {
        again();
      },
    );
  };
  return { draft, sending, change, propose, drop };
}

interface Edited {
  readonly section: Section;
  readonly at: number | undefined;
}

function SectionTable(props: {
  readonly section: Section;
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

export function Rules(props: {
  readonly active: Active;
  readonly mayChange: boolean;
  readonly again: () => void;
}): ReactNode {
  const { active, mayChange, again } = props;
  const t = useTexts();
  const { draft, sending, change, propose, drop } = useRules(active, again);
  const [edited, setEdited] = useState<Edited>();
  const routing = draft?.routing ?? active.routing;
  const problems = draft?.problems ?? [];
  const tables = SECTIONS.map((section) => ({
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
  }));
  const whole = {
    key: 'config',
    label: 'JSON',
    children: <JsonEditor routing={routing} change={change} />,
  };
  const close = (): void => {
    setEdited(undefined);
  };
  const put = ({ section, at }: Edited, row: object): void => {
    change(withEmergencyKey(putRow(routing, section, at, row)), (before) =>
      at === undefined ? before : problemsAfter(before, section, { at, isGone: false }),
    );
  };
  const remove = ({ section, at }: Edited): void => {
    if (at !== undefined)
      change(removeRow(routing, section, at), (before) =>
        problemsAfter(before, section, { at, isGone: true }),
      );
    close();
  };
  return (
    <Card size="small">
      {draft === undefined ? null : (
        <DraftBar draft={draft} active={active} sending={sending} propose={propose} drop={drop} />
      )}
      <Tabs items={[...tables, ...(mayChange ? [whole] : [])]} />
      {edited === undefined ? null : (
        <RuleForm
          {...edited}
          routing={routing}
          close={close}
          problems={findRowProblems(problems, edited.section).filter(({ at }) => at === edited.at)}
          put={(row) => {
            put(edited, row);
          }}
          remove={() => {
            remove(edited);
          }}
        />
      )}
    </Card>
  );
}
