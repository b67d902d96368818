/**
 * Signs or verifies one PDF, and exits. It reads the job from standard input and prints the result as one line of JSON.
 * As a separate process, it cannot block or crash the business process with a PKCS#11 module or an uploaded file.
 *
 *     node signer-main.js < job.json
 */
import { json } from 'node:stream/consumers';
import { describeErrorChain, errorChain } from '#cluster/base/errors.js';
import { Connector, type Refusal } from '#cluster/outbound/connector.js';
import { DeniedError, type Failure, type SignJob, type VerifyJob } from './jobs.js';
import { signDocument } from './sign-document.js';
import { verifyPdf } from './verify-pdf.js';

const refusals: Refusal[] = [];

async function run(job: SignJob | VerifyJob): Promise<object> {
  if (job.job === 'sign')
    return signDocument(job, new Connector({ policy: job.policy, onRefused: (one) => refusals.push(one) }));
  return (await verifyPdf(Buffer.from(job.pdf, 'base64'), job.roots)).verification;
}

const result = await run((await json(process.stdin)) as SignJob | VerifyJob).catch(
  (error: unknown): Failure => ({
    problem: describeErrorChain(error),
    isDenied: errorChain(error).some((one) => one instanceof DeniedError),
    refusal: refusals[0],
  }),
);
process.stdout.write(`\n${JSON.stringify(result)}\n`, () => process.exit(0));
