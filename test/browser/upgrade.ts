// Upgrades a private house of 0.4 or 0.5, with its backup disk, an alarm and a phone's downloads.
// A house of 0.5 also has a playlist that follows a file.
import { appendFileSync, cpSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { PASSWORD } from '../fixtures/private-house.ts';
import { PROGRAM, quickly } from '../fixtures/command.ts';
import { hashesIn } from '../fixtures/computer.ts';
import { playlistsOn } from '../fixtures/music/followed-playlist.ts';
import { eventually, Listener } from '../fixtures/clients/listener.ts';
import { FIFTH, FOURTH, releasedMissing, releasedProgram, type Started, startProgram } from '../fixtures/released.ts';
import { GROUP, home, networkNamed } from '../fixtures/whole-peer.ts';
import { WINDOW } from './app-parts/house.ts';
import { logInWithForm } from './app-parts/login.ts';
import { Phone } from './away-parts/phone.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { withChromium } from './engine-parts/browser.ts';

const ALBUM = { ...WINDOW, songs: { 'Blue Plates': 200, Kettle: 2 } };

// The release computes password hashes at full cost (see scripts/before-tests.mjs).
process.env['SPOTIFY_PEER_FULL_SCRYPT'] = '1';

for (const release of [FOURTH, FIFTH] as const)
  t.test(
    `a private house of ${release} keeps its backup disk, alarms and downloads through the upgrade`,
    { skip: withChromium.skip || releasedMissing() },
    async (t) => {
      const tones = await toneHouse(t, [ALBUM]);
      const homes = [await home(t), await home(t)] as const;
      cpSync(tones.music, homes[0].music, { recursive: true });
      const disk = `${homes[1].data}-disk`;
      const network = ['--network', networkNamed('upgrade'), '--group', `${GROUP.host}:${GROUP.port}`];
      const running: Started[] = [];
      const apiOf = (computer: number) => new Listener(running[computer]!.http, homes[computer]!);
      const start = async (computer: number, program: string) => {
        const { music, data } = homes[computer]!;
        running[computer] = await startProgram(t, program, [music, '--data', data, ...network]);
        await eventually(async () => (await apiOf(computer).get('search')).total, 2);
      };

      for (const computer of homes.keys()) await start(computer, releasedProgram(release));
      const phone = await Phone.start(t, tones, running[0]!.http);
      await phone.page.goto('about:blank');
      await apiOf(1).post('network/join', { code: (await apiOf(0).post('network/close', {})).code });
      await apiOf(0).post('users/add', { name: 'Anna', rank: 'owner', password: PASSWORD });
      await eventually(async () => (await apiOf(1).get('search')).total, 2);
      const music = `album:${tones.albumPath(ALBUM.name).split('/').at(-1)}`;
      await apiOf(1).act('alarms', { time: '07:30', timeZone: 'UTC', device: '9'.repeat(32), music });
      const playlistFile = join(homes[0].music, 'Evening.m3u');
      const kettle = Object.keys(await hashesIn(tones.music)).find((path) => path.endsWith('2.mp3'));
      let playlist = 'Evening (follows):';
      const addToPlaylistFile = () => {
        appendFileSync(playlistFile, `${kettle}\n`);
        playlist += ' Kettle';
      };
      const checkPlaylist = async (when: string) => {
        for (const one of homes.keys())
          t.strictSame(...(await eventually(() => playlistsOn(apiOf(one)), [playlist])), when);
      };
      if (release === FIFTH) {
        addToPlaylistFile();
        await apiOf(0).act('playlists/import', { path: playlistFile, follow: true });
        await checkPlaylist('before the upgrade');
      }
      mkdirSync(disk);
      await apiOf(1).post('storage/folder', { folder: disk });
      await apiOf(1).post('storage', { fullCopy: true });
      await phone.page.goto(`${phone.url}/albums`);
      await logInWithForm(phone.page, 'Anna');
      await phone.page.locator('.tabs').waitFor();
      await phone.download(tones.albumPath(ALBUM.name));

      const kept = async () => ({
        alarms: await Promise.all(
          [0, 1].map(async (one) => (await apiOf(one).get('alarms?profile=Anna')).map(({ time }: any) => time)),
        ),
        songsOnDisk: (await apiOf(1).get('storage')).songsHere,
        strangers: await Promise.all(running.map(async ({ http }) => (await fetch(`${http}/api/songs`)).ok)),
      });
      const everything = { alarms: [['07:30'], ['07:30']], songsOnDisk: 2, strangers: [false, false] };
      await eventually(kept, everything);

      const fetched: string[] = [];
      phone.page.on(
        'request',
        (request) => /\/play\/|\/audio|\/stream/.test(request.url()) && fetched.push(request.url()),
      );
      await phone.page.goto('about:blank');
      await Promise.all(running.map((one) => one.stop()));
      for (const computer of homes.keys()) await start(computer, PROGRAM);
      t.strictSame(...(await eventually(kept, everything)), 'after the upgrade');
      if (release === FIFTH) {
        addToPlaylistFile();
        await checkPlaylist('the playlist still follows its file');
      }
      phone.link.set('refuse');
      phone.link.target = Number(new URL(running[0]!.http).port);
      phone.link.set('pass');
      await phone.open('/downloads');
      await phone.page.getByText('Downloaded · 2 songs').waitFor();

      const hasNewApp = "JSON.parse(localStorage['offline-player'] ?? '{}').script?.length";
      const newApp = await (await fetch(`${running[0]!.http}/offline-player.js`)).text();
      await eventually(() => phone.page.evaluate(hasNewApp), newApp.length);
      phone.link.set('refuse');
      await phone.open();
      await phone.go('/downloads');
      await phone.tap('Play');
      await phone.hears('Blue Plates');
      t.strictSame(fetched, [], 'the phone plays its old downloads offline, and has fetched no song again');
      t.strictSame(phone.errors, []);

      const originals = await hashesIn(tones.music);
      const onDisk = () => hashesIn(join(disk, 'spotify-peer backup', 'Music')).catch(() => ({}));
      t.strictSame(...(await eventually(onDisk, originals)), 'the disk now holds ordinary files');
      const restored = async () => {
        const to = join(t.testdir(), 'music');
        await quickly('restore', '--from', disk, '--to', to, '--data', `${disk}-data`);
        return hashesIn(to).catch(() => ({}));
      };
      t.strictSame(...(await eventually(restored, originals)), 'the disk restores the files under their own names');
    },
  );
