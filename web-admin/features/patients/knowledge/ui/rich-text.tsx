/** The rich-text editor (Tiptap). Its schema covers the tags that sanitise.ts allows. */
import {
  BoldOutlined,
  DeleteColumnOutlined,
  DeleteRowOutlined,
  FontSizeOutlined,
  InsertRowBelowOutlined,
  InsertRowRightOutlined,
  ItalicOutlined,
  LineHeightOutlined,
  OrderedListOutlined,
  RedoOutlined,
  TableOutlined,
  UnderlineOutlined,
  UndoOutlined,
  UnorderedListOutlined,
} from '@ant-design/icons';
import type { Command } from '@tiptap/pm/state';
import {
  addColumnAfter,
  addRowAfter,
  deleteColumn,
  deleteRow,
  deleteTable,
  isInTable,
  tableEditing,
} from '@tiptap/pm/tables';
import { EditorContent, Extension, Mark, Node, useEditor, type ChainedCommands } from '@tiptap/react';
import StarterKit from '@tiptap/starter-kit';
import { Button, Tooltip } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';

const span = (name: string) => ({
  default: 1,
  parseHTML: (cell: HTMLElement) =>
    Math.min(Math.max(Math.floor(Number(cell.getAttribute(name))) || 1, 1), 50),
});

const cell = (name: string, tag: string): Node =>
  Node.create({
    name,
    content: 'block+',
    isolating: true,
    addAttributes: () => ({ colspan: span('colspan'), rowspan: span('rowspan') }),
    parseHTML: () => [{ tag }],
    renderHTML: ({ HTMLAttributes }) => [tag, HTMLAttributes, 0],
  });

/** Each node is named after its role in prosemirror-tables. */
const TABLE_NODES = [
  Node.create({
    name: 'table',
    group: 'block',
    content: 'row+',
    isolating: true,
    parseHTML: () => [{ tag: 'table' }],
    renderHTML: () => ['table', ['tbody', 0]],
  }),
  Node.create({
    name: 'row',
    content: '(cell | header_cell)*',
    parseHTML: () => [{ tag: 'tr' }],
    renderHTML: () => ['tr', 0],
  }),
  cell('cell', 'td'),
  cell('header_cell', 'th'),
];

const EXTENSIONS = [
  StarterKit.configure({ heading: { levels: [2, 3] }, link: { openOnClick: false } }),
  ...['sup', 'sub'].map((tag) =>
    Mark.create({ name: tag, parseHTML: () => [{ tag }], renderHTML: () => [tag, 0] }),
  ),
  Extension.create({
    name: 'tables',
    addExtensions: () => TABLE_NODES,
    extendNodeSchema: ({ name }) =>
      TABLE_NODES.some((node) => node.name === name) ? { tableRole: name } : {},
    addProseMirrorPlugins: () => [tableEditing()],
  }),
];

const NEW_TABLE = `<table><tr>${'<th></th>'.repeat(3)}</tr><tr>${'<td></td>'.repeat(3)}</tr></table>`;

interface Tool {
  readonly label: TextKey;
  readonly icon: ReactNode;
  readonly run: (chain: ChainedCommands) => ChainedCommands;
  /** The mark or node that the tool toggles, with its attributes. */
  readonly toggles?: readonly [string, object?];
  readonly needsTable?: true;
}

/** Builds a tool that runs the first of the commands that applies. */
const tableTool = (label: TextKey, icon: ReactNode, ...commands: readonly Command[]): Tool => ({
  label,
  icon,
  run: (chain) =>
    chain.command(({ state, dispatch }) => commands.some((command) => command(state, dispatch))),
  needsTable: true,
});

const TOOLS: readonly Tool[] = [
  {
    label: 'richText.heading',
    icon: <FontSizeOutlined />,
    run: (chain) => chain.toggleHeading({ level: 2 }),
    toggles: ['heading', { level: 2 }],
  },
  {
    label: 'richText.subheading',
    icon: <LineHeightOutlined />,
    run: (chain) => chain.toggleHeading({ level: 3 }),
    toggles: ['heading', { level: 3 }],
  },
  { label: 'richText.bold', icon: <BoldOutlined />, run: (chain) => chain.toggleBold(), toggles: ['bold'] },
  {
    label: 'richText.italic',
    icon: <ItalicOutlined />,
    run: (chain) => chain.toggleItalic(),
    toggles: ['italic'],
  },
  {
    label: 'richText.underline',
    icon: <UnderlineOutlined />,
    run: (chain) => chain.toggleUnderline(),
    toggles: ['underline'],
  },
  {
    label: 'richText.bullets',
    icon: <UnorderedListOutlined />,
    run: (chain) => chain.toggleBulletList(),
    toggles: ['bulletList'],
  },
  {
    label: 'richText.numbers',
    icon: <OrderedListOutlined />,
    run: (chain) => chain.toggleOrderedList(),
    toggles: ['orderedList'],
  },
  { label: 'richText.table', icon: <TableOutlined />, run: (chain) => chain.insertContent(NEW_TABLE) },
  tableTool('richText.addRow', <InsertRowBelowOutlined />, addRowAfter),
  tableTool('richText.addColumn', <InsertRowRightOutlined />, addColumnAfter),
  tableTool('richText.deleteRow', <DeleteRowOutlined />, deleteRow, deleteTable),
  tableTool('richText.deleteColumn', <DeleteColumnOutlined />, deleteColumn, deleteTable),
  { label: 'richText.undo', icon: <UndoOutlined />, run: (chain) => chain.undo() },
  { label: 'richText.redo', icon: <RedoOutlined />, run: (chain) => chain.redo() },
];

/** `Form.Item` supplies the properties. Only the first value is used. */
export function RichText({
  value = '',
  onChange,
}: {
  readonly value?: string;
  readonly onChange?: (html: string) => void;
}): ReactNode {
  const t = useTexts();
  const editor = useEditor({
    extensions: EXTENSIONS,
    content: value,
    shouldRerenderOnTransaction: true,
    editorProps: {
      attributes: {
        class: 'article-text',
        role: 'textbox',
        'aria-multiline': 'true',
        'aria-label': t('article.text'),
      },
    },
    onUpdate: (change) => onChange?.(change.editor.isEmpty ? '' : change.editor.getHTML()),
  });
  return (
    <div className="rich-text">
      <div role="group" aria-label={t('richText.tools')} className="rich-text-tools">
        {TOOLS.map(({ label, icon, run, toggles, needsTable }) => (
          <Tooltip key={label} title={t(label)}>
            <Button
              type="text"
              icon={icon}
              aria-label={t(label)}
              aria-pressed={toggles && editor.isActive(...toggles)}
              disabled={needsTable === true && !isInTable(editor.state)}
              onClick={() => run(editor.chain().focus()).run()}
            />
          </Tooltip>
        ))}
      </div>
      <EditorContent editor={editor} />
    </div>
  );
}
