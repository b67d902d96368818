/** One box that finds free slots by department, complaint, doctor and day, and the week that shows them. */
import { useQuery } from '@tanstack/react-query';
import { Flex, Input, Pagination, Segmented, type InputRef } from 'antd';
import {
  createContext,
  useContext,
  useEffect,
  useId,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
} from 'react';
import type { DeskPatient, Visit } from '#appliance/business/patients/appointments/schemas.ts';
import type { SpecialtySuggestion } from '#appliance/business/patients/specialties/schemas.ts';
import { addDays, periodOf } from '#cluster/base/calendar.ts';
import type { Clinic } from '#cluster/contracts/desk.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { rank } from '#web-admin/ui/search/rank.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { useSuggestion } from '../../specialties/ui/suggestion.tsx';
import { parseSearch } from '../model/typed-search.ts';
import { inWeekOrder, SlotWeek, WEEK_DAYS } from './slot-week.tsx';
import { listClashes, useVisitTime, VisitText } from './visit-text.tsx';
import { useFirstField } from './type-ahead.tsx';

const CLINICS_SHOWN = 4;
const CLINICS_RETRY_MS = 3000;

/** What the patient's words point to. It fills the search until the agent types. */
export const Suggested = createContext<SpecialtySuggestion | undefined>(undefined);

interface SlotFinderProps {
  readonly callId: string;
  /** Null before the identity check, which only a booking needs. */
  readonly patient: DeskPatient | null;
  /** False while the desk has opened by itself, when it must not take the keyboard. */
  readonly isFocused: boolean;
  /** The appointment that is being moved, whose department is searched. The search starts with its doctor and campus. */
  readonly moved: Visit | undefined;
  /** While hidden, it keeps its search, so that it can offer the alternatives to a slot that was refused. */
  readonly isHidden: boolean;
  readonly choose: (slot: Visit) => void;
}

const labelOf = ({ department, doctor }: Clinic): string =>
  [department.name, doctor].filter(Boolean).join(' · ');

/** Returns the clinics that the words name, best first. */
function useNamedClinics(words: string, moved: Visit | undefined): readonly Clinic[] {
  const { data: pinyin } = useQuery({
    queryKey: ['deskPinyin'],
    queryFn: () => import('#web-admin/ui/search/pinyin.ts'),
  });
  const findNamed = (clinics: readonly Clinic[] = []): readonly Clinic[] => {
    if (words === '') return [];
    const searchable = clinics
      .filter(({ department }) => moved === undefined || department.name === moved.department)
      .map((clinic) => {
        const { department, doctor } = clinic;
        const ofDepartment = [department.name, department.code];
        return doctor === undefined
          ? { clinic, names: ofDepartment, context: [] }
          : { clinic, names: [doctor], context: ofDepartment };
      });
    return rank(searchable, words, pinyin?.matchPinyin)
      .slice(0, CLINICS_SHOWN)
      .map(({ clinic }) => clinic);
  };
  const { data } = useApi('GET /api/desk/clinics', {
    // A node that has just started is still collecting the clinics from the HIS.
    refetchInterval: ({ state }) => words !== '' && findNamed(state.data).length === 0 && CLINICS_RETRY_MS,
  });
  return findNamed(data);
}

/** Words that name no clinic are read as a complaint. A moved appointment keeps its department. */
function useSearch(typed: string, moved: Visit | undefined, campuses: readonly string[]) {
  const { date } = useTranslator();
  const { words, day, campus } = parseSearch(typed, date(nodeNowMs()), campuses);
  const named = useNamedClinics(words, moved);
  const mayGuide = named.length === 0 && moved === undefined;
  const [byPatient, byAgent] = [useContext(Suggested), useSuggestion(mayGuide ? words : '')];
  const { offers = [], day: suggestedDay } =
    (mayGuide ? (words === '' ? byPatient : byAgent) : undefined) ?? {};
  const guided = offers.flatMap(({ clinics }) => clinics).map((department): Clinic => ({ department }));
  return { words, campus, day: day ?? suggestedDay, clinics: [...named, ...guided].slice(0, CLINICS_SHOWN) };
}

