import { Button, type ButtonProps } from 'antd';
import type { ReactNode } from 'react';
import { useShortcut } from '#web-admin/ui/shortcuts.tsx';

interface ShortcutButtonProps extends Omit<ButtonProps, 'children' | 'onClick'> {
  readonly keys: string;
  readonly label: string;
  readonly onPress: () => void;
}

/** A button that shows its shortcut. */
export function ShortcutButton({ keys, label, onPress, ...button }: ShortcutButtonProps): ReactNode {
  useShortcut(keys, label, onPress, button.disabled !== true);
  return (
    <Button {...button} aria-keyshortcuts={keys} onClick={onPress}>
      <span>{label}</span>
      <kbd aria-hidden="true">{keys}</kbd>
    </Button>
  );
}
