// Routes for the party of the house.
import type { partyRoutes } from '../../../lib/api/party.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { PeerError } from '../../../lib/errors.ts';
import { isAudiobookGenre } from '../../../lib/playback/resumable.ts';
import type { Millis } from '../../../lib/time.ts';
import type { NamedProfile, Profile } from '../../user-data/base/profile.ts';
import { playbackAccessOf } from '../auth/playback-access.ts';
import { type Caller, isOwner } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { written } from '../shared.ts';

/** The most songs that a search returns. */
const FOUND = 10;
/** A search leaves out books, whose chapters may fill many pages of results. */
const SEARCH_PAGE = 50;
const SEARCHED_MAX = 1_000;
/** A search waits this long for the progress of each running scan. */
const SCANS_MS: Millis = 250;

/** An open house has no logins, so its guests are only known by the name that they send. @throws PeerError FORBIDDEN */
async function checkHost(call: Caller & { readonly who: NamedProfile | undefined }): Promise<void> {
  const { core, who } = call;
  if (!core.open || who === undefined || (await isOwner(call))) return;
  if (await core.people(({ party }) => party.guest(who.profile)))
    throw new PeerError('FORBIDDEN', "a party's guests can only request songs and vote");
}

export const partyHandlers: Handlers<typeof partyRoutes> = {
  'GET /api/party': async ({ core, access, request }) => {
    const visitor = await access.visitorOf(request);
    const { queue, waiting, there, guests, link, startedBy } = await core.party.now();
    const playing = queue?.queue.songs[queue.place.index];
    const ids = [...(playing === undefined ? [] : [playing]), ...waiting.map(({ song }) => song)];
    const songs = new Map((await core.songs.getMany(ids)).map((song, i) => [ids[i], song]));
    const nameOf = await core.people(
      ({ party, profiles }) =>
        (profile: Profile): string =>
          party.guest(profile)?.name ?? profiles.nameOf(profile),
    );

    const isGuest = visitor.kind === 'guest';
    const mayInvite = visitor.kind === 'machine' || (visitor.kind === 'person' && visitor.account.rank !== 'guest');

    return {
      queue: queue === undefined ? null : { person: queue.person, id: queue.device },
      playing: songs.get(playing) ?? null,
      isPaused: queue?.place.playing === false,
      startedBy: startedBy ?? null,
      songs: waiting.map(({ song, by, addedAt, votes, isFiller }) => {
        return { id: song, song: songs.get(song) ?? null, by, addedAtMs: addedAt, votes: votes.map(nameOf), isFiller };
      }),
      people: there.map(nameOf),
      guests: guests.map(({ name, songsMax }) => ({ name, songsMax })),
      link: mayInvite && !core.open ? (link?.key ?? null) : null,
      you: isGuest ? visitor.name : null,
    };
  },

  'POST /api/party': async (call) => {
    const { songs, positionMs, devices } = call.body;
    await playbackAccessOf(call).checkAdded(songs);
    return written(call.core.party.begin(call.who, { songs, positionMs, devices }));
  },

  'POST /api/party/songs': async (call) => {
    await playbackAccessOf(call).checkAdded(call.body.songs);
    return written(call.core.party.add(call.who, call.body.songs));
  },

  'POST /api/party/votes': ({ body, who, core }) => written(core.party.vote(who, body.song, body.isFor !== false)),

  'GET /api/party/search': async (call) => {
    const { query, core } = call;
    const words = query.q.trim();
    core.scans.request(words);

    // Party guests can't call the usual route for scans, so they get the running scans here.
    const scans = (await core.scans.list(SCANS_MS)).filter(({ online }) => online);
    const songs: SongJson[] = [];
    for (let offset = 0; songs.length < FOUND && offset < SEARCHED_MAX; offset += SEARCH_PAGE) {
      const page = await call.scope.songs.search(words, { limit: SEARCH_PAGE, offset });
      songs.push(...page.songs.filter(({ genre }) => !genre.some(isAudiobookGenre)).slice(0, FOUND - songs.length));
      if (page.songs.length < SEARCH_PAGE) break;
    }
    return { songs, ...(scans.length > 0 && { scans }) };
  },

  'POST /api/party/enter': async ({ body, core, persons, reply }) => {
    const guest = await core.party.enter(body.name, core.open ? undefined : body.key);
    if (!core.open) reply.header('set-cookie', persons.cookieOf(core.logins.passOf(guest)));
    return { ok: true };
  },

  'GET /api/party/ended': async ({ core, access, request }) => {
    const pass = core.logins.readPass(access.loginOf(request) ?? '');
    if (pass === undefined) return { hasEnded: false };
    const { queue, link } = await core.party.now();
    return { hasEnded: queue === undefined || link?.party !== pass.party };
  },

  'POST /api/party/guests': ({ body: { name, ...change }, core }) => written(core.party.changeGuest(name, change)),

  'POST /api/party/remove': async (call) => {
    await checkHost(call);
    return written(call.core.party.takeOut(call.body.songs));
  },

  'POST /api/party/end': async (call) => {
    await checkHost(call);
    return written(call.core.party.end());
  },
};
