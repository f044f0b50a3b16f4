// Picture of why a song is there. A door is a person who played it, a wave is its sound, and lines are its tags.
import type { ReasonJson } from '../../../lib/api/recommendations.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { profile } from '../../api/session.ts';
import { Icon, type IconName } from '../../components/icon.tsx';
import { Person } from '../../components/person.tsx';
import { common, reasons as words } from '../../locales/texts.ts';
import { month } from '../../locales/format.ts';
import './why.css';

/** Null for the listener: they are "you". */
const nameOf = (person = ''): string | null => (person.toLowerCase() === profile.value.toLowerCase() ? null : person);

/** The reason as the end of a sentence that the song begins. */
export function sayWhy(reason: ReasonJson, song: SongJson): string {
  const { kind, title: named, times = 0, genre = '', year = 0, lastAtMs = 0 } = reason;
  const title = named || common.unknownTitle;
  const person = nameOf(reason.person);

  if (kind === 'sound') return words.sound(title);
  if (kind === 'played') return words.played(title, times);
  if (kind === 'playlists') return words.playlists(title, times);
  if (kind === 'loved') return words.loved(person, title);
  if (kind === 'artist') return words.artist(song.artist || common.unknownArtist);
  if (kind === 'genre') return words.genre(genre, year);
  if (kind === 'favourite') return lastAtMs > 0 ? words.lastHeard(person, month(lastAtMs)) : words.favourite(person);
  if (kind === 'both') return words.both(person ?? '');

  return kind === 'start' || kind === 'rest' ? words[kind] : '';
}

const ICONS: Partial<Record<ReasonJson['kind'], IconName>> = { sound: 'wave', artist: 'genre', genre: 'genre' };

interface WhyProps {
  readonly text: string;
  readonly person?: string | undefined;
  readonly icon?: IconName | undefined;
}

export const Why = ({ text, person, icon }: WhyProps) => (
  <span class="why">
    {person !== undefined ? <Person name={person} /> : icon !== undefined && <Icon name={icon} />}
    <span>{text}</span>
  </span>
);

export const WhyThis = ({ reason, song }: { readonly reason: ReasonJson; readonly song: SongJson }) => (
  <Why
    text={sayWhy(reason, song)}
    person={reason.kind === 'start' ? profile.value : reason.person}
    icon={ICONS[reason.kind]}
  />
);
