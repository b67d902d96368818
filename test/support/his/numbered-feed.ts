/** Updates of one patient that all have the same time, so that only their order decides which number the card shows. */
import type { MessageContent } from '#cluster/contracts/business.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { hl7, pid } from './hl7-text.js';

export const phoneOf = (number: number): string => String(13_900_100_000 + number);

export function numberedUpdate(number: number): string {
  const message = hl7(0, 'ADT^A08', pid('N', '赵^东', { 13: phoneOf(number) }));
  return message.replace('|M0|', `|N${String(number)}|`);
}

/** Returns the numbers of the updates in the order in which they have changed the index. */
export async function readAppliedNumbers(store: StorePort, dataKey: DataKeyPort): Promise<number[]> {
  const sql = "SELECT sealed FROM his_messages WHERE direction = 'in' AND outcome = 'ok' ORDER BY id";
  return (await store.query([sql], 'weak', 10_000)).flatMap(({ sealed }) => {
    const { request } = JSON.parse(dataKey.decrypt('his_messages.sealed', String(sealed))) as MessageContent;
    const number = /\|N(\d+)\|P\|/.exec(request)?.[1];
    return number === undefined ? [] : Number(number);
  });
}
