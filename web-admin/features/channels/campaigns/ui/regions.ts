/** The administrative regions of China, by the prefix of their GB/T 2260 codes. */
import { areaList } from '@vant/area-data';

const { province_list: provinces, city_list: cities, county_list: counties } = areaList;

function optionOf(prefix: string, own?: string): { readonly value: string; readonly label: string } {
  const city = prefix.length > 2 ? cities[`${prefix.slice(0, 4)}00`] : undefined;
  // A municipality is listed both as a province and as its only city.
  const names = new Set([provinces[`${prefix.slice(0, 2)}0000`], city, own]);
  return { value: prefix, label: `${[...names].join('')} (${prefix})` };
}

export const REGION_OPTIONS = [
  ...Object.keys(provinces).map((code) => optionOf(code.slice(0, 2))),
  ...Object.keys(cities).map((code) => optionOf(code.slice(0, 4))),
  ...Object.entries(counties).map(([code, name]) => optionOf(code, name)),
].sort((a, b) => (a.value < b.value ? -1 : 1));

export function regionName(prefix: string): string {
  return REGION_OPTIONS.find(({ value }) => value === prefix)?.label ?? prefix;
}
