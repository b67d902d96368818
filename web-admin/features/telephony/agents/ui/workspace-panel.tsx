/** The frame of a panel in the agent workspace. */
import { useRef, type ReactNode } from 'react';
import { useShortcut } from '#web-admin/ui/shortcuts.tsx';

interface WorkspacePanelProps {
  readonly title: string;
  /** Moves the focus to the panel's first text field, or else to its content. */
  readonly keys?: string;
  /** Shown at the right of the title. */
  readonly extra?: ReactNode;
  /** The panel is as high as its content. Otherwise it shares the rest of the column and scrolls. */
  readonly isCompact?: boolean;
  /** The panel's share of the column; 1 by default. */
  readonly grow?: number;
  /** The panel has nothing to offer now. It keeps its state, and its place in the list of shortcuts. */
  readonly isHidden?: boolean;
  readonly children: ReactNode;
}

export function WorkspacePanel({
  title,
  keys,
  extra,
  isCompact,
  grow,
  isHidden,
  children,
}: WorkspacePanelProps): ReactNode {
  const body = useRef<HTMLDivElement>(null);
  useShortcut(keys, title, () => {
    const field = body.current?.querySelector<HTMLElement>(':is(textarea, input):enabled');
    (field ?? body.current)?.focus();
  });
  return (
    <section
      className={isCompact === true ? 'workspace-panel workspace-panel-compact' : 'workspace-panel'}
      style={{ flexGrow: grow }}
      aria-label={title}
      hidden={isHidden}
    >
      <div className="workspace-panel-head">
        <h2>{title}</h2>
        {keys === undefined ? null : <kbd>{keys}</kbd>}
        <span className="workspace-panel-extra">{extra}</span>
      </div>
      {/* Focusable, so that it can be scrolled with the keyboard. */}
      <div ref={body} className="workspace-panel-body" tabIndex={0}>
        {children}
      </div>
    </section>
  );
}
