// Waiting plays and likes on whole computers, after an upgrade, and through a rename and a move.
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { RECORDS_FILE_HEADER } from '../../../peer/features/imports/readers/records-file.ts';
import type { ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { runImport } from '../../fixtures/clients/imports.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { FIFTH, releasedMissing, releasedProgram } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';

const artist = 'Ida Wren';
const anna = profileNamed('Anna');
const play = (title: string, day: number): ImportRecord => ({
  type: 'play',
  song: { artist, title },
  at: Date.UTC(2024, 2, day),
});
const RECORDS: ImportRecord[] = [
  play('Pier', 1),
  play('Pier', 2),
  play('Cliff', 3),
  { type: 'likeAlbum', artist, album: 'Pier' },
];

async function buy({ music, peer }: Computer, title: string): Promise<void> {
  await writeAlbum(music, { artist, album: title, year: 2003, titles: [title], format: 'flac' });
  await peer.core.folders.rescan();
}

async function countsOn({ peer }: Computer, name = 'Anna') {
  const { profile } = await peer.core.person(name);
  return peer.core.people(({ plays, stars }) => ({
    plays: plays.of(profile).reduce((sum, { times }) => sum + times, 0),
    likes: stars.count(profile),
  }));
}

t.test('plays arrive while the importing computer is off, and after a rename and a move', async (t) => {
  const laptop = await computer(t, 'laptop');
  const attic = await computer(t, 'attic');
  await runImport(laptop.peer, 'Anna', { 'Last.fm': [play('Cliff', 9)] });
  await laptop.peer.core.people(({ plays }) => plays.clear(anna));
  const { id } = await runImport(laptop.peer, 'Anna', { 'Last.fm': RECORDS });
  await eventually(async () => (await attic.api.get('imports')).length, 2);
  await settled(laptop, attic);
  await laptop.peer.stop();
  await buy(attic, 'Pier');
  t.strictSame(...(await eventually(() => countsOn(attic), { plays: 2, likes: 1 })));

  await attic.peer.core.people(({ profiles }) => profiles.rename(anna, 'Annie'));
  const theirs = await computer(t, 'hall', undefined, { network: `${networkOf(t)}-theirs` });
  for (const { peer } of [attic, theirs]) await peer.core.network.close({ newKey: false });
  const { code } = await theirs.peer.core.network.show();
  t.match(await attic.run('house', 'join', code!, '--bring'), { code: 0 });
  await buy(theirs, 'Cliff');
  t.strictSame(...(await eventually(() => countsOn(theirs, 'Annie'), { plays: 3, likes: 1 })));
  await settled(attic, theirs);
  await theirs.api.post(`imports/${id}/undo`, {});
  t.strictSame(...(await eventually(() => countsOn(attic, 'Annie'), { plays: 0, likes: 0 })));
});

t.test(
  'an import by 0.5 is completed by repeating it after an upgrade, which can be undone',
  { skip: releasedMissing() },
  async (t) => {
    const old = await releasedComputer(t, FIFTH, {});
    await writeAlbum(old.music, { artist, album: 'Cliff', year: 2003, titles: ['Cliff'], format: 'flac' });
    await old.api.post('folders/rescan', {});
    await old.api.album('Cliff', 1);
    const file = join(old.data, '../export.json');
    await writeFile(file, [RECORDS_FILE_HEADER, ...RECORDS.map((record) => JSON.stringify(record))].join('\n'));
    const command = ['import', file, '--profile', 'Anna'];
    await promisify(execFile)(process.execPath, [releasedProgram(FIFTH), ...command, '--data', old.data]);
    await old.stop();
    const attic = await computer(t, 'attic', old);
    await eventually(() => countsOn(attic), { plays: 1, likes: 0 });

    t.match(await attic.run(...command), { code: 0 });
    await buy(attic, 'Pier');
    t.strictSame(...(await eventually(() => countsOn(attic), { plays: 3, likes: 1 })));
    await eventually(async () => (await attic.api.get('imports'))[0].added.plays, 2);
    const [{ id }] = await attic.api.get('imports');
    t.match(await attic.api.post(`imports/${id}/undo`, {}), { removed: { plays: 2, likes: 1 } });
    t.strictSame(...(await eventually(() => countsOn(attic), { plays: 1, likes: 0 })));
  },
);
