// The house from outside: a window for each computer, and wires between them.
import type { VNode } from 'preact';
import type { Room, Wire } from '../../api/rooms.ts';
import { status } from '../../api/status.ts';
import { problems } from '../../state/problems.ts';
import { BackupDisks } from '../../widgets/backup-disks/disk-list.tsx';
import { OtherFiles } from '../../widgets/backup-disks/other-files.tsx';
import { RoomWindow } from './window.tsx';
import { rowsOf, Wires } from './wires.tsx';
import { house as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';

/** From so many computers on, the windows are small. */
const MANY = 9;

const touches = (wire: Wire, id: string): boolean => wire.from === id || wire.to === id;

export function Facade({ rooms, wires }: { readonly rooms: readonly Room[]; readonly wires: readonly Wire[] }): VNode {
  const isMany = rooms.length >= MANY;
  const most = Math.max(1, ...rooms.map(({ songs = 0 }) => songs));
  const versionsDiffer = new Set(rooms.flatMap(({ version }) => version ?? [])).size > 1;
  const name = status.value?.network.name;
  const self = status.value?.peer.id;
  const isDiskAdvised = problems.value.some(({ remedy, computer }) => remedy === 'add-disk' && computer.id === self);
  return (
    <div class={`facade night ${isMany ? 'many' : ''}`} style={{ '--rows': rowsOf(rooms.length, isMany) }}>
      <div class="roof">
        <b dir="auto">{name === 'home' ? common.housePage : name}</b>
      </div>
      <nav class="floors" aria-label={words.rooms}>
        {rooms.map((room: Room) => (
          <RoomWindow
            key={room.id}
            room={room}
            wires={wires.filter((wire) => touches(wire, room.id))}
            share={(room.songs ?? 0) / most}
            showsVersion={versionsDiffer}
            isSmall={isMany}
          />
        ))}
        <Wires wires={wires} rooms={rooms} isMany={isMany} />
      </nav>
      <BackupDisks hidesAdd={isDiskAdvised} />
      <OtherFiles />
    </div>
  );
}
