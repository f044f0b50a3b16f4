// Sentences about events, and the names that stand in them.
import type { EventJson } from '../../../lib/api/log.ts';
import { shownName } from '../../api/computer-names.ts';
import { log as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { PARTY_PROFILE } from '../../../lib/typed-names.ts';

/** A text with places in braces, and what stands there. */
export interface Sentence {
  readonly text: string;
  readonly parts: Readonly<Record<string, Part>>;
  /** The plays that the text stands for, which it opens. */
  readonly plays?: readonly EventJson[] | undefined;
}

/** A name, with the page that it leads to; or a text with names of its own. */
export type Part = Sentence | { readonly name: string; readonly href?: string | undefined };

/** An event with what those before it tell. */
export interface Read {
  readonly event: EventJson;
  /** The previous event about the same item. */
  readonly before: EventJson | undefined;
  /** Whether a playlist was there already, or a song in it was moved. */
  readonly isEdit: boolean;
  /** Whether its time is that of something earlier. */
  readonly hasOldTime: boolean;
}

/** Events that are told in one sentence, the latest first. */
export type Group = readonly [Read, ...Read[]];

export const say = (text: string, parts: Sentence['parts'] = {}): Sentence => ({ text, parts });

export const textIn = (event: EventJson | undefined, field: string): string | undefined =>
  typeof event?.[field] === 'string' ? event[field] : undefined;

const nameOr = (name: string | undefined, otherwise: string, href?: string): Part =>
  name === undefined || name === '' ? say(otherwise) : { name, href };

const computerPart = (id: string | undefined, name: string | undefined): Part =>
  nameOr(name && shownName({ id, name }), words.aComputer);

export const isSame = (values: readonly unknown[]): boolean => new Set(values).size === 1;

/** Name of the person who did it; undefined if the event does not say. */
export const personOf = (event: EventJson): string | undefined => event.names?.['profile'] ?? textIn(event, 'profile');

/** For events that tell where they happened, but not who it was. */
export const somebodyAt = ({ origin, name }: EventJson): Part =>
  say(words.somebody, { machine: computerPart(origin, name) });

export function who(event: EventJson): Part {
  const name = personOf(event);
  return name === undefined ? somebodyAt(event) : { name: name === PARTY_PROFILE ? common.theParty : name };
}

/** Name in a field of an event. */
export const nameIn = (event: EventJson, field: string, otherwise: string): Part =>
  nameOr(textIn(event, field), otherwise);

/** Machine whose id is in a field. */
export const machineIn = (event: EventJson, field: string): Part =>
  computerPart(textIn(event, field), event.names?.[field]);

/** '<song>', '4 songs of <album>' or '12 songs'. */
export function songsIn(group: Group): Part {
  // A deletion does not say which song it was.
  const events = group.map(({ event, before }) => (textIn(event, 'song') === undefined ? (before ?? event) : event));
  const { song, album = '', albumId } = events[0]?.names ?? {};
  const href = albumId === undefined ? undefined : `/albums/${albumId}`;
  const count = new Set(events.map((event) => textIn(event, 'song') ?? event.key)).size;
  if (count === 1) return nameOr(song, words.aSong, href);
  const songs = { ...say(common.songs(count)), plays: group[0].event.kind === 'play' ? events : undefined };
  const isAlbum = album !== '' && isSame(events.map((event) => event.names?.['albumId']));
  return isAlbum ? say(words.ofAlbum, { songs, album: { name: album, href } }) : songs;
}

function genresIn(group: Group): Part {
  if (group.length > 1) return say(words.genres(group.length));
  const [{ event }] = group;
  const name = textIn(event, 'genre');
  if (name === undefined) return say(words.aGenre);
  return say(words.theGenre, { genre: { name, href: `/genres/${String(event['id'])}` } });
}

/** Songs, albums, artists or genres that somebody marked. */
export function thingsIn(group: Group): Part {
  const [{ event }] = group;
  if (event['what'] === 'song') return songsIn(group);
  if (event['what'] === 'genre') return genresIn(group);
  if (event['what'] === 'playlist') return listIn(group[0]);

  const isAlbum = event['what'] === 'album';
  if (group.length > 1) return say(isAlbum ? common.albums(group.length) : words.artists(group.length));

  const name = textIn(event, isAlbum ? 'album' : 'artist');
  if (name === undefined) return say(isAlbum ? words.anAlbum : words.anArtist);
  const id = String(event['id']);
  return isAlbum
    ? say(words.theAlbum, { album: { name, href: `/albums/${id}` } })
    : say(words.theArtist, { artist: { name, href: `/artists/${id}` } });
}

/** A playlist, with a link if it is still there. */
export function listIn({ event, before }: Read): Part {
  const now = event.names?.['playlist'];
  const name = textIn(event, 'playlistName') ?? now ?? textIn(before, 'playlistName');
  return nameOr(name, words.aPlaylist, now === undefined ? undefined : `/playlists/${String(event['playlist'])}`);
}

/** '<Attic>, <Study>' */
export function listed(names: readonly Part[]): Sentence {
  const parts = Object.fromEntries(names.map((name, i) => [`name${i}`, name]));
  return say(
    Object.keys(parts)
      .map((part) => `{${part}}`)
      .join(', '),
    parts,
  );
}
