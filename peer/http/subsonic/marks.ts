// Calls by which a person stars and rates music.
import type { Thing } from '../../user-data/mark-records.ts';
import type { Rating } from '../../user-data/rating.ts';
import { withNames } from '../shared.ts';
import { type Content, Refusal } from './response.ts';
import type { Call, Endpoint, Endpoints } from './endpoint.ts';
import { parseSubsonicId } from './ids.ts';

/** Things that can be starred or rated. */
const markable = ({ peer }: Call, ids: readonly string[]): Promise<readonly Thing[]> => {
  const things = ids.map((shown): Thing => {
    const { kind, id } = parseSubsonicId(shown) ?? {};
    if (id !== undefined && (kind === 'song' || kind === 'album' || kind === 'artist')) return { what: kind, id };
    throw new Refusal('notFound', 'there is no such song, album or artist');
  });
  return withNames(peer, things);
};

/** Some apps send albums and artists as `id` too. */
const starring =
  (isStarred: boolean): Endpoint =>
  async (call) => {
    const { peer, who, parameters } = call;
    const ids = ['id', 'albumId', 'artistId'].flatMap((name) => parameters.texts(name));
    if (ids.length === 0) throw new Refusal('parameterMissing', 'the parameter id is missing');
    const things = await markable(call, ids);
    await peer.people(({ stars }) => (isStarred ? stars.star(who, things) : stars.unstar(who, things)));
    return {};
  };

async function rate(call: Call): Promise<Content> {
  const { peer, who, parameters } = call;
  const [thing] = (await markable(call, [parameters.text('id')])) as [Thing];
  const rating = parameters.whole('rating');
  if (rating > 5) throw new Refusal('other', 'the rating must be from 1 to 5, or 0 to remove it');
  await peer.people(({ ratings }) => ratings.rate(who, thing, rating === 0 ? null : (rating as Rating)));
  return {};
}

export const marks: Endpoints = {
  star: starring(true),
  unstar: starring(false),
  setRating: rate,
};
