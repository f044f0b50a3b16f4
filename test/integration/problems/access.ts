// Causes each problem with who belongs to a house or can reach it, and follows its remedy.
import t from 'tap';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { computer } from '../../fixtures/computer.ts';
import { expectFixed, expectNoProblems, expectProblem } from '../../fixtures/problems.ts';
import { settled } from '../../fixtures/settled.ts';
import { computerOf, contentsOf } from '../../fixtures/houses/two-houses.ts';

const owner = { name: 'Anna', password: PASSWORD };

t.test('a house that the internet can reach keeps its playlists when it is made private', async (t) => {
  const desk = await computer(t, 'desk', undefined, { advertise: [{ host: 'music.example.org', port: 17_784 }] });
  await desk.api.act('playlists', { name: 'Marsh' });
  await expectProblem(t, desk, 'exposed', { host: 'music.example.org' });
  await desk.api.post('network/close', { owner });
  await expectFixed(t, desk, 'exposed', 'make-private');
  t.has(await contentsOf(desk), { people: ['Anna'], playlists: ['Marsh'] });
});

t.test('a house is made private, one computer after another', async (t) => {
  const open = await computerOf(t, 'attic', 'Anna');
  const desk = await computer(t, 'desk');
  const nas = await computer(t, 'nas');
  await settled(open, desk, nas);
  const contents = await contentsOf(open);
  await nas.peer.stop();

  const { code } = await desk.api.post('network/close', { owner, others: [] });
  await expectProblem(t, desk, 'still-open', { names: ['attic'] });
  await expectProblem(t, open, 'private-nearby', { nearby: [{ name: 'desk' }] });
  await open.api.post('network/join', { code });
  await expectFixed(t, open, 'private-nearby', 'join-house');
  await expectFixed(t, desk, 'still-open', 'finish-private');

  await expectProblem(t, desk, 'not-joined', { names: ['nas'] });
  const last = await computer(t, 'nas', nas);
  await last.api.post('network/join', { code });
  await settled(desk, open, last);
  await expectFixed(t, desk, 'not-joined', 'finish-private');
  for (const one of [desk, open, last]) {
    await expectNoProblems(t, one);
    t.strictSame(await contentsOf(one), contents);
  }
});

t.test('another house with the same name is listed', async (t) => {
  const before = await computerOf(t, 'desk', 'Ben');
  await before.peer.stop();
  await computerOf(t, 'friend', 'Fay');
  const desk = await computer(t, 'desk', before);
  await expectProblem(t, desk, 'other-house', { other: { name: 'friend' } });
});
