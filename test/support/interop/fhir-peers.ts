/** The third-party FHIR server and validator that the FHIR adapter is tested against. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { serveHttp, type Received, type Reply } from '../business/web-adapters.js';
import type { TestContext } from '../spec.js';
import { makeFolder } from '../store/make-folder.js';
import { HAPI_FHIR, MEDPLUM } from './tools.js';

/** Prints the errors of each file as one line. */
const VALIDATOR = `
import ca.uhn.fhir.context.FhirContext;
import ca.uhn.fhir.context.support.DefaultProfileValidationSupport;
import ca.uhn.fhir.validation.ResultSeverityEnum;
import java.nio.file.*;
import org.hl7.fhir.common.hapi.validation.support.*;
import org.hl7.fhir.common.hapi.validation.validator.FhirInstanceValidator;

class Validate {
  public static void main(String[] files) throws Exception {
    var context = FhirContext.forR4();
    var support = new ValidationSupportChain(
      new DefaultProfileValidationSupport(context),
      new InMemoryTerminologyServerValidationSupport(context),
      new CommonCodeSystemsTerminologyService(context));
    var validator = context.newValidator().registerValidatorModule(new FhirInstanceValidator(support));
    for (var file : files)
      System.out.println("errors: " + validator.validateWithResult(Files.readString(Path.of(file))).getMessages().stream()
        .filter(one -> one.getSeverity().ordinal() >= ResultSeverityEnum.ERROR.ordinal())
        .map(one -> one.getLocationString() + " " + one.getMessage().replace('\\n', ' '))
        .toList());
    System.exit(0);
  }
}`;

/** Validates with HAPI FHIR, which runs HL7's reference validator. Returns the errors of each resource, or ''. */
export async function validateFhir(t: TestContext, resources: readonly string[]): Promise<readonly string[]> {
  const cwd = makeFolder(t);
  writeFileSync(join(cwd, 'Validate.java'), VALIDATOR);
  const files = resources.map((resource, index) => {
    writeFileSync(join(cwd, `${String(index)}.json`), resource);
    return `${String(index)}.json`;
  });
  const args = ['-XX:TieredStopAtLevel=1', '-cp', `${HAPI_FHIR}/*`, 'Validate.java', ...files];
  const { stdout } = await promisify(execFile)('java', args, { cwd });
  return [...stdout.matchAll(/^errors: \[(.*)\]$/gm)].map(([, errors = '']) => errors);
}

type Json = Record<string, unknown>;

interface Repository {
  createResource(resource: Json): Promise<Json>;
  searchResources(search: { readonly resourceType: string }): Promise<Json[]>;
}

interface Medplum {
  indexStructureDefinitionBundle(bundle: unknown): void;
  indexSearchParameterBundle(bundle: unknown): void;
  getStatus(outcome: unknown): number;
  readJson(path: string): unknown;
  MemoryRepository: new () => Repository;
  FhirRouter: new () => { handleRequest(request: Json, repository: Repository): Promise<[Json, Json?]> };
}

let medplum: Medplum | undefined;

function loadMedplum(): Medplum {
  const require = createRequire(join(MEDPLUM, 'package.json'));
  const packages = ['core', 'definitions', 'fhir-router'].map((name) => require(`@medplum/${name}`) as Json);
  const loaded = Object.assign({}, ...packages) as Medplum;
  for (const name of ['types', 'resources'])
    loaded.indexStructureDefinitionBundle(loaded.readJson(`fhir/r4/profiles-${name}.json`));
  loaded.indexSearchParameterBundle(loaded.readJson('fhir/r4/search-parameters.json'));
  return loaded;
}

/**
 * Serves Medplum's FHIR router and in-memory repository over HTTP. It has no capability statement, paging or `_include`.
 * @param intercept May answer a request instead, or act before it is handled.
 */
export async function startMedplum(
  t: TestContext,
  intercept: (request: Received) => Promise<Reply | undefined> | undefined = () => undefined,
) {
  const library = (medplum ??= loadMedplum());
  const [router, repository] = [new library.FhirRouter(), new library.MemoryRepository()];
  const server = await serveHttp(t, async (request) => {
    const { method, url, headers, body } = request;
    const intercepted = await intercept(request);
    if (intercepted !== undefined) return intercepted;
    if (url.pathname === '/metadata')
      return { body: { resourceType: 'CapabilityStatement', fhirVersion: '4.0.1' } };
    const json: unknown = body.length === 0 ? {} : JSON.parse(body.toString());
    const [outcome, resource] = await router.handleRequest(
      {
        method,
        url: url.pathname + url.search,
        pathname: '',
        params: {},
        query: {},
        headers,
        body: json,
        config: { transactions: true },
      },
      repository,
    );
    return { status: library.getStatus(outcome), body: resource ?? outcome };
  });
  return { ...server, repository };
}
