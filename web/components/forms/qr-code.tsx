// A QR code, dark on light in both themes, since many cameras read no other.
import { useMemo } from 'preact/hooks';
import { encode } from 'uqr';
import './qr-code.css';

/** Light modules around the code, without which cameras do not find it. */
const BORDER = 4;

export function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const { size, path } = useMemo(() => {
    const { size, data } = encode(text, { border: BORDER });
    const modules = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
    return { size, path: modules.join('') };
  }, [text]);
  return (
    <svg class="qr-code" viewBox={`0 0 ${size} ${size}`} role="img" aria-label={label} shape-rendering="crispEdges">
      <path fill="#fff" d={`M0 0h${size}v${size}H0z`} />
      <path fill="#0d2229" d={path} />
    </svg>
  );
}
