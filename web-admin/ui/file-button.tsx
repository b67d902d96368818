import { Button, Upload, type ButtonProps } from 'antd';
import type { ReactNode } from 'react';

interface FileButtonProps extends ButtonProps {
  readonly label: ReactNode;
  /** File extensions or media types, separated by commas. */
  readonly accept?: string;
  /** `onFile` is then called for each file. */
  readonly isMultiple?: boolean;
  readonly onFile: (file: File) => unknown;
}

/** Lets the user choose a file. It uploads nothing itself. */
export function FileButton({
  label,
  accept = '',
  isMultiple = false,
  onFile,
  ...button
}: FileButtonProps): ReactNode {
  const choose = (file: File): false => {
    onFile(file);
    return false;
  };
  return (
    <Upload
      accept={accept}
      multiple={isMultiple}
      {...(button.disabled === true && { disabled: true })}
      showUploadList={false}
      beforeUpload={choose}
    >
      <Button {...button}>{label}</Button>
    </Upload>
  );
}
