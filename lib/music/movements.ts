// Lists the movements of a classical work under its heading. The web app uses this too, so it must run in Safari 16.
import { plainName } from './names.ts';
import { type WorkTrack, worksOf } from './works.ts';

export interface Recording<T> {
  /** Empty for tracks that belong to no work. */
  readonly work: string;
  readonly tracks: T[];
}

/** Divides an album's tracks wherever the work changes. */
export function recordingsOf<T extends WorkTrack>(tracks: readonly T[]): Recording<T>[] {
  const works = worksOf(tracks);
  const recordings: Recording<T>[] = [];
  for (const [i, track] of tracks.entries()) {
    const work = works[i] ?? '';
    if (work !== recordings.at(-1)?.work) recordings.push({ work, tracks: [] });
    recordings.at(-1)?.tracks.push(track);
  }
  return recordings;
}

const COLON_OR_DASH = /\s*:\s*|\s[-–—/]\s/g;
/** These also occur within the name of a work, so they are tried last. */
const WEAK_BREAK = /[,.;]\s|\s(?=(?:[IVX]+|\d+)\.\s)/g;

/** The rest of a title after the first break at which `isWork` accepts its beginning. */
function after(title: string, breaks: RegExp, isWork: (start: string) => boolean): string | undefined {
  const found = [...title.matchAll(breaks)].find(({ index }) => isWork(title.slice(0, index)));
  return found && title.slice(found.index + found[0].length);
}

/** A track's title without the name of its work, which would push the movement off a narrow screen. */
export function movementTitle({ title, movements }: WorkTrack, { work, tracks }: Recording<WorkTrack>): string {
  const name = plainName(work);
  if (name === '') return title;
  if (plainName(title) === name) return movements?.[0]?.name || title;

  const namesWork = (start: string): boolean => plainName(start).endsWith(name);
  // Titles often spell the work differently from its tag, for example without the opus number.
  const firstWord = plainName(work.split(' ')[0] ?? '');
  const isShared = (start: string): boolean =>
    tracks.length > 1 && plainName(start).includes(firstWord) && tracks.every((one) => one.title.startsWith(start));

  return (
    after(title, COLON_OR_DASH, namesWork) ||
    after(title, COLON_OR_DASH, isShared) ||
    after(title, WEAK_BREAK, namesWork) ||
    title
  );
}
