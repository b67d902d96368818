/** What is said to a caller: a list of segments, each either a recorded prompt or a value that is read out. */

export type SpeechLanguage = 'zh' | 'en';

export type ValueSegment =
  /** A local date as `YYYY-MM-DD`, spoken as month, day and weekday. */
  | { readonly kind: 'date'; readonly date: string }
  /** A local time as `HH:MM`, or a period as `HH:MM-HH:MM`. */
  | { readonly kind: 'time'; readonly time: string }
  /** A count or an amount from 0 to 9999, with up to two decimals. Any other number is read digit by digit. */
  | { readonly kind: 'number'; readonly value: number }
  /** Read one by one, in groups. */
  | { readonly kind: 'digits'; readonly digits: string }
  /** A person's name, surname first. */
  | { readonly kind: 'name'; readonly text: string }
  /** A short Chinese text, such as a department name. Latin letters are spelled. */
  | { readonly kind: 'text'; readonly text: string };

/** `id` names a built-in prompt or one that the hospital has typed or uploaded. */
export type SpeechSegment = { readonly kind: 'prompt'; readonly id: string } | ValueSegment;
