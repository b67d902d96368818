/** The SMS that the features below `channels` send. channels/sms implements and documents the methods. */
import type { ParamsOf } from '#cluster/base/contract.js';
import type { SmsContract } from '#cluster/contracts/sms.js';
import type { Statement } from '#cluster/store/store-port.js';

export const CODE_VALID_MS = 300_000;

export interface CodeRequest {
  /** Unique for each code. */
  readonly key: string;
  readonly phone: string;
  readonly code: string;
  /** The text, with the variable `{code}`. It is used if there is no template. */
  readonly text: string;
  readonly templateId: string | undefined;
}

export interface SmsPort {
  queue(
    request: ParamsOf<SmsContract['queueSms']>,
    planRest?: (ids: readonly string[]) => readonly Statement[],
  ): Promise<readonly string[]>;
}

export interface CodesPort {
  findMobileNumber(written: string): Promise<string | undefined>;
  queue(request: CodeRequest): Promise<boolean>;
}

export interface PatientMessagesPort {
  readonly canSendCodes: boolean;
  sendCode(phones: readonly string[], key: string, code: string): Promise<boolean>;
  wasCodeSent(key: string): Promise<boolean>;
  sendChange(
    phones: readonly string[],
    key: string,
    kind: 'book' | 'move' | 'confirm' | 'cancel',
    startWallMs: number,
  ): Promise<void>;
}
