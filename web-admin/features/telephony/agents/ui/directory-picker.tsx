/** A searchable list of departments, colleagues and the phone book with their presence, which also accepts a number. */
import { Input } from 'antd';
import { useEffect, useId, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { lowerText } from '#cluster/base/plain-text.ts';
import { findPlainPhone } from '#cluster/base/written-phones.ts';
import type { PhoneDestination } from '#cluster/contracts/phone-control.ts';
import { codeText, useI18n } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { rank } from '#web-admin/ui/search/rank.ts';
import { usePinyin } from '#web-admin/ui/search/use-pinyin.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useDialogFocus } from '#web-admin/ui/use-dialog-focus.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { usePhoneBook } from '../../phone-book/ui/use-phone-book.ts';
import { useSeatPart } from './use-seat.ts';

interface Entry {
  readonly key: string;
  readonly to: PhoneDestination;
  readonly name: string;
  readonly detail: string;
  readonly presence: string;
  /** The colour of the presence dot, which also orders the colleagues. */
  readonly tone: (typeof TONES)[number];
  readonly names?: readonly string[];
  /** An entry of the phone book that is not closed. */
  readonly isOneClick?: boolean;
}

const TONES = ['good', 'warn', 'bad', 'unknown'] as const;
const SEAT_TONES: Readonly<Record<string, Entry['tone']>> = {
  ready: 'good',
  wrapUp: 'warn',
  notReady: 'warn',
  talking: 'bad',
};
const OFFICE_TONES = { open: 'good', closed: 'bad', unknown: 'unknown' } as const;
const SHOWN_MAX = 60;
const PRESENCE_INTERVAL_MS = 1000;

function useEntries(hasDepartments: boolean): readonly Entry[] {
  const { t, language, department, agent } = useTranslator();
  const { directory } = useSite();
  // The workspace's stream has only the agent's own seat. Until the others arrive, it provides the departments.
  const { data: site } = useApi('GET /api/live', { refetchInterval: PRESENCE_INTERVAL_MS });
  const live = useSeatPart((own, streamed) => {
    const { seats, queues } = site ?? streamed;
    return {
      seats: seats.filter(({ seatId }) => seatId !== own.seatId),
      queues: hasDepartments ? queues : [],
    };
  });
  const departments = (live?.queues ?? []).map(({ departmentId, seatsIn, seatsReady, waiting }): Entry => ({
    key: `department ${departmentId}`,
    to: { departmentId },
    name: department(departmentId),
    detail: t('directory.queue'),
    presence: seatsIn === 0 ? t('directory.unstaffed') : t('directory.load', { ready: seatsReady, waiting }),
    tone: seatsReady > 0 ? 'good' : seatsIn > 0 ? 'warn' : 'unknown',
  }));
  const colleagues = (live?.seats ?? []).map((seat): Entry => {
    const { extension, agentId, departmentIds, isReachable } = seat;
    const state = isReachable ? seat.state : 'unreachable';
    const reason = directory.reasons.find(({ code }) => state === 'notReady' && code === seat.reason);
    return {
      key: `seat ${seat.seatId}`,
      to: { number: extension },
      name: `${extension} ${agent(agentId)}`,
      detail: departmentIds.map(department).join(' · '),
      presence: reason?.names[language] ?? codeText(t, 'seatState', state),
      tone: SEAT_TONES[state] ?? 'unknown',
    };
  });
  return [...departments, ...colleagues.sort((a, b) => TONES.indexOf(a.tone) - TONES.indexOf(b.tone))];
}

/** Returns what matches the typed text, best first. */
function useFound(typed: string, hasDepartments: boolean): readonly Entry[] {
  const { t } = useI18n();
  const pinyin = usePinyin().data?.match;
  const offices = usePhoneBook(typed)
    .found.slice(0, SHOWN_MAX)
    .map(
      ({
        name,
        names,
        context,
        otherNames,
        number,
        outsideNumber,
        extension,
        remark,
        hours,
        state,
      }): Entry => ({
        key: `office ${name}`,
        to: { number },
        name,
        names: [...names, ...context],
        detail: [
          number,
          outsideNumber && `${t('phoneBook.outsideNumber')} ${outsideNumber}`,
          extension && `${t('phoneBook.extension')} ${extension}`,
          remark,
          state === 'closed' ? hours : otherNames,
        ]
          .filter(Boolean)
          .join(' · '),
        presence: state === 'unknown' ? '' : t(`officeState.${state}`),
        tone: OFFICE_TONES[state],
        isOneClick: state !== 'closed',
      }),
    );
  const all = [...useEntries(hasDepartments), ...offices];
  const searchable = all.map((entry) => ({ names: [entry.name], context: [entry.detail], ...entry }));
  return typed === '' ? all : rank(searchable, typed, pinyin);
}

interface DirectoryPickerProps {
  /** Called on Enter and on a double click. */
  readonly onPick: (to: PhoneDestination, hasShift: boolean) => void;
  /** Renders the buttons for the selected entry. */
  readonly actions: (to: PhoneDestination | undefined) => ReactNode;
  readonly hasDepartments?: boolean;
  /** The text on an entry of the phone book whose click does the same as Shift+Enter. */
  readonly oneClickText?: string | undefined;
}

export function DirectoryPicker(props: DirectoryPickerProps): ReactNode {
  const { onPick, actions, hasDepartments = true, oneClickText } = props;
  const { t } = useI18n();
  const id = useId();
  const list = useRef<HTMLUListElement>(null);
  const input = useDialogFocus();
  const [text, setText] = useState('');
  // Presence changes reorder the list, so the selection is kept by key.
  const [selectedKey, setSelectedKey] = useState<string>();
  const wanted = lowerText(text);
  const number = findPlainPhone(wanted) ?? '';
  const found = useFound(wanted, hasDepartments);
  const exact = found.find(({ to }) => 'number' in to && to.number === number);
  const typed: Entry = {
    key: 'typed',
    to: { number },
    name: number,
    detail: t('common.phoneNumber'),
    presence: '',
    tone: 'unknown',
  };
  const first = number === '' ? [] : [exact ?? typed];
  const entries = [...first, ...found.filter((one) => !first.includes(one))].slice(0, SHOWN_MAX);
  // Nothing is selected at first, so that a stray Enter sends the caller nowhere.
  const at =
    selectedKey === undefined && wanted !== '' ? 0 : entries.findIndex(({ key }) => key === selectedKey);
  const selected = entries[at];
  useEffect(() => {
    list.current?.children[at]?.scrollIntoView({ block: 'nearest' });
  }, [at]);
  const press = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing) return;
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      const next = at + (event.key === 'ArrowDown' ? 1 : -1);
      setSelectedKey(entries[Math.max(0, Math.min(next, entries.length - 1))]?.key);
    } else if (event.key === 'Enter' && selected !== undefined) {
      event.preventDefault();
      onPick(selected.to, event.shiftKey);
    }
  };
  return (
    <div className="directory">
      <Input
        ref={input}
        role="combobox"
        aria-expanded
        aria-controls={id}
        aria-activedescendant={selected && `${id}-${String(at)}`}
        aria-label={t('directory.search')}
        placeholder={t('directory.search')}
        autoComplete="off"
        maxLength={40}
        value={text}
        onKeyDown={press}
        onChange={({ target }) => {
          setText(target.value);
          setSelectedKey(undefined);
        }}
      />
      <ul ref={list} id={id} role="listbox" aria-label={t('directory.title')} hidden={entries.length === 0}>
        {entries.map(({ key, to, name, detail, presence, tone, isOneClick }, index) => (
          <li
            key={key}
            id={`${id}-${String(index)}`}
            role="option"
            aria-selected={index === at}
            onClick={() => {
              setSelectedKey(key);
            }}
            onDoubleClick={() => {
              onPick(to, false);
            }}
          >
            <span className={`dot dot-${tone}`} aria-hidden="true" />
            <b>{name}</b>
            <span className="hint">{detail}</span>
            <span>{presence}</span>
            {isOneClick === true && oneClickText !== undefined && (
              // An option may contain no button. The keyboard has Shift+Enter.
              <span className="directory-go" aria-hidden="true" onClick={() => onPick(to, true)}>
                {oneClickText}
              </span>
            )}
          </li>
        ))}
      </ul>
      {entries.length === 0 ? <p className="hint">{t('directory.none')}</p> : null}
      <div className="directory-actions">{actions(selected?.to)}</div>
    </div>
  );
}
