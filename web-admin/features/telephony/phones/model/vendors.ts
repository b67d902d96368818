/** The supported phone vendors. Pure. */

/** `prefixes` are the first six digits of the vendor's usual MAC addresses. */
export const VENDORS = {
  yealink: { name: 'Yealink', prefixes: ['001565', '805ec0', '805e0c', '249ad8', '44dbd2', 'c4fc22'] },
  fanvil: { name: 'Fanvil', prefixes: ['00a859', '0c383e'] },
  grandstream: { name: 'Grandstream', prefixes: ['000b82', 'c074ad', 'ec74d7'] },
  poly: { name: 'Poly', prefixes: ['0004f2', '64167f', '482567'] },
} as const;

export function guessVendor(mac: string): keyof typeof VENDORS | undefined {
  const prefix = mac.replaceAll(/[:.-]/g, '').toLowerCase().slice(0, 6);
  const vendors = Object.keys(VENDORS) as (keyof typeof VENDORS)[];
  return vendors.find((vendor) => VENDORS[vendor].prefixes.some((known) => known === prefix));
}
