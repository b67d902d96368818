/** The text box for a reply. Typing a slash first lists the canned replies. */
import { Input, type GetRef } from 'antd';
import { useEffect, useId, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import type { CannedReply, ConversationSummary } from '#appliance/business/channels/inbox/schemas.ts';
import { lowerText } from '#cluster/base/plain-text.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { REPLY_LENGTH_MAX } from '#appliance/business/channels/inbox/model/limits.ts';
import type { Replies } from './use-inbox.ts';

/** With a Chinese input method, the slash key types 、. */
const SEARCH = /^[/、](.*)$/;

function useCannedReplies(departmentId: string | null, typed: string): readonly CannedReply[] | undefined {
  const { data } = useApi('GET /api/canned-replies');
  const wanted = SEARCH.exec(lowerText(typed))?.[1]?.trim();
  if (wanted === undefined) return undefined;
  return [departmentId, '']
    .flatMap((id) => data?.sets.find((set) => set.departmentId === id)?.replies ?? [])
    .filter(({ title, text }) => lowerText(`${title} ${text}`).includes(wanted));
}

interface ComposerProps {
  readonly conversation: ConversationSummary;
  readonly replies: Replies;
}

export function Composer({
  conversation: { conversationId, departmentId },
  replies,
}: ComposerProps): ReactNode {
  const t = useTexts();
  const listId = useId();
  const box = useRef<GetRef<typeof Input.TextArea>>(null);
  const [typed, setTyped] = useState(replies.drafts.get(conversationId) ?? '');
  const [active, setActive] = useState(0);
  const canned = useCannedReplies(departmentId, typed);
  const activeId = canned?.[active] === undefined ? undefined : `${listId}-${String(active)}`;
  useEffect(() => {
    document.getElementById(activeId ?? '')?.scrollIntoView({ block: 'nearest' });
  }, [activeId]);
  const type = (text: string): void => {
    replies.drafts.set(conversationId, text);
    setTyped(text);
    setActive(0);
    box.current?.focus();
  };
  const submit = (): void => {
    if (canned !== undefined) type(canned[active]?.text ?? typed);
    else if (typed.trim() !== '') {
      replies.send(conversationId, typed.trim());
      type('');
    }
  };
  const press = (event: KeyboardEvent): void => {
    const { key, shiftKey, nativeEvent } = event;
    // These keys also choose a candidate in a Chinese input method.
    if (nativeEvent.isComposing) return;
    if (key === 'Enter' && !shiftKey) submit();
    else if (canned === undefined) return;
    else if (key === 'ArrowDown') setActive(Math.max(0, Math.min(active + 1, canned.length - 1)));
    else if (key === 'ArrowUp') setActive(Math.max(active - 1, 0));
    else if (key === 'Escape') type('');
    else return;
    event.preventDefault();
  };
  return (
    <div className="composer">
      {canned?.length === 0 ? <p className="canned-list hint">{t('canned.noMatch')}</p> : null}
      {activeId === undefined ? null : (
        <ul id={listId} className="canned-list" role="listbox" aria-label={t('canned.title')} tabIndex={0}>
          {canned?.map(({ title, text }, index) => (
            <li
              key={`${String(index)} ${title}`}
              id={`${listId}-${String(index)}`}
              role="option"
              aria-selected={index === active}
              onClick={() => type(text)}
            >
              <b>{title}</b> <span>{text}</span>
            </li>
          ))}
        </ul>
      )}
      <Input.TextArea
        ref={box}
        aria-label={t('inbox.reply')}
        aria-controls={activeId && listId}
        aria-activedescendant={activeId}
        rows={2}
        maxLength={REPLY_LENGTH_MAX}
        placeholder={t('inbox.replyHelp')}
        value={typed}
        onChange={({ target }) => type(target.value)}
        onKeyDown={press}
      />
      <div className="composer-actions">
        <SmallButton disabled={typed !== ''} onClick={() => type('/')}>
          <span>{t('canned.title')}</span>
          <kbd aria-hidden="true">/</kbd>
        </SmallButton>
        <SmallButton type="primary" disabled={typed.trim() === ''} onClick={submit}>
          <span>{t('common.send')}</span>
          <kbd aria-hidden="true">Enter</kbd>
        </SmallButton>
      </div>
    </div>
  );
}
