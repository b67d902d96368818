/** The rules and character readings that call control classifies with, so that the browser can do the same. */
import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import type { Readings } from '#cluster/rules/triage/model/read-tokens.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import type { KeywordRule } from '../model/edit-phrases.ts';
import { readActive } from './read-routing.ts';

async function fetchReadings(): Promise<Readings> {
  const readings = new Map<string, string>();
  for (const [reading, characters] of Object.entries(await callApi('GET /api/character-readings')))
    for (const character of characters) readings.set(character, reading);
  return (character) => readings.get(character);
}

export function useReadings(enabled = true): UseQueryResult<Readings> {
  return useQuery({ queryKey: ['readings'], queryFn: fetchReadings, staleTime: Infinity, enabled });
}

export function useActiveRules(): UseQueryResult<readonly KeywordRule[]> {
  return useApi('GET /api/routing', { select: (answer) => readActive(answer).routing.keywords });
}
