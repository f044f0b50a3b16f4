// A house is updated machine by machine. One host runs release 0.10 and one today's: each finds, plays and copies what the
// other has. Then the old machine is killed, and a second machine of today takes the gateway over. Updated and alone,
// the old one still plays what it had copied.
import t from 'tap';
import type { StatusJson } from '../../../lib/api/status.ts';
import { TENTH, releasedMissing, releasedProgram } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { type Host, Lab } from '../lab.ts';
import { generate, musicFolder, type Original, sha256 } from '../music.ts';
import { agree, meet } from '../network.ts';
import {
  apiOf,
  fetchOriginal,
  type Peer,
  programMissing,
  search,
  type StartOptions,
  startPeer,
  status,
} from '../peers.ts';
import { until } from '../until.ts';
import { skip } from '../world.ts';

const EACH = 3;

const options = { skip: skip || programMissing() || releasedMissing() };
t.test(`release ${TENTH} and the current version share one network`, options, async (t) => {
  const lab = await Lab.create({ name: 'versions', hosts: 3 });
  t.teardown(() => lab.close());
  const [attic, hall, porch] = lab.hosts as [Host, Host, Host];
  const originals = generate([attic, hall], { each: EACH, soundBytes: 700_001 });
  const start = (host: Host, options: Partial<StartOptions> = {}): Promise<Peer> =>
    startPeer(host, { folders: [musicFolder(host)], ...options });
  const today = await start(hall, { args: ['--roles', 'music,users,recommendations'] });
  await until(
    "today's coordinates",
    () => status(today),
    ({ election }) => election === 'coordinating',
  );
  const old = await start(attic, { program: releasedProgram(TENTH) });

  /** @returns songs that do not come from this peer as they are on the disk that they were put on */
  const wrongOn = async (peer: Peer, wanted: readonly Original[]): Promise<string[]> => {
    const songs = await search(peer);
    const failures = wanted.map(async ({ name, track, sha256: hash }) => {
      const song = songs.find(({ title }) => title === track?.title);
      const bytes = song && (await fetchOriginal(peer, song.id)).bytes;
      return bytes && sha256(bytes) === hash ? [] : [`${name} on ${peer.name}`];
    });
    return (await Promise.all(failures)).flat();
  };

  await meet([old, today]);
  await agree([old, today], 2 * EACH);
  t.strictSame(
    (await status(today)).members.map(({ version }) => version),
    [TENTH],
    'status names the release',
  );
  t.same([...(await wrongOn(old, originals)), ...(await wrongOn(today, originals))], [], 'each plays all songs');
  const { ms } = await until(
    'each song is on both',
    () => Promise.all([old, today].map((peer) => search(peer))),
    (views) => views.every((songs) => songs.length === 2 * EACH && songs.every(({ machines }) => machines === 2)),
  );
  t.comment(`copied after ${ms} ms`);

  const gatewayIs = async (peer: Peer, observers = [old, today]): Promise<void> => {
    const seen = (): Promise<StatusJson[]> => Promise.all(observers.map(status));
    await until(`${peer.name} is the gateway for ${observers.map(({ name }) => name).join(' and ')}`, seen, (views) =>
      views.every(({ roles }) => roles['gateway'] === peer.id),
    );
  };
  await gatewayIs(old);
  const updatedFirst = await startPeer(porch, { folders: [] });
  await meet([old, today, updatedFirst]);
  await settled(await apiOf(old));
  await old.process.kill('SIGKILL');
  await gatewayIs(updatedFirst, [today, updatedFirst]);
  await updatedFirst.process.kill('SIGKILL');
  await today.process.kill('SIGKILL');
  const updated = await start(attic);
  await until(
    'its own songs are known',
    () => search(updated),
    ({ length }) => length === 2 * EACH,
  );
  t.same(await wrongOn(updated, originals), [], 'after the update all songs play on it alone');
});
