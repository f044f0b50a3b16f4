// Calls by which a person stars and rates music.
import type { SongId } from '../../../lib/ids.ts';
import { NO_ARTIST } from '../../../storage/library/other-songs.ts';
import type { Thing } from '../../user-data/mark-records.ts';
import type { Rating } from '../../user-data/rating.ts';
import { openScope } from '../auth/request-scope.ts';
import { withNames } from '../shared.ts';
import { type Content, Refusal } from './response.ts';
import type { Call, Endpoint, Endpoints } from './endpoint.ts';
import { openFolder } from './folder-ids.ts';
import { subjectOf } from './folders.ts';
import { parseSubsonicId } from './ids.ts';
import { unlessGone } from './queued.ts';

const MIXED_FOLDER = 'this folder is neither one album nor one artist, so star or rate the music in it instead';
const NOT_MARKABLE = 'only songs, albums and artists can be starred or rated';

/** DSub joins the entries of an index that have the same name, and sends their ids with this between them. */
const JOINER = ';';

/** Turns an app's ids into the songs, albums and artists to star or rate. Those that have left the library are skipped
 *  (see queued.ts), unless the star or rating is being removed.
 *  @throws Refusal for something that is there but can't be marked, so that the app takes its star back */
async function markable(
  call: Call,
  ids: readonly string[],
  { isRemoval }: { readonly isRemoval: boolean },
): Promise<readonly Thing[]> {
  const { peer } = call;
  // This waits for the catalog, because what hasn't been loaded yet must not pass for gone.
  const library = await (await peer.session()).catalog.library();

  // Likes count outside the limit too, but a folder stands for what this person finds in it.
  const limited = { ...call, scope: await openScope(peer, call.who.profile) };

  const things: Thing[] = [];
  for (const shown of ids.flatMap((joined) => joined.split(JOINER))) {
    const folder = await openFolder(limited, shown);
    const { kind, id } = parseSubsonicId((folder && subjectOf(folder)) ?? shown) ?? {};
    if (!isRemoval && folder && id === undefined) throw new Refusal('other', MIXED_FOLDER);
    if (!isRemoval && (kind === 'playlist' || id === NO_ARTIST)) throw new Refusal('other', NOT_MARKABLE);
    if (id === undefined || (kind !== 'song' && kind !== 'album' && kind !== 'artist')) continue;

    const thing: Thing = { what: kind, id };
    const isGoneSong = kind === 'song' && library.song(id as SongId) === undefined;
    const named = isGoneSong ? undefined : await unlessGone(() => withNames(call.scope.library, [thing]));
    if (named) things.push(...named);
    else if (isRemoval) things.push(thing);
  }
  return things;
}

/** Some apps send albums and artists as `id` too. */
const starring =
  (isStarred: boolean): Endpoint =>
  async (call) => {
    const { peer, who, parameters } = call;
    const ids = ['id', 'albumId', 'artistId'].flatMap((name) => parameters.texts(name));
    if (ids.length === 0) throw new Refusal('parameterMissing', 'the parameter id is missing');

    const things = await markable(call, ids, { isRemoval: !isStarred });
    if (things.length === 0) return {};
    await peer.people(({ stars }) => (isStarred ? stars.star(who, things) : stars.unstar(who, things)));
    return {};
  };

async function rate(call: Call): Promise<Content> {
  const { peer, who, parameters } = call;
  const id = parameters.text('id');
  const rating = parameters.whole('rating');
  if (rating > 5) throw new Refusal('other', 'the rating must be from 1 to 5, or 0 to remove it');

  for (const thing of await markable(call, [id], { isRemoval: rating === 0 }))
    await peer.people(({ ratings }) => ratings.rate(who, thing, rating === 0 ? null : (rating as Rating)));
  return {};
}

export const marks: Endpoints = {
  star: starring(true),
  unstar: starring(false),
  setRating: rate,
};
