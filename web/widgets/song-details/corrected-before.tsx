// Corrections that some songs had before, by person. Each person can take back their own.
import { useQuery } from '../../api/use-query.ts';
import { profile } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { Person } from '../../components/person.tsx';
import { correctPage as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { day } from '../../locales/format.ts';
import type { Correction } from '../../state/library/corrections.ts';

interface Earlier {
  /** Id of the person. */
  readonly by: string;
  readonly fields: readonly string[];
  readonly songs: readonly string[];
  readonly atMs: number;
}

function earlierOf(corrections: readonly Correction[]): Earlier[] {
  const all = corrections.flatMap(({ songId, fields }) => fields.map((field) => ({ songId, ...field })));
  return [...new Set(all.map(({ by }) => by))].map((by) => {
    const own = all.filter((one) => one.by === by);
    return {
      by,
      fields: [...new Set(own.map(({ field }) => field))],
      songs: [...new Set(own.map(({ songId }) => songId))],
      atMs: Math.max(...own.map(({ correctedAtMs }) => correctedAtMs)),
    };
  });
}

interface CorrectedBeforeProps {
  readonly corrections: readonly Correction[];
  readonly onUndo: (songs: readonly string[]) => void;
}

export function CorrectedBefore({ corrections, onUndo }: CorrectedBeforeProps) {
  const people = useQuery('GET /api/profiles', {}, []).value.value;
  const labels: Readonly<Record<string, string>> = words.fields;
  const isOwn = (name: string): boolean => name.toLowerCase() === profile.value.toLowerCase();
  return (
    <section class="corrected-before">
      <h3>{words.before}</h3>
      <ul>
        {earlierOf(corrections).map(({ by, fields, songs, atMs }) => {
          const name = people?.find(({ id }) => id === by)?.name ?? by;
          return (
            <li key={by} class="line">
              <Person name={name} />
              <span>
                {words.corrected(fields.map((field) => labels[field]).join(', '), songs.length)}
                <br />
                <span class="soft small">
                  {name}, {day(atMs)}
                </span>
              </span>
              {isOwn(name) && (
                <Button icon="undo" class="push" onClick={() => onUndo(songs)}>
                  {common.undo}
                </Button>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
