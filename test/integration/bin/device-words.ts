// `--on` before a command's own words, as in `play --on kitchen slack water`.
import t from 'tap';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { type CommandHouse, commandHouse, KITCHEN } from '../../fixtures/houses/command-house.ts';
import { computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';

const as =
  ({ attempt }: CommandHouse) =>
  (line: string) =>
    attempt(...line.split(' '), ...(line.startsWith('control') ? [] : ['--profile', 'Anna']));

async function addSpeaker({ peer, run }: CommandHouse, name: string): Promise<void> {
  const id = contentId<DeviceId>(name);
  peer.core.house.devices.open({ id, type: 'speaker', person: '', isHere: true });
  await run('devices', 'name', id, name);
}

t.test("every command gets back the words after the device's name", async (t) => {
  const house = await commandHouse(t);
  const run = as(house);
  await addSpeaker(house, 'Living room');
  await run('playlist create Road trip');
  await run('playlist add Road trip gamma');
  const outcomes = {
    'play --on kitchen nora beta': /^Sent to Kitchen: .*Beta/,
    'play nora --on living room delta': /^Sent to Living room: .*Delta/,
    'radio --on Kitchen alpha --yes': /^Sent to Kitchen: .*Alpha/,
    'playlist play --on kitchen road trip': /^Sent to Kitchen: .*(Gamma|Road trip)/,
    'control sleep --on kitchen 30': /30 minutes on Kitchen/,
    'control seek --on kitchen 0:10': /^$/,
    'control volume --on kitchen 40': /^$/,
    'alarm add --on living room 7:00': /^Alarm set for .*07:00/,
  };
  for (const [line, stdout] of Object.entries(outcomes)) t.match(await run(line), { code: 0, stdout }, line);
  t.match(
    JSON.parse(await house.run('devices', '--json')).find(({ id }: { id: string }) => id === KITCHEN),
    { volume: 40 },
  );
  t.match(await run('station play --on kitchen night jazz'), { code: 4, stderr: /station.*night jazz/ });
});

t.test('words that name a device as a whole still do, and several readings are refused', async (t) => {
  const house = await commandHouse(t);
  const run = as(house);
  await addSpeaker(house, 'Kitchen beta radio');
  t.match(await run('play alpha --on kitchen beta'), { code: 0, stdout: /^Sent to Kitchen beta radio: .*Alpha/ });
  t.match(await run('play --on kitchen beta radio gamma'), {
    code: 2,
    stderr: /more than one device fits.*beta radio gamma. --on kitchen, or gamma --on .kitchen beta radio./,
  });
});

t.test('a computer that is offline is named alone in the error', async (t) => {
  const house = await commandHouse(t);
  const attic = await computer(t, 'attic');
  await attic.peer.stop();
  await eventually(async () => (await house.peer.core.status()).members[0]?.state, 'left');
  t.match(await as(house)('play --on attic beta'), { code: 4, stderr: /no online device is named 'attic';/ });
});

t.test('only an exact name is split off, and a missing argument is still wrong usage', async (t) => {
  const house = await commandHouse(t);
  const run = as(house);
  t.match(await run('play --on kit beta'), { code: 4, stderr: /no online device is named 'kit beta'/ });
  t.match(await run('control volume 40 --on kitchen 50'), { code: 4, stderr: /named 'kitchen 50'/ });
  for (const line of [
    'playlist play --on kitchen',
    'control volume --on kitchen',
    'control seek',
    'alarm add --on kitchen',
  ])
    t.match(await run(line), { code: 2, stderr: /missing argument/ }, line);
});
