// Which computer a piece of advice is for, and how it names the program there.
import t from 'tap';
import { dataOption } from '../../../bin/invocation.ts';
import { runOnComputer } from '../../../bin/output/advice.ts';
import { trustedNetworksLines } from '../../../bin/output/exposure.ts';
import { plainProgram, setAdvisedDataFolder } from '../../../bin/program.ts';
import { completeAdvice, redirectAdvice, runOn } from '../../../lib/system/command.ts';

const HERE = "spotify-peer --data '/srv/$& music'";

t.test('the data folder is quoted for the shell', async (t) => {
  t.equal(dataOption('/srv/second', 'linux'), '--data /srv/second');
  t.equal(dataOption("/srv/Anna's $HOME", 'linux'), "--data '/srv/Anna'\\''s $HOME'");
  t.equal(dataOption('C:\\My Data', 'win32'), '--data "C:\\My Data"');
});

t.test("a peer's advice is completed once, however the peer was started", async (t) => {
  const programs = [
    'spotify-peer',
    './build/program/spotify-peer.js',
    'node build/program/spotify-peer.js',
    '.\\spotify-peer.cmd',
    'docker exec -it music spotify-peer',
  ];
  const texts = ['run: % stop', 'with: % stop', 'run `% stop`', 'use:\n    % stop', 'run this on nas, or with: % stop'];
  for (const text of texts)
    for (const program of [...programs, HERE])
      t.equal(completeAdvice(text.split('%').join(program), HERE), text.split('%').join(HERE));
});

t.test('advice for another computer, and sentences about the program, are left alone', async (t) => {
  for (const text of [
    runOn('kitchen', 'doctor'),
    runOn('fun run', 'doctor'),
    'could not save: spotify-peer is stopping',
    'choose the folder that contains "spotify-peer backup"',
  ])
    t.equal(completeAdvice(text, HERE), text);
});

t.test('advice about a peer that answered in place of this one is for its computer', async (t) => {
  const redirected = redirectAdvice(`run: ${HERE} doctor; or with: ./spotify-peer stop`, 'nas', HERE);
  t.equal(redirected, 'run this on nas: spotify-peer doctor; or with this on nas: ./spotify-peer stop');
  t.equal(completeAdvice(redirected, HERE), redirected);
});

t.test('only this computer gets --data', async (t) => {
  setAdvisedDataFolder('/srv/second');
  t.teardown(() => setAdvisedDataFolder(undefined));
  const peer = { id: 'a', name: 'desk' };
  const namesake = { id: 'b', name: 'desk' };

  const data = dataOption('/srv/second', process.platform);
  t.equal(runOnComputer(peer, { peer, members: [] }, 'retire'), `run: ${plainProgram} ${data} retire`);
  t.equal(runOnComputer(namesake, { peer, members: [namesake] }, 'retire'), 'run this on desk: spotify-peer retire');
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