/** What the agent has changed with the keys or the mouse since the last typed character. */
interface Choice {
  readonly clinic?: Clinic | undefined;
  readonly fromWallMs?: number | undefined;
  readonly isNextPage?: true;
  readonly index?: number;
  readonly page?: number;
}

export function SlotFinder(props: SlotFinderProps): ReactNode {
  const { callId, patient, moved, isFocused, isHidden, choose } = props;
  const { t, date } = useTranslator();
  const { zone } = useSite().settings;
  const timeOf = useVisitTime();
  const id = useId();
  const box = useRef<InputRef>(null);
  const [typed, setTyped] = useFirstField();
  const [choice, setChoice] = useState<Choice>({});
  const [chosenCampus, setCampus] = useState(
    moved?.whereabouts?.kind === 'known' ? (moved.whereabouts.name ?? '') : '',
  );
  const [keptDoctor, setKeptDoctor] = useState<Clinic | undefined>(
    moved?.doctor ? { department: { code: '', name: moved.department }, doctor: moved.doctor } : undefined,
  );
  // The choice must stay while the next answer is on its way.
  const [campuses, setCampuses] = useState<readonly string[]>([]);
  const startOf = (day: string): number => periodOf([day, day], zone).from;
  const { words, day, clinics, campus = chosenCampus } = useSearch(typed, moved, campuses);
  const named = words === '' ? (keptDoctor ?? clinics[0]) : clinics[0];
  const { clinic = named, fromWallMs = day === undefined ? undefined : startOf(day), page = 1 } = choice;
  const isChosen = (one: Clinic): boolean =>
    one.department.code === clinic?.department.code && one.doctor === clinic.doctor;
  const hasNoClinic = words !== '' && clinic === undefined;
  const query = useApi('POST /api/calls/:callId/desk/slots', {
    params: { callId },
    body: {
      isWeek: true,
      page,
      ...(campus !== '' && { campus }),
      ...(clinic && clinic.department.code !== '' && { departmentCode: clinic.department.code }),
      ...(clinic?.doctor !== undefined && { doctor: clinic.doctor }),
      ...(fromWallMs !== undefined && fromWallMs > startOf(date(nodeNowMs())) && { fromWallMs }),
      ...(choice.isNextPage && { isNextPage: true }),
      ...(moved && patient && { moved: { patientRef: patient.ref, appointmentRef: moved.ref } }),
    },
    enabled: !hasNoClinic,
  });
  const found = hasNoClinic ? [] : (query.data?.slots ?? []);
  const slots = inWeekOrder(found, date);
  const { doctorCount = 0, pageSize = 0, stoppedWallMs, isPartial = false } = query.data?.week ?? {};
  if (query.data?.week && query.data.week.campuses.join() !== campuses.join())
    setCampuses(query.data.week.campuses);
  const earliest = found.find(({ closed }) => closed === undefined);
  const active = Math.min(choice.index ?? slots.findIndex((one) => one === earliest), slots.length - 1);
  const slot = slots[active];
  const today = date(nodeNowMs());
  const firstDay = date(Math.max(fromWallMs ?? 0, nodeNowMs()));
  const hasClash = (one: Visit): boolean => listClashes(one, patient?.appointments ?? [], moved).length > 0;
  const showFrom = (first: string): void =>
    setChoice({ clinic, fromWallMs: startOf(first > today ? first : today) });
  useEffect(() => {
    if (isFocused && !isHidden) box.current?.focus();
  }, [isFocused, isHidden, choice]);
  const press = (event: KeyboardEvent): void => {
    const action = {
      ArrowDown: () => setChoice({ ...choice, index: active + 1 }),
      ArrowUp: () => setChoice({ ...choice, index: Math.max(active - 1, 0) }),
      PageDown: () => showFrom(addDays(slot === undefined ? firstDay : date(slot.startWallMs), 1)),
      PageUp: () => showFrom(addDays(firstDay, -1)),
      Enter: () => slot && !event.repeat && choose(slot),
    }[event.key];
    // While a Chinese input method is composing, these keys are its own.
    if (action === undefined || event.nativeEvent.isComposing) return;
    event.preventDefault();
    action();
  };
  const hint = t(
    moved === undefined
      ? 'desk.search'
      : patient?.showsDetails === true
        ? 'desk.searchMove'
        : 'desk.searchDay',
  );
  return (
    <div className="desk-finder" hidden={isHidden}>
      <Flex wrap gap={4} align="center">
        <Input
          ref={box}
          size="small"
          autoFocus={isFocused}
          aria-haspopup="grid"
          title={t('desk.keys')}
          role="combobox"
          aria-label={hint}
          aria-expanded={slots.length > 0}
          aria-controls={slot && id}
          aria-activedescendant={slot && `${id}-active`}
          placeholder={hint}
          maxLength={60}
          autoComplete="off"
          value={typed}
          onChange={({ target }) => {
            setTyped(target.value);
            setChoice({});
          }}
          onKeyDown={press}
        />
        {clinics.map((one) => (
          <SmallButton
            key={JSON.stringify(one)}
            type={isChosen(one) ? 'primary' : 'default'}
            aria-pressed={isChosen(one)}
            onClick={() => setChoice({ fromWallMs, clinic: one })}
          >
            {labelOf(one)}
          </SmallButton>
        ))}
        {clinic !== undefined && !clinics.some(isChosen) && (
          <SmallButton
            onClick={() => {
              setKeptDoctor(undefined);
              setChoice({ fromWallMs });
            }}
          >
            {t('desk.allDoctors')}
          </SmallButton>
        )}
        {campuses.length > 0 && (
          <Segmented
            size="small"
            aria-label={t('campus.campus')}
            value={campus}
            disabled={campus !== chosenCampus}
            options={[{ value: '', label: t('campus.all') }, ...campuses]}
            onChange={(value) => {
              setCampus(value);
              setChoice({ clinic: choice.clinic, fromWallMs });
            }}
          />
        )}
        <SmallButton disabled={firstDay <= today} onClick={() => showFrom(addDays(firstDay, -WEEK_DAYS))}>
          {t('desk.earlierWeek')}
        </SmallButton>
        <SmallButton onClick={() => showFrom(addDays(firstDay, WEEK_DAYS))}>
          {t('desk.laterWeek')}
        </SmallButton>
      </Flex>
      <div className="desk-results" tabIndex={0}>
        {hasNoClinic ? (
          <>
            <p role="status">{t('desk.noClinic')}</p>
            {moved === undefined && (
              <SmallButton
                onClick={() => setChoice({ clinic: { department: { code: words, name: words } } })}
              >
                {t('desk.asCode', { code: words })}
              </SmallButton>
            )}
          </>
        ) : (
          <QueryResult
            query={query}
            isEmpty={({ hasMore }) => found.length === 0 && !hasMore && page === 1}
            emptyText={t('desk.noSlots')}
          >
            {() => (
              <>
                {isPartial && <p className="bad-text">{t('desk.partial')}</p>}
                <SlotWeek
                  id={id}
                  firstDay={firstDay}
                  slots={found}
                  active={slot}
                  knownUntilWallMs={stoppedWallMs ?? Infinity}
                  hasClash={hasClash}
                  choose={choose}
                  showDoctor={({ department: name, departmentCode, doctor }) => {
                    const code = departmentCode ?? clinic?.department.code ?? '';
                    setChoice({
                      fromWallMs,
                      clinic: { department: { code, name }, ...(doctor && { doctor }) },
                    });
                  }}
                />
                {stoppedWallMs !== undefined && (
                  <SmallButton
                    type="link"
                    onClick={() => setChoice({ clinic, fromWallMs: stoppedWallMs, isNextPage: true })}
                  >
                    {t('desk.later', { time: timeOf({ startWallMs: stoppedWallMs }) })}
                  </SmallButton>
                )}
              </>
            )}
          </QueryResult>
        )}
      </div>
      {!hasNoClinic && query.data && (doctorCount > pageSize || page > 1) && (
        <Pagination
          size="small"
          align="end"
          current={page}
          total={doctorCount}
          pageSize={pageSize}
          showSizeChanger={false}
          showTotal={(count) => t('desk.doctorCount', { count })}
          onChange={(next) => setChoice({ clinic: choice.clinic, fromWallMs, page: next })}
        />
      )}
      {slot && (
        <p className="desk-chosen desk-visit">
          <VisitText visit={slot} hasClash={hasClash(slot)} />
          <kbd>Enter</kbd>
        </p>
      )}
    </div>
  );
}
