/** Command-line parsing helpers whose errors name the wrong argument and the fix. Pure. */
import { parseArgs, type ParseArgsConfig } from 'node:util';
import { opsErrors } from '../../../errors.js';
import { BOX_ID_PATTERN } from '../box-plan.js';

export type OptionTypes = Readonly<Record<string, 'string' | 'boolean'>>;
export type OptionValues = Readonly<Record<string, string | boolean | undefined>>;

export interface ParsedArguments {
  readonly positionals: readonly string[];
  readonly values: OptionValues;
}

export function badArgument(argument: string, problem: string, fix: string): Error {
  return opsErrors.LAB_BAD_ARGUMENT({ argument, problem, fix });
}

/** Converts an error from Node's `parseArgs`, which is worded for programmers, into one that names the option. */
function explainParseError(error: Error, usage: string): Error {
  const option = /'(--?[\w-]+)/.exec(error.message)?.[1] ?? 'command line';
  const code = 'code' in error ? error.code : '';
  const problem = code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION' ? 'there is no such option' : 'it needs a value';
  return badArgument(option, problem, `Usage: ${usage}`);
}

/**
 * Splits arguments into positionals and option values.
 * @throws LAB_BAD_ARGUMENT if an option is unknown or lacks its value.
 */
export function parseCommandLine(
  args: readonly string[],
  types: OptionTypes,
  usage: string,
): ParsedArguments {
  const options: ParseArgsConfig['options'] = {};
  for (const [name, type] of Object.entries(types)) options[name] = { type };
  try {
    const { positionals, values } = parseArgs({ args: [...args], options, allowPositionals: true });
    return { positionals, values: values as OptionValues };
  } catch (error) {
    throw error instanceof TypeError ? explainParseError(error, usage) : error;
  }
}

/**
 * Returns a numeric option, or undefined if it is absent.
 * @throws LAB_BAD_ARGUMENT if the value is not a number within `range`.
 */
export function numberOption(
  values: OptionValues,
  name: string,
  range: { readonly min: number; readonly max: number; readonly unit: string },
): number | undefined {
  const text = values[name];
  if (text === undefined) return undefined;
  const value = Number(text);
  const { min, max, unit } = range;
  if (typeof text === 'string' && text.trim() !== '' && value >= min && value <= max) return value;
  const fix = `Specify ${unit} from ${String(min)} to ${String(max)}.`;
  throw badArgument(`--${name}`, `"${String(text)}" is not valid`, fix);
}

/**
 * Returns an enumerated option, or undefined if it is absent.
 * @throws LAB_BAD_ARGUMENT if the value is not one of `choices`.
 */
export function choiceOption<T extends string>(
  values: OptionValues,
  name: string,
  choices: readonly T[],
): T | undefined {
  const text = values[name];
  if (text === undefined) return undefined;
  const choice = choices.find((candidate) => candidate === text);
  if (choice !== undefined) return choice;
  throw badArgument(`--${name}`, `"${String(text)}" is not known`, `Use one of: ${choices.join(', ')}.`);
}

export function textOption(values: OptionValues, name: string): string | undefined {
  const text = values[name];
  return typeof text === 'string' ? text : undefined;
}

/**
 * Returns the `--box` option, or undefined if it is absent.
 * @throws LAB_BAD_ARGUMENT if the value is not a valid box ID.
 */
export function boxOption(values: OptionValues): string | undefined {
  const id = textOption(values, 'box');
  if (id === undefined || BOX_ID_PATTERN.test(id)) return id;
  throw badArgument('--box', `"${id}" is not a valid box id`, 'Use 1 to 8 characters of a-z and 0-9.');
}
