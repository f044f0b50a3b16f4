/** A hue for a name, in degrees: always the same one, on every page and machine. */
export function hueOf(name: string): number {
  let sum = 0;
  for (const sign of name.normalize().toLowerCase()) sum = (sum * 31 + (sign.codePointAt(0) ?? 0)) % 9_973;
  // Steps of 15 degrees, since eyes hardly tell finer ones apart.
  return (sum % 24) * 15;
}
