// Which computer a piece of advice is for, and how it names the program there.
import t from 'tap';
import { dataOption } from '../../../bin/invocation.ts';
import { commandFor, describing, messageText, partsText, runHere, runOnComputer } from '../../../bin/output/advice.ts';
import { trustedNetworksLines } from '../../../bin/output/exposure.ts';
import { plainProgram, setAdvisedDataFolder } from '../../../bin/program.ts';
import * as peer from '../../../lib/advice.ts';
import { PeerError } from '../../../lib/errors.ts';
import { setCommand } from '../../../lib/system/command.ts';
import { httpErrorOf } from '../../../peer/http/errors.ts';

const FOLDER = '/srv/$& music';
const HERE = `${plainProgram} ${dataOption(FOLDER, process.platform)}`;

t.beforeEach(() => setAdvisedDataFolder(FOLDER));

/** The error that a client receives from a peer that runs as `./spotify-peer`. */
function received(write: () => peer.Message): { message: string; parts: peer.Part[] } {
  setCommand('./spotify-peer');
  const { body } = httpErrorOf(new PeerError('FORBIDDEN', write()));
  setCommand('spotify-peer');
  return JSON.parse(JSON.stringify(body.error));
}

t.test('the data folder is quoted for the shell', async (t) => {
  t.equal(dataOption('/srv/second', 'linux'), '--data /srv/second');
  t.equal(dataOption("/srv/Anna's $HOME", 'linux'), "--data '/srv/Anna'\\''s $HOME'");
  t.equal(dataOption('C:\\My Data', 'win32'), '--data "C:\\My Data"');
});

t.test("a peer's advice is a whole sentence in the API, and each terminal adapts it", async (t) => {
  const { message, parts } = received(() => peer.say`${peer.THIS_COMPUTER} is open; ${peer.runHere('house close')}`);
  t.equal(message, 'this computer is open; run: ./spotify-peer house close');
  t.equal(partsText(parts), `this computer is open; run: ${HERE} house close`);
  t.equal(partsText(parts, 'attic'), 'attic is open; run this on attic: ./spotify-peer house close');
});

t.test("another computer's advice names it, whatever words lead up to the command", async (t) => {
  const { parts } = received(() => peer.say`make it private with \`${peer.commandFor('house close')}\``);
  t.equal(partsText(parts), `make it private with \`${HERE} house close\``);
  t.equal(partsText(parts, 'attic'), 'make it private with `./spotify-peer house close` (on attic)');
});

t.test('advice for a third computer, and names that look like advice, are left alone', async (t) => {
  const title = 'run: spotify-peer stop on this computer';
  const { message, parts } = received(() => peer.say`no song is called ${title}; ${peer.runOn('kitchen', 'doctor')}`);
  t.equal(message, `no song is called ${title}; run this on kitchen: ./spotify-peer doctor`);
  t.equal(partsText(parts), message);
  t.equal(partsText(parts, 'attic'), message);
});

t.test('advice about a peer that answered in place of this one is for its computer', async (t) => {
  const texts = (): string[] => [runHere('doctor'), commandFor('doctor'), messageText(peer.runHere('doctor'))];
  const there = 'run this on nas: spotify-peer doctor';
  t.strictSame(describing('nas', texts), [there, 'spotify-peer doctor (on nas)', there]);
  t.strictSame(texts(), [`run: ${HERE} doctor`, `${HERE} doctor`, `run: ${HERE} doctor`]);
});

t.test('only this computer gets --data', async (t) => {
  const desk = { id: 'a', name: 'desk' };
  const namesake = { id: 'b', name: 'desk' };

  t.equal(runOnComputer(desk, { peer: desk, members: [] }, 'retire'), `run: ${HERE} retire`);
  t.equal(
    runOnComputer(namesake, { peer: desk, members: [namesake] }, 'retire'),
    'run this on desk: spotify-peer retire',
  );
});

t.test('the trusted networks are listed, and no others', async (t) => {
  const lan = { interface: 'eth0', subnet: '192.168.1.0/24', router: null, vpn: false, trusted: true };
  const untrusted = { ...lan, interface: 'eth1', trusted: false };
  const vpn = { ...lan, interface: 'wg0', subnet: '10.8.0.0/24', vpn: true };
  t.strictSame(trustedNetworksLines({ lans: [lan, untrusted, vpn] }).slice(1), [
    '  192.168.1.0/24 on eth0',
    '  10.8.0.0/24 on wg0 (VPN)',
  ]);
  t.strictSame(trustedNetworksLines({ lans: [untrusted] }), []);
});
