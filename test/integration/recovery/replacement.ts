// A new computer takes the place of one that is gone.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { speakerIdOf } from '../../../peer/playback/open-devices.ts';
import type { Browser } from '../../fixtures/clients/browser.ts';
import { browserOf } from '../../fixtures/private-house.ts';
import { type Computer, computer, hashesIn } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { lostLaptop } from '../../fixtures/houses/lost-laptop.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const reaches = ({ api }: Computer, state: string | undefined): Promise<unknown> =>
  eventually(async () => (await api.get('replacement'))?.state, state);

async function isAsked(fresh: Computer, hall: Computer): Promise<void> {
  await reaches(fresh, 'asking');
  await settled(fresh.peer, hall.peer);
}

const forgotten = async ({ peer }: Computer): Promise<string[]> =>
  (await peer.core.computers()).filter((one) => one.forgotten).map(({ name }) => name);

const alarmsOn = ({ peer }: Computer) =>
  peer.core.people(({ alarms }) => alarms.all().sort((a, b) => a.id.localeCompare(b.id)));

t.test('only the new computer is asked, once, and No changes nothing', async (t) => {
  const { old, hall } = await lostLaptop(t);
  const fresh = await computer(t, 'fresh');
  await isAsked(fresh, hall);
  const alarms = await alarmsOn(fresh);
  const peer = old.peer.core.id;
  t.match(await fresh.api.get('replacement'), { name: 'old-laptop', seenAtMs: Number });
  t.equal(await hall.api.get('replacement'), null);
  for (const other of [hall.peer.core.id, fresh.peer.core.id, 'f'.repeat(32)])
    await t.rejects(fresh.api.post('replacement', { peer: other, to: fresh.music }), /only an offline computer/);
  await t.rejects(fresh.api.post('replacement', { peer, to: 'Music' }), /not a full path/);
  await t.rejects(fresh.api.post('replacement/finish', { peer, missing: 1 }), /not been restored/);
  await fresh.api.post('replacement/decline', { peer });
  await Promise.all([fresh.peer.stop(), hall.peer.stop()]);
  const again = await computer(t, 'fresh', fresh);
  t.equal(await again.api.get('replacement'), null);
  t.strictSame([await forgotten(again), await hashesIn(again.music), await alarmsOn(again)], [[], {}, alarms]);
});

t.test('a computer is forgotten only when its songs are verified and the missing ones accepted', async (t) => {
  const { old, hall, files } = await lostLaptop(t);
  const peer = old.peer.core.id;
  const to = (await home(t)).music;
  let fresh = await computer(t, 'fresh');
  const finish = (missing: number): Promise<unknown> => fresh.api.post('replacement/finish', { peer, missing });
  const restore = async (): Promise<unknown> => {
    await fresh.api.post('replacement', { peer, to });
    await reaches(fresh, 'checked');
    return fresh.api.get('replacement');
  };
  await isAsked(fresh, hall);
  await hall.peer.stop();
  t.match(await restore(), { verified: 0, pending: 5 }, 'the copies are offline');
  await t.rejects(finish(1), /can still be restored/);

  await fresh.peer.stop();
  const back = await computer(t, 'hall', hall);
  fresh = await computer(t, 'fresh', fresh);
  t.match(await fresh.api.get('replacement'), { state: 'stopped', to });
  await eventually(async () => (await fresh.peer.core.session()).members.isOnline(back.peer.core.id), true);
  await settled(fresh.peer, back.peer);
  t.match(await restore(), { verified: 5, pending: 0, missing: [/Scales/], needsSpeaker: true });
  t.strictSame(await hashesIn(to), files);
  await t.rejects(finish(0), /number of missing songs/);

  const song = join(to, Object.keys(files).find((path) => /\.(flac|mp3)$/.test(path)) as string);
  const bytes = await readFile(song);
  await rm(song);
  await t.rejects(finish(1), /can still be restored/);
  t.strictSame(await forgotten(fresh), []);
  await writeFile(song, bytes);
  await restore();
  await settled(fresh.peer, back.peer);
  await finish(1);
  t.strictSame([await forgotten(fresh), await fresh.api.get('replacement')], [['old-laptop'], null]);
});

t.test('only the alarms of the old computer move, and it is not forgotten if it returns', async (t) => {
  const { old, hall } = await lostLaptop(t);
  const fresh = await computer(t, 'fresh');
  await isAsked(fresh, hall);
  const [from, to, other] = [old, fresh, hall].map(({ peer }) => speakerIdOf(peer.core.id));
  const add = async (speakers: object): Promise<string> =>
    (await fresh.api.act('alarms', { time: '07:00', timeZone: 'UTC', isOn: false, ...speakers })).id;
  const moved = { device: to, deviceName: 'fresh', fallback: null };
  const changes = {
    [await add({ device: other })]: {},
    [await add({ device: other, fallback: from })]: { fallback: to },
    [await add({ device: from, fallback: to })]: moved,
  };
  const expected = (await alarmsOn(fresh)).map((alarm) => ({ ...alarm, ...(changes[alarm.id] ?? moved) }));
  const peer = old.peer.core.id;
  await settled(fresh.peer, hall.peer);
  await fresh.api.post('replacement', { peer, to: fresh.music });
  t.strictSame(await alarmsOn(fresh), expected);
  await reaches(fresh, 'checked');
  const back = await computer(t, 'old-laptop', old);
  await reaches(fresh, undefined);
  await settled(fresh.peer, hall.peer, back.peer);
  await t.rejects(fresh.api.post('replacement/finish', { peer, missing: 1 }), /only an offline computer/);
});

t.test('a member moves only his own alarms, and only an owner passes on password resets', async (t) => {
  const { old, hall, joining } = await lostLaptop(t, { isPrivate: true });
  const fresh = await computer(t, 'fresh', undefined, joining);
  await isAsked(fresh, hall);
  const manager = async (name: string): Promise<Browser> => {
    const browser = await browserOf(fresh.peer, name);
    await browser.send((await fresh.api.post('login-link', {})).url);
    return browser;
  };
  const anna = await manager('Anna');
  const ben = await manager('Ben');
  const peer = old.peer.core.id;
  const self = fresh.peer.core.id;
  await ben.ask('/api/replacement', { peer, to: fresh.music });
  t.match(await fresh.api.get('alarms?profile=Ben'), [{ device: speakerIdOf(self) }]);
  t.match(await fresh.api.get('alarms?profile=Anna'), [{ device: speakerIdOf(peer) }]);
  await reaches(fresh, 'checked');
  await settled(fresh.peer, hall.peer);
  const body = { peer, missing: 1 };
  await t.rejects(fresh.api.post('replacement/finish', body), /owner's login/);
  t.equal((await ben.ask('/api/replacement/finish', body)).status, 403);
  t.strictSame(await forgotten(fresh), []);
  t.equal((await anna.ask('/api/replacement/finish', body)).status, 200);
  t.match(await fresh.api.get('users'), [{ resetsOn: self }, { resetsOn: self }]);
});
