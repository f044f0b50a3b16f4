// Display names of songs and profiles, with translated placeholders for missing tags and for the guest.
import { signal } from '@preact/signals';
import type { SongJson } from '../../lib/api/songs.ts';
import { NOBODY } from '../api/session.ts';
import { common } from '../locales/texts.ts';
import { PARTY_PROFILE } from '../../lib/typed-names.ts';
import type { AlbumJson } from '../../lib/api/library.ts';

/** The playing station's current title or problem, by its id. It is shown in place of an artist. */
export const onAir = signal<Readonly<Record<string, string>>>({});

export const titleOf = ({ title }: SongJson): string => title || common.unknownTitle;
export const artistOf = ({ id, artist, isStation }: SongJson): string =>
  isStation ? (onAir.value[id] ?? common.internetRadio) : artist || common.unknownArtist;

/** A profile's name in the language of the page. */
export const displayName = (name: string): string =>
  name === NOBODY ? common.guest : name === PARTY_PROFILE ? common.theParty : name;

/** The class that keeps a long name from filling the screen as a page's heading. */
export const headingClass = (name: string): string => (name.length > 28 ? 'long-name' : '');

/** Names a book's narrators, which tells two readings apart. */
export const readBy = ({ narrators }: AlbumJson): string | undefined =>
  narrators && `${common.readBy} ${narrators.join(', ')}`;

/** What tells an album from its other versions, followed by more details. */
export const withVersion = ({ version, explicitStatus }: AlbumJson, details = ''): string =>
  [version, explicitStatus && common.advisory[explicitStatus], details].filter(Boolean).join(' · ');
