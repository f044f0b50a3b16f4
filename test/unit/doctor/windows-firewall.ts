// What the settings of Windows Firewall mean for this program. PowerShell's answers are supplied by the tests.
import t from 'tap';
import { quotePowerShell } from '../../../lib/system/powershell.ts';
import { blockedNetworks } from '../../../peer/doctor/windows-firewall.ts';

const PRIVATE = 2;
const PUBLIC = 4;
const ALL = 0x7fff_ffff;
const allow = (profiles: number) => ({ action: 1, profiles });
const block = (profiles: number) => ({ action: 0, profiles });
const blockedOn = (category: string, rules: readonly object[], enabled = [1, PRIVATE, PUBLIC]) =>
  blockedNetworks('node.exe', async () => JSON.stringify({ enabled, networks: [{ name: 'Wi-Fi', category }], rules }));

t.test('a block rule overrides allow rules, in its own profiles only', async (t) => {
  t.same(await blockedOn('Private', [allow(PRIVATE), block(ALL)]), [
    { name: 'Wi-Fi', isPublic: false, hasBlockRule: true },
  ]);
  t.same(await blockedOn('Private', [allow(PRIVATE), block(PUBLIC)]), []);
});

t.test('a public network is blocked unless a rule allows the program there', async (t) => {
  t.same(await blockedOn('Public', [allow(PRIVATE)]), [{ name: 'Wi-Fi', isPublic: true, hasBlockRule: false }]);
  t.same(await blockedOn('Public', [allow(PUBLIC)]), []);
});

t.test('a firewall that is off blocks nothing', async (t) => {
  t.same(await blockedOn('Public', [block(ALL)], [PRIVATE]), []);
});

t.test('nothing is reported when PowerShell fails or prints something else', async (t) => {
  for (const output of [undefined, '', 'Access is denied.', 'null', '{}'])
    t.same(await blockedNetworks('node.exe', async () => output), []);
});

t.test('quotes in a path do not end the PowerShell string', async (t) => {
  t.equal(quotePowerShell("C:\\O'Neil\u2019s $HOME"), "'C:\\O''Neil\u2019\u2019s $HOME'");
});
