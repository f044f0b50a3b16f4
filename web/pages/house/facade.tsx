// The house from outside: a window for each computer, wires between them, and the backup disks below.
import type { VNode } from 'preact';
import type { HouseComputer, Wire } from '../../state/house-computers.ts';
import { houseDisks, status } from '../../api/status.ts';
import { Icon } from '../../components/icon.tsx';
import { stateText } from '../../widgets/backup-disks/disk-state.ts';
import { SettingsLink } from '../../widgets/settings/settings-link.tsx';
import { ComputerWindow } from './window.tsx';
import { Wires } from './wires.tsx';
import { house as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';

/** From so many computers on, the windows are small. */
const MANY = 9;

const touches = (wire: Wire, id: string): boolean => wire.from === id || wire.to === id;

export function Facade({
  computers,
  wires,
}: {
  readonly computers: readonly HouseComputer[];
  readonly wires: readonly Wire[];
}): VNode {
  const isMany = computers.length >= MANY;
  const most = Math.max(1, ...computers.map(({ songs = 0 }) => songs));
  const versionsDiffer = new Set(computers.flatMap(({ version }) => version ?? [])).size > 1;
  const name = status.value?.network.name;
  return (
    <div class={`facade night ${isMany ? 'many' : ''}`}>
      <div class="roof">
        <b class="cut" dir="auto">
          {name === 'home' ? common.housePage : name}
        </b>
      </div>
      <nav class="floors" aria-label={words.computers}>
        {computers.map((computer: HouseComputer) => (
          <ComputerWindow
            key={computer.id}
            computer={computer}
            wires={wires.filter((wire) => touches(wire, computer.id))}
            share={(computer.songs ?? 0) / most}
            showsVersion={versionsDiffer}
            isSmall={isMany}
          />
        ))}
        <Wires wires={wires} computers={computers} isMany={isMany} />
      </nav>
      {houseDisks.value.length > 0 && (
        <ul class="cellar">
          {houseDisks.value.map((disk) => (
            <li key={disk.id} class={`line disk-${disk.state}`}>
              <Icon name="disk" />
              <span class="setting-text" dir="auto">
                <SettingsLink section="backup-disks" text={disk.name} />
                <span class="small disk-state">{stateText(disk)}</span>
              </span>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
