// Network speakers in the API and on the command line: listing, volume, hiding and the discovery switch.
import t from 'tap';
import { findDevice, shortDeviceId } from '../../../lib/device-names.ts';
import { encode } from '../../../lib/codec.ts';
import { PeerError } from '../../../lib/errors.ts';
import { networkSpeakerIdOf } from '../../../peer/playback/open-devices.ts';
import { DEVICE } from '../../../peer/user-data/device.ts';
import { asMachine, browserOf, privateHouse, joined } from '../../fixtures/private-house.ts';
import { commandHouse, KITCHEN } from '../../fixtures/houses/command-house.ts';
import { ListedSpeaker } from '../../fixtures/speakers/listed-speaker.ts';
import { until } from '../../lab/until.ts';

t.test('hiding a device only appends to its record', async (t) => {
  const device = DEVICE.decode(encode(['TV', null, 0]));
  t.same(DEVICE.encode(device), encode(['TV', null, 0]));
  t.same(DEVICE.encode({ ...device, isHidden: true }), encode(['TV', null, 0, 1]));
  const newer = encode(['TV', null, 0, 0, 'more']);
  t.same(DEVICE.encode(DEVICE.decode(newer)), newer);
});

t.test('two computers that see one speaker', async (t) => {
  const kitchen = await privateHouse(t, { Anna: 'owner', Gil: 'guest' });
  const attic = await joined(t, kitchen);
  const watched = new ListedSpeaker(kitchen, 'Amplifier', { volume: 5, problem: 'It stopped responding.' });
  const driven = new ListedSpeaker(attic, 'Amplifier', { isDriven: true });
  const path = `/api/devices/${driven.id}`;
  const list = async (): Promise<any[]> => (await asMachine(kitchen, '/api/devices')).json;
  await until('the driver is known', list, ([first]) => first?.machine === attic.core.id);

  await t.test("list it once, with the driver's volume and anyone's problem", async (t) => {
    const devices = await list();
    t.equal(devices.length, 1);
    t.match(devices[0], { name: 'Amplifier', volume: 23, isNetworkSpeaker: true, problem: /stopped/ });
  });

  await t.test('send its volume through the driver, and never store it', async (t) => {
    t.equal((await asMachine(kitchen, path, { volume: 31 })).status, 200);
    t.same([watched.volumes, driven.volumes], [[], [31]]);
    t.equal((await asMachine(kitchen, path, { volume: 90, name: 'Den' })).status, 400);
    driven.failure = new PeerError('FORBIDDEN', "Amplifier doesn't allow remote control.");
    t.same((await asMachine(kitchen, path, { volume: 90 })).json.error, {
      code: 'SPEAKER_FAILED',
      message: "couldn't set the volume: Amplifier doesn't allow remote control",
    });
    t.match(await kitchen.core.people(({ devices }) => devices.get(driven.id)), { volume: undefined, name: undefined });
  });

  await t.test('keep guests off it, even when it is offline', async (t) => {
    const gil = await browserOf(kitchen, 'Gil');
    const play = async (): Promise<number> =>
      (await gil.ask(`/api/queues/Gil/${driven.id}`, { songs: [], playing: true })).status;
    t.equal(await play(), 403);
    for (const speaker of [driven, watched]) speaker.unplug();
    await until('it is offline', list, ({ length }) => length === 0);
    t.equal(await play(), 403);
    t.match((await asMachine(kitchen, path, { volume: 90 })).json.error, { message: /offline/ });
  });

  await t.test('refuse to play on a speaker that neither has seen since it started', async (t) => {
    const off = networkSpeakerIdOf('uuid:switched-off');
    const update = (body: object) => asMachine(kitchen, `/api/queues/Anna/${KITCHEN}`, body);
    const refusal = { status: 409, json: { error: { code: 'SPEAKER_FAILED', message: /offline/ } } };
    t.match(await update({ songs: [], devices: [off], playing: true }), refusal);
    t.match(await update({ songs: [], devices: [off], playing: false }), { status: 200 });
    t.match(await update({ playing: true }), refusal, 'nor does a paused queue resume there');
    t.match(await update({ devices: [KITCHEN], playing: true }), { status: 200 }, 'it can move to another device');

    const far = new ListedSpeaker(attic, 'Radio');
    await until('it is listed', list, ({ length }) => length === 1);
    t.match(await update({ devices: [far.id], playing: true }), { status: 200 }, 'one computer that sees it is enough');
  });

  await t.test('share the discovery setting, and announce its change', async (t) => {
    const isOn = (): Promise<boolean> => attic.core.people(({ devices }) => devices.findsNetworkSpeakers());
    t.ok(await isOn());
    const announced = new Promise<void>((resolve) =>
      attic.core.onEvent(({ kind }) => {
        if (kind === 'playing') isOn().then((on) => on || resolve(), resolve);
      }),
    );
    await asMachine(kitchen, '/api/network-speakers', { isOn: false });
    await announced;
    t.notOk(await isOn());
  });
});

t.test('commands list, rename and hide network speakers', async (t) => {
  const { peer, run, attempt } = await commandHouse(t);
  const tv = new ListedSpeaker(peer, 'Bedroom TV', { volume: undefined, problem: 'Another app took over.' });
  const isPlaying = async (): Promise<boolean> => (await peer.core.remote.queues()).some(({ place }) => place.playing);
  const listeners = async (): Promise<number> => (await asMachine(peer, '/api/house')).json[0].listeners.length;
  t.match(await run('devices'), /^Bedroom TV +- +- +- +idle[^]*^Bedroom TV: Another app took over\.$/m);

  await run('play', 'alpha', '--on', 'bedroom', 'tv', '--profile', 'Anna');
  t.equal(await listeners(), 0, 'a computer that only sees the speaker has no listener');
  tv.update({ isDriven: true });
  t.equal(await listeners(), 1);
  t.match((await asMachine(peer, `/api/house/${peer.core.id}/off`)).json.listeners, [{ silent: true }]);

  await run('devices', 'name', 'Bedroom TV', 'Telly');
  t.match(await run('devices', 'hide', 'telly'), /Telly is now hidden/);
  t.notOk(await isPlaying(), 'hiding a speaker pauses its music');
  t.same(
    (await peer.core.remote.devices()).map(({ id }) => id),
    [KITCHEN],
  );
  t.same(JSON.parse(await run('devices', 'hidden', '--json')), [{ id: tv.id, name: 'Telly' }]);
  t.match(await run('devices', 'unhide', 'telly'), /no longer hidden/);
  t.match(await attempt('devices', 'hide', 'kitchen'), {
    code: 2,
    stderr: /only UPnP and Cast speakers can be hidden/,
  });

  await run('play', '--on', 'telly', '--profile', 'Anna');
  t.match(await attempt('devices', 'discovery', 'maybe'), { code: 2 });
  t.same(JSON.parse(await run('devices', 'discovery', 'off', '--json')), { isOn: false });
  t.notOk(await isPlaying(), 'turning discovery off pauses the music on network speakers');
  t.same(tv.volumes, []);
});

t.test('the short IDs that commands print tell network speakers apart', async (t) => {
  const speakers = ['a', 'b'].map((udn) => ({ id: networkSpeakerIdOf(udn), called: 'TV' }));
  for (const speaker of speakers) t.equal(findDevice(speakers, shortDeviceId(speaker.id)), speaker);
});
