// The cause that keeps this page's computer from the others, as `spotify-peer doctor` names it.
import type { FindingId } from '../../../lib/api/status.ts';
import { status } from '../../api/status.ts';
import { inLanguage } from '../../i18n/language.ts';
import { command } from '../../../lib/command.ts';

/** Causes that a machine finds by itself. */
type Causes = Readonly<
  Record<Exclude<FindingId, 'no-network' | 'untrusted-lan' | 'nobody-answers' | 'unreachable'>, string>
>;

const en = {
  causes: {
    'port-taken': 'Another program is using a port that spotify-peer needs, so .local addresses may not work.',
    'host-firewall': 'Its firewall is blocking traffic from your other computers.',
    'wrong-interface': 'A VPN is capturing its local network traffic.',
    'send-blocked': 'A firewall or a privacy setting is blocking its access to the local network.',
    'stale-address': 'A computer’s IP address has changed.',
    isolated: 'This network blocks connections between devices, as guest Wi-Fi often does.',
    'snooping-without-querier': 'A network switch stops forwarding multicast traffic after a while.',
    'one-way': 'Traffic between it and another computer only gets through in one direction.',
    'multicast-blocked': 'This network blocks multicast, so computers take longer to find each other.',
    'small-frames': 'Large packets are being dropped on the way to another computer.',
    'receive-buffer': 'It’s too busy and is dropping incoming messages.',
    'weak-connection': 'Its connection is unreliable.',
    'other-lan': 'The other computers are behind a different router.',
    'other-version': 'Another computer is running an incompatible version of spotify-peer.',
    'other-network': 'The other computers are on a different spotify-peer network.',
  } as Causes,
  trouble: (name: string): string => `${name} has a network problem.`,
  whatToDo: (name: string): string => `To find out how to fix it, run this on ${name}:`,
};

const es: typeof en = {
  causes: {
    'port-taken':
      'Otro programa está usando un puerto que necesita spotify-peer, así que las direcciones .local pueden fallar.',
    'host-firewall': 'Su cortafuegos está bloqueando el tráfico de los demás ordenadores.',
    'wrong-interface': 'Una VPN está desviando el tráfico de la red local.',
    'send-blocked': 'Un cortafuegos o un ajuste de privacidad está bloqueando su acceso a la red local.',
    'stale-address': 'La dirección IP de un ordenador ha cambiado.',
    isolated: 'Esta red bloquea las conexiones entre dispositivos, como suele ocurrir con el wifi de invitados.',
    'snooping-without-querier': 'Un switch de la red deja de reenviar el tráfico multicast al cabo de un rato.',
    'one-way': 'El tráfico con otro ordenador solo pasa en un sentido.',
    'multicast-blocked': 'Esta red bloquea el multicast, así que los ordenadores tardan más en encontrarse.',
    'small-frames': 'Los paquetes grandes se pierden de camino a otro ordenador.',
    'receive-buffer': 'Está sobrecargado y pierde mensajes entrantes.',
    'weak-connection': 'Su conexión es inestable.',
    'other-lan': 'Los demás ordenadores están conectados a otro router.',
    'other-version': 'Otro ordenador usa una versión incompatible de spotify-peer.',
    'other-network': 'Los demás ordenadores están en otra red de spotify-peer.',
  },
  trouble: (name) => `${name} tiene un problema de red.`,
  whatToDo: (name) => `Para saber cómo solucionarlo, ejecuta esto en ${name}:`,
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
      <code>{command()} doctor</code>
    </div>
  );
}
