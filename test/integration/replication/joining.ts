// Tests the answers that commands and music apps get from a new computer while it fetches its house's data.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { JOINING_OPERATIONS } from '../../../peer/replication/joining.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { busyComputer, computer, type Computer } from '../../fixtures/computer.ts';
import { addBulk, holdFetches, progressOf, untilJoining } from '../../fixtures/houses/joining.ts';
import { interrupt } from '../../fixtures/peer.ts';
import { asMachine, PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

async function largeHouse(t: Test): Promise<Computer> {
  const folders = await home(t);
  await writeFile(join(folders.music, 'one.mp3'), await mp3({ tags: tags('Lantern') }));
  const study = await computer(t, 'study', folders);
  await addBulk(study.peer);
  return study;
}

/** The error or the artists that a music app is sent. */
async function appAnswer({ peer }: Computer): Promise<string> {
  const { appPassword } = (await peer.core.status()).network;
  return (await fetch(`${peer.httpUrl}/rest/getArtists?u=Anna&p=${appPassword}&c=test&f=json`)).text();
}

t.test('a command waits and says why, and a music app is refused, until the library is whole', async (t) => {
  await largeHouse(t);
  const fetches = holdFetches(t);
  const hall = await busyComputer(t, 'hall');
  await untilJoining(hall.peer);

  t.match(await appAnswer(hall), /"failed".*still fetching the house's library \(0%\)/);
  t.equal((await hall.run('status')).code, 0, 'the status does not wait');

  // Once it has been refused, the command reads the session for its message.
  const asked = Promise.withResolvers<void>();
  const { members } = await hall.peer.core.session();
  const webAddresses = members.webAddresses.bind(members);
  members.webAddresses = (browser) => {
    asked.resolve();
    return webAddresses(browser);
  };
  const searching = hall.run('search', 'lantern', '--json');
  await asked.promise;
  fetches.release();
  const { stdout, stderr } = await searching;
  t.match(stderr, /^Waiting for this computer to fetch the house's library \(\d+%\)/);
  t.match(JSON.stringify(JSON.parse(stdout)), 'Lantern');
  t.match(await appAnswer(hall), /"ok".*Somebody/);
});

t.test('the fetch outlasts a restart and the absence of its source', async (t) => {
  const study = await largeHouse(t);
  const fetches = holdFetches(t);
  const before = await busyComputer(t, 'hall');
  await untilJoining(before.peer);
  await interrupt(study.peer);
  fetches.cut();
  await before.peer.stop();

  const hall = await busyComputer(t, 'hall', before);
  t.match(await appAnswer(hall), 'still fetching');
  const { stderr } = await hall.run('search', 'lantern', '--json');
  t.match(stderr, 'needs another computer online', 'a command stops waiting, and says that the library is incomplete');
  t.match(await appAnswer(hall), 'still fetching');

  fetches.release();
  await busyComputer(t, 'study', study);
  await until(
    'the fetch ends',
    () => appAnswer(hall),
    (answer) => answer.includes('Somebody'),
  );

  await hall.peer.stop();
  t.equal(await progressOf((await busyComputer(t, 'hall', hall)).peer), undefined, 'it stays finished');
});

t.test("a new computer's login can't act as an owner before it knows the owners", async (t) => {
  const study = await privateHouse(t, { Anna: 'owner' });
  await addBulk(study);
  const fetches = holdFetches(t);
  const networkKey = (await study.core.network.show()).code as string;
  const { peer: hall } = await busyComputer(t, 'hall', undefined, { networkKey });
  await untilJoining(hall);

  const addOwner = () => asMachine(hall, '/api/users/add', { name: 'Ben', rank: 'owner', password: PASSWORD });
  const refused = { status: 429, json: { error: { reason: 'joining' } } };
  t.match(await addOwner(), refused);

  await interrupt(study);
  fetches.cut();
  await until('the fetch pauses', async () => (await progressOf(hall))?.isPaused, Boolean);
  t.match(await addOwner(), refused, 'also while the fetch is paused');
});

t.test('a computer that was only switched off keeps answering, however much it has missed', async (t) => {
  const study = await computer(t, 'study');
  await addBulk(study.peer, 500);
  const before = await computer(t, 'hall');
  await settled(study.peer, before.peer);
  await before.peer.stop();
  await addBulk(study.peer, 2 * JOINING_OPERATIONS);

  const fetches = holdFetches(t);
  const hall = await busyComputer(t, 'hall', before);
  const { replica } = await hall.peer.core.session();
  await until('it is fetching', () => replica.transfers.isBusy, Boolean);
  t.equal(await progressOf(hall.peer), undefined);
  fetches.release();
});
