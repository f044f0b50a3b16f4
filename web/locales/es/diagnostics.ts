import type { Texts } from '../en/types.ts';

export const networkTrouble: Texts['networkTrouble'] = {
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
    'other-network': 'Los demás ordenadores pertenecen a otra casa.',
  },
  trouble: (name) => `${name} tiene un problema de red.`,
};

export const unreachable: Texts['unreachable'] = {
  cannotReach: ({ here, name }) => `${here} no puede conectar con ${name}.`,
  connected: (name, via) => `${name} está en línea y conectado a ${via}.`,
  advice: {
    local: () => 'Revisa el cortafuegos de ambos ordenadores y que ninguno esté en un wifi de invitados.',
    'open-network': () => 'Solo una casa privada puede unir dos ubicaciones. Elige «Hacer privada» en esta página.',
    'no-tunnel-here': ({ here }) => `${here} no tiene dirección de VPN. Conéctalo a tu red de WireGuard o Tailscale.`,
    'no-tunnel-there': ({ name }) => `${name} no tiene dirección de VPN. Conéctalo a tu red de WireGuard o Tailscale.`,
    'tunnel-blocked': ({ tunnel }) =>
      `No responde en ${tunnel}. Comprueba que cada ordenador figura en la configuración de WireGuard del otro, o que las reglas de acceso de Tailscale permiten la conexión.`,
  },
};
