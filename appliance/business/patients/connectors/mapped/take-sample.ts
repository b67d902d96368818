/** Has a worker read a sample, and adds the SMS that would confirm each of its visits. */
import type { MappingSample, SampleRecord } from '#cluster/contracts/his-sample.js';
import type { VisitTime } from '#cluster/rules/appointments/model/visit-time.js';
import { HisError, type AdapterContext } from '../his-adapter.js';
import { runInWorker } from '../worker/threads.js';
import type { SampleInput, SampledRecord } from './sample.js';

type PreviewSms = (visit: VisitTime) => Promise<string>;

/** Stands for the masked queue number until the SMS is written, because an SMS leaves out what is not a number. */
const NUMBER_MARK = 'QN99999';
/** All samples share one thread. */
const LANE = {};

async function withSms({ visit, ...record }: SampledRecord, previewSms: PreviewSms): Promise<SampleRecord> {
  if (visit === undefined) return record;
  const { queueNumber = '' } = visit;
  const sms = await previewSms(queueNumber === '' ? visit : { ...visit, queueNumber: NUMBER_MARK });
  return { ...record, sms: sms.replaceAll(NUMBER_MARK, queueNumber) };
}

export async function takeSample(
  input: SampleInput,
  context: AdapterContext,
  previewSms: PreviewSms,
): Promise<MappingSample> {
  try {
    const { records, ...rest } = await runInWorker(LANE, 'readSample', input, context);
    return {
      ...rest,
      records: await Promise.all(records.map((one) => withSms(one, previewSms))),
      problem: null,
    };
  } catch (error) {
    if (error instanceof HisError) return { count: 0, paths: [], records: [], problem: error.message };
    throw error;
  }
}
