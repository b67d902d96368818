/** Small answers to a query for patients that are within every limit of size, and costly to read. */
import type { InterfaceConfig, MappedOperation } from '#cluster/schema/interfaces.js';
import { fhirConfig, httpConfig, soapConfig } from '#test/support/business/web-adapters.js';

const NESTED_ROWS = `${'<Body>'.repeat(60)}${'<Row/>'.repeat(19_000)}${'</Body>'.repeat(60)}`;

function find(itemsPath: string): MappedOperation {
  const fields = { id: 'id', phones: 'phone' };
  return { name: 'findPatients', template: '"{{phone}}"', itemsPath, fields, statuses: {} };
}

const xml = (itemsPath: string) => (url: string) => {
  const { payloadPath, ...config } = soapConfig(url, { resultPath: "'AA'", operations: [find(itemsPath)] });
  return config;
};
export const json = (itemsPath: string) => (url: string) =>
  httpConfig(url, { operations: [find(itemsPath)] });
export const nest = (start: string, inner: string, end: string, depth: number): string =>
  start.repeat(depth) + inner + end.repeat(depth);

/** Each takes seconds to read. */
export const HOSTILE_ANSWERS: readonly (readonly [string, (url: string) => InterfaceConfig, () => string])[] =
  [
    ['XML whose records are slow to select', xml('//Body//Row'), () => NESTED_ROWS],
    [
      'JSON whose records are slow to select',
      json('$..a..a..b'),
      () => nest('{"a":', `[${'{},'.repeat(1000)}{}]`, '}', 200),
    ],
    [
      'nested FHIR bundles',
      fhirConfig,
      () =>
        nest(
          '{"resourceType":"Bundle","entry":[{"resource":',
          `[${'{"b":1},'.repeat(50_000)}{}]`,
          '}]}',
          200,
        ),
    ],
  ];
