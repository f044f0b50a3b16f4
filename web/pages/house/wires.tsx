// Wires between the windows. Each leaves its window, takes a lane of the shaft, and enters the other one. Dots are songs,
// squares are copies.
import type { HouseComputer, Wire } from '../../state/house-computers.ts';
import { house as words } from '../../locales/later-texts.ts';

/** More lines than that nobody can follow. */
const WIRES_MAX = 5;
const ROW = 200;
const TIP = 7;

const rowsOf = (computers: number, isMany: boolean): number => Math.ceil(computers / (isMany ? 6 : 2));

interface Shaft {
  readonly width: number;
  /** Where a wire to the window of this place enters the shaft. */
  readonly sideOf: (place: number) => number;
  readonly rowOf: (place: number) => number;
}

const BROAD: Shaft = { width: 96, sideOf: (place) => (place % 2) * 96, rowOf: (place) => Math.floor(place / 2) };
const MANY: Shaft = {
  width: 60,
  sideOf: (place) => (place % 6 < 3 ? 0 : 60),
  rowOf: (place) => Math.floor(place / 6),
};
/** On a phone the windows stand above each other, and the shaft is on their left. */
const SLIM: Shaft = { width: 40, sideOf: () => 40, rowOf: (place) => place };

interface Line {
  readonly wire: Wire;
  readonly path: string;
  readonly tip: string;
}

function linesOf(wires: readonly Wire[], places: ReadonlyMap<string, number>, { width, sideOf, rowOf }: Shaft): Line[] {
  const ports = new Map<string, number>();
  const heightOf = (id: string): number => {
    const port = ports.get(id) ?? 0;
    ports.set(id, port + 1);
    return rowOf(places.get(id) ?? 0) * ROW + 40 + port * 26;
  };
  return wires.map((wire, i) => {
    const fromX = sideOf(places.get(wire.from) ?? 0);
    const toX = sideOf(places.get(wire.to) ?? 0);
    const fromY = heightOf(wire.from);
    const toY = heightOf(wire.to);
    const lane = ((i + 1) * width) / (wires.length + 1);
    const back = toX > lane ? -TIP : TIP;
    return {
      wire,
      path: `M${fromX} ${fromY}H${lane}V${toY}H${toX + back}`,
      tip: `M${toX + back} ${toY - TIP}L${toX} ${toY}L${toX + back} ${toY + TIP}z`,
    };
  });
}

/** Line width by rate: a song is thin, a copy at full speed is thick. */
const widthOf = ({ bytesPerSecond }: Wire): number => Math.min(8, 3 + Math.log10(1 + bytesPerSecond / 50_000) * 2);

const Drawing = ({
  lines,
  shaft,
  rows,
  name,
}: {
  readonly lines: readonly Line[];
  readonly shaft: Shaft;
  readonly rows: number;
  readonly name: string;
}) => (
  <svg
    class={`wires ${name}`}
    viewBox={`0 0 ${shaft.width} ${rows * ROW}`}
    preserveAspectRatio="none"
    aria-hidden="true"
  >
    {lines.map(({ wire, path, tip }) => (
      <g key={`${wire.from} ${wire.to} ${wire.isCopy}`} class={wire.isCopy ? 'copy' : 'song'}>
        <path class="wire-pipe" d={path} />
        <path class="wire-run" d={path} style={{ strokeWidth: widthOf(wire) }} />
        <path class="wire-tip" d={tip} />
      </g>
    ))}
  </svg>
);

export function Wires({
  wires,
  computers,
  isMany,
}: {
  readonly wires: readonly Wire[];
  readonly computers: readonly HouseComputer[];
  readonly isMany: boolean;
}) {
  const places = new Map(computers.map(({ id }, place) => [id, place]));
  const shown = wires.slice(0, WIRES_MAX);
  const broad = isMany ? MANY : BROAD;
  return (
    <>
      <Drawing
        lines={linesOf(shown, places, broad)}
        shaft={broad}
        rows={rowsOf(computers.length, isMany)}
        name="broad"
      />
      {!isMany && <Drawing lines={linesOf(shown, places, SLIM)} shaft={SLIM} rows={computers.length} name="narrow" />}
      {wires.length > WIRES_MAX && <span class="wires-more small">{words.more(wires.length - WIRES_MAX)}</span>}
    </>
  );
}
