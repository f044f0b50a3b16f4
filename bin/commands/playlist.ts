// Playlists: made, shown, played and edited.
import type { WrittenJson } from '../../lib/api/fields.ts';
import type { Visibility } from '../../lib/api/playlists.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { HTTP_SONGS_MAX } from '../../lib/limits.ts';
import { comparable, folded } from '../../lib/typed-names.ts';
import { playlistName } from '../../peer/user-data/playlists/playlist-records.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import { checkLibraries, type RuleOptions, rulesFrom } from '../options/playlist-rules.ts';
import type { ProfileOptions } from '../options/profile.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { privacyNotice } from '../output/privacy.ts';
import { lookOf } from '../output/table.ts';
import { plural, printable, quoted } from '../output/text.ts';
import { playlistTable, playlistText, tellWritten, titleOf, titleOrId } from '../output/user-data.ts';
import { type AddedPlace, addToQueue } from '../player/add-to-queue.ts';
import { listen } from '../player/listen.ts';
import { type DeviceOptions, playOn } from '../player/play-on.ts';
import { pageSource } from '../player/queue-source.ts';
import { profileOf, viewerOf } from '../resolve/person.ts';
import { findPlaylist, findPlaylistAndWords, itemAt, nameAndId, numberIn, readPlaylist } from '../resolve/playlist.ts';
import { selectSongs } from '../resolve/selection.ts';

type All = { readonly all?: boolean };

