/** Page headings, lists of facts, and dialogs without a form. */
import { Collapse, Descriptions, Modal, type DescriptionsProps, type ModalProps } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';

/** A page with its title and a line that explains it. */
export function Page(props: {
  readonly title: string;
  readonly help?: string;
  readonly children: ReactNode;
}): ReactNode {
  const { title, help, children } = props;
  return (
    <>
      <h1>{title}</h1>
      {help !== undefined && <p className="hint">{help}</p>}
      {children}
    </>
  );
}

/** A page's title, with its actions on the right. */
export function PageHead(props: { readonly title: ReactNode; readonly children?: ReactNode }): ReactNode {
  return (
    <div className="page-head">
      <h1>{props.title}</h1>
      {props.children}
    </div>
  );
}

/** A folded section. It opens when `isWanted` becomes true, and only the user closes it. */
export function Fold(props: {
  readonly title: ReactNode;
  readonly isWanted?: boolean;
  readonly children: ReactNode;
}): ReactNode {
  const { title, isWanted = false, children } = props;
  const [isOpen, setOpen] = useState(isWanted);
  useEffect(() => {
    if (isWanted) setOpen(true);
  }, [isWanted]);
  return (
    <Collapse
      size="small"
      className="gap-below"
      activeKey={isOpen ? ['only'] : []}
      items={[{ key: 'only', label: title, children }]}
      onChange={() => setOpen(!isOpen)}
    />
  );
}

/** Labels and their values, by default in one column. */
export function FactList(props: DescriptionsProps): ReactNode {
  return <Descriptions size="small" column={1} {...props} />;
}

/** A dialog without buttons, which is open while it is rendered. For a form, use `FormFrame`. */
export function Dialog({ close, ...modal }: ModalProps & { readonly close: () => void }): ReactNode {
  return <Modal open footer={null} onCancel={close} {...modal} />;
}
