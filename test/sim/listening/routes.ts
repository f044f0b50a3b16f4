// The routes that the web app's player calls, on an open network. They only pass each request on to the real code.
import type { DeviceId } from '../../../lib/ids.ts';
import { bookmarksJson } from '../../../peer/playback/bookmarks-json.ts';
import { queuePageJson, toQueuesJson } from '../../../peer/playback/queue-json.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { Viewer } from '../../../peer/user-data/viewer.ts';
import type { Computer } from './computer.ts';
import { ALL_SONGS, library, songWith } from './music.ts';

export const SESSION = { open: true, owner: false, user: null, networkTags: ['home'] };

export interface Request {
  readonly method: string;
  readonly url: URL;
  readonly body: any;
}

async function queuePage(computer: Computer, person: string, id: string, query: URLSearchParams): Promise<unknown> {
  const { profile } = profileNamed(person);
  const queue = (await computer.remote.queues()).find((one) => one.profile === profile && one.device === id);
  const viewer = await computer.people((people) => new Viewer(people, { kind: 'unrestricted' }));

  const number = (name: string): number | undefined => (query.has(name) ? Number(query.get(name)) : undefined);
  const page = { version: query.get('version') ?? undefined, offset: number('offset'), limit: number('limit') };
  return queue && queuePageJson(computer, queue, { viewer, ...page });
}

/** @returns undefined if the item doesn't exist */
export async function respond(computer: Computer, { method, url, body }: Request): Promise<unknown> {
  const { remote, people } = computer;
  const [, , resource, first = '', second = ''] = url.pathname.split('/');
  const who = profileNamed(body?.profile ?? url.searchParams.get('profile') ?? 'Guest');

  switch (`${method} ${resource}`) {
    case 'GET session':
      return SESSION;
    case 'GET status':
      return { peer: { id: computer.id, name: computer.name }, members: [] };
    case 'GET time':
      return { houseMs: computer.houseNow() };
    case 'GET queues':
      return first
        ? queuePage(computer, first, second, url.searchParams)
        : toQueuesJson(computer, await remote.queues());
    case 'POST queues':
      return remote.change({ who: profileNamed(first), device: second as DeviceId }, body);
    case 'GET bookmarks':
      return people((all) => bookmarksJson(who.profile, { people: all, library }));
    case 'POST bookmarks':
      return remote.savePlaces(who, body);
    case 'POST plays':
      return people(({ plays }) => plays.played(who, body.song, body));
    case 'POST skips':
      return people(({ plays }) => plays.skipped(who, body.song, body));
    case 'GET hidden':
      return people(({ hidden }) => {
        const ids = ALL_SONGS.map(({ id }) => [id, ...(library.song(id)?.artists.map(({ of }) => of.id) ?? [])]);
        return {
          hidden: [],
          songs: ids.filter((all) => all.some((id) => hidden.has(who.profile, id))).map(([id]) => id),
        };
      });
    case 'GET devices':
      return first ? { volume: null, lateMs: 0 } : remote.devices();
    case 'GET songs':
      return songWith(first);
    case 'GET stars':
      return { songs: [], albums: [], artists: [] };
    case 'GET party':
      return { queue: null, songs: [], people: [], guests: [] };
    default:
      throw new Error(`the simulation lacks the route ${method} ${url.pathname}`);
  }
}
