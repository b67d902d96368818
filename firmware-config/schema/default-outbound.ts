/** The outbound rules of a new site. Pure. */

/**
 * China's short codes are listed, because `1*` and `9*` include IP-call prefixes (17951, 10193) and premium-rate services
 * (16800, 96168). `100*` has the carriers' service lines, `11*` and `12*` the emergency and public services, and `95*` the
 * banks and utilities. The 96 codes are the anti-fraud, fire and ambulance lines of some cities, and 999 is the Red Cross.
 */
const CHINA = ['100*', '11*', '12*', '95*', '96110', '96119', '96120', '999'];
/** The paid services and call-through numbers within those ranges. */
const CHINA_BARRED = ['116*', '118*', '125*', '950*'];

/** Allows domestic numbers, and public and business services. International calls would make toll fraud expensive. */
export function planDefaultOutbound(
  countryCode: string,
  trunkIds: readonly string[],
): { id: string; number: string; trunkIds: string[] }[] {
  const [services, barred] = countryCode === '86' ? [CHINA, CHINA_BARRED] : [['1*', '9*'], []];
  const idOf = (kind: string, number: string): string => `${kind}-${number.replace('*', '')}`;
  return [
    { id: 'country', number: `+${countryCode}*`, trunkIds: [...trunkIds] },
    ...services.map((number) => ({ id: idOf('services', number), number, trunkIds: [...trunkIds] })),
    ...barred.map((number) => ({ id: idOf('premium', number), number, trunkIds: [] })),
  ];
}
