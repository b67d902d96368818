/**
 * The definition of an IVR flow (docs/administrator/reference/ivr-steps.md). All types are plain JSON data, and
 * cluster/schema/flows.ts gives their limits and defaults.
 */

/** One part of what a step says: a prompt, or the value of a variable read in the given form. */
export type SayPart =
  | { readonly kind: 'prompt'; readonly prompt: string }
  | { readonly kind: 'date' | 'time' | 'number' | 'digits' | 'name' | 'text'; readonly variable: string };

export type HisOperation =
  | 'firstAppointment'
  | 'nextAppointment'
  | 'confirmAppointment'
  | 'cancelAppointment'
  | 'firstSlot'
  | 'nextSlot'
  | 'bookSlot'
  | 'firstReport'
  | 'nextReport'
  | 'sendReportLink';

export const ASSISTANT_TASKS = ['any', 'book', 'move', 'cancel'] as const;
export type AssistantTask = (typeof ASSISTANT_TASKS)[number];

interface StepBase {
  readonly id: string;
  /** A label for the editor and the statistics. */
  readonly name?: string;
  /** Where the editor draws the step. */
  readonly position?: { readonly x: number; readonly y: number };
  /** The next step's ID, keyed by exit. `exitsOf` lists the exits of a step. */
  readonly exits: Readonly<Record<string, string>>;
}

interface Speaking {
  readonly say: readonly SayPart[];
}

interface Listening {
  /** How long to wait for a key after the prompt, and between digits. */
  readonly timeoutMs: number;
  /** How often the caller is asked before the step gives up. */
  readonly attempts: number;
}

interface OfDepartment {
  /** Undefined means the department of the dialled number. */
  readonly departmentId?: string;
}

export type FlowStep = StepBase &
  (
    | ({ readonly kind: 'menu'; readonly keys: readonly string[] } & Speaking & Listening)
    | ({ readonly kind: 'play' } & Speaking)
    /** Asks what the caller needs. It is skipped while speech recognition is unavailable. */
    | ({
        readonly kind: 'intent';
        /** The IDs of the keyword rules that have their own exit. Any other rule applies its action. */
        readonly intents: readonly string[];
      } & Speaking &
        Listening)
    /** Talks with the caller by voice and by keys (run-assistant.ts). It checks the identity itself when it needs one. */
    | ({
        readonly kind: 'assistant';
        /** `any` asks what the caller needs, and is skipped while speech recognition is unavailable. */
        readonly task: AssistantTask;
        readonly proof: 'birthDate' | 'idDigits';
      } & Pick<Listening, 'timeoutMs'>)
    | ({
        readonly kind: 'collect';
        readonly variable: string;
        readonly digitsMin: number;
        readonly digitsMax: number;
      } & Speaking &
        Listening)
    /** Asks for the patient's phone number and a proof, and has the business process verify them. */
    | ({ readonly kind: 'identify'; readonly proof: 'birthDate' | 'idDigits' } & Listening)
    | ({ readonly kind: 'hours' } & OfDepartment)
    | {
        readonly kind: 'condition';
        readonly variable: string;
        readonly operator: 'equals' | 'startsWith' | 'lessThan' | 'greaterThan';
        readonly value: string;
      }
    | {
        readonly kind: 'his';
        readonly operation: HisOperation;
        /** For `firstSlot`: the HIS's code of the department. Undefined means any department. */
        readonly hisDepartment?: string;
      }
    | {
        readonly kind: 'http';
        /** An interface of kind `http`, and one of the requests that it lists. */
        readonly interfaceId: string;
        readonly requestId: string;
        /** The variables to send. */
        readonly send: readonly string[];
        /** The request's results that become variables. */
        readonly receive: readonly string[];
        /** Whether the request is about the patient, and therefore allowed only after the identity check. */
        readonly needsIdentity: boolean;
      }
    | ({
        readonly kind: 'queue';
        readonly priority: number;
        readonly skills: readonly string[];
      } & OfDepartment)
    /** Rings an extension or an external number. If it does not answer, the caller is queued for an agent. */
    | { readonly kind: 'transfer'; readonly number: string }
    /** Asks for an extension, and rings it as `transfer` does. */
    | ({
        readonly kind: 'extension';
        /** Patterns such as `80XX` of the seats and trunk short numbers that may be dialled. Without any, all seats may. */
        readonly extensions?: readonly string[];
        readonly digitsMax: number;
      } & Speaking &
        Listening)
    | ({ readonly kind: 'callback' } & OfDepartment)
    | ({ readonly kind: 'voicemail'; readonly lengthMsMax: number } & Speaking & OfDepartment)
    | ({ readonly kind: 'hangUp' } & Speaking)
  );

export type StepOf<Kind extends FlowStep['kind']> = Extract<FlowStep, { readonly kind: Kind }>;

export interface Flow {
  readonly id: string;
  readonly names: { readonly zh: string; readonly en: string };
  readonly language: 'zh' | 'en';
  /** The ID of the first step. */
  readonly start: string;
  readonly steps: readonly FlowStep[];
}

/** The `flows` config. */
export interface Flows {
  readonly version: 1;
  readonly flows: readonly Flow[];
}
