/** Asks a FHIR server for the patients, encounters and conditions that have changed (ADR 154). */
import { fieldsOf, type Fields } from '#cluster/base/json.js';
import type { InterfaceOfKind } from '#cluster/schema/interfaces.js';
import {
  EntryError,
  HisError,
  type AdapterContext,
  type ChangePage,
  type ChangeQuery,
  type Exchange,
  type PolledChange,
  type StatedPatient,
} from '../his-adapter.js';
import { countUnusable } from '../read-each.js';
import { Answer } from './answer.js';
import { FhirStatusError, token, type FhirClient, type Query } from './fhir-client.js';
import { hasDied, readEncounter } from './read-encounter.js';
import { findTime, readPatient } from './read-resources.js';
import { findResource, parseResource, type Resource, type ResourceType } from './resources.js';

/** Each encounter may need several more requests within the deadline. */
const PAGE_SIZE = 20;
/** Bounds a related search whose parameter the server ignores. */
const RELATED_MAX = 500;

const updatedOf = (resource: Fields): string => String(fieldsOf(resource['meta'])['lastUpdated']);
const versionOf = (resource: Fields): string =>
  [
    resource['resourceType'],
    resource['id'],
    fieldsOf(resource['meta'])['versionId'],
    updatedOf(resource),
  ].join(' ');

/** Reads one page. */
export class FhirChanges {
  readonly #config: InterfaceOfKind<'fhir'>;
  readonly #context: AdapterContext;
  readonly #client: FhirClient;
  readonly #exchange: Exchange;
  readonly #answer: Answer;
  readonly #nowWallMs: number;

