// Syncthings that share a folder in a lab. They announce themselves on its LAN, as they do by default, and contact
// nothing but each other.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../test/lab/lab.ts';
import type { Running } from '../../test/lab/running.ts';

export interface SyncthingSetup {
  readonly host: Host;
  readonly home: string;
  readonly folder: string;
}

interface Device extends SyncthingSetup {
  readonly id: string;
}

const addressOf = ({ host }: Device): string => `tcp://${host.address}:22000`;

const configOf = (self: Device, devices: readonly Device[]): string => `<configuration version="36">
  <folder id="music" path="${self.folder}" type="sendreceive" rescanIntervalS="3600" fsWatcherEnabled="true">
    ${devices.map(({ id }) => `<device id="${id}"/>`).join('')}
  </folder>
  ${devices.map((device) => `<device id="${device.id}"><address>${addressOf(device)}</address></device>`).join('')}
  <gui enabled="false"/>
  <options>
    <listenAddress>${addressOf(self)}</listenAddress>
    <reconnectionIntervalS>5</reconnectionIntervalS>
    <setLowPriority>false</setLowPriority>
    <globalAnnounceEnabled>false</globalAnnounceEnabled>
    <localAnnounceEnabled>true</localAnnounceEnabled>
    <relaysEnabled>false</relaysEnabled>
    <natEnabled>false</natEnabled>
    <stunKeepaliveStartS>0</stunKeepaliveStartS>
    <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
    <urAccepted>-1</urAccepted>
    <crashReportingEnabled>false</crashReportingEnabled>
  </options>
</configuration>`;

async function createDevice(setup: SyncthingSetup): Promise<Device> {
  const { host, home } = setup;
  await host.run('syncthing', ['generate', `--home=${home}`, '--no-default-folder', '--skip-port-probing']);
  return { ...setup, id: (await host.run('syncthing', ['serve', `--home=${home}`, '--device-id'])).trim() };
}

/** Resolves when each has scanned its folder. */
export async function startSyncthings(setups: readonly SyncthingSetup[]): Promise<Running[]> {
  const devices = await Promise.all(setups.map(createDevice));
  return Promise.all(
    devices.map(async (device) => {
      writeFileSync(join(device.home, 'config.xml'), configOf(device, devices));
      const args = ['serve', `--home=${device.home}`, '--no-browser', '--no-restart', '--no-upgrade'];
      const running = device.host.spawn('syncthing', args, { name: 'syncthing' });
      await running.line((line) => line.includes('Completed initial scan'), { what: 'scan' });
      return running;
    }),
  );
}
