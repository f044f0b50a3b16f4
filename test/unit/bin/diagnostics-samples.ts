// The manual's screens of `doctor` and `monitor` were copied from real runs. These tests fail when they go out of date.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { DatagramDecoder } from '../../../bin/monitor/datagram-decoder.ts';
import { MachineNames } from '../../../bin/monitor/machine-names.ts';
import { screenLines } from '../../../bin/monitor/screen.ts';
import { TrafficLog } from '../../../bin/monitor/traffic-log.ts';
import { View } from '../../../bin/monitor/view.ts';
import { findingLines, meshTable } from '../../../bin/output/doctor.ts';
import { colorsFor } from '../../../bin/output/table.ts';
import { GROUP_BASE, GROUP_PORT } from '../../../discovery/group.ts';
import { ROLES } from '../../../lib/protocol/roles.ts';
import type { Evidence } from '../../../peer/doctor/evidence.ts';
import { multicastBlocked } from '../../../peer/doctor/faults-between.ts';
import type { MeshJson } from '../../../peer/doctor/mesh.ts';
import { keysOf, Talker } from '../../fixtures/faults/talker.ts';

const page = readFileSync(join(import.meta.dirname, '../../../../docs/reference/doctor.md'), 'utf8');
const [doctorSample = '', monitorSample = ''] = page.match(/(?<=```text\n)[^`]+/g) ?? [];
const look = { width: 80, colors: colorsFor({ isTTY: false }) };

t.test("the manual's screen of doctor is what it prints for blocked multicast", async (t) => {
  const row = {
    name: 'kitchen',
    address: '192.168.1.20:17784',
    answers: true,
    roundTripMs: 1.1,
    lossPercent: 0,
    multicastLossPercent: { there: 100, here: 100 },
  } as MeshJson;
  const finding = multicastBlocked({
    machines: [{ label: 'kitchen', address: { host: '192.168.1.20' }, answers: true, isUnheard: true, callsHeard: 0 }],
    interfaces: [{ address: '192.168.1.31', netmask: '255.255.255.0' }],
    calls: 12,
  } as unknown as Evidence);
  const lines = [
    ...meshTable([row], look),
    ...findingLines(finding ? [{ id: 'multicast-blocked', ...finding }] : [], look),
  ];

  // The command's name depends on how the program is installed.
  const printed = lines.join('\n').replace(/\S.*(?= start --join)/, 'spotify-peer');
  t.equal(doctorSample.trimEnd().split('\n').slice(2).join('\n'), printed);
});

t.test("the README's table of computers is part of the manual's screen of monitor", async (t) => {
  const readme = readFileSync(join(import.meta.dirname, '../../../../README.md'), 'utf8');
  const table =
    readme
      .match(/^COMPUTER[^…]+/m)?.[0]
      .trimEnd()
      .split('\n') ?? [];

  t.equal(table.length, 4);
  for (const line of table) t.ok(monitorSample.replace('1 ms', '0 ms').includes(line), line);
});

t.test("the manual's screen of monitor has the columns, roles, tabs and keys that it shows", async (t) => {
  const kitchen = new Talker();
  const heard = new TrafficLog({
    reader: new DatagramDecoder({ keys: keysOf(), group: { host: GROUP_BASE, port: GROUP_PORT } }),
    names: new MachineNames([[kitchen.peer, 'kitchen']]),
    isWanted: () => true,
  });
  const claims = ROLES.map((role, i) => ({ role, number: i + 1 }));
  const beat = (): Buffer => kitchen.beat({ coordinator: kitchen.peer, claims }, { activeForMs: 1 });
  for (const bytes of [beat(), beat(), kitchen.operation(1, 'playlist/x', null)])
    heard.hear({ at: 0, from: '192.168.1.20', fromPort: 1, to: GROUP_BASE, toPort: GROUP_PORT, bytes });

  const view = new View(heard, { all: false });
  view.press({ sequence: '2' }, 10);
  const printed = screenLines(heard, view, { ...look, height: 24, now: 0, title: '', status: '' });

  // The title, the other computers and the operations differ from run to run.
  const fixed = monitorSample.split('\n').filter((line) => !/^(House|attic|laptop| +\d)/.test(line));
  t.ok(fixed.length > 6);
  t.same(
    fixed.filter((line) => !printed.includes(line.replace('1 ms', '0 ms'))),
    [],
  );
});
