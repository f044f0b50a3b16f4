// Controls a mock renderer over real HTTP.
import { DOMParser, onWarningStopParsing } from '@xmldom/xmldom';
import t from 'tap';
import type { Media } from '../../../../peer/speakers/renderer.ts';
import { formatTime, parseTime } from '../../../../peer/speakers/upnp/times.ts';
import { type Fault, MockRenderer } from '../../../fixtures/speakers/renderer.ts';

const SONG: Media = {
  url: 'http://127.0.0.1/play/a.flac?x=1&y=2',
  contentType: 'audio/flac',
  durationMs: 185_400,
  title: 'Title',
  artist: 'Artist',
  album: 'Album',
  coverUrl: 'http://127.0.0.1/cover.jpg',
};

t.test('loads, plays, seeks, pauses and moves on to the next song without touching the volume', async (t) => {
  const mock = await MockRenderer.start(t);
  const renderer = await mock.connect();
  t.same(await renderer.contentTypes(), mock.contentTypes);
  t.same(await renderer.status(), { state: 'stopped', url: '', seconds: 0 });
  await renderer.load(SONG);
  await renderer.play();
  await renderer.seek(3725.8);
  t.same(await renderer.status(), { state: 'playing', url: SONG.url, seconds: 3725 });
  await renderer.loadNext({ ...SONG, url: 'http://127.0.0.1/b.flac' });
  mock.finishTrack();
  await renderer.pause();
  t.same(await renderer.status(), { state: 'paused', url: 'http://127.0.0.1/b.flac', seconds: 0 });
  await renderer.loadNext(undefined);
  t.same(mock.calls.at(-1)?.args, { InstanceID: '0', NextURI: '', NextURIMetaData: '' });
  t.notMatch(mock.commands.join(), /Volume/);
});

