// The web player's choice of bitrate.
import t from 'tap';
import { webModule } from '../../fixtures/parts/web-module.ts';

const { bitrateFor, isStarving } = await webModule('state/engine/quality.ts');

t.test('a fixed quality caps the bitrate, whatever the connection', async (t) => {
  for (const linkKbps of [50, Infinity]) {
    const of = (quality: string, songKbps: number): unknown => bitrateFor(quality, { songKbps, linkKbps });
    t.same([of('high', 900), of('normal', 900), of('low', 900), of('original', 900)], [256, 128, 64, undefined]);
    t.same([of('normal', 129), of('normal', 128), of('normal', 96)], [128, undefined, undefined]);
    t.equal(of('low', 0), undefined, 'a song of unknown bitrate is left alone');
  }
});

t.test('Automatic picks the best quality that the connection carries with room to spare', async (t) => {
  const of = (songKbps: number, linkKbps: number): unknown => bitrateFor('automatic', { songKbps, linkKbps });
  t.same(
    [Infinity, 1_500, 1_100, 300, 150, 10].map((linkKbps) => of(1_000, linkKbps)),
    [undefined, undefined, 256, 128, 64, 64],
  );
  t.equal(of(192, 300), undefined, 'a song that fits is not converted');
  t.equal(of(64, 10), undefined, 'nor is one that cannot get any smaller');
});

t.test('a song is starving when its buffer is low and grows more slowly than it plays', async (t) => {
  const starves = (position: number, ...buffers: number[]): boolean =>
    isStarving(buffers.map((buffered) => ({ position, buffered, duration: 200 })));
  t.ok(starves(0, 0, 0, 0, 0), 'it does not start');
  t.ok(starves(50, 53, 53, 54, 55), 'it falls behind');
  t.notOk(starves(0, 0, 0, 0), 'it is too early to tell');
  t.notOk(starves(3, 1, 3, 4, 6), 'it is catching up');
  t.notOk(starves(50, 67, 67, 67, 67), 'a failover is covered by the buffer');
  t.notOk(starves(197, 200, 200, 200, 200), 'all of it has arrived');
});