  constructor(
    config: InterfaceOfKind<'fhir'>,
    context: AdapterContext,
    client: FhirClient,
    exchange: Exchange,
  ) {
    this.#config = config;
    this.#context = context;
    this.#client = client;
    this.#exchange = exchange;
    this.#nowWallMs = Math.floor(context.clock.wallMs());
    // An outage fails the page, which is then read again. Any other failure costs only that resource.
    this.#answer = new Answer(config.url, context.tally, (type, id) =>
      client.read(type, id, exchange).catch((error: unknown) => {
        if (error instanceof EntryError || (error instanceof FhirStatusError && !error.isTemporary))
          return undefined;
        throw error;
      }),
    );
  }

  async list({ feed, sinceWallMs, link, isUnsorted, known }: ChangeQuery): Promise<ChangePage> {
    const query: Query = [
      ['_lastUpdated', `ge${new Date(sinceWallMs).toISOString()}`],
      ['_sort', '_lastUpdated'],
      ...(feed === 'Encounter' ? ['patient', 'diagnosis'] : []).map(
        (name) => ['_include', `Encounter:${name}`] as const,
      ),
    ];
    const url = link === undefined ? this.#client.searchUrl(feed, query, PAGE_SIZE) : new URL(link);
    const { entries, next, selfLink } = await this.#client.page(feed, url, this.#exchange);
    const matches = this.#answer.add(feed, entries);
    if (matches.some(({ resourceType }) => resourceType === 'OperationOutcome'))
      throw new HisError('unknown', `GET ${feed}: the server reports that the search has failed`);
    const times = matches.flatMap((one) => findTime(updatedOf(one)) ?? []);
    const fresh = matches.filter((one) => !known.has(versionOf(one)));
    const latestWallMs = Math.max(0, ...times);
    // A link that counts entries skips one whenever an earlier entry changes, so a sorted search starts again at its
    // last time. The link is still needed if the whole page has one time, or if the server does not sort.
    const isSorted =
      isUnsorted !== true &&
      (link !== undefined || selfLink?.includes('_sort') !== false) &&
      times.every((wallMs, index) => wallMs >= (times[index - 1] ?? sinceWallMs));
    const isAdvancing = isSorted && latestWallMs > sinceWallMs;
    return {
      changes: await this.#read(feed, fresh),
      versions: fresh.map(versionOf),
      latestWallMs,
      next:
        next &&
        (isAdvancing
          ? { sinceWallMs: latestWallMs }
          : { sinceWallMs, link: next().href, isUnsorted: !isSorted }),
    };
  }

  async #read(feed: ChangeQuery['feed'], matches: readonly Fields[]): Promise<readonly PolledChange[]> {
    if (feed === 'Patient')
      return this.#each(matches, (match) => {
        const patient = this.#readPatient(parseResource('Patient', match));
        return patient && { version: versionOf(match), patient };
      });
    const encounters = feed === 'Encounter' ? matches : await this.#findEncounters(matches);
    const conditions = await this.#search('Condition', 'encounter', 'Encounter', encounters);
    const cause = feed === 'Encounter' ? [] : matches.map(versionOf);
    return this.#each(encounters, async (match) => {
      const resource = parseResource('Encounter', match);
      const encounter = await readEncounter(resource, {
        answer: this.#answer,
        timeZone: this.#context.timeZone,
        nowWallMs: this.#nowWallMs,
        conditions: conditions
          .flatMap((one) => findResource('Condition', one) ?? [])
          .filter((one) => this.#answer.findId('Encounter', one.encounter) === resource.id),
      });
      const patient = {
        ...(await this.#getPatient(resource)),
        ...(hasDied(resource) && { isDeceased: true }),
      };
      return { version: [versionOf(match), ...cause].join(), patient, encounter };
    });
  }

  /** Unlike `readEach`, it never fails for unusable entries, which would hold up the changes behind them for good. */
  async #each(
    matches: readonly Fields[],
    read: (match: Fields) => Promise<PolledChange> | PolledChange | undefined,
  ): Promise<readonly PolledChange[]> {
    const readOne = async (match: Fields): Promise<PolledChange | undefined> => {
      try {
        return await read(match);
      } catch (error) {
        countUnusable(error, this.#context.tally);
        return undefined;
      }
    };
    return (await Promise.all(matches.map(readOne))).filter((one) => one !== undefined);
  }

  /** Correcting a Condition does not change the Encounter that it belongs to. */
  async #findEncounters(conditions: readonly Fields[]): Promise<readonly Fields[]> {
    const answer = this.#answer;
    const listing = (await this.#search('Encounter', 'diagnosis', 'Condition', conditions)).filter((one) =>
      findResource('Encounter', one)?.diagnosis?.some(({ condition }) =>
        conditions.some(({ id }) => id === answer.findId('Condition', condition)),
      ),
    );
    const referred = await Promise.all(
      conditions
        .flatMap((one) => findResource('Condition', one) ?? [])
        .map((one) => answer.find('Encounter', one.encounter, one)),
    );
    const all: readonly Fields[] = [...listing, ...referred.filter((one) => one !== undefined)];
    return [...new Map(all.map((one) => [one['id'], one])).values()];
  }

  /** Searches for the resources that refer to any of `targets`. The caller checks the result. */
  async #search(
    type: ResourceType,
    parameter: string,
    targetType: ResourceType,
    targets: readonly Fields[],
  ): Promise<readonly Fields[]> {
    const ids = targets.flatMap(({ id }) => (typeof id === 'string' && /^[\w.-]{1,64}$/.test(id) ? id : []));
    const found: Fields[] = [];
    // A server may return more than it was asked for, and a URL has a limited length.
    for (let start = 0; start < ids.length; start += PAGE_SIZE) {
      const value = ids.slice(start, start + PAGE_SIZE).map((id) => `${targetType}/${id}`);
      found.push(...(await this.#searchIfSupported(type, [[parameter, value.join()]])));
    }
    return found;
  }

  async #searchIfSupported(type: ResourceType, query: Query): Promise<readonly Fields[]> {
    try {
      return this.#answer.add(type, await this.#client.search(type, query, this.#exchange, RELATED_MAX));
    } catch (error) {
      if (!(error instanceof FhirStatusError) || error.isTemporary) throw error;
      this.#context.tally?.('reference', type);
      return [];
    }
  }

  async #getPatient(encounter: Resource<'Encounter'>): Promise<StatedPatient> {
    const { subject } = encounter;
    const { system, value } = subject?.identifier ?? {};
    if (subject?.reference === undefined && system !== undefined && value !== undefined) {
      const found = await this.#searchIfSupported('Patient', [['identifier', token(system, value)]]);
      if (found.length > 1) throw new EntryError('Encounter.subject', 'fits several patients');
    }
    // The ID of a contained Patient means nothing outside its container.
    const isLocal =
      this.#config.patientIdSystem === undefined && subject?.reference?.startsWith('#') === true;
    const own = isLocal ? undefined : await this.#answer.find('Patient', subject, encounter);
    const successor = own?.link?.find(({ type }) => type === 'replaced-by')?.other;
    const resource = own && successor ? await this.#answer.find('Patient', successor, own) : own;
    const patient = resource && this.#readPatient(resource);
    if (patient === undefined) throw new EntryError('Encounter.subject', 'is not an active patient');
    // Many servers default to "not deceased", which must not revoke a death that another encounter has reported.
    const { isDeceased, deathDate, ...living } = patient;
    return isDeceased === true ? patient : living;
  }

  #readPatient(resource: Resource<'Patient'>): StatedPatient | undefined {
    return readPatient(resource, { ...this.#config, nowWallMs: this.#nowWallMs }, this.#context.tally);
  }
}
