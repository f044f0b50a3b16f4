// The house page tells the truth: four machines, of which one is killed and another cut off. What the page said would
// happen without a machine is compared with what happens.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { OutageJson } from '../../../lib/api/house.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import { findChromium } from '../../fixtures/chromium.ts';
import { wav } from '../../fixtures/audio.ts';
import { Api } from '../api.ts';
import { openBrowser, openPage } from '../browser.ts';
import { type Host, Lab } from '../lab.ts';
import { musicFolder } from '../music.ts';
import { type Peer, programMissing, startPeer } from '../peers.ts';
import { until } from '../until.ts';
import { skip } from '../world.ts';

/** Songs that only one machine has. */
const LONELY = 3;

const chromium = await findChromium();
const noBrowser = chromium === undefined && 'no Chromium on this machine (apt-get install chromium)';

type Jobs = Readonly<Record<string, string | null>>;
const jobsOf = ({ roles, coordinator }: StatusJson): Jobs => ({ ...roles, caretaker: coordinator?.id ?? null });

/** Who should have which job without this machine. */
const jobsWithout = (id: string, now: Jobs, { roles, coordinator }: OutageJson): Jobs => ({
  ...now,
  ...Object.fromEntries(roles.map(({ role, to }) => [role, to])),
  ...(now['caretaker'] === id && { caretaker: coordinator }),
});

t.test('the house, seen in a browser', { skip: skip || programMissing() || noBrowser }, async (t: Test) => {
  const lab = await Lab.create({ name: 'house-page', hosts: 5 });
  t.teardown(() => lab.close());
  const [study, ...others] = lab.hosts.slice(0, 4) as [Host, Host, Host, Host];
  const [attic, kitchen, loft] = others as [Host, Host, Host];
  const sofa = lab.hosts[4] as Host;
  const put = (host: Host, title: string, album: string): void => {
    const tags = { title, artist: 'Nora Feld', album };
    writeFileSync(join(musicFolder(host), `${title}.wav`), wav({ seconds: 30, frequency: 400 + title.length, tags }));
  };
  for (const host of others) put(host, 'Far', 'Rooms');
  for (let i = 1; i <= LONELY; i += 1) put(attic, `Attic ${'I'.repeat(i)}`, 'Attic');
  // Each job has few that may do it: who of several gets one depends on how busy this machine is at that moment.
  const roles = new Map([
    [study, 'gateway'],
    [attic, 'users,recommendations'],
    [kitchen, 'users'],
    [loft, 'recommendations'],
  ]);
  const peers = new Map<Host, Peer>();
  const start = async (host: Host): Promise<void> => {
    const args = ['--roles', roles.get(host) as string];
    peers.set(host, await startPeer(host, { folders: [musicFolder(host)], args }));
  };
  await Promise.all([study, attic].map(start));
  const idOf = (host: Host): string => (peers.get(host) as Peer).id;
  const api = await Api.open(study);
  await until(
    'the attic has jobs',
    () => api.status(),
    ({ roles: { users, recommendations } }) => users !== null && recommendations !== null,
  );
  await Promise.all([kitchen, loft].map(start));
  const settled = (status: StatusJson): boolean =>
    status.catalog.songs === LONELY + 1 &&
    status.members.filter(({ state }) => state === 'alive').length === 3 &&
    status.copies?.songs['1'] === LONELY;
  await until('all four know each other', () => api.status(), settled);

  const browser = await openBrowser(sofa, chromium as string);
  t.teardown(() => browser.close());
  const page = await openPage(browser);
  await page.goto(`http://${study.address}:7700/house`);
  const window = (host: Host, state = ''): ReturnType<typeof page.locator> =>
    page.locator(`.window${state}:has(.window-name:text-is("${host.name}"))`);
  await page.getByRole('heading', { name: '4 computers online.' }).waitFor();
  t.notMatch(await page.locator('.facade').innerText(), 'Version', 'equal versions are not shown');

  /** Does something, and waits until the page shows it. */
  const shows = async (
    t: Test,
    what: string,
    act: () => Promise<unknown>,
    shown: () => Promise<unknown>,
  ): Promise<void> => {
    const since = performance.now();
    await act();
    const doneMs = performance.now() - since;
    await shown();
    t.comment(
      `${what}: seen ${Math.round(performance.now() - since)} ms after it began, which took ${Math.round(doneMs)}`,
    );
  };

  await t.test('who listens, and from where the music comes', async (t) => {
    // A transfer is shown only while it lasts, so the music starts in another tab while this one is already watching.
    const player = await openPage(browser);
    t.teardown(() => player.close());
    await player.goto(`http://${study.address}:7700/albums`);
    const play = player.getByRole('button', { name: 'Play Rooms' }).first();
    await play.waitFor();
    const transfer = Promise.all([
      page.locator('.wires.broad .song').first().waitFor({ state: 'attached' }),
      window(study)
        .filter({ hasText: /B\/s\s*from / })
        .waitFor(),
      play.click(),
    ]);
    await t.resolves(transfer, 'music comes to the machine that serves the page');
    await window(study).locator('.person').waitFor();
    await page.locator('.house-people', { hasText: 'is listening' }).waitFor();
  });

  await t.test('a playlist that somebody makes elsewhere', async (t) => {
    const elsewhere = await Api.open(kitchen);
    await shows(
      t,
      'a new playlist',
      () => elsewhere.post('/api/playlists', { profile: 'Anna', name: 'For the rain', songs: [] }),
      () => page.locator('.side-lists', { hasText: 'For the rain' }).waitFor(),
    );
    t.pass('stands in the list of this page');
  });

  await t.test('what the page says of a machine comes true when it is killed', async (t) => {
    await window(attic).click();
    const question = page.locator('.switch-off');
    await question.getByText(`Keep ${attic.name} on: ${LONELY} songs would be unavailable`).waitFor();
    await page.goBack();
    const before = jobsOf(await api.status());
    const predicted = jobsWithout(idOf(attic), before, await api.get<OutageJson>(`/api/house/${idOf(attic)}/off`));
    await shows(
      t,
      'a killed machine',
      () => (peers.get(attic) as Peer).process.kill('SIGKILL'),
      () => window(attic, '.off').waitFor(),
    );
    const since = performance.now();
    await page.getByRole('button', { name: 'Technical details' }).click();
    await page.locator('.work li', { hasText: 'People' }).getByText(kitchen.name, { exact: true }).waitFor();
    t.comment(`its job is seen elsewhere ${Math.round(performance.now() - since)} ms later`);
    await page.getByRole('heading', { name: '3 online, 1 offline.' }).waitFor();
    await window(attic).click();
    await question.getByText(`is offline, so ${LONELY} songs are unavailable.`).waitFor();
    await page.goBack();
    const { value } = await until(
      'each job has somebody again',
      async () => jobsOf(await api.status()),
      (jobs) =>
        Object.entries(before).every(
          ([job, holder]) => holder === null || (jobs[job] !== null && jobs[job] !== idOf(attic)),
        ),
    );
    t.same(value, predicted, 'the jobs went to those whom the page named');
  });

  await t.test('a machine that is cut off', async (t) => {
    await shows(
      t,
      'a pulled cable',
      () => lab.cable(kitchen, 'down'),
      () => window(kitchen).getByText('Not responding').or(window(kitchen, '.off')).first().waitFor(),
    );
    await page.getByRole('heading', { name: '2 online, 2 offline.' }).waitFor();
    await lab.cable(kitchen, 'up');
    await page.getByRole('heading', { name: '3 online, 1 offline.' }).waitFor();
    t.pass('is off on the page, and back afterwards');
  });
});