t.test('a refusal is an error unless the device is already in the requested state', async (t) => {
  const mock = await MockRenderer.start(t);
  const renderer = await mock.connect();
  await t.resolves(renderer.stop());
  await t.rejects(renderer.play(), { code: 'UNSUPPORTED' });
  await renderer.load(SONG);
  await renderer.play();
  await t.resolves(renderer.play());
  mock.state = 'TRANSITIONING';
  mock.refusals.set('Play', 701);
  await t.rejects(renderer.play(), { code: 'UNSUPPORTED', problem: 'busy' } as never);
  mock.refusals.set('SetAVTransportURI', 714);
  await t.rejects(renderer.load(SONG), { code: 'UNSUPPORTED', message: /^Living room .* can't play this format/ });
});

t.test('tags are escaped, shortened and stripped of characters that XML forbids', async (t) => {
  const mock = await MockRenderer.start(t);
  const title = `</dc:title> "R&B" &amp; ]]> it's 🎵`;
  await (await mock.connect()).load({ ...SONG, title, artist: 'A\u0000\u001b\ud800\uffffB', album: '🎵'.repeat(99) });
  const didl = mock.calls[0]!.args.CurrentURIMetaData!;
  const document = new DOMParser({ onError: onWarningStopParsing }).parseFromString(didl, 'text/xml');
  const texts = ['dc:title', 'upnp:artist', 'upnp:album', 'upnp:albumArtURI', 'res'].map(
    (name) => document.getElementsByTagName(name)[0]?.textContent,
  );
  t.same(texts, [title, 'AB', '🎵'.repeat(64), SONG.coverUrl, SONG.url]);
  t.match(didl, 'protocolInfo="http-get:*:audio/flac:*" duration="0:03:05.000"');
});

t.test('the status survives broken metadata, wrong escaping and missing fields', async (t) => {
  const mock = await MockRenderer.start(t);
  const renderer = await mock.connect();
  Object.assign(mock, { state: 'PLAYING', url: SONG.url, seconds: 7 });
  mock.rewrite = (body) => `${body.replace('NOT_IMPLEMENTED', '<DIDL-Lite><dc:title>a < b').replace('&amp;', '&')}\0`;
  t.same(await renderer.status(), { state: 'playing', url: SONG.url, seconds: 7 });
  mock.rewrite = (body) => body.replace('&amp;', '&amp;amp;');
  t.equal((await renderer.status()).url, SONG.url);
  mock.rewrite = (body) => body.replace(/<TrackURI>.*<\/TrackURI>/, '');
  Object.assign(mock, { state: 'LG_TRANSITIONING', seconds: undefined });
  t.strictSame(await renderer.status(), { state: 'loading', url: SONG.url, seconds: undefined });
});

t.test('times are read in each notation that UPnP allows', async (t) => {
  const times = ['0:01:02', '+00:01:02.250', '0:01:02.1/4', '100:00:00', 'NOT_IMPLEMENTED', '', '-0:00:01', '0:99:00'];
  t.strictSame(times.map(parseTime), [62, 62.25, 62.25, 360_000, undefined, undefined, undefined, undefined]);
  t.same([-1, 59.9, 36_061].map(formatTime), ['0:00:00', '0:00:59', '10:01:01']);
});

t.test("the volume is converted to the device's scale, and left alone if that scale is unreadable", async (t) => {
  const mock = await MockRenderer.start(t);
  mock.volumeMax = 40;
  const renderer = await mock.connect();
  mock.rewrite = (body) => body.replace('</scpd>', '');
  await t.rejects(renderer.setVolume(40), { code: 'BAD_MESSAGE' });
  mock.rewrite = (body) => body;
  t.equal(await renderer.volume(), 50);
  await renderer.setVolume(25);
  t.equal(mock.volume, 10);
  mock.refusals.set('GetVolume', 401);
  t.equal(await renderer.volume(), undefined);
});

t.test('a Sonos has its room name and group volume, and a 403 names the setting', async (t) => {
  const mock = await MockRenderer.start(t, { name: 'Kitchen', sonos: true });
  const renderer = await mock.connect();
  t.equal(renderer.name, 'Kitchen');
  await renderer.setVolume(33);
  t.same(mock.commands, ['SnapshotGroupVolume', 'SetGroupVolume']);
  t.equal(await renderer.volume(), 33);
  mock.fault = 'forbidden';
  await t.rejects(renderer.play(), { code: 'FORBIDDEN', message: /Sonos app, turn on UPnP/ });
});

t.test('a speaker or a Sonos group is unmuted, and one without muting reports nothing', async (t) => {
  for (const sonos of [false, true]) {
    const mock = await MockRenderer.start(t, { sonos });
    const renderer = await mock.connect();
    const name = sonos ? 'GroupMute' : 'Mute';
    mock.isMuted = true;
    for (const spelling of ['1', 'True', 'yes']) {
      mock.rewrite = (body) => body.replace('Mute>1<', `Mute>${spelling}<`);
      t.equal(await renderer.isMuted(), true);
    }
    await renderer.unmute();
    t.strictSame([await renderer.isMuted(), mock.commands], [false, [`Set${name}`]]);
    for (const verb of ['Get', 'Set']) mock.refusals.set(verb + name, 401);
    await renderer.unmute();
    t.equal(await renderer.isMuted(), undefined);
  }
});

t.test('each kind of misbehaviour ends in an error that names the speaker', async (t) => {
  const codes: Record<Fault, string> = {
    hang: 'TIMED_OUT',
    drip: 'TIMED_OUT',
    'broken-xml': 'BAD_MESSAGE',
    oversized: 'BAD_MESSAGE',
    redirect: 'BAD_MESSAGE',
    forbidden: 'FORBIDDEN',
    disconnect: 'NO_PEER',
  };
  const check = async ([fault, code]: [string, string]): Promise<void> => {
    const mock = await MockRenderer.start(t);
    const renderer = await mock.connect();
    mock.fault = fault as Fault;
    await t.rejects(renderer.status(), { name: 'PeerError', code, message: /Living room/ }, fault);
    t.same(mock.paths, ['/description.xml', '/AVTransport'], `${fault} causes no further request`);
  };
  await Promise.all(Object.entries(codes).map(check));
});
