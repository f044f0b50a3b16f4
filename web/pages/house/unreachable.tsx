// Computers that others are connected to while this page's computer is not, and what to do about each.
import { useEffect } from 'preact/hooks';
import type { UnreachableJson } from '../../../lib/api/status.ts';
import { command } from '../../../lib/command.ts';
import { askStatus, status } from '../../api/status.ts';
import { inLanguage } from '../../i18n/language.ts';

/** No event announces a change in the connections between other computers. */
const RECHECK_MS = 30_000;

interface Names {
  readonly here: string;
  readonly name: string;
  readonly tunnel: string;
}

type Advice = Readonly<Record<UnreachableJson['cause'], (names: Names) => string>>;

const en = {
  cannotReach: ({ here, name }: Names): string => `${here} can’t reach ${name}.`,
  connected: (name: string, via: string): string => `${name} is online and connected to ${via}.`,
  advice: {
    local: () => 'Check the firewall on both computers, and that neither is on a guest Wi-Fi.',
    'open-network': () => `Connecting two locations needs a private network. Run “${command()} network close”.`,
    'no-tunnel-here': ({ here }) => `${here} has no VPN address. Connect it to your WireGuard or Tailscale network.`,
    'no-tunnel-there': ({ name }) => `${name} has no VPN address. Connect it to your WireGuard or Tailscale network.`,
    'older-version': ({ name }) => `Update spotify-peer on ${name}, so that it shares its VPN address.`,
    'tunnel-blocked': ({ tunnel }) =>
      `It doesn’t respond at ${tunnel}. Check that each computer is a peer in the other’s WireGuard configuration, or that your Tailscale access rules allow the connection.`,
  } as Advice,
};

const es: typeof en = {
  cannotReach: ({ here, name }) => `${here} no puede conectar con ${name}.`,
  connected: (name, via) => `${name} está en línea y conectado a ${via}.`,
  advice: {
    local: () => 'Revisa el cortafuegos de ambos ordenadores y que ninguno esté en un wifi de invitados.',
    'open-network': () =>
      `Para conectar dos ubicaciones, la red debe ser privada. Ejecuta «${command()} network close».`,
    'no-tunnel-here': ({ here }) => `${here} no tiene dirección de VPN. Conéctalo a tu red de WireGuard o Tailscale.`,
    'no-tunnel-there': ({ name }) => `${name} no tiene dirección de VPN. Conéctalo a tu red de WireGuard o Tailscale.`,
    'older-version': ({ name }) => `Actualiza spotify-peer en ${name} para que comparta su dirección de VPN.`,
    'tunnel-blocked': ({ tunnel }) =>
      `No responde en ${tunnel}. Comprueba que cada ordenador figura en la configuración de WireGuard del otro, o que las reglas de acceso de Tailscale permiten la conexión.`,
  },
};

const words = inLanguage({ en, es });

export function Unreachable() {
  useEffect(() => {
    const recheck = (): void => void (document.hidden || askStatus());
    recheck();
    const timer = setInterval(recheck, RECHECK_MS);
    return () => clearInterval(timer);
  }, []);
  const { unreachable = [], peer } = status.value ?? {};
  return (
    <>
      {unreachable.map(({ id, name, viaName, cause, tunnel }) => {
        const names = { here: peer?.name ?? '', name, tunnel: tunnel ?? '' };
        return (
          <div key={id} class="house-trouble" role="status">
            <p>
              <b>{words.cannotReach(names)}</b> {words.connected(name, viaName)}
            </p>
            <p class="small">{words.advice[cause]?.(names)}</p>
          </div>
        );
      })}
    </>
  );
}
