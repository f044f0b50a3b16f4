// Follows the album of an alarm through the library, by the songs that the alarm stores (lib/music/references.ts).
import type { Library } from '../../../storage/library/library.ts';
import { subjectsOf, witnessesOf } from '../../../storage/library/references.ts';
import { type AlarmMusic, albumOfAlarm, withMusic } from './alarm-records.ts';

/** The music that clients show for an alarm, and send back when they edit it. It is never another album's id. */
export function shownMusicOf(alarm: AlarmMusic, library: Library): string {
  const reference = albumOfAlarm(alarm);
  if (!reference) return alarm.music;

  const [first, ...otherHalves] = subjectsOf(library, reference);
  const isIdTaken = library.withCurrentId(reference.id) !== undefined;
  if (!first) return isIdTaken ? 'library' : alarm.music;
  // Only the former id stands for all halves of an album that was split.
  return otherHalves.length > 0 && !isIdTaken ? alarm.music : `album:${first.id}`;
}

/** Whether an edit chooses other music, rather than sending back what the client was shown before or after a rename. */
export function isOtherMusic(alarm: AlarmMusic, music: string, library: Library): boolean {
  const reference = albumOfAlarm(alarm);
  if (!reference) return music !== alarm.music;

  if (music === alarm.music && !library.withCurrentId(reference.id)) return false;
  return music === 'library' || music !== shownMusicOf(alarm, library);
}

/** Gives an alarm the music that was just chosen. An album is stored under its current id, with some of its songs. */
export function withChosenMusic<T extends AlarmMusic>(alarm: T, music: string, library: Library): T {
  const id = albumOfAlarm({ music })?.id;
  const witnesses = id === undefined ? undefined : witnessesOf(library, id);
  return withMusic(alarm, witnesses ? `album:${witnesses.id}` : music, witnesses);
}

/** Brings the id and songs of an alarm's album up to date. They stay as they are if it was split or is gone. */
export function withCurrentAlbum<T extends AlarmMusic>(alarm: T, library: Library): T {
  const reference = albumOfAlarm(alarm);
  if (!reference) return withMusic(alarm, alarm.music);

  const [album, ...otherHalves] = subjectsOf(library, reference);
  if (!album || otherHalves.length > 0) return withMusic(alarm, alarm.music, reference.witnesses);
  return withChosenMusic(alarm, `album:${album.id}`, library);
}