export async function list(options: ProfileOptions & All & { readonly deleted?: boolean }): Promise<void> {
  if (options.deleted) return (await import('./recovery/deleted-playlists.ts')).list(options);
  const client = await Client.any(dataFolder(options));
  const profile = await (options.all ? viewerOf : profileOf)(client, options);
  const playlists = await client.api('GET /api/playlists', { query: { profile: options.all ? undefined : profile } });
  if (options.json) return void process.stdout.write(`${JSON.stringify(playlists)}\n`);
  const none = options.all ? 'There are no playlists' : `${profile} has no playlists`;
  const isOwn = ({ owner }: { readonly owner: string }): boolean =>
    comparable(folded(owner)) === comparable(folded(profile));
  const ownFirst = playlists.toSorted((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
  const text =
    playlists.length > 0
      ? playlistTable(ownFirst, { ...lookOf(process.stdout), owners: Boolean(options.all) })
      : `${none} yet. To create one, ${runHere('playlist create NAME')}`;
  process.stdout.write(`${text}\n`);
  if (playlists.length === 0 && (await client.api('GET /api/playlists')).length > 0)
    process.stdout.write(`Other people have playlists. To list them, ${runHere('playlist list --all')}\n`);
}

export async function show(name: readonly string[], options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const { id } = await findPlaylist(client, name.join(' '), await viewerOf(client, options));
  const playlist = await readPlaylist(client, id);
  process.stdout.write(
    options.json ? `${JSON.stringify(playlist)}\n` : `${playlistText(playlist, lookOf(process.stdout))}\n`,
  );
}

/** A further line about the limits of a private playlist; empty for other playlists. */
async function noticeFor(client: Client, profile: string, visibility: Visibility | undefined): Promise<string> {
  return visibility === 'private'
    ? `\n${privacyNotice(await client.api('GET /api/privacy', { query: { profile } }))}`
    : '';
}

export async function create(
  words: readonly string[],
  { rule, any, order, limit, ...options }: ProfileOptions & RuleOptions & { readonly private?: boolean },
): Promise<void> {
  const name = playlistName(words.join(' '));
  const rules = rulesFrom({ rule, any, order, limit });
  const client = await Client.any(dataFolder(options));
  if (rules) await checkLibraries(client, rules);
  const profile = await profileOf(client, options);
  const visibility = options.private ? 'private' : undefined;
  const created = await client.api('POST /api/playlists', { body: { profile, name, rules, visibility } });
  const called = printable(quoted(name));
  const next = rules
    ? `To see its songs, ${runHere(`playlist show ${called}`)}`
    : `To add songs, ${runHere(`playlist add ${called} SONG`)}`;
  tellWritten(
    options,
    created,
    `Created ${nameAndId({ name, id: created.id })}. ${next}${await noticeFor(client, profile, visibility)}`,
  );
}

export interface AddOptions extends ProfileOptions, All {
  readonly album?: readonly string[];
  readonly artist?: readonly string[];
}

/** Adds songs to the end of a playlist.
 *  @param typed name of the playlist, then words of a song or ids. With an album or artist, the name alone. */
export async function add(
  typed: readonly string[],
  { all = false, album, artist, ...options }: AddOptions,
): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await viewerOf(client, options);
  const { playlist, words } =
    (album ?? artist)
      ? { playlist: await findPlaylist(client, typed.join(' '), profile, 'edit'), words: [] }
      : await findPlaylistAndWords(client, typed, profile);
  const { songs } = await selectSongs(
    client,
    { words, album: album?.join(' '), artist: artist?.join(' '), all },
    'change',
  );
  const items: string[] = [];
  let acknowledged: WrittenJson['acknowledged'] = 'replicated';
  for (let i = 0; i < songs.length; i += HTTP_SONGS_MAX) {
    const some = songs.slice(i, i + HTTP_SONGS_MAX).map(({ id }) => id);
    const added = await client.api('POST /api/playlists/:id/add', {
      params: { id: playlist.id },
      body: { songs: some },
    });
    items.push(...added.items);
    if (added.acknowledged === 'local only') acknowledged = 'local only';
  }
  const [only, another] = songs;
  const what = only && !another ? titleOf(only) : plural(songs.length, 'song');
  tellWritten(options, { id: playlist.id, items, acknowledged }, `Added ${what} to ${printable(playlist.name)}`);
}

export interface PlayOptions extends ProfileOptions, DeviceOptions {
  readonly shuffle?: boolean;
  readonly player?: string;
  readonly place?: AddedPlace | undefined;
}

/** Plays a playlist in its order, or shuffled. */
export async function play(
  name: readonly string[],
  { shuffle = false, player, on, yes, place, ...options }: PlayOptions,
): Promise<void> {
  if (on && player !== undefined) throw new PeerError('BAD_USAGE', "--on can't be combined with --player");
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const playlist = await readPlaylist(client, (await findPlaylist(client, name.join(' '), profile)).id);
  const songs = playlist.items.flatMap(({ song }) => song ?? []);
  const missing = playlist.items.length - songs.length;
  if (songs.length === 0)
    throw new PeerError(
      'NOT_FOUND',
      printable(missing > 0 ? `none of the songs in ${playlist.name} are available` : `${playlist.name} is empty`),
    );
  if (missing > 0) process.stderr.write(`Skipping ${plural(missing, 'unavailable song')}\n`);
  const source = pageSource('playlists', playlist);
  if (place) return addToQueue(client, songs, { place, on: on?.join(' '), profile, shuffle, source });
  if (on) return playOn(client, songs, { on: on.join(' '), profile, yes, shuffle, source });
  await listen(client, songs, { profile, shuffle, player });
}

/** Removes songs by their numbers. All numbers are looked up before the first removal, which would shift the others. */
export async function remove(name: string, numbers: readonly string[], options: ProfileOptions): Promise<void> {
  for (const number of numbers) if (number.length < 16) numberIn(number);
  const client = await Client.any(dataFolder(options));
  const playlist = await readPlaylist(
    client,
    (await findPlaylist(client, name, await viewerOf(client, options), 'edit')).id,
  );
  const items = [...new Set(numbers.map((number) => itemAt(playlist, number)))];
  if (items.length > HTTP_SONGS_MAX)
    throw new PeerError(
      'BAD_USAGE',
      `you can remove up to ${HTTP_SONGS_MAX} songs at once; to remove them all, delete the playlist`,
    );
  const removed = await client.api('POST /api/playlists/:id/remove', {
    params: { id: playlist.id },
    body: { items: items.map(({ id }) => id) },
  });
  const [only, another] = items;
  const what = only && !another ? titleOrId(only.song ?? only.missing, only.songId) : plural(removed.removed, 'song');
  tellWritten(options, removed, `Removed ${what} from ${printable(playlist.name)}`);
}

export async function move(name: string, from: string, to: string, options: ProfileOptions): Promise<void> {
  const target = numberIn(to);
  const client = await Client.any(dataFolder(options));
  const playlist = await readPlaylist(
    client,
    (await findPlaylist(client, name, await viewerOf(client, options), 'edit')).id,
  );
  const item = itemAt(playlist, from);
  if (target > playlist.items.length) {
    throw new PeerError(
      'BAD_USAGE',
      printable(
        `can't move to position ${target} because ${playlist.name} has only ${plural(playlist.items.length, 'song')}`,
      ),
    );
  }
  const moved = await client.api('POST /api/playlists/:id/move', {
    params: { id: playlist.id },
    body: { item: item.id, to: target - 1 },
  });
  tellWritten(
    options,
    moved,
    `Moved ${titleOrId(item.song ?? item.missing, item.songId)} to position ${target} in ${printable(playlist.name)}`,
  );
}

export async function rename(name: string, words: readonly string[], options: ProfileOptions): Promise<void> {
  const newName = playlistName(words.join(' '));
  const client = await Client.any(dataFolder(options));
  const playlist = await findPlaylist(client, name, await viewerOf(client, options), 'edit');
  const renamed = await client.api('POST /api/playlists/:id/rename', {
    params: { id: playlist.id },
    body: { name: newName },
  });
  tellWritten(options, renamed, `Renamed ${printable(playlist.name)} to ${printable(newName)}`);
}

export async function setVisibility(name: string, visibility: Visibility, options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const playlist = await findPlaylist(client, name, profile, 'own');
  const changed = await client.api('POST /api/playlists/:id/visibility', {
    params: { id: playlist.id },
    body: { profile, visibility },
  });
  tellWritten(
    options,
    changed,
    `${printable(playlist.name)} is now ${visibility}.${await noticeFor(client, profile, visibility)}`,
  );
}

export async function describe(name: string, words: readonly string[], options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const playlist = await findPlaylist(client, name, await viewerOf(client, options), 'edit');
  const changed = await client.api('POST /api/playlists/:id/comment', {
    params: { id: playlist.id },
    body: { comment: words.join(' ') },
  });
  tellWritten(
    options,
    changed,
    `${words.length > 0 ? 'Changed' : 'Removed'} the description of ${printable(playlist.name)}`,
  );
}

/** The command `playlist delete`. JavaScript reserves the shorter name. */
export async function deletePlaylist(name: readonly string[], options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const playlist = await findPlaylist(client, name.join(' '), profile, 'own');
  const deleted = await client.api('POST /api/playlists/:id/delete', {
    params: { id: playlist.id },
    body: { profile },
  });
  const undo = commandFor(`playlist restore ${shortId(playlist.id)}`);
  tellWritten(
    options,
    deleted,
    `Deleted ${nameAndId(playlist)} for everyone. To undo this within 30 days, run: ${undo}`,
  );
}
