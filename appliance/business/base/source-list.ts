import { BlockList } from 'node:net';

/** @param sources IPv4 addresses, or networks such as `10.20.0.0/24`. */
export function createSourceList(sources: readonly string[]): BlockList {
  const list = new BlockList();
  for (const source of sources) {
    const [address = '', prefix = '32'] = source.split('/');
    list.addSubnet(address, Number(prefix));
  }
  return list;
}
