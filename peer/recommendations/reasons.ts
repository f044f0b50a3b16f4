// Chooses the reason to give for a suggested song: the fact that speaks most for it. words.ts turns it into text.
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { Sources } from './ranking.ts';

export type Reason =
  | { readonly kind: 'start' | 'genre' | 'rest' }
  | { readonly kind: 'sound' | 'artist'; readonly song: SongId }
  | {
      readonly kind: 'played' | 'playlists' | 'loved';
      readonly song: SongId;
      readonly times: number;
      readonly person: Profile;
    }
  | { readonly kind: 'favourite'; readonly person: Profile; readonly lastAt: WallClock }
  | { readonly kind: 'both'; readonly person: Profile };

/** The likeness above which two songs count as sounding alike. One pair in fifteen exceeds it by chance. */
const ALIKE = 0.5;
/** The extra weight of what people played, listed or liked together, which says more to a listener than sound does. */
const PEOPLE = 2;
/** Two songs must have been played together this often, because once may be chance. */
const OFTEN = 2;

/** A reason, with how much it counts beside others. */
interface Fact {
  readonly reason: Reason;
  readonly weight: number;
}

/** @param like the seeds that the song was suggested for, the most important first */
export function reasonFor(song: SongId, like: readonly SongId[], sources: Sources): Reason {
  const byEar = soundsLike(song, like, sources);
  const byPeople = heardWith(song, like, sources);
  const fact = (byPeople?.weight ?? 0) > (byEar?.weight ?? 0) ? byPeople : byEar;
  if (fact) return fact.reason;
  const hasGenre = (sources.library.song(song)?.genres.length ?? 0) > 0;
  return sameArtist(song, like, sources) ?? { kind: hasGenre ? 'genre' : 'rest' };
}

function soundsLike(song: SongId, like: readonly SongId[], { sounds }: Sources): Fact | undefined {
  const own = sounds.of(song);
  let nearest: SongId | undefined;
  let most = ALIKE;
  for (const other of like) {
    const likeness = (own && sounds.likeness(other, own)) ?? 0;
    if (likeness > most) [nearest, most] = [other, likeness];
  }
  return nearest && { reason: { kind: 'sound', song: nearest }, weight: most ** 2 };
}

function heardWith(song: SongId, like: readonly SongId[], { together }: Sources): Fact | undefined {
  const shared = together.with(song, new Set(like));
  const [best] = like
    .flatMap((other) => {
      const facts = shared.get(other);
      return facts ? [{ other, ...facts }] : [];
    })
    .sort((a, b) => b.affinity - a.affinity);
  if (best === undefined) return undefined;
  for (const kind of ['played', 'playlists', 'loved'] as const) {
    const people = best.groups.flatMap(({ way, person }) => (way === kind ? person : []));
    const times = people.length;
    if (times < (kind === 'played' ? OFTEN : 1)) continue;
    return { reason: { kind, song: best.other, times, person: mostOften(people) }, weight: PEOPLE * best.affinity };
  }
  return undefined;
}

function mostOften(people: readonly Profile[]): Profile {
  const times = new Map<Profile, number>();
  for (const person of people) times.set(person, (times.get(person) ?? 0) + 1);
  return [...times].reduce((most, each) => (each[1] > most[1] ? each : most))[0];
}

function sameArtist(id: SongId, like: readonly SongId[], { library }: Sources): Reason | undefined {
  const artists = new Set(library.song(id)?.artists.map(({ of }) => of));
  const other = like.find((one) => library.song(one)?.artists.some(({ of }) => artists.has(of)));
  return other && { kind: 'artist', song: other };
}
