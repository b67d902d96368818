/** A masked sample of what a HIS answers, with which an operator builds a mapping. */
import { method, type ParamsOf } from '../base/contract.js';
import { anyValue, integer, optional, text } from '../base/params.js';

export const SAMPLE_INPUT_LENGTH_MAX = 65_536;
/** What an approver can be expected to read. It is stored with the request and in the audit log. */
export const APPROVAL_LENGTH_MAX = 60_000;

export interface SampleRecord {
  /** The members of the resulting record. Empty if it is unusable, ignored or a full session. */
  readonly values: readonly { readonly name: string; readonly text?: string; readonly wallMs?: number }[];
  /** The fields that could not be read, such as `listSlots.start`. */
  readonly unusable: readonly string[];
  /** The SMS that confirms the booking of this slot or open appointment. */
  readonly sms?: string;
  /** Why the whole record is left out. */
  readonly problem: string | null;
}

export interface MappingSample {
  /** The number of records in the answer. Only the first few are described. */
  readonly count: number;
  readonly paths: readonly { readonly path: string; readonly examples: readonly string[] }[];
  readonly records: readonly SampleRecord[];
  /** Why there is no answer. */
  readonly problem: string | null;
  /** What a second person must approve before the HIS is asked. */
  readonly approval?: string;
}

export const HIS_SAMPLE_CONTRACT = {
  /**
   * Runs the operation at `index` of a config that need not be saved or finished.
   * @param input The value of the operation's first placeholder, or a message that would be pushed.
   * @param answer Is read in place of asking the HIS.
   * @param approved The `approval` of an earlier result, once a second person has given it.
   * @throws CONFIG_INVALID
   */
  sampleInterface: method({
    config: anyValue,
    index: integer(0),
    input: optional(text(SAMPLE_INPUT_LENGTH_MAX)),
    answer: optional(text(SAMPLE_INPUT_LENGTH_MAX)),
    approved: optional(text(APPROVAL_LENGTH_MAX)),
  }).returns<MappingSample>(),
};

export type SampleRequest = ParamsOf<(typeof HIS_SAMPLE_CONTRACT)['sampleInterface']>;
