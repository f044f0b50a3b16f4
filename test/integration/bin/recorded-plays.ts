// What `play` tells its peer. A stand-in player sleeps for as long as the address of its song says, and a stand-in peer
// writes down what it is told.
import { once } from 'node:events';
import { chmodSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { delimiter, join } from 'node:path';
import { json } from 'node:stream/consumers';
import t, { type Test } from 'tap';
import { OLDEST_RELEASE } from '../../../peer/transport/stream/program-version.ts';
import { run } from '../../fixtures/command.ts';

interface Peer {
  readonly data: string;
  readonly told: { readonly path: string; readonly body: any }[];
  /** What the house was shown: 'playing aaaaaaaa'. */
  readonly shown: string[];
  /** Questions of a radio. */
  readonly asked: any[];
}

/** Songs by their ids: how long they are, and after how many seconds their player ends. */
const SONGS: Readonly<Record<string, { readonly durationMs: number; readonly playsFor: number }>> = {
  aaaaaaaa: { durationMs: 1_000, playsFor: 0.6 },
  bbbbbbbb: { durationMs: 100_000, playsFor: 1.1 },
  cccccccc: { durationMs: 100_000, playsFor: 0 },
  dddddddd: { durationMs: 100_000, playsFor: 1.1 },
};

const songOf = (id: string) => ({ id, title: 'Song', artist: '', genre: [], codec: 'mp3', machines: 1, ...SONGS[id] });

/** @param refusal what it says instead of recording */
async function peerOf(t: Test, refusal?: string): Promise<Peer> {
  const told: Peer['told'] = [];
  const shown: string[] = [];
  const asked: any[] = [];
  const server = createServer(async (request, response) => {
    const path = request.url as string;
    const body: any = request.method === 'POST' ? await json(request) : undefined;
    const answer = (): object => {
      if (path === '/api/play') return { url: `/play/${SONGS[body.song]?.playsFor}` };
      if (path === '/healthz') return {};
      if (path === '/api/profiles') return [];
      if (path.startsWith('/api/hidden')) return { hidden: [], songs: [] };
      if (path === '/api/radio') {
        asked.push(body);
        const heard: readonly string[] = body.heard ?? [];
        const next = Object.keys(SONGS).find((song) => !heard.includes(song));
        return next === undefined ? [] : [{ song: { ...songOf(next) }, why: '', reason: { kind: 'rest' } }];
      }
      if (path.startsWith('/api/songs/')) return songOf(path.slice(-8));
      if (path === '/api/playing') {
        shown.push(`${body.state} ${body.song}`);
        return { ok: true };
      }
      told.push({ path, body });
      return refusal === undefined ? {} : { error: { code: 'DISK_FULL', message: refusal } };
    };
    const text = JSON.stringify(answer());
    response.writeHead(text.includes('"error"') ? 500 : 200, { connection: 'close' }).end(text);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.teardown(() => server.close());
  const http = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const data = t.testdir({
    'running.json': JSON.stringify({ pid: process.pid, version: OLDEST_RELEASE, http }),
    token: 'x',
    ffplay: '#!/bin/sh\nfor url; do :; done\nexec sleep "${url##*/}"\n',
  });
  chmodSync(join(data, 'ffplay'), 0o755);
  process.env['PATH'] = `${data}${delimiter}${process.env['PATH']}`;
  return { data, told, shown, asked };
}

const skip = process.platform === 'win32' && 'the stand-in is a shell script';

t.test('a play counts, going on early is a skip, and the end of the last song is neither', { skip }, async (t) => {
  const { data, told, shown } = await peerOf(t);
  const { code, stderr } = await run(
    'play',
    ...Object.keys(SONGS),
    '--player',
    'ffplay',
    '--profile',
    ' Nora ',
    '--data',
    data,
  );
  t.same([code, stderr], [0, '']);
  t.match(told, [
    { path: '/api/plays', body: { profile: 'Nora', song: 'aaaaaaaa' } },
    { path: '/api/skips', body: { profile: 'Nora', song: 'bbbbbbbb' } },
  ]);
  t.equal(told.length, 2);
  t.same(
    new Set(shown),
    new Set(Object.keys(SONGS).flatMap((song) => [`playing ${song}`, `stopped ${song}`])),
    'the house sees who listens',
  );
  for (const { body } of told) {
    t.ok(body.listenedMs >= 500 && Number.isInteger(body.listenedMs));
    t.ok(Math.abs(body.at - Date.now()) < 60_000 && Number.isInteger(body.at));
  }
});

t.test('a peer that records nothing is told of in one line, after the music', { skip }, async (t) => {
  const { data, told } = await peerOf(t, 'the disk is full');
  const { code, stdout, stderr } = await run(
    'play',
    'aaaaaaaa',
    'bbbbbbbb',
    'cccccccc',
    '--player',
    'ffplay',
    '--data',
    data,
  );
  t.equal(told.length, 2);
  t.equal(code, 0);
  t.equal(stdout.match(/^Playing /gm)?.length, 3);
  t.match(stderr, /^spotify-peer: some plays couldn't be saved .*: the disk is full\n$/);
});

t.test(
  'a radio asks for more, says what was skipped, and ends with a reason when nothing is left',
  { skip },
  async (t) => {
    const { data, shown, asked } = await peerOf(t);
    const { code, stderr } = await run('radio', 'aaaaaaaa', '--player', 'ffplay', '--profile', 'Nora', '--data', data);
    t.equal(code, 1);
    t.match(stderr, /no similar songs are available/);
    t.same(
      shown.filter((text) => text.startsWith('playing')),
      Object.keys(SONGS).map((song) => `playing ${song}`),
    );
    t.match(asked[0], { from: ['aaaaaaaa'], profile: 'Nora' });
    t.strictSame(asked[0].heard, []);
    t.ok(asked.at(-1).skipped.includes('bbbbbbbb'), 'a song that was left early');
  },
);
