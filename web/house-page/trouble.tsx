// The cause that keeps this page's computer from the others, as `spotify-peer doctor` names it.
import type { FindingId } from '../../lib/api/status.ts';
import { status } from '../api/status.ts';
import { inLanguage } from '../i18n/language.ts';

/** Causes that a machine finds by itself. */
type Causes = Readonly<Record<Exclude<FindingId, 'no-network' | 'nobody-answers'>, string>>;

const en = {
  causes: {
    'port-taken': 'Another program there keeps a port for itself, so names do not work.',
    'host-firewall': 'A firewall there drops what other computers send.',
    'wrong-interface': 'A VPN there takes the traffic of this home.',
    'send-blocked': 'A firewall or a privacy setting is blocking its access to the local network.',
    'stale-address': 'A computer has another address than before.',
    isolated: 'This network keeps its devices apart. A guest Wi-Fi does that.',
    'snooping-without-querier': 'A switch forgets which computers want to hear the others.',
    'one-way': 'Another computer is heard, and does not hear it.',
    'multicast-blocked': 'This network does not pass multicast, so computers find each other late.',
    'small-frames': 'Large pieces of data get lost on the way to another computer.',
    'receive-buffer': 'It is too busy, and misses what others say.',
    'weak-connection': 'Its connection is weak.',
    'other-lan': 'The other computers are in another network.',
    'other-version': 'Another computer has another version of spotify-peer.',
    'other-network': 'The other computers are in another spotify-peer network.',
  } as Causes,
  trouble: (name: string): string => `${name} has trouble with the network.`,
  whatToDo: (name: string): string => `To see what to do, type on ${name}:`,
};

const es: typeof en = {
  causes: {
    'port-taken': 'Otro programa se reserva allí un puerto, y los nombres no funcionan.',
    'host-firewall': 'Un cortafuegos descarta allí lo que envían los otros ordenadores.',
    'wrong-interface': 'Una VPN se lleva allí el tráfico de esta casa.',
    'send-blocked': 'Un cortafuegos o un ajuste de privacidad está bloqueando su acceso a la red local.',
    'stale-address': 'Un ordenador tiene otra dirección que antes.',
    isolated: 'Esta red separa sus dispositivos. Así lo hace una wifi de invitados.',
    'snooping-without-querier': 'Un conmutador olvida qué ordenadores quieren oír a los otros.',
    'one-way': 'Se oye a otro ordenador, pero él no lo oye.',
    'multicast-blocked': 'Esta red no deja pasar multicast, y los ordenadores tardan en encontrarse.',
    'small-frames': 'Los datos grandes se pierden de camino a otro ordenador.',
    'receive-buffer': 'Está demasiado ocupado y no oye todo lo que dicen los otros.',
    'weak-connection': 'Su conexión es débil.',
    'other-lan': 'Los otros ordenadores están en otra red.',
    'other-version': 'Otro ordenador tiene otra versión de spotify-peer.',
    'other-network': 'Los otros ordenadores están en otra red de spotify-peer.',
  },
  trouble: (name) => `${name} tiene problemas con la red.`,
  whatToDo: (name) => `Para ver qué hacer, escribe en ${name}:`,
};

const words = inLanguage({ en, es });

export function NetworkTrouble() {
  const { network, peer } = status.value ?? {};
  if (!network?.finding || !peer) return null;
  return (
    <div class="house-trouble" role="status">
      <p>
        <b>{words.trouble(peer.name)}</b> {words.causes[network.finding.id as keyof Causes]}
      </p>
      <p class="small">{words.whatToDo(peer.name)}</p>
      <code>npx spotify-peer doctor</code>
    </div>
  );
}
