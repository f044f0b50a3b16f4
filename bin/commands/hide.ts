// Hides and unhides songs and artists for one person.
import type { HiddenJson } from '../../lib/api/hidden.ts';
import type { Input } from '../../lib/api/request.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { comparable } from '../../lib/typed-names.ts';
import { Client } from '../client.ts';
import { dataFolder } from '../options/data-folder.ts';
import { hintAtNewProfile, profileOf, type ProfileOptions } from '../options/profile.ts';
import { lookOf, table } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { tellWritten, titleOf } from '../output/user-data.ts';
import { program } from '../program.ts';
import { findOne } from '../resolve/albums.ts';
import { chooseSongs } from '../resolve/songs.ts';

type Hidden = HiddenJson['hidden'][number];
type Ids = Pick<Input<'POST /api/hidden'>['body'], 'artists' | 'songs'>;

export async function hide(
  words: readonly string[],
  { artist = false, ...options }: ProfileOptions & { readonly artist?: boolean },
): Promise<void> {
  const profile = profileOf(options);
  const client = await Client.any(dataFolder(options));
  if (words.length === 0) return list(client, profile, options);
  const found: { readonly ids: Ids; readonly name: string } = artist
    ? await findOne(client, 'artists', words.join(' ')).then(({ id, name }) => ({
        ids: { artists: [id] },
        name: printable(name),
      }))
    : await chooseSongs(client, words, { all: false }).then((songs) => ({
        ids: { songs: songs.map(({ id }) => id) },
        name: songs.map(titleOf).join(', '),
      }));
  await hintAtNewProfile(client, options);
  const hidden = await client.api('POST /api/hidden', { body: { profile, ...found.ids, hidden: true } });
  tellWritten(options, { ...hidden, ...found.ids }, `Hid ${found.name} for ${profile}`);
}

export async function unhide(words: readonly string[], options: ProfileOptions): Promise<void> {
  const profile = profileOf(options);
  const client = await Client.any(dataFolder(options));
  const asked = words.join(' ');
  const things = matchHidden(await hiddenBy(client, profile), asked);
  const [one, ...others] = things;
  if (!one)
    throw new PeerError(
      'NOT_FOUND',
      printable(`${profile} has no hidden song or artist matching '${asked}'; see: ${program} hide`),
    );
  if (others.length > 0)
    throw new PeerError(
      'BAD_USAGE',
      printable(`'${asked}' matches ${things.map(nameOf).join(', ')}; use more search terms or an ID`),
    );
  const ids: Ids = one.what === 'song' ? { songs: [one.id] } : { artists: [one.id] };
  const shown = await client.api('POST /api/hidden', { body: { profile, ...ids, hidden: false } });
  tellWritten(options, { ...shown, ...ids }, `Unhid ${nameOf(one)} for ${profile}`);
}

/** Matches by id prefix, then by exact name, then by words of the name. */
function matchHidden(hidden: readonly Hidden[], asked: string): readonly Hidden[] {
  const wanted = comparable(asked);
  const tests: ((thing: Hidden) => boolean)[] = [
    ({ id }) => asked.length >= 8 && id.startsWith(asked),
    ({ name }) => comparable(name) === wanted,
    (thing) => asked.split(/\s+/).every((word) => comparable(nameOf(thing)).includes(comparable(word))),
  ];
  for (const test of tests) {
    const found = hidden.filter(test);
    if (found.length > 0) return found;
  }
  return [];
}

const hiddenBy = async (client: Client, profile: string): Promise<readonly Hidden[]> =>
  (await client.api('GET /api/hidden', { query: { profile } })).hidden;

const nameOf = ({ what, id, name, song }: Hidden): string =>
  song ? titleOf(song) : printable(name) || `${what} ${shortId(id)}`;

async function list(client: Client, profile: string, { json }: ProfileOptions): Promise<void> {
  const hidden = await hiddenBy(client, profile);
  if (json) return void process.stdout.write(`${JSON.stringify(hidden)}\n`);
  if (hidden.length === 0)
    return void process.stdout.write(`${profile} hasn't hidden anything. To hide a song, run: ${program} hide SONG\n`);
  const look = lookOf(process.stdout);
  const columns = [
    { name: 'HIDDEN', share: 3, paint: look.colors.bold },
    { name: 'TYPE', share: 0 },
    { name: 'ID', share: 0, paint: look.colors.dim },
  ];
  const rows = hidden.map((thing) => [
    nameOf(thing),
    thing.what,
    thing.what === 'song' ? shortId(thing.id) : thing.id.slice(0, 11),
  ]);
  process.stdout.write(`${table(columns, rows, look).join('\n')}\n`);
}
