// Which addresses `start` prints, and which of them gets the login link.
import t from 'tap';
import { hasBrowser, type Heading, headingLines, webAppLines } from '../../../bin/start/heading.ts';

const [HERE, NAMED, LAN, VPN] = ['127.0.0.1', 'sp-1a2b3c4d.local', '192.168.1.20', '100.64.0.1'].map(
  (host) => `http://${host}:7700`,
) as [string, string, string, string];
const LOGIN = '/login?token=secret';

const FIRST: Heading = {
  plan: {
    settings: {},
    reused: [],
    folders: ['/music'],
    formerFolders: [],
    folderSource: 'default',
    dropped: [],
    warnings: [],
  },
  house: { name: 'home', isOpen: false },
  addresses: { here: HERE, named: NAMED, lan: LAN, vpn: [VPN] },
  port: { number: 7700, defaultRefusal: undefined },
  isFirstStart: true,
  hasBrowser: true,
  loginPath: LOGIN,
};

const linksOf = (change: Partial<Heading>): string[] =>
  webAppLines({ ...FIRST, ...change }).flatMap(([, text]) => text.match(/http:\S+/g) ?? []);

t.test('the first start prints one link, at the address that later starts print', async (t) => {
  t.strictSame(linksOf({}), [HERE + LOGIN]);
  t.strictSame(linksOf({ isFirstStart: false }), [HERE, VPN, HERE + LOGIN]);
});

t.test('without a screen, the link has the name of the computer and never its leased address', async (t) => {
  t.strictSame(linksOf({ hasBrowser: false }), [NAMED + LOGIN]);
  t.strictSame(linksOf({ hasBrowser: false, isFirstStart: false }), [NAMED, VPN, NAMED + LOGIN]);
  t.strictSame(linksOf({ hasBrowser: false, addresses: { ...FIRST.addresses, named: undefined } }), [HERE + LOGIN]);
});

t.test('a log gets every address and no login link', async (t) => {
  t.strictSame(linksOf({ loginPath: undefined }), [HERE, LAN, NAMED, VPN]);
});

t.test("the heading says why the web app isn't on the default port, unless that was a choice", async (t) => {
  const portText = (port: Heading['port']) => headingLines({ ...FIRST, port }).find(([label]) => label === 'port')?.[1];
  t.equal(
    portText({ number: 7701, defaultRefusal: 'taken' }),
    'the web app is on 7701, because port 7700 is already in use',
  );
  t.match(portText({ number: 7900, defaultRefusal: 'reserved' }), /on 7900, because port 7700 is reserved/);
  t.equal(portText({ number: 8080, defaultRefusal: undefined }), undefined);
});

t.test('a server, or any computer over SSH, is opened from another device', async (t) => {
  t.notOk(hasBrowser({}, 'linux'));
  t.notOk(hasBrowser({ SSH_CONNECTION: '192.168.1.9 50000 192.168.1.20 22' }, 'darwin'));
  t.ok(hasBrowser({ WAYLAND_DISPLAY: 'wayland-0' }, 'linux'));
  t.ok(hasBrowser({}, 'win32'));
});

t.test('the heading names each folder that is no longer shared, and says when the speaker is on', async (t) => {
  const textOf = (plan: Partial<Heading['plan']>) =>
    headingLines({ ...FIRST, plan: { ...FIRST.plan, ...plan } })
      .map((line) => line.join(' '))
      .join('\n');
  const dropped = [
    { path: '/old music', isMissing: false, except: ['/old music/Rock'] },
    { path: '/usb', isMissing: true, except: [] },
  ];
  t.match(textOf({ dropped }), /sharing .old music, apart from .*Rock; .* folders add ['"].old music['"]\n/);
  t.match(textOf({ dropped }), /stopped sharing .usb; to share it again once it's back/);
  t.match(textOf({ settings: { speaker: true } }), /^speaker on/m);
  t.notMatch(textOf({}), /stopped|speaker/);
});
